/** Writes an object graph as a text. Two graphs get the same text only if no code can tell them apart. */

import { Writable } from "node:stream";
import { types } from "node:util";
import { isContext } from "node:vm";
import {
  functionNameOf,
  functionSourceOf,
  hasNativeCodeBody,
  type ModuleObjectIds,
  type PreexistingObjectNames,
} from "./constant-names.ts";
import { inspectInternalSlots } from "./inspect.ts";
import {
  type CapturedVariableAccessor,
  capturedVariableAccessors,
  closureSiteIn,
  isIntrospectionKey,
  privateFieldBrandsOf,
  privateFieldReaders,
  readOrUninitialized,
  UNINITIALIZED_VALUE,
} from "./introspection.ts";
import {
  boundFunctionPartsOf,
  isFunctionRenamed,
  longLivedWeakKeysOf,
  weakCollectionsWithKey,
} from "./notes.ts";
import type { PrototypeClassifier } from "./object-kinds.ts";

/** Something in the graph whose state cannot be read. The message says what and where. */
export class HiddenStateError extends Error {}

export interface ObjectGraphWalkContext {
  readonly constants: PreexistingObjectNames;
  readonly kinds: PrototypeClassifier;
  readonly ofModules: ModuleObjectIds;
  /** Objects of the host that have no state of their own, with their names. */
  readonly given: ReadonlyMap<unknown, string>;
  /** How a promise has settled: `[]` if it is pending. */
  readonly settlementOf: (promise: Promise<unknown>) => readonly unknown[];
}

/** Stands in a variable during a walk, so that closures that share the variable lead to one object. */
class Cell {
  readonly value: unknown;

  constructor(value: unknown) {
    this.value = value;
  }
}

/** An object, and the way by which the walk first came to it. */
interface Visit {
  readonly object: object;
  readonly from: Visit | undefined;
  readonly key: PropertyKey | undefined;
}

/** Objects are numbered and written breadth first. No code of the node runs: not even a getter. */
export class ObjectGraphWalk {
  readonly #knowledge: ObjectGraphWalkContext;
  readonly #numbers = new Map<object | symbol, number>();
  readonly #visits: Visit[] = [];
  readonly #restores: (() => void)[] = [];
  #current: Visit | undefined;
  readonly #lines: string[] | undefined;
  #text = "";

  /** @param lines if given, gets the graph as `path = value`, without what is hidden */
  constructor(knowledge: ObjectGraphWalkContext, lines?: string[]) {
    this.#knowledge = knowledge;
    this.#lines = lines;
  }

  /** @throws Hidden */
  textOf(roots: object): string {
    try {
      this.#value(roots);
      for (const visit of this.#visits) {
        this.#current = visit;
        this.#text += "\n";
        this.#visit(visit.object);
        if (visit === this.#visits[0])
          for (const given of this.#knowledge.given.keys()) this.#attached(given as object, 0);
      }
      return this.#text;
    } finally {
      for (const restore of this.#restores) restore();
    }
  }

  #visit(object: object): void {
    try {
      this.#object(object);
    } catch (error) {
      if (this.#lines === undefined || !(error instanceof HiddenStateError)) throw error;
    }
  }

  #value(value: unknown, key?: PropertyKey): void {
    const word = this.#word(value, key);
    this.#text += `${word},`;
    if (this.#lines !== undefined && key !== undefined && !/^(new|@)/.test(word))
      this.#lines.push(`${pathOf(this.#current, key)} = ${word}`);
  }

  #word(value: unknown, key: PropertyKey | undefined): string {
    if (typeof value === "string") return JSON.stringify(value);
    if (typeof value === "bigint") return `${value}n`;
    if (typeof value !== "symbol" && Object(value) !== value)
      return Object.is(value, -0) ? "-0" : String(value);
    const thing = value as object | symbol;
    const known = this.#numbers.get(thing);
    if (known !== undefined) return `@${known}`;
    const origin = this.#knowledge.ofModules.get(thing) ?? "";
    if (typeof thing === "symbol") {
      this.#numbers.set(thing, this.#numbers.size);
      return `symbol${origin} ${JSON.stringify(thing.description)}`;
    }
    const name = this.#knowledge.given.get(thing) ?? this.#knowledge.constants.nameOf(thing);
    if (name !== undefined) return `<${name}>`;
    this.#numbers.set(thing, this.#numbers.size);
    this.#visits.push({ object: thing, from: this.#current, key });
    return `new${origin}`;
  }

  #object(object: object): void {
    if (types.isProxy(object)) {
      this.#list("proxy", inspectInternalSlots(object));
      this.#attached(object, privateFieldBrandsOf(object).length);
      return;
    }
    const prototype = Object.getPrototypeOf(object);
    const { name, classes, needsInspector, opaque } = this.#knowledge.kinds.of(prototype);
    if (opaque !== undefined) this.#hide(opaque);
    if (name === undefined) this.#value(prototype, this.#label("__proto__"));
    else this.#text += `${name}:`;
    if (typeof object === "function") this.#function(object);
    else if (!Array.isArray(object)) this.#builtIn(object);
    this.#properties(object);
    const fields = classes.map((owner) => privateFieldReaders(owner, object));
    for (const readers of fields) this.#fields(readers);
    if (needsInspector) this.#list("#", inspectInternalSlots(object));
    this.#attached(object, fields.filter(({ length }) => length > 0).length);
  }

  /** What others keep about an object.  @param stamps how many classes' private fields have been written */
  #attached(object: object, stamps: number): void {
    if (privateFieldBrandsOf(object).length > stamps)
      for (const stamp of privateFieldBrandsOf(object)) this.#fields(stamp(object));
    for (const weak of weakCollectionsWithKey(object))
      if (weak.has(object)) this.#list("weak", [weak, "get" in weak && weak.get(object)]);
  }

