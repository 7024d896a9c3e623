/** The properties that Muchado provides: those of libraries and of the observer, of the bundled protocols, and of programs. */

import type { Requirement } from "./entries.ts";

export const PROPERTIES: { readonly [id: string]: Requirement } = {
  "refines-ado": {
    summary: "the protocol acts like an atomic distributed object (ADO)",
    detail:
      "Every step must be some pulls, invokes and pushes that the ADO allows, or none. A pull is an election: a leader opens a round, and adopts a log. An invoke appends an entry to its round, and a push commits entries. The rules are PullPre, InvokePre and PushPre, and R1, R2 and R3 where members change.",
    example: "A node wins an election although it lacks a committed entry.",
    remedy:
      'Look up the rule that the report names. For nodes that keep no log, write `without: ["refines-ado"]`.',
  },
  linearizable: {
    summary: "clients get answers that a single copy of the object could give",
    detail:
      "There must be one order of all calls that explains their answers, and in which a call comes after each that had returned before it began. A call without an answer may or may not have taken effect. In a library, no request may get two different answers.",
    example: "A new leader answers a read from its old state, after a write has returned.",
    remedy:
      "Answer only from committed state, confirm the leadership before a read, and apply a retried request once.",
  },
  agreement: {
    summary: "all nodes commit and apply the same values",
    detail:
      "No two nodes may commit or apply different values at one index, and no node may apply or commit what it should not have yet.",
    example:
      "A follower takes over the leader's count of commits while it still holds an entry of an older leader.",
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
    remedy: "Store before you acknowledge, and never let a stale message cut the log.",
  },
  "log-match": {
    summary: "each node's log is one that some leader has had",
    detail:
      "The logs of all leaders form a tree. The log of every node must be a branch of that tree, or the beginning of one.",
    example: "A follower appends a new leader's entry behind a stale entry of its own.",
    remedy: "Compare the index and the term of the previous entry before you append.",
  },
  "term-grows": {
    summary: "a node's term never falls",
    detail: "The observed `term` of a node may fall only in a crash.",
    example: "A node takes over the term of a delayed message.",
    remedy: "Ignore or refuse the messages of earlier terms.",
  },
  "commit-grows": {
    summary: "a node takes back no commit",
    detail:
      "The observed `committed` of a node may fall only in a crash. If a node does not show that count, the same is true of how much it has `applied`. A leader that steps down may drop its count to 0, since in many forms of Paxos only leaders keep one, but not what it has applied.",
    example: "A follower takes over the lower count of commits from a new leader, or from a delayed message.",
    remedy: "Keep the larger of the two counts, and ignore a snapshot that is older than the node's commit.",
  },
  "no-trap": {
    summary: "no node throws, panics, exits or hangs",
    detail:
      "Every call of a node must return without a failure, and answer only requests that were made. In compiled code, undefined behaviour that clang detects, a failed assertion and a field out of range are failures too.",
    example: "A delayed message names an index that the node has compacted, and the lookup throws.",
    remedy:
      "Mend the line that the report names. To look behind a known failure, use `--property` or `--all`.",
  },
  recovers: {
    summary: "once faults stop, the cluster commits again and keeps a leader",
    detail:
      "From every state, and with any nodes down that the voters can spare, the others must elect a leader and commit a new request. They must not lose leader after leader, and with `leavesJoint`, a change of members must end. This is a bounded test under fair schedules: see recovery-test, leader-test and change-test. The option `recovery` adds it.",
    example: "A leader waits for ever for the answer to a snapshot that was lost.",
    remedy:
      "Retry what the report shows the nodes waiting for. Check that `recovery` names all timers that they need.",
  },
  answered: {
    summary: "some request gets an answer",
    detail:
      "A history without answers is always linearizable. So a run with an `object` is vacuous unless some state has an answer.",
    example: "The harness never passes the library's results on to the client.",
    remedy: "Answer requests in the harness, and allow enough timers for a leader to commit.",
  },
  "refines-smr": {
    summary: "the protocol acts like one replicated log",
    detail: "Seen as state machine replication (SMR), the committed log may only grow, and never change.",
    example: "A new leader overwrites a committed entry.",
    remedy: "Have a new leader adopt all that may have been committed.",
  },
  "sorts-to-ado-21": {
    summary: "the rounds, in their order, are a run of the published ADO",
    detail:
      "The rounds of every state, listed in their order, must be a run of the ADO as it was published in 2021, with the same log at its end. It shares no guard with refines-ado, and so is a second opinion.",
    example: "A later round starts from a log that lacks what an earlier one has committed.",
    remedy: "Check refines-ado too, which names the step and the rule.",
  },
  always: {
    summary: "a program's predicate holds in every state",
    detail:
      "The claim `always App predicate` is violated by any reachable state in which the predicate is false.",
    example: "A transfer is cut short between two objects, and the sum of the accounts is wrong.",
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
      "The claim `sometimes App predicate` needs a reachable state as its witness. Without one, it is false within the bounds.",
    example: "No run lets both clients succeed.",
    remedy: "Raise the bounds, or look for the step that is missing with `muchado explore`.",
  },
  returns: {
    summary: "the calls of a program return",
    detail:
      "`App returns` claims that from every state, each call of a live client can still return. `every App returns` claims that each does, `some App returns` that one does as long as there are calls, and `unopposed App returns` that a call does once the other clients are done.",
    example: "A client waits for a lock whose holder has crashed.",
    remedy: "Give the loop a way out, or let another client finish the work of one that has crashed.",
  },
};
