/** The first reading of a log: counts its events, and finds its bounds and the nodes whose lines are out of order. */

import { valueKindInWords } from "../../modelling/schema/drafts/errors.ts";
import type { Interruptible } from "../../search/explore/paths/interruptible.ts";
import { MappingResultHashes } from "./answer-hashes.ts";
import { interpretationsOfEvent, invokeLogMapping, logMappingError } from "./call-mapping.ts";
import type { LoggedEvent, Mapping } from "./mapping.ts";
import { clockOfEvent, nodeOfEvent } from "./stamps.ts";

/** The result of the first reading of a log. */
export interface LogSurvey {
  /** Events that have to be explained. */
  readonly events: number;
  /** Events that the mapping ignores. */
  readonly others: number;
  /** How many events each node has. */
  readonly nodes: ReadonlyMap<string, number>;
  /** The nodes whose lines are not in the order of their own vector clock. */
  readonly shuffled: ReadonlySet<string>;
  /** For each bound, the largest value that an event needs. */
  readonly bounds: { readonly [bound: string]: number };
  /** Hashes of the mapping's answers: the steps and the node of each event. */
  readonly answers: MappingResultHashes;
}

/** How many events are read between two progress reports. */
const MANY = 1000;

/** Reads a log for the first time.  @throws MappingError */
export function* surveyLog(
  log: Iterable<LoggedEvent>,
  mapping: Mapping,
  onRead?: (events: number) => void,
): Interruptible<LogSurvey> {
  const nodes = new Map<string, number>();
  const bounds: { [bound: string]: number } = {};
  const answers = new MappingResultHashes();
  const ticks = new Map<string, number>();
  const shuffled = new Set<string>();
  let events = 0;
  let others = 0;
  for (const event of log) {
    if ((events + others) % MANY === 0) {
      yield;
      onRead?.(events + others);
    }
    const known = interpretationsOfEvent(mapping, event);
    for (const [name, value] of boundsOf(mapping, event, known === null))
      bounds[name] = Math.max(bounds[name] ?? value, value);
    if (known === null) {
      answers.add(null);
      others++;
      continue;
    }
    events++;
    const node = nodeOfEvent(mapping, event);
    answers.add([known, node]);
    nodes.set(node, (nodes.get(node) ?? 0) + 1);
    const tick = clockOfEvent(mapping, event)?.[node];
    if (tick === undefined) continue;
    if (tick < (ticks.get(node) ?? tick)) shuffled.add(node);
    ticks.set(node, tick);
  }
  return { events, others, nodes, shuffled, bounds, answers };
}

/** An ignored event, such as a header, counts too. But `bounds` need not be written for those, and may fail on them. */
function boundsOf(mapping: Mapping, event: LoggedEvent, isIgnored: boolean): [name: string, value: number][] {
  let needed: { readonly [name: string]: unknown };
  try {
    needed = invokeLogMapping(event, "bounds", () => mapping.bounds?.(event.value)) ?? {};
  } catch (error) {
    if (isIgnored) return [];
    throw error;
  }
  return Object.entries(needed).flatMap(([name, value]) => {
    if (Number.isSafeInteger(value)) return [[name, value as number]];
    if (value === undefined || (isIgnored && !/^\d+$/.test(String(value)))) return [];
    throw logMappingError(
      event,
      `bounds has ${name}: ${valueKindInWords(value)}, which is not a whole number`,
    );
  });
}
