/** What a proof by induction takes on trust. */

import type { AssumptionsById } from "../entries.ts";

export const PROOF_ASSUMPTIONS = {
  /** The formulas have integers of any size. */
  "exact-arithmetic": {
    summary: "numbers stay small enough for JavaScript to be exact",
    sentence:
      "arithmetic is exact: numbers stay within ±2^53, ±2^42 where fractions are used, and ±2^31 before >>",
    example:
      "Beyond 2^53, `ballot + 1` equals `ballot` in JavaScript. The proof reasons about unbounded integers, for which that never happens.",
    remedy: "Make sure that the numbers stay below these limits at the sizes that you use.",
  },
  "no-late-requests": {
    summary: "no request arrives after its client has moved on",
    sentence:
      "no request of a call with ?, + or !! is carried out after a later call on its object has succeeded",
    example:
      "A client's request to charge an account times out, so the client asks for a refund. The delayed charge is then carried out after the refund.",
    remedy:
      "Add `late = 1` to the theorem's `given`, or pass `--faults late=1`. A proof then covers any number of late requests.",
    note: "not covered: requests that arrive late; add late = 1 to given, or --faults late=1",
  },
  "in-range": {
    summary: "as `--assume-in-range` says, no field leaves its type",
    sentence: "no step gives a field a value outside its type: {names}",
    example:
      "A step increments a counter beyond the end of its declared range. The proof says nothing about the execution from that step on.",
    remedy:
      "Prove without `--assume-in-range`, and add conjuncts to the invariant that keep the named fields within their ranges.",
    note: "not proved in range, by --assume-in-range: {names}",
  },
  "unread-properties": {
    summary: "the properties that the proof cannot read have no side effects",
    sentence: "these properties change nothing outside the state, as sorting a shared array would: {names}",
    example:
      "A property whose code the prover cannot translate sorts a shared array of quorums in place. An action reads that array, so the real model behaves differently from the one that was proved.",
    remedy:
      "Make sure that the named properties change nothing, for instance by sorting a copy. Or leave them out, by selecting the others with `--property`.",
  },
  "large-branch": {
    summary: "the sizes are too small to take a certain branch",
    sentence:
      "the sizes are too small for this branch, since those like {sizes} are too large to check its translation: {place}",
    example:
      "The model takes a different branch from 5,000 nodes on. Muchado cannot compare its formulas with the code at such a size, so the proof does not cover those sizes.",
    remedy:
      "Replace the constant threshold with a bound of the model, so that a small instance can take the branch.",
    note: "not covered: sizes like {sizes}, which take {place}",
  },
  "large-number": {
    summary: "no value gets past a large constant of the code",
    sentence:
      "no value gets past the large number that this code uses, since the check of the translation found no such state: {names}",
    example:
      "The code wraps a counter around at one million. Muchado compares its formulas with the code on sample states, and none had so large a value, so the proof does not cover the wrap.",
    remedy: "Replace the constant with a bound of the model, so that a small instance can exceed it.",
    note: "assumed: no value gets past the large number at {names}",
  },
  "pure-print": {
    summary: "the `print` of a type has no side effects",
    sentence: "the `print` of a type only returns a text where these call it: {names}",
    example:
      "An action calls the `print` function of a type, which throws for a value that occurs only at large sizes. The proof does not read `print`, so it misses that error.",
    remedy:
      "Make sure that `print` only returns a string, without throwing or changing anything. Or do not call it from actions, properties and conjuncts.",
  },
  "pure-hooks": {
    summary: "the functions that a proof does not read have no side effects",
    sentence: "these functions, which a proof does not read, change nothing and do not throw: {names}",
    example:
      "A function that only serves searches and traces, such as `dead`, `cost` or `tells`, sorts a shared array in place. An action reads that array, so the real model behaves differently from the one that was proved.",
    remedy:
      "Make sure that the named functions do not throw, and change nothing outside their own local variables.",
  },
  "bare-objects": {
    summary: "no object without a prototype becomes a string",
    sentence: "no code turns an object without a prototype into a string",
    example:
      "An action puts an object from `Object.create(null)` into a template string. That throws a `TypeError` in JavaScript, which the proof does not notice.",
    remedy: "Replace `Object.create(null)` with a plain object or a `Map`.",
  },
  "compared-identity": {
    summary: "`===` and `includes` are not meant to compare contents",
    sentence: "these do not expect === or includes to compare the contents of a part of the state: {names}",
    example:
      "A guard tests `a.log === b.log`, which compares identity and is false even for equal logs. The action is never enabled, so the proof holds without covering it.",
    remedy: "In the named actions and claims, compare arrays and records with `equal(a, b)`.",
  },
  "replaced-records": {
    summary: "no record is compared by identity after its step replaces it",
    sentence: "these use === or includes on no record that one of their steps replaces: {names}",
    example:
      "An action reads a record from an array of the state, assigns a new record to that place, and then looks for the old one with `includes`. A search may report that as a mistake in the model, but the proof does not.",
    remedy:
      "In the named actions, compare the indices or the fields of records, and not the records themselves with `===` or `includes`.",
  },
  "chosen-functions": {
    summary: "no chosen function holds a record that its step replaces",
    sentence:
      "these choose no function that holds a part of the state which one of their steps replaces: {names}",
    example:
      "An action's parameter is a function from `chosen`, which has captured a record of the state. The action replaces that record and then calls the function, which writes to the old record.",
    remedy:
      "Have `chosen` offer plain data, such as an index, and look the record up in the body of the action.",
  },
  "skipped-declarations": {
    summary: "no variable is read whose declaration was skipped",
    sentence: "these read no variable whose declaration a jump has skipped: {names}",
    example:
      "One `case` of a `switch` reads a `const` that an earlier `case` declares. If the `switch` jumps past that declaration, JavaScript throws a `ReferenceError`, which the proof does not notice.",
    remedy: "Put braces around the body of each `case`, and declare each variable in the block that uses it.",
  },
  "lost-changes": {
    summary: "no object is changed after the state has copied it",
    sentence: "these change no object after the state has taken its last copy of it: {names}",
    example:
      "An action sends a message, and then sets the message's ballot. The state holds a copy that was made at the send, so the sent message lacks that ballot.",
    remedy: "Set all fields of an object before you send it or assign it to the state.",
  },
  "returned-state": {
    summary: "actions change the state in place",
    sentence: "these return no promise and no next state, and assign none to a variable: {names}",
    example:
      "An action returns `{ ...s, term }` as its next state. Muchado does not use a returned state, so the action changes nothing, and the proof holds without covering the update.",
    remedy:
      "Have actions assign to the fields of the state, as in `s.term = term`, and do not make them `async`.",
  },
  "late-declarations": {
    summary: "what a step declares is valid",
    sentence: "these declare no type, action or property that `system` could not declare: {names}",
    example:
      "The body of an action builds a type with `range`, whose end lies below its start at some size. The real code throws at that size, which the proof does not notice.",
    remedy: "Declare types directly in `system`, and not inside actions or properties.",
  },
  "missing-fields": {
    summary: "no code reads a field that a value lacks",
    sentence: "these read no field that a value of the state lacks: {names}",
    example:
      "A guard reads the misspelt field `message.balot`, which is `undefined`. The action is never enabled, so the proof holds without covering it.",
    remedy: "Have TypeScript check the model, and test a message's type before you read its fields.",
  },
  /** A model in hand cannot be loaded again. */
  "stateless-model": {
    summary: "the model keeps nothing from one size to the next",
    sentence: "the model keeps nothing from one size to the next, as `options.quorum ??= …` would",
    example:
      "The model caches a value with `options.quorum ??= …`. It then keeps the quorum of the first size for all other sizes, which is not what you meant to prove.",
    remedy:
      "Run `muchado prove` on the model's file, in place of passing the model to `prove()`. Muchado can then load the model afresh, and tests this assumption.",
  },
} satisfies AssumptionsById;
