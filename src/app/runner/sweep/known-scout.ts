/** Lets a scout go past the violations that its sweep knows, and tells it which of the others to suspect. */

import type { Instance } from "../../../modelling/model/instance.ts";
import type { SafetyProperty } from "../../../modelling/model/property.ts";
import { violationReasonAt } from "../../../modelling/model/violation.ts";
import type { Exploration } from "../../../search/explore/explore.ts";
import type { FoundPath } from "../../../search/simulate/simulation.ts";
import { depthCovered, searchViolations } from "../../../verdicts/triage/search-violations.ts";
import {
  matchesAnySignature,
  NO_TRAP,
  normalizeExceptionText,
  type ViolationSignature,
} from "../../../verdicts/triage/signature.ts";
import { trailPrefixesOf } from "../../../verdicts/triage/trail.ts";
import { type DistinctViolation, DistinctViolationCollector } from "../../../verdicts/triage/triage.ts";
import type { SweepWorkMeter } from "./slice.ts";

/** A violation that is not known. A check finds it within `steps`, or else finds that it is known after all. */
export interface CandidateViolation {
  readonly signature: ViolationSignature;
  readonly steps: number;
  readonly state: Int32Array;
}

export function candidateViolationOf({ signature, trail }: DistinctViolation): CandidateViolation {
  return { signature, steps: trailPrefixesOf(trail).length - 1, state: trail.state };
}

/** The first new violation of a search that has gone past its violations; `"cut"` if there was no time or room to sort them all. */
export function firstNewCandidateViolation(
  instance: Instance,
  exploration: Exploration,
  {
    known,
    slice,
    maxBytes,
  }: { known: readonly ViolationSignature[]; slice: SweepWorkMeter; maxBytes: number },
): CandidateViolation | "cut" | undefined {
  const { violations, groups } = exploration;
  const unheard = violations.find(({ property }) => !matchesAnySignature({ property }, known));
  if (unheard !== undefined) {
    const { property, depth, state, step } = unheard;
    return { signature: { property }, steps: depth + (step ? 1 : 0), state: step?.after ?? state };
  }
  if (violations.length === 0) return undefined;
  const isNew = ({ signature }: DistinctViolation): boolean => !matchesAnySignature(signature, known);
  const properties = violations.map(({ property }) => property);
  const triage = new DistinctViolationCollector(instance, properties, known);
  const options = { groups, maxDepth: depthCovered(exploration), maxBytes, isLast: isNew };
  slice.renew();
  const ending = slice.finish(searchViolations(instance, triage, options))?.value;
  const fresh = triage.found.find(isNew);
  if (fresh !== undefined) return candidateViolationOf(fresh);
  return ending === "complete" ? undefined : "cut";
}

/** Whether a random run ends with a known exception. */
export function endsInKnownException(
  instance: Instance,
  { property, states }: FoundPath,
  known: readonly ViolationSignature[],
): boolean {
  if (property !== NO_TRAP) return false;
  const noTrap = instance.properties.find(([name]) => name === NO_TRAP)![1] as SafetyProperty<unknown>;
  const why = violationReasonAt(instance, noTrap, { before: states.at(-2), after: states.at(-1)! }) ?? "";
  return matchesAnySignature({ property, exception: normalizeExceptionText(why).exception }, known);
}
