/** Keeps notes of what built-in objects hide: the parts of bound functions, the entries of weak maps and sets, and new names of functions. */

import { getOrCreate } from "../../../../../base/get-or-create.ts";
import { proxyBuiltInClass } from "../world/world.ts";
import { bindOnceListeners } from "./once-listeners.ts";

type Weak = WeakMap<object, unknown> | WeakSet<object>;

const { set } = WeakMap.prototype;
/** A weak map of which no notes are kept. */
export const untrackedWeakMap = <Value>(): WeakMap<object, Value> =>
  Object.assign(new WeakMap<object, Value>(), { set });

const boundParts = untrackedWeakMap<readonly unknown[]>();
const weakHolders = untrackedWeakMap<Set<Weak>>();
const weakNumbers = untrackedWeakMap<number>();
const lastingKeys = untrackedWeakMap<Set<object>>();
const renamed = untrackedWeakMap<true>();
let isLasting = (_key: object): boolean => false;

/** The target, `this` and the arguments of a bound function. */
export const boundFunctionPartsOf = (bound: object): readonly unknown[] | undefined => boundParts.get(bound);

/** The weak maps and sets that have had an object as a key. Compilers keep private fields there for older targets. */
export const weakCollectionsWithKey = (key: object): Iterable<Weak> => weakHolders.get(key) ?? [];

/** The keys of a weak map or set that code can reach without the node's graph, such as classes. */
export const longLivedWeakKeysOf = (weak: object): Iterable<object> => lastingKeys.get(weak) ?? [];

export function setLongLivedKeyPredicate(test: typeof isLasting): void {
  isLasting = test;
}

/** Whether a node has defined the `name` or `length` of a function anew. */
export const isFunctionRenamed = (code: object): boolean => renamed.has(code);

/** Numbers the weak maps and sets that modules have made while they loaded, in that order. */
export const weakCollectionIdOf = (weak: object): number | undefined => weakNumbers.get(weak);

export function trackBoundFunctions(): void {
  const { bind } = Function.prototype;
  Function.prototype.bind = function (...parts: [unknown, ...unknown[]]) {
    const bound = Reflect.apply(bind, this, parts);
    boundParts.set(bound, [this, ...parts]);
    return bound;
  };
}

/** @returns what to call once the modules have loaded */
export function trackHiddenReferences(): () => void {
  trackBoundFunctions();
  bindOnceListeners();
  for (const method of ["set", "getOrInsert", "getOrInsertComputed"]) noteKeys(WeakMap.prototype, method);
  noteKeys(WeakSet.prototype, "add");
  let count = 0;
  let isLoading = true;
  for (const original of [WeakMap, WeakSet]) {
    proxyBuiltInClass(original, {
      construct(target, given, newTarget) {
        const weak = Reflect.construct(target, given, newTarget);
        if (isLoading) weakNumbers.set(weak, count++);
        return weak;
      },
    });
  }
  return () => {
    isLoading = false;
    noteNames(Object);
    noteNames(Reflect);
  };
}

function noteNames(owner: typeof Object | typeof Reflect): void {
  const { defineProperty } = owner;
  Reflect.set(owner, "defineProperty", (target: object, key: PropertyKey, property: PropertyDescriptor) => {
    if (typeof target === "function" && (key === "name" || key === "length")) renamed.set(target, true);
    return defineProperty(target, key, property);
  });
}

function noteKeys(prototype: object, method: string): void {
  const original = Reflect.get(prototype, method);
  Reflect.set(prototype, method, function (this: Weak, key: object, value: unknown) {
    const result = original.call(this, key, value);
    // A lasting key would lead to the weak maps of earlier nodes.
    if (isLasting(key) && !weakNumbers.has(this)) getOrCreate(lastingKeys, this, () => new Set()).add(key);
    else getOrCreate(weakHolders, key, () => new Set()).add(this);
    return result;
  });
}