  #fields(readers: readonly (() => unknown)[]): void {
    this.#list("#", readers.map(readOrUninitialized), readers);
  }

  #properties(object: object): void {
    const keys = Reflect.ownKeys(object);
    // The items of a view come first, and are in its buffer.
    const first = types.isTypedArray(object) ? Reflect.apply(viewLength, object, []) : 0;
    const isExtensible = Object.isExtensible(object);
    if (!isExtensible) this.#text += "closed,";
    for (let i = first; i < keys.length; i++) {
      const key = keys[i]!;
      if (isNoState(object, key)) continue;
      const { value, get, set, writable, enumerable, configurable } = Reflect.getOwnPropertyDescriptor(
        object,
        key,
      )!;
      this.#value(key);
      if (!writable || !enumerable) this.#text += `${writable}/${enumerable},`;
      else if (!configurable) this.#text += "fixed,";
      if (writable === undefined) this.#list("accessor", [get, set]);
      else this.#value(value, key);
    }
  }

  #builtIn(object: object): void {
    if (types.isMap(object)) this.#list("map", [...Map.prototype.entries.call(object)].flat());
    else if (types.isSet(object)) this.#list("set", Set.prototype.values.call(object));
    else if (types.isDate(object)) this.#value(Date.prototype.getTime.call(object), this.#label("time"));
    else if (types.isRegExp(object)) this.#list("pattern", [object.source, object.flags]);
    else if (types.isBoxedPrimitive(object)) this.#value(object.valueOf(), this.#label("value"));
    else if (types.isAnyArrayBuffer(object)) this.#value(bytesOf(object), this.#label("bytes"));
    else if (ArrayBuffer.isView(object))
      this.#list("view", [object.buffer, object.byteOffset, object.byteLength]);
    else if (types.isWeakMap(object) || types.isWeakSet(object)) this.#lastingEntries(object);
    else if (object instanceof DOMException) this.#list("exception", [object.name, object.message]);
    else if (types.isExternal(object)) this.#hide("a pointer of native code");
    else if (isContext(object)) this.#hide("a context of node:vm");
    // What waits for a pending promise can run only if its `resolve` or `reject` is in the graph, and these are hidden.
    else if (types.isPromise(object)) this.#list("promise", this.#knowledge.settlementOf(object));
  }

  /** The other entries are written with their keys. */
  #lastingEntries(weak: WeakMap<object, unknown> | WeakSet<object>): void {
    for (const key of longLivedWeakKeysOf(weak))
      if (weak.has(key)) this.#list("entry", [key, "get" in weak && weak.get(key)]);
  }

  #function(code: object): void {
    const source = functionSourceOf(code);
    // Node binds some functions in a way that leaves no note.
    const bound =
      boundFunctionPartsOf(code) ??
      (hasNativeCodeBody(source) && functionNameOf(code).startsWith("bound ") && inspectInternalSlots(code));
    if (bound) {
      this.#list("bound", bound);
      return;
    }
    const site = closureSiteIn(source);
    const captured = site?.hasCaptures ? capturedVariableAccessors(code) : [];
    if (site === undefined || captured === undefined) {
      const isResolver = hasNativeCodeBody(source) && functionNameOf(code) === "";
      this.#hide(isResolver ? "a function that settles a promise" : "a closure that cannot be read");
    }
    this.#list(
      site.id,
      captured.map((accessor) => this.#variable(accessor)),
      captured.map(([read]) => read),
    );
    this.#fields(privateFieldReaders(code, code));
  }

  #variable([read, write]: CapturedVariableAccessor): unknown {
    const value = readOrUninitialized(read);
    if (
      write === undefined ||
      value === UNINITIALIZED_VALUE ||
      (!types.isProxy(value) && value instanceof Cell)
    )
      return value;
    const cell = new Cell(value);
    // A constant cannot be written, even if some code tries to.
    if (readOrUninitialized(() => write(cell)) === UNINITIALIZED_VALUE) return value;
    this.#restores.push(() => write(value));
    return cell;
  }

  /** @param readers functions whose sources end with the names of the values */
  #list(name: string, values: Iterable<unknown>, readers?: readonly object[]): void {
    this.#text += `${name}(`;
    let i = 0;
    for (const value of values) {
      this.#value(value, this.#lines && (readers ? /#?[\w$]*$/.exec(functionSourceOf(readers[i]!))![0] : i));
      i++;
    }
    this.#text += ")";
  }

  /** A key for a part that is no property. Only descriptions need one. */
  #label(name: string): string | undefined {
    return this.#lines && name;
  }

  #hide(what: string): never {
    throw new HiddenStateError(`${what}, in ${keysTo(this.#current).map(String).join(".")}`);
  }
}

