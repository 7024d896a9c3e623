/** The choices at which a sweep makes random runs. Their budgets are generous, since each run uses only what it draws. */

import type { Random } from "../base/random.ts";
import { type Axis, type Choice, clamped, isInUse, type Switches } from "./axes.ts";
import { MIN_SHARE_SECONDS, type Turn } from "./turn.ts";

const MORE_BUDGET = 4;
/** The budget of a feature that is switched on. */
const FEATURE_BUDGET = 2;
/** The calls of a longer turn would take too much memory. */
const MAX_SECONDS = 30;
/** How much smaller than usual a system with features is, and its seconds. Small ones have edges such as a single voter. */
const FEATURE_TURNS = [
  { sizeStep: -2, seconds: 0.75 },
  { sizeStep: -1, seconds: 1 },
  { sizeStep: 0, seconds: 3 },
];

/** Goes round the usual system, that with all inputs, short turns with options, and larger systems. Each round has twice the time. */
export function* randomTurns(
  axes: readonly Axis[],
  switches: Switches,
  random: Random,
): Generator<Turn, never> {
  const all = Object.values(switches).flat();
  const generous = (sizeStep: number, on: readonly Axis[]): Choice => {
    const steps = {
      size: sizeStep,
      budget: MORE_BUDGET,
      feature: FEATURE_BUDGET,
      variant: 1,
      restriction: 0,
    };
    return axes.map((axis) => {
      const { kind, usual } = axis;
      return all.includes(axis) && !on.includes(axis) ? usual : clamped(axis, usual + steps[kind]);
    });
  };
  const kindsOfRequest = switches.inputs.filter(({ kind }) => kind === "variant");
  const features = featureSets(switches, random);
  for (let seconds = 2 * MIN_SHARE_SECONDS; ; seconds = Math.min(MAX_SECONDS, 2 * seconds)) {
    yield { choice: generous(0, []), seconds: seconds / 2 };
    // Where sizes limit the runs, searches cover the smaller systems.
    if (!axes.some(isInUse) && switches.inputs.length === 0) {
      yield { choice: generous(1, []), seconds: 2 * seconds };
      if (all.length > 0) yield { choice: generous(1, features.next().value), seconds };
      yield { choice: generous(2, []), seconds };
      continue;
    }
    // Without further timers, far more runs fit into the time.
    if (kindsOfRequest.length > 0) yield { choice: generous(0, kindsOfRequest), seconds };
    // Longer turns share more of their calls, and most users keep the usual options.
    if (switches.inputs.length > 0)
      for (const sizeStep of [-1, 0]) yield { choice: generous(sizeStep, switches.inputs), seconds };
    for (let draw = 0; draw < ((1 + all.length) * seconds) / 16; draw++) {
      const on = features.next().value;
      for (const { sizeStep, seconds } of FEATURE_TURNS) yield { choice: generous(sizeStep, on), seconds };
    }
    yield { choice: generous(2, []), seconds };
    // An even number of nodes has halves that do not meet.
    yield { choice: generous(1, switches.inputs), seconds: seconds / 4 };
  }
}

/** Deals out the options a few at a time, since one may hide the defect of another. Costly runs are few, and get half of them. */
function* featureSets({ inputs, options, properties }: Switches, random: Random): Generator<Axis[], never> {
  for (;;) {
    const left = random.order(options);
    yield [...inputs];
    if (properties.length > 0) yield [...inputs, ...properties];
    while (left.length > 0) {
      yield [...inputs, ...left.splice(0, random.pick([1, 2, 3, 4]))];
      if (properties.length > 0 && random.oneIn(2))
        yield [...inputs, ...properties, ...options.filter(() => random.oneIn(2))];
    }
  }
}
