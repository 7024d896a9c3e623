/** Builds a history from Jepsen-style event records. */

import type { Operation } from "../operations/history.ts";
import type { FailedCall, HistoryWithTextOffsets } from "../operations/history-recorder.ts";
import { historyNameOfKey, type RecordedMethodDecoder, type Recording } from "../operations/recording.ts";
import { canonicalText, isList, isSameValue, type Value } from "../operations/value.ts";
import type { HistoryRecordFile } from "./record-file.ts";
import {
  hasUnpairedEvents,
  nameFromRecordedValue,
  type RecordedCall,
  type RecordedEvent,
  recordedCallsOf,
  unpairedCallsOf,
} from "./recorded-calls.ts";

export interface EventReadingOptions {
  readonly recording: Recording;
  /** Whether values are pairs of key and value, as Jepsen's `independent` writes them; if absent, this is
   *  found out from the calls. */
  readonly hasKeyPairs?: boolean;
  /** Whether ends of calls are enough, for nothing has to be known of their order. */
  readonly endsAreEnough?: boolean;
  /** Whether each event must name its process even so. */
  readonly needsProcesses?: boolean;
}

/**
 * Builds a history from events. Each is a record with process, type (invoke, ok, fail or info), f, value and key. A call
 * that failed did not happen, and one that ended in info is pending. Events of Jepsen's nemesis are skipped.
 * @throws HistoryFileError
 */
export function historyOfEvents(
  file: HistoryRecordFile,
  { recording, hasKeyPairs, endsAreEnough = false, needsProcesses = false }: EventReadingOptions,
): HistoryWithTextOffsets {
  const { calls, events } =
    endsAreEnough && hasUnpairedEvents(file)
      ? unpairedCallsOf(file, { needsProcesses, isEndOf: (call, end) => isRepeatedBy(call, end, recording) })
      : recordedCallsOf(file, !endsAreEnough);
  const reading = new CallReading(file, recording, calls, hasKeyPairs ?? hasPairs(calls, recording));
  const history: Operation[] = [];
  const failed: FailedCall[] = [];
  for (const call of calls) {
    const operation = reading.operationOf(call);
    if (call.end?.type === "fail") failed.push(failedCall(operation));
    else history.push(operation);
  }
  return { history, failed, offsets: events.map(({ record }) => record.at) };
}

/** Whether an end says again what a call was, as far as it says anything. */
function isRepeatedBy(
  { fields: call }: RecordedEvent,
  { fields: end }: RecordedEvent,
  { methods }: Recording,
): boolean {
  const [first] = methods.values();
  const method = call.f === undefined ? first : methods.get(nameFromRecordedValue(call.f));
  const args = method?.argsOf(call.value ?? null);
  const { value = null, key = call.key } = end;
  if (args === undefined || !isSameValue(key ?? null, call.key ?? null)) return false;
  return value === null || method!.isRepeated?.(value, args) !== false;
}

function failedCall({ client, instance, method, args, invoked }: Operation): FailedCall {
  return { client, ...(instance !== undefined && { instance }), method, args, invoked };
}

/** Whether values are pairs of key and value. If they need not be, all calls must have pairs, and one of
 *  them a pair that its method does not take as it is, such as a read with a key. */
function hasPairs(calls: readonly RecordedCall[], { key, methods }: Recording): boolean {
  if (calls.some(({ call }) => call.fields.key !== undefined)) return false;
  if (key === "argument") return true;
  let isSure = false;
  for (const { call } of calls) {
    const { f, value = null } = call.fields;
    const method = f === undefined ? undefined : methods.get(nameFromRecordedValue(f));
    if (!isKeyed(value, method)) return false;
    isSure ||= f !== undefined && method?.argsOf(value) === undefined;
  }
  return isSure;
}

/** Whether a value is a key with what belongs to it: `[key, value]`, or `[key, old, new]` where there are several. */
function isKeyed(value: Value, method: RecordedMethodDecoder | undefined): value is readonly Value[] {
  if (!isList(value)) return false;
  const arity = method?.arity ?? 1;
  return value.length === 2 || (arity > 1 && value.length === arity + 1);
}

/** The value without its key. */
function dropKey(value: readonly Value[]): Value {
  return value.length === 2 ? value[1]! : value.slice(1);
}

/** Makes operations of calls as a recording has them. */
class CallReading {
  readonly #file: HistoryRecordFile;
  readonly #recording: Recording;
  readonly #calls: readonly RecordedCall[];
  readonly #hasKeyPairs: boolean;
  /** The methods of which some return has a value. */
  #answering: ReadonlySet<string> | undefined;

  constructor(
    file: HistoryRecordFile,
    recording: Recording,
    calls: readonly RecordedCall[],
    hasKeyPairs: boolean,
  ) {
    this.#file = file;
    this.#recording = recording;
    this.#calls = calls;
    this.#hasKeyPairs = hasKeyPairs;
  }

