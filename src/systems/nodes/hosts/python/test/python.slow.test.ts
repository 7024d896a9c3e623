import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { testHost, testWrites } from "../../../test/fixtures/host-suite.ts";
import { firing, START } from "../../../test/process/fixtures/inputs.ts";
import type { Input, Json } from "../../host.ts";
import { requireFolderPath } from "../../process/toolchain.ts";
import { python } from "../python.ts";
import { lacksPython } from "./fixtures/python.ts";

const folder = requireFolderPath(new URL("fixtures/sum", import.meta.url));

/** The place of the line that ends with this comment. */
function placeOf(comment: string): string {
  const lines = readFileSync(join(folder, "main.py"), "utf8").split("\n");
  return `main.py:${lines.findIndex((line) => line.endsWith(`# ${comment}`)) + 1}`;
}

describe.skipIf(lacksPython)("with Python", () => {
  const host = python({ folder, callSeconds: 3 });
  testHost("a harness", () => host);
  testWrites(() => host);
  const outcomeOf = (...inputs: Input[]) => Object(host.run(inputs));
  const after = (...timers: string[]) => outcomeOf(...firing(...timers));
  const receiving = (message: Json): Input => ({ kind: "message", from: 0, message });

  test.for([
    ["fail", "ValueError: broken on purpose in <__main__.Sum object at 0x…>"],
    ["wrap", "RuntimeError, caused by KeyError: 'inner'"],
    ["parse", "JSONDecodeError: Expecting value: line 1 column 1 (char 0)"],
    ["check", "AssertionError: no sum"],
    ["recurse", "RecursionError"],
    ["leave", "SystemExit: 3"],
  ])("the failure of %s is reported with its place", ([timer, what]) => {
    expect(after(timer!)).toEqual({ failure: `${what} at ${placeOf(timer!)}` });
  });

  test("an endless call and an exit are failures", () => {
    expect(after("hang")).toEqual({ failure: `hang at ${placeOf("hang")} did not return` });
    expect(after("die").failure).toMatch(/^the program exited with code 3/);
  });

  test("a node may print, log and read stdin", () => {
    expect(after("talk")).toMatchObject({ effects: [], observed: { seen: "" } });
  });

  test("the clock moves only in a sleep, and is in the dump", () => {
    expect(after("wait", "read_clock").observed.seen).toEqual([
      946684801.5,
      "2000-01-01T00:00:01.500000+00:00",
    ]);
    expect(after("read_clock").observed.seen[0]).toBe(946684800);
    expect(after("wait").dump).not.toBe(after().dump);
  });

  test("random numbers and hashes are the same in each process, and differ between nodes and draws", () => {
    const drawn = after("draw").observed.seen;
    host.endProcess!();
    expect(after("draw").observed.seen).toEqual(drawn);
    const ofOther = outcomeOf({ ...START, node: 1 } as Input, { kind: "timer", name: "draw" }).observed.seen;
    const all = [drawn, ofOther, after("draw", "draw").observed.seen];
    expect(new Set(all.flatMap((seen) => seen.slice(0, 3))).size).toBe(9);
    expect(after("draw", "forget").dump).not.toBe(after().dump);
  });

  test("a message keeps its Python types and the order of its items from sender to receiver", () => {
    const { effects, lost } = after("send_samples");
    expect(lost).toBeUndefined();
    expect(outcomeOf(START, receiving(effects[0].message)).observed.seen).toBe(true);
  });

  test("a call does not reuse a node that received 1 in place of true", () => {
    outcomeOf(START, receiving(1));
    expect(outcomeOf(START, receiving(true), receiving(0)).observed.seen).toBe("True");
  });

  test("a node receives its own jobs and failed sends as inputs, and answers in plain JSON", () => {
    const [send, job, answer] = after("send_vote").effects;
    expect(send).toMatchObject({ canFail: true, text: "Vote(term=1, role=LEADER)" });
    expect(answer.result).toEqual(["LEADER", [9, 10], 2]);
    expect(outcomeOf(START, job).observed.seen).toBe("('disk', (1, b'a'))");
    expect(outcomeOf(START, { kind: "sendFailed", peer: 1, message: send.message }).observed.seen).toBe(
      "(1, Vote(term=1, role=<Role.LEADER: 1>))",
    );
  });

  test.for([
    ["send_lambda", "a function cannot be sent, stored or observed"],
    ["send_cycle", "a list contains itself"],
    ["load_late", 'load("sum") is called after the node has started'],
    ["start_thread", "the code starts a Timer"],
    ["set_global", "__main__.votes[0] has changed, and all nodes share it"],
    ["set_class", "__main__.Sum.calls has changed"],
    ["forget_await", "must do its work, without async"],
  ])("%s is an error of the harness", ([timer, message]) => {
    expect(() => after(timer!)).toThrow(message);
  });
});
