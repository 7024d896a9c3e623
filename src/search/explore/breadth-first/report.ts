/** The result of one worker, and the merging of several such results. */

import { type Instance, propertiesNamed } from "../../../modelling/model/instance.ts";
import { qualifiedEventName } from "../../../modelling/model/property.ts";
import type { AccessPatterns } from "../../../modelling/schema/drafts/replaced-parts.ts";
import type { DeadValueRuleRefutation } from "../dead/rules.ts";
import {
  shallowestFindingPerProperty,
  stepDetailCountKey,
  terminalStateCountKey,
  VIEW_COMPARISON_COUNT_KEY,
  type ViolationsAndWitnesses,
} from "../properties/finding.ts";
import { type IndependenceObservations, mergeIndependenceObservations } from "../reduce/stubborn.ts";
import type { ModelError } from "../steps/model-error.ts";

type Events = ViolationsAndWitnesses["events"];

/** What one worker found; it can be sent between threads. */
export interface SearchReport {
  /** Steps by transition, in the order of the instance's. */
  readonly fired: readonly number[];
  readonly findings: ViolationsAndWitnesses;
  readonly fault: ModelError | undefined;
  /** Under partial-order reduction, the dependence observed so far. */
  readonly order: IndependenceObservations | undefined;
  /** Under dead-value reduction, where rules have failed. */
  readonly refutations?: readonly DeadValueRuleRefutation[] | undefined;
  /** The access patterns that bodies and properties have shown. */
  readonly accessPatterns: AccessPatterns;
  /** The counts from which a resumed search starts. */
  readonly settled: {
    readonly fired: readonly number[];
    readonly events: Events;
    /** Blocks of the current level that were started, but whose steps and events are not in these counts. */
    readonly unsettled: readonly number[];
  };
}

/** Merges the reports of the workers, and keeps the least finding of each property. */
export function mergeSearchReports(instance: Instance, reports: readonly SearchReport[]): SearchReport {
  const faults = reports.flatMap(({ fault }) => fault ?? []);
  const all = (kind: "violations" | "witnesses") =>
    shallowestFindingPerProperty(
      instance,
      reports.flatMap(({ findings }) => findings[kind]),
    );
  return {
    fired: sumTransitionCounts(
      instance,
      reports.map(({ fired }) => fired),
    ),
    findings: {
      violations: all("violations"),
      witnesses: all("witnesses"),
      events: sumEventCounts(reports.map(({ findings }) => findings.events)),
    },
    fault: faults.sort((a, b) => a.depth - b.depth)[0],
    order: mergeIndependenceObservations(reports.flatMap(({ order }) => order ?? [])),
    refutations: reports.flatMap(({ refutations = [] }) => refutations),
    accessPatterns: mergeAccessPatterns(reports),
    settled: {
      fired: sumTransitionCounts(
        instance,
        reports.map(({ settled }) => settled.fired),
      ),
      events: sumEventCounts(reports.map(({ settled }) => settled.events)),
      unsettled: reports.flatMap(({ settled }) => settled.unsettled),
    },
  };
}

/** The union of the access patterns in some reports. */
export function mergeAccessPatterns(
  reports: readonly { readonly accessPatterns: AccessPatterns }[],
): AccessPatterns {
  return {
    assignsElements: reports.some(({ accessPatterns }) => accessPatterns.assignsElements),
    replacesRecords: reports.some(({ accessPatterns }) => accessPatterns.replacesRecords),
    keepsReplaced: reports.some(({ accessPatterns }) => accessPatterns.keepsReplaced),
    indexesArrays: reports.some(({ accessPatterns }) => accessPatterns.indexesArrays),
    readsElements: reports.some(({ accessPatterns }) => accessPatterns.readsElements),
  };
}

/** Counts by transition, added up. */
export function sumTransitionCounts(
  { transitions }: Instance,
  counts: readonly (readonly number[])[],
): number[] {
  return transitions.map((_, i) => counts.reduce((sum, each) => sum + each[i]!, 0));
}

/**
 * Splits the raw counts into four: events, including the outcomes of actions; the terminal states of each `atEnd`
 * property; the details that steps have told; and whether anything was compared with a view.
 */
export function splitEventCounts(
  instance: Instance,
  asked: readonly string[],
  { fired, events }: Pick<SearchReport, "fired"> & { readonly events: Events },
): { readonly events: Events; readonly ends: Events; readonly told: Events; readonly hasCompared: boolean } {
  const outcomes = propertiesNamed(instance, asked).flatMap(([name, property]): Events[] => {
    if (property.kind !== "refines") return [];
    return Object.entries(property.specification.outcomes ?? {}).map(([action, event]) => {
      const index = instance.transitions.findIndex((transition) => transition.name === action);
      return { [qualifiedEventName(name, event)]: fired[index] ?? 0 };
    });
  });
  const ends = propertiesNamed(instance, asked).flatMap(([name, { kind }]) =>
    kind === "atEnd" ? [[name, events[terminalStateCountKey(name)] ?? 0] as const] : [],
  );
  const isTold = ([event]: readonly [string, number]): boolean => event.startsWith(stepDetailCountKey(""));
  // A snapshot also has counts for `atEnd` properties that are not being checked.
  const otherKeys = new Set([
    VIEW_COMPARISON_COUNT_KEY,
    ...instance.properties.map(([name]) => terminalStateCountKey(name)),
  ]);
  const counted = Object.entries(events).filter((entry) => !isTold(entry) && !otherKeys.has(entry[0]));
  const told = Object.entries(events).filter(isTold);
  return {
    events: sumEventCounts([Object.fromEntries(counted), ...outcomes]),
    ends: Object.fromEntries(ends),
    told: Object.fromEntries(
      told.map(([event, count]) => [event.slice(stepDetailCountKey("").length), count]),
    ),
    hasCompared: (events[VIEW_COMPARISON_COUNT_KEY] ?? 0) > 0,
  };
}

/** Counts of events, added up. */
export function sumEventCounts(counts: readonly Events[]): Events {
  const sum: { [event: string]: number } = {};
  for (const [event, count] of counts.flatMap((each) => Object.entries(each)))
    sum[event] = (sum[event] ?? 0) + count;
  return sum;
}
