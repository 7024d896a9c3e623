/**
 * Tests which ids of a model are really interchangeable, for symmetry reduction.
 *
 * Nothing stops an action from treating node 1 specially; the ballots of Paxos are often assigned that way. So the
 * schema's claim is tested: when two ids are exchanged in a state, its steps must be the same up to that exchange, and
 * the properties must give the same results.
 *
 * A test on many states is no proof. The search keeps testing (`symmetry-watch.ts`), and gives up if it finds a
 * difference.
 */

import { hasBlackBoxes } from "../../../modelling/model/black-box.ts";
import { isAdoProgram } from "../../../modelling/model/generated-parts.ts";
import { type Instance, packState, propertiesNamed } from "../../../modelling/model/instance.ts";
import { initialStates } from "../../../modelling/model/plain.ts";
import { isLivenessProperty } from "../../../modelling/model/property.ts";
import { BrokenRename } from "../../../modelling/schema/types/interned.ts";
import { EnabledStepEnumerator } from "../steps/enabled-steps.ts";
import { sampleStates, successorsUnlessThrown } from "../steps/sample.ts";
import {
  affordableSymmetryGroups,
  fullSymmetryGroups,
  type IdGroup,
  idNamesOf,
  truncateUnsortableIdGroup,
} from "./symmetry.ts";
import { SymmetryTest } from "./symmetry-test.ts";

/** How many states from random walks are tested before a search. */
const SAMPLES = 400;
/** On how many of them the properties are tested too, which takes longer. */
const SAMPLES_FOR_PROPERTIES = 25;

/** The groups of ids that passed the test, and the reasons why others failed. */
interface Interchangeable {
  readonly groups: readonly IdGroup[];
  readonly refused: readonly string[];
}

/** The model has no symmetry to use: the message says why. */
export class NoSymmetry extends Error {
  override readonly name = "NoSymmetry";
}

/**
 * The ids that a search for these properties may treat as interchangeable. Of the groups that pass the test, it returns
 * as many as can be used together.
 * @throws NoSymmetry if there are none.
 */
export function findSymmetry(
  instance: Instance,
  properties: readonly string[] = instance.defaultProperties,
): readonly IdGroup[] {
  requirePermutableIds(instance, properties, "symmetry");
  const { groups, refused } = runRequiringSymmetry(instance, () => findInterchangeable(instance, properties));
  const usable = affordableSymmetryGroups(groups.map((group) => truncateUnsortableIdGroup(instance, group)));
  if (usable.length > 0) return usable;
  const lack =
    instance.model.asymmetry ??
    "its states have no two nodes, and no values that are declared interchangeable";
  const reason = refused[0] ?? `${lack}; ${WITHOUT}`;
  throw new NoSymmetry(`${instance.model.name}: --reduce symmetry is not possible: ${reason}`);
}

/** @throws NoSymmetry, which names the `reduction`, if the properties or the kind of model rule out exchanging ids */
export function requirePermutableIds(
  instance: Instance,
  properties: readonly string[],
  reduction: string,
): void {
  const refusal = `${instance.model.name}: --reduce ${reduction} is not possible`;
  const ofRuns = propertiesNamed(instance, properties).find(([, property]) => isLivenessProperty(property));
  if (ofRuns !== undefined)
    throw new NoSymmetry(
      `${refusal} with ${ofRuns[0]}, a liveness property, which tells ids apart; ${OTHER_PROPERTIES}`,
    );
  if (hasBlackBoxes(instance))
    throw new NoSymmetry(
      `${refusal}: Muchado cannot rename the ids inside black-box nodes; the option \`symmetric\` of the harness does part of that`,
    );
}

/** Whether all ids of a group pass the test. */
export function isIdGroupInterchangeable(
  instance: Instance,
  properties: readonly string[],
  group: IdGroup,
): boolean {
  return findInterchangeable(instance, properties, [group]).refused.length === 0;
}

/** Runs `find`.  @throws NoSymmetry if it meets a value whose ids the model fails to rename */
export function runRequiringSymmetry<T>({ model }: Instance, find: () => T): T {
  try {
    return find();
  } catch (error) {
    if (!(error instanceof BrokenRename)) throw error;
    throw new NoSymmetry(`${model.name}: --reduce symmetry is not possible: ${error.message}; ${WITHOUT}`);
  }
}

/** Advice that follows the reason for a refusal. */
const WITHOUT = "check it without the reduction";
const OTHER_PROPERTIES = "choose other properties with --property";
const MORE_FIRST_STATES = "give `init` a parameter, so that each of them has an initial state";

function appendAdvice(reason: string | undefined, advice: string): string | undefined {
  return reason && `${reason}; ${advice}`;
}

/** Tests the ids of some groups, by default all that the schema says are interchangeable. */
function findInterchangeable(
  instance: Instance,
  properties: readonly string[],
  groups = fullSymmetryGroups(instance),
): Interchangeable {
  // Its type check has decided this already.
  if (isAdoProgram(instance)) return { groups, refused: [] };
  const test = new SymmetryTest(instance, groups, properties);
  const reasons = new Array<string | undefined>(test.count);
  const first = initialStates(instance).map((state) => packState(instance, state));
  for (const exchange of reasons.keys()) {
    reasons[exchange] = appendAdvice(test.firstStates(exchange, first), MORE_FIRST_STATES);
    reasons[exchange] ??= appendAdvice(test.firstViews(exchange, first), OTHER_PROPERTIES);
  }
  const steps = new EnabledStepEnumerator(instance);
  const starts = first
    .slice(0, SAMPLES_FOR_PROPERTIES)
    .filter((state) => successorsUnlessThrown(steps, state));
  const states = sampleStates(steps, first, SAMPLES);
  const interval = Math.ceil(states.length / SAMPLES_FOR_PROPERTIES);
  for (const [i, state] of [...starts, ...states].entries()) {
    const isAsked = i < starts.length || i % interval === 0;
    for (const exchange of reasons.keys()) {
      const tour = [[exchange]];
      if (isAsked) reasons[exchange] ??= appendAdvice(test.answers(tour, state), OTHER_PROPERTIES);
      if (i % test.count === exchange) reasons[exchange] ??= appendAdvice(test.steps(tour, state), WITHOUT);
    }
  }
  return split(instance, groups, reasons);
}

/** Splits the groups at each exchange of neighbours that failed the test. */
function split(
  instance: Instance,
  groups: readonly IdGroup[],
  reasons: readonly (string | undefined)[],
): Interchangeable {
  const kept: IdGroup[] = [];
  const refused: string[] = [];
  let exchange = 0;
  for (const { sort, first, size } of groups) {
    let start = first;
    for (let id = first; id < first + size; id++) {
      const isLast = id === first + size - 1;
      const reason = isLast ? undefined : reasons[exchange++];
      if (!isLast && reason === undefined) continue;
      kept.push({ sort, first: start, size: id + 1 - start });
      start = id + 1;
      if (reason !== undefined) {
        const names = idNamesOf(instance, { sort, first: id, size: 2 }).join(" and ");
        refused.push(`${names} are not interchangeable: ${reason}`);
      }
    }
  }
  return { groups: kept.filter(({ size }) => size > 1), refused };
}
