/** Reads certificate 1 as earlier versions wrote it, with an older digest. Such a certificate never replaces a search. */

import type { Certificate } from "../../../verdicts/gate/certificate.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { alternativeCertifiedDigests } from "./edited-harnesses.ts";
import {
  formerModelDigests,
  hasBundlerChanged,
  isFirstReleaseDigest,
  LEGACY_TOOL_VERSION,
  releasedModelDigests,
} from "./old-digests.ts";
import { whyReleasedSearchDiffers } from "./release-1-plan.ts";

/** Whether an earlier version wrote `certificate` for this model. Where its digest cannot be computed, only its figures decide. */
export async function matchesLegacyCertificate(plan: PlannedRun, certificate: Certificate): Promise<boolean> {
  const digest = certificate.digest.replace("sha256:", "");
  if ((await formerModelDigests(plan, undefined, alternativeCertifiedDigests)).includes(digest)) return true;
  if (certificate.tool?.version !== LEGACY_TOOL_VERSION) return false;
  return (
    (await releasedModelDigests(plan)).includes(digest) ||
    (certificate.seal === undefined && (await isFirstReleaseDigest(plan.origin, digest))) ||
    hasBundlerChanged(plan.origin)
  );
}

/** Why this version cannot confirm a certificate of this model, if b0b7cbb may have written it. */
export function whyCertificateIsOutdated(plan: PlannedRun, { seal, tool }: Certificate): string | undefined {
  return seal === undefined && tool?.version === LEGACY_TOOL_VERSION
    ? whyReleasedSearchDiffers(plan)
    : undefined;
}
