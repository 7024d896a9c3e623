/** What the search of black-box nodes assumes of the properties and the object that a model brings. */

import type { Assumptions } from "../entries.ts";

export const OWN_PROPERTIES = {
  "own-observations": {
    contracts: ["nodes"],
    summary: "your properties read observations as traces show them",
    sentence:
      "the model's own properties expect observations as traces show them: keys are sorted, members are sorted and listed once, a log entry has only term and value, which is null for a no-op, a built-in field that is null is absent, and a node that is down has no fields; but each also has a field `_host`, so none is empty or equals another",
    example: "A property tests a field of a log entry other than `term` and `value`, which is never there.",
    remedy: "Look at a state with `muchado explore`, and put what you need into a field of your own.",
  },
  "own-starts": {
    contracts: ["nodes"],
    summary: "your properties need no state in which a node is down",
    sentence:
      "the model's own properties need no state in which a node is down or has yet to start: a start, with all that it sends and answers, may be part of the crash or of the first state",
    example:
      "A property forbids that two nodes are down at once, but each restarts within the step of its crash.",
    remedy: "State the property on what nodes show once they have started.",
  },
  "own-spelling": {
    contracts: ["nodes"],
    summary: "your properties misspell no field, and compare with `equal`",
    sentence:
      "the model's own properties, which are not audited, misspell no field, and compare the contents of arrays and objects with `equal`: `===`, `includes` and a `Set` may take equal ones for different",
    example: "`node.comitted > 1` is never true, so the property always holds.",
    remedy: "Compare arrays and objects with `equal`, and try each property on a mutant that must fail.",
  },
  "own-steps": {
    contracts: ["nodes"],
    summary: "your properties of steps accept inputs that change nothing",
    sentence:
      "the model's own properties of steps accept an input that changes nothing, and a crash within a call if they accept the call and then the crash",
    example:
      "A property demands that each timeout raises the term, and a timeout that does nothing is left out.",
    remedy: "Have the harness count such inputs in an observed field.",
  },
  "own-results": {
    contracts: ["nodes"],
    summary: "your properties need only two different results of a request",
    sentence:
      "the model's own properties need only the first two different results of a request, with sorted keys: an answer that comes twice is listed once, one of `undefined` is `null`, and a request has no fields but `request`, `after` and `results`",
    example: "A property forbids a second answer, but an equal one is listed once.",
    remedy: "Have the harness count its answers in an observed field.",
  },
  "own-network": {
    contracts: ["nodes"],
    summary: "your properties do not read the network",
    sentence: "the model's own properties do not look into the network, which lacks ignored messages",
    example: "A helper looks for a forbidden message, which was dropped because its receiver ignores it.",
    remedy: "Write `s.network` in the property itself, so that the search keeps all messages.",
  },
  "own-counts": {
    contracts: ["nodes"],
    summary: "your properties read neither `used` nor `spent`",
    sentence:
      "the model's own properties read neither `used` nor `spent`, which lack the timers and faults that change nothing",
    example: "A helper waits for two timeouts, of which one changes nothing and is not counted.",
    remedy: "Write `s.used` or `s.spent` in the property itself, so that the search counts every step.",
  },
  "pure-object": {
    contracts: ["nodes"],
    summary: "your `object` is a correct, pure specification",
    sentence:
      "the `object` changes nothing in place, has different keys for states that act differently, compares the contents of arrays and objects and not their identity or the order of their keys, need not tell a result of `undefined` from `null`, and is right in its `partition` and `isReadOnly` if it has them",
    example:
      "A write is marked `isReadOnly`, or changes the state in place, so a wrong answer finds an order.",
    remedy: "Return a new state from each method, or use a ready-made object.",
  },
  "stand-ins": {
    summary: "your properties expect sets, maps and large integers as plain objects",
    sentence:
      "the model's own properties and its object expect these values as the plain objects that traces show, on which `size`, `length`, `<` and `===` do not work: {names}",
    example: "`votes.size > 1` is never true, since a `Set` arrives as `{ $Set: […] }`.",
    remedy: "Observe arrays and numbers, as in `[...votes]`.",
    note: "your properties see plain objects for: {names}",
  },
} satisfies Assumptions;
