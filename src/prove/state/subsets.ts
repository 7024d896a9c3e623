/** `subset` and `majority`: a flag for each element if those are few, and otherwise a set whose size is known. */

import { slice } from "../code/array-methods.ts";
import { and, atMost, ite, not } from "../logic/formulas.ts";
import { isIn, member, type Span, setOf, size, within } from "../logic/sizes.ts";
import { plus } from "../logic/sums.ts";
import { FALSE, literal, ONE, type Sort, type Term, TRUE, variable, ZERO } from "../logic/term.ts";
import { equal } from "../values/equality.ts";
import { refuse } from "../values/execution.ts";
import { List } from "../values/list.ts";
import { isAtMost } from "../values/numbers.ts";
import { family, single } from "../values/segment.ts";
import { allItems, Shape } from "../values/shapes.ts";
import type { Single, Value } from "../values/value.ts";
import { allValues, flagScalar, type Scalar, type Tuple } from "./scalars.ts";

/** With more elements, the subsets are not listed. */
const MOST_LISTED = 7;
const MOST_FLAGS = 16;

export function subsetScalar(of: Scalar, least: Term, most: Value): Scalar {
  const span = of.shape.key === "Int" ? of.columns[0]!.span : undefined;
  const flags =
    of.few !== undefined && (of.few.length <= MOST_FLAGS || span === undefined) ? of.few : undefined;
  if (flags === undefined && span === undefined)
    refuse("a proof needs nodes, a range or a small type in a subset");
  const shape = flags ? new FlagsShape(of, flags) : new SetShape(of, span!);
  const count = (terms: Tuple): Term =>
    flags ? plus(...terms.map((flag) => ite(flag, ONE, ZERO))) : size(terms[0]!);
  const allows = (terms: Tuple): Term =>
    and(flags ? TRUE : within(terms[0]!, span!), atMost(least, count(terms)), isAtMost(count(terms), most));
  const masks =
    flags && flags.length <= MOST_LISTED
      ? Array.from({ length: 2 ** flags.length }, (_, mask) =>
          flags.map((_, i) => literal((mask >> i) % 2 === 1)),
        )
      : undefined;
  return {
    shape,
    columns: flags?.flatMap(() => flagScalar.columns) ?? [{}],
    initial: () => shape.flatten(slice(allValues(of), ZERO, least)),
    allows,
    isFull: () => FALSE,
    isUnlimited: false,
    few: masks?.every((mask) => allows(mask).literal !== undefined)
      ? masks.filter((mask) => allows(mask) === TRUE)
      : undefined,
    keys: (terms) =>
      flags && flags.length <= MOST_FLAGS
        ? terms.toReversed().flatMap((flag) => flagScalar.keys([flag]))
        : [undefined],
    isVolatile: of.isVolatile === true,
  };
}

abstract class SubsetShape extends Shape {
  readonly key = "subset";
  protected readonly of: Scalar;

  constructor(of: Scalar) {
    super();
    this.of = of;
  }

  protected fitsSingle(value: Single): Term {
    const { shape, allows } = this.of;
    if (!(value instanceof List)) return FALSE;
    return allItems(value, (item) => and(shape.fits(item), allows(shape.flatten(item))));
  }
}

class FlagsShape extends SubsetShape {
  readonly sorts: readonly Sort[];
  readonly #elements: readonly Value[];

  constructor(of: Scalar, elements: readonly Tuple[]) {
    super(of);
    this.sorts = elements.map(() => "Bool");
    this.#elements = elements.map((terms) => of.shape.inflate(terms));
  }

  inflate(flags: Tuple): List {
    return new List(
      this.#elements.map((element, i) => single(element, flags[i])),
      true,
    );
  }

  protected flattenSingle(value: Single): Term[] {
    return this.#elements.map((element) => not(allItems(value as List, (item) => not(equal(item, element)))));
  }
}

class SetShape extends SubsetShape {
  readonly sorts = ["Set"];
  readonly #span: Span;

  constructor(of: Scalar, span: Span) {
    super(of);
    this.#span = span;
  }

  inflate([whole]: Tuple): List {
    const all = family(this.#span, (element) => element, this.of.columns[0]!.isNode);
    return new List([{ ...all, guard: member(all.item as Term, whole!), whole }], true);
  }

  protected flattenSingle(value: Single): Term[] {
    const element = variable("Int");
    const isThere = not(allItems(value as List, (item) => not(equal(item, element))));
    const [first] = (value as List).segments;
    const isWhole = first?.whole?.sort === "Set" && isThere === member(element, first.whole);
    return [isWhole ? first.whole! : setOf(element, and(isIn(element, this.#span), isThere), this.#span)];
  }
}
