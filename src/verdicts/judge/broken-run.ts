/** Results of runs without an exploration: the search never started, or something failed outside its steps. */

import type { Instance } from "../../modelling/model/instance.ts";
import type { Progress } from "../../search/explore/explore.ts";
import { blankRunResult, type Circumstances } from "./blank-run.ts";
import { failureFromMessage, type Run, type SearchLimitKind } from "./run.ts";

/** An inconclusive run that failed with `message`. `seen` is the last known progress of the search. */
export function runEndedByError(
  instance: Instance,
  message: string,
  seen: Progress | undefined,
  circumstances: Circumstances,
): Run {
  const { states = 0, transitions = 0, depth = 0, bytes = 0 } = seen ?? {};
  const failure = failureFromMessage(message);
  return { ...blankRunResult(instance, circumstances), failure, states, transitions, depth, bytes };
}

/** Inconclusive because `limit` was met before the search began. */
export function runStoppedBeforeSearch(
  instance: Instance,
  limit: SearchLimitKind,
  circumstances: Circumstances,
): Run {
  return { ...blankRunResult(instance, circumstances), limit };
}
