/** The functions that a harness imports from the module `muchado`. The headers in `harness/c` describe them. */

import { closestSpelling } from "../../../../base/suggestion.ts";
import { Halt } from "../../../compiled/trap.ts";
import { jsonParsingLosses, parseJsonExactly } from "../exact-json.ts";
import { type Effect, HostError, type Input, type Json, type Stored } from "../host.ts";
import type { WasmCall, WasmImportTable } from "./call.ts";
import { bytesToJson, containsEncodedBytes, decodeTextLosslessly } from "./value-handles.ts";

/** C converts an integer of 64 bits to a double without a word. */
const ROUNDED = "the last digits of numbers beyond 2^53 (muchado_json would keep them)";

const VALUES: WasmImportTable = {
  bytes: (call, address, size) => call.values.add(bytesToJson(call.bytesAt(address, size))),
  text: (call, address, size) => call.values.add(decodeTextLosslessly(call.bytesAt(address, size))),
  number({ values, lost }, number) {
    if (!Number.isFinite(number))
      throw new HostError(`the harness makes the number ${number}, which JSON lacks`);
    if (Math.abs(number) > Number.MAX_SAFE_INTEGER) lost.add(ROUNDED);
    if (Object.is(number, -0)) lost.add("the sign of -0");
    return values.add(number + 0);
  },
  boolean: ({ values }, isTrue) => values.add(isTrue !== 0),
  parse: ({ values, lost }, text) => values.add(parse(values.text(text), lost)),
  list: ({ values }) => values.add([]),
  push({ values, lost }, list, item) {
    if (values.isPlaced(list)) lost.add("the items that a list gets after it was copied");
    values.push(list, item);
  },
  item: ({ values }, list, index) => values.item(list, index),
  as_number: ({ values }, value) => values.number(value),
  read(call, value, address, room) {
    const bytes = call.values.bytes(value);
    const size = Math.min(room >>> 0, bytes.length);
    bytes.copy(call.bytesAt(address, size), 0, 0, size);
    return bytes.length;
  },
};

const EFFECTS: WasmImportTable = {
  send: (call, to, message, text) => cause(call, sendEffect(call, to, message, text)),
  try_send: (call, to, message, text) =>
    cause(call, { ...sendEffect(call, to, message, text), canFail: true }),
  later(call, queue, handle, text) {
    const { values } = call;
    const job = values.get(handle);
    if (text === 0 && containsEncodedBytes(job))
      throw new HostError(
        "the harness gives bytes as a job without a text: give one that says what the job is",
      );
    cause(call, {
      kind: "job",
      queue: values.text(queue),
      job,
      ...(text !== 0 && { text: values.text(text) }),
    });
  },
  store: (call, key, value) => cause(call, storeEffect(call, key, value)),
  store_unsynced: (call, key, value) => cause(call, { ...storeEffect(call, key, value), unsynced: true }),
  sync: (call) => cause(call, { kind: "sync" }),
  answer: (call, id, result) =>
    cause(call, { kind: "answer", id, result: call.values.readable(result, "an answer") }),
};

const OBSERVATIONS: WasmImportTable = {
  field(call, key, value) {
    const name = call.values.text(key);
    requireObserving(call, name);
    call.fields[name] = call.values.readable(value, `the field ${name}`);
  },
  entry(call, term, value) {
    requireObserving(call, "an entry");
    call.log.push({ term, value: call.values.readable(value, "the value of an entry") });
  },
};

export const HARNESS_IMPORTS: WasmImportTable = {
  ...VALUES,
  ...EFFECTS,
  ...OBSERVATIONS,
  fails: ({ points, values }, name) => Number(points.fails(values.text(name))),
  load: (call, key) => lookUp(call, storedSoFar(call), key),
  setting(call, name) {
    const { settings } = startOf(call, "reads a setting");
    const key = call.values.text(name);
    const meant = Object.hasOwn(settings, key) ? undefined : closestSpelling(key, Object.keys(settings));
    if (meant !== undefined)
      call.lost.add(`the setting ${key}, which the harness asks for while the model gives ${meant}`);
    return lookUp(call, settings, name);
  },
  advance_clock(call, milliseconds) {
    if (!Number.isFinite(milliseconds) || milliseconds < 0)
      throw new HostError(`the harness advances the clock by ${milliseconds} ms: it can only go forward`);
    call.elapsedMilliseconds += milliseconds;
  },
  fail({ values }, text) {
    throw new Halt(values.text(text));
  },
};

function sendEffect(
  { values }: WasmCall,
  to: number,
  handle: number,
  text: number,
): Effect & { kind: "send" } {
  const message = values.get(handle);
  if (text === 0 && containsEncodedBytes(message))
    throw new HostError("the harness sends bytes without a text: give one that says what the message means");
  return { kind: "send", to, message, ...(text !== 0 && { text: values.text(text) }) };
}

const storeEffect = ({ values }: WasmCall, key: number, value: number): Effect & { kind: "store" } => ({
  kind: "store",
  values: { [values.text(key)]: values.get(value) },
});

/** A handler with more effects is taken to loop. */
const MAX_EFFECTS = 10_000;

function cause({ input, effects }: WasmCall, effect: Effect): void {
  if (input === undefined)
    throw new HostError(`the harness calls ${effect.kind} while it only describes the node`);
  if (effects.push(effect) > MAX_EFFECTS) throw new Halt("a loop without end");
}

function requireObserving({ input }: WasmCall, what: string): void {
  if (input !== undefined) throw new HostError(`the harness reports ${what} outside muchado_on_observe`);
}

function startOf({ input }: WasmCall, doing: string): Input & { kind: "start" } {
  if (input?.kind === "start") return input;
  throw new HostError(
    `the harness ${doing} outside muchado_on_start: do it there, and keep the value in memory`,
  );
}

/** What a node that starts has stored, also in this call. */
function storedSoFar(call: WasmCall): Stored {
  const writes = call.effects.flatMap((effect) => (effect.kind === "store" ? [effect.values] : []));
  return Object.fromEntries([startOf(call, "loads a key").stored, ...writes].flatMap(Object.entries));
}

function lookUp({ values }: WasmCall, table: { readonly [key: string]: Json }, handle: number): number {
  const key = values.text(handle);
  return Object.hasOwn(table, key) ? values.add(table[key]) : 0;
}

function parse(text: string, lost: Set<string>): Json {
  try {
    for (const name of jsonParsingLosses(text)) lost.add(name);
    return parseJsonExactly(text);
  } catch {
    throw new HostError(`the harness gives ${text} as JSON, which it is not`);
  }
}
