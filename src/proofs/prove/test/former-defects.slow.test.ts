import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { folder } from "../../../app/cli/test/fixtures/command.ts";
import { sampleOf } from "../../../test/fixtures/tiers.ts";
import { FALSE_MODELS, sourceOf } from "./fixtures/false-models.ts";
import { OPTIONS } from "./fixtures/solver.ts";

/** A defect that the translation once had: in a built file, one text in place of another. */
type Defect = readonly [file: string, right: string, wrong: string];

const DEFECTS: readonly (readonly [keyof typeof FALSE_MODELS, Defect, RegExp])[] = [
  [
    "an array that is assigned under two conditions",
    ["values/journal.js", "runWithPathCondition(since.path,", "runWithPathCondition(symbolicExecution.path,"],
    /after the step, log is \[\], and in the formulas/,
  ],
  [
    "the same after 50,000 steps",
    ["values/journal.js", "runWithPathCondition(since.path,", "runWithPathCondition(symbolicExecution.path,"],
    /after the step, hasVote is false, and in the formulas true/,
  ],
  [
    "sets of two ranges",
    ["logic/sizes.js", "and(isInSpan(element, span), test);", "test;"],
    /a fact about the symbol "set" is false/,
  ],
  ["two loops that break a tie differently", ["logic/loop.js", ", ...family.order]", "]"], /same fails/],
  [
    "a budget that is 0 only at small sizes",
    ["stages/all-sizes.js", "system.budgetOf(fault) !== ZERO", "false"],
    /the budget of corrupt is \d+, and the proof takes it to be 0/,
  ],
  [
    "a set that equals an array in another order",
    ["values/equality.js", 'forms.every((form) => form === "list")', "true"],
    /after the step, isDone is true, and in the formulas false/,
  ],
  [
    "a loop over a Set that adds to it",
    ["code/collections/local-set.js", ".showing(this.#added)", ""],
    /acyclic fails/,
  ],
  [
    "a loop that reads an array as it leaves, in a large state",
    ["values/journal.js", "throw new Shared(journal, list);", ";"],
    /after the step, copies is 2, and in the formulas 1/,
  ],
  [
    "a subset with a negative least size, where one bound limits another",
    ["state/subsets.js", "maxTerm(least, ZERO)", "least"],
    /after the step, some is/,
  ],
  [
    "an inherited method in system",
    ["values/record.js", "&& INHERITED.includes(name))", "&& false)"],
    /system builds the model, and the formulas say that it throws/,
  ],
  [
    "a property that only large sizes have",
    [
      "system/symbolic-system.js",
      'for (const name of [...SYSTEM_SECTIONS, "init"])',
      'parts.write(literal("properties"), undefined); for (const name of [])',
    ],
    /its properties are near, and in the formulas none/,
  ],
  [
    "an array that is an item of another, which the same loop fills",
    ["values/list.js", "this.segments.map(withFreshBinders).map((segment)", "this.segments.map((segment)"],
    /at nodes=2: this uses \[\[\d\]\], and in the formulas/,
  ],
  [
    "an array with holes that a loop fills again and again",
    ["code/collections/holes.js", "this.#use.take();", ""],
    /at nodes=2: this uses \[1, 1\], and in the formulas \[0, 0\]/,
  ],
  [
    "an iterator over the parts that it is assigned to, on a rare branch",
    ["code/collections/iterator.js", "contents() {", "unused() {"],
    /after the step, buffers/,
  ],
  [
    "a function from the head of a loop, whose result is only looked up",
    ["code/statements.js", "unroll(node, scope.copy(),", "unroll(node, scope,"],
    /this uses \d+, and in the formulas \d+/,
  ],
  [
    "an array that a loop fills, and pushes to another in only one of two branches",
    ["values/changing-items.js", "condition.mentions(binderVariablesOf(segment))", "false"],
    /this uses \d+, and the formulas leave that out/,
  ],
  [
    "a test of where that keeps a running total",
    ["system/domains.js", "freezeEarlierAllocations();", ""],
    /this uses/,
  ],
  [
    "a conjunct whose loop moves away from its limit, after a step that stores a constant",
    ["system/disguise.js", "!isOfValues", "false"],
    /the step leads to a state that the next one leaves out/,
  ],
  [
    "a conjunct that slices up to undefined, after a rare step that stores null",
    ["values/built-in.js", "isSometimesUndefined(given[i])", "false"],
    /the step leads to a state that the next one leaves out/,
  ],
  [
    "a conjunct with a loop that never writes to an array of the state",
    ["loops/item-writes.js", "|| list.isStored", ""],
    /capped holds, and the formulas say the opposite/,
  ],
  [
    "an array of drafts that a loop has built, after a rare comparison",
    ["values/shapes.js", "term === terms[i]", "term.details.symbol === terms[i].details.symbol"],
    /after the step, copies is/,
  ],
];

