import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { sourcePathOf } from "../../../../../base/toolchain/sources.ts";
import { isSkippedUnless } from "../../../../../test/fixtures/tools.ts";
import { testHost, testWrites } from "../../../test/fixtures/host-suite.ts";
import { type Effect, HostError, type Input } from "../../host.ts";
import { webassembly } from "../webassembly.ts";

const fixture = (name: string): string => sourcePathOf(new URL(`fixtures/${name}`, import.meta.url));
const cpp = webassembly({ code: { files: [fixture("sum.cpp")], options: ["-std=c++20"] } });

testWrites(() => webassembly({ code: { files: [fixture("writes.c")] } }));
testHost("a node in C", () => webassembly({ code: { files: [fixture("sum.c")] } }));
testHost("a node in C++", () => cpp);

const RUST_TARGET = ["--target", "wasm32-unknown-unknown"];
const rustLibrary = spawnSync("rustc", [...RUST_TARGET, "--print", "target-libdir"], { encoding: "utf8" });

describe.skipIf(isSkippedUnless(existsSync(rustLibrary.stdout?.trim() ?? "")))(
  "with Rust's target for WebAssembly",
  () => {
    let folder: string | undefined;
    afterAll(() => folder && rmSync(folder, { recursive: true }));
    testHost("a node in Rust", () => {
      folder = mkdtempSync(join(tmpdir(), "muchado-"));
      const module = join(folder, "sum.wasm");
      const options = ["--edition=2021", "--crate-type=cdylib", "-O", "-g", "-o", module];
      spawnSync("rustc", [...RUST_TARGET, ...options, fixture("sum.rs")], { stdio: "inherit" });
      return webassembly({ code: module });
    });
  },
);

const corners = webassembly({ code: { files: [fixture("corners/corners.c")] }, callSeconds: 0.5 });
const START = { kind: "start", node: 0, nodes: 3, stored: {}, settings: {} } as const;
const timer = (name: string): Input => ({ kind: "timer", name });
const outcomeOf = (...timers: string[]) =>
  corners.run([START, ...timers.map(timer)]) as { effects: Effect[]; dump: string; failure?: string };
const told = (...timers: string[]): unknown[] =>
  outcomeOf(...timers).effects.map((effect) => effect.kind === "answer" && effect.result);

describe("with muchado-later.h", () => {
  const host = webassembly({ code: { files: [fixture("later.c")] } });
  const job: Input = { kind: "job", queue: "disk", job: 7 };

  test("a node emits a job, and performs the job's effects when the job is delivered back", () => {
    expect(host.run([START, { kind: "message", from: 1, message: 7 }])).toHaveProperty("effects", [job]);
    expect(host.run([START, job])).toHaveProperty("effects", [
      { kind: "store", values: { last: 7 } },
      { kind: "send", to: 1, message: 7, text: "stored", canFail: true },
    ]);
  });

  test("a node hears of a send that has failed", () => {
    expect(host.run([START, { kind: "sendFailed", peer: 1, message: 7 }])).toHaveProperty("effects", [
      { kind: "answer", id: 1, result: 7 },
    ]);
  });

  test("a binary job without a description is refused, and so is any job without muchado_on_work", () => {
    const bytes: Input = { kind: "message", from: 1, message: { $bytes: "00" } };
    expect(() => host.run([START, bytes])).toThrow("bytes as a job without a text");
    expect(() => corners.run([START, job])).toThrow("does not define muchado_on_work");
  });
});

