/** Symbolic arrays, whose length may depend on the state and on the bounds. */

import { and, atMost, below, equals, given, greatest, ite, least, not } from "../logic/formulas.ts";
import { type Substitution, substitution } from "../logic/quantifiers.ts";
import { theoryOf } from "../logic/sequences.ts";
import { isIn, type Span } from "../logic/sizes.ts";
import { minus, plus } from "../logic/sums.ts";
import { FALSE, Term, TRUE, ZERO } from "../logic/term.ts";
import { apart, changed, execution, pathSince, refuse, where } from "./execution.ts";
import { Cell, type Holdable, Journal, Shared } from "./journal.ts";
import { Compound } from "./record.ts";
import {
  countOf,
  denseSpan,
  existsFor,
  firstIn,
  narrowed,
  rankIn,
  renamed,
  replacedIn,
  reversed,
  type Segment,
  single,
  variablesOf,
} from "./segment.ts";
import {
  contentsOf,
  firstOf,
  merge,
  NEVER,
  replaced,
  type Single,
  Thing,
  termsOf,
  type Value,
} from "./value.ts";

/** A thing that `for … of` and spreading can go through. */
export interface Listed {
  /** Whether `Array.isArray` is true of it. */
  readonly isArray?: boolean;
  items(): List;
}

export const isListed = (value: Single): value is Thing & Listed =>
  value instanceof Thing && "items" in value;

const guarded = (segments: readonly Segment[], condition: Term): Segment[] =>
  segments.map((segment) => ({ ...segment, when: and(condition, segment.when) }));

/** The start or the end of an array, where a loop can collect items without reading it. */
export interface End {
  readonly list: List;
  /** Adds the items one after another, so at the start the last comes first. */
  append(segments: readonly Segment[]): void;
}

export class List extends Compound implements Listed, Holdable {
  readonly noun = "an array";
  readonly isArray = true;
  readonly address = [];
  #own: readonly Segment[];
  /** The variable that has its items during a loop. */
  #holder: Cell | undefined;
  #ends: { readonly first: End; readonly last: End } | undefined;
  /** The items at the positions that {@link positioned} handed out. */
  readonly #known = new Map<Term, Value>();

  /** If it shows something else that can change: values of which one changes when that does. */
  source: (() => readonly unknown[]) | undefined;
  /** If it shows an array of the state: the draft of that. */
  draft: (Thing & Listed) | undefined;

  constructor(segments: readonly Segment[], isStored = false) {
    super(isStored);
    this.#own = segments.filter(({ when }) => when !== FALSE);
  }

  static of(items: readonly Value[]): List {
    return new List(items.map((item) => single(item)));
  }

  /** Tells the check of the translation of an array of constants, since the state may have to equal it.  @returns the array */
  noted(): this {
    const numbers = this.#segments.map(({ item }) => (item instanceof Term ? item.literal : undefined));
    if (numbers.length > 1 && numbers.every((one) => typeof one === "number"))
      execution.constants.add(numbers);
    return this;
  }

  override get kind(): string {
    return "array";
  }

