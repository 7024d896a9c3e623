/** `match`, which finds the first record or message of a set that has the fields of a *pattern*. */

import { type GeneratedCodeUnit, throwNotMatchableByFields } from "../drafts/code-unit.ts";
import { joinFieldPath, StateMisuse, valueKindInWords } from "../drafts/errors.ts";
import { MAX_SCALAR_DOMAIN_SIZE, type Scalar } from "../drafts/type.ts";
import { isSameJsonValue } from "../plain/same.ts";
import { hasField, RecordValueType } from "./record-values.ts";
import type { SetStorage } from "./set-storage.ts";
import { canonicalValue, containsInternedJson, unwrapInternedWideType } from "./wide.ts";

type Fields = { readonly [name: string]: unknown };

/** A test for the plain elements that match.  @throws TypeError or OutOfRange for a wrong pattern */
export function elementMatcher<V>(item: Scalar<V>, pattern: unknown, path: string): (element: V) => boolean {
  requirePattern(pattern, path);
  const record = unwrapInternedWideType(item);
  if (!(record instanceof RecordValueType)) throwNotMatchableByFields(path);
  const given = record.fields
    .filter(([name]) => hasField(pattern, name))
    .map(([name, type]) => [name, soughtIn(type, pattern[name], joinFieldPath(path, name))] as const);
  const wrong = record.misnamed(pattern, path);
  if (wrong !== undefined) throw wrong;
  return (element) => given.every(([name, sought]) => isSameJsonValue((element as Fields)[name], sought));
}

/** A field of a pattern, in the form that elements have. */
function soughtIn(type: Scalar<unknown>, value: unknown, path: string): unknown {
  if (type.isBoundless || type.size <= MAX_SCALAR_DOMAIN_SIZE) return type.taken(value, path);
  // Called only to throw for an invalid value.
  type.encode(value, path);
  return canonicalValue(type, value);
}

/** @throws Misread for a function or a collection, which has no fields and so would match any element */
function requirePattern(pattern: unknown, path: string): asserts pattern is Fields {
  const isObject = typeof pattern === "object" && pattern !== null;
  if (isObject && !(Symbol.iterator in pattern)) return;
  const kind = isObject ? "a collection" : valueKindInWords(pattern);
  throw new StateMisuse(
    `${path}.match takes fields, such as { x: 1 }, and got ${kind}; find takes a function`,
  );
}

/** Source that checks the kind of the pattern `fields`. */
export const checkPatternKindSource = (unit: GeneratedCodeUnit): string =>
  `if (typeof fields !== "object" || fields === null || (checks.names && Symbol.iterator in fields))
    ${unit.bind(requirePattern, "requirePattern")}(fields, this.$path);`;

/** How generated code goes through a set. */
interface Loops {
  readonly storage: SetStorage;
  /** Source that reads the whole set, and runs `body` for each code in the order of the domain. */
  each(body: (code: string) => string): string;
}

/** Source of `match` for the pattern `fields`. */
export function setMatchMethodSource(
  unit: GeneratedCodeUnit,
  item: Scalar<unknown>,
  { storage, each }: Loops,
): string {
  const record = unwrapInternedWideType(item);
  if (!(record instanceof RecordValueType)) return "unmatched(this.$path);";
  const search =
    record === item && !containsInternedJson(item)
      ? byDigitsSource(unit, record, storage)
      : byValuesSource(unit, item, each);
  return `if (checks.names) this.$checkNames(fields); ${search} return undefined;`;
}

/** The sources that concern each field: whether the pattern has it, its value there, its path, and a variable for it. */
function sourcesOf({ fields }: RecordValueType<object>) {
  return fields.map(([name, type], i) => {
    const key = JSON.stringify(name);
    const given = `fields[${key}]`;
    const path = `join(this.$path, ${key})`;
    const isGiven = name in Object.prototype ? `Object.hasOwn(fields, ${key})` : `${key} in fields`;
    return { type, key, isGiven, given, path, sought: `sought${i}` };
  });
}

/** The given leading fields select a range of codes; the others are compared as digits of each code. */
function byDigitsSource(unit: GeneratedCodeUnit, item: RecordValueType<object>, storage: SetStorage): string {
  const places = sourcesOf(item).map((place, i) => ({
    ...place,
    weight: item.fields.slice(i + 1).reduce((product, [, { size }]) => product * size, 1),
  }));
  const encode = places.map(
    ({ type, isGiven, given, path, sought }) => `let ${sought} = -1;
      if (${isGiven}) { ${unit.encode(type, "code", given, path)} ${sought} = code; }`,
  );
  const narrow = places.reduceRight(
    (inner, { sought, weight }) =>
      `if (${sought} >= 0) { low += ${sought} * ${weight}; high = low + ${weight}; ${inner} }`,
    "",
  );
  const others = places.slice(1).map(({ type, sought, weight }) => {
    return `(${sought} < 0 || ((found / ${weight}) | 0) % ${type.size} === ${sought})`;
  });
  const test = (element: string): string =>
    `{ const found = ${element}; if (${others.join(" && ") || "true"}) return ${item.decoderSource(unit, "found")}; }`;
  return `${encode.join(" ")}
    let low = 0, high = ${item.size};
    ${narrow}
    ${storage.noteBetween(unit.touch, "low", "high")}
    ${storage.between("low", "high", test)}`;
}

/** For elements whose codes do not tell their fields. Equal values are one object, unless they hold JSON. */
function byValuesSource(unit: GeneratedCodeUnit, item: Scalar<unknown>, each: Loops["each"]): string {
  const places = sourcesOf(unwrapInternedWideType(item) as RecordValueType<object>);
  const take = places.map(({ type, isGiven, given, path, sought }) => {
    const assign =
      type.size <= MAX_SCALAR_DOMAIN_SIZE
        ? `${unit.encode(type, "code", given, path)} ${sought} = ${type.decoderSource(unit, "code")};`
        : `${sought} = ${unit.bind(soughtIn, "soughtIn")}(${unit.bind(type, "type")}, ${given}, ${path});`;
    return `let ${sought}; if (${isGiven}) { ${assign} }`;
  });
  const tests = places.map(({ type, key, sought }) => {
    const isEqual = containsInternedJson(type)
      ? `${unit.bind(isSameJsonValue, "isSameJsonValue")}(value[${key}], ${sought})`
      : `value[${key}] === ${sought}`;
    return `(${sought} === undefined || ${isEqual})`;
  });
  const test = (code: string): string =>
    `{ const value = ${item.decoderSource(unit, code)}; if (${tests.join(" && ")}) return value; }`;
  return `${take.join(" ")} ${each(test)}`;
}

/** Source that counts the names in a pattern. A mismatch means a wrong name or a draft, so the full check then runs. */
export function checkPatternFieldsSource(unit: GeneratedCodeUnit, item: Scalar<unknown>): string {
  const record = unwrapInternedWideType(item);
  if (!(record instanceof RecordValueType)) return "";
  const hasTag = `("type" in fields && fields.type === ${JSON.stringify(record.tag)})`;
  const given = [hasTag, ...sourcesOf(record).map(({ isGiven }) => `(${isGiven})`)].join(" + ");
  return `let names = 0;
    for (const name in fields) names++;
    if (names !== ${given}) ${unit.bind(record, "type")}.encodePattern(fields, this.$path);`;
}
