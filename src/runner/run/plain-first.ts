/** For `--reduce all`: a search without reductions, which is given up once it looks longer than their preparation. */

import type { Progress } from "../../explore/explore.ts";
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
  const show = (progress: Progress, seconds: number): void => {
    const { states, forecast = states } = progress;
    if (states >= MIN_STATES && forecast > MAX_STATES) givenUp.abort();
    resources.line.show(progress, seconds);
  };
  const signal = AbortSignal.any([resources.signal, givenUp.signal]);
  const run = await searchPlainly({ ...resources, signal, line: { ...resources.line, show } });
  const isGivenUp = givenUp.signal.aborted && !resources.signal.aborted;
  if (isGivenUp || run.limit === "states" || run.limit === "memory") return undefined;
  return run.failure
    ? run
    : { ...run, reductionAdvice: "not reduced: that would take longer than this search" };
}
