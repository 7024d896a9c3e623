/** What `join` makes of an array of any length. It can be compared with another such text. */

import { define } from "../logic/definitions.ts";
import type { Substitution } from "../logic/quantifiers.ts";
import { literal, type Meaning, type Term, variable } from "../logic/term.ts";
import { plainOf } from "./concrete.ts";
import type { List } from "./list.ts";
import { shapeOf } from "./shapes.ts";
import { Message, SOME_TEXT } from "./texts.ts";
import { casesOf, kindOf, type Thing } from "./value.ts";

export class JoinedText extends Message {
  /** Nobody changes it, and it has only primitives. */
  readonly list: List;
  readonly separator: string;

  constructor(list: List, separator: string) {
    super();
    this.list = list;
    this.separator = separator;
  }

  override get kind(): unknown {
    return SOME_TEXT;
  }

  override get sample(): Thing {
    return SOME_TEXT;
  }

  override merged(condition: Term, other: Thing): Thing {
    return other instanceof JoinedText && other.separator === this.separator
      ? new JoinedText(this.list.merged(condition, other.list), this.separator)
      : SOME_TEXT;
  }

  override replaced(replace: Substitution): JoinedText {
    return new JoinedText(this.list.replaced(replace), this.separator);
  }

  override terms(): Term[] {
    return this.list.terms();
  }

  /** Whether the text tells the items: `["a,b"]` and `["a", "b"]` give the same one, and so do `[null]` and `[]`. */
  get isFaithful(): boolean {
    const items = this.list.segments.flatMap(({ item }) => casesOf(item));
    return /^[^\d-]+$/.test(this.separator) && items.every(({ value }) => kindOf(value) === "Int");
  }

  /** The text as a term of which the solver knows nothing. */
  get term(): Term {
    const shape = shapeOf([this.list]);
    const subject = { name: "joined", terms: [literal(shape.key), literal(this.separator)], own: [] };
    const [text] = define(subject, (declare) => {
      const sequences = shape.sorts.map(variable);
      const items = shape.inflate(sequences);
      const meaning: Meaning = (world, ...given) =>
        world.with(sequences, given, () => (plainOf(world, items) as unknown[]).join(this.separator));
      return [declare("Name", meaning, shape.sorts)];
    });
    return text!.of(...shape.flatten(this.list));
  }
}
