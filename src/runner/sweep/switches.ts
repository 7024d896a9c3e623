/** Finds out what each feature of a target changes, by building the target with that feature alone. */

import { blackBoxOf } from "../../model/black-box.ts";
import { type Axis, type Choice, isFeature } from "../../sweep/axes.ts";
import type { Switches } from "../../sweep/random-choices.ts";
import type { PlannedRun } from "../plan/plan.ts";

/** @param planAt gives `undefined` for a choice that the model refuses */
export function switchesOf(usual: PlannedRun, planAt: (choice: Choice) => PlannedRun | undefined): Switches {
  const { axes } = usual.sweep!;
  const built = axes.filter(isSwitch).map((axis) => {
    const plan = planAt(axes.map((one) => one.usual + Number(one === axis)));
    const addsProperty = plan !== undefined && plan.properties.length > usual.properties.length;
    return { axis, addsProperty, setup: plan && blackBoxOf(plan.instance)?.setup };
  });
  const setups = [blackBoxOf(usual.instance)?.setup, ...built.map(({ setup }) => setup)];
  const switches: Record<keyof Switches, Axis[]> = { inputs: [], options: [], properties: [] };
  for (const { axis, addsProperty, setup } of built) {
    // If another choice has the same setup, the nodes are not told of this feature.
    const isInput = setup !== undefined && setups.indexOf(setup) !== setups.lastIndexOf(setup);
    switches[addsProperty ? "properties" : isInput ? "inputs" : "options"].push(axis);
  }
  return switches;
}

const isSwitch = (axis: Axis): boolean =>
  axis.kind !== "budget" && axis.usual < axis.max && isFeature(axis, axis.usual + 1);
