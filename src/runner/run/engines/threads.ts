/** Searches on the worker threads of this machine, with checkpoints and a file for the states if the run has them. */

import { setTimeout as wait } from "node:timers/promises";
import { exploreParallel } from "../../../explore/explore.ts";
import { blackBoxOf } from "../../../model/black-box.ts";
import { isProgram } from "../../../model/packed-steps.ts";
import type { Engine } from "./engine.ts";

/** Each worker fills its own tables of a program's steps, which is most of a short search. So one begins alone. */
const PROGRAM_ALONE_MILLISECONDS = 1000;
/** For a library, each worker starts a harness. */
const LIBRARY_ALONE_MILLISECONDS = 2000;

export const searchOnThreads: Engine = async (context, options) => {
  const { instance, reference, file, proof } = context.plan;
  if (reference === undefined) return undefined;
  const { workers, stepSeconds, canBeBrief = true, checkpoints } = context.settings;
  const { others, spare, isHeld } = context.resources;
  const { snapshots, resume } = checkpoints?.options ?? {};
  const isLibrary = blackBoxOf(instance) !== undefined;
  const beginsAlone = canBeBrief && (isProgram(instance) || isLibrary);
  const alone = isLibrary ? LIBRARY_ALONE_MILLISECONDS : PROGRAM_ALONE_MILLISECONDS;
  const aloneFor = Math.max(0, alone - 1000 * context.seconds);
  // A model file may keep something of one run in its variables. A kept thread holds the memory that its search reserved,
  // and Linux would refuse to start a solver.
  const keepsThreads = (isProgram(instance) || file === undefined) && proof === undefined;
  const exploration = await exploreParallel(instance, {
    ...options,
    workers,
    reference,
    stepSeconds,
    disk: context.disk,
    others: beginsAlone ? Promise.all([others, wait(aloneFor, null, { ref: false })]) : others,
    spare: keepsThreads ? spare : undefined,
    ...(snapshots && { snapshots }),
    ...(resume && !options.isRepeated && { resume }),
    signal: context.ending,
    onProgress: (progress) => context.showProgress(progress),
    isHeld,
  });
  return { instance, exploration };
};
