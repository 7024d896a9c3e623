/** Reads certificate 1 as the first release wrote it: with a weaker digest and no seal. It never replaces a search. */

import type { Certificate } from "../../gate/certificate.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { isReleasedDigest } from "./release-1-digests.ts";
import { changeSinceRelease } from "./release-1-plan.ts";

/** Whether `certificate` is one of the release's, for this model. */
export async function isReleasedCertificate(
  { origin }: PlannedRun,
  { seal, digest }: Certificate,
): Promise<boolean> {
  return seal === undefined && (await isReleasedDigest(origin, digest.replace("sha256:", "")));
}

/** Why this version cannot confirm a certificate of this model, if the release may have written it. */
export function changeSinceCertificate(plan: PlannedRun, { seal }: Certificate): string | undefined {
  return seal === undefined ? changeSinceRelease(plan) : undefined;
}
