import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { assumptionText } from "../../../../base/explanations/assumptions.ts";
import { runHostAndValidate } from "../../calls/checked-run.ts";
import { HostError } from "../../hosts/host.ts";
import { dumpAsPathValueLines } from "../../hosts/process/dump-lines.ts";
import { failureCauseInStderr } from "../../hosts/process/last-words.ts";
import { program } from "../../hosts/process/program.ts";
import { testHost } from "../fixtures/host-suite.ts";
import { firing } from "./fixtures/inputs.ts";

const command = [
  process.execPath,
  fileURLToPath(new URL("fixtures/sum-program.js", import.meta.url)),
] as const;

testHost("a program", () => program({ command, callSeconds: 0.7 }));

test("a failure that names the scratch folder has the same text in each process", () => {
  const source = `require("node:readline").createInterface(process.stdin).on("line", () =>
    console.log(JSON.stringify({ failure: "open " + process.env.MUCHADO_SCRATCH + "/wal: no such file" })));`;
  expect(program({ command: [process.execPath, "-e", source] }).run(firing())).toEqual({
    failure: "open $MUCHADO_SCRATCH/wal: no such file",
  });
});

describe("a node's program", () => {
  const host = program({ command });

  test("may write a byte order mark, CRLF, blank lines and null for nothing", () => {
    expect(host.run(firing("windows"))).toEqual({ effects: [], observed: { name: "é" } });
  });

  test("has unknown keys in its replies reported as lost", () => {
    expect(runHostAndValidate(host, firing("odd-keys"), 3)).toMatchObject({
      lost: [
        'the unknown key "sent" of a reply',
        'the unknown key "payload" of an effect',
        'the unknown key "result" of an effect',
      ],
    });
  });

  test("gets an error that quotes a non-JSON line on stdout and advises stderr", () => {
    expect(() => host.run(firing("chatter"))).toThrow(/is not JSON.*to stderr:\n {2}became leader$/);
  });

  test("fails if it dies in a call, with the place that its stderr gives", () => {
    expect(host.run(firing("throw"))).toEqual({
      failure: expect.stringMatching(
        /^the program exited with code 1: RangeError: out of range at sum-program.js:\d+$/,
      ),
    });
  });

  test("is not reported as a failure of the node if it is missing", () => {
    const missing = program({ command: ["no-such-program"] });
    expect(() => missing.run(firing())).toThrow(new HostError("the harness `no-such-program` was not found"));
  });

  test("has its own assumptions listed after the built-in assumptions", () => {
    const { assumptions } = program({ command, assumptions: ["the disk works"] }).prepare!();
    expect(assumptions).toEqual([
      assumptionText("whole-dump"),
      assumptionText("current-build"),
      expect.stringMatching(/^global variables/),
      expect.stringMatching(/^a call has done/),
      expect.stringMatching(/of its JSON is kept/),
      "the disk works",
    ]);
  });

  test("is refused if its command is one string and not a list", () => {
    expect(() => program({ command: "python3 node.py" as never })).toThrow(
      /must list a program and its arguments/,
    );
  });
});

test.for([
  [
    'Traceback (most recent call last):\n  File "/a/node.py", line 9, in <module>\n    step()\n  File "/a/raft.py", line 4, in step\n    x["k"]\nKeyError: \'k\'\n',
    ": KeyError: 'k' at raft.py:4",
  ],
  [
    "elected\nthread 'main' panicked at src/main.rs:3:5:\nno leader\nnote: run with `RUST_BACKTRACE=1`\n",
    ": no leader at main.rs:3",
  ],
  [
    'Exception in thread "main" java.lang.IllegalStateException: no leader\n\tat a.Node.step(Node.java:12)\n',
    ': Exception in thread "main" java.lang.IllegalStateException: no leader at Node.java:12',
  ],
  [
    "node: /home/a/raft.c:12: step: Assertion `p != 0x7ffd12345678' failed.\n",
    ": node: raft.c:12: step: Assertion `p != 0x…' failed.",
  ],
  ["starting\ngiving up\n", ": giving up"],
  ["", ""],
])("a dying program's output %j gives a cause without folders and addresses", ([stderr, cause]) => {
  expect(failureCauseInStderr(stderr!)).toBe(cause);
});

test.for([
  ['{"term":2,"log":["a,b"],"votes":{}}', ["dump.term = 2", 'dump.log[0] = "a,b"', "dump.votes = (empty)"]],
  [
    "[Peer { vote: Some(1), role: a::Leader }]",
    [
      "dump[0] (type) = Peer",
      "dump[0].vote (type) = Some",
      "dump[0].vote[0] = 1",
      "dump[0].role = a::Leader",
    ],
  ],
  ["(True, {'n': 1})) 5", ["dump[0] = True", "dump[1].n = 1", "dump = 5"]],
  ["3f9a", undefined],
] as const)("the dump %s is described by its fields", ([dump, lines]) => {
  expect(dumpAsPathValueLines(dump)?.split("\n")).toEqual(lines);
});
