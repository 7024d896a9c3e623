/** Lists what may be true in a scene, from the values that its expressions have in samples. */
import type { ConjunctEvaluationContext } from "../../../../systems/language/abstraction/conjuncts.ts";
import { OPAQUE_SUCCESS_ANSWER } from "../../../../systems/language/abstraction/tables.ts";
import {
  directSubterms,
  type Term as Expression,
  termAndSubterms,
} from "../../../../systems/language/compile/control-flow-graph.ts";
import {
  isValueOfKind,
  type MapValue,
  sameValue,
  type Value,
} from "../../../../systems/language/compile/values.ts";
import { componentsOfValue, variantNameOf } from "../formulas/shape.ts";
import {
  binaryExpression,
  builtInCallExpression,
  componentExpression,
  distinctExpressions,
  expressionKey,
  fieldExpression,
  forallKeysExpression,
  ghostExpression,
  literalExpression,
  mapEntryExpression,
  negationOf,
  SELF_CLIENT_EXPRESSION,
  tupleExpression,
} from "./expressions.ts";
import type { InvariantBuildingBlocks } from "./material.ts";

/** An expression with its value in each sample; `undefined` where it has an error. */
export interface SampledExpression {
  readonly expression: Expression;
  readonly values: readonly (Value | undefined)[];
}

/** A predicate, with a bit for each sample in which it holds. */
export interface SampledPredicate {
  readonly expression: Expression;
  readonly samples: bigint;
}

const bitsWhere = <T>(items: readonly T[], holds: (item: T, i: number) => boolean): bigint =>
  BigInt(`0b0${items.map((item, i) => Number(holds(item, i))).join("")}`);

/** The parts of a value that an expression may take. */
function stepsInto(expression: Expression, example: Value): Expression[] {
  if (isValueOfKind(example, "some")) return [builtInCallExpression("the", expression)];
  if (isValueOfKind(example, "record"))
    return Object.keys(example.fields).map((name) => fieldExpression(expression, name));
  return componentsOfValue(example).map((_, i) => componentExpression(expression, i));
}

export class SampledPredicates {
  readonly everywhere: bigint;
  /** The facts that may be conditions of others. */
  readonly tests: SampledPredicate[] = [];
  readonly #samples: readonly ConjunctEvaluationContext[];
  readonly #material: InvariantBuildingBlocks;
  readonly #quantities = new Map<string, SampledExpression>();
  /** Of those, the ones that have a sort. */
  readonly #scalars: SampledExpression[];

