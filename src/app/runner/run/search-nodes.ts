/** The search of black-box nodes. It drops the messages that seem to be ignored, and is repeated until that has been verified. */

import type { BlackBoxNodes } from "../../../modelling/model/black-box.ts";
import { blackBoxOf } from "../../../modelling/model/generated-parts.ts";
import { type FinishedSearch, withEarlierAttemptStateCount } from "../../../search/explore/explore.ts";
import { Interrupted, type Interruptible } from "../../../search/explore/paths/interruptible.ts";
import type { RunContext } from "./run-context.ts";

const TESTS_BETWEEN_LINES = 1000;

/** @throws Error if the harness turns out to be wrong */
export async function searchBlackBoxNodes(
  context: RunContext,
  clusters: readonly BlackBoxNodes[],
  search: (isRepeated: boolean) => Promise<FinishedSearch>,
): Promise<FinishedSearch> {
  // A wrapper's own steps may need a message that the nodes ignore.
  blackBoxOf(context.plan.instance)?.dropIgnored();
  let earlierStates = 0;
  for (let isRepeated = false; ; isRepeated = true) {
    const { instance, exploration } = await search(isRepeated);
    const found = { instance, exploration: withEarlierAttemptStateCount(exploration, earlierStates) };
    earlierStates = Math.max(exploration.states, found.exploration.earlierStates ?? 0);
    // Dropping a message is the same as losing it, so a violation stands without verification. Only a search that claims to have seen all
    // runs, or all up to some depth, must verify its drops.
    const { ending } = found.exploration;
    if (ending !== "complete" && (ending !== "depth" || context.settings.seeksViolations)) return found;
    try {
      if (await context.finish(withProgress(verifyAll(clusters), context), context.ending)) return found;
    } catch (error) {
      if (!(error instanceof Interrupted)) throw error;
      return { ...found, exploration: { ...found.exploration, ending: error.limit } };
    }
  }
}

function* verifyAll(clusters: readonly BlackBoxNodes[]): Interruptible<boolean> {
  for (const nodes of clusters) if (!(yield* nodes.verify())) return false;
  return true;
}

/** Runs a verification, and counts its tests on the progress line. */
function* withProgress(verification: Interruptible<boolean>, context: RunContext): Interruptible<boolean> {
  for (let tests = 0; ; tests++) {
    const { done, value } = verification.next();
    if (done) return value;
    if (tests % TESTS_BETWEEN_LINES === 0)
      context.resources.line.showCount(tests, "verified call", context.seconds);
    yield;
  }
}
