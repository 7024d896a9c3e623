/**
 * The only entry of this folder, which holds the code that serves nothing but files of earlier versions: checkpoint 3,
 * certificate 1 without a seal, and counts pinned in a configuration. The `release-1` files rebuild what these share.
 */

import type { ConvertStates } from "../../explore/checkpoints/snapshot.ts";
import type { Certificate } from "../../gate/certificate.ts";
import type { CheckpointReader, Identity } from "../files/checkpoint-format.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { changeSinceCertificate, isReleasedCertificate } from "./certificate-1.ts";
import type { Recognized } from "./checkpoint-3.ts";
import { recognize } from "./checkpoint-3.ts";
import { foldStates } from "./checkpoint-3-states.ts";
import { formerPlan } from "./former-model.ts";
import { releasedPlan } from "./release-1-plan.ts";

export interface OldFormats {
  /** Compares a checkpoint with the run that wants to resume it, whose identity is `now`. */
  checkpoint(path: string, reader: CheckpointReader, now: Identity): Promise<OpenedCheckpoint>;
  /** Whether an earlier version wrote a certificate for this very model, under another digest. */
  ownsCertificate(certificate: Certificate): Promise<boolean>;
  /** Why this version's figures may differ from those of a certificate. */
  changeSince(certificate: Certificate): string | undefined;
  /** The run as an earlier version searched it, if that search had other steps or states. */
  earlierPlan(): PlannedRun | undefined;
}

export interface OpenedCheckpoint extends Recognized {
  /** Converts the stored states, if their layout is not today's. */
  readonly convertStates?: ConvertStates;
}

const UNKNOWN_EXECUTABLE = "an earlier version did not record which executable it ran";

/** What earlier versions stored about a run, in today's terms. */
export function oldFormatsOf(plan: PlannedRun): OldFormats {
  return {
    checkpoint: async (path, { format, identity }, now) =>
      format === 3
        ? { ...(await recognize(plan, path, identity, now)), convertStates: foldStates }
        : { identity, doubt: now.executables && !identity.executables ? UNKNOWN_EXECUTABLE : undefined },
    ownsCertificate: (certificate) => isReleasedCertificate(plan, certificate),
    changeSince: (certificate) => changeSinceCertificate(plan, certificate),
    earlierPlan: () => releasedPlan(plan) ?? formerPlan(plan),
  };
}
