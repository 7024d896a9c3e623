/** `subset` and `majority`: a flag for each element if those are few, and otherwise a set whose size is known. */

import { sliceList } from "../code/lists.ts";
import { evaluationOnlyTerm } from "../logic/computed.ts";
import { FiniteSet, type Literal, tupleKey } from "../logic/data.ts";
import { and, atMost, ite, maxTerm, not, tuplesEqual } from "../logic/formulas.ts";
import {
  type IntegerSpan,
  isSetMember,
  isSubsetOfSpan,
  setCardinality,
  setComprehension,
  spanLength,
} from "../logic/sizes.ts";
import { dependsOnState } from "../logic/smt-lib.ts";
import { plus } from "../logic/sums.ts";
import {
  FALSE,
  freeVariablesIn,
  freshVariable,
  literal,
  ONE,
  type Sort,
  Term,
  TRUE,
  ZERO,
} from "../logic/term.ts";
import { refuseToProve } from "../values/execution.ts";
import { SymbolicArray } from "../values/list.ts";
import { isAtMost } from "../values/numbers.ts";
import { uninterpretedRankFunction } from "../values/positions.ts";
import { arraySegmentOverSpan, singleItemSegment } from "../values/segment.ts";
import { allItemsSatisfy, TermTupleShape } from "../values/shapes.ts";
import type { NonUnionValue, Value } from "../values/value.ts";
import { allValuesOfType, booleanScalarType, type SymbolicScalarType, type TermTuple } from "./scalars.ts";

/** With more elements, the subsets are not listed. */
const MAX_LISTED = 7;
/** With more elements, subsets come in the order of their sizes first. */
const MAX_FLAGS = 16;

export function subsetScalarType(of: SymbolicScalarType, least: Term, most: Value): SymbolicScalarType {
  const span = of.shape.key === "Int" ? of.columns[0]!.span : undefined;
  const flags =
    of.few !== undefined && (of.few.length <= MAX_FLAGS || span === undefined) ? of.few : undefined;
  if (flags === undefined && span === undefined)
    refuseToProve("a proof needs nodes, a range or a small type in a subset");
  if (span !== undefined && freeVariablesIn([span.low, span.high]).length > 0)
    refuseToProve("a proof cannot follow the subsets of a type that changes in a loop: count with filter");
  const shape = flags ? new FlagsShape(of, flags) : new SetShape(of, span!);
  const count = (terms: TermTuple): Term =>
    flags ? plus(...terms.map((flag) => ite(flag, ONE, ZERO))) : setCardinality(terms[0]!);
  const allows = (terms: TermTuple): Term =>
    and(
      flags ? TRUE : isSubsetOfSpan(terms[0]!, span!),
      atMost(least, count(terms)),
      isAtMost(count(terms), most),
    );
  const masks =
    flags && flags.length <= MAX_LISTED
      ? Array.from({ length: 2 ** flags.length }, (_, mask) =>
          flags.map((_, i) => literal((mask >> i) % 2 === 1)),
        )
      : undefined;
  const positionOf = uninterpretedRankFunction("Set", (world, set) => {
    const elements = (set as FiniteSet).elements.toReversed() as number[];
    return (world.value(spanLength(span!)) as number) > MAX_FLAGS ? [elements.length, ...elements] : elements;
  });
  return {
    shape,
    count: () =>
      evaluationOnlyTerm([of.count(), ifOfBounds(least) ?? ZERO, ifOfBounds(most) ?? of.count()], subsetsOf),
    columns: flags?.flatMap(() => booleanScalarType.columns) ?? [{}],
    initial: () => shape.flatten(sliceList(allValuesOfType(of), ZERO, maxTerm(least, ZERO))),
    allows,
    isFull: () => FALSE,
    isUnlimited: false,
    few: masks?.every((mask) => allows(mask).literal !== undefined)
      ? masks.filter((mask) => allows(mask) === TRUE)
      : undefined,
    keys(terms) {
      if (flags === undefined) return [positionOf(terms[0]!)];
      const mask = terms.toReversed().flatMap((flag) => booleanScalarType.keys([flag]));
      return flags.length > MAX_FLAGS ? [count(terms), ...mask] : mask;
    },
    encode(value) {
      if (flags === undefined) return [new FiniteSet(value as Literal[])];
      const chosen = (value as unknown[]).map((element) => tupleKey(of.encode(element)!));
      return flags.map((terms) => chosen.includes(tupleKey(terms.map((term) => term.literal!))));
    },
    isVolatile: of.isVolatile === true,
  };
}

