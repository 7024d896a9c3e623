/** Matches parameter values against a mapping's patterns. A pattern is a value, some of its fields, or a predicate. */

import { partitionPoint } from "../../base/long-list.ts";
import type { Domain } from "../../modelling/schema/domain.ts";
import { joinFieldPath, OutOfRange } from "../../modelling/schema/drafts/errors.ts";
import type { Scalar } from "../../modelling/schema/drafts/type.ts";
import { hasSameJsonText } from "../../modelling/schema/plain/same.ts";
import { InternedType } from "../../modelling/schema/types/interned.ts";
import { RecordValueType, VariantType } from "../../modelling/schema/types/record-values.ts";
import { MutableSetType } from "../../modelling/schema/types/set.ts";
import { SubsetType } from "../../modelling/schema/types/subset.ts";
import {
  EnumerationType,
  NodeType,
  OptionType,
  RangeType,
  SequenceType,
} from "../../modelling/schema/types/values.ts";
import { MappingError } from "./mapping.ts";
import { domainWithChoices } from "./old-messages.ts";

/**
 * Checks a pattern against the type of a domain, and converts its values to that type's representation.
 * @throws MappingError that begins with `path` and names the part that no value of the domain can have
 */
export function coercePatternToDomain(
  { type, within }: Domain<unknown>,
  pattern: unknown,
  path: string,
): unknown {
  if (type === undefined) return pattern;
  try {
    return new Typing(within === undefined).part(type, pattern, path);
  } catch (error) {
    throw new MappingError((error as Error).message);
  }
}

class Typing {
  /** Whether numbers must lie in the ranges of their types. Those drawn from a boundless state need not. */
  readonly #hasRanges: boolean;

  constructor(hasRanges: boolean) {
    this.#hasRanges = hasRanges;
  }

  part(type: Scalar<unknown>, pattern: unknown, path: string): unknown {
    if (typeof pattern === "function") return pattern;
    if (type instanceof OptionType) return pattern === null ? null : this.part(type.some, pattern, path);
    if (Array.isArray(pattern)) {
      const items = (item: Scalar<unknown>): unknown[] =>
        pattern.map((value, i) => this.part(item, value, `${path}[${i}]`));
      if (type instanceof SubsetType) return items(type.of).sort((a, b) => type.of.compareValues(a, b));
      // A boundless list may hold names that its type does not declare.
      if (type instanceof SequenceType)
        return type.item instanceof EnumerationType ? pattern : items(type.item);
    } else if (typeof pattern === "object" && pattern !== null) {
      if (type instanceof RecordValueType) return this.#fields(type, pattern, path);
      if (type instanceof VariantType) return this.#variant(type, pattern, path);
    }
    if (type instanceof RecordValueType || type instanceof VariantType)
      throw new OutOfRange(path, pattern, type.domain);
    if (type instanceof InternedType) return pattern;
    const isLimited = this.#hasRanges || type instanceof EnumerationType || type instanceof NodeType;
    return isLimited ? type.decode(type.encode(pattern as never, path)) : type.taken(pattern, path);
  }

  #fields(type: RecordValueType<object>, pattern: object, path: string): object {
    const wrong = type.misnamed(pattern, path);
    if (wrong !== undefined) throw wrong;
    const types = new Map(type.fields);
    const fields = Object.entries(pattern).map(([name, value]) => {
      const field = types.get(name);
      return [name, field === undefined ? value : this.part(field, value, joinFieldPath(path, name))];
    });
    return Object.fromEntries(fields);
  }

  /** Accepts the pattern if any message type has its fields. */
  #variant({ variants }: VariantType<{ readonly type: string }>, pattern: object, path: string): object {
    const given = "type" in pattern && typeof pattern.type !== "function" ? pattern.type : undefined;
    const possible = [...variants].filter(([type]) => given === undefined || type === given);
    if (possible.length === 0)
      throw new OutOfRange(joinFieldPath(path, "type"), given, [...variants.keys()].join(" | "));
    let wrong: unknown;
    for (const [, { record }] of possible) {
      try {
        return this.#fields(record, pattern, path);
      } catch (error) {
        wrong ??= error;
      }
    }
    throw wrong;
  }
}

/** Restricts a domain to the values that match a pattern. */
export function narrowDomain(domain: Domain<unknown>, pattern: unknown): Domain<unknown> {
  const { within } = domain;
  // The range of a position is as long as the log.
  if (domain instanceof RangeType && Number.isInteger(pattern)) {
    const isIn = domain.low <= (pattern as number) && (pattern as number) <= domain.high;
    return domainWithChoices(domain, () => (isIn ? [pattern] : []));
  }
  return domainWithChoices(domain, (current, draft) => {
    // A binary search avoids testing every message of a long list.
    const few =
      within instanceof MutableSetType ? range(within.item, current as readonly unknown[], pattern) : current;
    return domain.choices(few, draft).filter((value) => fits(pattern, value));
  });
}

/** Whether a value matches a pattern. */
function fits(pattern: unknown, value: unknown): boolean {
  if (typeof pattern === "function") return pattern(value) !== false;
  if (typeof pattern !== "object" || pattern === null) return hasSameJsonText(pattern, value);
  if (typeof value !== "object" || value === null || Array.isArray(pattern) !== Array.isArray(value))
    return false;
  if (Array.isArray(pattern) && pattern.length !== (value as readonly unknown[]).length) return false;
  return Object.entries(pattern).every(([name, part]) =>
    fits(part, (value as { readonly [name: string]: unknown })[name]),
  );
}

/** The slice of a sorted list that agrees with the pattern's leading primitive fields, found by binary search. */
function range(type: Scalar<unknown>, elements: readonly unknown[], pattern: unknown): readonly unknown[] {
  if (!(type instanceof RecordValueType) || typeof pattern !== "object" || pattern === null) return elements;
  let [from, to] = [0, elements.length];
  for (const [name, field] of type.fields) {
    const sought = (pattern as { readonly [name: string]: unknown })[name];
    if (sought === undefined || typeof sought === "object" || typeof sought === "function") break;
    const order = (i: number): number =>
      field.compareValues((elements[i] as { readonly [name: string]: unknown })[name], sought);
    const start = from;
    from += partitionPoint(to - start, (i) => order(start + i) < 0);
    const next = from;
    to = next + partitionPoint(to - next, (i) => order(next + i) <= 0);
  }
  return elements.slice(from, to);
}
