/** Pairs recorded invocation and completion events into calls. */

import { canonicalText, type Value } from "../operations/value.ts";
import {
  compareTimes,
  parseTimestamps,
  type RecordedTimestamp,
  sortByTime,
  TIMESTAMP_FORMAT_HINT,
} from "./moments.ts";
import {
  type HistoryFileRecord,
  type HistoryRecordFile,
  type RecordFields,
  recordFieldsOf,
} from "./record-file.ts";

const eventTypes = ["invoke", "ok", "fail", "info"] as const;
type EventType = (typeof eventTypes)[number];

/** One event of a client, as a file has it. */
export interface RecordedEvent {
  readonly record: HistoryFileRecord;
  readonly fields: RecordFields;
  readonly client: string;
  readonly type: EventType;
}

/** A call with its end, as a file has them, whatever the object is. */
export interface RecordedCall {
  readonly client: string;
  readonly call: RecordedEvent;
  /** Position of the invocation among the events. */
  readonly invoked: number;
  /** Absent if the file ends before the call does. */
  end: RecordedEvent | undefined;
  /** Position of that end. */
  ended: number | undefined;
}

/** The calls and events of a file. */
interface RecordedCalls {
  /** By invocation. */
  readonly calls: readonly RecordedCall[];
  /** By position. */
  readonly events: readonly RecordedEvent[];
}

/** Whether a file lacks the invocations of its calls, or the processes that tell which end belongs to which. */
export function hasUnpairedEvents({ records }: HistoryRecordFile): boolean {
  const events = records.map((record) => recordFieldsOf(record) ?? {});
  return (
    events.every(({ type }) => eventTypeOf(type) !== "invoke") ||
    events.some(({ process = null }) => process === null)
  );
}

interface Pairing {
  /** Whether `end` tells of the same call as `call`. */
  readonly isEndOf: (call: RecordedEvent, end: RecordedEvent) => boolean;
  readonly needsProcesses: boolean;
}

/** The calls of such a file. An end belongs to the latest open invocation that it repeats, or else stands alone. Nothing is
 *  known of the time of a call, so all are in flight at once.  @throws HistoryFileError */
export function unpairedCallsOf(
  file: HistoryRecordFile,
  { isEndOf, needsProcesses }: Pairing,
): RecordedCalls {
  const events = file.records.flatMap(
    (record, i) => eventOf(record, file, needsProcesses ? undefined : String(i)) ?? [],
  );
  const calls: RecordedCall[] = [];
  const open: RecordedCall[] = [];
  const ended: RecordedCall[] = [];
  const begin = (call: RecordedEvent): RecordedCall => {
    calls.push({ client: call.client, call, invoked: calls.length, end: undefined, ended: undefined });
    return calls.at(-1)!;
  };
  for (const event of byIndex(events) ?? byTime(events, file) ?? events) {
    if (event.type === "invoke") {
      open.push(begin(event));
      continue;
    }
    if ((event.fields.value ?? null) === null && open.length > 1) {
      const problem = "an end with neither process nor value, while several calls are in flight";
      file.cursor.fail(problem, "write one of the two, to say which call ends", event.record.at);
    }
    const at = open.findLastIndex(({ call }) => isEndOf(call, event));
    const call = at < 0 ? begin(event) : open.splice(at, 1)[0]!;
    call.end = event;
    ended.push(call);
  }
  for (const [i, call] of ended.entries()) call.ended = calls.length + i;
  return { calls, events: [...calls.map(({ call }) => call), ...ended.map(({ end }) => end!)] };
}

export const TWO_CALLS_IN_FLIGHT_MESSAGE = "has two operations in flight";

/**
 * The calls that events tell, each of its beginning and its end.
 * @param needsOrder whether it matters how the calls of different clients lie to each other
 * @throws HistoryFileError
 */
