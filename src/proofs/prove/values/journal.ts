/** Records what one pass through the body of a loop does, so that the pass can be undone and the loop summarized. */

import { and } from "../logic/formulas.ts";
import { FALSE, type Term, TRUE } from "../logic/term.ts";
import { along, type Birth, currentBirth, execution, pathSince, refuseToProve } from "./execution.ts";
import { mergeValues, SymbolicObject, type Value } from "./value.ts";

/** A read or a write of something mutable other than a variable. */
export interface MutableAccess {
  readonly target: object;
  /** Variables that stand for a position in the target. */
  readonly keys: readonly Term[];
  /** Which positions are accessed. */
  readonly at: Term;
}

/** An array or a part of the state for which a variable can stand in, since loops know how to hand on variables. */
export interface Holdable {
  /** The terms that say which it is. */
  readonly address: readonly Term[];
  /** Runs `code`, in which it is read from and written to variables, and then gives it their values. */
  hold<T>(code: () => T): T;
}

/** A part of the state, as terms of the keys of the arrays and sets around it. */
export interface StateTable {
  readonly keys: readonly Term[];
  terms(): readonly Term[];
  /** Runs `code` while it has other terms. */
  showing<T>(terms: readonly Term[], code: () => T): T;
}

/** Abandons the pass of a journal, which cannot go on unless something is held. */
export class Shared extends Error {
  readonly journal: Journal;
  readonly thing: Holdable;

  constructor(journal: Journal, thing: Holdable) {
    super();
    this.journal = journal;
    this.thing = thing;
  }
}

/** A write to the state, or to an item of an array. */
export interface JournalWrite extends MutableAccess {
  /** The path at the write. */
  readonly when: Term;
  readonly values: readonly Value[];
  /** What it writes, if that can be held. */
  readonly place: Holdable | undefined;
  /** Its target, if symbols can stand for that. */
  readonly table?: StateTable | undefined;
  undo(): void;
  /** Writes to the same target. */
  redo(at: Term, values: readonly Value[]): void;
  /** Runs when all writes of the loop are redone. */
  finish?(): void;
}

interface Assignment {
  /** Its path. */
  readonly when: Term;
  readonly value: Value;
}

export class Journal {
  /** The journal of the innermost loop that is being summarized. */
  static current: Journal | undefined;
  /** Its path is that at the start of the pass. */
  readonly birth: Birth;
  /** The variables from outside the loop that were assigned: their former values, and the assignments. */
  readonly cells = new Map<
    MutableCell,
    { readonly old: Value; readonly assignments: readonly Assignment[] }
  >();
  readonly reads: MutableAccess[] = [];
  readonly writes: JournalWrite[] = [];
  /** What is to be added at the ends of arrays from outside the loop. The arrays have not changed yet. */
  readonly pushes = new Map<{ readonly list: Holdable }, readonly { readonly when: Term }[]>();
  #outer: Journal | undefined;

  constructor(path: Term) {
    this.birth = { ...currentBirth(), path };
  }

  /** The current journal, if something was made before its loop. */
  static around({ time }: Birth): Journal | undefined {
    return Journal.current !== undefined && time < Journal.current.birth.time ? Journal.current : undefined;
  }

  /** Notes that an array from outside the loop is read at some positions.  @throws Shared if it is not ready for that */
  noteRead(list: Holdable, at: Term): void {
    this.reads.push({ target: list, keys: [], at });
    for (let journal: Journal | undefined = this; journal !== undefined; journal = journal.#outer) {
      const pushed = [...journal.pushes].flatMap(([end, segments]) => (end.list === list ? segments : []));
      const written = at === TRUE ? journal.writes.filter(({ target }) => target === list) : [];
      if ([...pushed, ...written].some(({ when }) => and(when, execution.path) !== FALSE))
        throw new Shared(journal, list);
    }
  }

  /** Runs code that belongs to no iteration, even if one is the first to need it. */
  static outside<T>(code: () => T): T {
    const { current } = Journal;
    Journal.current = undefined;
    try {
      return code();
    } finally {
      Journal.current = current;
    }
  }

  record<T>(code: () => T): T {
    this.#outer = Journal.current;
    Journal.current = this;
    try {
      return code();
    } finally {
      Journal.current = this.#outer;
    }
  }
}

/** A thing that cannot be copied. If a summarized loop makes it, it stands for one of each iteration, so it must stay in there. */
export abstract class UniqueObject extends SymbolicObject {
  readonly #isOfIteration = Journal.current !== undefined;

  override replaced(): this {
    return this.#isOfIteration
      ? refuseToProve(`a proof cannot keep ${this.noun} that was made in a loop`)
      : this;
  }
}

/** Runs `code`.  @throws Unprovable with `refusal` if it changes anything that was there before */
export function withoutEffects<T>(code: () => T, refusal: string): T {
  const journal = new Journal(execution.path);
  try {
    const result = journal.record(code);
    if (journal.cells.size + journal.writes.length + journal.pushes.size > 0) refuseToProve(refusal);
    Journal.current?.reads.push(...journal.reads);
    return result;
  } catch (error) {
    if (error instanceof Shared && error.journal === journal) refuseToProve(refusal);
    throw error;
  }
}

/** A variable, or a field of an object of the model's own. */
export class MutableCell {
  value: Value;
  readonly #birth: Birth;
  readonly #guard: (() => void) | undefined;

  /** @param guard runs before each assignment, and may refuse it */
  constructor(value: Value, made = currentBirth(), guard?: () => void) {
    this.value = value;
    this.#birth = made;
    this.#guard = guard;
  }

  assign(value: Value): void {
    this.#guard?.();
    const journal = Journal.around(this.#birth);
    const { old, assignments } = journal?.cells.get(this) ?? { old: this.value, assignments: [] };
    journal?.cells.set(this, { old, assignments: [...assignments, { when: execution.path, value }] });
    // Within a pass, the value need only be right for that iteration.
    const since = journal === undefined ? this.#birth : { ...this.#birth, path: journal.birth.path };
    const isAssigned = pathSince(since);
    // The old value must stay right outside the current path.
    this.value = along(since.path, () => mergeValues(isAssigned, value, this.value));
  }
}

/** The birth of what the program had before the proof began. */
export const BEFORE_PROOF: Birth = { time: -1, path: FALSE };
