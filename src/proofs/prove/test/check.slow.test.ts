import { describe, expect, test } from "vitest";
import { withInvariant } from "../../../../models/proofs/with-invariant.ts";
import { prove } from "../../../index.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { sampleOf } from "../../../test/fixtures/tiers.ts";
import { checked } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { OPTIONS } from "./fixtures/solver.ts";

/** A true model with these statements in its action, and these in `system`. */
const modelWith = (statements: string, before = "") =>
  modelFrom(
    sourceOf({
      before: `const value = range(0, 10 * nodes); ${before}`,
      state: "a: value, b: value, c: value, isOn: flag()",
      parts: `properties: { fine: always((s) => s.a >= 0) },
        actions: { act: action({ to: value }, (s, { to }) => { ${statements} s.a = to; }) }`,
    }),
  );

describe("the comparison of a model's code with its formulas", () => {
  test.for(
    sampleOf(
      [
        ["two-phase-commit", {}],
        ["paxos", {}],
        ["single-paxos", {}],
        ["multi-paxos", { inherited: 1 }],
        ["cas-paxos", {}],
        ["vertical-paxos", {}],
        ["vertical-paxos", { variant: 2 }],
        ["raft", {}],
      ] as const,
      1,
    ),
  )("finds no difference in %s %o, and compares all of it", async ([name, bounds]) => {
    const { summary, uncompared, breaches } = await checked(instantiate(withInvariant(name), bounds));
    expect([uncompared, breaches]).toEqual([[], []]);
    expect(summary.untaken.length).toBeLessThan(summary.branches / 10);
  });

  test("tries the least bounds, and those on both sides of a threshold in the code", async () => {
    const { sizes } = await checked(instantiate(modelWith("s.isOn = 3 * nodes > 1000;")), { sizes: 0 });
    expect(sizes).toEqual(expect.arrayContaining([{ nodes: 2 }, { nodes: 333 }, { nodes: 334 }]));
  });

  test("tries the largest size that a search takes, however many numbers the code has", async () => {
    const model = modelWith("s.isOn = [4, 5, 6, 1e6].includes(to);");
    const wide = { ...model, bounds: { nodes: { ...model.bounds.nodes!, max: 60 } } };
    expect((await checked(instantiate(wide), { sizes: 0 })).sizes).toContainEqual({ nodes: 60 });
  });

  const MEET = "p.some((a) => q.includes(a) && a <= s.a)";
  test.for([
    [13, 22, "quorums.every((p) => p.some((a) => a <= s.a))"],
    [7, 13, `quorums.every((p) => quorums.every((q) => ${MEET}))`],
    [7, 13, `quorums.every((p, i) => quorums.slice(i + 1).every((q) => ${MEET}))`],
    [7, 13, `quorums.every((p) => quorums.filter((q) => q.includes(to)).every((q) => ${MEET}))`],
    [7, 13, `quorums.flatMap((p) => quorums.map((q) => ${MEET})).includes(false)`],
    [13, 17, "subset(id, { atMost: to }).values().every((p) => p.some((a) => a <= s.a))"],
  ] as const)(
    "tries %i nodes and leaves out %i, where this would take minutes: %s",
    async ([few, many, code]) => {
      const model = modelWith(`s.isOn = ${code};`, "const quorums = majority(id).values();");
      const check = await checked(instantiate(model), { sizes: 0 });
      expect([few, many].map((nodes) => check.trialAt({ nodes }) !== undefined)).toEqual([true, false]);
    },
  );

  test("has the solver find a size and a state for a branch that random states miss", async () => {
    const model = modelWith(
      "if (s.a + 2 * s.b === 4242 && s.c - to === s.b && 7 * to === s.a) s.isOn = true;",
    );
    expect((await checked(instantiate(model))).summary.untaken).not.toEqual([]);
    expect(await prove(model, OPTIONS)).toMatchObject({ verdict: "proved", translation: { untaken: [] } });
  });

  test("names a branch that no state takes", async () => {
    const result = await prove(modelWith("if (s.b > 10 * nodes) s.isOn = true;"), OPTIONS);
    expect(result.translation!.untaken).toEqual(["the condition is true"]);
    expect(String(result)).toContain("; no state took one branch (--verbose)\n");
  });

  test("skips a size at which the model's code is too slow, and reports the untaken branch", async () => {
    const model = modelWith("s.isOn = nodes > 60 && majority(id).values().some((all) => all.includes(0));");
    expect((await prove(model, OPTIONS)).translation!.untaken).toContain("the left side of && is true");
  });

  test("does not run a loop that never ends in a state that no run reaches", async () => {
    const model = modelWith("let end = s.b; for (let i = 0; i < end; i++) if (s.isOn) end = i + 2;");
    expect((await checked(instantiate(model))).summary.steps).toBeGreaterThan(100);
  });

  test("names a property of steps that takes too long in every state", async () => {
    const parts = `actions: { stay: action({}, () => {}) }, properties: { long: step((was) => {
      for (let i = 0; i < 1e6 * nodes; i++) if (i % 2 === was.owner + 2) return false;
      return true;
    }) }`;
    const model = modelFrom(sourceOf({ state: "owner: id", parts }));
    expect((await checked(instantiate(model), { sizes: 1 })).uncompared).toEqual(["long"]);
  });

  test.for([
    [20, undefined],
    [50000, expect.stringMatching(/^the sizes are too small for this branch.* nodes=50000 .*is true$/)],
  ] as const)("says if it cannot try a branch that needs %i nodes", async ([least, assumed]) => {
    const proof = await prove(
      modelWith(`if (nodes >= ${least}) s.isOn = id.values().includes(to);`),
      OPTIONS,
    );
    expect([proof.verdict, proof.assumptions!.find((text) => text.includes("too small"))]).toEqual([
      "proved",
      assumed,
    ]);
  });

  test.for([
    ["s.isOn = [false, true][Math.min(1, Math.floor(nodes / LIMIT))];", ""],
    ["s.b = nodes % LIMIT;", ""],
    ["{ let k = nodes; k -= LIMIT; k %= LIMIT; }", ""],
    ["s.isOn = nodes * nodes > LIMIT * LIMIT;", ""],
    ["s.isOn = [false, true].at(Math.sign(far));", "const far = Math.max(0, nodes - LIMIT);"],
    ["s.b = Math.floor(s.a / (10 * LIMIT));", ""],
    ["{ let k = 0; for (const i of id.values()) { k++; s.b = Math.min(1, Math.floor(i / LIMIT)); } }", ""],
    ["s.b = id.values().toSorted((a, b) => Number(a < LIMIT) - Number(b < LIMIT)).length;", ""],
  ] as const)("says if it cannot get past the number in %s %s", async ([statement, before]) => {
    const isAssumedAt = async (limit: number): Promise<boolean> => {
      const code = `if (id.values().includes(to)) ${statement}`;
      const proof = await prove(modelWith(code, `const LIMIT = ${limit}; ${before}`), OPTIONS);
      expect(proof.verdict).toBe("proved");
      return proof.assumptions!.some((text) => text.startsWith("no value gets past"));
    };
    expect([await isAssumedAt(20), await isAssumedAt(50_000)]).toEqual([false, true]);
  });

  test.for([
    "s.isOn = s.a - Number.MAX_SAFE_INTEGER < 0;",
    "let low = Number.MAX_SAFE_INTEGER; for (const i of id.values()) low = Math.min(low, i); s.isOn = low > 0;",
  ])("does not fail at the large number in %s", async (statements) => {
    const parts = `properties: { fine: always((s) => s.a >= 0) }, actions: { act: action({}, (s) => { ${statements} }) }`;
    const model = modelFrom(sourceOf({ state: "a: id, isOn: flag()", parts }));
    expect((await prove(model, OPTIONS)).verdict).toBe("proved");
  });

  test.for([
    ["set(id)", "for (const i of id.values()) { if (s.seen.has(at)) s.seen.clear(); s.seen.add(i); }"],
    ["set(range(0, 2 ** 32 - 1), { capacity: 4 })", "if (s.seen.size < 100) s.seen.add(1);"],
  ])("takes every branch with a %s in %s", async ([type, statement]) => {
    const parts = `properties: { fine: always(() => true) }, actions: { act: action({ at: id }, (s, { at }) => { ${statement} }) }`;
    const { verdict, translation } = await prove(
      modelFrom(sourceOf({ state: `seen: ${type}`, parts })),
      OPTIONS,
    );
    expect([verdict, translation?.untaken]).toEqual(["proved", []]);
  });

  test("tries no size so large that nodes * nodes loses precision", async () => {
    const parts = `properties: { fine: always((s) => s.sent >= 0) },
      actions: { send: action({}, (s) => s.sent < nodes * nodes && void s.sent++) }`;
    const model = modelFrom(sourceOf({ state: "sent: range(0, nodes * nodes)", parts }));
    expect((await prove(model, OPTIONS)).verdict).toBe("proved");
  });

  test("tries lists longer than a batch size of 100 that the code uses", async () => {
    const parts = `properties: { within: always((s) => s.sent <= s.log.length && s.log.length <= nodes) }, actions: {
      append: action({}, (s) => s.log.length < nodes && void s.log.push(0)),
      ship: action({}, (s) => void (s.sent = Math.min(s.log.length, s.sent + 100))) }`;
    const model = modelFrom(sourceOf({ state: "log: list(id, nodes), sent: range(0, nodes)", parts }));
    const { verdict, assumptions } = await prove(model, OPTIONS);
    expect([verdict, assumptions!.join()]).toEqual(["proved", expect.not.stringContaining("gets past")]);
  });

  test("stops a proof if a built-in function is not what it should be", async () => {
    const { trunc } = Math;
    Math.trunc = (number) => (number === 6.5 ? 7 : trunc(number));
    try {
      const { verdict, failure } = await prove(modelWith("s.b = Math.trunc(nodes / 2);"), OPTIONS);
      expect([verdict, failure!.step, failure!.fields]).toEqual([
        "unknown",
        expect.stringMatching(/^act\(to: /),
        expect.any(Array),
      ]);
      expect(failure!.message).toContain(
        "misread this code at nodes=13: after the step, b is 7, and in the formulas 6",
      );
    } finally {
      Math.trunc = trunc;
    }
  });
});

test("a proof of a model object prints its assumptions in a single line", async () => {
  const printed = String(await prove(modelWith(""), OPTIONS));
  expect(printed).toContain("rests on 2 assumptions: muchado explain exact-arithmetic stateless-model\n");
});

test("a proof prints the sizes that it leaves out", async () => {
  const before = `if (2 * nodes > 15 && nodes !== 9) throw new BoundsError("no"); if (nodes > 20) throw new BoundsError("no");`;
  const result = await prove(modelWith("", before), OPTIONS);
  expect(result.leftOut).toEqual(["2 * nodes > 15 and nodes != 9"]);
  expect(String(result)).toContain("but not where system throws:\n  - 2 * nodes > 15 and nodes != 9\n");
});

test("a proof reports the sizes that a model rejects by a remainder or a product of bounds", async () => {
  const before = `if ((nodes + 998) % 1000 || nodes * nodes > 4_000_000) throw new BoundsError("no");`;
  const { verdict, leftOut } = await prove(modelWith("", before), OPTIONS);
  expect([verdict, leftOut]).toEqual([
    "proved",
    ["((nodes + 998) % 1000) != 0 or (nodes * nodes) > 4000000"],
  ]);
});

test.for([
  ["two sizes above the default", "nodes > 3 && s.a === 31 && s.b === 17"],
  ["at a large size", "nodes > 11"],
])("a fault that is enabled only %s is not vacuous", async ([, guard]) => {
  const parts = `actions: { stay: action({}, () => {}) }, properties: { fine: always((s) => s.a >= 0) },
    faults: { split: fault({}, (s) => ${guard}) }`;
  const source = sourceOf({ state: "a: range(0, 10 * nodes), b: range(0, 10 * nodes)", parts });
  expect((await prove(modelFrom(source), OPTIONS)).verdict).toBe("proved");
});

test("a proof keeps an optional bound at its default of 0, and says so", async () => {
  const source = sourceOf({
    bounds: `spares: { default: 0, min: 0, max: 1, about: "", isOptional: true }`,
    state: "owner: node(nodes + bounds.spares)",
    parts: "actions: { stay: action({}, () => {}) }, properties: { own: always((s) => s.owner < nodes) }",
  });
  expect(String(await prove(modelFrom(source), OPTIONS))).toContain("proved small (nodes=any, spares=0)");
});

test("the translation check covers an action that chooses null from a set", async () => {
  const source = sourceOf({
    before: "const votes = set(option(id));",
    state: "votes",
    parts: `properties: { fine: always(() => true) }, actions: {
      abstain: action({}, (s) => void s.votes.add(null)),
      count: action({ vote: elementOf(votes) }, (s, { vote }) => s.votes.delete(vote)) }`,
  });
  expect((await checked(instantiate(modelFrom(source)), { sizes: 1 })).uncompared).toEqual([]);
});

test("a proof prints a small size at which a type is invalid", async () => {
  const { leftOut } = await prove(modelWith("", "sequence(flag(), 2 - nodes);"), OPTIONS);
  expect(leftOut).toEqual([expect.stringMatching(/^nodes=3: /)]);
});

test("the translation of matchesBranch stays right if a step changes the type of the first method", async () => {
  const model = modelFrom(
    sourceOf({
      before: `const round = (round, has, method) => ({ round, owner: 0, parent: { round: 0, index: 0 }, methods: has ? [method] : [], committed: -1 });
        const view = (s) => ({ rounds: [round(1, s.hasA, s.a), round(2, s.hasB, s.b)], answers: [] });`,
      state: "hasA: flag(), hasB: flag(), a: option(id), b: option(id)",
      parts: `properties: { ado: refines(adoSpecification(), view) },
        actions: { skip: action({}, (s) => !s.hasA && void Object.assign(s, { hasA: true, a: null })) },
        invariant: { log: (s) => !s.hasB || matchesBranch(view(s).rounds, { where: "", at: { round: 2, index: 1 }, content: [s.b] }, (all) => all) }`,
    }),
  );
  expect((await checked(instantiate(model), { sizes: 1 })).uncompared).toEqual([]);
});
