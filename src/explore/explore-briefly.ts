/**
 * A search that may be over before other threads would have begun: each of them has the engine and the model to load. It has
 * the calling thread for a moment; if that is not enough, nothing is known, and threads search from the start.
 */

import { Script } from "node:vm";
import { findCachedAnswers, guarded } from "../model/audit/audit.ts";
import { type Instance, instantiate } from "../model/instance.ts";
import { isProgram } from "../model/packed-steps.ts";
import { type Exploration, type ExploreOptions, explore } from "./explore.ts";

/** Few enough for a moment, of most models. */
const STATES = 2000;
/** Less than a thread takes to begin: what is larger loses little by it. */
const MILLISECONDS = 80;
/** On a busy machine, threads are as slow as this one: the least share of a processor that is reckoned with. */
const LEAST_SHARE = 0.4;
/** For the step in hand, and for the checks that follow a search. */
const ENDING_MILLISECONDS = 200;
/** Likewise where no time limit presses: the audit of all states can take longer than their search. */
const AUDITING_MILLISECONDS = 1500;
/** What it takes at the most. */
export const BRIEF_SECONDS = (MILLISECONDS / LEAST_SHARE + ENDING_MILLISECONDS) / 1000;
/** A thread takes longer to begin with a program, since it compiles that again; and most programs have few states. */
const OF_PROGRAM = { states: 10_000, milliseconds: 2000 };
const BYTES = 2 ** 26;
/** After so many milliseconds, a step that is tried beforehand is left to the search. */
const LONGEST_TRIAL = 500;

/** The search, and the instance that it is of. */
export interface BriefExploration {
  readonly instance: Instance;
  readonly exploration: Exploration;
}

/**
 * Explores until all is seen or a property is violated; `undefined` if that takes too long, or whatever else comes between.
 * @param canWait whether it may take longer than {@link BRIEF_SECONDS}
 */
export function exploreBriefly(
  instance: Instance,
  options: ExploreOptions,
  canWait = false,
): BriefExploration | undefined {
  const { states, milliseconds } =
    canWait && isProgram(instance)
      ? OF_PROGRAM
      : { states: STATES, milliseconds: MILLISECONDS / Math.max(LEAST_SHARE, shareOfProcessor()) };
  try {
    // A step may never end: then the engine breaks the search off.
    return withinTime(milliseconds + (canWait ? AUDITING_MILLISECONDS : ENDING_MILLISECONDS), () => {
      // One of its own, since it may be left in the middle of a step.
      const own = instantiate(instance.model, instance.bounds, instance.budgets);
      const maxBytes = Math.min(BYTES, options.maxBytes ?? BYTES);
      const maxStates = Math.min(states, options.maxStates ?? states);
      const until = performance.now() + milliseconds;
      const exploration = explore(own, { ...options, maxBytes, maxStates, until });
      Object.assign(instance.accessPatterns, own.accessPatterns);
      const isDone = exploration.ending === "complete" || exploration.ending === "violation";
      return isDone ? { instance: own, exploration } : undefined;
    });
  } catch {
    // Threads come to the same, and tell of it.
    return undefined;
  }
}

/** A search that ends before it begins, since a body keeps answers; `undefined` where none was found to. */
export function auditBeforeSearch(instance: Instance): BriefExploration | undefined {
  // What gives an account of its steps was compiled from a program, which can keep nothing.
  if (instance.account !== undefined) return undefined;
  try {
    return withinTime(LONGEST_TRIAL, () => {
      const own = instantiate(instance.model, instance.bounds, instance.budgets);
      const caching = findCachedAnswers(own);
      if (caching === undefined) return undefined;
      const fault = { ...caching, step: null, depth: -1 };
      const exploration = explore(own, { properties: [], maxBytes: BYTES, maxStates: 1 });
      return { instance: own, exploration: { ...exploration, ending: "fault", fault } };
    });
  } catch {
    return undefined;
  }
}

/** How much of the time since it began this process has had. */
function shareOfProcessor(): number {
  const { user, system } = process.cpuUsage();
  return Math.min(1, (user + system) / 1000 / performance.now());
}

const TASK = Symbol.for("muchado:brief");
const call = new Script(`globalThis[Symbol.for("muchado:brief")]()`);

/** Calls a function, and breaks it off after some time, wherever it is.  @throws Error if it is broken off */
function withinTime<T>(timeout: number, task: () => T): T {
  const scope = globalThis as { [TASK]?: () => unknown };
  const { exit } = process;
  scope[TASK] = task;
  // A step that ends its process must not end this one: a thread can die of it.
  process.exit = () => {
    throw new Error("a step ends the process");
  };
  try {
    return guarded(() => call.runInThisContext({ timeout: Math.ceil(timeout) }) as T);
  } finally {
    process.exit = exit;
    delete scope[TASK];
  }
}
