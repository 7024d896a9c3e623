/** The choices at which a sweep makes random runs. Their budgets are generous, since each run uses only what it draws. */

import type { Random } from "../explore/steps/random.ts";
import type { Assignments } from "../model/assignments.ts";
import { type Axis, type Choice, isFeature } from "./axes.ts";
import { MIN_SHARE_SECONDS, type Turn } from "./turn.ts";

const MORE_BUDGET = 4;
/** The budget of a feature that is switched on. */
const FEATURE_BUDGET = 2;
/** How much larger than usual a system with features is. Small ones have edges such as a single voter. */
const SIZE_STEPS = [-2, -1, -1, 0, 0, 0, 0, 1];
/** The calls of a longer turn would take too much memory. */
const MAX_SECONDS = 30;

/**
 * Goes round three kinds of turn, with twice the time in each round: the usual system, a larger one, and short turns with
 * features drawn at random.
 */
export function* randomTurns(axes: readonly Axis[], random: Random): Generator<Turn, never> {
  const features = axes.filter(isSwitch).length;
  for (let seconds = 2 * MIN_SHARE_SECONDS; ; seconds = Math.min(MAX_SECONDS, 2 * seconds)) {
    yield { choice: generous(axes, () => 0), seconds: seconds / 2 };
    yield { choice: generous(axes, () => 2), seconds };
    for (let turn = 0; turn < (Math.sqrt(features + 1) * seconds) / 8; turn++) {
      const share = random.pick([0.2, 0.35, 0.5]);
      const choice = generous(axes, () => random.pick(SIZE_STEPS)).map((value, i) =>
        isSwitch(axes[i]!) && random.chance(Math.max(share, 1 / features)) ? switchedOn(axes[i]!) : value,
      );
      yield { choice, seconds: MIN_SHARE_SECONDS };
    }
  }
}

/** Faults are always on. */
const isSwitch = (axis: Axis): boolean =>
  !axis.isFault && axis.usual < axis.max && isFeature(axis, axis.usual + 1);

const switchedOn = ({ kind, usual, max }: Axis): number =>
  Math.min(max, usual + (kind === "variant" ? 1 : FEATURE_BUDGET));

function generous(axes: readonly Axis[], sizeStep: () => number): Choice {
  return axes.map((axis) => {
    const { kind, min, max, usual } = axis;
    const step = kind === "size" ? sizeStep() : kind === "budget" && !isSwitch(axis) ? MORE_BUDGET : 0;
    return Math.max(min, Math.min(max, usual + step));
  });
}

/** A choice with no more of each budget than a run has used, as far as its last state tells that. */
export function fittedTo(
  axes: readonly Axis[],
  choice: Choice,
  last: { used?: Assignments; spent?: Assignments },
): Choice {
  return axes.map(({ name, kind, isFault, min }, i) => {
    const count =
      kind === "budget" || kind === "feature" ? (isFault ? last.spent : last.used)?.[name] : undefined;
    return count !== undefined && count < choice[i]! ? Math.max(min, count) : choice[i]!;
  });
}