  constructor(samples: readonly ConjunctEvaluationContext[], material: InvariantBuildingBlocks) {
    this.#samples = samples;
    this.#material = material;
    this.everywhere = bitsWhere(samples, () => true);
    for (const expression of material.expressions) this.#measure(expression);
    const quantities = [...this.#quantities.values()];
    // Tests imply each other anyway.
    const isTest = (one: SampledExpression): boolean =>
      sortOf(one) === "boolean" && ["binary", "unary", "literal"].includes(one.expression.kind);
    this.#scalars = quantities.filter((one) => sortOf(one) !== undefined && !isTest(one));
    for (const quantity of quantities) this.tests.push(...this.#testsOf(quantity));
    const keys = distinctExpressions(
      material.expressions.flatMap((one) => (one.kind === "entry" ? one.key : [])),
    );
    const isFixed = (key: Expression): boolean =>
      termAndSubterms(key).every(({ kind }) => kind === "literal" || kind === "apply");
    for (const key of keys.filter((one) => !isFixed(one)))
      for (const fixed of keys.filter(isFixed))
        this.tests.push(...this.#both(binaryExpression(key, "==", fixed)));
  }

  #measure(expression: Expression): void {
    const identity = expressionKey(expression);
    if (this.#quantities.has(identity)) return;
    const values = this.#samples.map((sample) => sample.value(expression));
    if (values.some((value) => value !== undefined && sameValue(value, OPAQUE_SUCCESS_ANSWER))) return;
    this.#quantities.set(identity, { expression, values });
    if (["some", "tuple", "list", "record", "literal"].includes(expression.kind)) return;
    for (const example of examplesIn(values))
      for (const part of stepsInto(expression, example)) this.#measure(part);
  }

  #fact(expression: Expression): SampledPredicate {
    return { expression, samples: bitsWhere(this.#samples, (sample) => sample.holds(expression)) };
  }

  #both(test: Expression): SampledPredicate[] {
    return [test, negationOf(test)].map((one) => this.#fact(one));
  }

  #testsOf({ expression, values }: SampledExpression): SampledPredicate[] {
    if (expression.kind === "literal") return [];
    const examples = examplesIn(values);
    if (examples.length > 0 && examples.every((value) => typeof value === "boolean"))
      return this.#both(expression);
    const atoms = examples.flatMap((value) =>
      isValueOfKind(value, "some")
        ? [null]
        : value === null || isValueOfKind(value, "member") || isValueOfKind(value, "fail")
          ? [value]
          : [],
    );
    const isBuilt = expression.kind === "some";
    const tests = isBuilt
      ? []
      : distinctExpressions(atoms.map((atom) => binaryExpression(expression, "==", literalExpression(atom))));
    // A map that is read by request remembers which requests it has served.
    const isByRequest = expression.kind === "entry" && isRequest(expression.key) && atoms.length === 0;
    return [
      ...tests,
      ...(isByRequest ? [ghostExpression("has", expression.of, expression.key)] : []),
    ].flatMap((test) => this.#both(test));
  }

  /** Equations between quantities. Of those that are always equal, the first stands for all in equations that hold only sometimes. */
  equations(): SampledPredicate[] {
    return pairsOf(this.#scalars).flatMap(([one, other]) => {
      if (sortOf(one) !== sortOf(other) || (isLiteral(one) && isLiteral(other))) return [];
      const equation = compared(one, "==", other, sameValue);
      return equation.samples === this.everywhere || (this.#isFirst(one) && this.#isFirst(other))
        ? equation
        : [];
    });
  }

  inequalities(): SampledPredicate[] {
    return pairsOf(this.#amounts.filter((one) => this.#isFirst(one))).flatMap(([one, other]) => {
      if (isLiteral(one) && isLiteral(other)) return [];
      const orders = [
        [one, other],
        [other, one],
      ] as const;
      return orders.flatMap(([a, b]) => [
        compared(a, "<", b, (x, y) => x! < y!),
        compared(a, "<=", b, (x, y) => x! <= y!),
      ]);
    });
  }

  /** The constants of the search are often equal by chance, so each stands for itself. */
  #isFirst(quantity: SampledExpression): boolean {
    const isSame = (other: SampledExpression): boolean =>
      !isLiteral(other) &&
      other.values.every((value, i) => value !== undefined && value === quantity.values[i]);
    return isLiteral(quantity) || (this.#scalars.find(isSame) ?? quantity) === quantity;
  }

  /** The numbers whose order may matter. That of clients, objects, hashes and the lengths of strings does not. */
  get #amounts(): SampledExpression[] {
    const objects = new Set(
      this.#material.expressions.flatMap((one) =>
        one.kind === "object-field" ? expressionKey(one.object) : [],
      ),
    );
    return this.#scalars.filter((quantity) => {
      const { expression } = quantity;
      if (sortOf(quantity) !== "number" || objects.has(expressionKey(expression))) return false;
      if (expression.kind === "literal") return expression.value !== 1;
      if (expression.kind === "ghost") return expression.name !== "issuer";
      if (expression.kind !== "apply") return !["me", "nth", "binary", "unary"].includes(expression.kind);
      const isOfMap = this.#quantities
        .get(expressionKey(expression.argument))
        ?.values.some((value) => isValueOfKind(value ?? null, "map"));
      return expression.builtIn === "the" || (expression.builtIn === "len" && isOfMap);
    });
  }

  /** That two maps agree at all keys, or at all but one that the scene names. */
  couplings(): SampledPredicate[] {
    const maps = this.#maps();
    const keys = distinctExpressions(
      this.#material.expressions.flatMap((one) =>
        one.kind === "entry" && one.key.kind !== "literal" ? one.key : [],
      ),
    );
    return pairsOf(maps).flatMap(([other, one]) => {
      if (one.kind !== other.kind) return [];
      const pairs = one.leaves.flatMap((a) =>
        other.leaves.filter((b) => a.sort === b.sort).map((b) => [a, b] as const),
      );
      return pairs.flatMap(([a, b]) => {
        const agree = (key: Expression): Expression =>
          guarded([a, b], key, binaryExpression(b.at(key), "==", a.at(key)));
        const all = this.#fact(forallKeysExpression(one.kind, agree));
        const own =
          all.samples === this.everywhere
            ? []
            : keys.filter((key) => sortOf(this.#quantities.get(expressionKey(key))) === FORMS[one.kind]);
        return [
          all,
          ...own.map((except) =>
            this.#fact(
              forallKeysExpression(one.kind, (key) =>
                binaryExpression(binaryExpression(key, "!=", except), "==>", agree(key)),
              ),
            ),
          ),
        ];
      });
    });
  }

  /** That a map is a list, or that its keys or its entries lie within some bounds. */
  boundsOfMaps(): SampledPredicate[] {
    const limits = this.#amounts.map(({ expression }) => expression);
    const within = (number: Expression): Expression[] =>
      limits.flatMap((limit) =>
        (["<", "<=", ">=", ">"] as const).map((operator) => binaryExpression(number, operator, limit)),
      );
    return this.#maps().flatMap(({ map, kind, leaves }) => {
      const bodies = (key: Expression): Expression[] => {
        const has = ghostExpression("has", map, key);
        const isListed = binaryExpression(
          binaryExpression(literalExpression(0), "<=", key),
          "&&",
          binaryExpression(key, "<", builtInCallExpression("len", map)),
        );
        const ofKeys =
          kind === "int"
            ? [
                binaryExpression(has, "==", isListed),
                ...within(key).map((test) => binaryExpression(has, "==>", test)),
              ]
            : [];
        const ofEntries = leaves
          .filter(({ sort }) => sort === "number")
          .flatMap((leaf) =>
            within(leaf.at(key)).map((test) => binaryExpression(has, "==>", guarded([leaf], key, test))),
          );
        return [...ofKeys, ...ofEntries];
      };
      return bodies(SELF_CLIENT_EXPRESSION).map((_, i) =>
        this.#fact(forallKeysExpression(kind, (key) => bodies(key)[i]!)),
      );
    });
  }

  /** That no map has served a request that the client has yet to make. */
  futureRequests(): SampledPredicate[] {
    const reads = this.#material.reads.filter(({ key }) => isRequest(key));
    const facts = reads.flatMap(({ of, key }) =>
      ([">", ">="] as const).map((operator) =>
        forallKeysExpression("int", (count) =>
          binaryExpression(
            binaryExpression(count, operator, directSubterms(key)[1]!),
            "==>",
            negationOf(ghostExpression("has", of, tupleExpression(SELF_CLIENT_EXPRESSION, count))),
          ),
        ),
      ),
    );
    return distinctExpressions(facts).map((one) => this.#fact(one));
  }

  /** What the claim and the invariants say under some condition may hold in this scene without it. */
  conclusions(): SampledPredicate[] {
    return this.#material.conclusions.map((one) => this.#fact(one));
  }

  /** Where each of some predicates holds. */
  measured(predicates: readonly Expression[]): SampledPredicate[] {
    return predicates.map((one) => this.#fact(one));
  }

  /** The fields that are maps from numbers or strings. */
  #maps(): { map: Expression; kind: "int" | "string"; leaves: Leaf[] }[] {
    const reads = new Map(this.#material.reads.map((read) => [expressionKey(read.of), read]));
    return [...reads.values()].flatMap(({ of: map, absent }) => {
      const entries = this.#samples.flatMap((sample) => (sample.value(map) as MapValue).entries ?? []);
      const kind = (["int", "string"] as const).find(
        (one) => entries.length > 0 && entries.every(([key]) => variantNameOf(key) === FORMS[one]),
      );
      const whole: Leaf = { sort: "", at: (key) => mapEntryExpression(map, key, absent), needs: () => [] };
      return kind
        ? {
            map,
            kind,
            leaves: leavesOf(
              whole,
              entries.map(([, value]) => value),
            ),
          }
        : [];
    });
  }
}

const FORMS = { int: "number", string: "string" };

/** A number, a string, a truth value or a member in the entries of a map. */
interface Leaf {
  readonly sort: string;
  at(key: Expression): Expression;
  /** What must hold for an entry to have it. */
  needs(key: Expression): Expression[];
}

function leavesOf(whole: Leaf, values: readonly Value[]): Leaf[] {
  const examples = examplesIn(values);
  const sort = sortOf({ values });
  if (sort !== undefined) return [{ ...whole, sort }];
  return examples.flatMap((example) => {
    const isOption = isValueOfKind(example, "some");
    const own = values.filter((value) => variantNameOf(value) === variantNameOf(example));
    const parts = componentsOfValue(example).flatMap((_, i) => {
      const needs = (key: Expression): Expression[] => [
        ...whole.needs(key),
        ...(isOption ? [binaryExpression(whole.at(key), "!=", literalExpression(null))] : []),
      ];
      return leavesOf(
        { sort: "", at: (key) => stepsInto(whole.at(key), example)[i]!, needs },
        own.map((value) => componentsOfValue(value)[i]!),
      );
    });
    return isOption ? [{ ...whole, sort: "option" }, ...parts] : parts;
  });
}

const guarded = (leaves: readonly Leaf[], key: Expression, body: Expression): Expression =>
  leaves
    .flatMap(({ needs }) => needs(key))
    .reduceRight((rest, need) => binaryExpression(need, "==>", rest), body);

/** One value of each form. */
const examplesIn = (values: readonly (Value | undefined)[]): Value[] => [
  ...new Map(
    values.flatMap((value) => (value === undefined ? [] : [[variantNameOf(value), value] as const])),
  ).values(),
];

/** Whether a quantity only has numbers, strings, truth values, or members of enumerations. */
function sortOf(quantity: Pick<SampledExpression, "values"> | undefined): string | undefined {
  const sorts = new Set(
    examplesIn(quantity?.values ?? []).map((value) =>
      isValueOfKind(value, "member") ? "member" : typeof value,
    ),
  );
  return sorts.size === 1 && !sorts.has("object") ? [...sorts][0] : undefined;
}

const isRequest = (key: Expression): boolean =>
  key.kind === "tuple" && key.elements.length === 2 && key.elements[0]!.kind === "me";

const isLiteral = ({ expression }: SampledExpression): boolean => expression.kind === "literal";

const pairsOf = <T>(items: readonly T[]): [T, T][] =>
  items.flatMap((later, i) => items.slice(0, i).map((one): [T, T] => [one, later]));

const compared = (
  left: SampledExpression,
  operator: "==" | "<" | "<=",
  right: SampledExpression,
  test: (a: Value, b: Value) => boolean,
): SampledPredicate => ({
  expression: binaryExpression(left.expression, operator, right.expression),
  samples: bitsWhere(
    left.values,
    (a, i) => a !== undefined && right.values[i] !== undefined && test(a, right.values[i]),
  ),
});
