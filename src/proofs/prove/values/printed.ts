/** What `join` and `JSON.stringify` make of data of any size. It can be compared with another such text. */

import { define } from "../logic/definitions.ts";
import type { Substitution } from "../logic/quantifiers.ts";
import { literal, type Meaning, Term, TRUE, variable } from "../logic/term.ts";
import { plainOf } from "./concrete.ts";
import { List } from "./list.ts";
import { Fields } from "./record.ts";
import { shapeOf } from "./shapes.ts";
import { concatenated, FILLED, Message, requirePrintable, SOME_TEXT } from "./texts.ts";
import {
  casesOf,
  contentsOf,
  kindOf,
  merge,
  substituteInValue,
  Thing,
  termsOf,
  type Value,
} from "./value.ts";

export class Printed extends Message {
  /** Nobody changes it. */
  readonly data: Value;
  /** The separator of `join`; `undefined` for JSON. */
  readonly separator: string | undefined;

  constructor(data: Value, separator?: string) {
    super(separator === undefined);
    this.data = data;
    this.separator = separator;
  }

  override get kind(): Thing {
    return this.sample;
  }

  override get sample(): Thing {
    return this.isFilled ? FILLED : SOME_TEXT;
  }

  override merged(condition: Term, other: Thing): Thing {
    return other instanceof Printed && other.separator === this.separator
      ? new Printed(merge(condition, this.data, other.data), this.separator)
      : this.sample;
  }

  override replaced(replace: Substitution): Printed {
    return new Printed(substituteInValue(this.data, replace), this.separator);
  }

  override terms(): Term[] {
    return termsOf(this.data);
  }

  /** Whether the text tells the data: `["a,b"]` and `["a", "b"]` are joined alike, and so are `[null]` and `[]`. */
  get isFaithful(): boolean {
    if (this.separator === undefined) return true;
    return (
      /^[^\d-]+$/.test(this.separator) && itemsIn(this.data as List).every((one) => kindOf(one) === "Int")
    );
  }

  /** A joined text as a term of which the solver knows nothing. */
  get term(): Term {
    const shape = shapeOf([this.data]);
    const subject = { name: "joined", terms: [literal(shape.key), literal(this.separator!)], own: [] };
    const [text] = define(subject, (declare) => {
      const sequences = shape.sorts.map(variable);
      const items = shape.inflate(sequences);
      const meaning: Meaning = (world, ...given) =>
        world.with(sequences, given, () => (plainOf(world, items) as unknown[]).join(this.separator));
      return [declare("Name", meaning, shape.sorts)];
    });
    return text!.of(...shape.flatten(this.data));
  }
}

const itemsIn = ({ segments }: List) =>
  segments.flatMap(({ item }) => casesOf(item).map(({ value }) => value));

/** `list.join(separator)` */
export function join(list: List, separator: Value = literal(",")): Value {
  requirePrintable(List.of([list, separator]));
  if (!(separator instanceof Term)) return SOME_TEXT;
  const { segments } = list;
  if (
    segments.every(({ when, binders, item }) => when === TRUE && binders.length === 0 && item instanceof Term)
  )
    return concatenated(list.fixedItems().flatMap((item, i) => (i === 0 ? [item] : [separator, item])));
  return itemsIn(list).some((one) => one instanceof Thing) || typeof separator.literal !== "string"
    ? SOME_TEXT
    : new Printed(new List(segments), separator.literal);
}

/** The text of a template. An array by itself is joined. */
export function template(parts: readonly Value[]): Value {
  const [only, ...more] = parts;
  return only instanceof List && more.length === 0 ? join(only) : concatenated(parts);
}

const isJson = (value: Value): boolean =>
  casesOf(value).every(({ value: one }) => {
    if (one instanceof List) return one.segments.every(({ item }) => isJson(item));
    if (one instanceof Fields) return one.entries().every(([, field]) => isJson(field));
    return one === null || one instanceof Term;
  });

/** `JSON.stringify(value)`, for a value that gives a text. */
export const stringified = (value: Value): Thing => (isJson(value) ? new Printed(contentsOf(value)) : FILLED);
