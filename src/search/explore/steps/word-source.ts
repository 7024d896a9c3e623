/** Generates code over the words of a state: unrolled loops, and its draft. */

import type { Instance } from "../../../modelling/model/instance.ts";
import type { Unit } from "../../../modelling/schema/drafts/unit.ts";

export function each(words: number, source: (i: number) => string): string {
  return Array.from({ length: words }, (_, i) => source(i)).join(" ");
}

export function some(words: number, source: (i: number) => string): string {
  return Array.from({ length: words }, (_, i) => source(i)).join(" || ");
}

export function every(words: number, source: (i: number) => string): string {
  return Array.from({ length: words }, (_, i) => source(i)).join(" && ");
}

/** An expression that makes the draft of the whole state in the words of `unit`. */
export function draftSource(unit: Unit, { root, address }: Instance): string {
  return `${root.accessor(unit)}("", ${unit.bind(address as object, "address")})`;
}