/** Proves a model in a process whose engine has a defect. */
function provedWith(
  [file, right, wrong]: Defect,
  source: string,
): { verdict: string; failure?: { message: string } } {
  const url = (path: string): string => JSON.stringify(new URL(path, import.meta.url).href);
  expect(readFileSync(new URL(`../${file}`, import.meta.url), "utf8")).toContain(right);
  const script = `import { editModule } from ${url("./fixtures/edited-module.js")};
    editModule(new URL(${url(`../${file}`)}), (text) => text.replace(...${JSON.stringify([right, wrong])}));
    const [{ prove }, { modelFrom }] = await Promise.all([import(${url("../../../index.js")}), import(${url("./fixtures/random-program.js")})]);
    console.log(JSON.stringify(await prove(modelFrom(${JSON.stringify(source)}), ${JSON.stringify(OPTIONS)})));`;
  const { stdout, stderr } = spawnSync(
    process.execPath,
    [join(folder({ "prove.mjs": script }), "prove.mjs")],
    { encoding: "utf8" },
  );
  expect(stderr).toBe("");
  return JSON.parse(stdout);
}

describe("with its defect put back, the check of the translation stops the proof of", () => {
  test.for(sampleOf(DEFECTS, 2))("%s", ([name, defect, message]) => {
    const { verdict, failure } = provedWith(defect, sourceOf(FALSE_MODELS[name]));
    expect([verdict, failure?.message]).toEqual(["unknown", expect.stringMatching(message)]);
  });
});

test("the translation check refuses a proof if a mistranslated loop makes an array infinite", () => {
  const source = sourceOf({
    state: "isOn: flag(), count: range(0, 2), log: list(id, 2 * nodes)",
    parts: `actions: { count: action({}, (s) => {
      const all = [];
      if (s.count > 0) for (const at of id.values()) if (s.isOn) all.push(at); else all.push(at, 0);
      s.log = all;
    }) }, properties: { few: always((s) => s.count < 3) }`,
  });
  const defect = ["loops/effects.js", "isChosen = and(", "isChosen = or("] as const;
  expect(provedWith(defect, source)).toMatchObject({
    verdict: "refused",
    failure: null,
    refusal: expect.stringContaining("infinitely many values"),
  });
});

test.for([64, 200])("the translation check finds a defect after a loop that needs %i nodes", (least) => {
  const source = sourceOf({
    state: "cells: array(id, id), isLost: flag()",
    parts: `properties: { kept: always((s) => !s.isLost) }, actions: {
      point: action({ at: id, to: id }, (s, { at, to }) => s.cells.set(at, to)),
      count: action({}, (s) => {
        if (nodes < ${least}) return;
        const found = [];
        for (let i = 0; i < nodes; i++) for (let j = 0; j < i; j++) if (s.cells[j] === i) found.push(j);
        s.isLost = new Set(found.toSorted((a, b) => a - b).map((j) => j + 1)).size < 0;
      }) }`,
  });
  const defect = ["values/segment.js", "isTangled ?", "false ?"] as const;
  expect(provedWith(defect, source).failure?.message).toMatch(/this uses \d+, and in the formulas \d+/);
});

test("the translation check finds a mistranslated function that runs only for lists of 100 items", () => {
  const source = sourceOf({
    state: "log: list(id, nodes), one: record({ isUp: volatile(flag()) }), all: array(id, flag())",
    parts: `properties: { down: always((s) => !s.one.isUp) }, actions: {
      append: action({}, (s) => s.log.length < nodes && void s.log.push(0)),
      restart: action({}, (s) => {
        [() => forget(s.one), () => forget(s.one, s.log, s.all)][Math.min(1, Math.floor(s.log.length / 100))]();
      }) }`,
  });
  const defect = ["system/vocabulary.js", "isIndex && ", ""] as const;
  expect(provedWith(defect, source).failure?.message).toMatch(/forget takes one argument/);
});

test("the translation check finds an error of a property that no obligation excludes", () => {
  const source = sourceOf({
    state: "last: option(record({ by: id })), isUsed: flag(), isLost: flag()",
    parts: `properties: { known: always((s) => !s.isLost && (!s.isUsed || s.last.by >= 0)) }, actions: {
      use: action({ by: id }, (s, { by }) => void Object.assign(s, { isUsed: true, last: by < 9 ? { by } : null })) }`,
  });
  const defect = ["system/obligations.js", 'claim.kind !== "theorem"', "false"] as const;
  expect(provedWith(defect, source).failure?.message).toMatch(/no obligation excludes this error/);
});

test("the translation check finds a false hypothesis about the errors of a property", () => {
  const source = sourceOf({
    state: "owner: id, copy: id",
    parts: `properties: { same: always((s) => s.owner === s.copy) }, actions: {
      move: action({ to: id }, (s, { to }) => void (s.owner = s.copy = to)) }`,
  });
  const defect = ["system/obligations.js", "noHazardHypothesis(hazards)", "FALSE"] as const;
  expect(provedWith(defect, source).failure?.message).toMatch(/a hypothesis about same does not/);
});
