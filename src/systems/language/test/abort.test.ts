/** The statement `abort;`, from the source text to the verdict. */

import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { explore } from "../../../search/explore/explore.ts";
import { judge } from "../../../verdicts/judge/judge.ts";
import { semanticTokensOf } from "../editor/colours.ts";
import { completionsAt } from "../editor/completion.ts";
import { formatError, theoremsOf } from "../load.ts";
import { parseAndCheckProgram } from "../read-program.ts";
import { printProgram } from "../syntax/print.ts";
import { SharedLog } from "./fixtures/shared-log.ts";
import { typedProgram } from "./fixtures/typed-program.ts";

const cell = `ADO Cell {
  shared v : int := 0;
  method set() { this.v := 1; }
  method get() { return this.v; }
}`;

/** A program with these procedures and `get`, and the claim that it implements a cell. */
const program = (procedures: string, workload = "client 1 set(), client 2 get()"): string => `${cell}
  DApp A(c: Cell) { ${procedures} proc get() { return c.get()!!; } }
  theorem t: A implements Cell given clients = 2, ${workload}, times = 3;`;

function theoremOf(source: string) {
  const read = theoremsOf("a.ado", source);
  if ("errors" in read) throw new Error(read.errors.map(formatError).join("\n"));
  return read.entries[0]!;
}

function run(source: string) {
  const instance = instantiate(theoremOf(source).model);
  const properties = instance.defaultProperties;
  return judge(instance, explore(instance), { target: "t", workers: 1, seconds: 0, repeat: "", properties });
}

const errorsOf = (source: string): string[] => parseAndCheckProgram(source, "a.ado").errors.map(formatError);

describe("a call whose push has failed", () => {
  const ending = (statement: string) => program(`proc set() { if (c.set()? == FAIL) { ${statement} } }`);

  test("may give up with `return;`, and the theorem still holds", () => {
    expect(run(ending("return;"))).toMatchObject({ verdict: "holds", vacuous: [] });
  });

  test("may not abort, since another client can still commit its method", () => {
    const { verdict, properties } = run(ending("abort;"));
    expect(verdict).toBe("violated");
    expect(properties[0]!.trace!.steps.at(-1)!.label).toMatch(/c1: c.push\(\) = FAIL.*, aborts\)$/);
  });
});

describe("a call that aborts", () => {
  test("is correct if it has invoked nothing", () => {
    const set = "proc set() { if (c.pull() == FAIL) { abort; } c.set(); if (c.push() == FAIL) { return; } }";
    expect(run(program(set))).toMatchObject({ verdict: "holds", vacuous: [] });
  });

  test("is blamed in the explanation if another call has already seen its effect", () => {
    const undone = `ADO Undone { shared v : int := 0; method put(x) { this.v := x; } method get() { return this.v; } }`;
    const source = `${cell} ${undone}
      DApp A(c: Undone) { proc set() { c.put(1)!; c.put(0)!; abort; } proc get() { return c.get()!; } }
      theorem t: A implements Cell given clients = 2, client 1 set(), client 2 get(), times = 3;`;
    expect(run(source).properties[0]!.why).toContain("c1's set aborted, although its effect was seen");
  });

  test("ends the procedures that called it too", () => {
    const claim = (statement: string) => `${cell}
      DApp A(c: Cell) { proc inner() { ${statement} } proc outer() { inner(); c.set()!; } }
      theorem t: never A c.v == 1 given clients = 1, each outer(), times = 1;`;
    expect(run(claim("return;")).verdict).toBe("violated");
    expect(run(claim("abort;")).verdict).toBe("holds");
  });

  test.each([
    ["abort;", "`abort;`"],
    ["if (c.pull() == FAIL) { return; } abort;", "`return;` or `abort;`"],
  ])("makes a theorem vacuous if no call succeeds: %s", (body, ends) => {
    expect(run(program(`proc set() { ${body} }`)).vacuous).toEqual([
      `no call of set ever succeeded: each ends at ${ends}, which answers FAIL`,
    ]);
  });

  test("returns undefined when the program is executed rather than checked", async () => {
    const log = new SharedLog(() => 0.99);
    const client = theoremOf(program("proc set() { abort; }")).program.client(1, () => log.of(1));
    expect(await client.call({ procedure: "set", arguments: [] })).toBeUndefined();
    expect(await client.call({ procedure: "get", arguments: [] })).toBe(0);
  });
});

describe("the statement abort", () => {
  test("needs no return value, and does not make the enclosing procedure return FAIL", () => {
    const inner = "proc inner() { if (c.get()!! == 1) { abort; } return 2; }";
    expect(errorsOf(program(`${inner} proc set() { x := inner() + 1; }`))).toEqual([]);
    expect(errorsOf(program(`${inner} proc set() { if (inner() == FAIL) {} }`))).toEqual([
      expect.stringContaining("this is never FAIL"),
    ]);
  });

  test("is refused in a method", () => {
    expect(errorsOf("ADO A { method m() { abort; } }")).toEqual([
      expect.stringMatching(/a method cannot abort.*`return false;`/s),
    ]);
  });

  test("is offered by the editor", () => {
    expect(completionsAt(cell, 0, typedProgram)).toContain("abort");
  });
});

describe("the name abort", () => {
  const source = `ADO A { method abort(abort) { return abort; } }
    DApp D(a: A) { proc abort() { abort := a.abort(1)!; return abort; } proc p() { abort(); abort; } }`;

  test("is still free for methods, procedures and variables", () => {
    expect(
      printProgram(typedProgram(source).program)
        .match(/^.*abort.*$/gm)!
        .map((line) => line.trim()),
    ).toEqual([
      "method abort(abort) {",
      "return abort;",
      "proc abort() {",
      "abort := a.abort(1)!;",
      "return abort;",
      "abort();",
      "abort;",
    ]);
  });

  test("has the colour of a keyword only as a statement", () => {
    const keywords = semanticTokensOf(source).filter(
      ({ start, colour }) => colour === "keyword" && source.startsWith("abort", start),
    );
    expect(keywords.map(({ start }) => start)).toEqual([source.lastIndexOf("abort")]);
  });
});
