/** What the reductions, and the search of any model, test but do not prove. */

import type { AssumptionsById } from "../entries.ts";

export const REDUCTION_ASSUMPTIONS = {
  symmetry: {
    summary: "no action or property tells the permuted ids apart",
    sentence:
      "{ids} are interchangeable: no action or property names one of them, computes with them, mixes them with values of another type, or breaks a tie by their order{forgets?; no `forget` resets a field to the first of them}{renames?; each `rename` of a type replaces every id in its values}",
    example:
      "In a rare state, an action breaks a tie in favour of the lower id. The search keeps only one of the states that differ by a renaming of ids, and may drop the one in which this leads to a violation.",
    remedy: "Check once with `--reduce none`, at bounds that are small enough for the full search to finish.",
    note: "assumed: {ids} are interchangeable",
  },
  roles: {
    summary: "no action or property tells the ids apart in the permuted fields",
    sentence:
      "{ids} are interchangeable in {sites}: no action or property names one of them, computes with them, mixes them with ids kept elsewhere, or breaks a tie by their order{forgets?; no `forget` resets a field to the first of them}{renames?; each `rename` of a type replaces every id in its values}",
    example:
      "The reduction permutes the ids of acceptors, but not those of leaders. In a rare state, a leader treats the promise of the acceptor on its own node differently, and the search may drop that state.",
    remedy: "Check once with `--reduce none`, at bounds that are small enough for the full search to finish.",
    note: "assumed: {ids} are interchangeable in one role",
  },
  /** The proof of dead values calls such a test on dropped messages if its text shows no change, but a `get` or a proxy may hide one. */
  "pure-tests": {
    summary: "tests of messages have no side effects",
    sentence: "the tests that some, every, find and count get for a set of messages change nothing",
    example:
      "The predicate that you pass to `sent.some(…)` increments a counter through a getter. `--reduce dead` drops messages that no longer matter, so the predicate runs less often and the count differs.",
    remedy:
      "Keep side effects out of the predicates that you pass to these methods, or check without `--reduce dead`.",
  },
  "dead-capacity": {
    summary: "a set whose dead elements were dropped never overflows",
    sentence: "{field} never overflows: its dead {items} were dropped, and took no room",
    example:
      "The model adds more elements to a set than its `capacity` allows. `--reduce dead` drops the elements that nothing reads again, so the reduced search never sees the overflow.",
    remedy: "Give the set a larger `capacity` than it can need, or check once without `--reduce dead`.",
  },
  "stable-invariant": {
    summary: "a violation of a stable invariant is never repaired",
    sentence: "{name} is stable: no step repairs a violation of it",
    example:
      "An invariant with `isStable: true` is broken by one step and repaired by a later one. `--reduce order` searches only an order of those steps in which it is never broken.",
    remedy:
      "Remove `isStable: true` unless a violation of the invariant is permanent, or check without `--reduce order`.",
    note: "assumed: {name} is stable",
  },
  /** A model's own account needs the counts of all steps. */
  "not-vacuous": {
    summary: "each procedure can succeed within the bounds",
    sentence:
      "each procedure succeeds in some run, and no bound is used up too soon: only a run without partial order tests that",
    example:
      "Every call of the program fails, so its history is trivially linearizable. A full search would report that as vacuous, but one with `--reduce order` cannot tell.",
    remedy: "Check once without `--reduce order`.",
    note: "not tested under partial order: whether each procedure ever succeeds",
  },
  "interned-order": {
    summary: "no code depends on the order of interned values in a set",
    sentence: "no code depends on the order of the interned values in {field}",
    example:
      "An action takes the first element of a set of `interned` values. Their order is that in which the search first met them, so the action is never tried with the other elements.",
    remedy:
      "Make the element a parameter of the action, so that each one is tried. Or sort the values before you take the first.",
  },
} satisfies AssumptionsById;
