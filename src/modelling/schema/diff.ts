/** Lists the differences between two values of a type, as a trace shows them for each step. */

import { multisetDifference, startsWithSuffixOf, stripCommonPrefixAndSuffix } from "../../base/without.ts";
import { joinFieldPath } from "./drafts/errors.ts";
import type { AnySchemaType } from "./drafts/type.ts";
import { MutableScalarArrayType } from "./types/array.ts";
import { elementPath } from "./types/array-elements.ts";
import { InternedType } from "./types/interned.ts";
import { MutableListType } from "./types/list.ts";
import { MutableRecordType } from "./types/record.ts";
import { RecordValueType, VariantType } from "./types/record-values.ts";
import { MutableNestedArrayType } from "./types/rows.ts";
import { MutableSetType } from "./types/set.ts";
import { SubsetType } from "./types/subset.ts";
import { OptionType, SequenceType } from "./types/values.ts";
import { InternedWideType } from "./types/wide.ts";

/**
 * One line for each changed part, also inside immutable values: `acceptors[n1].promised: 0 → 1`, `sent.promise: +
 * promise{from: n1, ballot: 1}`, `log[0].ballot: 1 → 2`. Each line gives the path and then the change.
 */
export function stateDiffLines(type: AnySchemaType, before: unknown, after: unknown, path = ""): string[] {
  // The states of a trace share their unchanged parts, so the cost depends only on what a step changed.
  if (before === after) return [];
  if (type instanceof MutableRecordType || type instanceof RecordValueType)
    return diffFields(type.fields, before, after, path);
  if (type instanceof MutableNestedArrayType || type instanceof MutableScalarArrayType) {
    const element: AnySchemaType = type instanceof MutableNestedArrayType ? type.row : type.item;
    const [was, is] = [before, after] as [unknown[], unknown[]];
    return was.flatMap((value, i) => stateDiffLines(element, value, is[i], elementPath(path, type.index, i)));
  }
  if (type instanceof MutableSetType || type instanceof SubsetType) {
    const item: AnySchemaType = type instanceof MutableSetType ? type.item : type.of;
    const [was, is] = stripCommonPrefixAndSuffix(before as unknown[], after as unknown[]).map((elements) =>
      elements.map((element) => item.print(element)),
    );
    return membershipChanges(path, multisetDifference(was!, is!), multisetDifference(is!, was!));
  }
  if (JSON.stringify(before) === JSON.stringify(after)) return [];
  const whole = [`${path}: ${type.print(before)} → ${type.print(after)}`];
  if (type instanceof MutableListType || type instanceof SequenceType)
    return diffItems(type.item, before as unknown[], after as unknown[], path) ?? whole;
  if (type instanceof OptionType && before !== null && after !== null)
    return stateDiffLines(type.some, before, after, path);
  if (type instanceof InternedWideType) return stateDiffLines(type.of, before, after, path);
  if (type instanceof InternedType) {
    const [was, is] = [before, after].map((value) => type.print(value).split(PART));
    // A custom printer may omit the part that changed.
    if (was!.join(PART) === is!.join(PART)) return [];
    return diffTexts(was!, is!, path) ?? whole;
  }
  if (type instanceof VariantType) {
    const [was, is] = [before, after].map((value) => (value as { readonly type: string }).type);
    if (was === is) return stateDiffLines(type.variants.get(is!)!.record, before, after, path);
  }
  return whole;
}

function diffFields(
  fields: readonly (readonly [string, AnySchemaType])[],
  before: unknown,
  after: unknown,
  path: string,
): string[] {
  return fields.flatMap(([name, field]) => {
    const [was, is] = [before, after].map((value) => (value as { [field: string]: unknown })[name]);
    return stateDiffLines(field, was, is, joinFieldPath(path, name));
  });
}

/**
 * Describes a list's change as removals at the front and additions at the end, or as changes in place; else
 * `undefined`.
 */
function diffItems(
  item: AnySchemaType,
  was: readonly unknown[],
  is: readonly unknown[],
  path: string,
): string[] | undefined {
  const [before, after] = [was, is].map((items) => items.map((value) => item.print(value)));
  for (let gone = 0; gone <= was.length; gone++) {
    const kept = was.length - gone;
    if (kept === 0 && gone > 0 && is.length > 0) break;
    if (startsWithSuffixOf(before!, after!, gone))
      return membershipChanges(path, before!.slice(0, gone), after!.slice(kept));
  }
  if (was.length !== is.length) return undefined;
  return was.flatMap((value, i) => stateDiffLines(item, value, is[i], `${path}[${i}]`));
}

/** The separator between the parts of a printed interned value. */
const PART = "; ";

/** Parts that begin with the same word are taken for one part that has changed. */
const firstWordOf = (part: string): string => /[a-z_]\w*/i.exec(part)?.[0] ?? part;

/** Describes which printed parts were changed, removed and added; `undefined` if only their order differs. */
function diffTexts(was: readonly string[], is: readonly string[], path: string): string[] | undefined {
  const gone = [] as string[];
  const come = multisetDifference(is, was);
  const changes: string[] = [];
  for (const part of multisetDifference(was, is)) {
    const at = come.findIndex((other) => firstWordOf(other) === firstWordOf(part));
    if (at < 0) gone.push(part);
    else changes.push(`${part} → ${come.splice(at, 1)}`);
  }
  const [removed, added] = [gone.join(PART), come.join(PART)];
  if (removed !== "") changes.push(added === "" ? `− ${removed}` : `${removed} → ${added}`);
  else if (added !== "") changes.push(`+ ${added}`);
  return changes.length === 0 ? undefined : changes.map((change) => `${path}: ${change}`);
}

function membershipChanges(path: string, gone: readonly string[], come: readonly string[]): string[] {
  return [...gone.map((text) => `${path}: − ${text}`), ...come.map((text) => `${path}: + ${text}`)];
}
