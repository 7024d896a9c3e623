/** The contents of a set, a bag or a list at one moment. Unlike an array, they cannot stand for a sequence. */

import type { Substitution } from "../logic/quantifiers.ts";
import type { Term } from "../logic/term.ts";
import type { List, Listed } from "./list.ts";
import { Thing } from "./value.ts";

export class Collection extends Thing implements Listed {
  readonly noun: string;
  readonly form: "set" | "bag" | "list";
  readonly #items: List;

  constructor(form: Collection["form"], items: List) {
    super();
    this.noun = `a ${form}`;
    this.form = form;
    this.#items = items;
  }

  override get kind(): string {
    return this.noun;
  }

  items(): List {
    return this.#items;
  }

  override merged(condition: Term, other: this): Collection {
    return new Collection(this.form, this.#items.merged(condition, other.#items));
  }

  override replaced(replace: Substitution): Collection {
    return new Collection(this.form, this.#items.replaced(replace));
  }
}
