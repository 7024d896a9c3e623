/** Finds the objects and the captured variables that module-level variables lead to. */

import { types } from "node:util";
import { inspectV8Function } from "../../../../../search/explore/calls/own-inspector.ts";
import { Timer } from "../world/clock.ts";
import { functionSourceOf } from "./constant-names.ts";
import { inspectInternalSlots } from "./inspect.ts";
import {
  type CapturedVariableAccessor,
  capturedVariableAccessors,
  closureSiteIn,
  privateFieldReaders,
  readOrUninitialized,
} from "./introspection.ts";
import { boundFunctionPartsOf } from "./notes.ts";
import { PRIVATE_FIELD_PATTERN } from "./object-kinds.ts";

/** A value, and the last variable on the way to it. */
export type ValueWithVariableName<Value = unknown> = readonly [variable: string, value: Value];

/** The bundler imports `module.exports = function` through an object with the prototype of functions. */
const CONTAINERS = new Set([
  null,
  Object.prototype,
  Function.prototype,
  Array.prototype,
  Map.prototype,
  Set.prototype,
]);

/** Its lists have the same order in every process. No code of the modules runs. */
export class ModuleObjectGraphWalk {
  /** Every object and symbol that it has reached, with the indices of the parts that lead there. */
  readonly paths = new Map<unknown, string>();
  /** The objects that it has looked into. */
  readonly entered: ValueWithVariableName<object>[] = [];
  /** The others: proxies, and the functions and instances of code without insertions. See {@link partsOfOpaqueObject}. */
  readonly closed: object[] = [];
  /** The variables that closures have captured, such as those of a CommonJS file in a bundle. */
  readonly captured: CapturedVariableAccessor[] = [];
  readonly #file: string;

  /**
   * @param only.file if given, only the functions and classes of this file are looked into, and their instances
   * @param only.skips tells what it neither lists nor looks into. Node's own keys are then left out too
   */
  constructor(
    roots: readonly ValueWithVariableName[],
    only: { readonly file?: string; readonly skips?: (value: unknown) => boolean } = {},
  ) {
    const { file, skips } = only;
    this.#file = file === undefined ? "" : `${file}:`;
    const queue = roots.map((held, index) => ({ held, from: "", index }));
    for (const { held, from, index } of queue) {
      const [variable, value] = held;
      if ((Object(value) !== value && typeof value !== "symbol") || this.paths.has(value)) continue;
      if (skips?.(value)) continue;
      const path = `${from}.${index}`;
      this.paths.set(value, path);
      if (typeof value === "symbol") continue;
      if (!this.#enters(value as object)) {
        this.closed.push(value as object);
        continue;
      }
      this.entered.push([variable, value as object]);
      const parts = (skips ? partsWithoutNodeKeys : visiblePartsOf)(value as object).map(
        (part): ValueWithVariableName => [variable, part],
      );
      for (const accessor of capturedVariablesOf(value as object)) {
        this.captured.push(accessor);
        parts.push(readCapturedNameAndValue(accessor));
      }
      for (const [index, held] of parts.entries()) queue.push({ held, from: path, index });
    }
  }

  #enters(object: object): boolean {
    if (types.isProxy(object)) return false;
    if (types.isModuleNamespaceObject(object)) return this.#file === "";
    const isOurs = (code: object): boolean =>
      closureSiteIn(functionSourceOf(code))?.id.startsWith(this.#file) ?? false;
    if (typeof object === "function") return boundFunctionPartsOf(object) !== undefined || isOurs(object);
    const prototype = Object.getPrototypeOf(object);
    // Node puts a proxy there while the exports of a file in a cycle are unfinished.
    return CONTAINERS.has(prototype) || types.isProxy(prototype) || classesOf(object).some(isOurs);
  }
}

/** The name of the variable is in the source of its accessor. */
export const readCapturedNameAndValue = ([read]: CapturedVariableAccessor): ValueWithVariableName => [
  functionSourceOf(read).replace("()=>", ""),
  readOrUninitialized(read),
];

