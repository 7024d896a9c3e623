/** Builds a history from records that each hold a whole operation with its timestamps. */

import { closestSpelling } from "../../../base/suggestion.ts";
import {
  type ClientCall,
  HistoryRecorder,
  type HistoryWithTextOffsets,
} from "../operations/history-recorder.ts";
import { historyNameOfKey, type RecordedMethodDecoder, type Recording } from "../operations/recording.ts";
import { canonicalText, isList, type Value } from "../operations/value.ts";
import {
  compareTimes,
  parseTimestamps,
  type RecordedTimestamp,
  sortByTime,
  TIMESTAMP_FORMAT_HINT,
  type TimedCallOrReturn,
} from "./moments.ts";
import {
  type HistoryFileRecord,
  type HistoryRecordFile,
  type RecordFields,
  recordFieldsOf,
} from "./record-file.ts";
import { nameFromRecordedValue, TWO_CALLS_IN_FLIGHT_MESSAGE } from "./recorded-calls.ts";

/** The history that whole operations tell, one record each in any order: client, method, args, key,
 *  result, and the times invoked and returned, in one unit. Without returned, an operation is pending.
 *  @throws HistoryFileError */
export function historyOfOperations(file: HistoryRecordFile, recording: Recording): HistoryWithTextOffsets {
  const { records } = file;
  const times = parseTimestamps(
    ["invoked", "returned"].flatMap((field) =>
      records.map((record) => recordFieldsOf(record)?.[field] ?? undefined),
    ),
  );
  const reading = new OperationReading(file, recording);
  const operations = records.map((record, i) =>
    reading.operationOf(record, [times[i], times[records.length + i]]),
  );
  requireReturns(file);
  const recorder = new HistoryRecorder();
  const offsets: number[] = [];
  for (const { isCall, operation } of momentsOf(operations, file)) {
    const { record, call, result } = operation;
    offsets.push(record.at);
    if (!isCall) {
      recorder.complete(call.client, result);
      continue;
    }
    // Only an operation without a return can still be in flight here.
    if (recorder.inFlight(call.client) !== undefined) {
      recorder.abandon(call.client);
      offsets.push(record.at);
    }
    recorder.invoke(call);
  }
  return { history: recorder.history(), failed: [], offsets };
}

/** Where `returned` has another name, all operations would be pending, and any results linearizable. */
function requireReturns({ records, cursor }: HistoryRecordFile): void {
  if (records.some((record) => recordFieldsOf(record)?.returned !== undefined)) return;
  const answered = records.find((record) => (recordFieldsOf(record)?.result ?? null) !== null);
  if (answered !== undefined)
    cursor.fail(
      "a result, but no operation has returned",
      "write the time of each return as returned",
      answered.at,
    );
}

interface RecordedOperation {
  readonly record: HistoryFileRecord;
  readonly call: ClientCall;
  readonly result: Value;
  readonly invoked: RecordedTimestamp;
  readonly returned: RecordedTimestamp | undefined;
}

interface RecordedMoment extends TimedCallOrReturn {
  readonly operation: RecordedOperation;
}

function momentsOf(operations: RecordedOperation[], { cursor }: HistoryRecordFile): RecordedMoment[] {
  operations.sort((a, b) => compareTimes(a.invoked, b.invoked) || compareTimes(endOf(a), endOf(b)));
  const latest = new Map<string, RecordedOperation>();
  const moments: RecordedMoment[] = [];
  for (const operation of operations) {
    const { invoked, returned, call, record } = operation;
    const { client } = call;
    const previous = latest.get(client)?.returned;
    if (previous !== undefined && previous > invoked)
      cursor.fail(
        `client ${client} ${TWO_CALLS_IN_FLIGHT_MESSAGE}`,
        "write another client for one",
        record.at,
      );
    latest.set(client, operation);
    moments.push({ client, isCall: true, time: invoked, operation });
    if (returned !== undefined) moments.push({ client, isCall: false, time: returned, operation });
  }
  return sortByTime(moments);
}

function endOf({ returned }: RecordedOperation): RecordedTimestamp {
  return returned ?? Number.POSITIVE_INFINITY;
}

/** Reads whole operations as a recording has them. */
class OperationReading {
  readonly #file: HistoryRecordFile;
  readonly #recording: Recording;

  constructor(file: HistoryRecordFile, recording: Recording) {
    this.#file = file;
    this.#recording = recording;
  }

