/** The immutable types of a model, with sizes that may be symbolic. Each says which tuples of terms are its values. */

import { listIncludes } from "../code/lists.ts";
import { evaluationOnlyProduct } from "../logic/computed.ts";
import { type ConcreteDatum, defaultDatumOfSort } from "../logic/data.ts";
import { and, atMost, equals, ite, not, or, tuplesEqual } from "../logic/formulas.ts";
import { type IntegerSpan, isInSpan, spanLength } from "../logic/sizes.ts";
import { integerLiteralsBetween, plus } from "../logic/sums.ts";
import {
  FALSE,
  FunctionSymbol,
  freeVariablesIn,
  freshVariable,
  literal,
  ONE,
  type Term,
  TRUE,
  ZERO,
} from "../logic/term.ts";
import { concretizeValue } from "../values/concrete.ts";
import { noteHazard, refuseToProve, symbolicExecution } from "../values/execution.ts";
import { SymbolicArray } from "../values/list.ts";
import {
  OUT_OF_TYPE_RANK_SYMBOL,
  rankOfOutOfTypeName,
  uninterpretedRankFunction,
} from "../values/positions.ts";
import {
  type ArraySegment,
  binderVariablesOf,
  integerSpanSegments,
  type SegmentBinder,
  singleItemSegment,
} from "../values/segment.ts";
import {
  defaultTermOfSort,
  RecordShape,
  SameKindShape,
  SingleTermShape,
  splitTermsByShapes,
  type TermTupleShape,
  UnionShape,
} from "../values/shapes.ts";
import { firstMatchingValue, integerTermOf, resolveDraftsToValues, type Value } from "../values/value.ts";

export type TermTuple = readonly Term[];

/** What is known of one term of every value. */
export interface ScalarTermDomain extends Omit<SegmentBinder, "variable"> {
  readonly values?: readonly Term[] | undefined;
}

export interface SymbolicScalarType {
  readonly shape: TermTupleShape;
  readonly columns: readonly ScalarTermDomain[];
  initial(): TermTuple;
  /** Whether a tuple is a value, and in the one form that `shape` gives it. */
  allows(terms: TermTuple): Term;
  /** Whether a tuple has more items than a sequence in it has room for. */
  isFull(terms: TermTuple): Term;
  /** Whether the room of a sequence in it grows with the bounds. A proof does not limit those. */
  readonly isUnlimited: boolean;
  /** How many values it has at most, for the check of the translation. */
  count(): Term;
  /** Its values in order, if they are few. */
  readonly few: readonly TermTuple[] | undefined;
  /** Values come in the lexicographic order of these keys, which differ for any two, also outside the type. */
  keys(terms: TermTuple): TermTuple;
  /** What the terms of a real value are. `undefined` for a message of another type. */
  encode(value: unknown): readonly ConcreteDatum[] | undefined;
  /** Its values, if it has a better way than to bind all terms. */
  items?(): ArraySegment[];
  /** Whether it has no value, if its constructor has no hazard for that. */
  isEmpty?(): Term;
  /** Whether a crash changes a part of its values. */
  readonly isVolatile?: boolean;
}

const MAX_FEW = 128;
const SIMPLE = {
  isFull: () => FALSE,
  isUnlimited: false,
  encode: (value: unknown) => [value as ConcreteDatum],
};

export function rangeScalarType(span: IntegerSpan, isNode: boolean): SymbolicScalarType {
  const [low, high] = [span.low.literal, span.high.literal] as (number | undefined)[];
  const values = low === undefined || high === undefined ? undefined : integerLiteralsBetween(low, high - 1);
  return {
    ...SIMPLE,
    shape: new SingleTermShape("Int", { isDeclared: true }),
    count: () => spanLength(span),
    columns: [{ span, isNode, values }],
    initial: () => [span.low],
    allows: ([term]) => isInSpan(term!, span),
    few: values?.map((value) => [value]),
    keys: (terms) => terms,
    items: () => integerSpanSegments(span, isNode),
  };
}

export const booleanScalarType: SymbolicScalarType = {
  ...SIMPLE,
  shape: new SingleTermShape("Bool"),
  count: () => literal(2),
  columns: [{ values: [FALSE, TRUE] }],
  initial: () => [FALSE],
  allows: () => TRUE,
  few: [[FALSE], [TRUE]],
  keys: ([term]) => [ite(term!, ONE, ZERO)],
};