  get #segments(): readonly Segment[] {
    return this.#holder === undefined ? this.#own : (this.#holder.value as List).#own;
  }

  /** That of the loop around the current line, if the array is older and no variable holds it. */
  get #journal(): Journal | undefined {
    return this.#holder === undefined ? Journal.around(this.birth) : undefined;
  }

  /** Those that the current path allows. */
  get segments(): readonly Segment[] {
    this.#journal?.noteRead(this);
    return this.#segments
      .map((segment) => ({ ...segment, when: given(segment.when, execution.path) }))
      .filter(({ when }) => when !== FALSE);
  }

  /** One of these values changes whenever its items do. */
  get version(): readonly unknown[] {
    const pushed = [this.#ends?.first, this.#ends?.last].map(
      (end) => end && Journal.current?.pushes.get(end),
    );
    return this.source?.() ?? [this.#segments, ...pushed];
  }

  hasChangedSince(version: readonly unknown[]): boolean {
    return this.version.some((one, i) => one !== version[i]);
  }

  items(): List {
    return this;
  }

  /** Its items, which must be the same number in all states. */
  fixedItems(): Value[] {
    const { segments } = this;
    if (segments.some(({ when, binders }) => when !== TRUE || binders.length > 0))
      refuse("a proof needs an array here whose length depends on neither state nor bounds");
    return segments.map(({ item }) => item);
  }

  append(segments: readonly Segment[]): void {
    this.#add("last", segments);
  }

  prepend(segments: readonly Segment[]): void {
    this.#add("first", segments.toReversed().map(reversed));
  }

  #add(side: "first" | "last", segments: readonly Segment[]): void {
    if (!this.mayChange()) return;
    const [journal, path] = [this.#journal, pathSince(this.birth)];
    const extended = (added: readonly Segment[]): Segment[] =>
      side === "last"
        ? [...this.#segments, ...added]
        : [...added.toReversed().map(reversed), ...this.#segments];
    this.#known.clear();
    if (this.#holder !== undefined) this.#holder.assign(new List(extended(segments)));
    else if (journal === undefined) this.#own = extended(guarded(segments, path));
    else {
      const endAt = (one: typeof side): End => ({ list: this, append: (added) => this.#add(one, added) });
      this.#ends ??= { first: endAt("first"), last: endAt("last") };
      const end = this.#ends[side];
      journal.pushes.set(end, [...(journal.pushes.get(end) ?? []), ...guarded(segments, execution.path)]);
    }
  }

  /** Replaces all items. */
  overwrite(other: List): void {
    if (this.mayChange()) this.#become(other);
  }

  #become(other: List): void {
    const [journal, path] = [this.#journal, pathSince(this.birth)];
    if (journal !== undefined) throw new Shared(journal, this);
    this.#known.clear();
    if (this.#holder !== undefined) this.#holder.assign(new List(other.segments));
    else this.#own = [...guarded(other.segments, path), ...guarded(this.#own, not(path))];
  }

  hold<T>(code: () => T): T {
    const holder = new Cell(new List(this.segments));
    this.#holder = holder;
    let result: T;
    try {
      result = code();
    } finally {
      this.#holder = undefined;
    }
    this.#become(holder.value as List);
    return result;
  }

  override merged(condition: Term, other: this): List {
    const isStored = this.isStored && other.isStored;
    const [ours, theirs] = [this.segments, other.segments];
    const segments = (isStored && zipped(condition, ours, theirs)) || [
      ...guarded(ours, condition),
      ...guarded(theirs, not(condition)),
    ];
    return new List(segments, isStored).frozen(this, other);
  }

  override replaced(replace: Substitution): List {
    this.#journal?.noteRead(this);
    // What a loop has collected binds the loop's own variables, which `replace` must not reach.
    const segments = this.#segments.map((segment) => replacedIn(renamed(segment), replace));
    return new List(segments, this.isStored).frozen(this);
  }

  override terms(): Term[] {
    return this.#segments.flatMap(({ when, binders, guard, item, order }) => [
      when,
      ...binders.flatMap(({ span }) => (span ? [span.low, span.high] : [])),
      guard,
      ...termsOf(item),
      ...order,
    ]);
  }

  override contents(): List {
    return this.isStored ? this : this.changed(contentsOf);
  }

  /** A copy with `change(item)` for each item, which must stand for the same data. */
  changed(change: (item: Value) => Value): List {
    // Two arrays that one loop has filled have the same binders, and one may be an item of the other.
    const segments = this.segments.map(renamed).map((segment) => {
      const { result, hazards } = apart(() =>
        where(and(segment.when, segment.guard), () => change(segment.item), NEVER),
      );
      const forSome = (term: Term): Term => existsFor(variablesOf(segment), term);
      execution.hazards.push(...hazards.map((one) => changed(one, forSome)));
      return result === NEVER ? single(NEVER, FALSE) : { ...segment, item: result };
    });
    return new List(segments);
  }

  /** The items that pass a test, which only builds a formula. */
  only(test: (item: Value) => Term): List {
    const segments = this.segments
      .map(renamed)
      .map(({ when, binders, guard, item, order }) =>
        binders.length === 0
          ? single(item, and(when, test(item)))
          : narrowed({ when, binders, guard: and(guard, test(item)), item, order }),
      );
    return new List(segments);
  }

  /** Makes a loop over it notice when one of the arrays changes that it was made from. */
  showing(...others: readonly List[]): this {
    this.source = () => others.flatMap(({ version }) => version);
    return this;
  }

  get length(): Term {
    return plus(...this.segments.map(countOf));
  }

  /** Each segment with fresh binders, and the position of its item. */
  #placed(): { readonly segment: Segment; readonly start: Term; readonly end: Term }[] {
    let end = ZERO;
    return this.segments.map((segment) => {
      const start = end;
      end = plus(start, countOf(segment));
      return {
        segment: renamed(segment),
        start: execution.isFinite ? start : sumWhere(start, segment.when),
        end,
      };
    });
  }

  /** An array with `make(item, position)` for each item. `make` only builds a value. */
  positioned(make: (item: Value, position: Term) => Value): List {
    return new List(
      this.#placed().map(({ segment, start }) => ({
        ...segment,
        item: make(segment.item, plus(start, rankIn(segment))),
        whole: undefined,
      })),
    );
  }

  /** Runs `code`, in which `this[position]` is known to be `item`. */
  knowing<T>(position: Term, item: Value, code: () => T): T {
    this.#known.set(position, item);
    try {
      return code();
    } finally {
      this.#known.delete(position);
    }
  }

  /** `undefined` outside the array. */
  at(position: Term): Value {
    if (this.#known.has(position)) return this.#known.get(position);
    const choices = this.#placed().map(({ segment, start, end }) => {
      const { when, item, guard, binders } = segment;
      const offset = minus(position, start);
      const span = denseSpan(segment);
      if (binders.length === 0) return { when: and(when, equals(offset, ZERO)), value: item };
      if (span !== undefined) {
        const own = plus(span.low, offset);
        return {
          when: and(when, isIn(own, span)),
          value: replaced(item, substitution(variablesOf(segment), [own])),
        };
      }
      const sought =
        offset === ZERO ? segment : { ...segment, guard: and(guard, equals(rankIn(segment), offset)) };
      const first = firstIn(sought);
      return {
        when: and(when, offset === ZERO ? first(guard) : isIn(position, { low: start, high: end })),
        value: replaced(item, first),
      };
    });
    return firstOf([...choices, { when: TRUE, value: undefined }]);
  }

  /** The items at the positions of a span, which begins at 0 or later. */
  within({ low, high }: Span): List {
    const segments = this.#placed().map(({ segment, start }): Segment => {
      const [binder] = segment.binders;
      const dense = denseSpan(segment);
      const isKept = (): Term => isIn(plus(start, rankIn(segment)), { low, high });
      if (binder === undefined) return { ...segment, when: and(segment.when, isKept()) };
      if (dense === undefined)
        return narrowed({ ...segment, guard: and(segment.guard, isKept()), whole: undefined });
      const [skipped, kept] = [greatest(minus(low, start), ZERO), minus(high, start)];
      const span = { low: plus(dense.low, skipped), high: least(dense.high, plus(dense.low, kept)) };
      const whole =
        segment.whole && skipped === ZERO ? theoryOf(segment.whole).take(segment.whole, kept) : undefined;
      return { ...segment, binders: [{ ...binder, span }], guard: isIn(binder.variable, span), whole };
    });
    return new List(segments);
  }

  /** The position that `slice` and `at` mean: a negative one counts from the end. */
  fromEnd(position: Term): Term {
    return atMost(ZERO, position) === TRUE
      ? position
      : ite(below(position, ZERO), plus(this.length, position), position);
  }

  reversed(): List {
    return new List(this.segments.toReversed().map(reversed));
  }
}

