/**
 * The catalog of what Muchado can explain. Start reading this module here.
 *
 * Code that states an assumption or a remark takes its sentence from `assumptions.ts` or `remarks.ts`. The sentence then travels as
 * a string, between threads and into certificates, and a report finds its entry again by the templates of `template.ts`. So a
 * released sentence is never reworded; summaries, examples and remedies may be. `contracts.ts` groups the assumptions that come with a
 * host, and `properties.ts` and `rules.ts` explain what a violation names. No two entries have the same id.
 */

import type { AssumptionContractId } from "./contracts.ts";

export interface ExplanationEntry {
  /** One short line for a newcomer. */
  readonly summary: string;
  /** A defect: one that an assumption or a restriction would hide, or one that a property or a rule finds. */
  readonly example: string;
  readonly remedy: string;
}

/** Something that a verdict rests on, and that was at most tested. */
export interface Assumption extends ExplanationEntry {
  /** The template of its sentence in a run's `assumptions`. */
  readonly sentence: string;
  /** The contracts that it is part of. One without any is particular to a run. */
  readonly contracts?: readonly AssumptionContractId[];
  /** The template of its line in a brief report, if a user can act on it. */
  readonly note?: string;
}

export type AssumptionsById = { readonly [id: string]: Assumption };

/** A property or a rule. */
export interface RequirementExplanation extends ExplanationEntry {
  readonly detail: string;
}
