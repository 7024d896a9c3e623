/**
 * Detects bodies that assign to an array of drafts, as in `s.servers[0] = s.servers[1]`. Reading a frozen array is
 * slow, and reading one with setters is slower. These arrays are therefore ordinary, and are checked for changes after
 * every step.
 */

import { hide } from "./collection.ts";
import { type ReplacedParts, Unforeseen } from "./replaced-parts.ts";

const GUARD = Symbol("guard");

/**
 * The sensors of a model file call this before they assign an element. After the step it would be too late: the array would have held
 * the body's own object, which may be a constant, and a write to the row would have changed it.
 * @throws Unforeseen if `target` is a guarded array
 */
export function beforeAssignment<T>(target: T): T {
  if (Array.isArray(target)) (target as { [GUARD]?: ReplacedParts })[GUARD]?.interrupt("assignsElements");
  return target;
}

export class GuardedArrays {
  readonly #all: { readonly path: string; readonly array: unknown[]; readonly parts: unknown[] }[] = [];

  /** An unrolled {@link check} for the hot loop. It must follow every step, because a second swap would undo the first. */
  afterStep: () => void = () => {};

  add(path: string, array: unknown[], replaced: ReplacedParts): void {
    Object.defineProperty(array, GUARD, { value: replaced });
    for (const method of ["fill", "splice"]) hide(array, method, () => beforeAssignment(array));
    this.#all.push({ path, array, parts: [...array] });
    this.afterStep = () => {
      this.afterStep = this.#compile();
      this.check();
    };
  }

  /** @throws Unforeseen if an array has changed, after restoring it */
  check(): void {
    for (const { path, array, parts } of this.#all) {
      if (array.length === parts.length && parts.every((part, i) => part === array[i])) continue;
      Object.assign(array, parts, { length: parts.length });
      throw new Unforeseen("assignsElements", `${path}: an element was assigned`);
    }
  }

  #compile(): () => void {
    const constants = this.#all.map(
      ({ parts }, k) =>
        `const a${k} = all[${k}].array, [${parts.map((_, i) => `p${k}_${i}`)}] = all[${k}].parts;`,
    );
    const moved = this.#all.flatMap(({ parts }, k) => parts.map((_, i) => `a${k}[${i}] !== p${k}_${i}`));
    const source = `${constants.join("\n")} return () => { if (${moved.join(" || ") || "false"}) guarded.check(); };`;
    return new Function("all", "guarded", source)(this.#all, this);
  }
}
