/** The items of a symbolic array as something that changes, and what the loops around a line must know of that. */

import { and, not, simplifyGiven } from "../logic/formulas.ts";
import { FALSE, freshVariable, type Term, TRUE } from "../logic/term.ts";
import { SymbolicCompound } from "./compound.ts";
import {
  currentAllocationPoint,
  pathConditionSince,
  runWithPathCondition,
  symbolicExecution,
} from "./execution.ts";
import { LoopEffectJournal, MutableCell, type PromotableLocation, Shared } from "./journal.ts";
import { type ArraySegment, binderVariablesOf, reverseSegment, withFreshBinders } from "./segment.ts";
import type { Value } from "./value.ts";

/** Stands for a position in the reads and writes of an array. */
export const ARRAY_INDEX_VARIABLE = freshVariable("Int");

/** What a loop has collected binds the loop's own variables, which must not capture those of the condition. */
export const addConditionToSegments = (segments: readonly ArraySegment[], condition: Term): ArraySegment[] =>
  segments.map((segment) => ({
    ...(condition.mentions(binderVariablesOf(segment)) ? withFreshBinders(segment) : segment),
    when: and(condition, segment.when),
  }));

/** The start or the end of an array, where a loop can collect items without reading it. */
export interface ArrayAppendTarget {
  readonly list: PromotableLocation;
  /** Adds the items one after another, so at the start the last comes first. */
  append(segments: readonly ArraySegment[]): void;
}

const backwards = (segments: readonly ArraySegment[]): ArraySegment[] =>
  segments.toReversed().map(reverseSegment);

export abstract class MutableArrayItems extends SymbolicCompound implements PromotableLocation {
  readonly address = [];
  /** The target of those who read or change its length. */
  readonly extent = {};
  /** If it shows something else that can change: values of which one changes when that does. */
  source: (() => readonly unknown[]) | undefined;
  /** The items at some positions, until it changes. */
  protected readonly known = new Map<Term, Value>();
  #own: readonly ArraySegment[];
  /** The variable that has its items during a loop. */
  #holder: MutableCell | undefined;
  #ends: { readonly first: ArrayAppendTarget; readonly last: ArrayAppendTarget } | undefined;

  constructor(segments: readonly ArraySegment[], isStored = false) {
    super(isStored);
    this.#own = segments.filter(({ when }) => when !== FALSE);
  }

  protected abstract copyWith(segments: readonly ArraySegment[]): MutableArrayItems;

  /** Also those that the path excludes. No loop hears of this read. */
  protected get all(): readonly ArraySegment[] {
    this.noteUse();
    return this.#holder === undefined ? this.#own : (this.#holder.value as MutableArrayItems).#own;
  }

  /** The segments for watchpoints, whose reading must not count as a use. An array that a loop holds shows none. */
  get segmentsWithoutUse(): readonly ArraySegment[] {
    return this.#holder === undefined ? this.#own : [];
  }

  /** The journal of the loop around the current line, if the array is older than that loop and no variable holds it. */
  get journal(): LoopEffectJournal | undefined {
    return this.#holder === undefined ? LoopEffectJournal.around(this.birth) : undefined;
  }

  /** The segments that the current path allows. */
  get segments(): readonly ArraySegment[] {
    return this.readAt(TRUE);
  }

  /** {@link segments}, for code that only uses the items at each {@link ARRAY_INDEX_VARIABLE} that passes a test. */
  protected readAt(test: Term): readonly ArraySegment[] {
    this.journal?.noteRead(this, test);
    return this.all
      .map((segment) => ({ ...segment, when: simplifyGiven(segment.when, symbolicExecution.path) }))
      .filter(({ when }) => when !== FALSE);
  }

  /** One of these values changes whenever its items do. */
  get version(): readonly unknown[] {
    const pushed = [this.#ends?.first, this.#ends?.last].map(
      (end) => end && LoopEffectJournal.current?.pushes.get(end),
    );
    return this.source?.() ?? [this.all, ...pushed];
  }

  hasChangedSince(version: readonly unknown[]): boolean {
    return this.version.some((one, i) => one !== version[i]);
  }

  append(segments: readonly ArraySegment[]): void {
    this.#add("last", segments);
  }

  prepend(segments: readonly ArraySegment[]): void {
    this.#add("first", backwards(segments));
  }

  #add(side: "first" | "last", segments: readonly ArraySegment[]): void {
    if (!this.mayChange()) return;
    const { journal } = this;
    const path = pathConditionSince(this.birth);
    const extended = (added: readonly ArraySegment[]): ArraySegment[] =>
      side === "last" ? [...this.all, ...added] : [...backwards(added), ...this.all];
    this.known.clear();
    if (this.#holder !== undefined) this.#holder.assign(this.copyWith(extended(segments)));
    else if (journal === undefined) this.#own = extended(addConditionToSegments(segments, path));
    else {
      const endAt = (one: typeof side): ArrayAppendTarget => ({
        list: this,
        append: (added) => this.#add(one, added),
      });
      this.#ends ??= { first: endAt("first"), last: endAt("last") };
      const end = this.#ends[side];
      journal.pushes.set(end, [
        ...(journal.pushes.get(end) ?? []),
        ...addConditionToSegments(segments, symbolicExecution.path),
      ]);
    }
  }

  /** Replaces all items. */
  overwrite(other: MutableArrayItems): void {
    if (this.mayChange()) this.#become(other);
  }

  #become({ segments }: MutableArrayItems): void {
    const { journal } = this;
    const path = pathConditionSince(this.birth);
    if (journal !== undefined) throw new Shared(journal, this);
    this.known.clear();
    if (this.#holder !== undefined) this.#holder.assign(this.copyWith(segments));
    else
      this.#own = [
        ...addConditionToSegments(segments, path),
        ...addConditionToSegments(this.#own, not(path)),
      ];
  }

  /**
   * Changes some items in place. The caller tells the {@link journal}.
   * @param change gets the items, and the condition under which they are to change.  @returns a function that undoes it
   */
  patch(change: (segments: readonly ArraySegment[], when: Term) => readonly ArraySegment[]): () => void {
    const old = this.#own;
    const changed = (when: Term): readonly ArraySegment[] => change(this.readAt(FALSE), when);
    if (this.mayChange()) {
      const path = pathConditionSince(this.birth);
      this.known.clear();
      if (this.#holder !== undefined) this.#holder.assign(this.copyWith(changed(TRUE)));
      else this.#own = runWithPathCondition(this.birth.path, () => changed(path));
    }
    return () => {
      this.#own = old;
    };
  }

  hold<T>(code: () => T): T {
    const holder = new MutableCell(
      this.copyWith(this.segments),
      currentAllocationPoint(),
      () => void this.mayChange(),
    );
    this.#holder = holder;
    let result: T;
    try {
      result = code();
    } finally {
      this.#holder = undefined;
    }
    this.#become(holder.value as MutableArrayItems);
    return result;
  }
}
