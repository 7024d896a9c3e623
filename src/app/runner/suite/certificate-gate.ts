/** Holds the runs of a suite against their certificates: skips those that are certified, and reports those that differ. */

import { setTimeout as wait } from "node:timers/promises";
import { writeFailureOf } from "../../../base/write-error.ts";
import { executableDigestsByCode, foreignCodeDigestsIn } from "../../../modelling/model/foreign-code.ts";
import type { Certificate } from "../../../verdicts/gate/certificate.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { legacyFormatAdapterOf } from "../old-formats/old-formats.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { modelDigest } from "../targets/model-digest.ts";
import { mayReadExternalInputs } from "../targets/model-reach.ts";
import {
  canSealCertificate,
  certificateLookupKey,
  isCertificateSealed,
  runFromCertificate,
} from "./certified-runs.ts";
import type { Suite } from "./plan-suite.ts";
import type { SuiteSettings } from "./suite-settings.ts";

/** What is known of a run before it begins. */
export interface CertificateLookupResult {
  readonly digest: string | undefined;
  /** Its result, if its certificate replaces the search. */
  readonly run?: Run;
}

/**
 * Finds the runs that need no search. A proof is never among them: it must pass the checks of today's prover. All digests are
 * taken here, since after a search this process may have reserved too much memory to start the bundler.
 */
export async function lookUpCertifiedRuns(
  runs: Suite["runs"],
  { certificates, isCertifying, isFresh, isMerging }: SuiteSettings,
  signal: AbortSignal,
): Promise<readonly CertificateLookupResult[]> {
  const all: CertificateLookupResult[] = [];
  for (const { plan, demands, certifiedAs } of runs) {
    // A sweep never holds, so it has no certificate.
    if (plan.sweep !== undefined) {
      all.push({ digest: undefined });
      continue;
    }
    const kept = certificates?.of(certificateLookupKey(plan, certifiedAs));
    const digest = await digestOf(plan, signal, isCertifying ? undefined : kept);
    const isDue = isFresh || isMerging || plan.proof !== undefined || !canSealCertificate(demands);
    const isSame = kept !== undefined && digest === kept.digest && isCertificateSealed(kept);
    const isKnown = !isDue && isSame && !dependsOnBuild(plan) && !(await mayReadExternalInputs(plan.origin));
    all.push(isKnown ? { digest, run: runFromCertificate(plan, kept) } : { digest });
  }
  return all;
}

/** Whether the model runs code whose build takes in more than the digest covers, such as a library of this machine. */
const dependsOnBuild = ({ instance }: PlannedRun): boolean =>
  foreignCodeDigestsIn(instance.root).some((code) => executableDigestsByCode.has(code));

/** How much later this process may hear of an interrupt than its children. */
const INTERRUPT_MILLISECONDS = 100;

/**
 * The digest of a run's model, or that of its `standing` certificate if an earlier version wrote that for the same model.
 * There is none after an interrupt, which also ends the program that bundles a model's code.
 */
async function digestOf(
  plan: PlannedRun,
  signal: AbortSignal,
  standing: Certificate | undefined,
): Promise<string | undefined> {
  try {
    if (signal.aborted) return undefined;
    const digest = `sha256:${await modelDigest(plan.origin, plan.instance)}`;
    if (standing === undefined || standing.digest === digest) return digest;
    return (await legacyFormatAdapterOf(plan).ownsCertificate(standing)) ? standing.digest : digest;
  } catch (error) {
    await wait(INTERRUPT_MILLISECONDS);
    if (signal.aborted) return undefined;
    throw error;
  }
}

/** Compares a new certificate with the kept one. With `--certify` it writes the new one, if the run passes the other gates. */
export function reconcileCertificate(
  plan: PlannedRun,
  certificate: Certificate,
  { certificates, isCertifying }: SuiteSettings,
  passes: boolean,
): { readonly written?: string; readonly message?: string } {
  if (certificates === undefined) return {};
  const kept = certificates.of(certificate);
  const isDue =
    isCertifying && certificate.seal !== undefined && kept !== undefined && !isCertificateSealed(kept);
  const objection = certificates.objection(certificate) ?? (isDue ? "it is of another build" : undefined);
  if (objection === undefined) return {};
  if (isCertifying && passes) {
    try {
      return { written: certificates.write(certificate) };
    } catch (error) {
      return { message: `${objection}; it cannot be written: ${writeFailureOf(error).reason}` };
    }
  }
  const change =
    kept?.digest === certificate.digest ? legacyFormatAdapterOf(plan).changeSince(kept) : undefined;
  const remedy = `${change === undefined ? "" : `${change}; `}\`muchado ci --certify\` writes it`;
  return { message: `${objection}; ${remedy}${passes ? "" : " once the run passes the other gates"}` };
}
