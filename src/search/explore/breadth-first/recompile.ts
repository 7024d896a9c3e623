/** Decides whether a search begins again with a kernel that is compiled for how bodies use their drafts. */

import { endElementWriteWatchIfDue } from "../../../modelling/model/audit/row-watch.ts";
import { packedSuccessorFactoryOf } from "../../../modelling/model/generated-parts.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import type { AccessPatterns } from "../../../modelling/schema/drafts/replaced-parts.ts";

/**
 * A restart for speed pays only in between: a smaller search may end before the kernel is recompiled, a larger one
 * loses too much.
 */
const FEW_STATES = 4096;
const MANY_STATES = 65_536;

/**
 * That is necessary if bodies replace records. If bodies or properties index arrays, it is only faster, and is done while
 * few `states` would be searched again.
 * @param tracksReads whether a reduction needs to know which elements properties read
 */
function shouldRecompile(
  { seen, provided }: { readonly seen: AccessPatterns; readonly provided: AccessPatterns },
  states: number,
  tracksReads: boolean,
): boolean {
  if (seen.replacesRecords && !provided.replacesRecords) return true;
  const isFaster =
    (seen.indexesArrays && !provided.indexesArrays) ||
    (seen.readsElements && !provided.readsElements && !tracksReads);
  return isFaster && states > FEW_STATES && states < MANY_STATES;
}

/** Whether the search should begin again with a new kernel, after so many states.  @param provided what its kernel was compiled for */
export function isKernelOutdated(
  instance: Instance,
  provided: AccessPatterns,
  { states, tracksReads }: { readonly states: number; readonly tracksReads: boolean },
): boolean {
  const runsBodies = packedSuccessorFactoryOf(instance) === undefined;
  if (runsBodies && endElementWriteWatchIfDue(instance, states)) return true;
  return shouldRecompile({ seen: instance.accessPatterns, provided }, states, tracksReads);
}
