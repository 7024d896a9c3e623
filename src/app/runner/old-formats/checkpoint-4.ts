/** Opens checkpoint 4 as earlier versions wrote it: with an older digest, and in 0.1.0 without the digests of executables. */

import { foreignCodeIn, formerDigestsOf } from "../../../modelling/model/foreign-code.ts";
import type { SearchIdentity } from "../files/checkpoint-format.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { formerDigests, hasOtherBundler, OLD_VERSION, oldDigests } from "./old-digests.ts";

/** A checkpoint as this version sees it. */
export interface RecognizedCheckpoint {
  /** Its identity, without the differences that only the new version has made. */
  readonly identity: SearchIdentity;
  /** Why its states may not be those of the model. */
  readonly doubt?: string | undefined;
}

/** Judges a checkpoint with the identity `then`, for a run with the identity `now`. */
export async function recognizeFormat4(
  plan: PlannedRun,
  then: SearchIdentity,
  now: SearchIdentity,
): Promise<RecognizedCheckpoint> {
  if (then.code === now.code) return { identity: then };
  if ((await formerDigests(plan)).includes(then.code)) return { identity: { ...then, code: now.code } };
  if (then.version !== OLD_VERSION) return { identity: then };
  if (!(await oldDigests(plan)).includes(then.code)) return explainDigestMismatch(plan, then, now);
  // Some hosts record their former digest as that of their executable, and this one has just matched.
  const matched = foreignCodeIn(plan.instance.root).flatMap(formerDigestsOf);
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
): Promise<RecognizedCheckpoint> {
  if (!(await hasOtherBundler(plan.origin))) return { identity: then };
  return {
    identity: { ...then, code: now.code, layout: now.layout },
    doubt: "the model has changed, or an earlier version read it with another esbuild",
  };
}
