/** Chooses the reductions of `--reduce all`: those that the model allows, and that save more than they cost. */

import { hasBlackBoxes } from "../../../modelling/model/black-box.ts";
import { isAdoProgram } from "../../../modelling/model/generated-parts.ts";
import { type Instance, propertiesNamed } from "../../../modelling/model/instance.ts";
import { explore } from "../../../search/explore/explore.ts";
import { NoOrder, observeStepIndependence } from "../../../search/explore/order.ts";
import { allowedReductionSetup, type ReductionAnalysisRunner, type ReductionSetup } from "./reductions.ts";

/** What else the run does, which some reductions rule out. */
export interface ReductionConstraints {
  readonly hasCheckpoints?: boolean | undefined;
  readonly hasMachines?: boolean | undefined;
}

/** The trial of partial order covers the levels that a search without it completes within these limits. */
const STATES_TRIED = 5000;
const BYTES_TRIED = 2 ** 26;
/** Before the trial, the steps of this many states are observed to learn which of them are independent. */
const FIRST_OBSERVED = 200;
/**
 * Partial order is chosen if it divides the states of the trial by at least this factor. Each state costs more with it, but the saving
 * grows with the depth.
 */
const MIN_SAVING = 3;

/** @throws NoDeadValues for a mistake in the model's declarations */
export function worthwhileReductionSetup(
  instance: Instance,
  properties: readonly string[],
  {
    hasCheckpoints,
    hasMachines,
    run,
  }: ReductionConstraints & { readonly run?: ReductionAnalysisRunner } = {},
): ReductionSetup {
  const found = allowedReductionSetup(instance, properties, hasMachines ? ["roles"] : ["roles", "dead"], {
    run,
  });
  const merging = found.dead?.rules.length ? found : { ...found, dead: undefined };
  if (hasCheckpoints || hasMachines || instance.dead !== undefined || !mayCommute(instance, properties))
    return merging;
  const choose = (): ReductionSetup =>
    orderPays(instance, properties, merging)
      ? { groups: merging.groups, order: observeStepIndependence(instance, properties, merging.groups) }
      : merging;
  return run ? run("what partial order saves", choose) : choose();
}

/**
 * Whether partial order is worth a trial. Libraries refuse it. It saves next to nothing for a program, or where every step
 * changes what the view of a refinement reads.
 */
const mayCommute = (instance: Instance, properties: readonly string[]): boolean =>
  !isAdoProgram(instance) &&
  !hasBlackBoxes(instance) &&
  propertiesNamed(instance, properties).every(([, { kind }]) => kind !== "refines");

/** Compares the first levels of two searches: with partial order, and with dead values in its place. */
function orderPays(instance: Instance, properties: readonly string[], merging: ReductionSetup): boolean {
  const { groups } = merging;
  const trial = {
    properties,
    groups,
    auditWork: 0,
    isTrusting: true,
    maxBytes: BYTES_TRIED,
    maxStates: STATES_TRIED,
  };
  const { ending, depth } = explore(instance, { ...trial, ...merging });
  if (ending !== "states") return false;
  // The last level is incomplete, and its size depends on when the search has stopped.
  const statesWith = (reducers: ReductionSetup): number =>
    explore(instance, { ...trial, ...reducers, maxDepth: depth - 1 }).states;
  try {
    const order = observeStepIndependence(instance, properties, groups, FIRST_OBSERVED);
    return statesWith({ groups, order }) * MIN_SAVING <= statesWith(merging);
  } catch (error) {
    if (error instanceof NoOrder) return false;
    throw error;
  }
}
