/**
 * Handles bodies that assign to an array of drafts, as in `s.servers[0] = s.servers[1]`. Reading a frozen array is
 * slow, and reading one with setters is slower. These arrays are therefore ordinary. The sensors of a model file divert
 * assignments from them, and they are checked for other changes after every step.
 */

import { defineHiddenProperty } from "./collection.ts";
import { type ReplacedPartTracker, Unforeseen } from "./replaced-parts.ts";

const GUARD = Symbol("guard");

/** Replaces the element at an index of the array. It is generated, and ends with a call of {@link GuardedDraftArray.install}. */
export type ArrayElementReplacer = (guarded: GuardedDraftArray, at: number, value: unknown) => void;

export const guardedDraftArrayOf = (array: unknown): GuardedDraftArray | undefined =>
  (array as { [GUARD]?: GuardedDraftArray })[GUARD];

/**
 * The sensors of a model file assign an element of what this returns, in place of `target`. After the step it would be too late:
 * the array would have held the body's own object, which may be a constant, and a write to the row would have changed it.
 */
export function elementAssignmentTarget<T>(target: T): T {
  latestTarget = Array.isArray(target) ? guardedDraftArrayOf(target) : undefined;
  return (latestTarget?.assigner ?? target) as T;
}

/** Set by {@link elementAssignmentTarget}. Sensors read it before they evaluate the index, which may hold another assignment. */
let latestTarget: GuardedDraftArray | undefined;

export const latestAssignmentTarget = (): GuardedDraftArray | undefined => latestTarget;

/** The key that sensors assign in place of `index`. V8 calls a setter with a name many times faster than one with a number. */
export function elementAssignmentKey<K>(target: GuardedDraftArray | undefined, index: K): K | string {
  return target !== undefined && typeof index === "number" ? (target.setterNames[index] ?? index) : index;
}

export class GuardedDraftArray {
  readonly path: string;
  readonly array: unknown[];
  /** The drafts that the array must hold. */
  readonly parts: unknown[];
  /** Stands for the array on the left of an assignment. */
  readonly assigner: object;
  /** For each element, the name of its setter in {@link assigner}. */
  readonly setterNames: readonly string[];
  /** Whether a body has replaced the whole array. */
  isRetired = false;
  readonly #all: GuardedDraftArrays;
  readonly #replace: ArrayElementReplacer | undefined;
  #hasSetters = false;

  /** @param replace without it, a body that assigns an element runs again on plain data */
  constructor(
    all: GuardedDraftArrays,
    path: string,
    array: unknown[],
    replace: ArrayElementReplacer | undefined,
  ) {
    this.path = path;
    this.array = array;
    this.parts = [...array];
    this.#all = all;
    this.#replace = replace;
    this.setterNames = this.parts.map((_, at) => `element ${at}`);
    const otherKeys = new Proxy(array, { set: (_, key, value) => this.#assign(Number(key), value) });
    this.assigner = Object.create(otherKeys);
    for (const [at, name] of this.setterNames.entries())
      Object.defineProperty(this.assigner, name, {
        get: () => array[at],
        set: (value) => this.#assign(at, value),
      });
    Object.defineProperty(array, GUARD, { value: this });
  }

  /** Gives the elements setters, for code without sensors. */
  addSetters(): void {
    this.#hasSetters = true;
    for (const at of this.parts.keys()) {
      const set = (value: unknown): void => {
        this.#all.replaced.note("assignsElements");
        this.#assign(at, value);
      };
      Object.defineProperty(this.array, at, { get: () => this.parts[at], set, enumerable: true });
    }
    Object.preventExtensions(this.array);
  }

  #assign(at: number, value: unknown): true {
    const { replaced } = this.#all;
    const isRow = this.parts[at] !== undefined && this.parts[at] === this.array[at];
    if (this.#replace === undefined || !isRow) return replaced.interrupt("assignsElements");
    if (this.isRetired) replaced.interrupt("keepsReplaced");
    this.#replace(this, at, value);
    return true;
  }

  /** Puts the draft of a replaced element in its place. */
  install(at: number, draft: unknown): void {
    this.parts[at] = draft;
    if (!this.#hasSetters) this.array[at] = draft;
    this.#all.noteInstalled();
  }
}

export class GuardedDraftArrays {
  readonly replaced: ReplacedPartTracker;
  /** An unrolled {@link check} for the hot loop. It must follow every step, because a second swap would undo the first. */
  afterStep: () => void = () => {};
  readonly #watched: GuardedDraftArray[] = [];
  /** Whether each array still has its first drafts, which {@link afterStep} then takes as constants. */
  #hasFirstDrafts = true;

  constructor(replaced: ReplacedPartTracker) {
    this.replaced = replaced;
  }

  /** Checks an array without setters from now on. */
  watch(guarded: GuardedDraftArray): void {
    for (const method of ["fill", "splice"])
      defineHiddenProperty(guarded.array, method, () => this.replaced.interrupt("assignsElements"));
    this.#watched.push(guarded);
    this.#compileLater();
  }

  noteInstalled(): void {
    if (!this.#hasFirstDrafts) return;
    this.#hasFirstDrafts = false;
    this.#compileLater();
  }

  /** @throws Unforeseen if an array has changed, after restoring it */
  check(): void {
    for (const { path, array, parts } of this.#watched) {
      if (array.length === parts.length && parts.every((part, i) => part === array[i])) continue;
      Object.assign(array, parts, { length: parts.length });
      throw new Unforeseen("assignsElements", `${path}: an element was assigned`);
    }
  }

  #compileLater(): void {
    this.afterStep = () => {
      this.afterStep = this.#compile();
      this.check();
    };
  }

  #compile(): () => void {
    const constants = this.#watched.map(
      ({ parts }, k) =>
        `const a${k} = all[${k}].array, p${k} = all[${k}].parts, [${parts.map((_, i) => `p${k}_${i}`)}] = p${k};`,
    );
    const expected = (k: number, i: number): string => (this.#hasFirstDrafts ? `p${k}_${i}` : `p${k}[${i}]`);
    const moved = this.#watched.flatMap(({ parts }, k) =>
      parts.map((_, i) => `a${k}[${i}] !== ${expected(k, i)}`),
    );
    const source = `${constants.join("\n")} return () => { if (${moved.join(" || ") || "false"}) guarded.check(); };`;
    return new Function("all", "guarded", source)(this.#watched, this);
  }
}
