/**
 * Prepares dead-value reduction before a search: takes the model's declarations, and guesses further rules from random
 * walks. The search proves the rules, and begins again with better ones if that fails.
 */

import { hasBlackBoxes } from "../../../modelling/model/black-box.ts";
import { isAdoProgram } from "../../../modelling/model/generated-parts.ts";
import { type Instance, propertiesNamed } from "../../../modelling/model/instance.ts";
import { isLivenessProperty } from "../../../modelling/model/property.ts";
import type { IdGroup } from "../reduce/symmetry.ts";
import { TimedOut } from "../steps/within-time.ts";
import { mergeSymmetricRules } from "./applied-rules.ts";
import { declaredDeadValueRules, WrongDeclaration } from "./declared-rules.ts";
import { guessDeadValueRules } from "./guess-rules.ts";
import { type DeadValueObstacle, findDeadValueObstacles } from "./obstacles.ts";
import type { DeadValues } from "./rules.ts";
import { stateBitLayoutOf } from "./state-map.ts";
import { sampleAccessEvidence } from "./walks.ts";
import { SPECULATIVE_RUN_MILLISECONDS } from "./watched-call.ts";

/** The analysis takes time in proportion to the words of a state, and more. */
const MAX_WORDS = 1024;

/** Dead-value reduction is not possible: the message says why. */
export class NoDeadValues extends Error {
  override readonly name = "NoDeadValues";
  /** Whether the model has a mistake, so that the run must not go on without the reduction. */
  readonly isMistake: boolean;

  constructor(message: string, isMistake = false) {
    super(message);
    this.isMistake = isMistake;
  }
}

/**
 * The rules for a search with these properties and interchangeable ids.
 * @throws NoDeadValues for liveness properties, programs and black-box nodes, and for a declaration that is no rule
 */
export function findDeadValues(
  instance: Instance,
  properties: readonly string[] = instance.defaultProperties,
  groups: readonly IdGroup[] = [],
  sampledStates?: number,
): DeadValues {
  return analyseDeadValues(instance, properties, groups, sampledStates).dead;
}

/** Like {@link findDeadValues}, and also says which code stands in the way of further rules. */
export function analyseDeadValues(
  instance: Instance,
  properties: readonly string[],
  groups: readonly IdGroup[],
  sampledStates?: number,
): { readonly dead: DeadValues; readonly obstacles: readonly DeadValueObstacle[] } {
  const { name } = instance.model;
  const obstacle = whyNoDeadValues(instance, properties);
  if (obstacle !== undefined) throw new NoDeadValues(`${name}: --reduce dead is not possible${obstacle}`);
  const map = stateBitLayoutOf(instance);
  for (let patience = SPECULATIVE_RUN_MILLISECONDS; ;) {
    try {
      const declared = declaredDeadValueRules(map);
      const evidence = sampleAccessEvidence(map, properties, sampledStates, patience);
      const guessed = guessDeadValueRules(map, evidence, declared).slice(declared.length);
      const receivers = map.draws.flatMap(({ action }) => (evidence.hasFired[action] ? action : []));
      const rules = [...declared, ...mergeSymmetricRules(map, guessed, groups)];
      return {
        dead: { rules, receivers, restarts: 0 },
        obstacles: findDeadValueObstacles(map, evidence, rules),
      };
    } catch (error) {
      if (!(error instanceof TimedOut))
        throw error instanceof WrongDeclaration ? new NoDeadValues(`${name}: ${error.message}`, true) : error;
      // Right code may loop for ever on a value that it never gets. Real states alone give coarser guesses.
      patience = error.busyMilliseconds > SPECULATIVE_RUN_MILLISECONDS / 3 ? 0 : 3 * patience;
    }
  }
}

/** The reason why the reduction cannot be used, as the end of a sentence. */
export function whyNoDeadValues(instance: Instance, properties: readonly string[]): string | undefined {
  const ofRuns = propertiesNamed(instance, properties).find(([, property]) => isLivenessProperty(property));
  if (ofRuns !== undefined)
    return ` with ${ofRuns[0]}, a liveness property; choose other properties with --property`;
  if (hasBlackBoxes(instance)) return ": black-box nodes drop their ignored messages in every search";
  if (isAdoProgram(instance)) return ": a program forgets its dead variables in every search";
  return instance.words > MAX_WORDS ? `: a state has more than ${MAX_WORDS} words` : undefined;
}