/** A size that the state, a parameter or a loop decides may be any. */
const ifOfBounds = (size: Value): Term | undefined =>
  size instanceof Term && size.free.length === 0 && !dependsOnState([size]) ? size : undefined;

/** How many subsets there are with a size between two numbers. */
function subsetsOf([elements, least, most]: number[]): number {
  let all = 0;
  let ofSize = 1;
  for (let size = 0; size <= Math.min(most!, elements!); size++) {
    if (size >= least!) all += ofSize;
    ofSize *= (elements! - size) / (size + 1);
  }
  return all;
}

abstract class SubsetShape extends TermTupleShape {
  readonly key: string;
  protected readonly of: SymbolicScalarType;

  /** @param domain terms that say which elements there are */
  constructor(of: SymbolicScalarType, domain: TermTuple) {
    super();
    this.key = `${this.constructor.name} ${of.shape.key} ${domain.map(({ id }) => id)}`;
    this.of = of;
  }

  protected fitsSingle(value: NonUnionValue): Term {
    const { shape, allows } = this.of;
    if (!(value instanceof SymbolicArray)) return FALSE;
    return allItemsSatisfy(value, (item) => and(shape.fits(item), allows(shape.flatten(item))));
  }

  /** Compares terms, since a type takes a value in several forms: a subset in any order, a message for a record. */
  protected has(items: NonUnionValue, element: TermTuple): Term {
    return not(
      allItemsSatisfy(items as SymbolicArray, (item) =>
        not(tuplesEqual(this.of.shape.flatten(item), element)),
      ),
    );
  }
}

class FlagsShape extends SubsetShape {
  readonly sorts: readonly Sort[];
  readonly #elements: readonly TermTuple[];
  readonly #values: readonly Value[];

  constructor(of: SymbolicScalarType, elements: readonly TermTuple[]) {
    super(of, elements.flat());
    this.sorts = elements.map(() => "Bool");
    this.#elements = elements;
    this.#values = elements.map((terms) => of.shape.inflate(terms));
  }

  inflate(flags: TermTuple): SymbolicArray {
    return new SymbolicArray(
      this.#values.map((value, i) => singleItemSegment(value, flags[i])),
      true,
    );
  }

  protected flattenSingle(value: NonUnionValue): Term[] {
    return this.#elements.map((element) => this.has(value, element));
  }
}

class SetShape extends SubsetShape {
  readonly sorts = ["Set"];
  readonly #span: IntegerSpan;

  constructor(of: SymbolicScalarType, span: IntegerSpan) {
    super(of, [span.low, span.high]);
    this.#span = span;
  }

  inflate([whole]: TermTuple): SymbolicArray {
    const all = arraySegmentOverSpan(this.#span, (element) => element, this.of.columns[0]!.isNode);
    return new SymbolicArray([{ ...all, guard: isSetMember(all.item as Term, whole!), whole }], true);
  }

  protected flattenSingle(value: NonUnionValue): Term[] {
    const element = freshVariable("Int");
    const isThere = this.has(value, [element]);
    const [first] = (value as SymbolicArray).segments;
    const isWhole = first?.whole?.sort === "Set" && isThere === isSetMember(element, first.whole);
    return [isWhole ? first.whole! : setComprehension(element, isThere, this.#span)];
  }
}
