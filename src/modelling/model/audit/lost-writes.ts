/** Detects a change to an object after the state has taken a copy of it, as in `(s.lease ??= { age: 0 }).age++`. */

import { StateMisuse } from "../../schema/drafts/errors.ts";

/** The objects that one run of a body has put into the state. */
export class ObjectsStoredInState {
  readonly #stored = new Map<object, { readonly path: string; readonly text: string }>();

  /** Notes that `value` was copied to `path`. */
  note(value: unknown, path: string): void {
    if (typeof value === "object" && value !== null && !("$path" in value))
      this.#stored.set(value, { path, text: textOf(value) });
  }

  has(value: object): boolean {
    return this.#stored.has(value);
  }

  get all(): Iterable<object> {
    return this.#stored.keys();
  }

  get isEmpty(): boolean {
    return this.#stored.size === 0;
  }

  clear(): void {
    if (this.#stored.size > 0) this.#stored.clear();
  }

  /** @throws Misread if an object has changed since it was last copied */
  check(): void {
    for (const [value, { path, text }] of this.#stored) {
      if (textOf(value) !== text)
        throw new StateMisuse(
          `${path} took a copy of an object, so a later change to that object is lost: change the object first`,
        );
    }
  }
}

function textOf(value: unknown): string {
  if (typeof value !== "object" || value === null) return String(value);
  return "$path" in value ? "" : `[${Object.values(value).map(textOf)}]`;
}
