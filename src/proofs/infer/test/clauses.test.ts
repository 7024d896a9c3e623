import { describe, expect, test } from "vitest";
import { Random } from "../../../base/random.ts";
import { instantiate, propertiesNamed } from "../../../modelling/model/instance.ts";
import { plainDraftOf } from "../../../modelling/model/plain.ts";
import type { Always } from "../../../modelling/model/property.ts";
import { blankProof } from "../../../verdicts/judge/proof.ts";
import { proofScopeOfModel } from "../../prove/stages/scope.ts";
import { modelFrom } from "../../prove/test/fixtures/random-program.ts";
import { groupIntoConjuncts } from "../conjuncts.ts";
import { conjunctsFunctionCode, modelWithConjuncts } from "../invariant-code.ts";
import { negateExpression } from "../language/expression.ts";
import { hasRoomForAnotherBinder } from "../language/templates.ts";
import { wrapCodeToLines } from "../layout.ts";
import { StateSampler, traceLeadingToSample } from "../samples.ts";
import { buildClause, type Clause, clauseExcludesSample } from "../separate/clause.ts";
import { SeparatingClauseFinder } from "../separate/separator.ts";
import { AtomTable } from "../separate/table.ts";
import { FiniteInductionEncoder } from "../solver/finite-induction.ts";
import { EVERYTHING, RING } from "./fixtures/models.ts";

const instance = instantiate(EVERYTHING);
const proof = blankProof(proofScopeOfModel(instance, ["any"], {}));
const { signature, separator, sizes, reachable } = new StateSampler(instance, proof, { seed: 1, width: 5 });
const size = sizes[0]!;

function randomClauses(random: Random, count: number): Clause[] {
  const templates = separator.templates.filter(hasRoomForAnotherBinder);
  const tables = Array.from({ length: 8 }, () => new AtomTable(signature, random.pick(templates)));
  return Array.from({ length: count }, () => {
    const { template, generator, atoms, quantified } = random.pick(tables);
    const { kind, conjuncts } = random.pick(quantified.members);
    const tests = [
      random.pick(atoms).test,
      random.oneIn(2) ? kind.testOf(conjuncts) : random.pick(atoms).test,
    ];
    const literals = tests.map((one) => (random.oneIn(2) ? negateExpression(one) : one));
    return buildClause({ template, literals, cost: 0, isDeep: false }, generator);
  });
}

describe("the signature of a model", () => {
  test("has its domains, its quorums, its functions and the order of its nodes", () => {
    const [nodes, terms] = signature.domains;
    expect([nodes!.domain.count.text, terms!.domain.high.text]).toEqual(["nodes", "terms"]);
    expect(nodes!.quorums!.map(({ text }) => text)).toEqual([
      "Math.floor(nodes / 2) + 1",
      "Math.floor(2 * nodes / 3) + 1",
    ]);
    const functions = signature
      .functionsOn(terms!.form)
      .map(({ formula, form }) => [formula.text, form.sort]);
    expect(functions).toEqual([["($ - 1) % nodes", nodes!.form.sort]]);
    expect(signature.isOrdered(nodes!.form)).toBe(true);
  });
});

test("each sampled state is one step away from its parent", () => {
  const random = new Random(3);
  for (let i = 0; i < 10; i++)
    expect(traceLeadingToSample(random.pick(reachable)).steps).not.toContain(undefined);
});

describe("a random clause", () => {
  test("means the same on plain data and as the code that is printed", () => {
    const random = new Random(1);
    const outcomes = new Set<boolean>();
    const samples = reachable.filter((sample) => sample.size === size);
    for (const clause of randomClauses(random, 300)) {
      const conjuncts = groupIntoConjuncts([clause], { signature, taken: [], isTyped: false });
      const { name, code } = conjuncts[0]!;
      const lines = [{ name, code: wrapCodeToLines(code).join("\n") }];
      const added = modelWithConjuncts(EVERYTHING, {
        code: conjunctsFunctionCode(lines, signature, false),
        isAlone: false,
      });
      const { test: holds } = propertiesNamed(instantiate(added, size.instance.bounds), [
        name,
      ])[0]![1] as Always<unknown>;
      for (const sample of [1, 2, 3].map(() => random.pick(samples))) {
        outcomes.add(clauseExcludesSample(clause, sample));
        expect(holds(plainDraftOf(size.instance, { state: sample.state }), 0), code).toBe(
          !clauseExcludesSample(clause, sample),
        );
      }
    }
    expect(outcomes.size).toBe(2);
  });

  test("means the same in the circuit, before and after a step", () => {
    const random = new Random(2);
    const induction = new FiniteInductionEncoder(size.instance, proof);
    let found = 0;
    for (const clause of randomClauses(random, 150)) {
      const { name } = random.pick(instance.transitions);
      const answer = induction.attempts(clause.test, name)[0]?.assuming([clause.test], 200);
      if (answer === undefined || "core" in answer) continue;
      found++;
      const states = [answer.before, answer.after()!];
      expect(states.map((state) => clauseExcludesSample(clause, { state, size }))).toEqual([false, true]);
    }
    expect(found).toBeGreaterThan(40);
  });
});

test("a candidate clause that held in all samples is dropped when a new sample refutes it", () => {
  const own = new SeparatingClauseFinder(signature);
  const [first, ...later] = reachable.filter((sample) => sample.size === size);
  const sought = { maxCost: 1, mayBeDeep: false, deadEnds: [], isBanned: () => false, others: () => [] };
  own.samples.push(first!);
  expect(own.separate(later.at(-1)!, sought)).toBeDefined();
  own.samples.push(later.at(-1)!);
  expect(own.separate(later.at(-1)!, sought)).toBeUndefined();
});

test("induction seeks no step that breaks a property which is marked as implied by the clauses", () => {
  const ring = instantiate(modelFrom(RING));
  const scope = proofScopeOfModel(
    ring,
    ring.properties.map(([name]) => name),
    {},
  );
  const induction = new FiniteInductionEncoder(ring, blankProof(scope));
  const canFail = (isImplied: boolean): boolean =>
    ring.transitions
      .flatMap(({ name }) => induction.attempts(undefined, name, { isImplied }))
      .some((attempt) => "before" in attempt.assuming([], 200)!);
  expect([false, true].map(canFail)).toEqual([true, false]);
});

test("a long conjunct is broken at its loosest operators, and never within a string", () => {
  const long = `x.role === "a || b (${"c".repeat(70)}"`;
  expect(wrapCodeToLines(`(s) => s.all.every((x) => (${long} || x.isUp) && x.term > 0)`)).toEqual([
    "(s) =>",
    "  s.all.every((x) =>",
    "    (",
    `      ${long} ||`,
    "      x.isUp",
    "    ) &&",
    "    x.term > 0",
    "  )",
  ]);
});
