/** The door to sweeps. A check does not load their code. */

import type { runSweep } from "./sweep.ts";

/** Carries out a planned sweep.  @throws UsageError */
export const importAndRunSweep: typeof runSweep = async (...given) =>
  (await import("./sweep.ts")).runSweep(...given);
