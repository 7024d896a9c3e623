/**
 * *Spot checks* are small searches that put each feature of a library under one kind of stress. Surveys take long to get to these
 * choices, since they add one option, fault or input at a time, and ask costly properties.
 */

import { type Axis, clamped, isInUse, isMildRestriction, type Switches } from "./axes.ts";
import type { Turn } from "./turn.ts";

interface Stress {
  /** The budget of each input that a check has by default, of the other inputs that are no features, and of each fault. */
  readonly inputs: number;
  readonly idleInputs: number;
  readonly faults: number;
  /** Either the usual size with a prepared start, or one node less without it. */
  readonly isPrepared: boolean;
  readonly seconds: number;
}

const FAULTS: Stress = { inputs: 1, idleInputs: 0, faults: 1, isPrepared: false, seconds: 1 };
/** Two of each allow a second leader, and a read after a write. */
const RIVALRY: Stress = { inputs: 2, idleInputs: 0, faults: 0, isPrepared: false, seconds: 3 };
/** A leader goes on with its work, and only at the usual size can a node miss that. */
const ROUTINE: Stress = { inputs: 1, idleInputs: 1, faults: 0, isPrepared: true, seconds: 4 };

/** Each option with all faults, each further timer with rival leaders and all kinds of request, and each such timer amid routine work. */
export function spotChecks(axes: readonly Axis[], { inputs, options }: Switches): Turn[] {
  const kindsOfRequest = inputs.filter(({ kind }) => kind === "variant");
  const timers = inputs.filter(({ kind }) => kind === "feature");
  return [
    ...options.map((option) => turnOf(axes, [option], FAULTS)),
    ...timers.map((timer) => turnOf(axes, [timer, ...kindsOfRequest], RIVALRY)),
    ...timers.map((timer) => turnOf(axes, [timer], ROUTINE)),
  ];
}

function turnOf(axes: readonly Axis[], on: readonly Axis[], stress: Stress): Turn {
  const wantedOf = (axis: Axis): number => {
    if (axis.isFault) return stress.faults;
    if (isInUse(axis)) return stress.inputs;
    if (axis.kind === "budget") return stress.idleInputs;
    if (axis.kind === "size") return stress.isPrepared ? axis.usual : axis.usual - 1;
    if (isMildRestriction(axis)) return Number(stress.isPrepared);
    return axis.usual + Number(on.includes(axis));
  };
  const choice = axes.map((axis) => clamped(axis, wantedOf(axis)));
  return { choice, seconds: stress.seconds };
}
