/** Opens checkpoint 4 as earlier versions wrote it: with an older digest, and in 0.1.0 without the digests of executables. */

import { foreignCodeDigestsIn, legacyDigestsOf } from "../../../modelling/model/foreign-code.ts";
import type { SearchIdentity } from "../files/checkpoint-format.ts";
import type { PlannedRun } from "../plan/plan.ts";
import {
  formerModelDigests,
  hasBundlerChanged,
  LEGACY_TOOL_VERSION,
  releasedModelDigests,
} from "./old-digests.ts";

/** A checkpoint as this version sees it. */
export interface MigratedCheckpoint {
  /** Its identity, without the differences that only the new version has made. */
  readonly identity: SearchIdentity;
  /** Why its states may not be those of the model. */
  readonly doubt?: string | undefined;
}

/** Judges a checkpoint with the identity `then`, for a run with the identity `now`. */
export async function recognizeFormat4Checkpoint(
  plan: PlannedRun,
  then: SearchIdentity,
  now: SearchIdentity,
): Promise<MigratedCheckpoint> {
  if (then.code === now.code) return { identity: then };
  if ((await formerModelDigests(plan)).includes(then.code)) return { identity: { ...then, code: now.code } };
  if (then.version !== LEGACY_TOOL_VERSION) return { identity: then };
  if (!(await releasedModelDigests(plan)).includes(then.code)) return explainDigestMismatch(plan, then, now);
  // Some hosts record their former digest as that of their executable, and this one has just matched.
  const matched = foreignCodeDigestsIn(plan.instance.root).flatMap(legacyDigestsOf);
  const lacksExecutables =
    then.executables === undefined && now.executables?.some((one) => !matched.includes(one));
  return {
    identity: { ...then, code: now.code },
    doubt: lacksExecutables ? "an earlier version did not record which executable it ran" : undefined,
  };
}

/** A checkpoint whose old digest is not that of the model. It is another model's, unless the bundler has been replaced. */
export async function explainDigestMismatch(
  plan: PlannedRun,
  then: SearchIdentity,
  now: SearchIdentity,
): Promise<MigratedCheckpoint> {
  if (!(await hasBundlerChanged(plan.origin))) return { identity: then };
  return {
    identity: { ...then, code: now.code, layout: now.layout },
    doubt: "the model has changed, or an earlier version read it with another esbuild",
  };
}
