/**
 * The only entry of this folder, which holds the code that serves nothing but files of earlier versions: checkpoints,
 * certificates, parts of suites, and counts pinned in a configuration. The `release-1` files rebuild the searches of b0b7cbb.
 */

import type { ConvertStates } from "../../../search/explore/checkpoints/snapshot.ts";
import type { Certificate } from "../../../verdicts/gate/certificate.ts";
import type { CheckpointReader, SearchIdentity } from "../files/checkpoint-format.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { changeSinceCertificate, isOldCertificate } from "./certificate-1.ts";
import { recognizeFormat3 } from "./checkpoint-3.ts";
import { foldStates } from "./checkpoint-3-states.ts";
import { type RecognizedCheckpoint, recognizeFormat4 } from "./checkpoint-4.ts";
import { formerPlan } from "./former-model.ts";
import { formerDigests, OLD_VERSION, oldDigests } from "./old-digests.ts";
import { releasedPlan } from "./release-1-plan.ts";
import { planWithReleasedProperties } from "./released-properties.ts";
import { planWithReleasedTimes } from "./released-times.ts";

export interface OldFormats {
  /** Compares a checkpoint with the run that wants to resume it, whose identity is `now`. */
  checkpoint(path: string, reader: CheckpointReader, now: SearchIdentity): Promise<OpenedCheckpoint>;
  /** Whether an earlier version wrote a certificate for this very model, under another digest. */
  ownsCertificate(certificate: Certificate): Promise<boolean>;
  /** Why this version's figures may differ from those of a certificate. */
  changeSince(certificate: Certificate): string | undefined;
  /** The keys under which earlier versions may have put the run into the part of a suite. */
  partKeys(): Promise<PartKey[]>;
  /** The run as an earlier version searched it, if that search had other steps or states. */
  earlierPlan(): PlannedRun | undefined;
  /** The run with its theorem as the releases stated it, if that is a bundled one that has lost its `times` since. */
  asReleased(): PlannedRun | undefined;
  /** The run of a library with only the properties that the releases checked, if it has more now. */
  withReleasedProperties(): PlannedRun | undefined;
}

/** What stands for a model in the part of a suite. Only 25724b7 and a9bfe7f included their version. */
export interface PartKey {
  readonly version: string | null;
  readonly digest: string;
}

export interface OpenedCheckpoint extends RecognizedCheckpoint {
  /** Converts the stored states, if their layout is not today's. */
  readonly convertStates?: ConvertStates;
}

/** What earlier versions stored about a run, in today's terms. */
export function oldFormatsOf(plan: PlannedRun): OldFormats {
  return {
    checkpoint: async (path, { format, identity }, now) =>
      format === 3
        ? { ...(await recognizeFormat3(plan, path, identity, now)), convertStates: foldStates }
        : recognizeFormat4(plan, identity, now),
    ownsCertificate: (certificate) => isOldCertificate(plan, certificate),
    changeSince: (certificate) => changeSinceCertificate(plan, certificate),
    partKeys: async () => [
      ...(await formerDigests(plan)).map((digest) => ({ version: null, digest })),
      ...(await oldDigests(plan)).map((digest) => ({ version: OLD_VERSION, digest })),
    ],
    earlierPlan: () => releasedPlan(plan) ?? formerPlan(plan),
    asReleased: () => planWithReleasedTimes(plan),
    withReleasedProperties: () => planWithReleasedProperties(plan),
  };
}
