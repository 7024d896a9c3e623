import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { parseHistory } from "../../formats/history-file.ts";
import { HistoryFileError } from "../../formats/text-cursor.ts";
import { builtInSpecifications } from "../../objects/specifications.ts";

const [register, store] = builtInSpecifications.map(({ recording }) => recording);
const ofRegister = { file: "h.jsonl", recording: register! };
const ofStore = { file: "h.jsonl", recording: store! };

describe("a mistake in a history file", () => {
  const invoke = '{"process":0,"type":"invoke","f":"write","value":1}';
  const whole = '{"client":0,"method":"read","invoked":1,"returned":';

  test.each([
    ["", "1:1: no event; write one a line, or [] if nothing happened"],
    [
      `${invoke}\n{"process":0,"type":"ok","value":2}`,
      "2:34: write returns 2, but was called with 1; write the same value at the return, or none",
    ],
    [
      '{"process":0,"type":"invoke","f":"cas","value":[null,1]}\n{"process":0,"type":"ok","value":[3,2]}',
      "2:34: cas returns [3,2], but was called with [null,1]; write the same value at the return, or none",
    ],
    [
      '{"process":0,"type":"invoke","f":"read","key":"x"}\n{"process":0,"type":"info","key":"y"}',
      '2:34: a return for key "y", but the call was for "x"; write the key of the call',
    ],
    [
      `${invoke}\n{"process":0,"type":"ok","key":"x"}`,
      '2:32: a return for key "x", but the call was for none; write the key of the call',
    ],
    [
      `${invoke}\n{"process":0,"type":"o`,
      '2:21: a string without an end; write " at its end, on the same line',
    ],
    [`${invoke}\n{"process":0,`, '2:14: a field without a name; write "name": value'],
    [`${invoke}\n{"process" 0}`, '2:12: no colon after "process"; write "process": value'],
    [`${invoke}\n{"process":0 "type":1}`, "2:14: the bracket { is not closed; write , or }"],
    ['{"process":0,"process":1}', '1:14: the field "process" twice; leave one out'],
    ['{"process":zero}', "1:12: zero is no JSON value; write one event a line, as a JSON object"],
    [
      '{"process":"\\x"}',
      '1:12: a string with a wrong escape or a control character; write \\n, \\", \\\\ or \\u1234',
    ],
    ["[".repeat(300), "1:201: nested deeper than 200; write one event a line"],
    ["[7]", "1:2: this is no event; write a map with process, type, f and value"],
    ['{"type":"invoke"}', "1:1: an event without a process; write which client it is of"],
    ['{"process":0}', "1:1: an event without a type; write invoke, ok, fail or info"],
    ['{"process":0,"type":"okay"}', "1:21: an event of type okay; write invoke, ok, fail or info"],
    ['{"process":0,"type":"invoke"}', "1:1: a call without f; write one of read, write, cas"],
    ['{"process":0,"type":"invoke","f":"get"}', "1:34: an unknown method get; write one of read, write, cas"],
    [
      '{"process":0,"type":"invoke","f":"cas","value":[1]}',
      "1:48: [1] is not what cas takes; write [old, new] as the value of cas",
    ],
    [
      '{"process":0,"type":"ok"}',
      "1:1: process 0 has no operation in flight that could end in ok; write its invoke before it",
    ],
    [
      `${invoke}\n${invoke}`,
      "2:1: process 0 has two operations in flight; write the ok, fail or info of its last one before it",
    ],
    [
      `${invoke}\n{"process":0,"type":"ok","f":"read"}`,
      "2:30: read ends, but process 0 called write; write the f of the call",
    ],
    [`${whole}0}`, "1:52: an operation that returned before it was called; write a later time"],
    [`${whole}"now"}`, '1:52: "now" is no time; write a number'],
    [`${whole}2,"reslut":1}`, "1:63: an operation with reslut; write result, or call it something else"],
    [`${whole}2,"type":"fail"}`, "1:61: an operation that failed; leave it out: it did not happen"],
    [`${whole}2,"args":[1]}`, "1:61: read takes 0 arguments, not 1; write them as a list"],
    [`${whole}2}`, "1:1: read returned without a result; write the result, be it null"],
    [
      '{"process":0,"type":"invoke","f":"write"}',
      "1:1: a call of write without a value; write one value, be it null",
    ],
    [
      '{"process":0,"type":"invoke","f":"read"}\n{"process":0,"type":"ok","f":"read"}',
      "2:1: read returned without a value; write the result, be it null",
    ],
    [`${whole}2,"args":1}`, "1:61: 1 is no list; write the arguments as [a, b]"],
    [
      `${whole}3,"result":1}\n${whole}4,"result":1}`,
      "2:1: client 0 has two operations in flight; write another client for one",
    ],
    [
      `${whole}2,"result":1}\n{"client":0}`,
      "2:1: an operation without method; write what was called as method",
    ],
    [
      `${whole}2,"result":1}\n7`,
      "2:1: this is no operation; write a map with client, method, args, result, invoked and returned",
    ],
    [`${whole.replace("read", "get")}2}`, '1:22: an unknown method "get"; write one of read, write, cas'],
  ])("in JSON is told with its place and what to write, case %$", (text, message) => {
    expect(() => parseHistory(text, ofRegister)).toThrow(`h.jsonl:${message}`);
    expect(() => parseHistory(text, ofRegister)).toThrow(HistoryFileError);
  });

  test.each([
    ["{:process 0 :type :invoke", "1:1: the bracket { is not closed; write } at its end"],
    ["[{:process 0}}", "1:14: } where a value should be; check the brackets before it"],
    ["{:process 0 :type}", "1:13: a map with a key that has no value; write a value after each key"],
    ["{:process 0 :process 1}", "1:13: the key process twice; leave one out"],
    ['{:process "0}', '1:11: a string without an end; write " at its end'],
    ['{:process "\\q"}', '1:11: the escape \\q; write \\n, \\", \\\\ or \\u1234'],
    ["\n  #tag", "2:7: the end of the file where a value should be; check the brackets before it"],
    [
      "{:process 0 :type :invoke :f :put :value 1}",
      "1:1: a call without a key; write a field key, or [key, value] as every value",
    ],
    [
      "{:process 0 :type :invoke :f :get :key 1 :value 2}",
      "1:49: 2 is not what get takes; write nothing as the value of get",
    ],
    [
      "{:process 0 :type :invoke :f :get :value [1 nil]}{:process 0 :type :ok :f :get :value [2 nil]}",
      "1:87: a return for key 2, but the call was for 1; write the key of the call",
    ],
    ["#_ ".repeat(300), "1:603: nested deeper than 200; write one event a line"],
  ])("in EDN is told with its place and what to write, case %$", (text, message) => {
    expect(() => parseHistory(text, { ...ofStore, file: "history.edn" })).toThrow(`history.edn:${message}`);
  });

  test("gives a message, and never a crash", async () => {
    const pieces = fc.constantFrom(
      '{"process":',
      "0,",
      '"type":',
      '"invoke"',
      '"f":"read"',
      "}",
      "{",
      "[",
      "]",
      "#",
      "#_",
      "#{",
      ":type",
      ":invoke",
      "nil",
      '"',
      "\\",
      "\n",
      " ",
      ",",
    );
    const text = fc.oneof(
      fc.string(),
      fc.array(pieces).map((chosen) => chosen.join("")),
    );
    await fc.assert(
      fc.property(text, (broken) => {
        for (const file of ["h.jsonl", "h.edn"]) {
          try {
            parseHistory(broken, { ...ofRegister, file });
          } catch (error) {
            expect(error).toBeInstanceOf(HistoryFileError);
          }
        }
      }),
      { numRuns: scaled(500) },
    );
  });
});
