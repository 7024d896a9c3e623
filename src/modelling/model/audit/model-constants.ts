/**
 * Tracks the constants of a model: objects that outlive a step, such as `const NOOP = { op: 0 }`. Code may compare a state
 * with them.
 */

import { isHashConsed } from "../../schema/plain/hash-consing.ts";
import { canonicalTextOf } from "./content.ts";

/** A model with more distinct constants is probably making them as it goes. */
const MAX_CONSTANTS = 1024;

export class ModelConstants {
  readonly #byContent = new Map<string, object>();
  /** For each stored object: `true` if it was stored once, then its content, and `null` if the content has changed. */
  readonly #stored = new WeakMap<object, true | string | null>();
  /** The objects handed out since {@link restore}, with their fields. */
  #lent: (readonly [object, object])[] = [];
  /** The fields that {@link lock} has redefined, and whether code has assigned to one. */
  readonly #locked: (readonly [object, string, PropertyDescriptor])[] = [];
  #isLockHit = false;

  get size(): number {
    return this.#byContent.size;
  }

  /** Notes an object that a step has put into the state. It is a constant if an earlier step stored it, too. */
  noteStored(object: object): void {
    for (const own of nonStateObjectsIn(object)) {
      const was = this.#stored.get(own);
      if (was === undefined) this.#stored.set(own, true);
      if (was === undefined || was === null) continue;
      const is = canonicalTextOf(own);
      this.#stored.set(own, was === true || was === is ? is : null);
      if (was === true) this.add(own);
    }
  }

  add(constant: object): void {
    if (this.#byContent.size < MAX_CONSTANTS) this.#byContent.set(canonicalTextOf(constant), constant);
  }

  /** A constant with this content. Code that gets it may write to it, so {@link restore} has to follow. */
  withContent(content: string): object | undefined {
    const constant = this.#byContent.get(content);
    if (constant === undefined) return undefined;
    return this.#stored.get(constant) === null ? undefined : this.lend(constant, content);
  }

  /** Like {@link withContent}, for a given object of the model: hands it out if it has this content. */
  lend(constant: object, content: string): object | undefined {
    if (canonicalTextOf(constant) !== content) return undefined;
    this.protect(constant);
    return constant;
  }

  /** Lets {@link restore} undo writes to an object. */
  protect(object: object): void {
    for (const own of nonStateObjectsIn(object))
      this.#lent.push([own, Array.isArray(own) ? [...own] : { ...own }]);
  }

  /**
   * Until {@link restore}, ends code that replaces an object within a constant. Unlike the part that it stands in for, the
   * constant would take no copy, so a later write would reach an object that nobody restores.
   */
  lock(constant: object): void {
    const set = (): never => {
      this.#isLockHit = true;
      throw new TypeError("a constant stands in for this part");
    };
    for (const own of nonStateObjectsIn(constant))
      for (const [name, field] of Object.entries(Object.getOwnPropertyDescriptors(own))) {
        const { value, configurable } = field;
        if (typeof value !== "object" || value === null || !configurable) continue;
        this.#locked.push([own, name, field]);
        Object.defineProperty(own, name, { get: () => value, set });
      }
  }

  /** Forgets which constants were handed out, since the code did not get them after all. */
  release(): void {
    this.#lent.length = 0;
  }

  /** Undoes all writes to the constants that were handed out.  @returns whether there were any */
  restore(): boolean {
    if (this.#lent.length === 0) return false;
    const wasLockHit = this.#isLockHit;
    this.#isLockHit = false;
    for (const [own, name, field] of this.#locked.splice(0)) Object.defineProperty(own, name, field);
    const changed = this.#lent.filter(([own, fields]) => !hasFields(own, fields));
    // An object may have been noted again after a write, so its first fields are put back last.
    for (const [own, fields] of changed.toReversed()) {
      if (Array.isArray(own)) own.length = 0;
      Object.assign(own, fields);
    }
    this.#lent = [];
    return wasLockHit || changed.length > 0;
  }
}

function hasFields(own: object, fields: object): boolean {
  const names = Object.keys(own);
  return (
    names.length === Object.keys(fields).length &&
    names.every((name) => own[name as never] === fields[name as never])
  );
}

/** An object and those inside it, without the parts and values of a state. */
export function nonStateObjectsIn(object: object): Set<object> {
  const found = new Set([object]);
  for (const own of found) {
    if ("$path" in own || isHashConsed(own)) found.delete(own);
    else
      for (const inner of Object.values(own))
        if (typeof inner === "object" && inner !== null) found.add(inner);
  }
  return found;
}
