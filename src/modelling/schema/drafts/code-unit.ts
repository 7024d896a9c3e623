/**
 * A compilation unit for generated code: it binds constants by name and emits each definition once. Accessors are
 * generated because constants in the source (word indices, masks, ranges) make them as fast as hand-written bit
 * twiddling. Everything that is not hot stays ordinary code.
 *
 * Generated code may use these names:
 * - `w`: the words of the current state
 * - `read`, `wrote`, `added`: the bits accessed so far, if the unit tracks accesses
 * - `watcher`, `watchedReads`, `watchedWrites`: the unit's watcher and its masks, if it has one
 * - `checks`: the checks that are switched on; `replaced`: the parts that were assigned whole
 * - `bitCount(mask)`; `join(path, field)`, which names a field; `hide` and `seal`, which complete drafts
 * - functions that throw: `refuse(type, value, path)`, `overflow(path, capacity)`, `missing(path, type, value)`,
 *   `unmatched(path)`, `readonly()` and `choosing()`
 */

import type { AccessWatcher } from "./access-watcher.ts";
import { recordPendingError } from "./alarm.ts";
import { defineHiddenProperty, sealCollectionDraft } from "./collection.ts";
import { CapacityExceeded, joinFieldPath, OutOfRange } from "./errors.ts";
import { type ArrayElementReplacer, GuardedDraftArray, GuardedDraftArrays } from "./guarded-arrays.ts";
import { bitCount } from "./layout.ts";
import { UnpackedArrays } from "./open-arrays.ts";
import { type AccessPatterns, noAccessPatterns, ReplacedPartTracker } from "./replaced-parts.ts";

/** Bit masks in which accessors record their accesses. The owner may clear them at any time. */
export interface AccessMasks {
  /** Bits read. */
  readonly read: Int32Array;
  /** If present, it is called before each read with the word and its bits, and `read` is not updated. It may throw. */
  readonly look?: (word: number, mask: number) => void;
  /** Bits written, even if unchanged. If this is absent, accessors refuse writes. */
  readonly written?: {
    readonly wrote: Int32Array;
    /** Bits set by adding to a set. Such additions commute with each other. */
    readonly added: Int32Array;
  };
}

/** Returns source that records an access to the bits `mask` of word `word`. */
export type AccessTrackingSource = (word: string, mask: string) => string;

/** What a unit needs of a scalar type to generate its encoder; `Scalar` documents the members. */
export interface Encodable<V> {
  readonly domain: string;
  encode(value: V, path: string): number;
  encoderSource(unit: GeneratedCodeUnit): string;
}

/** The sources of a method that writes. */
interface Write {
  readonly prepare?: string;
  /** Records the bits that are written. */
  readonly note: (note: AccessTrackingSource) => string;
  readonly write: string;
  /**
   * By default the bits are overwritten. `added` sets the bit of an element, `inserted` and `removed` change a sorted
   * set by one, and `updated` depends on the old value in any other way.
   */
  readonly kind?: "wrote" | "added" | "inserted" | "removed" | "updated";
}

/** Up to this many words, comparing two states is as cheap as marking writes. */
const MAX_NARROW_WORDS = 5;

export class GeneratedCodeUnit {
  /** Costly checks that can be switched off. `names` checks the fields of messages, and the parameters of tests. */
  readonly checks = { names: true };
  /** Tracks the parts that bodies replace whole. */
  readonly replaced: ReplacedPartTracker;
  readonly #length: number;
  readonly #notes: AccessMasks | undefined;
  readonly watcher: AccessWatcher | undefined;
  /** Whether bodies get arrays of values as ordinary arrays, so that they can be indexed fast. */
  readonly opensArrays: boolean;
  /** The open arrays. The code that takes steps must close them after each body. */
  readonly opened = new UnpackedArrays();
  /** Whether every write sets `dirty.is`, so that a wide state which nobody wrote to need not be compared. */
  readonly marksWrites: boolean;
  /** Whether a replaced record can still be read. That costs a test in each accessor. */
  readonly keepsOldValues: boolean;
  readonly #accessPatterns: AccessPatterns;
  /** Whether arrays of drafts have setters. */
  readonly #hasSetters: boolean;
  readonly #constants = new Map<unknown, string>();
  readonly #definitions = new Map<object | string, string>();
  readonly #source: string[] = [];
  readonly #guarded: GuardedDraftArrays;
  #fresh = 0;

