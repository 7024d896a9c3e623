/** For tests: random graphs as models, with fair actions and a property of runs of each sort. */

import fc from "fast-check";
import { type Fairness, type Model, model, system } from "../model/model.ts";
import { range } from "../schema/schema.ts";

export interface GraphPlan {
  /** How many states there are besides those that only faults lead to, twice as many. */
  readonly size: number;
  readonly firsts: number;
  readonly actions: readonly {
    readonly fair: Fairness | undefined;
    /** Whether it is fair for each value of its parameter. */
    readonly isPerValue: boolean;
    /** For each value of the parameter, where the step leads from each state; `undefined` where it is not enabled. */
    readonly steps: readonly (readonly (number | undefined)[])[];
  }[];
  readonly hasFault: boolean;
  /** Whether actions only lead to states with greater numbers, so that there are no loops. */
  readonly isForward: boolean;
  /** The states that pass the test of all properties, and those that `leadsTo` begins in. */
  readonly passes: readonly boolean[];
  readonly begins: readonly boolean[];
  /** Whether states are too wide to stand in the visited table themselves. */
  readonly isWide: boolean;
}

const VALUES = 2;

export const graphPlans: fc.Arbitrary<GraphPlan> = fc.integer({ min: 2, max: 14 }).chain((size) => {
  const marks = fc.array(fc.nat({ max: 3 }), { minLength: size, maxLength: size });
  const targets = fc.option(fc.nat({ max: size - 1 }), { nil: undefined, freq: 2 });
  const steps = fc.array(targets, { minLength: size, maxLength: size });
  const action = fc.record({
    fair: fc.constantFrom("weak", "weak", "strong", "strong", undefined),
    isPerValue: fc.boolean(),
    steps: fc.array(steps, { minLength: VALUES, maxLength: VALUES }),
  });
  return fc.record({
    size: fc.constant(size),
    firsts: fc.integer({ min: 1, max: 2 }),
    actions: fc.array(action, { minLength: 1, maxLength: 4 }),
    hasFault: fc.boolean(),
    isForward: fc.boolean(),
    passes: marks.map((all) => all.map((mark) => mark === 0)),
    begins: marks.map((all) => all.map((mark) => mark < 2)),
    isWide: fc.boolean(),
  });
});

export function graphModel(plan: GraphPlan): Model {
  const { size, firsts, actions, hasFault, isForward, passes, begins, isWide } = plan;
  const fields = { at: range(0, size - 1), ...(isWide && { a: range(0, 2 ** 30), b: range(0, 2 ** 30) }) };
  return model({
    name: "graph",
    about: "made up by a test",
    bounds: {},
    system: () =>
      system(fields, ({ action, fault, eventually, leadsTo, infinitelyOften, stable }) => {
        const isPassing = ({ at }: { readonly at: number }): boolean => passes[at]!;
        const made = actions.map(({ fair, isPerValue, steps }, i) => {
          const take = action({ by: range(0, VALUES - 1) }, (s, { by }) => {
            const next = steps[by]![s.at];
            if (next === undefined || (isForward && next <= s.at)) return false;
            s.at = next;
          });
          return [`a${i}`, { ...take, ...(fair && { fair, per: isPerValue ? ["by"] : [] }) }] as const;
        });
        return {
          init: action({ at: range(0, Math.min(size, firsts) - 1) }, (s, { at }) => {
            s.at = at;
          }),
          actions: Object.fromEntries(made),
          faults: {
            ...(hasFault && {
              fall: fault({}, (s) => {
                s.at = size - 1;
              }),
            }),
          },
          properties: {
            eventually: eventually(isPassing),
            leadsTo: leadsTo(({ at }) => begins[at]!, isPassing),
            infinitelyOften: infinitelyOften(isPassing),
            stable: stable(isPassing),
          },
        };
      }),
  });
}
