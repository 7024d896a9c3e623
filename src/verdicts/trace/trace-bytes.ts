/** Encodes trace documents as MessagePack or JSON. Decoding detects the format. */

import { createRequire } from "node:module";
import type { Ajv2020, ErrorObject, ValidateFunction } from "ajv/dist/2020.js";
import type { Packr } from "msgpackr";
import { firstDefined } from "../../base/first-defined.ts";
import { mostRelevantSchemaError } from "../../base/schema-error.ts";
import { jsonText } from "../../modelling/schema/plain/json-text.ts";
import type { StateShape } from "../../modelling/schema/shape.ts";
import { fromStoredTrace, LONG_TRACE_VERSION, type StoredTrace, toStoredTrace } from "./stored-trace.ts";
import schema from "./trace.schema.json" with { type: "json" };
import { TRACE_FORMAT, type TraceDocument } from "./trace-document.ts";

/** MessagePack is smaller; JSON can be read by people. */
export type TraceEncoding = "msgpack" | "json";

/** The bytes are not a readable trace. The message is worded to follow a colon. */
export class UnreadableTrace extends Error {
  override readonly name = "UnreadableTrace";
}

// Every model imports this file but few read a trace, so both libraries load on first use.
const load = createRequire(import.meta.url);
let packr: Packr | undefined;
let ajv: Ajv2020 | undefined;

/** Standard MessagePack, without extensions. */
function packer(): Packr {
  const { Packr } = load("msgpackr") as typeof import("msgpackr");
  packr ??= new Packr({ useRecords: false, variableMapSize: true });
  return packr;
}

function validator(version: unknown): ValidateFunction {
  const { Ajv2020 } = load("ajv/dist/2020.js") as typeof import("ajv/dist/2020.js");
  ajv ??= new Ajv2020({ allowUnionTypes: true }).addSchema(schema, "trace");
  return ajv.getSchema(`trace#/$defs/${version === LONG_TRACE_VERSION ? "longTrace" : "traceDocument"}`)!;
}

/** The bytes of a trace file. */
export function encodeTrace(document: TraceDocument, encoding: TraceEncoding): Uint8Array {
  if (encoding === "msgpack") return packer().pack(toStoredTrace(document));
  return new TextEncoder().encode(jsonText(toStoredTrace(document)));
}

/**
 * Reads the bytes of a trace file, in either encoding.
 * @throws UnreadableTrace
 */
export function decodeTrace(bytes: Uint8Array): TraceDocument {
  if (bytes.length === 0) throw new UnreadableTrace("the file is empty");
  const decoded = decode(bytes);
  if (typeof decoded !== "object" || decoded === null || !("format" in decoded)) throw noTrace();
  const { format, version } = decoded as { format: unknown; version?: unknown };
  if (format !== TRACE_FORMAT) throw noTrace();
  if (typeof version === "number" && version > LONG_TRACE_VERSION) {
    const known = `this Muchado reads version ${LONG_TRACE_VERSION} and no later one`;
    throw new UnreadableTrace(`a trace of version ${version}; ${known}: use a newer Muchado`);
  }
  const validate = validator(version);
  if (!validate(decoded)) throw damagedTraceError(firstProblem(validate.errors!));
  const document = applyPatches(decoded as unknown as StoredTrace);
  const { first, steps, loop } = document.trace;
  if (loop !== undefined && loop.from > steps.length)
    throw damagedTraceError(`it goes on after step ${loop.from}, and has ${steps.length}`);
  const fitting: Fitting = new Map();
  for (const [i, { state }] of [first, ...steps].entries()) {
    const misfit = misfitIn(document.shape, state, "", fitting);
    if (misfit !== undefined) throw damagedTraceError(`in the state after step ${i}, ${misfit}`);
  }
  return document;
}

function applyPatches(document: StoredTrace): TraceDocument {
  try {
    return fromStoredTrace(document);
  } catch (error) {
    if (error instanceof RangeError) throw damagedTraceError(error.message);
    throw error;
  }
}

function noTrace(): UnreadableTrace {
  return new UnreadableTrace(
    "not a trace; `muchado check --out DIR` writes one for each property that is violated",
  );
}

const damagedTraceError = (what: string): UnreadableTrace => new UnreadableTrace(`a damaged trace: ${what}`);

function decode(bytes: Uint8Array): unknown {
  // Either encoding begins with the format.
  const beginning = new TextDecoder("latin1").decode(bytes.subarray(0, 100));
  const isJson = /^\s*\{/.test(beginning);
  try {
    return isJson
      ? JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes))
      : packer().unpack(bytes);
  } catch {
    if (beginning.includes(TRACE_FORMAT)) throw damagedTraceError("the file is cut short, or was changed");
    throw noTrace();
  }
}

/** `/trace/steps/3/label must be string` */
function firstProblem(errors: readonly ErrorObject[]): string {
  const { instancePath, message } = mostRelevantSchemaError(errors);
  return `${instancePath || "the document"} ${message}`;
}

/** Values already checked against a shape. The states of a long trace share most of their values. */
type Fitting = Map<StateShape, WeakSet<object>>;

/** Describes where a value does not fit its shape. */
function misfitIn(shape: StateShape, value: unknown, path: string, fitting: Fitting): string | undefined {
  if (typeof value !== "object" || value === null) return misfitOf(shape, value, path, fitting);
  const known = fitting.get(shape) ?? new WeakSet();
  fitting.set(shape, known);
  if (known.has(value)) return undefined;
  const misfit = misfitOf(shape, value, path, fitting);
  if (misfit === undefined) known.add(value);
  return misfit;
}

function misfitOf(shape: StateShape, value: unknown, path: string, fitting: Fitting): string | undefined {
  const wrong = (isRight: boolean, what: string): string | undefined =>
    isRight ? undefined : `${path || "it"} is not ${what}`;
  const each = (of: StateShape, values: readonly unknown[]): string | undefined =>
    firstDefined(values, (element, i) => misfitIn(of, element, `${path}[${i}]`, fitting));
  switch (shape.kind) {
    case "integer":
    case "node":
      return wrong(Number.isInteger(value), "a whole number");
    case "name":
      return wrong(typeof value === "string", "a name");
    case "flag":
      return wrong(typeof value === "boolean", "true or false");
    case "any":
      return undefined;
    case "option":
      return value === null ? undefined : misfitIn(shape.of, value, path, fitting);
    case "sequence":
    case "set":
    case "bag":
      return Array.isArray(value) ? each(shape.of, value) : wrong(false, "a list");
    case "array": {
      const count = shape.indices.length;
      if (!Array.isArray(value) || value.length !== count) return wrong(false, `a list of ${count}`);
      return each(shape.of, value);
    }
    case "record": {
      if (typeof value !== "object" || value === null) return wrong(false, "a record");
      const record = value as { readonly [field: string]: unknown };
      if (shape.tag !== null && record.type !== shape.tag) return wrong(false, `a ${shape.tag}`);
      return firstDefined(Object.entries(shape.fields), ([name, field]) =>
        misfitIn(
          field,
          Object.hasOwn(record, name) ? record[name] : undefined,
          `${path}.${name}`.replace(/^\./, ""),
          fitting,
        ),
      );
    }
    case "variant": {
      const isOne = shape.of.some((variant) => misfitIn(variant, value, path, fitting) === undefined);
      return wrong(isOne, "one of the messages it can be");
    }
  }
}