export function recordedCallsOf(file: HistoryRecordFile, needsOrder = true): RecordedCalls {
  const written = eventsOf(file);
  const events =
    file.isJoined && written.length > 0
      ? inJoinedOrder(written, file, needsOrder)
      : inTheirOrder(written, file);
  const calls: RecordedCall[] = [];
  const inFlight = new Map<string, RecordedCall>();
  const fail = (problem: string, hint: string, at: number): never => file.cursor.fail(problem, hint, at);
  for (let position = 0; position < events.length; position++) {
    const event = events[position]!;
    const { client, type, record } = event;
    const open = inFlight.get(client);
    if (type === "invoke") {
      if (open !== undefined && open.end === undefined) {
        const problem = `process ${client} ${TWO_CALLS_IN_FLIGHT_MESSAGE}`;
        fail(problem, "write the ok, fail or info of its last one before it", record.at);
      }
      const call = { client, call: event, invoked: position, end: undefined, ended: undefined };
      inFlight.set(client, call);
      calls.push(call);
    } else if (open === undefined || open.end !== undefined) {
      const problem = `process ${client} has no operation in flight that could end in ${type}`;
      fail(problem, "write its invoke before it", record.at);
    } else {
      open.end = event;
      open.ended = position;
      requireSameMethod(file, open);
    }
  }
  return { calls, events };
}

function requireSameMethod(file: HistoryRecordFile, { client, call, end }: RecordedCall): void {
  const f = end!.fields.f;
  if (f === undefined || f === call.fields.f) return;
  const ended = nameFromRecordedValue(f);
  const called = nameFromRecordedValue(call.fields.f ?? "");
  if (ended === called) return;
  const problem = `${ended} ends, but process ${client} called ${called}`;
  file.cursor.fail(problem, "write the f of the call", file.placeOf(end!.record, "f"));
}

/** The events of clients; those of Jepsen's nemesis are passed over. */
function eventsOf(file: HistoryRecordFile): RecordedEvent[] {
  const events: RecordedEvent[] = [];
  for (const record of file.records) {
    const event = eventOf(record, file);
    if (event !== undefined) events.push(event);
  }
  return events;
}

/** @param otherwise the client of an event without a process, if there can be one */
function eventOf(
  record: HistoryFileRecord,
  { cursor, placeOf }: HistoryRecordFile,
  otherwise?: string,
): RecordedEvent | undefined {
  const { at } = record;
  const fields =
    recordFieldsOf(record) ??
    cursor.fail("this is no event", "write a map with process, type, f and value", at);
  const { type: name } = fields;
  const process = fields.process ?? otherwise;
  if (process === undefined && name === undefined) {
    const hint = "write process, type, f and value, or client, method, args, result, invoked and returned";
    return cursor.fail("this is neither an event nor a whole operation", hint, at);
  }
  if (process === undefined)
    return cursor.fail(
      "an event without a process",
      "write which client it is of, or give --join to take it from the name of the file",
      at,
    );
  const client = nameFromRecordedValue(process);
  if (client === "nemesis") return undefined;
  const type = eventTypes.find((candidate) => candidate === name) ?? eventTypeOf(name);
  // Elle prints the events of transactions with `:f nil`.
  if (type !== undefined)
    return { record, fields: fields.f === null ? { ...fields, f: undefined } : fields, client, type };
  const problem =
    name === undefined ? "an event without a type" : `an event of type ${nameFromRecordedValue(name)}`;
  return cursor.fail(
    problem,
    "write invoke, ok, fail or info",
    name === undefined ? at : placeOf(record, "type"),
  );
}

function eventTypeOf(name: Value | undefined): EventType | undefined {
  const word = name === undefined ? undefined : nameFromRecordedValue(name).toLowerCase();
  return eventTypes.find((candidate) => candidate === word);
}

/** A name that is written as a keyword, a string or a number. */
export function nameFromRecordedValue(value: Value): string {
  if (typeof value !== "string") return canonicalText(value);
  return value.charCodeAt(0) === 58 ? value.slice(1) : value;
}

/** The events as they happened: by `index` if each has one of its own, else by `time`, else as they stand. Such a field may
 *  mean something else: it counts only if each client's calls and returns alternate then. */
