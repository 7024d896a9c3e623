/** For `--reduce all`: a search without reductions, which is given up once it looks longer than their preparation. */

import { Control, type Memory } from "../../explore/kernel/memory.ts";
import { forecastOf } from "../../explore/search/forecast.ts";
import type { Run } from "../../verdict/run.ts";
import type { Resources } from "./run-context.ts";

/** Preparing takes about as long as a search of so many states. A slow model makes both slow. */
const MAX_STATES = 1_200_000;
/** A forecast from fewer states says little. */
const MIN_STATES = 10_000;

/** @returns `undefined` if the run should be made with reductions */
export async function plainFirst(
  resources: Resources,
  searchPlainly: (resources: Resources) => Promise<Run>,
): Promise<Run | undefined> {
  const givenUp = new AbortController();
  const onLook = (memory: Memory): void => {
    if (memory.control[Control.states]! >= MIN_STATES && forecastOf(memory) > MAX_STATES) givenUp.abort();
  };
  const signal = AbortSignal.any([resources.signal, givenUp.signal]);
  const run = await searchPlainly({ ...resources, signal, onLook });
  const isGivenUp = givenUp.signal.aborted && !resources.signal.aborted;
  if (isGivenUp || run.limit === "states" || run.limit === "memory") return undefined;
  return run.failure
    ? run
    : { ...run, reductionAdvice: "not reduced: that would take longer than this search" };
}