  /**
   * @param accessPatterns what is known of bodies; whether they index arrays is noted there
   * @param canOpen whether arrays are closed after each body or property, and left with each state; not where it is noted what is
   * written
   */
  constructor(
    words: Int32Array,
    tracking?: AccessMasks | AccessWatcher,
    accessPatterns: AccessPatterns = noAccessPatterns(),
    canOpen = false,
  ) {
    const [notes, watcher] = tracking && "setAt" in tracking ? [undefined, tracking] : [tracking, undefined];
    this.watcher = watcher;
    this.#length = words.length;
    this.#notes = notes;
    this.#accessPatterns = accessPatterns;
    this.replaced = new ReplacedPartTracker(accessPatterns);
    this.#guarded = new GuardedDraftArrays(this.replaced);
    const { replacesRecords, keepsReplaced, assignsElements } = accessPatterns;
    this.#hasSetters = assignsElements;
    this.keepsOldValues = !this.onlyLooks && (replacesRecords || keepsReplaced || assignsElements);
    this.opensArrays =
      canOpen &&
      watcher === undefined &&
      accessPatterns[notes === undefined ? "indexesArrays" : "readsElements"];
    this.marksWrites = notes === undefined && words.length > MAX_NARROW_WORDS;
    this.#constants
      .set(words, "w")
      .set({ is: 1 }, "dirty")
      .set(this.checks, "checks")
      .set(this.replaced, "replaced")
      .set(this.opened, "opened");
    if (watcher)
      this.#constants
        .set(watcher, "watcher")
        .set(watcher.reads, "watchedReads")
        .set(watcher.writes, "watchedWrites");
    if (notes) this.#constants.set(notes.read, "read");
    if (notes?.look) this.#constants.set(notes.look, "look");
    if (notes?.written) this.#constants.set(notes.written.wrote, "wrote").set(notes.written.added, "added");
    // A bundler may rename functions, so the keys give the names.
    const known = {
      hide: defineHiddenProperty,
      seal: sealCollectionDraft,
      bitCount,
      refuse,
      overflow: throwCapacityExceeded,
      missing: throwMessageNotInFlight,
      unmatched: throwNotMatchableByFields,
      readonly,
      choosing: throwWriteWhileChoosing,
      join: joinFieldPath,
    };
    for (const [name, value] of Object.entries(known)) this.#constants.set(value, name);
  }

  /** A variable name that nothing else in the unit uses. */
  fresh(hint: string): string {
    return `${hint.replaceAll(/\W/g, "_")}_${this.#fresh++}`;
  }

  /** The name by which generated code reaches `value`. */
  bind(value: object, hint: string): string {
    const known = this.#constants.get(value);
    if (known !== undefined) return known;
    const name = `${hint}$${this.#constants.size}`;
    this.#constants.set(value, name);
    return name;
  }

  /** Adds a definition once per `key` and returns its name. */
  define(key: object | string, hint: string, source: (name: string) => string): string {
    const known = this.#definitions.get(key);
    if (known !== undefined) return known;
    const name = `${hint.replaceAll(/\W/g, "_")}$$${this.#definitions.size}`;
    this.#definitions.set(key, name);
    const text = source(name);
    this.#source.push(text);
    return name;
  }

  /** The name of a function `(value)` that gives a value's code, −1 outside the domain. */
  encoder<V>(type: Encodable<V>): string {
    return this.define(type, "encode", (name) => `function ${name}(value) { ${type.encoderSource(this)} }`);
  }

  /** Statements that declare `code` as that of `value`, or refuse it at `path`; both are sources. */
  encode<V>(type: Encodable<V>, code: string, value: string, path: string): string {
    const outside = `if (${code} < 0) refuse(${this.bind(type, "type")}, ${value}, ${path});`;
    return `const ${code} = ${this.encoder(type)}(${value}); ${outside}`;
  }

