/** Recognizes a model in the checkpoints and certificates of the first release, and tells whether their states are still right. */

import { statSync } from "node:fs";
import { compileNamed } from "../../language/theorem/load-theorem.ts";
import { differsFromRelease } from "../../language/theorem/released-code.ts";
import { checkProgram } from "../../language/types/check.ts";
import type { ModelReference } from "../../model/load.ts";
import { nearest } from "../../model/stack.ts";
import type { Identity } from "../files/checkpoint-format.ts";
import { filesBeyondRelease, isTheorem, moduleDigest } from "./model-digest.ts";
import type { PlannedRun } from "./plan.ts";
import { FORMER_DIGESTS, RESTATED_DIGESTS, shortDigest } from "./released-digests.ts";
import { keptDeadLocals } from "./whole-plan.ts";

/** Whether the release gave `digest` to this model. */
export async function isReleasedDigest(origin: ModelReference, digest: string): Promise<boolean> {
  if (digest === (await moduleDigest(origin, "released"))) return true;
  return FORMER_DIGESTS.get(await keyOf(origin))?.includes(shortDigest(digest)) ?? false;
}

/** The digest of a built-in mutant covers the whole catalog, so the mutants of a file are listed under the digest of that file. */
async function keyOf(origin: ModelReference): Promise<string> {
  const { file } = (origin.argument ?? {}) as { readonly file?: string };
  const isMutant = origin.export === "mutantModel" && file !== undefined;
  const own = isMutant ? { module: new URL(`${file}.js`, origin.module).href, export: "mutants" } : origin;
  return shortDigest(await moduleDigest(own, "released"));
}

/** Why this version cannot repeat the search that the release made of this run. */
export function changeSinceRelease({ origin: { argument }, instance }: PlannedRun): string | undefined {
  if (!isTheorem(argument)) return undefined;
  const { typed } = checkProgram(argument.program);
  if (differsFromRelease(typed, argument.name) || (argument.over !== undefined && keptDeadLocals(argument)))
    return "an earlier version compiled the program differently";
  // A pull that skips needs a second time, and counts as a failure.
  const canSkip = instance.bounds.times !== 1 && instance.budgets.fails !== 0;
  return canSkip && compileNamed(typed, argument.name).skipsTimes
    ? "an earlier version missed the runs in which a pull skips a time"
    : undefined;
}

/** A checkpoint as this version sees it. */
export interface Recognized {
  /** Its identity, without the differences that only the new version has made. */
  readonly identity: Identity;
  /** Why its states may not be those of the model. */
  readonly doubt?: string | undefined;
}

/** Judges the checkpoint that the release wrote to `path` with the identity `then`, for a run with the identity `now`. */
export async function recognize(
  plan: PlannedRun,
  path: string,
  then: Identity,
  now: Identity,
): Promise<Recognized> {
  const identity = { ...then, code: now.code, layout: now.layout };
  if (RESTATED_DIGESTS.get(await keyOf(plan.origin)) === shortDigest(then.code))
    return {
      identity: { ...identity, faults: { ...now.faults, ...then.faults } },
      doubt: "an earlier version stated the theorem differently",
    };
  if (!(await isReleasedDigest(plan.origin, then.code))) return { identity: then };
  if (then.layout !== now.layout) return { identity, doubt: "its states are laid out in another way" };
  const { argument } = plan.origin;
  const keepsDeadLocals = isTheorem(argument) && keptDeadLocals(argument);
  return {
    identity: { ...identity, ...(keepsDeadLocals && { keepsDeadLocals }) },
    doubt: changeSinceRelease(plan) ?? (await newerCode(plan.origin, path)),
  };
}

/** For code that the digest of the release left out, there are only the times of files. */
async function newerCode(origin: ModelReference, checkpoint: string): Promise<string | undefined> {
  const written = statSync(checkpoint).mtimeMs;
  const newer = (await filesBeyondRelease(origin)).find(
    (file) => (statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0) > written,
  );
  return newer && `${nearest(newer)} is newer`;
}
