/**
 * `distribute` runs one search on several machines. Each machine owns a *partition* of the states, and runs an ordinary search on it
 * (`partition.ts`). `gateway.ts` sends the successors that belong to other partitions over the network. This file is the coordinator: it
 * leads the partitions from level to level with the orders of `messages.ts`, and merges their reports (`partition-reports.ts`).
 * `gather-paths.ts` then fetches the paths to violations and witnesses. The caller supplies the network, as a *link*.
 *
 * No partition begins a level before all have looked up the successors of the previous one. So the search stays breadth first, and its
 * result is that of one machine.
 */

import { type Instance, internedTypes, propertiesNamed } from "../../modelling/model/instance.ts";
import { isLivenessProperty } from "../../modelling/model/property.ts";
import { mergeAccessPatterns, sumEventCounts, sumTransitionCounts } from "../explore/breadth-first/report.ts";
import type { Exploration, ExploreOptions, SearchEndReason } from "../explore/explore.ts";
import { shallowestFindingPerProperty } from "../explore/properties/finding.ts";
import { gatherPathsFromPartitions } from "./gather-paths.ts";
import type {
  CoordinatorCommand,
  CoordinatorLink,
  LevelFinishedReport,
  PartitionFindings,
  PartitionReport,
} from "./messages.ts";
import { type PartitionCallbacks, PartitionReportCollector, sumField } from "./partition-reports.ts";

export interface CoordinatorOptions
  extends PartitionCallbacks,
    Pick<ExploreOptions, "maxStates" | "maxDepth" | "pastViolations" | "groups"> {
  readonly link: CoordinatorLink;
  readonly partitions: number;
  /** Its abort ends the search; a reason of `"time"` is the time limit, anything else an interrupt. */
  readonly signal: AbortSignal;
  /** Its abort gives up fetching the paths to violations and witnesses. */
  readonly patience: AbortSignal;
  /** `onSaved` is called when all partitions have written a checkpoint at the end of a level. */
  readonly checkpoints?: { readonly everySeconds: number; onSaved(depth: number): void } | undefined;
}

/** Why a search cannot be distributed; `undefined` if it can. */
export function whyNotDistributable(instance: Instance, properties: readonly string[]): string | undefined {
  const ofRuns = propertiesNamed(instance, properties).find(([, property]) => isLivenessProperty(property));
  if (ofRuns !== undefined)
    return `${ofRuns[0]} is a liveness property, which needs all states on one machine; choose other properties with --property`;
  if (internedTypes(instance).length > 0)
    return "its states have interned values, as those of all programs do, and each machine would number them differently";
  return undefined;
}

/**
 * Coordinates a search. The result is that of one machine, but its memory holds only the paths to violations and
 * witnesses.
 * @returns `undefined` if the search must restart; `instance.accessPatterns` has then been updated
 * @throws Error if a partition fails or a piece is lost, and what the link throws
 */
export async function coordinateSearch(
  instance: Instance,
  options: CoordinatorOptions,
): Promise<Exploration | undefined> {
  const { link, partitions, patience, groups = [] } = options;
  const reports = new PartitionReportCollector(link, partitions, options);
  const ordered = await leadLevels(reports, options);
  const ends = await reports.stop({ kind: "stop", ending: ordered });
  Object.assign(instance.accessPatterns, mergeAccessPatterns([instance, ...ends]));
  const outcomes = ends.flatMap(({ outcome }) => outcome ?? []);
  if (outcomes.length < ends.length) return undefined;
  const outcome = uniteOutcomes(instance, outcomes, ordered);
  const memory = await gatherPathsFromPartitions(instance, outcome, async (depth, targets) => {
    // Initial states need no paths, so there is no reason to wait for a missing machine.
    if (ends.length < partitions && outcome.depth <= 0) return undefined;
    const answers = await reports.ask({ kind: "retrace", depth, targets }, "retraced", patience);
    return answers?.flatMap(({ predecessors }) => predecessors);
  });
  return { ...outcome, memory, groups, order: undefined, snapshot: undefined };
}

/** Runs the protocol level by level.  @returns why the search should stop */
async function leadLevels(
  reports: PartitionReportCollector,
  options: CoordinatorOptions,
): Promise<SearchEndReason> {
  const { signal, checkpoints, maxStates = Infinity } = options;
  const hasTooMany = (): boolean => reports.progress.states > maxStates;
  const ask = <Kind extends PartitionReport["kind"]>(order: CoordinatorCommand | undefined, kind: Kind) =>
    reports.ask(order, kind, signal, () => reports.hasEnded || (kind !== "saved" && hasTooMany()));
  let advance: CoordinatorCommand | undefined;
  let savedAt = performance.now();
  while (await ask(advance, "expanded")) {
    const level = await ask({ kind: "settle" }, "settled");
    if (level === undefined) break;
    if (sumField(level, "balance") !== 0) throw new Error("states were lost between the machines");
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
  level: readonly LevelFinishedReport[],
  { maxStates = Infinity, maxDepth = Infinity, pastViolations }: CoordinatorOptions,
): SearchEndReason | undefined {
  if (!pastViolations && level.some(({ isViolated }) => isViolated)) return "violation";
  if (!level.some(({ hasNewStates }) => hasNewStates)) return "complete";
  if (sumField(level, "states") > maxStates) return "states";
  return level[0]!.depth + 1 >= maxDepth ? "depth" : undefined;
}

/** The endings that a partition can reach without an order, the most serious first. */
const UNORDERED: readonly SearchEndReason[] = ["fault", "memory", "depth"];

function uniteOutcomes(
  instance: Instance,
  all: readonly PartitionFindings[],
  ordered: SearchEndReason,
): PartitionFindings {
  const [fault] = all.flatMap(({ fault }) => fault ?? []).sort((a, b) => a.depth - b.depth);
  // Endless code has no depth, and rebuilding paths would run it again.
  const least = (kind: "violations" | "witnesses") =>
    fault !== undefined && fault.depth < 0
      ? []
      : shallowestFindingPerProperty(
          instance,
          all.flatMap((one) => one[kind]),
        );
  return {
    ending: UNORDERED.find((ending) => all.some((one) => one.ending === ending)) ?? ordered,
    workers: sumField(all, "workers"),
    states: sumField(all, "states"),
    transitions: sumField(all, "transitions"),
    bytes: sumField(all, "bytes"),
    depth: Math.max(...all.map(({ depth }) => depth)),
    fired: sumTransitionCounts(
      instance,
      all.map(({ fired }) => fired),
    ),
    events: sumEventCounts(all.map(({ events }) => events)),
    ends: sumEventCounts(all.map(({ ends }) => ends)),
    told: sumEventCounts(all.map(({ told }) => told)),
    hasCompared: all.some(({ hasCompared }) => hasCompared),
    violations: least("violations"),
    witnesses: least("witnesses"),
    fault,
  };
}
