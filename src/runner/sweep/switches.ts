/** Finds out what each feature of a target changes, by building the target with that feature alone. */

import { blackBoxOf } from "../../model/black-box.ts";
import { type Axis, type Choice, hasFeature, type Switches } from "../../sweep/axes.ts";
import type { PlannedRun } from "../plan/plan.ts";

type Built = Pick<PlannedRun, "instance" | "properties">;

/** @param planAt gives `undefined` for a choice that the model refuses */
export function switchesOf(axes: readonly Axis[], planAt: (choice: Choice) => Built | undefined): Switches {
  const withOnly = (axis?: Axis) => {
    const plan = planAt(axes.map((one) => one.usual + Number(one === axis)));
    return { properties: plan?.properties.length ?? 0, setup: plan && blackBoxOf(plan.instance)?.setup };
  };
  const usual = withOnly();
  const built = axes.filter(isSwitch).map((axis) => ({ axis, ...withOnly(axis) }));
  const setups = [usual, ...built].map(({ setup }) => setup);
  const switches: Record<keyof Switches, Axis[]> = { inputs: [], options: [], properties: [] };
  for (const { axis, properties, setup } of built) {
    // If another choice has the same setup, the nodes are not told of this feature.
    const isInput = setup !== undefined && setups.indexOf(setup) !== setups.lastIndexOf(setup);
    switches[properties > usual.properties ? "properties" : isInput ? "inputs" : "options"].push(axis);
  }
  return switches;
}

const isSwitch = (axis: Axis): boolean => axis.kind !== "budget" && hasFeature(axis);
