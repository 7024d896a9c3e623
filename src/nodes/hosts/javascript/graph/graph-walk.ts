/** Writes an object graph as a text. Two graphs get the same text only if no code can tell them apart. */

import { Writable } from "node:stream";
import { types } from "node:util";
import { type Constants, nameOf, sourceOf } from "./constants.ts";
import { innerValues } from "./inspect.ts";
import type { Kinds } from "./kinds.ts";
import { holdersOf, partsOfBound } from "./notes.ts";
import {
  type Accessor,
  capturedBy,
  isInserted,
  privateFields,
  readSafely,
  siteIn,
  UNREADABLE,
} from "./probe.ts";

/** Something in the graph whose state cannot be read. The message says what and where. */
export class Hidden extends Error {}

export interface Knowledge {
  readonly constants: Constants;
  readonly kinds: Kinds;
  /** Numbers the objects and symbols that modules have made. */
  readonly ofModules: ReadonlyMap<unknown, number>;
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
export class GraphWalk {
  readonly #knowledge: Knowledge;
  readonly #numbers = new Map<object | symbol, number>();
  readonly #visits: Visit[] = [];
  readonly #restores: (() => void)[] = [];
  #current: Visit | undefined;
  #text = "";

  constructor(knowledge: Knowledge) {
    this.#knowledge = knowledge;
  }

  /** @throws Hidden */
  textOf(roots: object): string {
    try {
      this.#value(roots);
      for (const visit of this.#visits) {
        this.#current = visit;
        this.#text += "\n";
        this.#object(visit.object);
      }
      return this.#text;
    } finally {
      for (const restore of this.#restores) restore();
    }
  }

  #value(value: unknown, key?: PropertyKey): void {
    this.#text += `${this.#word(value, key)},`;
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
      this.#list("proxy", innerValues(object));
      return;
    }
    const prototype = Object.getPrototypeOf(object);
    const { name, classes, needsInspector, opaque } = this.#knowledge.kinds.of(prototype);
    if (opaque !== undefined) this.#hide(`a native object (${opaque})`);
    if (name === undefined) this.#value(prototype);
    else this.#text += `${name}:`;
    if (typeof object === "function") this.#function(object);
    else if (prototype !== Object.prototype && prototype !== Array.prototype) this.#builtIn(object);
    if (!ArrayBuffer.isView(object)) this.#properties(object);
    for (const owner of classes) this.#list("#", privateFields(owner, object).map(readSafely));
    if (needsInspector) this.#list("#", innerValues(object));
    for (const weak of holdersOf(object))
      if (weak.has(object)) this.#list("weak", [weak, "get" in weak && weak.get(object)]);
  }

  #properties(object: object): void {
    if (!Object.isExtensible(object)) this.#text += "closed,";
    for (const key of Reflect.ownKeys(object)) {
      if (isNoState(object, key)) continue;
      const { value, get, set, writable, enumerable } = Reflect.getOwnPropertyDescriptor(object, key)!;
      this.#value(key);
      if (!writable || !enumerable) this.#text += `${writable}/${enumerable},`;
      if (writable === undefined) this.#list("accessor", [get, set]);
      else this.#value(value, key);
    }
  }

  #builtIn(object: object): void {
    if (types.isMap(object)) this.#list("map", [...Map.prototype.entries.call(object)].flat());
    else if (types.isSet(object)) this.#list("set", Set.prototype.values.call(object));
    else if (types.isDate(object)) this.#value(Date.prototype.getTime.call(object));
    else if (types.isRegExp(object)) this.#list("pattern", [object.source, object.flags]);
    else if (types.isBoxedPrimitive(object)) this.#value(object.valueOf());
    else if (types.isAnyArrayBuffer(object)) this.#value(Buffer.from(object).toString("base64"));
    else if (ArrayBuffer.isView(object))
      this.#list("view", [object.buffer, object.byteOffset, object.byteLength]);
    // What waits for a pending promise can run only if its `resolve` or `reject` is in the graph, and these are hidden.
    else if (types.isPromise(object)) this.#list("promise", this.#knowledge.settlementOf(object));
  }

  #function(code: object): void {
    const source = sourceOf(code);
    const isNative = source.endsWith("{ [native code] }");
    // Node binds some functions in a way that leaves no note.
    const bound = partsOfBound(code) ?? (isNative && nameOf(code).startsWith("bound ") && innerValues(code));
    if (bound) {
      this.#list("bound", bound);
      return;
    }
    const site = siteIn(source);
    const captured = site?.hasCaptures ? capturedBy(code) : [];
    if (site === undefined || captured === undefined) {
      const isResolver = isNative && nameOf(code) === "";
      this.#hide(isResolver ? "a function that settles a promise" : "a closure that cannot be read");
    }
    this.#list(
      site.id,
      captured.map((accessor) => this.#variable(accessor)),
    );
    this.#list("#", privateFields(code, code).map(readSafely));
  }

  #variable([read, write]: Accessor): unknown {
    const value = readSafely(read);
    if (write === undefined || value === UNREADABLE || (!types.isProxy(value) && value instanceof Cell))
      return value;
    const cell = new Cell(value);
    // A constant cannot be written, even if some code tries to.
    if (readSafely(() => write(cell)) === UNREADABLE) return value;
    this.#restores.push(() => write(value));
    return cell;
  }

  #list(name: string, values: Iterable<unknown>): void {
    this.#text += `${name}(`;
    for (const value of values) this.#value(value);
    this.#text += ")";
  }

  #hide(what: string): never {
    const keys: string[] = [];
    for (let visit = this.#current; visit?.from !== undefined; visit = visit.from)
      if (visit.key !== undefined && !(visit.from.object instanceof Cell)) keys.unshift(String(visit.key));
    throw new Hidden(`${what}, in ${keys.join(".")}`);
  }
}

const IMPLIED_OF_FUNCTION = new Set<PropertyKey>(["name", "length", "arguments", "caller"]);

/** Whether a property follows from the rest of the graph, or tells only how the code was run. */
function isNoState(object: object, key: PropertyKey): boolean {
  if (typeof object === "function")
    return (
      IMPLIED_OF_FUNCTION.has(key) ||
      isInserted(key) ||
      (key === "prototype" && types.isGeneratorFunction(object))
    );
  // Node marks promises with symbols while it tracks asynchronous work.
  if (typeof key === "symbol") return object instanceof Promise;
  // This closure of Node's own captures only the stream that the state belongs to.
  if (key === "onwrite") return object instanceof Reflect.get(Writable, "WritableState");
  return key === "stack" && object instanceof Error;
}
