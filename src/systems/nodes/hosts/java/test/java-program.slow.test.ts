import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { testHost, testWrites } from "../../../test/fixtures/host-suite.ts";
import { firing, START } from "../../../test/process/fixtures/inputs.ts";
import type { Input } from "../../host.ts";
import { requireFolderPath } from "../../process/toolchain.ts";
import { javaProgram } from "../java-program.ts";
import { lacksJava } from "./fixtures/java.ts";

const folder = requireFolderPath(new URL("fixtures/sum", import.meta.url));
const sum = { folder, main: "Sum" };

/** The place of the line that ends with this comment. */
function placeOf(comment: string): string {
  const lines = readFileSync(join(folder, "Sum.java"), "utf8").split("\n");
  return `Sum.java:${lines.findIndex((line) => line.endsWith(`// ${comment}`)) + 1}`;
}

test("without a JDK, a harness tells where to get one", () => {
  vi.stubEnv("PATH", folder);
  vi.stubEnv("JAVA_HOME", "");
  expect(() => javaProgram(sum).prepare!()).toThrow(/`javac`, which was not found: install a JDK from 25 on/);
  vi.unstubAllEnvs();
});

describe.skipIf(lacksJava)("with a JDK", () => {
  const host = javaProgram({ ...sum, callSeconds: 3 });
  testWrites(() => host);
  testHost("a harness", () => host);
  const after = (...timers: string[]) => Object(host.run(firing(...timers)));
  const sentAfter = (...timers: string[]) => after(...timers).effects.map(({ message }: never) => message);

  test.for([
    ["fail", "IllegalStateException: broken on purpose in Sum@1"],
    ["wrap", "UndeclaredThrowableException, caused by Exception: inner"],
    ["assert", "AssertionError: no sum"],
    ["recurse", "StackOverflowError"],
    ["submit", "NoSuchElementException"],
    ["log", "Exception: logged"],
  ])("the failure of %s is reported with its place", ([timer, what]) => {
    expect(after(timer!)).toEqual({ failure: `${what} at ${placeOf(timer!)}` });
  });

  test("an endless call and an exit are failures", () => {
    expect(after("hang")).toEqual({ failure: "Sum.spin did not return" });
    expect(after("exit").failure).toMatch(/^the program exited with code 3/);
  });

  test("a node may print, and log below the level of failures", () => {
    expect(after("print", "warn")).toMatchObject({ effects: [] });
  });

  test("a timer runs when it is fired: once, or again until it is cancelled", () => {
    expect(sentAfter("set")).toEqual([]);
    expect(sentAfter("set", "repeat", "fire")).toEqual([2, 1]);
    expect(sentAfter("set", "repeat", "fire", "fire")).toEqual([2]);
    expect(sentAfter("repeat", "cancel", "fire")).toEqual([]);
  });

  test("timers and the clock are in the dump, and the order in which timers were set is not", () => {
    expect(new Set([after(), after("set"), after("pass")].map(({ dump }) => dump)).size).toBe(3);
    expect(after("set", "fire").dump).toBe(after().dump);
    expect(after("set", "repeat").dump).toBe(after("repeat", "set").dump);
    expect(after("pass", "pass").observed.millis).toBe(500);
  });

  test("a node can wait for a task", () => {
    expect(after("await").observed.term).toBe(7);
  });

  test("a node's job and its failed send are delivered back to the node as inputs", () => {
    const [job] = after("later").effects;
    expect(host.run([START, job])).toMatchObject({ observed: { term: 3 } });
    expect(after("try").effects).toMatchObject([{ to: 2, message: 5, canFail: true }]);
    const failed: Input = { kind: "sendFailed", peer: 2, message: 5 };
    expect(host.run([START, failed])).toMatchObject({ observed: { term: 25 } });
  });

  test.for([2, 0])("a load sees the value %i that was stored before it, also in a replay", (correction) => {
    const start = { ...START, stored: { sum: 1, correction } };
    for (const inputs of [[start, { kind: "timer", name: "pass" }], [start]] as Input[][])
      expect(host.run(inputs)).toMatchObject({ observed: { term: correction } });
  });

  test("a node is described by its fields, with or without the omitted ones", () => {
    expect(host.describe!(firing("await"))).toMatch(/^node.sum = 7$/m);
    expect(host.omissions).toContain("Sum.serial");
    expect(host.describe!([START])).not.toContain("serial");
    expect(host.describe!([START], "node")).toMatch(/^node.serial = -?\d+$/m);
  });

  test.for([
    ["load", /after the node has started.* at Sum.java:\d+$/],
    ["thread", /acts on another thread/],
    ["undeclared", /the timer Sum.spin is none of those given to host.scheduler: \[Sum.beat, Sum.timer\]/],
    ["hold", /cannot read the java.lang.ThreadLocal in node.held.* omit "Sum.held"/],
  ] as const)("%s is a mistake of the harness", ([timer, message]) => {
    expect(() => after(timer)).toThrow(message);
  });

  test("a message of another type is refused", () => {
    expect(() => host.run([START, { kind: "message", from: 0, message: "one" }])).toThrow(
      '"one" cannot be read into a java.lang.Integer',
    );
  });

  test("changing a static field is an error that names the field", () => {
    expect(() => javaProgram(sum).run(firing("count"))).toThrow(/static field has changed.*"Sum.counted"/);
  });

  test("an omission that matches no field is refused", () => {
    const misspelt = javaProgram({ ...sum, jvmOptions: ["-Domit=Sum.cereal"] });
    expect(() => misspelt.run([START])).toThrow(/"Sum.cereal" matches nothing: the class declares .*serial/);
  });
});
