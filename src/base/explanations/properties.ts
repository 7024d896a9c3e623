/** The properties that Muchado provides: those of libraries and of the observer, of the bundled protocols, of clients, and of programs. */

import type { RequirementExplanation } from "./entries.ts";

export const PROPERTY_EXPLANATIONS: { readonly [id: string]: RequirementExplanation } = {
  "refines-ado": {
    summary: "the protocol acts like an atomic distributed object (ADO)",
    detail:
      "Each step of the protocol must amount to a sequence of operations that the ADO allows, which may be empty. A pull is an election: a leader opens a round (a term or ballot) and adopts a log. An invoke appends an entry in that round, and a push commits entries. Their rules are PullPre, InvokePre and PushPre. Changes of members must also obey R1, R2 and R3.",
    example: "A node wins an election although it lacks a committed entry.",
    remedy:
      'Run `muchado explain` on the rule that the report names, such as PullPre. If your nodes keep no log, write `without: ["refines-ado"]` in the model.',
  },
  linearizable: {
    summary: "clients get answers that a single copy of the object could give",
    detail:
      "The calls of all clients must fit one sequential order that gives the same answers. If one call returned before another began, it must come first in that order. A call without an answer may or may not have taken effect. In the check of a library, no request may get two different answers.",
    example: "A new leader answers a read from its old state, after a write has returned.",
    remedy:
      "Answer only from committed state. Have a leader confirm that it still leads before it answers a read, and apply a retried request only once.",
  },
  agreement: {
    summary: "all nodes commit and apply the same values",
    detail:
      "No two nodes may commit or apply different values at the same index of the log. A node must hold every entry that it counts as committed. It may apply only committed entries, in the order of the log, and may compact only committed entries.",
    example:
      "A follower adopts the leader's commit index while its log still holds a conflicting entry from an older leader, and so commits that entry.",
    remedy: "Let a follower commit only as far as its log is known to match the leader's.",
  },
  "one-leader": {
    summary: "no term has two leaders",
    detail: "No two nodes may ever lead the same term, not even at different times.",
    example: "A node forgets its vote in a crash, and votes again in the same term.",
    remedy: "Store a vote before you send it, and count each voter once.",
  },
  "committed-on-quorum": {
    summary: "a quorum of nodes holds each committed entry",
    detail:
      "At least a quorum of nodes must hold each entry that is committed. That is a majority of the voters, unless the option `quorum` says otherwise.",
    example: "A follower acknowledges an entry before it stores it, and crashes.",
    remedy: "Store an entry before you acknowledge it, and never let a stale message truncate the log.",
  },
  "log-match": {
    summary: "each node's log is one that some leader has had",
    detail:
      "The logs of all leaders form a tree, which branches where two logs differ. The log of every node must be a path in that tree from its root, that is, a prefix of some leader's log.",
    example: "A follower appends a new leader's entry behind a stale entry of its own.",
    remedy: "Compare the index and the term of the previous entry before you append.",
  },
  "term-grows": {
    summary: "a node's term never falls",
    detail: "The `term` that a node reports may decrease only when the node crashes.",
    example: "A node adopts the lower term of a delayed message.",
    remedy: "Ignore or refuse the messages of earlier terms.",
  },
  "commit-grows": {
    summary: "a node's count of committed entries never falls",
    detail:
      "The count `committed` that a node reports may decrease only when the node crashes. If a node does not report that count, the rule applies to `applied` instead. A leader that steps down may reset `committed` to 0, since in many forms of Paxos only leaders keep it, but its `applied` must not decrease.",
    example: "A follower adopts a lower commit index from a new leader, or from a delayed message.",
    remedy:
      "Keep the larger of the node's commit index and the message's. Ignore a snapshot that ends before the node's commit index.",
  },
  "no-trap": {
    summary: "no node or client dies of an exception, panics, exits or hangs",
    detail:
      "A node must handle every input without an exception, a panic, an exit or an endless loop, and may answer only requests that a client has made. In compiled code, undefined behaviour that clang detects, a failed assertion and a field outside its declared range are violations too. A client of `clientModel` fails by an unhandled rejection, an uncaught exception, an `AssertionError` or an endless loop. Any other exception of an operation only ends that call.",
    example: "A delayed message names an index that the node has compacted, and the lookup throws.",
    remedy:
      "Fix the line that the report names. To find other violations meanwhile, select other properties with `--property`, or pass `--all`.",
  },
  recovers: {
    summary: "once faults stop, the cluster commits again and keeps a leader",
    detail:
      "Muchado stops all faults in each reachable state, and keeps down any set of nodes that still leaves a quorum. The other nodes must then elect a leader and commit a new request, and must not lose one leader after another. With `leavesJoint`, they must also leave a joint configuration. This is a bounded test under fair schedules, whose limits are explained under recovery-test, leader-test and change-test. The model's option `recovery` adds this property.",
    example: "A leader waits for ever for the answer to a snapshot that was lost.",
    remedy:
      "The report shows what the nodes keep doing or waiting for. If they wait for a lost message, have its sender retry. Also check that the option `recovery` lists every timer that the nodes need to make progress.",
  },
  answered: {
    summary: "some request gets an answer",
    detail:
      "A history without answers is always linearizable, so `linearizable` would pass without testing anything. If the model has an `object`, some request must therefore be answered in some reachable state. Otherwise the check fails as vacuous.",
    example: "The harness never passes the library's results on to the client.",
    remedy:
      "Have the harness pass each result to the client, and raise the bounds of the timers until a leader can be elected and commit.",
  },
  "calls-end": {
    summary: "each call of a client can still end",
    detail:
      "From every reachable state, some run without further faults must end each call that is under way, by a result or an exception. Other clients may act in that run, and time may pass, but no late request arrives. A call that the bound `requests` cuts off might end later, so it passes.",
    example:
      "A client takes a lock, but the reply is lost. Its retry finds the lock taken, and it waits for ever for itself.",
    remedy:
      'Let the client recognize its own write, give the lock a lease, or let the loop give up. If calls are meant to wait for ever, write `without: ["calls-end"]` in the model.',
  },
  succeeds: {
    summary: "some call of a client succeeds",
    detail:
      "If every call throws, most properties pass without testing anything. So in some reachable state, a call must have returned something other than `ABORTED`. Otherwise the check fails as vacuous.",
    example: "The code names another key than the model's table has, so DynamoDB refuses every request.",
    remedy:
      "Read the exception that the report quotes. Give the services their first items, and set `env` and `setup` as the code needs them.",
  },
  ends: {
    summary: "some run of the clients reaches its end",
    detail:
      "The tests in `atEnd` see only states in which no client has a call, a request on its way or a timer left. If a model has such tests, one such state must be reachable. Otherwise the check fails as vacuous.",
    example: "A client renews its lease with `setInterval`, and never stops.",
    remedy:
      "Have the operation stop its timers, or call `unref` on them. If calls are cut off, raise `--bound requests`.",
  },
  "keeps-commits": {
    summary: "no committed entry is lost",
    detail:
      "The log of the latest round must begin with every log that a round has committed, or that a client was told to be committed. Only values are compared, so a search goes on past a step that merely breaks a rule of refines-ado. Every model with a written view of the ADO has this property, and checks it only with `--property keeps-commits`.",
    example: "A new leader takes the longest log, which lacks an entry that a later round has committed.",
    remedy: "Check `--property refines-ado`, whose report names the first step that breaks a rule.",
  },
  "refines-smr": {
    summary: "the protocol acts like one replicated log",
    detail:
      "The protocol must refine state machine replication (SMR): a step may append entries to the committed log, but may never change or remove one.",
    example: "A new leader overwrites a committed entry.",
    remedy: "Have a new leader adopt every entry that an earlier leader may have committed.",
  },
  "sorts-to-ado-21": {
    summary: "the rounds, in their order, are a run of the published ADO",
    detail:
      "In every state, Muchado sorts the protocol's rounds (terms or ballots) and replays them on the ADO as it was published in 2021. That ADO must allow the replay, and end with the same log. This check shares no rule with refines-ado, so it confirms that property independently.",
    example:
      "The leader of a later round starts from a log that lacks an entry which an earlier round has committed.",
    remedy:
      "Also check `--property refines-ado`, whose report names the offending step and the rule that it breaks.",
  },
  always: {
    summary: "a program's predicate holds in every state",
    detail:
      "The claim `always App predicate` is violated by any reachable state in which the predicate is false.",
    example:
      "A client crashes after it has debited one account and before it credits the other, so the sum of the accounts is wrong.",
    remedy:
      "Follow the trace to the step that makes the predicate false. A call that answers FAIL may still have taken effect.",
  },
  never: {
    summary: "a program's predicate holds in no state",
    detail:
      "The claim `never App predicate` is violated by any reachable state in which the predicate is true.",
    example: "Two clients both believe that they hold the lock.",
    remedy:
      "Follow the trace to the step that makes the predicate true. A call that answers FAIL may still have taken effect.",
  },
  sometimes: {
    summary: "a program's predicate holds in some state",
    detail:
      "The claim `sometimes App predicate` holds if the predicate is true in at least one reachable state, its witness. If there is no such state within the bounds, the claim fails.",
    example: "No run lets both clients succeed.",
    remedy:
      "Raise the bounds, or step through the program with `muchado explore` to see which step you expected and is not possible.",
  },
  returns: {
    summary: "the calls of a program return",
    detail:
      "`App returns` claims that from every reachable state, each call of a client that has not crashed can still return. `every App returns` claims that each such call does return. `some App returns` claims that while calls are pending, one of them returns. `unopposed App returns` claims that a call returns once the other clients have crashed or made their last call.",
    example: "A client waits for a lock whose holder has crashed.",
    remedy:
      "Let the waiting loop give up, or let another client finish the work of the one that has crashed.",
  },
};
