/** Objects with named fields: those of a model's own, and the immutable records of the state. */

import { equals } from "../logic/formulas.ts";
import type { Substitution } from "../logic/quantifiers.ts";
import { literal, type Term, TRUE } from "../logic/term.ts";
import { type Birth, birth, hazard, pathSince, refuse } from "./execution.ts";
import { Cell, Journal } from "./journal.ts";
import { contentsOf, firstOf, merge, replaced, Thing, type Value } from "./value.ts";

/** An object or an array. A merge copies it, so from then on neither the copy nor the original may change. */
export abstract class Compound extends Thing {
  /** Whether it comes from the state, where equal values are one object. */
  readonly isStored: boolean;
  protected readonly birth: Birth = birth();
  #isCopied = false;

  constructor(isStored: boolean) {
    super();
    this.isStored = isStored;
  }

  /** Forbids changes to it and to `others`. */
  frozen(...others: readonly Compound[]): this {
    for (const one of [this, ...others]) one.#isCopied = true;
    return this;
  }

  protected requireMutable(): void {
    if (this.isStored) hazard("throws", TRUE, "a value from the state cannot be changed in place");
    else if (this.#isCopied)
      refuse(
        `a proof cannot change ${this.noun} that was chosen by a condition, or is a constant: make a changed copy`,
      );
  }
}

export class Fields extends Compound {
  readonly noun = "an object";
  readonly #cells: Map<string, Cell>;

  constructor(entries: Iterable<readonly [string, Value]>, isStored = false) {
    super(isStored);
    // An object orders its keys in its own way.
    const ordered = Object.entries(Object.fromEntries(entries));
    this.#cells = new Map(ordered.map(([name, value]) => [name, new Cell(value, this.birth)]));
  }

  static of(fields: { readonly [name: string]: Value }): Fields {
    return new Fields(Object.entries(fields));
  }

  get names(): string[] {
    return [...this.#cells.keys()];
  }

  override get kind(): string {
    return JSON.stringify(this.names);
  }

  get(name: string): Value {
    return this.#cells.get(name)?.value;
  }

  override entries(): [string, Value][] {
    return [...this.#cells].map(([name, { value }]) => [name, value]);
  }

  override merged(condition: Term, other: this): Fields {
    const entries = this.entries().map(
      ([name, value]) => [name, merge(condition, value, other.get(name))] as const,
    );
    return new Fields(entries, this.isStored && other.isStored).frozen(this, other);
  }

  override replaced(replace: Substitution): Fields {
    return this.#mapped((value) => replaced(value, replace)).frozen(this);
  }

  override contents(): Fields {
    return this.isStored ? this : this.#mapped(contentsOf);
  }

  #mapped(change: (value: Value) => Value): Fields {
    const entries = this.entries().map(([name, value]) => [name, change(value)] as const);
    return new Fields(entries, this.isStored);
  }

  override read(key: Term): Value {
    if (key.literal !== undefined) return this.get(String(key.literal));
    const choices = this.entries().flatMap(([name, value]) => {
      const own = key.sort === "Int" && String(Number(name)) === name ? literal(Number(name)) : literal(name);
      return own.sort === key.sort ? [{ when: equals(key, own), value }] : [];
    });
    if (key.sort === "Bool") return super.read(key);
    return firstOf([...choices, { when: TRUE, value: undefined }]);
  }

  override write(key: Term, value: Value): void {
    this.requireMutable();
    const cell = this.#cells.get(String(key.literal));
    const isCertain = pathSince(this.birth) === TRUE && Journal.around(this.birth) === undefined;
    if (key.literal === undefined || (cell === undefined && !isCertain))
      refuse(
        "a proof cannot use an object as a table with computed keys: use an array with filter, some or every",
      );
    if (cell === undefined) this.#cells.set(String(key.literal), new Cell(value, this.birth));
    else cell.assign(value);
  }
}
