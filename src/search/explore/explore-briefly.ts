/**
 * Tries a short search on the calling thread. A small model is done before worker threads would have loaded the engine
 * and the model. If the time runs out, the work is discarded and the workers search from the start.
 */

import { findUnsoundCaching, runWithPatchedBuiltIns } from "../../modelling/model/audit/audit.ts";
import { isAdoProgram } from "../../modelling/model/generated-parts.ts";
import { type Instance, instantiate } from "../../modelling/model/instance.ts";
import type { FinishedSearch } from "./explore.ts";
import { type ExploreOptions, explore } from "./explore.ts";
import { withinTime } from "./steps/within-time.ts";

/** The most states of a brief search. Most models reach this many within its time limit. */
const STATES = 2000;
/** The time limit of a brief search. It is less than a thread needs to start, so a larger model loses little time. */
const MILLISECONDS = 80;
/**
 * The time limit is divided by the share of a core that this process gets, since workers also start slowly on a busy machine. A smaller
 * share than this one counts as this one.
 */
const MIN_SHARE = 0.4;
/** Extra time for the current step, and for the checks that follow a search. */
const ENDING_MILLISECONDS = 200;
/** The extra time if the run has no time limit: the audit of all states can take longer than their search. */
const AUDITING_MILLISECONDS = 1500;
/** The longest that a brief search takes, unless it `canWait`. */
export const BRIEF_SEARCH_SECONDS = (MILLISECONDS / MIN_SHARE + ENDING_MILLISECONDS) / 1000;
/**
 * The limits for programs. A worker starts later, since it compiles the program again, and most programs have few
 * states.
 */
const PROGRAM_LIMITS = { states: 10_000, milliseconds: 2000 };
const BYTES = 2 ** 26;
/** After this many milliseconds, the audit before the search gives up and leaves the step to the search. */
const MAX_AUDIT_MILLISECONDS = 500;

/**
 * Searches until all states are seen or a property is violated; `undefined` if that takes too long or ends in any other
 * way.
 * @param canWait whether it may take longer than {@link BRIEF_SEARCH_SECONDS}
 */
export function exploreBriefly(
  instance: Instance,
  options: ExploreOptions,
  canWait = false,
): FinishedSearch | undefined {
  const { states, milliseconds } =
    canWait && isAdoProgram(instance)
      ? PROGRAM_LIMITS
      : { states: STATES, milliseconds: MILLISECONDS / Math.max(MIN_SHARE, shareOfProcessor()) };
  try {
    // A step may loop for ever, so V8 must be able to stop the search.
    return callWithTimeout(milliseconds + (canWait ? AUDITING_MILLISECONDS : ENDING_MILLISECONDS), () => {
      // Use a fresh instance, since a timeout may leave it in the middle of a step.
      const own = instantiate(instance.model, instance.bounds, instance.budgets);
      const maxBytes = Math.min(BYTES, options.maxBytes ?? BYTES);
      const maxStates = Math.min(states, options.maxStates ?? states);
      const until = performance.now() + milliseconds;
      const exploration = explore(own, { ...options, maxBytes, maxStates, until });
      Object.assign(instance.accessPatterns, own.accessPatterns);
      const isDone = exploration.ending === "complete" || exploration.ending === "violation";
      // If the search has revised its dead-value rules, its result is discarded. A limit may have cut off the level in which a rule failed,
      // and workers, which see the whole level, would learn other rules.
      const hasLearnt = exploration.dead?.restarts !== options.dead?.restarts;
      return isDone && !hasLearnt ? { instance: own, exploration } : undefined;
    });
  } catch {
    // The workers will meet the same error and report it.
    return undefined;
  }
}

/** Looks for a body that caches its answers.  @returns a search that has failed with that fault, or else `undefined` */
export function auditBeforeSearch(instance: Instance): FinishedSearch | undefined {
  // Muchado has written the bodies of an instance with an `account`: it is a program, or has black-box nodes.
  if (instance.account !== undefined) return undefined;
  try {
    return callWithTimeout(MAX_AUDIT_MILLISECONDS, () => {
      const own = instantiate(instance.model, instance.bounds, instance.budgets);
      const caching = findUnsoundCaching(own);
      if (caching === undefined) return undefined;
      const fault = { ...caching, step: null, depth: -1 };
      const exploration = explore(own, { properties: [], maxBytes: BYTES, maxStates: 1 });
      return { instance: own, exploration: { ...exploration, ending: "fault", fault } };
    });
  } catch {
    return undefined;
  }
}

/** The share of a core that this process has had since it started. */
function shareOfProcessor(): number {
  const { user, system } = process.cpuUsage();
  return Math.min(1, (user + system) / 1000 / performance.now());
}

/** Calls `task`, and stops it after `timeout` milliseconds wherever it is.  @throws TimedOut */
function callWithTimeout<T>(timeout: number, task: () => T): T {
  const { exit } = process;
  // A step that calls `process.exit` must not end this process. In a worker, it ends only the thread.
  process.exit = () => {
    throw new Error("a step ends the process");
  };
  try {
    return runWithPatchedBuiltIns(() => withinTime(timeout, task));
  } finally {
    process.exit = exit;
  }
}
