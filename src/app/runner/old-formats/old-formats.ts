/**
 * The only entry of this folder, which holds the code that serves nothing but files of earlier versions: checkpoints,
 * certificates, parts of suites, and counts pinned in a configuration. The `release-1` files rebuild the searches of b0b7cbb.
 */

import type { StateLayoutConverter } from "../../../search/explore/checkpoints/snapshot.ts";
import type { Certificate } from "../../../verdicts/gate/certificate.ts";
import type { CheckpointReader, SearchIdentity } from "../files/checkpoint-format.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { matchesLegacyCertificate, whyCertificateIsOutdated } from "./certificate-1.ts";
import { recognizeFormat3Checkpoint } from "./checkpoint-3.ts";
import { convertFormat3States } from "./checkpoint-3-states.ts";
import { type MigratedCheckpoint, recognizeFormat4Checkpoint } from "./checkpoint-4.ts";
import { planWithFormerModel } from "./former-model.ts";
import { formerModelDigests, LEGACY_TOOL_VERSION, releasedModelDigests } from "./old-digests.ts";
import { firstReleaseRunPlan } from "./release-1-plan.ts";
import { planWithReleasedProperties } from "./released-properties.ts";
import { planWithLegacyTimeBound } from "./released-times.ts";

export interface LegacyFormatAdapter {
  /** Compares a checkpoint with the run that wants to resume it, whose identity is `now`. */
  checkpoint(path: string, reader: CheckpointReader, now: SearchIdentity): Promise<ConvertibleCheckpoint>;
  /** Whether an earlier version wrote a certificate for this very model, under another digest. */
  ownsCertificate(certificate: Certificate): Promise<boolean>;
  /** Why this version's figures may differ from those of a certificate. */
  changeSince(certificate: Certificate): string | undefined;
  /** The keys under which earlier versions may have put the run into the part of a suite. */
  partKeys(): Promise<ShardModelKey[]>;
  /** The run as an earlier version searched it, if that search had other steps or states. */
  earlierPlan(): PlannedRun | undefined;
  /** The run with its theorem as the releases stated it, if that is a bundled one that has lost its `times` since. */
  asReleased(): PlannedRun | undefined;
  /** The run of a library with only the properties that the releases checked, if it has more now. */
  withReleasedProperties(): PlannedRun | undefined;
}

/** What stands for a model in the part of a suite. Only 25724b7 and a9bfe7f included their version. */
export interface ShardModelKey {
  readonly version: string | null;
  readonly digest: string;
}

export interface ConvertibleCheckpoint extends MigratedCheckpoint {
  /** Converts the stored states, if their layout is not today's. */
  readonly convertStates?: StateLayoutConverter;
}

/** What earlier versions stored about a run, in today's terms. */
export function legacyFormatAdapterOf(plan: PlannedRun): LegacyFormatAdapter {
  return {
    checkpoint: async (path, { format, identity }, now) =>
      format === 3
        ? {
            ...(await recognizeFormat3Checkpoint(plan, path, identity, now)),
            convertStates: convertFormat3States,
          }
        : recognizeFormat4Checkpoint(plan, identity, now),
    ownsCertificate: (certificate) => matchesLegacyCertificate(plan, certificate),
    changeSince: (certificate) => whyCertificateIsOutdated(plan, certificate),
    partKeys: async () => [
      ...(await formerModelDigests(plan)).map((digest) => ({ version: null, digest })),
      ...(await releasedModelDigests(plan)).map((digest) => ({ version: LEGACY_TOOL_VERSION, digest })),
    ],
    earlierPlan: () => firstReleaseRunPlan(plan) ?? planWithFormerModel(plan),
    asReleased: () => planWithLegacyTimeBound(plan),
    withReleasedProperties: () => planWithReleasedProperties(plan),
  };
}