function keysTo(last: Visit | undefined): PropertyKey[] {
  const keys: PropertyKey[] = [];
  for (let visit = last; visit?.from !== undefined; visit = visit.from)
    if (visit.key !== undefined && !(visit.from.object instanceof Cell)) keys.unshift(visit.key);
  return keys;
}

/** `log[0].term`. The fields of the node itself need no prefix. */
function pathOf(visit: Visit | undefined, key: PropertyKey): string {
  const keys = [...keysTo(visit), ...(visit?.object instanceof Cell ? [] : [key])].map(String);
  const path = keys.map((name) => (/^\d+$/.test(name) ? `[${name}]` : `.${name}`)).join("");
  return path.replace(/^(\.node)?\./, "");
}

const viewLength = Object.getOwnPropertyDescriptor(Object.getPrototypeOf(Uint8Array.prototype), "length")!
  .get!;

const OF_TRACKING = /^((trigger_)?async_id_symbol|destroyed|kResourceStore)$/;

const IMPLIED_OF_FUNCTION = new Set<PropertyKey>(["name", "length", "arguments", "caller"]);

/** Whether a property follows from the rest of the graph, or tells only how the code was run. */
function isNoState(object: object, key: PropertyKey): boolean {
  if (typeof object === "function")
    return (
      (IMPLIED_OF_FUNCTION.has(key) &&
        !isFunctionRenamed(object) &&
        !Reflect.getOwnPropertyDescriptor(object, key)!.writable) ||
      isIntrospectionKey(key) ||
      (key === "prototype" &&
        types.isGeneratorFunction(object) &&
        Reflect.ownKeys(Object(object.prototype)).length === 0)
    );
  // Node marks promises with symbols while it tracks asynchronous work.
  if (typeof key === "symbol") return object instanceof Promise && OF_TRACKING.test(key.description ?? "");
  // This closure of Node's own captures only the stream that the state belongs to.
  if (key === "onwrite") return object instanceof Reflect.get(Writable, "WritableState");
  if (key !== "stack" || !(object instanceof Error)) return false;
  // A stack is a native accessor.
  const stack: unknown = object.stack;
  return (
    typeof stack === "string" &&
    (stack.includes("\n    at ") || stack.endsWith(object.message || object.name))
  );
}

function bytesOf(buffer: ArrayBufferLike): string {
  return types.isArrayBuffer(buffer) && buffer.detached
    ? "(detached)"
    : Buffer.from(buffer).toString("base64");
}
