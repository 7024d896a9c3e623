/** The items of a symbolic array as something that changes, and what the loops around a line must know of that. */

import { and, not, simplifyGiven } from "../logic/formulas.ts";
import { FALSE, freshVariable, type Term, TRUE } from "../logic/term.ts";
import { Compound } from "./compound.ts";
import { along, currentBirth, execution, pathSince } from "./execution.ts";
import { type Holdable, Journal, MutableCell, Shared } from "./journal.ts";
import { renamed, reverseSegment, type Segment, variablesOf } from "./segment.ts";
import type { Value } from "./value.ts";

/** Stands for a position in the reads and writes of an array. */
export const POSITION = freshVariable("Int");

/** What a loop has collected binds the loop's own variables, which must not capture those of the condition. */
export const guardSegments = (segments: readonly Segment[], condition: Term): Segment[] =>
  segments.map((segment) => ({
    ...(condition.mentions(variablesOf(segment)) ? renamed(segment) : segment),
    when: and(condition, segment.when),
  }));

/** The start or the end of an array, where a loop can collect items without reading it. */
export interface ArrayEnd {
  readonly list: Holdable;
  /** Adds the items one after another, so at the start the last comes first. */
  append(segments: readonly Segment[]): void;
}

const backwards = (segments: readonly Segment[]): Segment[] => segments.toReversed().map(reverseSegment);

export abstract class ChangingItems extends Compound implements Holdable {
  readonly address = [];
  /** The target of those who read or change its length. */
  readonly extent = {};
  /** If it shows something else that can change: values of which one changes when that does. */
  source: (() => readonly unknown[]) | undefined;
  /** The items at some positions, until it changes. */
  protected readonly known = new Map<Term, Value>();
  #own: readonly Segment[];
  /** The variable that has its items during a loop. */
  #holder: MutableCell | undefined;
  #ends: { readonly first: ArrayEnd; readonly last: ArrayEnd } | undefined;

  constructor(segments: readonly Segment[], isStored = false) {
    super(isStored);
    this.#own = segments.filter(({ when }) => when !== FALSE);
  }

  protected abstract copyWith(segments: readonly Segment[]): ChangingItems;

  /** Also those that the path excludes. No loop hears of this read. */
  protected get all(): readonly Segment[] {
    this.noteUse();
    return this.#holder === undefined ? this.#own : (this.#holder.value as ChangingItems).#own;
  }

  /** The segments for watchpoints, whose reading must not count as a use. An array that a loop holds shows none. */
  get segmentsWithoutUse(): readonly Segment[] {
    return this.#holder === undefined ? this.#own : [];
  }

  /** The journal of the loop around the current line, if the array is older than that loop and no variable holds it. */
  get journal(): Journal | undefined {
    return this.#holder === undefined ? Journal.around(this.birth) : undefined;
  }

  /** The segments that the current path allows. */
  get segments(): readonly Segment[] {
    return this.readAt(TRUE);
  }

  /** {@link segments}, for code that only uses the items at each {@link POSITION} that passes a test. */
  protected readAt(test: Term): readonly Segment[] {
    this.journal?.noteRead(this, test);
    return this.all
      .map((segment) => ({ ...segment, when: simplifyGiven(segment.when, execution.path) }))
      .filter(({ when }) => when !== FALSE);
  }

  /** One of these values changes whenever its items do. */
  get version(): readonly unknown[] {
    const pushed = [this.#ends?.first, this.#ends?.last].map(
      (end) => end && Journal.current?.pushes.get(end),
    );
    return this.source?.() ?? [this.all, ...pushed];
  }

  hasChangedSince(version: readonly unknown[]): boolean {
    return this.version.some((one, i) => one !== version[i]);
  }

  append(segments: readonly Segment[]): void {
    this.#add("last", segments);
  }

  prepend(segments: readonly Segment[]): void {
    this.#add("first", backwards(segments));
  }

  #add(side: "first" | "last", segments: readonly Segment[]): void {
    if (!this.mayChange()) return;
    const { journal } = this;
    const path = pathSince(this.birth);
    const extended = (added: readonly Segment[]): Segment[] =>
      side === "last" ? [...this.all, ...added] : [...backwards(added), ...this.all];
    this.known.clear();
    if (this.#holder !== undefined) this.#holder.assign(this.copyWith(extended(segments)));
    else if (journal === undefined) this.#own = extended(guardSegments(segments, path));
    else {
      const endAt = (one: typeof side): ArrayEnd => ({
        list: this,
        append: (added) => this.#add(one, added),
      });
      this.#ends ??= { first: endAt("first"), last: endAt("last") };
      const end = this.#ends[side];
      journal.pushes.set(end, [
        ...(journal.pushes.get(end) ?? []),
        ...guardSegments(segments, execution.path),
      ]);
    }
  }

  /** Replaces all items. */
  overwrite(other: ChangingItems): void {
    if (this.mayChange()) this.#become(other);
  }

  #become({ segments }: ChangingItems): void {
    const { journal } = this;
    const path = pathSince(this.birth);
    if (journal !== undefined) throw new Shared(journal, this);
    this.known.clear();
    if (this.#holder !== undefined) this.#holder.assign(this.copyWith(segments));
    else this.#own = [...guardSegments(segments, path), ...guardSegments(this.#own, not(path))];
  }

  /**
   * Changes some items in place. The caller tells the {@link journal}.
   * @param change gets the items, and the condition under which they are to change.  @returns a function that undoes it
   */
  patch(change: (segments: readonly Segment[], when: Term) => readonly Segment[]): () => void {
    const old = this.#own;
    const changed = (when: Term): readonly Segment[] => change(this.readAt(FALSE), when);
    if (this.mayChange()) {
      const path = pathSince(this.birth);
      this.known.clear();
      if (this.#holder !== undefined) this.#holder.assign(this.copyWith(changed(TRUE)));
      else this.#own = along(this.birth.path, () => changed(path));
    }
    return () => {
      this.#own = old;
    };
  }

  hold<T>(code: () => T): T {
    const holder = new MutableCell(this.copyWith(this.segments), currentBirth(), () => void this.mayChange());
    this.#holder = holder;
    let result: T;
    try {
      result = code();
    } finally {
      this.#holder = undefined;
    }
    this.#become(holder.value as ChangingItems);
    return result;
  }
}
