/** What the reductions, and the search of any model, test but do not prove. */

import type { Assumptions } from "../entries.ts";

export const REDUCTIONS = {
  symmetry: {
    summary: "no action or property tells the permuted ids apart",
    sentence:
      "{ids} are interchangeable: no action or property names one of them, computes with them, mixes them with values of another type, or breaks a tie by their order{forgets?; no `forget` resets a field to the first of them}{renames?; each `rename` of a type replaces every id in its values}",
    example:
      "A tie goes to the lower id in a rare state, and only the mirror image of that state is searched.",
    remedy: "Check once with `--reduce none`, at bounds that allow it.",
    note: "assumed: {ids} are interchangeable",
  },
  roles: {
    summary: "no action or property tells the ids apart in the permuted fields",
    sentence:
      "{ids} are interchangeable in {sites}: no action or property names one of them, computes with them, mixes them with ids kept elsewhere, or breaks a tie by their order{forgets?; no `forget` resets a field to the first of them}{renames?; each `rename` of a type replaces every id in its values}",
    example: "In a rare state, a leader treats the promise of its own acceptor differently.",
    remedy: "Check once with `--reduce none`, at bounds that allow it.",
    note: "assumed: {ids} are interchangeable in one role",
  },
  /** The proof of dead values calls such a test on dropped messages if its text shows no change, but a `get` or a proxy may hide one. */
  "pure-tests": {
    summary: "tests of messages have no side effects",
    sentence: "the tests that some, every, find and count get for a set of messages change nothing",
    example:
      "A test in `sent.some(…)` counts through a getter, and no longer sees the messages that were dropped.",
    remedy: "Keep such tests pure, or check without `--reduce dead`.",
  },
  "dead-capacity": {
    summary: "a set whose dead elements were dropped never overflows",
    sentence: "{field} never overflows: its dead {items} were dropped, and took no room",
    example: "The model as written exceeds the set's `capacity`, and the reduced one does not.",
    remedy: "Give the set room to spare, or check once without `--reduce dead`.",
  },
  "stable-invariant": {
    summary: "a violation of a stable invariant is never repaired",
    sentence: "{name} is stable: no step repairs a violation of it",
    example: "The invariant is false between two steps, in an order that the search leaves out.",
    remedy: "Do not declare it stable, or check without `--reduce order`.",
    note: "assumed: {name} is stable",
  },
  /** A model's own account needs the counts of all steps. */
  "not-vacuous": {
    summary: "each procedure can succeed within the bounds",
    sentence:
      "each procedure succeeds in some run, and no bound is used up too soon: only a run without partial order tests that",
    example: "Every call fails, so the history is trivially linearizable.",
    remedy: "Check once without `--reduce order`.",
    note: "not tested under partial order: whether each procedure ever succeeds",
  },
  "interned-order": {
    summary: "no code depends on the order of interned values in a set",
    sentence: "no code depends on the order of the interned values in {field}",
    example: "An action takes the first element of the set, which is whichever the search has met first.",
    remedy: "Choose the element with a parameter, or sort the values.",
  },
} satisfies Assumptions;
