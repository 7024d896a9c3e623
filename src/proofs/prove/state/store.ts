/** A symbolic state. Each *leaf* of the state's type is a function from indices to terms, and a write changes it at some of them. */

import { entry } from "../../../base/entry.ts";
import { allEqual, and, given, ite, or } from "../logic/formulas.ts";
import { type Substitution, substitution } from "../logic/quantifiers.ts";
import { FALSE, type Term, TRUE } from "../logic/term.ts";
import { along, type CodeLocation, execution, refuse, where } from "../values/execution.ts";
import { Cell, type Holdable, Journal, type StateTable } from "../values/journal.ts";
import type { Tuple } from "./scalars.ts";

export interface Leaf {
  /** Variables for the indices of the arrays around it, and for a set also for the terms of an element. */
  readonly keys: Tuple;
  /** Whether it is a set or a bag, and so false or 0 at all but a few keys. */
  readonly isSet?: boolean;
  /** Whether it only counts how often a part was replaced, which no real state shows. */
  readonly isGeneration?: boolean;
  /** Its terms in a fresh state. */
  initial(): Tuple;
}

/** The variables that have the terms of a leaf at some keys during a loop. */
interface Held {
  readonly leaf: Leaf;
  readonly keys: Tuple;
  readonly cells: readonly Cell[];
}

export class Store {
  isWritable = false;
  readonly #start: (leaf: Leaf) => Tuple;
  readonly #changed: Map<Leaf, Tuple>;
  readonly #used = new Set<Leaf>();
  readonly #tables = new Map<Leaf, StateTable>();
  #held: readonly Held[] = [];
  /** What was added to each set, anywhere. */
  readonly added: Map<Leaf, readonly Tuple[]>;
  /** For each leaf that this copy has written: on which paths, and the last code that does. */
  readonly written = new Map<Leaf, { readonly when: Term; readonly place: CodeLocation }>();

  /** @param start gives the terms of a leaf that was not written */
  constructor(start: (leaf: Leaf) => Tuple, from?: Store) {
    this.#start = start;
    this.#changed = new Map(from ? from.#changed : []);
    this.added = new Map(from?.added);
  }

  copy(): Store {
    return new Store(this.#start, this);
  }

  /** The terms of a leaf, in which its keys are free. The array stays the same until the leaf is written. */
  terms(leaf: Leaf): Tuple {
    this.#used.add(leaf);
    // The terms are kept, so they must be right on every path, and not only on the one that asks first.
    if (!this.#changed.has(leaf))
      this.#changed.set(
        leaf,
        along(TRUE, () => this.#start(leaf)),
      );
    return this.#changed.get(leaf)!;
  }

  /** Whether `other` has the same terms in all leaves that were used of this state. */
  agreesWith(other: Store): boolean {
    return [...this.#used].every((leaf) =>
      this.terms(leaf).every((term, i) => term === other.terms(leaf)[i]),
    );
  }

  /** Rewrites the terms of all leaves that were used. */
  simplify(rewrite: Substitution): void {
    for (const [leaf, terms] of this.#changed) this.#changed.set(leaf, terms.map(rewrite));
  }

  read(leaf: Leaf, keys: Tuple): Tuple {
    const held = this.#held.filter((one) => one.leaf === leaf);
    if (!held.some((one) => allEqual(one.keys, keys) === TRUE))
      Journal.current?.reads.push({ target: leaf, keys: leaf.keys, at: allEqual(keys, leaf.keys) });
    return held.reduce(
      (terms, one) =>
        terms.map((term, i) =>
          ite(given(allEqual(one.keys, keys), execution.path), one.cells[i]!.value as Term, term),
        ),
      this.terms(leaf).map(substitution(leaf.keys, keys)),
    );
  }

  /** Writes wherever the keys begin with `keys`. */
  write(leaf: Leaf, keys: Tuple, values: Tuple): void {
    const held = this.#held.filter((one) => one.leaf === leaf);
    for (const one of held)
      where(
        allEqual(keys, one.keys),
        () => one.cells.forEach((cell, i) => void cell.assign(values[i])),
        undefined,
      );
    const isOne = keys.length === leaf.keys.length;
    // A loop over the leaf must notice the change.
    if (isOne && held.some((one) => allEqual(one.keys, keys) === TRUE))
      this.#changed.set(leaf, [...this.terms(leaf)]);
    else {
      const place: Holdable = { address: keys, hold: (code) => this.#hold(leaf, keys, code) };
      this.#writeAt(leaf, allEqual(keys, leaf.keys), values, isOne ? place : undefined);
    }
  }

  #hold<T>(leaf: Leaf, keys: Tuple, code: () => T): T {
    const [outer, cells] = [this.#held, this.read(leaf, keys).map((term) => new Cell(term))];
    this.#held = [...outer, { leaf, keys, cells }];
    let result: T;
    try {
      result = code();
    } finally {
      this.#held = outer;
    }
    this.write(
      leaf,
      keys,
      cells.map(({ value }) => value as Term),
    );
    return result;
  }

  #tableOf(leaf: Leaf): StateTable {
    return entry(this.#tables, leaf, () => ({
      keys: leaf.keys,
      terms: () => this.terms(leaf),
      showing: (terms, code) => {
        const old = this.terms(leaf);
        this.#changed.set(leaf, terms);
        try {
          return code();
        } finally {
          this.#changed.set(leaf, old);
        }
      },
    }));
  }

  #writeAt(leaf: Leaf, at: Term, values: Tuple, holdable: Holdable | undefined): void {
    if (!this.isWritable) refuse("only the body of an action may change the state");
    const [old, earlier, { path: when, place }] = [this.terms(leaf), this.written.get(leaf), execution];
    this.written.set(leaf, { when: or(earlier?.when ?? FALSE, when), place });
    this.#changed.set(
      leaf,
      old.map((term, i) => ite(and(when, at), values[i]!, term)),
    );
    Journal.current?.writes.push({
      target: leaf,
      keys: leaf.keys,
      at,
      when,
      values,
      place: holdable,
      table: this.#tableOf(leaf),
      undo: () => {
        this.#changed.set(leaf, old);
        this.written.set(leaf, earlier ?? { when: FALSE, place });
      },
      redo: (elsewhere, others) => this.#writeAt(leaf, elsewhere, others as Tuple, holdable),
    });
  }
}