export function enumScalarType(given: SymbolicArray): SymbolicScalarType {
  const { segments } = given;
  const names = new SymbolicArray(segments);
  const shape = new SingleTermShape("Name", { isDeclared: true });
  if (segments.some(({ item }) => shape.fits(item) !== TRUE))
    refuseToProve("a proof needs strings as the names of oneOf");
  const isFixed = segments.every(
    ({ when, binders, item }) =>
      when === TRUE && binders.length === 0 && (item as Term).literal !== undefined,
  );
  const values = isFixed ? segments.map(({ item }) => item as Term) : undefined;
  const own = segments.flatMap(binderVariablesOf);
  const isOfLoop = freeVariablesIn(names.terms()).some((one) => !own.includes(one));
  const positionOf = uninterpretedRankFunction("Name", (world, name) => {
    const at = (concretizeValue(world, names) as ConcreteDatum[]).indexOf(name);
    return [at < 0 ? rankOfOutOfTypeName(name) : at];
  });
  return {
    ...SIMPLE,
    shape,
    count: () => names.length,
    isEmpty: () => atMost(names.length, ZERO),
    columns: [{ values }],
    initial: () => shape.flatten(names.at(ZERO)),
    allows: ([term]) => listIncludes(names, term),
    few: values?.map((value) => [value]),
    keys([term]) {
      if (isOfLoop) refuseToProve("a proof cannot order the names of a type that changes in a loop");
      return [values ? rankAmong(values, term!) : positionOf(term!)];
    },
    items: () => [...segments],
  };
}

function rankAmong(names: readonly Term[], name: Term): Term {
  const ranks = names.map((one, i) => ({ when: equals(name, one), value: literal(i) }));
  // A small size has no facts that rest on the order.
  const stray = symbolicExecution.isFinite ? [] : [{ when: TRUE, value: OUT_OF_TYPE_RANK_SYMBOL.of(name) }];
  return integerTermOf(firstMatchingValue([...ranks, ...stray]));
}

/** The columns of a part that a value may lack. */
export const optionalTermDomainsOf = ({ shape, columns }: SymbolicScalarType): ScalarTermDomain[] =>
  columns.map(({ values }, i) => ({ values: values && [...values, defaultTermOfSort(shape.sorts[i]!)] }));

/** Whether the terms of a part are a value of its type if the part is there, and the defaults if it is not. */
export const isWellTypedOrAbsent = (
  part: SymbolicScalarType,
  { when, terms }: { when: Term; terms: TermTuple },
): Term => ite(when, part.allows(terms), tuplesEqual(terms, part.shape.sorts.map(defaultTermOfSort)));

/** A value of any one of some types. */
export function unionScalarType(options: readonly SymbolicScalarType[]): SymbolicScalarType {
  const shape = new UnionShape(options.map((one) => one.shape));
  const chosen = (i: number, terms: TermTuple): TermTuple => [
    ...options.slice(1).map((_, j) => literal(i === j + 1)),
    ...options.flatMap((one, j) => (i === j ? terms : one.shape.sorts.map(defaultTermOfSort))),
  ];
  return {
    shape,
    count: () => plus(...options.map((one) => one.count())),
    columns: [
      ...options.slice(1).flatMap(() => booleanScalarType.columns),
      ...options.flatMap(optionalTermDomainsOf),
    ],
    initial: () => chosen(0, options[0]!.initial()),
    allows: (terms) =>
      and(
        ...shape
          .parts(terms)
          .map((part, i) =>
            and(i === 0 ? TRUE : equals(part.flag, part.when), isWellTypedOrAbsent(options[i]!, part)),
          ),
      ),
    isFull: (terms) => or(...shape.parts(terms).map((part, i) => options[i]!.isFull(part.terms))),
    isUnlimited: options.some(({ isUnlimited }) => isUnlimited),
    few: options.every(({ few }) => few)
      ? options.flatMap(({ few }, i) => few!.map((terms) => chosen(i, terms)))
      : undefined,
    keys(terms) {
      const parts = shape.parts(terms);
      const position = integerTermOf(
        firstMatchingValue(parts.map(({ flag }, i) => ({ when: flag, value: literal(i) })).toReversed()),
      );
      return [position, ...parts.flatMap((part, i) => options[i]!.keys(part.terms))];
    },
    encode(value) {
      const at = options.findIndex((one) => one.encode(value) !== undefined);
      const parts = options.flatMap((one, i) =>
        i === at ? one.encode(value)! : one.shape.sorts.map(defaultDatumOfSort),
      );
      return [...options.slice(1).map((_, i) => at === i + 1), ...parts];
    },
    isVolatile: options.some(({ isVolatile }) => isVolatile),
  };
}

export const nullScalarType: SymbolicScalarType = {
  ...SIMPLE,
  shape: new SameKindShape(null),
  count: () => ONE,
  columns: [],
  initial: () => [],
  allows: () => TRUE,
  few: [[]],
  keys: () => [],
  encode: (value) => (value === null ? [] : undefined),
};

