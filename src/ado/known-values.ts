import { entry } from "../schema/plain/entry.ts";
import type { Method } from "./ado-r.ts";

/** A value that is the same object wherever it comes up. */
export interface Known {
  readonly value: Method;
  /** Its JSON. */
  readonly text: string;
  readonly number: number;
}

/** The values that came up so far, each once. */
export class KnownValues {
  readonly #byText = new Map<string, Known>();
  #byObject = new WeakMap<object, Known>();
  #count = 0;

  of(value: Method): Known {
    const object = typeof value === "object" && value !== null ? value : undefined;
    const seen = object && this.#byObject.get(object);
    if (seen !== undefined) return seen;
    const text = JSON.stringify(value);
    const known = entry(this.#byText, text, () => ({ value, text, number: this.#count++ }));
    if (object !== undefined) this.#byObject.set(object, known);
    return known;
  }

  /** Gives up all values: what is equal to one of them will be another object. */
  forget(): void {
    this.#byText.clear();
    this.#byObject = new WeakMap();
  }
}
