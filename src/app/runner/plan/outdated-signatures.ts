/**
 * Release ebc706bf named the violations of a program by its actions, such as `pull` and `push`, which nearly every run has. Such a
 * signature still lets violations pass, but it may hide other bugs. So a run warns of it, and `--accept` replaces it.
 */

import type { Instance } from "../../../modelling/model/instance.ts";
import { theoremOfInstance } from "../../../systems/language/theorem/theorem-of.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import type { Violation } from "../../../verdicts/judge/violations.ts";
import { isLegacyActionSignature, type ViolationSignature } from "../../../verdicts/triage/signature.ts";

export const isSignatureOutdated = (instance: Instance, signature: ViolationSignature): boolean =>
  theoremOfInstance(instance) !== undefined && isLegacyActionSignature(signature);

/** Whether a complete check has found what an outdated signature stands for. Bounds do not matter, or it would go on hiding bugs at these. */
export function isSignatureSuperseded(
  old: ViolationSignature,
  { violations = [], limit, failure }: Run,
): boolean {
  const isAlike = ({ signature }: Violation): boolean =>
    signature.property === old.property && signature.reason === old.reason;
  return limit === null && failure === null && violations.some(isAlike);
}

/**
 * The run with a warning for each of its violations that has one of these outdated ids.
 * @param remedyOf words what to do, given the command that has found the violation
 */
export function warnOfOutdatedSignatures(
  run: Run,
  ids: readonly string[],
  remedyOf: (repeat: string) => string,
): Run {
  const warnings = (run.violations ?? [])
    .filter(({ id }) => ids.includes(id))
    .map(
      ({ id, repeat }) =>
        `${id} is from an earlier release and names no procedures, so it may hide other bugs; ${remedyOf(repeat)}`,
    );
  return warnings.length === 0 ? run : { ...run, warnings: [...(run.warnings ?? []), ...warnings] };
}
