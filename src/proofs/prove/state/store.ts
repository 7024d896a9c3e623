/** A symbolic state. Each *leaf* of the state's type is a function from indices to terms, and a write changes it at some of them. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { and, ite, or, simplifyGiven, tuplesEqual } from "../logic/formulas.ts";
import { makeSubstitution, type Substitution } from "../logic/quantifiers.ts";
import { FALSE, type Term, TRUE } from "../logic/term.ts";
import {
  type CodeLocation,
  refuseToProve,
  runUnderCondition,
  runWithPathCondition,
  symbolicExecution,
} from "../values/execution.ts";
import {
  LoopEffectJournal,
  MutableCell,
  type PromotableLocation,
  type SymbolicStateTable,
} from "../values/journal.ts";
import type { TermTuple } from "./scalars.ts";

export interface StateLeaf {
  /** Variables for the indices of the arrays around it, and for a set also for the terms of an element. */
  readonly keys: TermTuple;
  /** Whether it is a set or a bag, and so false or 0 at all but a few keys. */
  readonly isSet?: boolean;
  /** Whether it only counts how often a part was replaced, which no real state shows. */
  readonly isGeneration?: boolean;
  /** Its terms in a fresh state. */
  initial(): TermTuple;
}

/** The variables that have the terms of a leaf at some keys during a loop. */
interface Held {
  readonly leaf: StateLeaf;
  readonly keys: TermTuple;
  readonly cells: readonly MutableCell[];
}

export class SymbolicStore {
  isWritable = false;
  readonly #start: (leaf: StateLeaf) => TermTuple;
  readonly #changed: Map<StateLeaf, TermTuple>;
  readonly #used = new Set<StateLeaf>();
  readonly #tables = new Map<StateLeaf, SymbolicStateTable>();
  #held: readonly Held[] = [];
  /** What was added to each set, anywhere. */
  readonly added: Map<StateLeaf, readonly TermTuple[]>;
  /** For each leaf that this copy has written: on which paths, and the last code that does. */
  readonly written = new Map<StateLeaf, { readonly when: Term; readonly place: CodeLocation }>();

  /** @param start gives the terms of a leaf that was not written */
  constructor(start: (leaf: StateLeaf) => TermTuple, from?: SymbolicStore) {
    this.#start = start;
    this.#changed = new Map(from ? from.#changed : []);
    this.added = new Map(from?.added);
  }

  copy(): SymbolicStore {
    return new SymbolicStore(this.#start, this);
  }

  /** The terms of a leaf, in which its keys are free. The array stays the same until the leaf is written. */
  terms(leaf: StateLeaf): TermTuple {
    this.#used.add(leaf);
    // The terms are kept, so they must be right on every path, and not only on the one that asks first.
    if (!this.#changed.has(leaf))
      this.#changed.set(
        leaf,
        runWithPathCondition(TRUE, () => this.#start(leaf)),
      );
    return this.#changed.get(leaf)!;
  }

  /** Whether `other` has the same terms in all leaves that were used of this state. */
  agreesWith(other: SymbolicStore): boolean {
    return [...this.#used].every((leaf) =>
      this.terms(leaf).every((term, i) => term === other.terms(leaf)[i]),
    );
  }

  /** Rewrites the terms of all leaves that were used. */
  simplify(rewrite: Substitution): void {
    for (const [leaf, terms] of this.#changed) this.#changed.set(leaf, terms.map(rewrite));
  }

  read(leaf: StateLeaf, keys: TermTuple): TermTuple {
    const held = this.#held.filter((one) => one.leaf === leaf);
    if (!held.some((one) => tuplesEqual(one.keys, keys) === TRUE))
      LoopEffectJournal.current?.reads.push({
        target: leaf,
        keys: leaf.keys,
        at: tuplesEqual(keys, leaf.keys),
      });
    return held.reduce(
      (terms, one) =>
        terms.map((term, i) =>
          ite(
            simplifyGiven(tuplesEqual(one.keys, keys), symbolicExecution.path),
            one.cells[i]!.value as Term,
            term,
          ),
        ),
      this.terms(leaf).map(makeSubstitution(leaf.keys, keys)),
    );
  }

  /** Writes wherever the keys begin with `keys`. */
  write(leaf: StateLeaf, keys: TermTuple, values: TermTuple): void {
    const held = this.#held.filter((one) => one.leaf === leaf);
    for (const one of held)
      runUnderCondition(
        tuplesEqual(keys, one.keys),
        () => one.cells.forEach((cell, i) => void cell.assign(values[i])),
        undefined,
      );
    const isOne = keys.length === leaf.keys.length;
    // A loop over the leaf must notice the change.
    if (isOne && held.some((one) => tuplesEqual(one.keys, keys) === TRUE))
      this.#changed.set(leaf, [...this.terms(leaf)]);
    else {
      const place: PromotableLocation = { address: keys, hold: (code) => this.#hold(leaf, keys, code) };
      this.#writeAt(leaf, tuplesEqual(keys, leaf.keys), values, isOne ? place : undefined);
    }
  }

  #hold<T>(leaf: StateLeaf, keys: TermTuple, code: () => T): T {
    const outer = this.#held;
    const cells = this.read(leaf, keys).map((term) => new MutableCell(term));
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

  #tableOf(leaf: StateLeaf): SymbolicStateTable {
    return getOrCreate(this.#tables, leaf, () => ({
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

  #writeAt(leaf: StateLeaf, at: Term, values: TermTuple, holdable: PromotableLocation | undefined): void {
    if (!this.isWritable) refuseToProve("only the body of an action may change the state");
    const old = this.terms(leaf);
    const earlier = this.written.get(leaf);
    const { path: when, place } = symbolicExecution;
    this.written.set(leaf, { when: or(earlier?.when ?? FALSE, when), place });
    this.#changed.set(
      leaf,
      old.map((term, i) => ite(and(when, at), values[i]!, term)),
    );
    LoopEffectJournal.current?.writes.push({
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
      redo: (elsewhere, others) => this.#writeAt(leaf, elsewhere, others as TermTuple, holdable),
    });
  }
}
