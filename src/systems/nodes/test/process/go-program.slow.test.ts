import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test, vi } from "vitest";
import { goProgram } from "../../hosts/go/go-program.ts";
import type { Input } from "../../hosts/host.ts";
import type { ChildProcessHost } from "../../hosts/process/program-host.ts";
import { requireFolderPath, runTool } from "../../hosts/process/toolchain.ts";
import { testHost, testWrites } from "../fixtures/host-suite.ts";
import { lacksGo } from "./fixtures/go.ts";
import { firing, START } from "./fixtures/inputs.ts";

const folder = requireFolderPath(new URL("fixtures/go-sum", import.meta.url));
const add = (amount: number): Input => ({ kind: "message", from: 2, message: amount });
const replacing = (text: string, by: string) => goProgram({ folder, replace: [{ text, by }] });

/** The place of the line that ends with this comment. */
function placeOf(comment: string): string {
  const lines = readFileSync(join(folder, "main.go"), "utf8").split("\n");
  return `main.go:${lines.findIndex((line) => line.endsWith(`// ${comment}`)) + 1}`;
}

test("without Go, a harness tells where to get it", () => {
  vi.stubEnv("PATH", folder);
  expect(() => goProgram({ folder }).prepare!()).toThrow(/`go`, which was not found: install Go from/);
  vi.unstubAllEnvs();
});

describe.skipIf(lacksGo)("with Go", () => {
  testWrites(() => goProgram({ folder, callSeconds: 2 }));
  testHost("a harness", () => goProgram({ folder, callSeconds: 2 }));
  // Only calls that never return get a short limit: a busy machine takes seconds to fill a stack.
  const host = goProgram({ folder, callSeconds: 60 });
  const impatient = goProgram({ folder, callSeconds: 2 });

  test("the package passes its own tests", () => {
    const own = fileURLToPath(new URL("../../../../../../harness/go", import.meta.url));
    expect(runTool({ command: ["go", "test", "./..."], folder: own })).toMatch(/^ok/);
  });

  test.for([
    ["fail", "panic: broken on purpose in 0x…"],
    ["nil", "panic: runtime error: invalid memory address or nil pointer dereference"],
    ["goroutine", "the program exited with code 2: panic: in the background"],
  ])("the failure of %s is reported with its place", ([timer, what]) => {
    expect(host.run(firing(timer!))).toEqual({ failure: `${what} at ${placeOf(timer!)}` });
  });

  test.for([
    ["recurse", /^the program exited with code 2: fatal error: stack overflow at main.go:\d+$/],
    ["exit", /^the program exited with code 3$/],
  ] as const)("%s is a failure", ([timer, failure]) => {
    expect(host.run(firing(timer))).toEqual({ failure: expect.stringMatching(failure) });
  });

  test("a call that spins or blocks is a failure", () => {
    expect(impatient.run(firing("hang"))).toEqual({
      failure: `main.(*adder).spin did not return at ${placeOf("hang")}`,
    });
    expect(impatient.run(firing("block"))).toEqual({
      failure: expect.stringMatching(/^main.\(\*adder\).Timer did not return at main.go:\d+$/),
    });
  });

  test("a node may print, and may give its messages a text", () => {
    expect(host.run([...firing("print"), add(2)])).toMatchObject({ effects: [{}, { text: "the sum is 2" }] });
  });

  test.runIf(process.platform === "linux")("a line that a node logs to /dev/stdout is no reply", () => {
    expect(host.run(firing("log"))).toMatchObject({ effects: [], observed: {} });
  });

  test("a node is described by its fields, and goes on afterwards", () => {
    expect((host as ChildProcessHost).describe([START, add(2)])).toMatch(/^host.Nodes = 3\nsum = 2$/m);
    expect((host as ChildProcessHost).describe([START])).not.toContain("logger");
    expect((host as ChildProcessHost).describe([START], "node")).toMatch(/^logger.flag.v = \d+$/m);
    expect(host.run([START, add(2), add(3)])).toMatchObject({ observed: { term: 5 } });
    expect((host as ChildProcessHost).describe(firing("fail"))).toBeUndefined();
  });

  test("a nil log is an empty one", () => {
    expect(host.run([START])).toMatchObject({ observed: { log: [] } });
  });

  test("inputs may have braces, quotes and backslashes", () => {
    const request: Input = { kind: "request", id: 1, request: '}"{{\\' };
    expect(host.run([START, request, add(4)])).toMatchObject({ observed: { term: 4 } });
  });

  test("the host reuses the running node only if a call's inputs extend that node's inputs", () => {
    const startsAfter = (...inputs: Input[]): number => Object(host.run(inputs)).observed.starts;
    const starts = startsAfter(START, add(1));
    expect(startsAfter(START, add(1), add(2))).toBe(starts);
    expect(startsAfter(START, add(1), add(2))).toBe(starts + 1);
    expect(startsAfter(START, add(2), add(2), add(2))).toBe(starts + 2);
  });

  test("a mistake of the harness is no failure of the node", () => {
    expect(() => host.run(firing("load"))).toThrow(/after the node has started.* at main.go:\d+$/);
    expect(() => host.run([START, { ...add(1), message: "one" } as Input])).toThrow(
      /"one" cannot be read into/,
    );
  });

  test("a Send that cannot be encoded or comes after the method returns is an error, despite recover", () => {
    expect(() => host.run(firing("recover"))).toThrow("a chan int cannot be written as JSON");
    // Go may run the goroutine before the method returns, but not every time.
    expect(() => {
      for (let left = 20; left > 0; left--) expect(host.run(firing("late"))).toHaveProperty("effects.0");
    }).toThrow("a goroutine calls Send after the node's method has returned");
  });

  test("a replacement changes the program and its digest", () => {
    const mutant = replacing("a.sum += amount", "a.sum += 2 * amount");
    expect(mutant.run([START, add(1)])).toMatchObject({ observed: { term: 2 } });
    expect(mutant.prepare!().digest).not.toBe(host.prepare!().digest);
    expect(mutant.prepare!().files).toEqual([join(folder, "main.go"), join(folder, "go.mod")]);
  });

  test("a source replacement is refused if its text is not found or the result does not compile", () => {
    expect(() => replacing("no such text", "").prepare!()).toThrow(/stands in 0 places/);
    expect(() => replacing("a.sum += amount", "a.sum += missing").prepare!()).toThrow(/undefined: missing/);
  });
});
