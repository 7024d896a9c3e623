import { expect, test } from "vitest";
import { createTerminalStyler } from "../../../../reports/text/paint.ts";
import { parseHistory } from "../../../../specifications/history/formats/history-file.ts";
import { type ConsistencyCriterion, createHistoryChecker } from "../../histories/history-judge.ts";

/** The report on a history, in one line. */
async function reportOn(
  comparison: ConsistencyCriterion,
  lines: readonly string[],
  maxConfigurations = 5000,
): Promise<string> {
  const judge = await createHistoryChecker(comparison, undefined);
  const limits = { maxConfigurations, maxBytes: 2 ** 30, keepGoing: () => true };
  const judged = judge((options) => parseHistory(lines.join("\n"), { ...options, file: "h" }), limits);
  const about = {
    tool: { name: "", version: "" },
    exitCode: 0,
    file: "h",
    seconds: 0,
    repeat: "",
    isInterrupted: false,
  };
  return judged.print(about, { width: 80, paint: createTerminalStyler(false) }).replace(/\s+/g, " ");
}

const builtIn = (name: string): ConsistencyCriterion => ({
  kind: "object",
  name,
  specification: { kind: "built-in", name },
});
const strict: ConsistencyCriterion = { kind: "isolation", level: "strict-serializable" };
const call = (f: string, value: string, end: string): string =>
  `{:process 0 :type :invoke :f :${f} :value ${value}}\n{:process 0 :type :${end} :value ${value}}`;
const appendOnly = [call("txn", "[[:append 1 0]]", "ok"), call("txn", "[[:append 1 1] [:r 1 nil]]", "fail")];

test.each([
  ["all transactions failed", strict, appendOnly.slice(1), /^unknown .* no transaction ended in ok/],
  ["no transaction that reads committed", strict, appendOnly, /^unknown .* no read ended in ok/],
  ["no list was read", builtIn("list-append"), appendOnly, /^unknown .* no read ended in ok/],
  [
    "all reads timed out",
    builtIn("register"),
    [call("write", "1", "ok"), call("read", "nil", "info")],
    /^unknown .* no read/,
  ],
  [
    "all dequeues failed",
    builtIn("queue"),
    [call("enqueue", "1", "ok"), call("dequeue", "nil", "fail")],
    /^unknown .* no read/,
  ],
  [
    "all writes failed",
    builtIn("register"),
    [call("write", "1", "fail"), call("read", "nil", "ok")],
    /^linearizable .* never ended in ok: write/,
  ],
  [
    "a violation needs no read",
    builtIn("register"),
    [call("cas", "[1 2]", "ok"), call("read", "nil", "fail")],
    /^not linearizable /,
  ],
  [
    "nil is read after a write",
    builtIn("register"),
    [call("write", "4", "ok"), call("read", "nil", "ok")],
    /^not linearizable .* Knossos/,
  ],
])("the report on a history has the expected text: %s", async (_, comparison, lines, expected) => {
  expect(await reportOn(comparison, lines)).toMatch(expected);
});

const text = `ADO Store {
  shared revision : int := 0;
  shared at : [int] := [];
  method create(k : int) { this.revision := this.revision + 1; this.at[k] := this.revision; return this.revision; }
  method list() { return this.at; }
}`;
const store: ConsistencyCriterion = {
  kind: "object",
  name: "store.ado",
  specification: { kind: "program", file: "store.ado", text, imported: new Map(), ado: undefined },
};
const revisions = [
  ...Array.from(
    { length: 12 },
    (_, k) => `{"client": ${k}, "method": "create", "args": [${k}], "invoked": ${k}}`,
  ),
  '{"client": 99, "method": "list", "result": [3, 1, 2, 7, 11, 12, 6, 10, 4, 9, 5, 8], "invoked": 50, "returned": 51}',
];

test("a history with twelve timed-out calls is found linearizable under a user's specification", async () => {
  expect(await reportOn(store, revisions)).toMatch(/^linearizable .* 12 pending of which 12 took effect/);
});

test("an unknown verdict counts the explained replies in order of time, not in order of lines", async () => {
  const lines = [
    '{"client": 98, "method": "create", "args": [50], "result": 777, "invoked": 900, "returned": 901}',
    ...revisions,
  ];
  expect(await reportOn(store, lines)).toContain(
    "explains one answer, up to the time of the answer in line 1; the lines are not in the order of time",
  );
  expect(await reportOn(store, lines, 10)).toContain("no order was found yet for the first answers");
});
