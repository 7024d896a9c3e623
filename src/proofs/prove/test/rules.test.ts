import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  type AdoR,
  apply,
  branch,
  isPositionInAdoTree,
  type Round,
  refusal,
} from "../../../specifications/ado/ado-r.ts";
import { adoSpecification } from "../../../specifications/refine/refines-ado.ts";
import {
  areAdoPullsAllowed,
  areAdoPushesAllowed,
  areClientAnswersCorrect,
  areCommitsAdopted,
  areRoundsWellFormed,
  isRoundTree,
  preservesRoundHistory,
} from "../ado/rules.ts";
import { ADO_THEOREMS } from "../ado/theorems.ts";
import { literal } from "../logic/term.ts";
import { createSymbolicProgram } from "../system/vocabulary.ts";
import { callSymbolicFunction } from "../values/callable.ts";
import { structurallyEqual } from "../values/equality.ts";
import { executeSymbolically } from "../values/execution.ts";
import { isTruthy } from "../values/value.ts";

const small = (min: number, max: number) => fc.integer({ min, max });
const position = fc.record({ round: small(0, 3), index: small(0, 2) }, { noNullPrototype: true });
const round = small(1, 4);
const event = fc.oneof(
  fc.record({ kind: fc.constant("pull" as const), round, owner: small(0, 1), parent: position }),
  fc.record({ kind: fc.constant("invoke" as const), round, method: fc.constantFrom("a", "b") }),
  fc.record({ kind: fc.constant("push" as const), round, index: small(0, 2) }),
);

/** Rounds that the guards have allowed. */
const reachable = fc
  .array(event, { minLength: 20, maxLength: 60 })
  .map((events) =>
    events.reduce<AdoR>((rounds, one) => (refusal(rounds, one, {}) ? rounds : apply(rounds, one)), []),
  );

const damage = fc.constantFrom<(one: Round) => Round[]>(
  ...Array.from({ length: 10 }, () => (one: Round) => [one]),
  () => [],
  (one) => [{ ...one, owner: 1 - one.owner }],
  (one) => [{ ...one, methods: one.methods.toReversed() }],
  (one) => [{ ...one, committed: -1 }],
  (one) => [{ ...one, parent: { round: 0, index: 0 } }],
);

/** A step of up to three events, allowed or not, and perhaps some damage. */
const step = fc.tuple(reachable, fc.array(event, { maxLength: 3 }), damage).map(([before, events, harm]) => {
  const isRepeated = (rounds: AdoR, { kind, round }: (typeof events)[number]) =>
    kind === "pull" && rounds.some((one) => one.round === round);
  const after = events.reduce(
    (rounds, one) => (isRepeated(rounds, one) ? rounds : apply(rounds, one)),
    before,
  );
  return { before, after: after.flatMap((one, i) => (i === 0 ? harm(one) : [one])) };
});

const options = fc.constantFrom({ leastPush: 0 as const }, { leastPush: 1 as const });

function isAllowed(before: AdoR, after: AdoR, given: { leastPush: 0 | 1 }): boolean {
  return (
    areRoundsWellFormed(after) &&
    preservesRoundHistory(before, after) &&
    areAdoPullsAllowed(before, after) &&
    areAdoPushesAllowed(before, after, given)
  );
}

test("the rules of a proof allow exactly the steps that a search allows", async () => {
  const counts = { true: 0, false: 0 };
  await fc.assert(
    fc.property(step, options, ({ before, after }, given) => {
      const specification = adoSpecification(given);
      const [was, now] = [before, after].map((rounds) => ({ rounds, answers: [] }));
      const isExplained =
        specification.invariant!(now!) === undefined && "events" in specification.explain(was!, now!);
      expect(isAllowed(before, after, given)).toBe(isExplained);
      counts[`${isExplained}`]++;
    }),
    { numRuns: 5000 },
  );
  expect(Math.min(counts.true, counts.false)).toBeGreaterThan(500);
});

test("a search accepts every answer that a proof accepts", async () => {
  let accepted = 0;
  const given = { result: (methods: readonly unknown[]) => methods.length };
  await fc.assert(
    fc.property(reachable, position, small(0, 1), (rounds, at, error) => {
      const result = (isPositionInAdoTree(rounds, at) ? branch(rounds, at).length : 0) + error;
      const view = { rounds, answers: [{ at, result }] };
      if (!areClientAnswersCorrect(view, given)) return;
      accepted++;
      expect(adoSpecification(given).invariant!(view)).toBeUndefined();
    }),
    { numRuns: 5000 },
  );
  expect(accepted).toBeGreaterThan(50);
});

test("the ADO's theorems hold of rounds as plain data", async () => {
  await fc.assert(
    fc.property(step, position, position, ({ before, after }, at, commit) => {
      expect(isRoundTree(before) && areCommitsAdopted(before)).toBe(true);
      for (const [name, theorem] of Object.entries(ADO_THEOREMS))
        expect(theorem({ before, after, at, commit }), name).toBe(true);
    }),
    { numRuns: 1000 },
  );
});

test("the interpreter evaluates the ADO's isAllowed and branch exactly as JavaScript does", async () => {
  const { program } = createSymbolicProgram();
  const interpreted = (code: unknown, ...given: unknown[]) =>
    callSymbolicFunction(program.valueOf(code), ...given.map((one) => program.valueOf(one)));
  await fc.assert(
    fc.property(step, options, position, ({ before, after }, given, at) => {
      const { hazards } = executeSymbolically(true, () => {
        expect(isTruthy(interpreted(isAllowed, before, after, given))).toBe(
          literal(isAllowed(before, after, given)),
        );
        if (isPositionInAdoTree(before, at))
          expect(
            structurallyEqual(interpreted(branch, before, at), program.valueOf(branch(before, at))),
          ).toBe(literal(true));
      });
      expect(hazards).toEqual([]);
    }),
    { numRuns: 200 },
  );
});
