/** The random numbers of a simulation. A seed stands for the same runs in every version. */

import { Random } from "fast-check";
import { xorshift128plus } from "pure-rand/generator/xorshift128plus";

/**
 * Yields an independent generator for each run, as fast-check's runner makes them. That runner is asynchronous, and a
 * simulation must not yield while the built-ins are patched for the model.
 */
export function* randomsOfRuns(seed: number): Generator<Random, never> {
  const source = xorshift128plus(seed);
  for (;;) {
    source.jump();
    yield new Random(source);
  }
}
