/** Leads the partitions of a search from level to level, and unites what they find. `messages.ts` describes the protocol. */

import type { Ending, Exploration, ExploreOptions } from "../explore/explore.ts";
import { leastFindings } from "../explore/properties/finding.ts";
import { addCounts, addEvents, uniteHabits } from "../explore/search/report.ts";
import { type Instance, internedTypes, propertiesNamed } from "../model/instance.ts";
import { isOfRuns } from "../model/property.ts";
import { gatherPaths } from "./gather-paths.ts";
import type { CoordinatorLink, Order, Outcome, Report, Settled } from "./messages.ts";
import { type Observers, RollCall, sumOf } from "./roll-call.ts";

export interface CoordinatorOptions
  extends Observers,
    Pick<ExploreOptions, "maxStates" | "maxDepth" | "pastViolations" | "groups"> {
  readonly link: CoordinatorLink;
  readonly partitions: number;
  /** Its abort ends the search; a reason of `"time"` is the time limit, anything else an interrupt. */
  readonly signal: AbortSignal;
  /** Its abort gives up the paths to what was found. */
  readonly patience: AbortSignal;
  /** `onSaved` is called when all partitions have written a checkpoint at the end of a level. */
  readonly checkpoints?: { readonly everySeconds: number; onSaved(depth: number): void } | undefined;
}

/** Why a search cannot be split; `undefined` if it can. */
export function obstacleTo(instance: Instance, properties: readonly string[]): string | undefined {
  const ofRuns = propertiesNamed(instance, properties).find(([, property]) => isOfRuns(property));
  if (ofRuns !== undefined)
    return `${ofRuns[0]} is a property of whole runs, which needs all states on one machine; choose other properties with --property`;
  if (internedTypes(instance).length > 0)
    return "its states have interned values, as those of all programs do, and each machine would number them differently";
  return undefined;
}

/**
 * The result of the whole search, as one machine would have it, but its memory holds only the paths to what was found.
 * @returns `undefined` if the search has to begin again; `instance.habits` then knows more
 * @throws Error if a partition fails or a piece is lost, and what the link throws
 */
export async function coordinate(
  instance: Instance,
  options: CoordinatorOptions,
): Promise<Exploration | undefined> {
  const { link, partitions, patience, groups = [] } = options;
  const rollCall = new RollCall(link, partitions, options);
  const ordered = await leadLevels(rollCall, options);
  const ends = await rollCall.stop({ kind: "stop", ending: ordered });
  Object.assign(instance.habits, uniteHabits([instance, ...ends]));
  const outcomes = ends.flatMap(({ outcome }) => outcome ?? []);
  if (outcomes.length < ends.length) return undefined;
  const outcome = uniteOutcomes(instance, outcomes, ordered);
  const memory = await gatherPaths(instance, outcome, async (depth, targets) => {
    // First states have no paths, so no missing worker is waited for.
    if (ends.length < partitions && outcome.depth <= 0) return undefined;
    const answers = await rollCall.ask({ kind: "retrace", depth, targets }, "retraced", patience);
    return answers?.flatMap(({ predecessors }) => predecessors);
  });
  return { ...outcome, memory, groups, order: undefined, snapshot: undefined };
}

/** @returns why the search is to stop */
async function leadLevels(rollCall: RollCall, options: CoordinatorOptions): Promise<Ending> {
  const { signal, checkpoints, maxStates = Infinity } = options;
  const hasTooMany = (): boolean => rollCall.progress.states > maxStates;
  const ask = <Kind extends Report["kind"]>(order: Order | undefined, kind: Kind) =>
    rollCall.ask(order, kind, signal, () => rollCall.hasEnded || (kind !== "saved" && hasTooMany()));
  let advance: Order | undefined;
  let savedAt = performance.now();
  while (await ask(advance, "expanded")) {
    const level = await ask({ kind: "settle" }, "settled");
    if (level === undefined) break;
    if (sumOf(level, "balance") !== 0) throw new Error("states were lost between the machines");
    const ending = endingAfter(level, options);
    if (ending === "complete" || ending === "violation") return ending;
    const { depth, stateMask } = level[0]!;
    const isDue = checkpoints && (ending || performance.now() - savedAt >= 1000 * checkpoints.everySeconds);
    if (isDue && depth >= 0) {
      if (!(await ask({ kind: "save" }, "saved"))) break;
      checkpoints.onSaved(depth);
      savedAt = performance.now();
    }
    if (ending !== undefined) return ending;
    const readAnywhere = stateMask.map((_, i) => level.reduce((bits, one) => bits | one.stateMask[i]!, 0));
    advance = { kind: "advance", stateMask: readAnywhere };
  }
  if (hasTooMany()) return "states";
  return signal.reason === "time" ? "time" : "interrupted";
}

function endingAfter(
  level: readonly Settled[],
  { maxStates = Infinity, maxDepth = Infinity, pastViolations }: CoordinatorOptions,
): Ending | undefined {
  if (!pastViolations && level.some(({ isViolated }) => isViolated)) return "violation";
  if (!level.some(({ hasNewStates }) => hasNewStates)) return "complete";
  if (sumOf(level, "states") > maxStates) return "states";
  return level[0]!.depth + 1 >= maxDepth ? "depth" : undefined;
}

/** What a partition can end with on its own, the gravest first. */
const UNORDERED: readonly Ending[] = ["fault", "memory", "depth"];

function uniteOutcomes(instance: Instance, all: readonly Outcome[], ordered: Ending): Outcome {
  const [fault] = all.flatMap(({ fault }) => fault ?? []).sort((a, b) => a.depth - b.depth);
  // Code that does not end has no depth, and paths would run it again.
  const least = (kind: "violations" | "witnesses") =>
    fault !== undefined && fault.depth < 0
      ? []
      : leastFindings(
          instance,
          all.flatMap((one) => one[kind]),
        );
  return {
    ending: UNORDERED.find((ending) => all.some((one) => one.ending === ending)) ?? ordered,
    workers: sumOf(all, "workers"),
    states: sumOf(all, "states"),
    transitions: sumOf(all, "transitions"),
    bytes: sumOf(all, "bytes"),
    depth: Math.max(...all.map(({ depth }) => depth)),
    fired: addCounts(
      instance,
      all.map(({ fired }) => fired),
    ),
    events: addEvents(all.map(({ events }) => events)),
    ends: addEvents(all.map(({ ends }) => ends)),
    told: addEvents(all.map(({ told }) => told)),
    violations: least("violations"),
    witnesses: least("witnesses"),
    fault,
  };
}
