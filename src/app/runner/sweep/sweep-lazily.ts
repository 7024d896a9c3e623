/** The door to sweeps. A check does not load their code. */

import type { sweep } from "./sweep.ts";

/** Carries out a planned sweep.  @throws UsageError */
export const sweepLazily: typeof sweep = async (...given) => (await import("./sweep.ts")).sweep(...given);
