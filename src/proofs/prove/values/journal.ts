/** Records what one pass through the body of a loop does, so that the pass can be undone and the loop summarized. */

import { and } from "../logic/formulas.ts";
import { FALSE, type Term, TRUE } from "../logic/term.ts";
import {
  type AllocationPoint,
  currentAllocationPoint,
  pathConditionSince,
  refuseToProve,
  runWithPathCondition,
  symbolicExecution,
} from "./execution.ts";
import { mergeValuesByCondition, SymbolicObject, type Value } from "./value.ts";

/** A read or a write of something mutable other than a variable. */
export interface MutableObjectAccess {
  readonly target: object;
  /** Variables that stand for a position in the target. */
  readonly keys: readonly Term[];
  /** Which positions are accessed. */
  readonly at: Term;
}

/** An array or a part of the state for which a variable can stand in, since loops know how to hand on variables. */
export interface PromotableLocation {
  /** The terms that say which it is. */
  readonly address: readonly Term[];
  /** Runs `code`, in which it is read from and written to variables, and then gives it their values. */
  hold<T>(code: () => T): T;
}

/** A part of the state, as terms of the keys of the arrays and sets around it. */
export interface SymbolicStateTable {
  readonly keys: readonly Term[];
  terms(): readonly Term[];
  /** Runs `code` while it has other terms. */
  showing<T>(terms: readonly Term[], code: () => T): T;
}

/** Abandons the pass of a journal, which cannot go on unless something is held. */
export class Shared extends Error {
  readonly journal: LoopEffectJournal;
  readonly thing: PromotableLocation;

  constructor(journal: LoopEffectJournal, thing: PromotableLocation) {
    super();
    this.journal = journal;
    this.thing = thing;
  }
}

/** A write to the state, or to an item of an array. */
export interface JournalWrite extends MutableObjectAccess {
  /** The path at the write. */
  readonly when: Term;
  readonly values: readonly Value[];
  /** What it writes, if that can be held. */
  readonly place: PromotableLocation | undefined;
  /** Its target, if symbols can stand for that. */
  readonly table?: SymbolicStateTable | undefined;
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

export class LoopEffectJournal {
  /** The journal of the innermost loop that is being summarized. */
  static current: LoopEffectJournal | undefined;
  /** Its path is that at the start of the pass. */
  readonly birth: AllocationPoint;
  /** The variables from outside the loop that were assigned: their former values, and the assignments. */
  readonly cells = new Map<
    MutableCell,
    { readonly old: Value; readonly assignments: readonly Assignment[] }
  >();
  readonly reads: MutableObjectAccess[] = [];
  readonly writes: JournalWrite[] = [];
  /** What is to be added at the ends of arrays from outside the loop. The arrays have not changed yet. */
  readonly pushes = new Map<{ readonly list: PromotableLocation }, readonly { readonly when: Term }[]>();
  #outer: LoopEffectJournal | undefined;

  constructor(path: Term) {
    this.birth = { ...currentAllocationPoint(), path };
  }

  /** The current journal, if something was made before its loop. */
  static around({ time }: AllocationPoint): LoopEffectJournal | undefined {
    return LoopEffectJournal.current !== undefined && time < LoopEffectJournal.current.birth.time
      ? LoopEffectJournal.current
      : undefined;
  }

  /** Notes that an array from outside the loop is read at some positions.  @throws Shared if it is not ready for that */
  noteRead(list: PromotableLocation, at: Term): void {
    this.reads.push({ target: list, keys: [], at });
    for (let journal: LoopEffectJournal | undefined = this; journal !== undefined; journal = journal.#outer) {
      const pushed = [...journal.pushes].flatMap(([end, segments]) => (end.list === list ? segments : []));
      const written = at === TRUE ? journal.writes.filter(({ target }) => target === list) : [];
      if ([...pushed, ...written].some(({ when }) => and(when, symbolicExecution.path) !== FALSE))
        throw new Shared(journal, list);
    }
  }

  /** Runs code that belongs to no iteration, even if one is the first to need it. */
  static outside<T>(code: () => T): T {
    const { current } = LoopEffectJournal;
    LoopEffectJournal.current = undefined;
    try {
      return code();
    } finally {
      LoopEffectJournal.current = current;
    }
  }

  record<T>(code: () => T): T {
    this.#outer = LoopEffectJournal.current;
    LoopEffectJournal.current = this;
    try {
      return code();
    } finally {
      LoopEffectJournal.current = this.#outer;
    }
  }
}

/** A thing that cannot be copied. If a summarized loop makes it, it stands for one of each iteration, so it must stay in there. */
export abstract class UncopyableObject extends SymbolicObject {
  readonly #isOfIteration = LoopEffectJournal.current !== undefined;

  override replaced(): this {
    return this.#isOfIteration
      ? refuseToProve(`a proof cannot keep ${this.noun} that was made in a loop`)
      : this;
  }
}

/** Runs `code`.  @throws Unprovable with `refusal` if it changes anything that was there before */
export function runWithoutSideEffects<T>(code: () => T, refusal: string): T {
  const journal = new LoopEffectJournal(symbolicExecution.path);
  try {
    const result = journal.record(code);
    if (journal.cells.size + journal.writes.length + journal.pushes.size > 0) refuseToProve(refusal);
    LoopEffectJournal.current?.reads.push(...journal.reads);
    return result;
  } catch (error) {
    if (error instanceof Shared && error.journal === journal) refuseToProve(refusal);
    throw error;
  }
}

/** A variable, or a field of an object of the model's own. */
export class MutableCell {
  value: Value;
  readonly #birth: AllocationPoint;
  readonly #guard: (() => void) | undefined;

  /** @param guard runs before each assignment, and may refuse it */
  constructor(value: Value, made = currentAllocationPoint(), guard?: () => void) {
    this.value = value;
    this.#birth = made;
    this.#guard = guard;
  }

  assign(value: Value): void {
    this.#guard?.();
    const journal = LoopEffectJournal.around(this.#birth);
    const { old, assignments } = journal?.cells.get(this) ?? { old: this.value, assignments: [] };
    journal?.cells.set(this, {
      old,
      assignments: [...assignments, { when: symbolicExecution.path, value }],
    });
    // Within a pass, the value need only be right for that iteration.
    const since = journal === undefined ? this.#birth : { ...this.#birth, path: journal.birth.path };
    const isAssigned = pathConditionSince(since);
    // The old value must stay right outside the current path.
    this.value = runWithPathCondition(since.path, () =>
      mergeValuesByCondition(isAssigned, value, this.value),
    );
  }
}

/** The birth of what the program had before the proof began. */
export const ALLOCATED_BEFORE_PROOF: AllocationPoint = { time: -1, path: FALSE };
