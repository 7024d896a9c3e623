/** Programs with a likely mistake that still have a meaning. They get the verdict that the first release gave them, and a warning. */

import { describe, expect, test } from "vitest";
import { overOf } from "../../../../models/catalog.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { explore } from "../../../search/explore/explore.ts";
import { formatErrors, theoremsOf } from "../load.ts";
import { loadAdoSpecification } from "../recorded-specification.ts";

const register = "ADO R { shared v : int := 0; method set(x) { this.v := x; } }";
const ALONE = "clients = 1, each p(), times = 1";

/** The source begins in line 2.  @throws Error if the program has errors */
function modelsOf(source: string): Model[] {
  const read = theoremsOf("a.ado", `${register}\n${source}`, overOf);
  if ("errors" in read) throw new Error(formatErrors(read.errors));
  return read.entries.map(({ model }) => model);
}

function outcomeOf(source: string) {
  const instance = instantiate(modelsOf(source)[0]!);
  const { ending, fault } = explore(instance);
  return { ending, warnings: instance.warnings, ...(fault && { fault: fault.message }) };
}

/** The claim that the register never holds 1. */
const neverOne = (body: string, given = ALONE): string =>
  `DApp A(r: R) { ${body} } theorem t: never A r.v == 1 given ${given};`;

describe("an element of a value that is used with one type, and later passed with another type", () => {
  const records = "record Put { id : int; m : [int]; } record Get { id : int; m : [string]; }";
  /** The body is line 3. */
  const looking = (body: string, whole: string, given = ALONE): string =>
    records + neverOne(`proc look(x) {\n${body}\n} proc p() { look(${whole}); }`, given);
  const setIf = (condition: string): string => `if (${condition}) { r.set(1)!; }`;

  test.each([
    ['x[0] == "1"', "(1, 2)", "complete", "3:5: this element is int, not string"],
    ['x[0] != "1"', "[1]", "violation", "3:5: this entry is int, not string"],
    ["x[3] == None", "[1]", "complete", "3:5: this entry is int, not option _"],
    ['x.id == "1"', "Put { id: 1, m: [] }", "complete", "3:7: the field `id` is int, not string"],
    ['x[0] == ["1"]', "([1], 2)", "complete", "3:5: this element is [int], not [string]"],
  ])("compares as unequal, with a warning: %s of %s", (condition, whole, ending, warning) => {
    expect(outcomeOf(looking(setIf(condition), whole))).toEqual({
      ending,
      warnings: [`a.ado:${warning}; a name has one type throughout`],
    });
  });

  test("gets a warning if the two types are maps that differ only in their keys", () => {
    const { warnings } = outcomeOf(looking(`m := []; m["a"] := 1; ${setIf("x[0] == m")}`, "([1], 2)"));
    expect(warnings).toEqual([
      expect.stringContaining("this element is [int] with keys or parameters of another type"),
    ]);
  });

  test("stops the check with an error if a string is used as a number", () => {
    expect(outcomeOf(looking(setIf("x[0] + 1 == 2"), '["a"]')).fault).toContain('this is "a", not a number');
  });

  test.each([
    [`m := ["a"]; m := x[0]; ${setIf('m[3] != ""')}`, "([1], 2)"],
    [`g := Get { id: 1, m: [] }; g := x[0]; ${setIf('g.m[3] != ""')}`, "[Put { id: 1, m: [] }]"],
    [`s := ""; s := x[0]; m := ["a"]; y := (s, 1); m := x[1]; ${setIf('m[3] != ""')}`, '([1], "")'],
  ])(
    "stops the check with an error if an unwritten map entry has an ambiguous default: %s",
    (body, whole) => {
      expect(outcomeOf(looking(body, whole)).ending).toBe("fault");
    },
  );

  test.each([
    [`m := ["a"]; m := x[0]; ${setIf('m[0] != ""')}`, "([1], 2)"],
    [`m := [Some("a")]; m := x[0]; ${setIf("m[3] == None")}`, "([Some(1)], 2)"],
    [`m := ["a"]; ${setIf('x[3] != "" && m[3] == ""')}`, "[1]"],
  ])("can be read from a map if the entry is written or its default is unambiguous: %s", (body, whole) => {
    expect(outcomeOf(looking(body, whole)).ending).toBe("violation");
  });

  test("is refused where a tuple would be taken for a pulled state", () => {
    const source = looking(`s := r.pull(); s := x[0]; ${setIf("s.v == 1")}`, "[(1, 2)]");
    expect(() => modelsOf(source)).toThrow("a.ado:3:21: this entry is int * int, not the state of R");
  });

  test("gets a warning over a protocol too", () => {
    const source = looking(setIf('x[0] == "1"'), "[1]", "clients = 1, each p()");
    const [model] = modelsOf(source.replace(" given ", " over multi-paxos given "));
    expect(instantiate(model!).warnings).toEqual([expect.stringContaining("a.ado:3:5: ")]);
  });

  test("keeps the symmetry of clients, unless the element is a client's id", () => {
    const crowd = "clients = 3, each p(), times = 1";
    expect(modelsOf(looking(setIf('x[0] == "1"'), "[1]", crowd))[0]!.asymmetry).toBeUndefined();
    const [model] = modelsOf(`ADO L { shared isFirst : bool := false;
        method take() { for i in 0..2 { if (i == 1) { isFirst := x[0] == 1; } x := (me, 0); } } }
      theorem t: never L isFirst given clients = 3, each take(), times = 1;`);
    expect(model!.asymmetry).toContain("line 3: this element is client, not int");
  });

  test("is refused in a history's specification, unless both types have the same form in the log", () => {
    const comparing = (value: string) => () =>
      loadAdoSpecification("a.ado", `ADO S { method m(x) { b := x[0] == ${value}; x := [1]; } }`, "S").name;
    expect(comparing('"1"')()).toBe("a.ado:S");
    expect(comparing("None")).toThrow("this entry is int, not option _");
  });
});

