/** Holds a finished run against the violations that are known or expected, and updates their file if that is asked for. */

import { type Instance, propertiesNamed } from "../../../modelling/model/instance.ts";
import { isLivenessProperty } from "../../../modelling/model/property.ts";
import { DEFAULT_VIOLATION_MESSAGE } from "../../../modelling/model/violation.ts";
import type { KnownViolation } from "../../../verdicts/gate/known-violations.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { propertyResultAfterTriage } from "../../../verdicts/judge/sort-violations.ts";
import { missingViolationMessage } from "../../../verdicts/judge/vacuity.ts";
import { subsumesBounds, type Violation, violationMatchesName } from "../../../verdicts/judge/violations.ts";
import { isPropertyOnlySignature, matchesAnySignature } from "../../../verdicts/triage/signature.ts";
import type { KnownViolationsPlan } from "../plan/known-plan.ts";
import {
  isSignatureOutdated,
  isSignatureSuperseded,
  warnOfOutdatedSignatures,
} from "../plan/outdated-signatures.ts";
import type { RunPlan } from "../plan/plan-model.ts";

/** Whether a check would have met a known violation, if that were still there. */
export function wouldHaveFoundViolation(instance: Instance, run: Run, entry: KnownViolation): boolean {
  const result = run.properties.find(({ name }) => name === entry.signature.property);
  const isComplete = run.limit === null && run.failure === null && subsumesBounds(instance, entry);
  if (!isComplete || result === undefined || result.verdict === "inconclusive") return false;
  return result.verdict !== "violated" || !mayHide(instance, run, entry);
}

/** Whether a known violation may lie behind those of a run that violates its property. */
function mayHide(instance: Instance, { violations = [] }: Run, entry: KnownViolation): boolean {
  const { property } = entry.signature;
  const met = violations.map(({ signature }) => signature);
  // A check finds only one violation of a liveness property.
  if (propertiesNamed(instance, [property]).some(([, one]) => isLivenessProperty(one))) return true;
  return (
    met.filter((one) => one.property === property).every(isPropertyOnlySignature) ||
    met.some((one) => entry.unchecked?.includes(one.property))
  );
}

/** The result of a check in the light of what its plan skips, knows and expects. */
export function applyCheckExpectations({ known, instance, skipped }: RunPlan, result: Run): Run {
  const run = skipped ? { ...result, skipped } : result;
  if (known === undefined) return run;
  // A new violation is the answer of its run, as if the search had ended there.
  const hasNew = run.violations?.some(({ isKnown }) => !isKnown) && !known.source?.file.accepts;
  const isDecided = (entry: KnownViolation): boolean => wouldHaveFoundViolation(instance, run, entry);
  const settled = reconcileKnownViolations(known, hasNew ? { ...run, vacuous: [] } : run, isDecided);
  const outdatedNames = (run.violations ?? []).flatMap(({ id, signature }) =>
    known.expected?.includes(id) && isSignatureOutdated(instance, signature) ? id : [],
  );
  return warnOfOutdatedSignatures(againstNames(settled, known.expected), outdatedNames, renewalOfName);
}

const renewalOfName = (repeat: string): string => `name in its place the ids that this shows: ${repeat}`;
const renewalOfEntry = (repeat: string): string => `renew it, and read what that accepts: ${repeat} --accept`;

/**
 * Says which entries of the file are gone, and accepts the new violations if that is asked for.
 * @param isDecided whether the run would have met the entry, if it were still there
 * @param placeOf the bounds at which later runs are to look for a new violation
 */
export function reconcileKnownViolations(
  { source }: KnownViolationsPlan,
  run: Run,
  isDecided: (entry: KnownViolation) => boolean,
  placeOf: (violation: Violation) => Pick<Violation, "bounds" | "faults"> = (violation) => violation,
): Run {
  if (source === undefined) return run;
  const { file, target, entries, outdated } = source;
  const { violations = [] } = run;
  const met = violations.map(({ signature }) => signature);
  const absent = entries.filter(({ signature }) => !matchesAnySignature(signature, met));
  const isRenewed = (entry: KnownViolation): boolean =>
    file.accepts && outdated.includes(entry) && isSignatureSuperseded(entry.signature, run);
  const gone = absent.filter((entry) => isDecided(entry) || isRenewed(entry));
  const ids = (all: readonly { readonly id: string }[]): string[] => all.map(({ id }) => id);
  const known = { file: file.path, gone: ids(gone), unmet: ids(absent.filter((one) => !gone.includes(one))) };
  if (!file.accepts) return warnOfOutdatedSignatures({ ...run, known }, ids(outdated), renewalOfEntry);
  const fresh = violations.filter(({ isKnown }) => !isKnown);
  const present = entries.filter((one) => !absent.includes(one));
  const unchecked = run.uncheckedProperties ?? run.skipped;
  const added = fresh.map((one) => ({
    ...entryOf(target, { ...one, ...placeOf(one) }),
    ...(unchecked && { unchecked }),
  }));
  file.update([...present, ...added], gone);
  const passing = violations.map((one) => ({ ...one, isKnown: true }));
  return {
    ...run,
    ...(run.violations && { violations: passing }),
    properties: run.properties.map((result) => propertyResultAfterTriage(result, passing)),
    known: { ...known, accepted: ids(fresh) },
  };
}

function entryOf(
  target: string,
  { id, signature, why, explanation, bounds, faults }: Violation,
): KnownViolation {
  return {
    target,
    id,
    signature,
    why: (explanation?.[0] ?? why ?? DEFAULT_VIOLATION_MESSAGE).split("\n")[0]!,
    bounds,
    faults,
  };
}

/** A run that names the violations which it expects fails with any other, and is vacuous without one of them. */
function againstNames(run: Run, names: readonly string[] = []): Run {
  const { violations = [], verdict, limit } = run;
  if (names.length === 0 || verdict !== "violated") return run;
  if (violations.some(({ isKnown }) => !isKnown)) return { ...run, expected: "holds" };
  const lacking = names.filter(
    (name) => !violations.some(({ signature }) => violationMatchesName(signature, name)),
  );
  return limit === null
    ? { ...run, vacuous: [...run.vacuous, ...lacking.map(missingViolationMessage)] }
    : run;
}