  /** A call that failed counts as pending here. */
  operationOf(recorded: RecordedCall): Operation {
    const { client, call, end, invoked, ended } = recorded;
    const method = this.#methodOf(call);
    const [key, value] = this.#split(call, method);
    const given = this.#argsOf(recorded, method, value, key);
    const isArgument = this.#recording.key === "argument";
    const args = isArgument ? given.toSpliced(0, 0, key ?? null) : given;
    const instance = isArgument || key === undefined ? undefined : historyNameOfKey(key);
    if (end !== undefined) this.#requireKey(end, end.fields.key, key);
    const name = method.method;
    if (end?.type === "ok") {
      const result = this.#resultOf(end, method, given, key);
      // Nearly all calls end here, and a spread takes several times as long as a literal.
      return instance === undefined
        ? { kind: "complete", client, method: name, args, invoked, returned: ended!, result }
        : { kind: "complete", client, instance, method: name, args, invoked, returned: ended!, result };
    }
    const of = { client, ...(instance !== undefined && { instance }), method: name, args, invoked };
    return ended === undefined ? { kind: "pending", ...of } : { kind: "pending", ...of, abandoned: ended };
  }

  #methodOf({ fields: { f }, record }: RecordedEvent): RecordedMethodDecoder {
    const { methods } = this.#recording;
    const method = f === undefined ? this.#onlyMethod() : methods.get(nameFromRecordedValue(f));
    if (method !== undefined) return method;
    const problem = f === undefined ? "a call without f" : `an unknown method ${nameFromRecordedValue(f)}`;
    const at = f === undefined ? record.at : this.#file.placeOf(record, "f");
    return this.#file.cursor.fail(problem, `write one of ${[...methods.keys()].join(", ")}`, at);
  }

  /** The method to assume if the log names none. */
  #onlyMethod(): RecordedMethodDecoder | undefined {
    const [only, ...others] = this.#recording.methods.values();
    return others.every(({ method }) => method === only?.method) ? only : undefined;
  }

  /** The key of a call, and its value without it. */
  #split(
    { fields, record }: RecordedEvent,
    method: RecordedMethodDecoder,
  ): readonly [Value | undefined, Value] {
    const { key, value = null } = fields;
    if (key !== undefined) return [key, value];
    if (this.#hasKeyPairs && isKeyed(value, method)) return [value[0]!, dropKey(value)];
    if (!this.#hasKeyPairs && this.#recording.key === "instance") return [undefined, value];
    const hint = "write a field key, or [key, value] as every value";
    return this.#file.cursor.fail("a call without a key", hint, record.at);
  }

  #argsOf(
    { call: { fields, record }, end }: RecordedCall,
    method: RecordedMethodDecoder,
    value: Value,
    key: Value | undefined,
  ): readonly Value[] {
    const { cursor, placeOf } = this.#file;
    const name = fields.f === undefined ? method.method : nameFromRecordedValue(fields.f);
    if (method.needsValue && fields.value === undefined)
      cursor.fail(`a call of ${name} without a value`, `write ${method.takes}, be it null`, record.at);
    const args = method.argsOf(value);
    if (args !== undefined) return args;
    // Some logs have what a call returned at its invocation too.
    const isCompleted = end !== undefined && isSameValue(this.#valueOf(end, method, key), value);
    const completed = isCompleted ? method.argsOf(null) : undefined;
    if (completed !== undefined) return completed;
    const hint = `write ${method.takes} as the value of ${name}`;
    return cursor.fail(`${canonicalText(value)} is not what ${name} takes`, hint, placeOf(record, "value"));
  }

  /** A return for another key than that of its call is a mistake of the log. */
  #requireKey({ record }: RecordedEvent, found: Value | undefined, wanted: Value | undefined): void {
    if (found === undefined || (wanted !== undefined && isSameValue(found, wanted))) return;
    const problem = `a return for key ${canonicalText(found)}, but the call was for ${wanted === undefined ? "none" : canonicalText(wanted)}`;
    const { cursor, placeOf } = this.#file;
    const at = placeOf(record, "key");
    cursor.fail(problem, "write the key of the call", at === record.at ? placeOf(record, "value") : at);
  }

  #resultOf(
    end: RecordedEvent,
    method: RecordedMethodDecoder,
    args: readonly Value[],
    key: Value | undefined,
  ): Value {
    const { cursor, placeOf } = this.#file;
    const { f, value: said } = end.fields;
    const name = f === undefined ? method.method : nameFromRecordedValue(f);
    if (said === undefined && method.needsResult && !(method.mayBeSilent && this.#isSilent(method)))
      cursor.fail(`${name} returned without a value`, "write the result, be it null", end.record.at);
    const value = this.#valueOf(end, method, key);
    if (value !== null && method.isRepeated?.(value, args) === false) {
      const given = args.length === 1 ? args[0]! : args;
      const problem = `${name} returns ${canonicalText(value)}, but was called with ${canonicalText(given)}`;
      cursor.fail(problem, "write the same value at the return, or none", placeOf(end.record, "value"));
    }
    const result = method.resultOf(value);
    if (result !== undefined) return result;
    const problem = `${canonicalText(value)} is not what ${name} returns`;
    return cursor.fail(problem, `write ${method.returns} as the value`, placeOf(end.record, "value"));
  }

  /** The value of a return, without the key. */
  #valueOf(end: RecordedEvent, method: RecordedMethodDecoder, key: Value | undefined): Value {
    const { value = null } = end.fields;
    if (!this.#hasKeyPairs || !isKeyed(value, method)) return value;
    this.#requireKey(end, value[0], key);
    return dropKey(value);
  }

  /** Whether no return of the method has a value. */
  #isSilent({ method }: RecordedMethodDecoder): boolean {
    this.#answering ??= new Set(
      this.#calls
        .filter(({ end }) => end?.type === "ok" && end.fields.value !== undefined)
        .map(({ call }) => this.#methodOf(call).method),
    );
    return !this.#answering.has(method);
  }
}