  /** @param times of the call and of the return, if they are times */
  operationOf(
    record: HistoryFileRecord,
    times: readonly [RecordedTimestamp | undefined, RecordedTimestamp | undefined],
  ): RecordedOperation {
    const hint = "write a map with client, method, args, result, invoked and returned";
    const fields = recordFieldsOf(record) ?? this.#file.cursor.fail("this is no operation", hint, record.at);
    this.#refuseStrays(record, fields);
    const need = (name: string, meaning: string): Value =>
      fields[name] ??
      this.#file.cursor.fail(`an operation without ${name}`, `write ${meaning} as ${name}`, record.at);
    const client = historyNameOfKey(
      fields.client ?? this.#fail("an operation without client", CLIENT_HINT, record),
    );
    const method = this.#methodOf(record, need("method", "what was called"));
    need("invoked", "the time of the call");
    const invoked = times[0] ?? this.#refuseTime(record, "invoked", fields);
    const { returned: end = null, result = null } = fields;
    const returned = end === null ? undefined : (times[1] ?? this.#refuseTime(record, "returned", fields));
    if (returned !== undefined && returned < invoked)
      this.#fail("an operation that returned before it was called", "write a later time", record, "returned");
    const call = { client, ...this.#callOf(record, fields, method) };
    if (returned !== undefined && fields.result === undefined && method.needsResult)
      this.#fail(`${method.method} returned without a result`, "write the result, be it null", record);
    const answer = returned === undefined ? null : this.#resultOf(record, method, result);
    return { record, call, result: answer, invoked, returned };
  }

  #fail(problem: string, hint: string, record: HistoryFileRecord, field?: string): never {
    const { cursor, placeOf } = this.#file;
    return cursor.fail(problem, hint, field === undefined ? record.at : placeOf(record, field));
  }

  #refuseTime(record: HistoryFileRecord, field: string, fields: RecordFields): never {
    return this.#fail(`${canonicalText(fields[field]!)} is no time`, TIMESTAMP_FORMAT_HINT, record, field);
  }

  /** Refuses fields that would change the history if they were ignored: a misspelt one, or one that reports a failure. */
  #refuseStrays(record: HistoryFileRecord, fields: RecordFields): void {
    for (const name of Object.keys(fields)) {
      if (FIELDS.includes(name)) continue;
      const meant = closestSpelling(name, FIELDS);
      if (meant !== undefined)
        this.#fail(`an operation with ${name}`, `write ${meant}, or call it something else`, record, name);
      if (name === "type" && fields.type === "fail")
        this.#fail("an operation that failed", "leave it out: it did not happen", record, name);
    }
  }

  #methodOf(record: HistoryFileRecord, name: Value): RecordedMethodDecoder {
    const { methods } = this.#recording;
    const method = typeof name === "string" ? methods.get(nameFromRecordedValue(name)) : undefined;
    if (method !== undefined) return method;
    const hint = `write one of ${[...methods.keys()].join(", ")}`;
    return this.#fail(`an unknown method ${canonicalText(name)}`, hint, record, "method");
  }

  #callOf(
    record: HistoryFileRecord,
    { args: given = [], key }: RecordFields,
    { method, arity, argsOfList = (list) => list, takes }: RecordedMethodDecoder,
  ): Omit<ClientCall, "client"> {
    if (!isList(given))
      return this.#fail(
        `${canonicalText(given)} is no list`,
        "write the arguments as [a, b]",
        record,
        "args",
      );
    const isArgument = this.#recording.key === "argument";
    const args = isArgument && key !== undefined ? [key, ...given] : given;
    const wanted = arity === undefined ? args.length : arity + Number(isArgument);
    if (args.length !== wanted) {
      const hint = isArgument ? "write the key as the first one, or as key" : "write them as a list";
      const problem = `${method} takes ${wanted} ${wanted === 1 ? "argument" : "arguments"}, not ${args.length}`;
      this.#fail(problem, hint, record, "args");
    }
    const taken = argsOfList(args);
    if (taken === undefined) {
      const problem = `${canonicalText(args)} is not what ${method} takes`;
      return this.#fail(problem, `write ${takes} as args`, record, "args");
    }
    return isArgument || key === undefined
      ? { method, args: taken }
      : { method, args: taken, instance: historyNameOfKey(key) };
  }

  #resultOf(record: HistoryFileRecord, method: RecordedMethodDecoder, value: Value): Value {
    const result = method.resultOf(value);
    if (result !== undefined) return result;
    const problem = `${canonicalText(value)} is not what ${method.method} returns`;
    return this.#fail(problem, `write ${method.returns} as the result`, record, "result");
  }
}

const CLIENT_HINT =
  "write which client called as client, or give --join to take it from the name of the file";
const FIELDS = ["client", "method", "args", "key", "result", "invoked", "returned"];