/** The sum without the parts that vanish where `condition` holds. */
function sumWhere(total: Term, condition: Term): Term {
  if (total.operator === "sum")
    return plus(
      minus(total, plus(...total.operands)),
      ...total.operands.map((part) => sumWhere(part, condition)),
    );
  if (total.operator !== "ite") return total;
  const [test, yes, no] = total.operands as [Term, Term, Term];
  const known = given(test, condition);
  return known === TRUE ? yes : known === FALSE ? no : total;
}

/** A choice between two arrays of the state that is no longer than either; `undefined` if they differ in form. */
function zipped(
  condition: Term,
  ours: readonly Segment[],
  theirs: readonly Segment[],
): Segment[] | undefined {
  const [one, other] = [ours, theirs].map(([first, ...more]) =>
    more.length === 0 && first?.when === TRUE && first.whole ? first : undefined,
  );
  // Two sequences stay one term, which the solver compares without looking at items.
  if (one?.shape !== undefined && one.shape.key === other?.shape?.key)
    return [one.shape.itemsOf(ite(condition, one.whole!, other.whole!))];
  if ([...ours, ...theirs].some(({ binders }) => binders.length > 0)) return undefined;
  return Array.from({ length: Math.max(ours.length, theirs.length) }, (_, i) => {
    const [yes, no] = [ours, theirs].map((segments) => segments[i] ?? single(NEVER, FALSE));
    return single(merge(condition, yes!.item, no!.item), ite(condition, yes!.when, no!.when));
  });
}
