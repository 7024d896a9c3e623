/** Shapes, which write a value as a tuple of terms and read it back. The state and the variables of loops are such tuples. */

import { and, ite, not, or, simplifyGiven } from "../logic/formulas.ts";
import { type SequenceTheory, sequenceTheoryFor, sequenceTheoryOfTerm } from "../logic/sequences.ts";
import { setComprehension } from "../logic/sizes.ts";
import { FALSE, freshVariable, literal, type Sort, Term, TRUE, ZERO } from "../logic/term.ts";
import { refuseToProve } from "./execution.ts";
import { SymbolicArray } from "./list.ts";
import { type MissingFieldCallback, SymbolicRecord } from "./record.ts";
import {
  type ArraySegment,
  arraySegmentOverSpan,
  binderVariablesOf,
  existsSatisfyingValues,
  withFreshBinders,
} from "./segment.ts";
import {
  activeUnionCaseSatisfies,
  firstMatchingValue,
  javaScriptTypeOf,
  type NonUnionValue,
  OpaqueValue,
  SymbolicObject,
  termsOfValue,
  unionCasesOf,
  type Value,
  valueEqualsTerm,
  valueKindOf,
} from "./value.ts";

export abstract class TermTupleShape {
  abstract readonly sorts: readonly Sort[];
  /** Equal for shapes that hold the same values. */
  abstract readonly key: string;
  /** Whether values are `equal` if and only if their terms are. */
  readonly isCanonical: boolean = true;

  /** Whether a value has this shape. */
  fits(value: Value): Term {
    return activeUnionCaseSatisfies(value, (one) => this.fitsSingle(one));
  }

  /** The terms of a value that fits. */
  flatten(value: Value): readonly Term[] {
    const fitting = unionCasesOf(value).filter((one) => this.fitsSingle(one.value) !== FALSE);
    const tuples = fitting.map((one) => this.flattenSingle(one.value));
    return this.sorts.map((sort, i) =>
      tuples.length === 0
        ? defaultTermOfSort(sort)
        : (firstMatchingValue(fitting.map(({ when }, j) => ({ when, value: tuples[j]![i] }))) as Term),
    );
  }

  abstract inflate(terms: readonly Term[]): Value;
  protected abstract fitsSingle(value: NonUnionValue): Term;
  protected abstract flattenSingle(value: NonUnionValue): readonly Term[];
}

/** What stands in the terms that a value does not use, so that equal values have equal terms. */
export function defaultTermOfSort(sort: Sort): Term {
  if (sort === "Set") return setComprehension(freshVariable("Int"), FALSE, undefined);
  return (
    { Bool: FALSE, Int: ZERO, Name: literal("") }[sort] ?? sequenceTheoryOfTerm(freshVariable(sort)).empty
  );
}

/** Cuts a tuple into one for each shape. */
export function splitTermsByShapes(terms: readonly Term[], shapes: readonly TermTupleShape[]): Term[][] {
  const rest = [...terms];
  return shapes.map(({ sorts }) => rest.splice(0, sorts.length));
}

export class SingleTermShape extends TermTupleShape {
  readonly sorts: readonly Sort[];
  readonly key: string;
  readonly #isDeclared: boolean;

  /** @param isDeclared whether it is that of a type, which takes a fraction if that is whole */
  constructor(sort: Sort, { isDeclared = false } = {}) {
    super();
    this.#isDeclared = isDeclared;
    this.sorts = [sort];
    this.key = sort;
  }

  inflate = ([term]: readonly Term[]): Value => term;
  protected flattenSingle = (value: NonUnionValue): Term[] => [value as Term];

  protected fitsSingle(value: NonUnionValue): Term {
    if (
      this.#isDeclared &&
      value instanceof SymbolicObject &&
      !value.isExact &&
      javaScriptTypeOf(value) === javaScriptTypeOf(defaultTermOfSort(this.key))
    )
      refuseToProve(`a proof cannot tell whether ${value.noun} is a value of this type`);
    return literal(valueKindOf(value) === this.key);
  }
}

