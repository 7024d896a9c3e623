/** The state takes a copy of an object. A body that changes its own object afterwards means to change the state, and does not. */

import { Misread } from "./drafts/type.ts";

export class Copies {
  readonly #copied = new Map<object, { readonly path: string; readonly text: string }>();

  /** Notes that `value` was copied to `path`. */
  note(value: unknown, path: string): void {
    if (typeof value === "object" && value !== null && !isOfState(value))
      this.#copied.set(value, { path, text: textOf(value) });
  }

  clear(): void {
    this.#copied.clear();
  }

  /** @throws Misread if an object has changed since it was last copied */
  check(): void {
    for (const [value, { path, text }] of this.#copied) {
      if (textOf(value) !== text)
        throw new Misread(
          `${path} took a copy of an object, so a later change to that object is lost: change the object first`,
        );
    }
  }
}

const isOfState = (value: object): boolean => "$path" in value || Object.isFrozen(value);

function textOf(value: unknown): string {
  if (typeof value !== "object" || value === null) return String(value);
  return isOfState(value) ? "" : `[${Object.values(value).map(textOf)}]`;
}
