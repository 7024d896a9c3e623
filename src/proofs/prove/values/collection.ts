/** The contents of a set, a bag or a list at one moment. Unlike an array, they cannot stand for a sequence. */

import type { Substitution } from "../logic/quantifiers.ts";
import type { Term } from "../logic/term.ts";
import type { IterableObject, SymbolicArray } from "./list.ts";
import { SymbolicObject } from "./value.ts";

export class SymbolicCollection extends SymbolicObject implements IterableObject {
  readonly noun: string;
  readonly form: "set" | "bag" | "list";
  readonly #items: SymbolicArray;

  constructor(form: SymbolicCollection["form"], items: SymbolicArray) {
    super();
    this.noun = `a ${form}`;
    this.form = form;
    this.#items = items;
  }

  override get kind(): string {
    return this.noun;
  }

  items(): SymbolicArray {
    return this.#items;
  }

  override merged(condition: Term, other: this): SymbolicCollection {
    return new SymbolicCollection(this.form, this.#items.merged(condition, other.#items));
  }

  override replaced(replace: Substitution): SymbolicCollection {
    return new SymbolicCollection(this.form, this.#items.replaced(replace));
  }
}
