/** What `join` and `JSON.stringify` make of data of any size. It can be compared with another such text. */

import { defineSymbols } from "../logic/definitions.ts";
import type { Substitution } from "../logic/quantifiers.ts";
import { freshVariable, literal, type SymbolMeaning, Term, TRUE } from "../logic/term.ts";
import { concretizeValue } from "./concrete.ts";
import { SymbolicArray } from "./list.ts";
import { SymbolicRecord } from "./record.ts";
import { commonShapeOf } from "./shapes.ts";
import {
  ANY_OPAQUE_TEXT,
  concatenateAsString,
  NON_EMPTY_OPAQUE_TEXT,
  OpaqueText,
  requirePrintable,
} from "./texts.ts";
import {
  mergeValuesByCondition,
  resolveDraftsToValues,
  SymbolicObject,
  substituteInValue,
  termsOfValue,
  unionCasesOf,
  type Value,
  valueKindOf,
} from "./value.ts";

export class SymbolicStringifiedValue extends OpaqueText {
  /** Nobody changes it. */
  readonly data: Value;
  /** The separator of `join`; `undefined` for JSON. */
  readonly separator: string | undefined;

  constructor(data: Value, separator?: string) {
    super(separator === undefined);
    this.data = data;
    this.separator = separator;
  }

  override get kind(): SymbolicObject {
    return this.sample;
  }

  override get sample(): SymbolicObject {
    return this.isFilled ? NON_EMPTY_OPAQUE_TEXT : ANY_OPAQUE_TEXT;
  }

  override merged(condition: Term, other: SymbolicObject): SymbolicObject {
    return other instanceof SymbolicStringifiedValue && other.separator === this.separator
      ? new SymbolicStringifiedValue(mergeValuesByCondition(condition, this.data, other.data), this.separator)
      : this.sample;
  }

  override replaced(replace: Substitution): SymbolicStringifiedValue {
    return new SymbolicStringifiedValue(substituteInValue(this.data, replace), this.separator);
  }

  override terms(): Term[] {
    return termsOfValue(this.data);
  }

  /** Whether the text tells the data: `["a,b"]` and `["a", "b"]` are joined alike, and so are `[null]` and `[]`. */
  get isFaithful(): boolean {
    if (this.separator === undefined) return true;
    return (
      /^[^\d-]+$/.test(this.separator) &&
      itemsIn(this.data as SymbolicArray).every((one) => valueKindOf(one) === "Int")
    );
  }

  /** A joined text as a term of which the solver knows nothing. */
  get term(): Term {
    const shape = commonShapeOf([this.data]);
    const subject = { name: "joined", terms: [literal(shape.key), literal(this.separator!)], own: [] };
    const [text] = defineSymbols(subject, (declare) => {
      const sequences = shape.sorts.map(freshVariable);
      const items = shape.inflate(sequences);
      const meaning: SymbolMeaning = (world, ...given) =>
        world.with(sequences, given, () => (concretizeValue(world, items) as unknown[]).join(this.separator));
      return [declare("Name", meaning, shape.sorts)];
    });
    return text!.of(...shape.flatten(this.data));
  }
}

const itemsIn = ({ segments }: SymbolicArray) =>
  segments.flatMap(({ item }) => unionCasesOf(item).map(({ value }) => value));

/** `list.join(separator)` */
export function joinSymbolicArray(list: SymbolicArray, separator: Value = literal(",")): Value {
  requirePrintable(SymbolicArray.of([list, separator]));
  if (!(separator instanceof Term)) return ANY_OPAQUE_TEXT;
  const { segments } = list;
  if (
    segments.every(({ when, binders, item }) => when === TRUE && binders.length === 0 && item instanceof Term)
  )
    return concatenateAsString(
      list.fixedItems().flatMap((item, i) => (i === 0 ? [item] : [separator, item])),
    );
  return itemsIn(list).some((one) => one instanceof SymbolicObject) || typeof separator.literal !== "string"
    ? ANY_OPAQUE_TEXT
    : new SymbolicStringifiedValue(new SymbolicArray(segments), separator.literal);
}

/** The text of a template. An array by itself is joined. */
export function templateLiteralValue(parts: readonly Value[]): Value {
  const [only, ...more] = parts;
  return only instanceof SymbolicArray && more.length === 0
    ? joinSymbolicArray(only)
    : concatenateAsString(parts);
}

const isJson = (value: Value): boolean =>
  unionCasesOf(value).every(({ value: one }) => {
    if (one instanceof SymbolicArray) return one.segments.every(({ item }) => isJson(item));
    if (one instanceof SymbolicRecord) return one.entries().every(([, field]) => isJson(field));
    return one === null || one instanceof Term;
  });

/** `JSON.stringify(value)`, for a value that gives a text. */
export const stringifyValue = (value: Value): SymbolicObject =>
  isJson(value) ? new SymbolicStringifiedValue(resolveDraftsToValues(value)) : NON_EMPTY_OPAQUE_TEXT;
