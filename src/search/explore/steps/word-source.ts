/** Generates code over the words of a state: unrolled loops, and its draft. */

import type { Instance } from "../../../modelling/model/instance.ts";
import type { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";

export function eachWordSource(words: number, source: (i: number) => string): string {
  return Array.from({ length: words }, (_, i) => source(i)).join(" ");
}

export function orOverWordsSource(words: number, source: (i: number) => string): string {
  return Array.from({ length: words }, (_, i) => source(i)).join(" || ");
}

export function andOverWordsSource(words: number, source: (i: number) => string): string {
  return Array.from({ length: words }, (_, i) => source(i)).join(" && ");
}

/** An expression that makes the draft of the whole state in the words of `unit`. */
export function stateDraftSource(unit: GeneratedCodeUnit, { root, address }: Instance): string {
  return `${root.accessor(unit)}("", ${unit.bind(address as object, "address")})`;
}