/** Stands for the value of a property that has a getter. */
export const GETTER_PLACEHOLDER = Symbol("computed");

/** The keys and values of an object's properties, its entries, and its private fields. */
export function objectContentsOf(object: object): unknown[] {
  const contents: unknown[] = [];
  const propertyAt = propertiesOf(object);
  for (const key of Reflect.ownKeys(object)) {
    const property = propertyAt(key);
    contents.push(key, "value" in property ? property.value : GETTER_PLACEHOLDER);
  }
  if (types.isMap(object)) Map.prototype.forEach.call(object, (value, key) => contents.push(key, value));
  if (types.isSet(object)) Set.prototype.forEach.call(object, (value) => contents.push(value));
  for (const owner of typeof object === "function" ? [object] : classesOf(object))
    contents.push(...privateFieldReaders(owner, object).map(readOrUninitialized));
  return contents;
}

/** In a cycle, a module can export what has not been initialized. */
function propertiesOf(object: object): (key: PropertyKey) => PropertyDescriptor {
  return types.isModuleNamespaceObject(object)
    ? (key) => ({ value: readOrUninitialized(() => Reflect.get(object, key)) })
    : (key) => Reflect.getOwnPropertyDescriptor(object, key)!;
}

/** Its contents, accessors and prototype, and the parts of a bound function. */
export function visiblePartsOf(object: object): unknown[] {
  const propertyAt = propertiesOf(object);
  const accessors = Reflect.ownKeys(object).flatMap((key) => {
    const { get, set } = propertyAt(key);
    return [get, set];
  });
  return [
    ...objectContentsOf(object),
    ...accessors,
    ...(boundFunctionPartsOf(object) ?? []),
    Object.getPrototypeOf(object),
  ];
}

/** The instances of Node's classes share symbols as keys, which nothing exports. */
function partsWithoutNodeKeys(object: object): unknown[] {
  const isOurs = classesOf(object).every((owner) => closureSiteIn(functionSourceOf(owner)) !== undefined);
  const keys = isOurs ? 0 : Reflect.ownKeys(object).length;
  return visiblePartsOf(object).filter((_, i) => i % 2 === 1 || i >= 2 * keys);
}

/** What an object holds that a walk has not looked into. A timer would lead to a node. */
export function partsOfOpaqueObject(object: object): unknown[] {
  if (types.isProxy(object)) return inspectInternalSlots(object);
  if (ArrayBuffer.isView(object) || Object.getPrototypeOf(object) === Timer.prototype) return [];
  const hasSlots = types.isPromise(object) || Object.getPrototypeOf(object) === WeakRef.prototype;
  const needsInspector =
    hasSlots || classesOf(object).some((owner) => PRIVATE_FIELD_PATTERN.test(functionSourceOf(owner)));
  // The last scope is that of a whole file.
  const scopes = typeof object === "function" ? inspectV8Function(object).scopes.slice(0, -1) : [];
  return [
    ...(needsInspector ? inspectInternalSlots(object) : []),
    ...scopes.flatMap(Object.values),
    // These come last: promises have more properties while Node tracks asynchronous work.
    ...partsWithoutNodeKeys(object),
  ];
}

export function capturedVariablesOf(object: object): readonly CapturedVariableAccessor[] {
  const hasCaptures = typeof object === "function" && closureSiteIn(functionSourceOf(object))?.hasCaptures;
  return (hasCaptures && capturedVariableAccessors(object)) || [];
}

/** The constructors in its chain of prototypes, which begins with itself if it is a prototype. */
function classesOf(object: object): object[] {
  const classes: object[] = [];
  for (let link = object; !CONTAINERS.has(link) && !types.isProxy(link); link = Object.getPrototypeOf(link)) {
    const owner = Reflect.getOwnPropertyDescriptor(link, "constructor")?.value;
    if (typeof owner === "function") classes.push(owner);
  }
  return classes;
}
