/** Converts JavaScript's values to JSON and back. What JSON lacks becomes an object with one key, as in `{"$Map":[[1,2]]}`. */

import { types } from "node:util";
import { getOrCreate } from "../../../../base/get-or-create.ts";
import { OBSERVATION_FIELDS } from "../../../../specifications/refine/observation.ts";
import type { Json } from "../host.ts";
import { functionSourceOf } from "./graph/constant-names.ts";
import { privateFieldBrandsOf } from "./graph/introspection.ts";
import { weakCollectionsWithKey } from "./graph/notes.ts";
import { hasUnreadablePrivateFields } from "./graph/object-kinds.ts";

type Class = { readonly name: string; readonly prototype: object };

/** A value that has no JSON. The message names the part and what to do. */
export class Unsendable extends Error {}

const VIEWS = /^((Big)?(Int|Uint)\d+|Uint8Clamped|Float\d+)Array$/;
const KEPT = /^(Map|Set|Date|(Array)?Buffer)$/;
const ERRORS = { Error, RangeError, SyntaxError, TypeError };

const errorNamed = (name: string): ErrorConstructor => ERRORS[name as keyof typeof ERRORS] ?? Error;

const areFields = (json: Json | undefined): boolean => typeof json === "object" && !Array.isArray(json);

export class WireCodec {
  /** What has been left out since this was last cleared, as `Class.field`. */
  readonly lost = new Set<string>();
  readonly #classes: readonly Class[];
  /** By its JSON, the class of the first instance that has been displayed. */
  readonly #displayed = new Map<string, Class>();

  constructor(classes: readonly Class[] = []) {
    // Built-in classes travel whether they are listed or not.
    this.#classes = classes.filter(({ prototype }) => ownClassOf(Object.create(prototype)) !== undefined);
  }

  /**
   * As in JSON, properties that are `undefined` are left out.
   * @param path names the value in errors
   * @throws Unsendable
   */
  encode(value: unknown, path: string): Json {
    return this.#encode(value, { root: path, keys: [], around: [], isForDisplay: false });
  }

  /** The JSON of a value that is only compared and shown: big integers become numbers if they fit, and instances plain objects. */
  display(value: unknown, path: string): Json {
    return this.#encode(value, { root: path, keys: [], around: [], isForDisplay: true });
  }

  /** The keys and values of an object whose class does not travel. */
  entriesOf(object: object): [string, unknown][] {
    this.#noteLost(object, lostFields(object, true));
    return Object.entries(object);
  }

  decode(json: Json): unknown {
    if (typeof json !== "object" || json === null) return json;
    if (Array.isArray(json)) return json.map((item) => this.decode(item));
    const entries = Object.entries(json);
    const [tag, content] = entries[0] ?? [];
    return entries.length === 1 && tag!.startsWith("$")
      ? this.#revive(tag!.slice(1), content!)
      : this.#fields(json);
  }