  /** Source that records a read of the bits `mask` of word `word`, if reads are tracked. */
  readonly touch: AccessTrackingSource = (word, mask) => {
    if (this.watcher) return watching("watchedReads", "look")(word, mask);
    if (this.#notes?.look) return `look(${word}, ${mask});`;
    return this.#notes ? `read[${word}] |= ${mask};` : "";
  };

  /** The same for a read of what the bits were before the body replaced them. */
  readonly touchOld: AccessTrackingSource = (word, mask) =>
    this.watcher ? `watcher.lookAtOld(${word}, ${mask});` : this.touch(word, mask);

  /**
   * The statements of a method that writes; in a read-only unit, they throw. `prepare` declares what `note` and `write`
   * need, and `note` is emitted only if writes are tracked.
   */
  writes({ prepare = "", note, write, kind = "wrote" }: Write): string {
    if (this.watcher) {
      const overwrite = watching("watchedWrites", "overwrite");
      // A body asks for an element before it removes it.
      const others = {
        inserted: watching("watchedWrites", "insert"),
        removed: () => "",
        updated: this.touch,
      };
      return `${prepare} ${note({ wrote: overwrite, added: overwrite, ...others }[kind])} ${this.markWrite} ${write}`;
    }
    if (this.#notes === undefined) return `${prepare} ${this.markWrite} ${write}`;
    if (this.onlyLooks) return "readonly();";
    const notes = kind === "added" ? kind : "wrote";
    return `${prepare} ${note((word, mask) => `${notes}[${word}] |= ${mask};`)} ${write}`;
  }

  /** Whether accessors refuse writes. */
  get onlyLooks(): boolean {
    return this.#notes !== undefined && this.#notes.written === undefined;
  }

  /** Source that marks the current state as written to. */
  get markWrite(): string {
    return this.marksWrites ? "dirty.is = 1;" : "";
  }

  /** Source that runs where an element of an array of values is read or written by its index. */
  get noteIndexing(): string {
    // A watched unit opens no arrays, so compiling it again would gain nothing.
    if (this.watcher) return "";
    const pattern = this.#notes ? "readsElements" : "indexesArrays";
    return `${this.bind(this.#accessPatterns, "accessPatterns")}.${pattern} = true;`;
  }

  /** Source that packs what a body changed in the arrays it was given. */
  get closing(): string {
    return this.opensArrays ? "if (opened.count > 0) opened.close();" : "";
  }

  /** Wraps the source of a direct write to the state's words, which may overlap arrays that a body has open. */
  beside(write: string): string {
    return this.opensArrays ? `opened.beside(() => { ${write} });` : write;
  }

  /** Source that throws if a `where` or `chosen` function wrote: `w` must still equal the words named `before`. */
  unwritten(before: string): string {
    return `${this.closing} if (${this.differsFrom(before)}) choosing();`;
  }

  /** Source of a test whether `w` differs from the words named `before`, from which it was copied. */
  differsFrom(before: string): string {
    const differs = Array.from({ length: this.#length }, (_, i) => `w[${i}] !== ${before}[${i}]`).join(
      " || ",
    );
    if (!this.marksWrites) return differs;
    return `dirty.is === 1 && ${this.shared("differs", `if (${differs}) return true; dirty.is = 0; return false;`)}`;
  }

  /** Source of a call to a function with these statements. The unit defines that function only once. */
  shared(hint: string, statements: string): string {
    return `${this.define(statements, hint, (name) => `function ${name}() { ${statements} }`)}()`;
  }

  /** Source that follows each call of a body whose answer is in `given`. It guards the arrays of the accessors made so far. */
  get afterBody(): string {
    const close = this.opensArrays ? "opened.count === 0 || opened.close()," : "";
    if (!this.#constants.has(this.guard) || this.#hasSetters) return close;
    return `${close} given === false || ${this.bind(this.#guarded, "guarded")}.afterStep(),`;
  }

  /** Makes sure that an assignment to an element of an array of drafts is noticed. */
  readonly guard = (path: string, array: unknown[], replace?: ArrayElementReplacer): readonly unknown[] => {
    // With `look`, a body runs here, and could catch the error of a frozen array.
    if (this.onlyLooks) return this.#notes?.look ? interruptOnWrite(array, readonly) : Object.freeze(array);
    const guarded = new GuardedDraftArray(this.#guarded, path, array, replace);
    if (this.#hasSetters) guarded.addSetters();
    else this.#guarded.watch(guarded);
    return array;
  };

  /** @throws Unforeseen if a guarded array has changed; TypeError if a property was added to an open array */
  readonly checkGuarded = (): void => {
    this.opened.check();
    this.#guarded.check();
  };

  /** Evaluates `expression` with all definitions in scope. */
  evaluate<T>(expression: string): T {
    const source = `"use strict";\n${this.#source.join("\n")}\nreturn ${expression};`;
    return new Function(...this.#constants.values(), source)(...this.#constants.keys()) as T;
  }
}

const watching =
  (masks: string, method: keyof AccessWatcher): AccessTrackingSource =>
  (word, mask) =>
    `if ((${masks}[${word}] & (${mask})) !== 0) watcher.${method}(${word}, ${mask});`;

/** Gives the elements of `array` setters that interrupt the body. */
function interruptOnWrite(array: unknown[], interrupt: () => void): readonly unknown[] {
  for (const [i, part] of array.entries()) {
    Object.defineProperty(array, i, {
      get: () => part,
      set: interrupt,
      enumerable: true,
    });
  }
  return Object.preventExtensions(array);
}

function refuse(type: Encodable<unknown>, value: unknown, path: string): never {
  type.encode(value, path);
  throw new OutOfRange(path, value, type.domain);
}

export function throwCapacityExceeded(path: string, capacity: number): never {
  throw new CapacityExceeded(path, "one more element", `its capacity of ${capacity}; give it a larger one`);
}

export function throwMessageNotInFlight<V>(path: string, type: { print(value: V): string }, value: V): never {
  throw recordPendingError(new TypeError(`${path}: no copy of ${type.print(value)} is in flight`));
}

export function throwNotMatchableByFields(path: string): never {
  throw recordPendingError(
    new TypeError(`${path}: only records and messages can be matched by their fields`),
  );
}

/** @throws TypeError since a function that chooses parameters wrote to the state */
export function throwWriteWhileChoosing(): never {
  throw recordPendingError(new TypeError("`where` and `chosen` only look: write to the state in the body"));
}

function readonly(): never {
  throw recordPendingError(new TypeError("a property only looks: write to the state in actions"));
}
