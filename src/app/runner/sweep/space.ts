/** Tells the scheduler of a sweep what kind of target it has. It finds out what each feature changes by building the target with that alone. */

import { foreignCodeDigestsIn } from "../../../modelling/model/foreign-code.ts";
import { blackBoxOf } from "../../../modelling/model/generated-parts.ts";
import { propertiesNamed } from "../../../modelling/model/instance.ts";
import { dependsOnEnabledness } from "../../../modelling/model/property.ts";
import {
  axisHasSwarmFeature,
  type SweepAxis,
  type SweepPoint,
  type SweepSpace,
} from "../../../verdicts/sweep/axes.ts";
import type { PlannedRun } from "../plan/plan.ts";

type Built = Pick<PlannedRun, "instance" | "properties">;
/** It gives `undefined` for a choice that the model refuses. */
type Build = (choice: SweepPoint) => Built | undefined;

export function sweepSpaceOf(
  { instance, properties, reductions, isChosen }: Built & Pick<PlannedRun, "reductions" | "isChosen">,
  axes: readonly SweepAxis[],
  build: Build,
): SweepSpace {
  const isLibrary = blackBoxOf(instance) !== undefined;
  const features = axes.filter((axis) => axis.kind !== "budget" && axisHasSwarmFeature(axis));
  return {
    axes,
    isLibrary,
    isMonotone: !propertiesNamed(instance, properties).some(([, one]) => dependsOnEnabledness(one)),
    // The user's choice of reductions stands, and foreign code keeps the ids.
    mayBeSymmetric:
      reductions.length === 0 && !isChosen && !isLibrary && foreignCodeDigestsIn(instance.root).length === 0,
    ...(isLibrary ? sorted(features, axes, build) : { options: features, roles: [], properties: [] }),
  };
}

function sorted(
  features: SweepAxis[],
  axes: readonly SweepAxis[],
  build: Build,
): Pick<SweepSpace, "options" | "roles" | "properties"> {
  const withOnly = (axis?: SweepAxis) => {
    const plan = build(axes.map((one) => one.usual + Number(one === axis)));
    return { properties: plan?.properties.length ?? 0, setup: plan && blackBoxOf(plan.instance)?.setup };
  };
  const usual = withOnly();
  const built = features.map(withOnly);
  const setups = [usual, ...built].map(({ setup }) => setup);
  const properties = features.filter((_, i) => built[i]!.properties > usual.properties);
  // If another choice has the same setup, the nodes are not told of this feature.
  const isInput = (setup?: string) =>
    setup !== undefined && setups.indexOf(setup) !== setups.lastIndexOf(setup);
  const settings = features.filter((axis, i) => !properties.includes(axis) && !isInput(built[i]!.setup));
  // A harness refuses to give a role to all of its nodes.
  const nodes = axes.find(({ kind }) => kind === "size")?.usual ?? Infinity;
  const roles = settings.filter(
    (axis) => axis.max >= nodes && !build(axes.map((one) => (one === axis ? nodes : one.usual))),
  );
  return { options: settings.filter((axis) => !roles.includes(axis)), roles, properties };
}
