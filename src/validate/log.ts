/** Reads a log twice: first to count its events and find the bounds, then as one ordered stream of events per node. */

import type { Interruptible } from "../explore/paths/interruptible.ts";
import { kindOf } from "../schema/drafts/errors.ts";
import { AnswerHashes } from "./answer-hashes.ts";
import { callMapping, describeValue, knownOf, mappingError } from "./call-mapping.ts";
import { type Known, type LoggedEvent, type Mapping, MappingError } from "./mapping.ts";

/** An event that has to be explained. */
export interface ModelEvent extends LoggedEvent {
  /** The steps that it may stand for. */
  readonly known: readonly Known[];
  /** Index of its node. */
  readonly node: number;
  /** Its position among the events that have to be explained. */
  readonly number: number;
  readonly time: number | undefined;
  readonly clock: { readonly [node: string]: number } | undefined;
}

/** The result of the first reading of a log. */
export interface Survey {
  /** Events that have to be explained. */
  readonly events: number;
  /** Events that the mapping ignores. */
  readonly others: number;
  /** How many events each node has. */
  readonly nodes: ReadonlyMap<string, number>;
  /** For each bound, the largest value that an event needs. */
  readonly bounds: { readonly [bound: string]: number };
  /** Hashes of the mapping's answers: the steps and the node of each event. */
  readonly answers: AnswerHashes;
}

/** How many events are read between two progress reports. */
const MANY = 1000;

/** Reads a log for the first time.  @throws MappingError */
export function* survey(
  log: Iterable<LoggedEvent>,
  mapping: Mapping,
  onRead?: (events: number) => void,
): Interruptible<Survey> {
  const nodes = new Map<string, number>();
  const bounds: { [bound: string]: number } = {};
  const answers = new AnswerHashes();
  let [events, others] = [0, 0];
  for (const event of log) {
    if ((events + others) % MANY === 0) {
      yield;
      onRead?.(events + others);
    }
    const known = knownOf(mapping, event);
    if (known === null) {
      answers.add(null);
      others++;
      continue;
    }
    events++;
    const node = nodeOf(mapping, event);
    answers.add([known, node]);
    nodes.set(node, (nodes.get(node) ?? 0) + 1);
    const needed = callMapping(event, "bounds", () => mapping.bounds?.(event.value)) ?? {};
    for (const [name, value] of Object.entries(needed)) {
      if (value === undefined) continue;
      if (!Number.isSafeInteger(value))
        throw mappingError(event, `bounds has ${name}: ${kindOf(value)}, which is not a whole number`);
      bounds[name] = Math.max(bounds[name] ?? value, value);
    }
  }
  return { events, others, nodes, bounds, answers };
}

/** The events of a log, by node. They are read on demand, and kept until {@link forget} drops them. */
export class Streams {
  readonly names: readonly string[];
  readonly #counts: readonly number[];
  readonly #mapping: Mapping;
  readonly #log: Iterator<LoggedEvent>;
  readonly #queues: ModelEvent[][];
  /** How many events of each queue were forgotten. */
  readonly #gone: number[];
  readonly #latest: number[];
  readonly #answers: AnswerHashes;
  /** How many events were read, including ignored ones. */
  #readEvents = 0;
  #number = 0;

  constructor(log: Iterable<LoggedEvent>, mapping: Mapping, { nodes, answers }: Survey) {
    this.#answers = answers;
    this.names = [...nodes.keys()];
    this.#counts = [...nodes.values()];
    this.#mapping = mapping;
    this.#log = log[Symbol.iterator]();
    this.#queues = this.names.map(() => []);
    this.#gone = this.names.map(() => 0);
    this.#latest = this.names.map(() => -Infinity);
  }

  /** Event `i` of a node, counted from 0; `undefined` past its last. */
  at(node: number, i: number): ModelEvent | undefined {
    if (i >= this.#counts[node]!) return undefined;
    const place = i - this.#gone[node]!;
    while (this.#queues[node]!.length <= place) this.#read();
    return this.#queues[node]![place];
  }

  /** Forgets the events before a cut. */
  forget(cut: readonly number[]): void {
    for (const [node, count] of cut.entries()) {
      this.#queues[node]!.splice(0, count - this.#gone[node]!);
      this.#gone[node] = count;
    }
  }

  /** Whether the log says that `a` happened before `b`, which is of another node. */
  isBefore(a: ModelEvent, b: ModelEvent, skew: number): boolean {
    return this.isCause(a, b) || (a.time !== undefined && b.time !== undefined && a.time + skew < b.time);
  }

  /** Whether vector clocks alone say so. */
  isCause(a: ModelEvent, b: ModelEvent): boolean {
    const [own, others] = [a.clock?.[this.names[a.node]!], b.clock?.[this.names[a.node]!]];
    return own !== undefined && others !== undefined && own <= others;
  }

  #read(): void {
    const { done, value: event } = this.#log.next();
    if (done) throw new MappingError("the log has fewer events than when it was read first: was it changed?");
    const known = knownOf(this.#mapping, event);
    const name = known && nodeOf(this.#mapping, event);
    if (!this.#answers.isSame(this.#readEvents++, known && [known, name]))
      throw new MappingError(
        `the mapping answers differently when it is asked again about ${event.place}: it must depend on the event alone`,
      );
    if (known === null) return;
    const node = this.names.indexOf(name!);
    this.#queues[node]!.push({
      ...event,
      known,
      node,
      number: this.#number++,
      time: this.#timeOf(event, node),
      clock: clockOf(this.#mapping, event),
    });
  }

  /** The time of an event. If the node's clock went backwards, this is the time of its previous event. */
  #timeOf(event: LoggedEvent, node: number): number | undefined {
    if (this.#mapping.time === undefined) return undefined;
    const time = callMapping(event, "time", () => this.#mapping.time!(event.value));
    if (typeof time !== "number" || Number.isNaN(time))
      throw mappingError(
        event,
        `time is ${describeValue(time)}: return milliseconds, such as Date.parse(event.time)`,
      );
    this.#latest[node] = Math.max(this.#latest[node]!, time);
    return this.#latest[node];
  }
}

function nodeOf(mapping: Mapping, event: LoggedEvent): string {
  if (mapping.node === undefined) return event.file ?? "";
  const node: unknown = callMapping(event, "node", () => mapping.node!(event.value));
  if (typeof node === "string" || typeof node === "number") return String(node);
  throw mappingError(event, `node is ${describeValue(node)}: return a name or a number`);
}

function clockOf(mapping: Mapping, event: LoggedEvent): ModelEvent["clock"] {
  if (mapping.clock === undefined) return undefined;
  const clock: unknown = callMapping(event, "clock", () => mapping.clock!(event.value));
  if (typeof clock !== "object" || clock === null)
    throw mappingError(event, `clock is ${describeValue(clock)}: return numbers by the names of nodes`);
  for (const [name, count] of Object.entries(clock))
    if (typeof count !== "number")
      throw mappingError(event, `clock has ${name}: ${describeValue(count)}, which is not a number`);
  return clock as ModelEvent["clock"];
}
