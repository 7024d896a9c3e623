/**
 * *Spot checks* are small searches that put each feature of a library under one kind of stress. Surveys take long to get to these
 * choices, since they add one option, fault or input at a time, and ask costly properties.
 */

import { type Axis, clamped, isInUse, type Switches } from "./axes.ts";
import type { Turn } from "./turn.ts";

interface Stress {
  /** The budget of each input that a check has by default, and of each fault. */
  readonly inputs: number;
  readonly faults: number;
  readonly seconds: number;
}

const FAULTS: Stress = { inputs: 1, faults: 1, seconds: 1 };
/** Two of each allow a second leader, and a read after a write. */
const RIVALRY: Stress = { inputs: 2, faults: 0, seconds: 3 };

/** Each option with all faults, and then each further timer with rival leaders and all kinds of request. */
export function spotChecks(axes: readonly Axis[], { inputs, options }: Switches): Turn[] {
  const kindsOfRequest = inputs.filter(({ kind }) => kind === "variant");
  const timers = inputs.filter(({ kind }) => kind === "feature");
  return [
    ...options.map((option) => turnOf(axes, [option], FAULTS)),
    ...timers.map((timer) => turnOf(axes, [timer, ...kindsOfRequest], RIVALRY)),
  ];
}

function turnOf(axes: readonly Axis[], on: readonly Axis[], stress: Stress): Turn {
  const wantedOf = (axis: Axis): number => {
    if (axis.isFault) return stress.faults;
    if (isInUse(axis)) return stress.inputs;
    if (axis.kind === "size") return axis.usual - 1;
    return axis.usual + Number(on.includes(axis));
  };
  const choice = axes.map((axis) => clamped(axis, wantedOf(axis)));
  return { choice, seconds: stress.seconds };
}
