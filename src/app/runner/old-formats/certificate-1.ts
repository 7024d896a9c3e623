/** Reads certificate 1 as earlier versions wrote it, with an older digest. Such a certificate never replaces a search. */

import type { Certificate } from "../../../verdicts/gate/certificate.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { certifiedDigestsOf } from "./edited-harnesses.ts";
import { formerDigests, hasOtherBundler, isFirstDigest, OLD_VERSION, oldDigests } from "./old-digests.ts";
import { changeSinceRelease } from "./release-1-plan.ts";

/** Whether an earlier version wrote `certificate` for this model. Where its digest cannot be computed, only its figures decide. */
export async function isOldCertificate(plan: PlannedRun, certificate: Certificate): Promise<boolean> {
  const digest = certificate.digest.replace("sha256:", "");
  if ((await formerDigests(plan, undefined, certifiedDigestsOf)).includes(digest)) return true;
  if (certificate.tool?.version !== OLD_VERSION) return false;
  return (
    (await oldDigests(plan)).includes(digest) ||
    (certificate.seal === undefined && (await isFirstDigest(plan.origin, digest))) ||
    hasOtherBundler(plan.origin)
  );
}

/** Why this version cannot confirm a certificate of this model, if b0b7cbb may have written it. */
export function changeSinceCertificate(plan: PlannedRun, { seal, tool }: Certificate): string | undefined {
  return seal === undefined && tool?.version === OLD_VERSION ? changeSinceRelease(plan) : undefined;
}
