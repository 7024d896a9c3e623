import { describe, expect, test } from "vitest";
import { withInvariant } from "../../../properties/proofs.ts";
import { instantiate } from "../../model/instance.ts";
import { stepsOf } from "../../model/plain.ts";
import { isLong, sliced, sliceOf } from "../../test/fixtures/length.ts";
import { Unprovable } from "../values/execution.ts";
import { randomModel, seeded } from "./fixtures/random-model.ts";
import { Comparison, emptyTally, walk } from "./fixtures/same-steps.ts";
import { withQueries } from "./fixtures/solver.ts";

const PROTOCOLS = [
  ["two-phase-commit", { participants: 2 }],
  ["paxos", {}],
  ["single-paxos", { ballots: 2 }],
  ["multi-paxos", { inherited: 1 }],
  ["cas-paxos", { ballots: 2 }],
  ["vertical-paxos", {}],
  ["vertical-paxos", { variant: 2 }],
] as const;

describe.each(["small", "all sizes"] as const)(
  "the formulas for %s have the steps of the plain implementation",
  (size) => {
    test.for(sliceOf(PROTOCOLS, PROTOCOLS.length))("in %s %o", ([name, bounds]) =>
      withQueries(async (queries) => {
        const [instance, tally] = [instantiate(withInvariant(name), bounds), emptyTally()];
        const comparison = new Comparison(instance, size, queries, tally);
        const states = Array.from({ length: 100 }, (_, seed) => walk(instance, 25, seeded(seed))).flat();
        for (const transition of instance.transitions) {
          const enabling = states.filter((state) => !stepsOf(instance, transition, state).next().done);
          expect(enabling.length, transition.name).toBeGreaterThan(0);
          for (const state of [enabling.at(-1)!, ...(isLong ? [enabling[0]!, states[40]!] : [])])
            await comparison.steps(state, transition.name);
        }
        await comparison.steps(states[0]!, undefined);
        await comparison.tests(states.at(-1)!);
        expect(tally.lost).toEqual([]);
        if (size === "small") expect(tally.extra).toEqual([]);
        expect(tally.exact).toBeGreaterThan(2 * tally.extra.length);
      }),
    );

    test("in random models", () =>
      withQueries(async (queries) => {
        const [count, tally] = [sliced(200, 40), emptyTally()];
        let refused = 0;
        for (let seed = 0; seed < count; seed++) {
          const { model, source } = randomModel(seed);
          const instance = instantiate(model, { nodes: 2 + (seed % 2) });
          try {
            const comparison = new Comparison(instance, size, queries, tally);
            const state = walk(instance, 12, seeded(seed)).at(-1)!;
            for (const { name } of instance.transitions) await comparison.steps(state, name);
            await comparison.tests(state);
          } catch (error) {
            if (!(error instanceof Unprovable)) throw error;
            refused++;
          }
          expect([...tally.lost, ...(size === "small" ? tally.extra : [])], source).toEqual([]);
        }
        expect(refused).toBeLessThan(count / 2);
        expect(tally.exact).toBeGreaterThan(2 * tally.extra.length);
      }));
  },
);