describe("a constant with the name of a bound", () => {
  const giving = (times: string, value = "times"): string =>
    `const times = 1; const K = 0; ${neverOne(`proc p() { r.set(${value})!; }`, `clients = 1, each p(),\ntimes = ${times}`)}`;
  const warning =
    "a.ado:3:1: this sets the bound `times`, and the constant `times` keeps its declared value; choose another name for the constant";

  test.each([
    ["2", 2, [warning]],
    ["times + 2", 3, [warning]],
    ["1", 1, []],
    ["times", 1, []],
  ])("keeps its value when the bound is %s", (times, bound, warnings) => {
    expect(outcomeOf(giving(times))).toEqual({ ending: "violation", warnings });
    expect(modelsOf(giving(times))[0]!.bounds.times!.default).toBe(bound);
  });

  test("keeps its declared value when the `given` clause assigns it to another constant", () => {
    expect(outcomeOf(giving("2, K = times", "K")).ending).toBe("violation");
  });

  test("gets a warning only in the theorem that sets the bound", () => {
    const models = modelsOf(`${giving("2")} theorem u: never A r.v == 2 given ${ALONE};`);
    expect(models.map((model) => instantiate(model).warnings)).toEqual([[warning], []]);
  });

  test.each([
    [giving("0"), "3:9: `times` must be a number from 1 to 16"],
    [giving("times - 1"), "3:9: `times` must be a number from 1 to 16"],
    [`const lost = false; ${neverOne("proc p() { }", `${ALONE}, lost = true`)}`, "`lost` is bool, not int"],
    [
      `const clients = 1; ${neverOne("proc p() { }", "clients = clients, client 2 p(), times = 1")}`,
      "there is no client 2",
    ],
    [
      `const calls = 2; DApp A(r_1: R, ..., r_calls: R) { proc p() { r_3.set(1)!; } }
        theorem t: A returns given ${ALONE}, calls = 3;`,
      "there is no `r_3` where calls = 2",
    ],
  ])("is refused with an error where the clash would let a wrong theorem pass: %#", (source, message) => {
    expect(() => modelsOf(source)).toThrow(message);
  });
});

describe("a type with the name of a built-in one", () => {
  test.each([
    ["record N { a : int; }", "var k : N := 0; proc p() { x := N { a: 1 }; r.set(x.a + k)!; }", "2:8: `N`"],
    ["enum bool { NO, YES }", "proc p() { x := YES; if (x != NO) { r.set(1)!; } }", "2:6: `bool`"],
  ])("can be used, with a warning that annotations mean the built-in type: %s", (type, body, place) => {
    expect(outcomeOf(type + neverOne(body))).toEqual({
      ending: "violation",
      warnings: [expect.stringContaining(`a.ado:${place} is built in`)],
    });
  });

  test.each([
    "var m : string := NO; proc p() { }",
    "var m : [string] := []; proc look(x) { if (x[0] == NO) { r.set(1)!; } } proc p() { look(m); }",
  ])("is refused where an annotation is meant to name it: %s", (body) => {
    expect(() => modelsOf(`enum string { NO, YES } ${neverOne(body)}`)).toThrow("`string` is built in");
  });
});
