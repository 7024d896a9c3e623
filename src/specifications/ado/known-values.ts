import { getOrCreate } from "../../base/get-or-create.ts";
import type { Method } from "./ado-r.ts";

/** An interned value: equal values share one such object. */
export interface InternedValue {
  readonly value: Method;
  /** Its JSON. */
  readonly text: string;
  readonly number: number;
}

/** A table of interned values. */
export class ValueInterner {
  readonly #byText = new Map<string, InternedValue>();
  #byObject = new WeakMap<object, InternedValue>();
  #count = 0;

  of(value: Method): InternedValue {
    const object = typeof value === "object" && value !== null ? value : undefined;
    const seen = object && this.#byObject.get(object);
    if (seen !== undefined) return seen;
    const text = JSON.stringify(value);
    const known = getOrCreate(this.#byText, text, () => ({ value, text, number: this.#count++ }));
    if (object !== undefined) this.#byObject.set(object, known);
    return known;
  }

  /** Empties the table. A value that is interned later gets a new object, even if it equals an earlier one. */
  forget(): void {
    this.#byText.clear();
    this.#byObject = new WeakMap();
  }
}
