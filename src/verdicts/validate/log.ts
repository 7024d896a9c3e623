/** The second reading of a log: one ordered stream of events for each node. */

import type { MappingResultHashes } from "./answer-hashes.ts";
import { interpretationsOfEvent } from "./call-mapping.ts";
import { type EventInterpretation, type LoggedEvent, type Mapping, MappingError } from "./mapping.ts";
import { clockOfEvent, nodeOfEvent, timeOfEvent, type VectorClock } from "./stamps.ts";
import type { LogSurvey } from "./survey.ts";

/** An event that has to be explained. */
export interface MappedLogEvent extends LoggedEvent {
  /** The steps that it may stand for. */
  readonly known: readonly EventInterpretation[];
  /** Index of its node. */
  readonly node: number;
  /** Its position among the events that have to be explained. */
  readonly number: number;
  readonly time: number | undefined;
  readonly clock: VectorClock | undefined;
}

/** The events of a log, by node. They are read on demand, and kept until {@link forget} drops them. */
export class LogEventStreamsByNode {
  readonly names: readonly string[];
  readonly #counts: readonly number[];
  readonly #mapping: Mapping;
  readonly #log: Iterator<LoggedEvent>;
  readonly #queues: MappedLogEvent[][];
  /** How many events of each queue were forgotten. */
  readonly #gone: number[];
  readonly #latest: number[];
  /** The events of each shuffled node, until all of them are read and can be sorted. */
  readonly #unsorted: ReadonlyMap<string, MappedLogEvent[]>;
  readonly #answers: MappingResultHashes;
  /** How many events were read, including ignored ones. */
  #readEvents = 0;
  #number = 0;

  constructor(log: Iterable<LoggedEvent>, mapping: Mapping, { nodes, shuffled, answers }: LogSurvey) {
    this.#unsorted = new Map([...shuffled].map((name) => [name, []]));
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
  at(node: number, i: number): MappedLogEvent | undefined {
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
  isBefore(a: MappedLogEvent, b: MappedLogEvent, skew: number): boolean {
    return this.isCause(a, b) || (a.time !== undefined && b.time !== undefined && a.time + skew < b.time);
  }

  /** Whether vector clocks alone say so. */
  isCause(a: MappedLogEvent, b: MappedLogEvent): boolean {
    const [own, others] = [a.clock?.[this.names[a.node]!], b.clock?.[this.names[a.node]!]];
    return own !== undefined && others !== undefined && own <= others;
  }

  #read(): void {
    const { done, value: event } = this.#log.next();
    if (done) throw new MappingError("the log has fewer events than when it was read first: was it changed?");
    const known = interpretationsOfEvent(this.#mapping, event);
    const name = known && nodeOfEvent(this.#mapping, event);
    if (!this.#answers.isSame(this.#readEvents++, known && [known, name]))
      throw new MappingError(
        `the mapping answers differently when it is asked again about ${event.place}: it must depend on the event alone`,
      );
    if (known === null) return;
    const node = this.names.indexOf(name!);
    const stamps = { time: timeOfEvent(this.#mapping, event), clock: clockOfEvent(this.#mapping, event) };
    const read: MappedLogEvent = { ...event, known, node, number: this.#number++, ...stamps };
    const unsorted = this.#unsorted.get(name!);
    if (unsorted === undefined) this.#queue(read);
    else if (unsorted.push(read) === this.#counts[node])
      for (const sorted of byOwnClock(unsorted.splice(0), name!)) this.#queue(sorted);
  }

  /** Queues an event. If the node's clock went backwards, the event gets the time of its predecessor. */
  #queue(event: MappedLogEvent): void {
    const { node, time } = event;
    const latest = Math.max(this.#latest[node]!, time ?? -Infinity);
    this.#latest[node] = latest;
    this.#queues[node]!.push(time === undefined || time === latest ? event : { ...event, time: latest });
  }
}

/** The events of one node, sorted by its own count.  @throws MappingError where the clocks allow no order */
function byOwnClock(events: readonly MappedLogEvent[], name: string): MappedLogEvent[] {
  const refuse = (place: string, why: string): never => {
    throw new MappingError(
      `${place}: the lines of ${name} are not in the order of its vector clock, and ${why}`,
    );
  };
  const lines = events.map((event, line) => {
    return { event, line, tick: event.clock![name] ?? refuse(event.place, `this clock has no ${name}`) };
  });
  lines.sort((a, b) => a.tick - b.tick);
  for (const [i, { event, line, tick }] of lines.entries()) {
    const before = lines[i - 1];
    if (before === undefined) continue;
    const { place, clock } = before.event;
    if (tick === before.tick && line !== before.line + 1)
      refuse(event.place, `${place} has the same count, ${tick}: was the clock reset?`);
    const forgotten = Object.keys(clock!).find((other) => (event.clock![other] ?? Infinity) < clock![other]!);
    if (forgotten !== undefined)
      refuse(event.place, `the earlier ${place} knows more events of ${forgotten}`);
  }
  return lines.map(({ event }) => event);
}