/** Values of the same kind as `sample` that differ only in their terms: `null`, a function, or a part of the state. */
export class SameKindShape extends TermTupleShape {
  readonly sorts: readonly Sort[];
  readonly key: string;
  override readonly isCanonical: boolean;
  readonly #sample: NonUnionValue;

  constructor(sample: NonUnionValue) {
    super();
    this.isCanonical = sample === null;
    this.sorts = termsOfValue(sample).map(({ sort }) => sort);
    this.key = sample instanceof SymbolicObject ? sample.noun : String(sample);
    this.#sample = sample;
  }

  inflate(terms: readonly Term[]): Value {
    const rest = [...terms];
    return this.#sample instanceof SymbolicObject ? this.#sample.replaced(() => rest.shift()!) : this.#sample;
  }

  protected fitsSingle = (value: NonUnionValue): Term =>
    literal(valueKindOf(value) === valueKindOf(this.#sample));
  protected flattenSingle = termsOfValue;
}

/** How a value was made, which it keeps. */
export interface ValueOrigin {
  readonly isStored: boolean;
}

interface RecordOrigin extends ValueOrigin {
  /** Whether it is a declared type, where a whole message may stand for a record. */
  readonly isDeclared?: boolean;
  /** The name of a message, which its values have as their `type`. */
  readonly tag?: string | undefined;
  readonly onAbsence?: MissingFieldCallback | undefined;
}

/** A search takes any object with the right fields for a record.  @throws Unprovable if the proof does not know the fields */
export function refuseOpaqueObjectAsRecord(value: NonUnionValue): void {
  if (value instanceof OpaqueValue && value.type === "object")
    refuseToProve(`a proof cannot store ${value.noun} as a record: copy its fields into a plain object`);
}

export class RecordShape extends TermTupleShape {
  readonly sorts: readonly Sort[];
  readonly key: string;
  override readonly isCanonical: boolean;
  /** In alphabetical order. */
  readonly names: string;
  readonly #fields: ReadonlyMap<string, TermTupleShape>;
  readonly #origin: RecordOrigin;

  constructor(fields: ReadonlyMap<string, TermTupleShape>, origin: RecordOrigin) {
    super();
    this.sorts = [...fields.values()].flatMap(({ sorts }) => sorts);
    this.key = `${origin.isStored}${origin.onAbsence ? "!" : ""}${origin.tag ?? ""}{${[...fields].map(([name, { key }]) => `${name}:${key}`)}}`;
    this.isCanonical = [...fields.values()].every((shape) => shape.isCanonical);
    this.names = JSON.stringify([...fields.keys()].sort());
    this.#fields = fields;
    this.#origin = origin;
  }

  get isMessage(): boolean {
    return this.#origin.tag !== undefined;
  }

  inflate(terms: readonly Term[]): SymbolicRecord {
    const { tag, isStored, onAbsence } = this.#origin;
    const parts = splitTermsByShapes(terms, [...this.#fields.values()]);
    const entries = [...this.#fields].map(([name, shape], i) => [name, shape.inflate(parts[i]!)] as const);
    return new SymbolicRecord(
      tag === undefined ? entries : [["type", literal(tag)], ...entries],
      isStored,
      onAbsence,
    ).frozen();
  }

  protected fitsSingle(value: NonUnionValue): Term {
    const { tag, isDeclared } = this.#origin;
    if (isDeclared) refuseOpaqueObjectAsRecord(value);
    if (!(value instanceof SymbolicRecord)) return FALSE;
    // A shape that is not declared keeps the order of the fields.
    if (!isDeclared && value.kind !== JSON.stringify([...this.#fields.keys()])) return FALSE;
    const names = value.names.filter((name) => !(isDeclared && name === "type" && !this.#fields.has(name)));
    if (names.length !== this.#fields.size || names.some((name) => !this.#fields.has(name))) return FALSE;
    const hasTag =
      tag === undefined || !value.names.includes("type")
        ? TRUE
        : valueEqualsTerm(value.get("type"), literal(tag));
    return and(hasTag, ...[...this.#fields].map(([name, shape]) => shape.fits(value.get(name))));
  }

  protected flattenSingle(value: NonUnionValue): Term[] {
    return [...this.#fields].flatMap(([name, shape]) => shape.flatten((value as SymbolicRecord).get(name)));
  }
}

/** One of several shapes: a flag for each but the first, and then the terms of all. */
export class UnionShape extends TermTupleShape {
  readonly sorts: readonly Sort[];
  readonly key: string;
  override readonly isCanonical: boolean;
  readonly #shapes: readonly TermTupleShape[];

  constructor(shapes: readonly TermTupleShape[]) {
    super();
    this.sorts = [...shapes.slice(1).map(() => "Bool"), ...shapes.flatMap(({ sorts }) => sorts)];
    this.key = `(${shapes.map(({ key }) => key).join("|")})`;
    // Records that list the same fields in different orders can be equal.
    const forms = new Set(shapes.map((shape) => (shape instanceof RecordShape ? shape.names : shape)));
    this.isCanonical = forms.size === shapes.length && shapes.every((shape) => shape.isCanonical);
    this.#shapes = shapes;
  }

  /** For each shape, whether it is the one, and its terms. Where several flags are set, the last counts. */
  parts(terms: readonly Term[]): { readonly when: Term; readonly flag: Term; readonly terms: Term[] }[] {
    const flags = [TRUE, ...terms.slice(0, Math.max(0, this.#shapes.length - 1))];
    return splitTermsByShapes(terms.slice(flags.length - 1), this.#shapes).map((terms, i) => ({
      when: and(flags[i]!, ...flags.slice(i + 1).map(not)),
      flag: flags[i]!,
      terms,
    }));
  }

  inflate(terms: readonly Term[]): Value {
    const choices = this.parts(terms).map(({ flag, terms }, i) => ({
      when: flag,
      value: this.#shapes[i]!.inflate(terms),
    }));
    return firstMatchingValue(choices.toReversed());
  }

  override flatten(value: Value): Term[] {
    const fitting = this.#shapes.map((shape) => shape.fits(value));
    const flags = fitting.map((fits, i) => and(fits, ...fitting.slice(i + 1).map(not)));
    const parts = this.#shapes.flatMap((shape, i) =>
      shape.flatten(value).map((term) => ite(flags[i]!, term, defaultTermOfSort(term.sort))),
    );
    return [...flags.slice(1), ...parts];
  }

  protected fitsSingle(value: NonUnionValue): Term {
    const isOfMessages = this.#shapes.some((shape) => shape instanceof RecordShape && shape.isMessage);
    if (isOfMessages && value instanceof SymbolicRecord && !value.has("type"))
      refuseToProve("a message in a channel needs its type: write send({ type: …, … })");
    return or(...this.#shapes.map((shape) => shape.fits(value)));
  }

  protected flattenSingle = (value: NonUnionValue): Term[] => this.flatten(value);
}

/** Whether all items of an array pass a test that only builds a formula. */
export function allItemsSatisfy(list: SymbolicArray, test: (item: Value) => Term): Term {
  return and(
    ...list.segments
      .map(withFreshBinders)
      .map((segment) =>
        not(
          and(
            segment.when,
            existsSatisfyingValues(binderVariablesOf(segment), and(segment.guard, not(test(segment.item)))),
          ),
        ),
      ),
  );
}

/** Arrays whose items all have one shape. */
export abstract class ArrayShape extends TermTupleShape {
  override readonly isCanonical: boolean;
  protected readonly item: TermTupleShape;

  constructor(item: TermTupleShape) {
    super();
    this.isCanonical = item.isCanonical;
    this.item = item;
  }

  protected fitsSingle(value: NonUnionValue): Term {
    return value instanceof SymbolicArray ? allItemsSatisfy(value, (item) => this.item.fits(item)) : FALSE;
  }
}

/** Arrays of any length, as one term. */
export class SequenceShape extends ArrayShape {
  readonly sorts: readonly Sort[];
  readonly key: string;
  readonly theory: SequenceTheory;
  readonly #isStored: boolean;

  constructor(item: TermTupleShape, { isStored }: ValueOrigin) {
    super(item);
    this.theory = sequenceTheoryFor(item.sorts);
    this.sorts = [this.theory.sort];
    this.key = `${isStored}[${item.key}]`;
    this.#isStored = isStored;
  }

  inflate([whole]: readonly Term[]): SymbolicArray {
    return new SymbolicArray([this.itemsOf(whole!)], this.#isStored).frozen();
  }

  itemsOf(whole: Term): ArraySegment {
    const { theory } = this;
    const all = arraySegmentOverSpan({ low: ZERO, high: theory.length(whole) }, (i) =>
      this.item.inflate(theory.at(whole, i)),
    );
    return { ...all, whole, shape: this };
  }

  protected flattenSingle(value: NonUnionValue): Term[] {
    const [list, { theory }] = [value as SymbolicArray, this];
    let [sequence, hasItems] = [theory.empty, FALSE];
    for (const segment of list.segments) {
      const { when, binders, item, whole } = segment;
      const start =
        sequence.operator === "ite" && simplifyGiven(sequence.operands[0]!, when) === TRUE
          ? sequence.operands[1]!
          : sequence;
      if (binders.length === 0) sequence = ite(when, theory.append(start, this.item.flatten(item)), sequence);
      else if (and(hasItems, when) === FALSE && this.#isWhole(segment))
        sequence = ite(when, whole!, sequence);
      else {
        const position = freshVariable("Int");
        return [theory.tabulate(list.length, position, this.item.flatten(list.itemOrHoleAt(position)))];
      }
      hasItems = or(hasItems, when);
    }
    return [sequence];
  }

  /** Whether a segment still has the items of its sequence, in the terms of this shape. */
  #isWhole({ binders, item, whole, shape }: ArraySegment): boolean {
    const { theory } = this;
    if (whole?.sort !== theory.sort) return false;
    if (this.isCanonical && shape?.key === this.key) return true;
    const terms = this.item.flatten(item);
    const hasItemsOf = (sequence: Term): boolean =>
      theory.at(sequence, binders[0]!.variable).every((term, i) => term === terms[i]) ||
      (theory.isTaken(sequence) && hasItemsOf(sequence.operands[0]!));
    return hasItemsOf(whole);
  }
}

/** The least shape that all of `values` fit. */
export function commonShapeOf(values: readonly Value[]): TermTupleShape {
  const kinds = new Map<unknown, NonUnionValue[]>();
  for (const { value } of values.flatMap(unionCasesOf))
    kinds.set(valueKindOf(value), [...(kinds.get(valueKindOf(value)) ?? []), value]);
  const shapes = [...kinds.values()].map((alike): TermTupleShape => {
    const [first] = alike;
    if (first instanceof Term) return new SingleTermShape(first.sort);
    const isStored = alike.every((one) => (one as SymbolicRecord | SymbolicArray | undefined)?.isStored);
    if (first instanceof SymbolicArray)
      return new SequenceShape(
        commonShapeOf((alike as SymbolicArray[]).flatMap(({ segments }) => segments.map(({ item }) => item))),
        { isStored },
      );
    if (!(first instanceof SymbolicRecord)) return new SameKindShape(first?.sample ?? first);
    const fields = first.names.map(
      (name) => [name, commonShapeOf((alike as SymbolicRecord[]).map((one) => one.get(name)))] as const,
    );
    const { onAbsence } = (alike as SymbolicRecord[]).find((one) => one.onAbsence) ?? first;
    return new RecordShape(new Map(fields), { isStored, onAbsence });
  });
  return shapes.length === 1 ? shapes[0]! : new UnionShape(shapes);
}
