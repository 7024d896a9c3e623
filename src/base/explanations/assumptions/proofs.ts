/** What a proof by induction takes on trust. */

import type { Assumptions } from "../entries.ts";

export const PROOFS = {
  /** The formulas have integers of any size. */
  "exact-arithmetic": {
    summary: "numbers stay small enough for JavaScript to be exact",
    sentence:
      "arithmetic is exact: numbers stay within ±2^53, ±2^42 where fractions are used, and ±2^31 before >>",
    example: "Beyond 2^53, `ballot + 1` equals `ballot`, which never happens in the formulas.",
    remedy: "Make sure that the numbers stay below these limits at the sizes that you use.",
  },
  "no-late-requests": {
    summary: "no request arrives after its client has moved on",
    sentence:
      "no request of a call with ?, + or !! is carried out after a later call on its object has succeeded",
    example: "A charge times out, the client refunds it, and then the charge arrives.",
    remedy:
      "Add `late = 1` to the theorem's `given`, or pass `--faults late=1`. A proof then covers any number of late requests.",
    note: "not covered: requests that arrive late; add late = 1 to given, or --faults late=1",
  },
  "in-range": {
    summary: "as `--assume-in-range` says, no field leaves its type",
    sentence: "no step gives a field a value outside its type: {names}",
    example: "A counter passes the end of its range, and the proof says nothing of the run from there on.",
    remedy: "Leave out `--assume-in-range`, and add conjuncts that bound these fields.",
    note: "not proved in range, by --assume-in-range: {names}",
  },
  "unread-properties": {
    summary: "the properties that the proof cannot read have no side effects",
    sentence: "these properties change nothing outside the state, as sorting a shared array would: {names}",
    example: "A property sorts an array of quorums that an action also reads.",
    remedy: "Sort a copy, or choose the properties with `--property`.",
  },
  "large-branch": {
    summary: "the sizes are too small to take a certain branch",
    sentence:
      "the sizes are too small for this branch, since those like {sizes} are too large to check its translation: {place}",
    example: "The model does something else from 5,000 nodes on, which the proof does not cover.",
    remedy: "Make the threshold a bound, so that a small size takes the branch.",
    note: "not covered: sizes like {sizes}, which take {place}",
  },
  "large-number": {
    summary: "no value gets past a large constant of the code",
    sentence:
      "no value gets past the large number that this code uses, since the check of the translation found no such state: {names}",
    example: "A counter wraps around at a million, where the formulas were never compared with the code.",
    remedy: "Make the constant a bound, so that a small size gets past it.",
    note: "assumed: no value gets past the large number at {names}",
  },
  "pure-print": {
    summary: "the `print` of a type has no side effects",
    sentence: "the `print` of a type only returns a text where these call it: {names}",
    example: "A `print` throws for a value that only large sizes have.",
    remedy: "Keep `print` pure, or do not call it in actions and claims.",
  },
  "pure-hooks": {
    summary: "the functions that a proof does not read have no side effects",
    sentence: "these functions, which a proof does not read, change nothing and do not throw: {names}",
    example: "One of them sorts an array that an action also reads.",
    remedy: "Keep these functions pure.",
  },
  "bare-objects": {
    summary: "no object without a prototype becomes a string",
    sentence: "no code turns an object without a prototype into a string",
    example: "A message is built from an `Object.create(null)`, which throws.",
    remedy: "Use a plain object or a `Map`.",
  },
  "compared-identity": {
    summary: "`===` and `includes` are not meant to compare contents",
    sentence: "these do not expect === or includes to compare the contents of a part of the state: {names}",
    example: "`a.log === b.log` is false for equal logs, so a guard never applies.",
    remedy: "Compare with `equal`.",
  },
  "replaced-records": {
    summary: "no record is compared by identity after its step replaces it",
    sentence: "these use === or includes on no record that one of their steps replaces: {names}",
    example: "A step replaces a record, and then looks for the old one with `includes`.",
    remedy: "Compare indices or fields instead.",
  },
  "chosen-functions": {
    summary: "no chosen function holds a record that its step replaces",
    sentence:
      "these choose no function that holds a part of the state which one of their steps replaces: {names}",
    example: "A chosen closure writes to a record after the step has replaced it.",
    remedy: "Choose plain data, and read the state in the body.",
  },
  "skipped-declarations": {
    summary: "no variable is read whose declaration was skipped",
    sentence: "these read no variable whose declaration a jump has skipped: {names}",
    example: "One `case` reads a `const` that another declares, which throws.",
    remedy: "Give each `case` a block of its own.",
  },
  "lost-changes": {
    summary: "no object is changed after the state has copied it",
    sentence: "these change no object after the state has taken its last copy of it: {names}",
    example: "A step sends a message and then sets its ballot, which the copy lacks.",
    remedy: "Finish an object before you store it.",
  },
  "returned-state": {
    summary: "actions change the state in place",
    sentence: "these return no promise and no next state, and assign none to a variable: {names}",
    example: "An action returns `{ ...s, term }`, and so changes nothing.",
    remedy: "Assign to the fields of the state, and use no `async`.",
  },
  "late-declarations": {
    summary: "what a step declares is valid",
    sentence: "these declare no type, action or property that `system` could not declare: {names}",
    example: "A step builds a `range` whose end lies below its start at some size.",
    remedy: "Declare types in `system`, outside of all steps.",
  },
  "missing-fields": {
    summary: "no code reads a field that a value lacks",
    sentence: "these read no field that a value of the state lacks: {names}",
    example: "`message.balot` is `undefined`, so a guard never applies.",
    remedy: "Have TypeScript check the model, and test a message's type before you read its fields.",
  },
  /** A model in hand cannot be loaded again. */
  "stateless-model": {
    summary: "the model keeps nothing from one size to the next",
    sentence: "the model keeps nothing from one size to the next, as `options.quorum ??= …` would",
    example: "`options.quorum ??= …` keeps the quorum of the first size for all others.",
    remedy: "Prove the model from its file, where Muchado tests this.",
  },
} satisfies Assumptions;