export function recordScalarType(
  fields: ReadonlyMap<string, SymbolicScalarType>,
  { tag, isVolatile }: { tag?: string | undefined; isVolatile: boolean },
): SymbolicScalarType {
  // Printing any part of the state that holds such a value would throw.
  if (fields.has("toString")) refuseToProve("a proof cannot take toString as the name of a field: rename it");
  const all = [...fields.values()];
  const each = <T>(terms: TermTuple, code: (field: SymbolicScalarType, own: TermTuple) => T): T[] =>
    splitTermsByShapes(
      terms,
      all.map(({ shape }) => shape),
    ).map((own, i) => code(all[i]!, own));
  const count = all.reduce((product, { few }) => product * (few?.length ?? Infinity), 1);
  return {
    shape: new RecordShape(new Map([...fields].map(([name, { shape }]) => [name, shape])), {
      isStored: true,
      isDeclared: true,
      tag,
    }),
    count: () => evaluationOnlyProduct(all.map((field) => field.count())),
    columns: all.flatMap(({ columns }) => columns),
    initial: () => all.flatMap((field) => field.initial()),
    isEmpty: () => or(...all.flatMap((field) => field.isEmpty?.() ?? [])),
    allows: (terms) => and(...each(terms, (field, own) => field.allows(own))),
    isFull: (terms) => or(...each(terms, (field, own) => field.isFull(own))),
    isUnlimited: all.some(({ isUnlimited }) => isUnlimited),
    few:
      count > MAX_FEW
        ? undefined
        : all.reduce<TermTuple[]>(
            (starts, { few }) => starts.flatMap((start) => few!.map((own) => [...start, ...own])),
            [[]],
          ),
    keys: (terms) => each(terms, (field, own) => field.keys(own)).flat(),
    encode(value) {
      const record = value as { readonly [name: string]: unknown };
      if (tag !== undefined && record.type !== tag) return undefined;
      return [...fields].flatMap(([name, field]) => field.encode(record[name])!);
    },
    isVolatile: tag === undefined && (isVolatile || all.some((field) => field.isVolatile)),
  };
}

/** The terms of a value that goes into the state, or is only sought there. It is a hazard if the type does not have it. */
export function typeCheckedTermsOf(
  scalar: SymbolicScalarType,
  given: Value,
  path: string,
  { isSought = false } = {},
): TermTuple {
  const value = resolveDraftsToValues(given);
  const terms = scalar.shape.flatten(value);
  const isFull = scalar.isFull(terms);
  noteHazard("room", isFull, `${path} has no room for another item`);
  const fits = scalar.shape.fits(value);
  const message = `${path} gets a value outside its type`;
  noteHazard("throws", not(fits), message);
  const overflows = isSought ? undefined : path;
  noteHazard("throws", and(fits, not(or(isFull, scalar.allows(terms)))), message, { overflows });
  return terms;
}

/** The family of the values of a type whose terms pass a test. The test must allow only values of the type. */
export function segmentOfMatchingValues(
  scalar: SymbolicScalarType,
  test: (terms: TermTuple) => Term,
): ArraySegment {
  const terms = scalar.shape.sorts.map(freshVariable);
  return {
    when: TRUE,
    binders: terms.map((own, i) => ({
      variable: own,
      span: scalar.columns[i]!.span,
      isNode: scalar.columns[i]!.isNode,
    })),
    guard: test(terms),
    item: scalar.shape.inflate(terms),
    order: scalar.keys(terms),
  };
}

/** `type.values()` */
export function allValuesOfType(scalar: SymbolicScalarType): SymbolicArray {
  if (scalar.isUnlimited)
    refuseToProve("a proof cannot list all sequences of a type: go through those in the state");
  return new SymbolicArray(
    scalar.items?.() ??
      scalar.few?.map((terms) => singleItemSegment(scalar.shape.inflate(terms))) ?? [wholeFamily(scalar)],
  );
}

/** If the values have subsets in them, the first such binder carries their number. */
function wholeFamily(scalar: SymbolicScalarType): ArraySegment {
  const all = segmentOfMatchingValues(scalar, scalar.allows);
  const at = scalar.shape.sorts.indexOf("Set");
  const subsets = at < 0 ? undefined : scalar.count();
  if (subsets === undefined || subsets.free.length > 0) return all;
  return { ...all, binders: all.binders.with(at, { ...all.binders[at]!, subsets }) };
}

/** Symbols for the terms of any value of a type, each a function of `domain` many integers. */
export function declareSymbolsForType(
  scalar: SymbolicScalarType,
  name: string,
  domain: number,
): FunctionSymbol[] {
  return scalar.shape.sorts.map((sort, i) => {
    const symbol = new FunctionSymbol(name, Array<string>(domain).fill("Int"), sort);
    symbol.values = scalar.columns[i]!.values;
    return symbol;
  });
}
