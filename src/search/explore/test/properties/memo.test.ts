import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { instantiate, packState } from "../../../../modelling/model/instance.ts";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { runReferenceSearch } from "../../plain-search.ts";
import { MemoizedStateFunction, MemoizedStatePairFunction } from "../../steps/memo.ts";
import { holds, planned } from "../fixtures/models.ts";
import { type GuardPlan, modelPlans } from "../fixtures/plans.ts";
import { look } from "../fixtures/searched-states.ts";

/** How many guards hold before the first that does not: what is read depends on what was read. */
function ask(plan: Parameters<typeof holds>[0], guards: readonly GuardPlan[], state: unknown): number {
  const first = guards.findIndex((guard) => !holds(plan, [guard], state));
  return first < 0 ? guards.length : first;
}

describe("a memoized answer of a property", () => {
  test("is what asking about the state again would give", async () => {
    const property = fc.property(modelPlans, fc.nat(), (plan, from) => {
      const instance = instantiate(planned(plan));
      let asked = 0;
      const memo = new MemoizedStateFunction(instance, (draft) => {
        asked++;
        return ask(plan, plan.bad, draft);
      });
      const { states } = runReferenceSearch(instance);
      const shuffled = states.map((_, i) => states[(i * 7919 + from) % states.length]!.state);
      for (const state of shuffled) {
        expect(memo.answer(packState(instance, state))).toBe(ask(plan, plan.bad, look(instance, state)));
      }
      // Answers are forgotten while the mask still grows: only after another round are all of them kept.
      for (const state of shuffled) memo.answer(packState(instance, state));
      const askedSoFar = asked;
      for (const state of shuffled) memo.answer(packState(instance, state));
      expect(asked).toBe(askedSoFar);
    });
    await fc.assert(property, { numRuns: scaled(10) });
  });

  test("is what asking about the pair of states again would give", async () => {
    const property = fc.property(modelPlans, (plan) => {
      const instance = instantiate(planned(plan));
      const both = (before: unknown, after: unknown): number => {
        const first = ask(plan, plan.bad, after);
        return first === 1 ? first : 10 * first + ask(plan, plan.bad, before);
      };
      const memo = new MemoizedStatePairFunction(instance, both);
      for (const { before, after } of runReferenceSearch(instance).edges.slice(0, 500)) {
        const ours = before.state;
        const theirs = after;
        expect(memo.answer(packState(instance, ours), packState(instance, theirs))).toBe(
          both(look(instance, ours), look(instance, theirs)),
        );
      }
    });
    await fc.assert(property, { numRuns: scaled(8) });
  });

  test("is right however little room there is to keep it", async () => {
    const property = fc.property(modelPlans, fc.constantFrom(0, 800, 2000), (plan, maxBytes) => {
      const instance = instantiate(planned(plan));
      const asked = (state: unknown): number => ask(plan, plan.bad, state);
      const single = new MemoizedStateFunction(instance, asked, undefined, maxBytes);
      const pair = new MemoizedStatePairFunction(
        instance,
        (before, after) => 10 * asked(before) + asked(after),
        maxBytes,
      );
      for (const { before, after } of runReferenceSearch(instance).edges.slice(0, 300)) {
        const [was, is] = [before.state, after];
        const answers = [asked(look(instance, was)), asked(look(instance, is))] as const;
        expect(single.answer(packState(instance, is))).toBe(answers[1]);
        expect(pair.answer(packState(instance, was), packState(instance, is))).toBe(
          10 * answers[0] + answers[1],
        );
      }
    });
    await fc.assert(property, { numRuns: 20 });
  });
});
