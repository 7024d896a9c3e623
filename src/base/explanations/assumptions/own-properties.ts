/** What the search of black-box nodes assumes of the properties and the object that a model brings. */

import type { AssumptionsById } from "../entries.ts";

export const USER_PROPERTY_ASSUMPTIONS = {
  "own-observations": {
    contracts: ["nodes"],
    summary: "your properties read observations as traces show them",
    sentence:
      "the model's own properties expect observations as traces show them: keys are sorted, members are sorted and listed once, a log entry has only term and value, which is null for a no-op, a built-in field that is null is absent, and a node that is down has no fields; but each also has a field `_host`, so none is empty or equals another",
    example:
      "Your property tests `entry.type` of a log entry. Muchado keeps only `term` and `value` of each entry, so the test always sees `undefined`.",
    remedy:
      "Use `muchado explore` to see an observation as your properties get it. If something is missing, have the harness report it in an additional field.",
  },
  "own-starts": {
    contracts: ["nodes"],
    summary: "your properties need no state in which a node is down",
    sentence:
      "the model's own properties need no state in which a node is down or has yet to start: a start, with all that it sends and answers, may be part of the crash or of the first state",
    example:
      "Your property forbids that two nodes are down at once. Each node restarts within the step in which it crashes, so the property never sees one that is down.",
    remedy: "Write the property in terms of what nodes report after they have started or restarted.",
  },
  "own-spelling": {
    contracts: ["nodes"],
    summary: "your properties misspell no field, and compare with `equal`",
    sentence:
      "the model's own properties, which are not audited, misspell no field, and compare the contents of arrays and objects with `equal`: `===`, `includes` and a `Set` may take equal ones for different",
    example:
      "Your property forbids `node.comitted > 1`. The misspelt field is `undefined`, so the property always holds.",
    remedy: "Compare arrays and objects with `equal`, and try each property on a mutant that must fail.",
  },
  "own-steps": {
    contracts: ["nodes"],
    summary: "your properties of steps accept inputs that change nothing",
    sentence:
      "the model's own properties of steps accept an input that changes nothing, and a crash within a call if they accept the call and then the crash",
    example:
      "Your step property demands that every timeout raises the term. The search skips a timeout that changes nothing, so the property never sees the one that would violate it.",
    remedy:
      "Have the harness count such inputs, and report the count in its observation. Each of them then changes the node, and is searched.",
  },
  "own-results": {
    contracts: ["nodes"],
    summary: "your properties need only two different results of a request",
    sentence:
      "the model's own properties need only the first two different results of a request, with sorted keys: an answer that comes twice is listed once, one of `undefined` is `null`, and a request has no fields but `request`, `after` and `results`",
    example:
      "Your property forbids answering a request twice. A node gives the same answer twice, but `results` lists it only once, so the property holds.",
    remedy:
      "Have the harness count its answers and report the count in its observation, and test that count in the property.",
  },
  "own-network": {
    contracts: ["nodes"],
    summary: "your properties do not read the network",
    sentence: "the model's own properties do not look into the network, which lacks ignored messages",
    example:
      "Your property calls a separate function that looks for a forbidden message in the network. Muchado does not see that it reads the network, and drops that message because its receiver would ignore it.",
    remedy: "Write `s.network` in the property itself, so that the search keeps all messages.",
  },
  "own-counts": {
    contracts: ["nodes"],
    summary: "your properties read neither `used` nor `spent`",
    sentence:
      "the model's own properties read neither `used` nor `spent`, which lack the timers and faults that change nothing",
    example:
      "Your property calls a separate function that tests whether `used` counts two timeouts. One of the timeouts changes nothing and is not counted, so the test never applies.",
    remedy: "Write `s.used` or `s.spent` in the property itself, so that the search counts every step.",
  },
  "pure-object": {
    contracts: ["nodes"],
    summary: "your `object` is a correct, pure specification",
    sentence:
      "the `object` changes nothing in place, has different keys for states that act differently, compares the contents of arrays and objects and not their identity or the order of their keys, need not tell a result of `undefined` from `null`, and is right in its `partition` and `isReadOnly` if it has them",
    example:
      "A method of your `object` writes but is marked `isReadOnly`, or it mutates the state that it is given. The check of linearizability then accepts a wrong answer.",
    remedy:
      'Have each method return a new state, and mark only true reads as `isReadOnly`. Or use a ready-made object, such as `"register"` or `"kv"`.',
  },
  "stand-ins": {
    summary: "your properties expect sets, maps and large integers as plain objects",
    sentence:
      "the model's own properties and its object expect these values as the plain objects that traces show, on which `size`, `length`, `<` and `===` do not work: {names}",
    example:
      "Your property tests `votes.size > 1`. That is never true, since a `Set` reaches the property as the plain object `{ $Set: […] }`.",
    remedy: "Have the harness report arrays and ordinary numbers, as in `[...votes]` for a `Set`.",
    note: "your properties see plain objects for: {names}",
  },
} satisfies AssumptionsById;