  #noteLost(object: object, fields: readonly string[]): void {
    if (types.isProxy(object)) this.lost.add("the fields that a Proxy does not list");
    for (const name of fields) this.lost.add(`${object.constructor?.name ?? "Object"}.${name}`);
  }

  #fields(json: Json): object {
    return mapFields(json as object, (item) => this.decode(item as Json));
  }

  #revive(tag: string, content: Json): unknown {
    const listed = this.#classes.find(({ name }) => name === tag);
    // A command may be named `Set`, and has fields where the built-in class has a list.
    if (listed !== undefined && areFields(content))
      return Object.setPrototypeOf(this.#fields(content), listed.prototype);
    if (tag === "extends") {
      const [name, base] = content as readonly [string, Json];
      return Object.setPrototypeOf(
        this.decode(base),
        this.#classes.find((one) => one.name === name)!.prototype,
      );
    }
    if (tag === "Object") return this.#fields(content);
    if (tag === "undefined") return undefined;
    if (tag === "Number") return Number(content);
    if (tag === "BigInt") return BigInt(content as string);
    if (tag === "Date") return new Date(this.decode(content) as number);
    if (tag === "Map") return new Map(this.decode(content) as [unknown, unknown][]);
    if (tag === "Set") return new Set(this.decode(content) as unknown[]);
    if (tag === "Error") return reviveError(this.#fields(content) as Error);
    if (tag !== "Buffer" && tag !== "ArrayBuffer" && !VIEWS.test(tag))
      return { [`$${tag}`]: this.decode(content) };
    const { buffer } = Uint8Array.from(Buffer.from(content as string, "hex"));
    if (tag === "ArrayBuffer") return buffer;
    return tag === "Buffer" ? Buffer.from(buffer) : new (Reflect.get(globalThis, tag))(buffer);
  }

  #encode(value: unknown, at: Position): Json {
    if (value === null || typeof value === "string" || typeof value === "boolean") return value;
    if (Object.is(value, -0)) this.lost.add("the sign of zero");
    if (typeof value === "bigint" && at.isForDisplay && !isNumberOfObservation(at.keys))
      this.lost.add("that a number is a bigint");
    if (typeof value === "number") return Number.isFinite(value) ? value : { $Number: String(value) };
    if (value === undefined) return at.isForDisplay ? null : { $undefined: null };
    if (typeof value === "bigint")
      return at.isForDisplay && Number.isSafeInteger(Number(value))
        ? Number(value)
        : { $BigInt: String(value) };
    if (typeof value !== "object")
      throw new Unsendable(`${pathOf(at)} is a ${typeof value}, which is no data`);
    if (at.around.includes(value)) throw new Unsendable(`${pathOf(at)} contains itself`);
    this.#noteLost(value, lostFields(value, at.isForDisplay));
    at.around.push(value);
    const json = this.#encodeObject(value, at);
    at.around.pop();
    return at.isForDisplay ? this.#withoutClass(value, json) : this.#withClass(value, json);
  }

  /** An instance of a subclass of `Error`, `Map` or the like has been written as one of that. */
  #withClass(value: object, json: Json): Json {
    const name = ownClassOf(value);
    if (name === undefined) {
      const hasNamesake = (): boolean => this.#classes.some((one) => one.name === "Error" && one !== Error);
      if (value instanceof Error && (errorNamed(value.name) !== value.constructor || hasNamesake()))
        this.lost.add(`the class ${value.constructor.name}`);
      return json;
    }
    const listed = this.#classes.find(({ prototype }) => prototype === Object.getPrototypeOf(value));
    if (listed === undefined) this.lost.add(`the class ${name}`);
    return listed === undefined || areFields(Reflect.get(json as object, `$${listed.name}`))
      ? json
      : { $extends: [listed.name, json] };
  }

  /** Notices instances of different classes with one JSON, such as `new Lock("a")` and `new Unlock("a")`. */
  #withoutClass(value: object, json: Json): Json {
    const name = ownClassOf(value);
    if (name === undefined) return json;
    const prototype = Object.getPrototypeOf(value);
    const first = getOrCreate(this.#displayed, JSON.stringify(json), () => ({ name, prototype }));
    if (first.prototype !== prototype)
      for (const one of [first.name, name]) this.lost.add(`the class ${one}`);
    return json;
  }

  #encodePart(value: unknown, key: string | number, at: Position): Json {
    at.keys.push(key);
    const json = this.#encode(value, at);
    at.keys.pop();
    return json;
  }

  #encodeObject(value: object, at: Position): Json {
    const items = (list: Iterable<unknown>): Json =>
      [...list].map((item, i) => this.#encodePart(item, i, at));
    const fields = (object: object): { [key: string]: Json } =>
      mapFields(object, (item, key) => this.#encodePart(item, key, at));
    // A subclass may have its own iterator.
    if (Array.isArray(value)) return items(Array.prototype.values.call(value));
    const prototype = Object.getPrototypeOf(value);
    if (prototype === Object.prototype || prototype === null) {
      const json = fields(value);
      const keys = Object.keys(json);
      return keys.length === 1 && keys[0]!.startsWith("$") && !at.isForDisplay ? { $Object: json } : json;
    }
    if (types.isMap(value)) return { $Map: items(Map.prototype.entries.call(value)) };
    if (types.isSet(value)) return { $Set: items(Set.prototype.values.call(value)) };
    if (types.isDate(value)) return { $Date: this.#encode(Date.prototype.getTime.call(value), at) };
    if (types.isArrayBuffer(value)) return { $ArrayBuffer: Buffer.from(value).toString("hex") };
    if (types.isTypedArray(value)) {
      const tag = Buffer.isBuffer(value) ? "Buffer" : value[Symbol.toStringTag];
      return { [`$${tag}`]: Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString("hex") };
    }
    if (value instanceof Error)
      return { $Error: fields({ ...value, name: value.name, message: value.message }) };
    if (value instanceof Promise) throw new Unsendable(`${pathOf(at)} is a promise; await it first`);
    if (at.isForDisplay) return fields(value);
    const listed = this.#classes.find((one) => one.prototype === prototype);
    if (listed !== undefined) return { [`$${listed.name}`]: fields(value) };
    const name = value.constructor?.name;
    if (name === undefined)
      throw new Unsendable(`${pathOf(at)} has a prototype of its own; convert it to plain data`);
    throw new Unsendable(
      `${pathOf(at)} is an instance of ${name}; list \`classes: [${name}]\` in the harness, or convert it to plain data`,
    );
  }
}

/** Such a number is only compared with its like, so it may be a bigint. */
const isNumberOfObservation = (keys: Position["keys"]): boolean =>
  keys[0] === "paxos"
    ? keys[1] !== "log" && keys[3] !== "value"
    : OBSERVATION_FIELDS.includes(String(keys.at(-1))) &&
      (keys.length === 1 || (keys.length === 3 && keys[0] === "log"));

/** Converts the fields that are not `undefined`. */
function mapFields<V>(object: object, convert: (item: unknown, key: string) => V): { [key: string]: V } {
  let fields: { [key: string]: V } = {};
  for (const key of Object.keys(object)) {
    const item: unknown = object[key as never];
    if (item === undefined) continue;
    if (key === "__proto__") fields = { ...fields, [key]: convert(item, key) };
    else fields[key] = convert(item, key);
  }
  return fields;
}

/** The name of an object's class, unless decoding gives it that class anyway. */
function ownClassOf(value: object): string | undefined {
  const prototype = Object.getPrototypeOf(value);
  if (prototype === null || prototype === Object.prototype || prototype === Array.prototype) return undefined;
  const name = String(prototype.constructor?.name);
  const isKept =
    (KEPT.test(name) || VIEWS.test(name) || name in ERRORS) &&
    Reflect.get(globalThis, name)?.prototype === prototype;
  return isKept ? undefined : name;
}

/** The fields of an object that its JSON lacks. What it inherits is lost only for display, which drops its class. */
function lostFields(value: object, isForDisplay: boolean): string[] {
  if (value instanceof Promise) return [];
  const keys = Reflect.ownKeys(value);
  if (isPlainData(value, keys)) return [];
  const privates = privateFieldBrandsOf(value).flatMap((stamp) =>
    stamp(value).map((read) => /#[^#]*$/.exec(String(read))![0]),
  );
  // Compilers keep private fields in weak maps for older targets.
  const isInWeakMap =
    ownClassOf(value) !== undefined && [...weakCollectionsWithKey(value)].some(types.isWeakMap);
  return [
    ...lostProperties(value, keys, isForDisplay),
    ...privates,
    ...(hasUnseenPrivates(Object.getPrototypeOf(value)) ? ["(private fields)"] : []),
    ...(isInWeakMap ? ["(fields in weak maps)"] : []),
    ...(isForDisplay ? inheritedBy(value) : []),
  ];
}

const unseenPrivates = new WeakMap<object, boolean>();

/** Whether any class in a chain of prototypes hides private fields. */
function hasUnseenPrivates(prototype: object | null): boolean {
  if (prototype === null) return false;
  return getOrCreate(unseenPrivates, prototype, () => {
    const owner: unknown = Object.getOwnPropertyDescriptor(prototype, "constructor")?.value;
    return (
      (typeof owner === "function" && hasUnreadablePrivateFields(functionSourceOf(owner))) ||
      hasUnseenPrivates(Object.getPrototypeOf(prototype))
    );
  });
}

function lostProperties(value: object, keys: readonly PropertyKey[], isForDisplay: boolean): string[] {
  if (Array.isArray(value)) {
    const items = keys.indexOf("length");
    return [
      ...keys.slice(items + 1).map(String),
      ...(items < value.length ? ["(holes)"] : []),
      ...(isForDisplay && value.includes(undefined) ? ["(undefined items)"] : []),
    ];
  }
  if (types.isTypedArray(value)) return keys.slice(value.length).map(String);
  if (isForDisplay && types.isSet(value) && value.has(undefined))
    return [...keys.map(String), "(undefined items)"];
  if (types.isMap(value) || types.isSet(value) || types.isDate(value) || types.isArrayBuffer(value))
    return keys.map(String);
  const kept =
    value instanceof Error ? [...Object.keys(value), "name", "message", "stack"] : Object.keys(value);
  const hidden =
    keys.length === Object.keys(value).length ? [] : keys.filter((key) => !kept.includes(key as string));
  const unset = isForDisplay ? [] : Object.entries(value).filter(([, item]) => item === undefined);
  return [
    ...hidden.map(String),
    ...(!isForDisplay && Object.getPrototypeOf(value) === null ? ["(null prototype)"] : []),
    ...unset.map(([name]) => `${name} if undefined`),
    ...(hasInnerContents(value) ? ["(contents)"] : []),
  ];
}

/** Most objects are, and this is quick to tell. */
function isPlainData(value: object, keys: readonly PropertyKey[]): boolean {
  if (privateFieldBrandsOf(value).length > 0) return false;
  const prototype = Object.getPrototypeOf(value);
  if (prototype === Array.prototype && Array.isArray(value))
    return keys.length === value.length + 1 && keys.at(-1) === "length" && !value.includes(undefined);
  if (prototype !== Object.prototype) return false;
  const items = Object.values(value);
  return items.length === keys.length && !items.includes(undefined);
}

/** Iterators, `Headers` and the like keep theirs in no property. */
const hasInnerContents = (value: object): boolean =>
  types.isBoxedPrimitive(value) ||
  value instanceof WeakRef ||
  (Symbol.iterator in value && Object.keys(value).length === 0);

/** Getters, and the fields of an object that `Object.create` has taken. Those of a class are the same for all its instances. */
function inheritedBy(value: object): string[] {
  if (ownClassOf(value) === undefined) return [];
  const prototype: object = Object.getPrototypeOf(value);
  // The `constructor` of iterators is a getter, and no data.
  const members = Object.entries(Object.getOwnPropertyDescriptors(prototype)).filter(
    ([name]) => name !== "constructor",
  );
  const isOfClass = Object.hasOwn(prototype, "constructor");
  return [
    ...members.flatMap(([name, { get, enumerable }]) => (get || (enumerable && !isOfClass) ? name : [])),
    ...inheritedBy(prototype),
  ];
}

interface Position {
  readonly root: string;
  /** The keys that lead from the root to the value, and the objects on that way. */
  readonly keys: (string | number)[];
  readonly around: object[];
  readonly isForDisplay: boolean;
}

const pathOf = ({ root, keys }: Position): string =>
  root + keys.map((key) => (typeof key === "number" ? `[${key}]` : `.${key}`)).join("");

function reviveError({ name, message, ...fields }: Error): Error {
  const error = new (errorNamed(name))(message);
  return Object.assign(error, fields, error.name === name ? {} : { name });
}
