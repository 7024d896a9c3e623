import { describe, expect, test } from "vitest";
import { type HistoryFileOptions, parseHistory } from "../../formats/history-file.ts";
import { transactionLogFormat, transactionsOf } from "../../isolation/transaction.ts";
import { builtInSpecifications } from "../../objects/specifications.ts";

const read = (text: string, options: Partial<HistoryFileOptions> = {}) =>
  parseHistory(text, { file: "history", recording: builtInSpecifications[0]!.recording, ...options });

const table = "process,type,f,value\n0,invoke,write,a\n0,ok,write,a\n1,invoke,read,\n1,ok,read,\n";
const inEachCell = (change: (cell: string) => string, separator = ","): string =>
  table.replace(/.+/g, (row) => row.split(",").map(change).join(separator));

test.each([
  ["a table", table],
  ["Jepsen's text", "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t2\n"],
  [
    "EDN with comments",
    "; first\n{:process 0 :type :invoke :f :read} ; second\n{:process 0 :type :ok :value 2}\n",
  ],
])("a history in %s is read the same with CR alone at the end of its lines", (_, text) => {
  expect(read(text).history).not.toEqual([]);
  expect(read(text.replaceAll("\n", "\r"))).toEqual(read(text));
  expect(read(`${text.replaceAll("\n", "\r")}\n`).history).toEqual(read(text).history);
});

test("a table that is cut off after its header is refused", () => {
  expect(() => read("process,type,f,value\n")).toThrow(
    "history:1:1: no row follows the names of the columns",
  );
});

test.each([
  ["every cell is quoted", inEachCell((cell) => `"${cell}"`)],
  ["all but the numbers are quoted", inEachCell((cell) => (/^\d/.test(cell) ? cell : `"${cell}"`), ";")],
  ["a space follows each comma", inEachCell((cell) => cell, ", ")],
  ["a space precedes each quote", inEachCell((cell) => `"${cell}"`, ", ")],
  ["its columns are aligned", inEachCell((cell) => cell.padEnd(8), "| ")],
  ["its types are in capitals", table.replace(/invoke|ok/g, (type) => type.toUpperCase())],
])("a table is read the same if %s", (_, text) => {
  expect(read(text)).toEqual(read(table));
});

test("quotes and spaces keep their meaning in a table that uses them sparingly", () => {
  const { history } = read('process,type,f,value\n0,invoke,write,""\n1,invoke,write, a \n');
  expect(history.map(({ args }) => args)).toEqual([[""], [" a "]]);
});

test.each([
  ["['a', None]", ["a", null]],
  [`[('it\\'s', True), {'None': '"'}, (1,)]`, [["it's", true], { None: '"' }, [1]]],
  ["(no list)", "(no list)"],
])("a cell may be as Python writes it: %s", (cell, value) => {
  expect(
    read(`process,type,f,value\n0,invoke,write,"${cell.replaceAll('"', '""')}"`).history[0]!.args,
  ).toEqual([value]);
});

test("the extension .EDN in capitals selects the format of a history", () => {
  const text = '{"process" 0 "type" "invoke" "f" "read"}';
  expect(read(text, { file: "HISTORY.EDN" })).toEqual(read(text, { file: "history.edn" }));
});

describe("transactions without processes", () => {
  const outcomesOf = (text: string, options: Partial<HistoryFileOptions> = {}) =>
    transactionsOf(read(text, { recording: transactionLogFormat, endsAreEnough: true, ...options })).map(
      ({ outcome, steps }) => `${outcome} ${steps.map(({ value }) => value)}`,
    );
  const overlapping = `{:type :invoke, :value [[:append :p 1] [:r :q nil]]}
    {:type :invoke, :value [[:append :q 2]]}
    {:type :invoke, :value [[:append :q 3]]}
    {:type :ok, :value [[:append :p 1] [:r :q [3]]]}
    {:type :fail, :value [[:append :q 2]]}`;

  test("end with the event that repeats their steps, and are pending without one", () => {
    expect(outcomesOf(overlapping)).toEqual(["committed 1,3", "failed 2", "pending 3"]);
  });

  test("are refused if an end does not tell which transaction it ends", () => {
    expect(() => outcomesOf(`${overlapping} {:type :invoke, :value []} {:type :fail}`)).toThrow(
      "neither process nor value",
    );
  });

  test.each([{ needsProcesses: true }, { endsAreEnough: false }])(
    "are refused if the level needs processes: %j",
    (options) => {
      expect(() => outcomesOf(overlapping, options)).toThrow("history:1:1: an event without a process");
    },
  );
});
