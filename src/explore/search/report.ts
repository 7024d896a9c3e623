/** What workers of a run found, and what it comes to together. */

import { type Instance, propertiesNamed } from "../../model/instance.ts";
import { eventName } from "../../model/property.ts";
import type { Habits } from "../../schema/drafts/replaced.ts";
import { endsOf, type Findings, leastFindings, toldAs } from "../properties/finding.ts";
import { type Independence, uniteIndependence } from "../reduce/stubborn.ts";
import type { Fault } from "../steps/fault.ts";

type Events = Findings["events"];

/** What one worker found; it can be sent between threads. */
export interface SearchReport {
  /** Steps by transition, in the order of the instance's. */
  readonly fired: readonly number[];
  readonly findings: Findings;
  readonly fault: Fault | undefined;
  /** What is known by now of how steps depend on each other, if the search was reduced by that. */
  readonly order: Independence | undefined;
  /** What bodies were seen to do. */
  readonly habits: Habits;
  /** What a search that goes on from here starts with. */
  readonly settled: {
    readonly fired: readonly number[];
    readonly events: Events;
    /** Blocks of the level in hand that were begun and whose steps and events are not counted in `fired` and `events`. */
    readonly unsettled: readonly number[];
  };
}

/** All that the workers found together, each property's findings reduced to the least. */
export function unite(instance: Instance, reports: readonly SearchReport[]): SearchReport {
  const faults = reports.flatMap(({ fault }) => fault ?? []);
  const all = (kind: "violations" | "witnesses") =>
    leastFindings(
      instance,
      reports.flatMap(({ findings }) => findings[kind]),
    );
  return {
    fired: addCounts(
      instance,
      reports.map(({ fired }) => fired),
    ),
    findings: {
      violations: all("violations"),
      witnesses: all("witnesses"),
      events: addEvents(reports.map(({ findings }) => findings.events)),
    },
    fault: faults.sort((a, b) => a.depth - b.depth)[0],
    order: uniteIndependence(reports.flatMap(({ order }) => order ?? [])),
    habits: uniteHabits(reports),
    settled: {
      fired: addCounts(
        instance,
        reports.map(({ settled }) => settled.fired),
      ),
      events: addEvents(reports.map(({ settled }) => settled.events)),
      unsettled: reports.flatMap(({ settled }) => settled.unsettled),
    },
  };
}

/** What bodies were seen to do anywhere. */
export function uniteHabits(reports: readonly { readonly habits: Habits }[]): Habits {
  return {
    assignsElements: reports.some(({ habits }) => habits.assignsElements),
    replacesRecords: reports.some(({ habits }) => habits.replacesRecords),
    keepsReplaced: reports.some(({ habits }) => habits.keepsReplaced),
    indexesArrays: reports.some(({ habits }) => habits.indexesArrays),
    readsElements: reports.some(({ habits }) => habits.readsElements),
  };
}

/** Counts by transition, added up. */
export function addCounts({ transitions }: Instance, counts: readonly (readonly number[])[]): number[] {
  return transitions.map((_, i) => counts.reduce((sum, each) => sum + each[i]!, 0));
}

/** How often events were seen, those included that are the outcomes of actions; how many ends there were to ask about; and
 *  how often steps told what. */
export function withOutcomes(
  instance: Instance,
  asked: readonly string[],
  { fired, events }: Pick<SearchReport, "fired"> & { readonly events: Events },
): { readonly events: Events; readonly ends: Events; readonly told: Events } {
  const outcomes = propertiesNamed(instance, asked).flatMap(([name, property]): Events[] => {
    if (property.kind !== "refines") return [];
    return Object.entries(property.specification.outcomes ?? {}).map(([action, event]) => {
      const index = instance.transitions.findIndex((transition) => transition.name === action);
      return { [eventName(name, event)]: fired[index] ?? 0 };
    });
  });
  const ends = propertiesNamed(instance, asked).flatMap(([name, { kind }]) =>
    kind === "atEnd" ? [[name, events[endsOf(name)] ?? 0] as const] : [],
  );
  const isTold = ([event]: readonly [string, number]): boolean => event.startsWith(toldAs(""));
  // A snapshot has ends of properties that nobody asks about.
  const allEnds = new Set(instance.properties.map(([name]) => endsOf(name)));
  const counted = Object.entries(events).filter((entry) => !isTold(entry) && !allEnds.has(entry[0]));
  const told = Object.entries(events).filter(isTold);
  return {
    events: addEvents([Object.fromEntries(counted), ...outcomes]),
    ends: Object.fromEntries(ends),
    told: Object.fromEntries(told.map(([event, count]) => [event.slice(toldAs("").length), count])),
  };
}

/** Counts of events, added up. */
export function addEvents(counts: readonly Events[]): Events {
  const sum: { [event: string]: number } = {};
  for (const [event, count] of counts.flatMap((each) => Object.entries(each)))
    sum[event] = (sum[event] ?? 0) + count;
  return sum;
}