describe("the state of a node", () => {
  test.for(["churn", "printf", "puts", "random", "litter and pad"])("keeps no trace of %s", (name) => {
    expect(outcomeOf(name)).not.toHaveProperty("failure");
    expect(outcomeOf(name).dump).toBe(outcomeOf().dump);
  });

  test("is not changed by observing it", () => {
    expect(outcomeOf("churn", "churn")).toHaveProperty("observed", {
      term: 2,
      leads: true,
      compacted: 1,
      log: [
        { term: 1, value: null },
        { term: 2, value: "r1" },
      ],
      committed: 2,
      applied: 1,
      observations: 1,
    });
  });

  test("includes grown memory, which other states do not get", () => {
    expect(told("grow", "read grown")).toEqual([5]);
    expect(outcomeOf("read beyond").failure).toMatch(/^an access outside of memory/);
    expect(told("grow", "churn", "read grown")).toEqual([5]);
    expect(told("exhaust")).toEqual([1]);
  });

  test("includes a clock that only the harness moves", () => {
    const [first] = told("time") as [number];
    expect(told("time", "time")).toEqual([first]);
    expect(told("wait", "time")).toEqual([first + 2]);
    expect(outcomeOf("wait").dump).not.toBe(outcomeOf().dump);
  });

  test("gives random numbers that differ between nodes and repeat between calls", () => {
    expect(new Set(told("random")).size).toBe(2);
    expect(told("random", "random")).toEqual(told("random"));
    expect(corners.run([{ ...START, node: 1 }, timer("random")])).not.toMatchObject({
      effects: outcomeOf("random").effects,
    });
  });

  test("gives each request its own random numbers, and keeps no trace of them", () => {
    const [first, second] = [1, 2].map((id) => corners.run([START, { kind: "request", id, request: null }]));
    expect(first).not.toEqual(second);
    expect([first, second]).toMatchObject([{ dump: outcomeOf().dump }, { dump: outcomeOf().dump }]);
  });
});

describe("the values that a node sends or stores", () => {
  const message = { $bytes: "01000000000000000200000000000000" };

  test("carry no old bytes of the stack in their padding", () => {
    expect(outcomeOf("litter and pad").effects).toEqual([{ kind: "send", to: 0, message, text: "padded 1" }]);
  });

  test("come back as the bytes that were sent or stored", () => {
    expect(corners.run([START, { kind: "message", from: 1, message }])).toMatchObject({
      effects: [{ result: 16 + 2 }],
    });
    expect(corners.run([{ ...START, stored: { bytes: message } }])).toMatchObject({ effects: [{ message }] });
  });

  test.for([2, null])("can be read back within the start call that stored them: %s", (term) => {
    expect(corners.run([{ ...START, stored: { term: 1 }, settings: { overwrite: [term] } }])).toMatchObject({
      effects: [{ values: { term } }, { result: term }],
    });
  });

  test("are reported as lossy if an integer beyond 2^53 was rounded to a double", () => {
    const host = webassembly({ code: { files: [fixture("corners/corners.c")] } });
    expect(host.run([START, timer("time")])).not.toHaveProperty("lost");
    expect(host.run([START, timer("round")])).toHaveProperty("lost", [expect.stringMatching(/2\^53/)]);
  });

  test("can be settings, lists and any JSON", () => {
    expect(corners.run([{ ...START, settings: { size: 4 } }])).toMatchObject({ effects: [{ result: 4 }] });
    expect(corners.run([START, { kind: "request", id: 2, request: ["put", "x"] }])).toMatchObject({
      effects: [{ result: ["x", null, { id: 2 }] }],
    });
  });
});

test.for([
  ["free twice", "a block that is freed twice"],
  ["null", "undefined behaviour"],
  ["library reads null", "an access through a null pointer"],
  ["library writes null", "an access through a null pointer"],
  ["abort", "a call of abort"],
  ["exit", "an exit with status 3"],
  ["poll", "a loop without end"],
  ["overshoot", "a loop without end"],
] as const)("the failure of %s is reported with its line", ([name, what]) => {
  const lines = readFileSync(fixture("corners/corners.c"), "utf8").split("\n");
  const line = lines.findIndex((text) => text.includes(`ON("${name}")`)) + 1;
  expect(outcomeOf(name).failure).toMatch(new RegExp(`^${what}.* in muchado_on_timer, corners.c:${line}$`));
});

