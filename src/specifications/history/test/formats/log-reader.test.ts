import { expect, test } from "vitest";
import { parseHistory } from "../../formats/history-file.ts";
import { builtInSpecifications } from "../../objects/specifications.ts";

const { recording } = builtInSpecifications[0]!;
const read = (text: string) => parseHistory(text, { file: "history.txt", recording });
const written = [
  { kind: "complete", client: "0", method: "write", args: [3], invoked: 0, returned: 1, result: null },
  { kind: "complete", client: "1", method: "read", args: [], invoked: 2, returned: 3, result: 3 },
  { kind: "pending", client: "2", method: "cas", args: [3, 4], invoked: 4, abandoned: 5 },
];
const columns = [
  "0\t:invoke\t:write\t3",
  "0\t:ok\t:write\t3",
  ":nemesis\t:info\t:start\t{:isolated #{n1}}",
  "1\t:invoke\t:read\tnil",
  "1\t:ok\t:read\t3",
  "2\t:invoke\t:cas\t[3 4]",
  "2\t:info\t:cas\t[3 4]\t:timeout",
];

test("events are read from the columns of Jepsen's history.txt", () => {
  expect(read(columns.join("\n"))).toEqual({ history: written, lines: [1, 2, 4, 5, 6, 7] });
  expect(read(columns.join("\r\n").replaceAll("\t", "  ")).history).toEqual(written);
});

test("events are read from Jepsen's log, whatever stands between them", () => {
  const old = columns.map((line) => `INFO  jepsen.util - ${line}`);
  expect(read(old.join("\n")).history).toEqual(written);
  const recent = columns.map(
    (line) => `2024-02-07 19:03:36,123{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ${line}`,
  );
  const log = [
    "INFO [main] jepsen.core: Test started",
    ...recent,
    "java.lang.Exception: no",
    "\tat x.y(Z.java:3)",
  ];
  expect(read(log.join("\n"))).toEqual({ history: written, lines: [2, 3, 5, 6, 7, 8] });
});

test("a malformed or truncated line of history.txt is reported with its position", () => {
  expect(() => read("0\t:invoke\t:write\t3\n0\t:okay\t:write\t3")).toThrow(
    "history.txt:2:1: a line without an event; write process, :type, :f and value, with tabs between them",
  );
  expect(() => read("0\t:invoke\t:cas\t[3\n4]\t:invoke")).toThrow(
    "history.txt:1:16: a value that does not end on its line; write each event on one line",
  );
});