function inTheirOrder(events: readonly RecordedEvent[], file: HistoryRecordFile): readonly RecordedEvent[] {
  for (const order of [byIndex, byTime]) {
    const ordered = order(events, file);
    if (ordered !== undefined && (ordered === events || isAlternating(ordered))) return ordered;
  }
  return events;
}

/** Times come first here, since each file may count its own indices. */
function inJoinedOrder(
  events: readonly RecordedEvent[],
  file: HistoryRecordFile,
  needsOrder: boolean,
): readonly RecordedEvent[] {
  const ordered = byTime(events, file) ?? (needsOrder ? byIndex(events) : inTheirOrder(events, file));
  if (ordered !== undefined) return ordered;
  const hint = "write a time from one clock in each event, or an index that counts through all files";
  const untimed = events.find(({ fields }) => (fields.time ?? null) === null) ?? events[0]!;
  return file.cursor.fail("nothing orders the events of the joined files", hint, untimed.record.at);
}

function byIndex(events: readonly RecordedEvent[]): readonly RecordedEvent[] | undefined {
  let previous = Number.NEGATIVE_INFINITY;
  let isSorted = true;
  for (const { fields } of events) {
    const { index } = fields;
    if (typeof index !== "number") return undefined;
    if (index <= previous) isSorted = false;
    previous = index;
  }
  if (isSorted) return events;
  const sorted = events.toSorted((a, b) => (a.fields.index as number) - (b.fields.index as number));
  const hasTwice = sorted.some(({ fields }, i) => i > 0 && fields.index === sorted[i - 1]!.fields.index);
  return hasTwice ? undefined : sorted;
}

function byTime(
  events: readonly RecordedEvent[],
  file: HistoryRecordFile,
): readonly RecordedEvent[] | undefined {
  const name = Object.keys(events[0]?.fields ?? {}).find((field) => field.toLowerCase() === "time");
  if (name === undefined || events.some(({ fields }) => (fields[name] ?? null) === null)) return undefined;
  const written = events.map(({ fields }) => fields[name]!);
  const times = parseTimestamps(written);
  const unread = times.indexOf(undefined);
  if (unread >= 0) {
    if (seemAscending(written)) return undefined;
    const problem = `${canonicalText(written[unread]!)} is no time, and the lines seem out of order`;
    file.cursor.fail(problem, TIMESTAMP_FORMAT_HINT, file.placeOf(events[unread]!.record, name));
  }
  if (isInOrder(events, times as RecordedTimestamp[])) return events;
  const moments = events.map((event, i) => {
    return {
      event,
      client: event.client,
      isCall: event.type === "invoke",
      time: times[i] as RecordedTimestamp,
    };
  });
  // A client's events with equal times keep the order of their lines.
  moments.sort((a, b) => compareTimes(a.time, b.time));
  return sortByTime(moments).map(({ event }) => event);
}

/** Whether values are of one type and each follows the one before it, by its characters or by the numbers in it. */
function seemAscending(values: readonly Value[]): boolean {
  if (values.some((value) => typeof value !== typeof values[0])) return false;
  const texts = values.map(canonicalText);
  const { compare } = new Intl.Collator("en", { numeric: true });
  return texts.every((text, i) => i === 0 || texts[i - 1]! <= text || compare(texts[i - 1]!, text) <= 0);
}

/** Whether the lines are in order of time, and none has a call behind a return of the same time, with which it overlaps. */
function isInOrder(events: readonly RecordedEvent[], times: readonly RecordedTimestamp[]): boolean {
  for (let i = 1; i < events.length; i++) {
    if (times[i - 1]! < times[i]!) continue;
    if (times[i - 1]! > times[i]! || (events[i]!.type === "invoke" && events[i - 1]!.type !== "invoke"))
      return false;
  }
  return true;
}

/** Whether each client calls, and is answered before it calls again. */
function isAlternating(events: readonly RecordedEvent[]): boolean {
  const calling = new Set<string>();
  for (const { client, type } of events) {
    if (calling.has(client) === (type === "invoke")) return false;
    if (type === "invoke") calling.add(client);
    else calling.delete(client);
  }
  return true;
}
