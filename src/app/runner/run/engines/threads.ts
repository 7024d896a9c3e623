/** Searches on the worker threads of this machine, with checkpoints and a file for the states if the run has them. */

import { setTimeout as wait } from "node:timers/promises";
import { blackBoxOf, isAdoProgram, runsClientCode } from "../../../../modelling/model/generated-parts.ts";
import { exploreParallel } from "../../../../search/explore/explore.ts";
import type { SearchEngine } from "./engine.ts";

/**
 * How long the first worker searches a program alone. Each worker must fill its own tables of the program's steps, which is most of the
 * work of a short search, so more workers would not shorten that.
 */
const PROGRAM_ALONE_MILLISECONDS = 1000;
/** How long the first worker searches a library or clients alone, since each further worker must start a harness of its own. */
const LIBRARY_ALONE_MILLISECONDS = 2000;

export const searchOnThreads: SearchEngine = async (context, options) => {
  const { instance, reference, file, proof } = context.plan;
  if (reference === undefined) return undefined;
  const { workers, stepSeconds, canBeBrief = true, checkpoints } = context.settings;
  const { others, spare, isHeld } = context.resources;
  const { snapshots, resume } = checkpoints?.options ?? {};
  const isLibrary = blackBoxOf(instance) !== undefined || runsClientCode(instance);
  const beginsAlone = canBeBrief && (isAdoProgram(instance) || isLibrary);
  const alone = isLibrary ? LIBRARY_ALONE_MILLISECONDS : PROGRAM_ALONE_MILLISECONDS;
  const aloneFor = Math.max(0, alone - 1000 * context.seconds);
  // Threads are not kept for later runs after a model file, whose variables may still hold something of this run. Nor are they kept in a
  // proof: a kept thread holds the memory that its search reserved, and Linux would refuse to start the solver.
  const keepsThreads = (isAdoProgram(instance) || file === undefined) && proof === undefined;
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
