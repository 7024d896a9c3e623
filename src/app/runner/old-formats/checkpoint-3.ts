/** Opens checkpoint 3, which the first release wrote: recognizes its model, and tells whether its states are still right. */

import { statSync } from "node:fs";
import type { ModelReference } from "../../../modelling/model/load.ts";
import { displayPath } from "../../../modelling/model/stack.ts";
import type { SearchIdentity } from "../files/checkpoint-format.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { isTheoremLoadArguments } from "../targets/model-digest.ts";
import { explainDigestMismatch, type MigratedCheckpoint } from "./checkpoint-4.ts";
import { filesOmittedByLegacyDigest, isFirstReleaseDigest, isRestatedTheoremDigest } from "./old-digests.ts";
import { didReleaseKeepDeadLocals, whyReleasedSearchDiffers } from "./release-1-plan.ts";

/** Judges the checkpoint that the release wrote to `path` with the identity `then`, for a run with the identity `now`. */
export async function recognizeFormat3Checkpoint(
  plan: PlannedRun,
  path: string,
  then: SearchIdentity,
  now: SearchIdentity,
): Promise<MigratedCheckpoint> {
  const identity = { ...then, code: now.code, layout: now.layout };
  if (await isRestatedTheoremDigest(plan.origin, then.code))
    return {
      identity: { ...identity, faults: { ...now.faults, ...then.faults } },
      doubt: "an earlier version stated the theorem differently",
    };
  if (!(await isFirstReleaseDigest(plan.origin, then.code))) return explainDigestMismatch(plan, then, now);
  if (then.layout !== now.layout) return { identity, doubt: "its states are laid out in another way" };
  const { argument } = plan.origin;
  const keepsDeadLocals = isTheoremLoadArguments(argument) && didReleaseKeepDeadLocals(argument);
  return {
    identity: { ...identity, ...(keepsDeadLocals && { keepsDeadLocals }) },
    doubt: whyReleasedSearchDiffers(plan) ?? (await newerCode(plan.origin, path)),
  };
}

/** For code that the digest of the release left out, there are only the times of files. */
async function newerCode(origin: ModelReference, checkpoint: string): Promise<string | undefined> {
  const written = statSync(checkpoint).mtimeMs;
  const newer = (await filesOmittedByLegacyDigest(origin)).find(
    (file) => (statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0) > written,
  );
  return newer && `${displayPath(newer)} is newer`;
}
