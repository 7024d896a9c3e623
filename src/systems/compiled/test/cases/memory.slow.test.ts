import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { beforeAll, describe, expect, test } from "vitest";
import { check } from "../../../../app/embed/check.ts";
import { messages, range } from "../../../../modelling/schema/schema.ts";
import { isSkippedUnless } from "../../../../test/fixtures/tools.ts";
import { wasmSectionsOf } from "../../wasm/wasm-sections.ts";
import { type Actions, built, calls, counter, election, sources } from "../fixtures/cases/cases.ts";
import { outcomeOf } from "../fixtures/cases/outcome.ts";

describe("C code that allocates memory", () => {
  const outcome = (actions: Actions): string =>
    outcomeOf(counter({ code: sources("heap"), network: messages({ note: { x: range(0, 5) } }) }, actions));

  test("is checked if it frees its blocks, also where the memory has to grow", () => {
    expect(outcome(calls("scratch"))).toBe("x is 3");
  });

  test("keeps its messages when the memory grows in the middle of a call", () => {
    expect(outcome(({ called, receives }) => ({ echo: called(), on_note: receives("note") }))).toBe("x is 3");
  });

  test.each([
    ["overrun", "an access outside of memory in overrun"],
    ["leak", "leak leaves memory allocated, which is not in the state of a node: free it"],
    ["unset", "unset does not do the same twice: it reads allocated memory"],
    ["roll", "roll changes "],
    ["grow", "grow grows the memory (`memory.grow`), which outlives the call"],
    ["hoard", "asks for more than 256 MiB in one call"],
  ])("is reported for the mistake in its function %s", (handler, message) => {
    expect(outcome(calls(handler))).toContain(message);
  });
});

const TARGET = ["--target", "wasm32-unknown-unknown"];
const rustc = (...words: string[]) => spawnSync("rustc", [...TARGET, ...words], { encoding: "utf8" });
const hasRust = existsSync(rustc("--print", "target-libdir").stdout?.trim() ?? "");

/** Builds the election without optimization. */
function debugBuild(...options: string[]): Uint8Array {
  const folder = mkdtempSync(join(tmpdir(), "muchado-"));
  const source = fileURLToPath(
    new URL("../../../../../../src/systems/compiled/test/fixtures/cases/test-election.rs", import.meta.url),
  );
  const out = join(folder, "election.wasm");
  try {
    expect(rustc("--edition=2021", "--crate-type=cdylib", "-g", ...options, "-o", out, source)).toMatchObject(
      { status: 0 },
    );
    return readFileSync(out);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function testRust(build: () => Uint8Array, hasHeap: boolean): void {
  let module: Uint8Array;
  beforeAll(() => {
    module = build();
  });
  const calling = (...names: string[]) => election("election", calls(...names), () => module);

  test("the election in Rust has the states of the same election in C, and no warning", async () => {
    const result = await check(calling());
    expect(result).toMatchObject({ verdict: "violated", states: 284 });
    expect(result.warnings).toBeUndefined();
  });

  test("Rust code must not keep a static variable", () => {
    expect(outcomeOf(calling("count"))).toContain("count changes the variable CALLS");
  });

  test("a panic in Rust code violates no-trap", () => {
    expect(outcomeOf(calling("fail"))).toMatch(/^a panic in fail, test-election\.rs:\d+/);
  });

  if (!hasHeap) return;
  test("Rust code must not have a heap that outlives the call", () => {
    expect(outcomeOf(calling("remember"))).toContain("remember changes the variable SEEN");
    expect(outcomeOf(calling("leak"))).toContain("leak leaves memory allocated");
  });
}

describe.each(["election", "election-late-stack", "election-heap", "election-heap-checked"])(
  "Rust in test-%s.wasm",
  (name) => {
    testRust(() => built(name), name.includes("heap"));
  },
);

describe.skipIf(isSkippedUnless(hasRust))(
  "a debug build (skipped unless rustc has wasm32-unknown-unknown)",
  () => {
    describe("without a heap", () => testRust(() => debugBuild(), false));
    describe("with a heap", () => testRust(() => debugBuild("--cfg", "heap"), true));
  },
);

/** The module with a section of names that nobody knows as one. */
function withoutNames(name: string): Uint8Array {
  const module = Uint8Array.from(built(name));
  module[wasmSectionsOf(module).find((section) => section.name === "name")!.start - 1]!++;
  return module;
}

test("a module stripped of function names can be checked, unless it uses a heap", () => {
  const outcome = (name: string): string => outcomeOf(election(name, calls(), () => withoutNames(name)));
  expect(outcome("election")).toBe("the property does not hold");
  expect(outcome("election-heap")).toContain("do not strip the names of its functions");
});

test("a handler must not keep anything in a global of the module", async () => {
  const { default: compiler } = await import("assemblyscript/asc");
  const { binary } = await compiler.compileString(
    `let calls = 0;
    export function tick(self: usize): void { if (++calls > 9) store<u8>(self, 3); }
    export function structs(): usize { return changetype<usize>(String.UTF8.encode('{"node": {"x": "u8 @ 0"}}', true)); }`,
    { runtime: "stub", use: "abort=", debug: true } as never,
  );
  expect(outcomeOf(counter({ code: binary! }))).toMatch(/tick changes the variable \S*calls/);
});