test("a failure within the C++ standard library names the line that called it", () => {
  const lines = readFileSync(fixture("sum.cpp"), "utf8").split("\n");
  const line = lines.findIndex((text) => text.includes('"overrun"')) + 1;
  expect(Object(cpp.run([START, timer("overrun")])).failure).toContain(`sum.cpp:${line}`);
});

test("a failure in a module with DWARF 5 is reported without its line", () => {
  const host = webassembly({ code: { files: [fixture("corners/corners.c")], options: ["-gdwarf-5"] } });
  expect(host.run([START, timer("abort")])).toHaveProperty("failure", "a call of abort");
});

test("a call of an undefined function is reported even if the function is named toString", () => {
  const replace = [
    {
      text: "static int *sum;",
      by: "static int *sum; void toString(void);\n__attribute__((constructor)) static void early(void) { toString(); }",
    },
  ];
  const host = webassembly({ code: { files: [fixture("sum.c")], replace } });
  expect(() => host.run([START])).toThrow("calls toString: add the file");
});

test.for(["recurse", "flood", "hoard"])(
  "a node that fails by %s does not affect the dump of the next run",
  (name) => {
    const { dump } = outcomeOf("churn");
    expect(outcomeOf(name).failure).toMatch(/corners\.c:\d+$/);
    expect(outcomeOf("churn").dump).toBe(dump);
  },
);

test.for([
  ["sleep", "cannot sleep"],
  ["undefined", "calls undefined_function: add the file"],
  ["mute", "sends bytes without a text"],
  ["answer bytes", "gives bytes as an answer"],
  ["load late", "loads a key outside muchado_on_start"],
  ["report early", "reports term outside muchado_on_observe"],
  ["stale", "did not get in this call"],
  ["bad json", "gives { as JSON"],
  ["text as number", 'uses "text as number" as a number'],
] as const)("the harness's mistake %s is explained", ([name, advice]) => {
  expect(() => outcomeOf(name)).toThrow(HostError);
  expect(() => outcomeOf(name)).toThrow(advice);
});

describe("preparing the host", () => {
  test("lists the source files and the assumptions of the verdict", () => {
    expect(corners.prepare!().files.map((file) => basename(file))).toEqual(["corners.c", "padded.h"]);
    expect(corners.prepare!().assumptions).toEqual([
      expect.stringMatching(/clock moves only/),
      expect.stringMatching(/a restart sets a node's clock back/),
      expect.stringMatching(/random/),
      expect.stringMatching(/threads start/),
      expect.stringMatching(/memory/),
      expect.stringMatching(/whole state.*taken for the stack/),
      expect.stringMatching(/hash maps in any order/),
      expect.stringMatching(/^copies of the sources/),
    ]);
    expect(cpp.prepare!().assumptions).toEqual([
      expect.stringMatching(/fingerprint/),
      expect.stringMatching(/random/),
      expect.stringMatching(/threads start/),
      expect.stringMatching(/memory/),
      expect.stringMatching(/whole state.*taken for the stack/),
      expect.stringMatching(/as you ship it.*of your system/),
      expect.stringMatching(/^copies of the sources/),
    ]);
  });

  test("names assertions that the sources turn off", () => {
    const replace = [{ text: "static int *sum;", by: "#define NDEBUG\nstatic int *sum;" }];
    const { assumptions } = webassembly({ code: { files: [fixture("sum.c")], replace } }).prepare!();
    expect(assumptions.at(-1)).toContain("a definition of NDEBUG");
  });

  test("names assertions that an option of the preprocessor turns off", () => {
    const code = { files: [fixture("sum.c")], options: ["-Wp,-DNDEBUG"] };
    expect(webassembly({ code }).prepare!().assumptions.at(-1)).toContain("a definition of NDEBUG");
  });

  test("throws the compiler's error message if the code does not compile", () => {
    const code = { files: [fixture("sum.c")], replace: [{ text: "static int *sum;", by: "" }] };
    expect(webassembly({ code }).prepare).toThrow(/sum\.c:\d+.*undeclared identifier 'sum'/);
  });
});
