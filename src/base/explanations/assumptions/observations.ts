/** What is assumed where the observations of nodes do not show all that the built-in properties need. */

import type { AssumptionsById } from "../entries.ts";

export const NODE_OBSERVATION_ASSUMPTIONS = {
  "applied-log": {
    summary: "nodes apply exactly their committed entries",
    sentence:
      "a node applies just the committed entries of its log, and its snapshot holds what the others commit, even if it commits and compacts in one call: only a list as `applied` would show that",
    example: "A node applies an entry twice, or restores a wrong snapshot.",
    remedy:
      "Have the harness report `applied` as the list of the values that the node has applied, and not as a count.",
    note: "not observed: what nodes apply; observe a list `applied`",
  },
  "unobserved-fields": {
    summary: "the fields that are not observed would violate nothing",
    sentence: "the fields that observations lack, at times or always, would violate no property: {names}",
    example:
      "The harness reports a field `role` in place of `leads`, so the property `one-leader` sees no leader at all, and holds.",
    remedy:
      "Have the harness report the named fields in every observation. Report an empty log as `[]`, and not as `null`.",
    note: "not observed, so not checked: {names}",
  },
  "unanswered-methods": {
    summary: "the methods that are never answered would answer rightly",
    sentence:
      "these methods would give right results, which `linearizable` cannot tell, since it sees no answer to them: {names}",
    example:
      "The library's reads return stale values, but the harness never passes their results to the client, so `linearizable` does not see them.",
    remedy:
      "Have the harness answer the requests of the named methods. If it already does, raise the bounds until such a request can finish.",
    note: "never answered, so not checked: {names}",
  },
  "only-no-ops": {
    summary: "all log entries are no-ops",
    sentence: "all log entries are no-ops, as the observations say: none shows a value",
    example:
      "Two nodes commit different commands at the same index. The harness reports both entries without a `value`, so they look like equal no-ops.",
    remedy:
      "Have the harness report each log entry as `{ term, value }`, with the client's command as the `value`.",
    note: "not observed: the values of log entries; give each a `value`",
  },
  "no-value-committed": {
    summary: "no entry with a value is ever committed",
    sentence:
      "no entry with a value is ever committed, as the observations say: `committed` must count entries, and is not an index from 0",
    example:
      "The harness reports `committed` as the zero-based index of the last committed entry. That is one too few, so this entry is never compared between nodes.",
    remedy:
      "Report `committed` as the number of committed entries. If the library's index counts from 0, add 1.",
    note: "no entry with a value is committed: `committed` must be a count, not an index",
  },
  "entry-fields": {
    summary: "log entries are compared by `term` and `value` alone",
    sentence: "log entries with the same term and value are equal, whatever their {names}",
    example:
      "Two nodes commit entries that differ only in a field `type`. Muchado ignores that field, so the nodes seem to agree.",
    remedy: "Have the harness put every field that distinguishes two entries into the entry's `value`.",
    note: "not compared in log entries: {names}; put them into `value`",
  },
  "no-op-value": {
    summary: 'an entry with the value "no-op" counts as a no-op',
    sentence: 'an entry with the value "{value}" equals one without a value',
    example:
      'One node commits a client\'s request with the value "no-op", and another commits a real no-op at the same index. They seem to agree.',
    remedy: 'Change the model\'s `requests`, so that no request has the value "no-op".',
  },
  "lost-in-json": {
    summary: "what JSON leaves out of messages and observations does not matter",
    sentence: "what JSON leaves out of effects and observations does not matter: {names}",
    example:
      "Two nodes commit commands that differ only in a private field. JSON drops that field, so the nodes seem to agree.",
    remedy:
      "Have the harness copy the named values into plain data with public fields before it sends, stores or reports them.",
    note: "lost in JSON: {names}",
  },
  compaction: {
    summary: "a node compacts only the entries that the others commit",
    sentence:
      "a node that compacts entries or installs a snapshot, even in the call that commits them, has had the entries that the others commit, terms included",
    example:
      "A node commits an entry with a wrong term, and compacts it in the same call. Muchado observes nodes only between calls, so it never sees that entry as committed.",
    remedy: "Have the harness compact the log in a separate call, for instance from a timer of the model.",
  },
  "whole-snapshot": {
    summary: "a snapshot holds all the values that it replaces",
    sentence:
      "a snapshot holds all the values that it replaces, although a node lists fewer as `applied` than it has compacted entries",
    example:
      "A snapshot loses its last value. Since `applied` does not list no-ops, Muchado takes the missing value for a no-op.",
    remedy:
      "When a node restores a snapshot, have the harness list the snapshot's values in `applied`. Also give the model an `object`, and requests that read those values back.",
  },
  "early-answers": {
    summary: "a crash undoes nothing that a node has already told",
    sentence:
      "where a node commits or takes the lead, and tells of it before a later store or send, a crash in between undoes nothing that it has told: only `object` and a later request would show that",
    example:
      "A leader acknowledges a write to the client, and crashes before it stores the entry, so the write is lost. Muchado does not observe a commit whose call a crash interrupts.",
    remedy:
      "Give the model an `object` and at least two requests. A later read can then show that the write is lost, which violates `linearizable`.",
  },
  "small-quorum": {
    summary: "as `quorum` says, less than a majority may hold a committed entry",
    sentence: "it is enough that {size} of {nodes} nodes hold a committed entry",
    example: "Two of five nodes commit an entry, and the other three then elect a leader that lacks it.",
    remedy:
      "Keep the option `quorum` only if the library's election quorums are large enough to intersect every commit quorum. Set the bounds to allow at least two elections, so that a lost entry can show.",
    note: "assumed: {size} of {nodes} nodes are enough for a commit",
  },
  "small-quorum-changes": {
    summary: "while voters change, a commit needs as many of them as an election",
    sentence:
      "while the voters change, a commit needs as many of them as an election: Adore's R1 is not tested for smaller quorums",
    example:
      "A small quorum of the old voters commits an entry. A quorum of the new voters that does not intersect it then elects a leader that lacks the entry.",
    remedy:
      "Raise the bounds until an election can follow the change of members. An unsafe change then shows as the loss of a committed entry.",
  },
  "former-leaders": {
    summary: "a former leader shows no wrong voters",
    sentence:
      "a node that has led a term takes up no wrong voters once it has stopped leading, as after a restart: they count as those of that term's leader",
    example:
      "A leader restarts with a configuration that lacks some voters. Muchado takes those for the voters of its term, and so accepts a later commit of that term by too few nodes.",
    remedy:
      "Raise the bounds until an election can follow the crash. A commit by too few nodes then shows as the loss of a committed entry.",
  },
  "member-changes": {
    summary: "leaders change members safely where the rules cannot be tested",
    sentence:
      "leaders keep Adore's rules and commit among the right voters, from the point where one acts on a change of members later than it appends it, or in a call that starts or deposes it, also commits or appends another entry, or that a crash interrupts: a breach may then show only as a loss of data",
    example:
      "A leader switches to a new configuration only when it applies the change, and begins a second change too early. Muchado checks the rules R2 and R3 only if a leader switches in the step that appends the change.",
    remedy:
      "Raise the bounds until an election can follow the changes of members. An unsafe change then shows as the loss of a committed entry. If you remove two voters, start with four.",
  },
  "deposed-leaders": {
    summary: "a deposed leader changes members safely",
    sentence:
      "a deposed leader keeps Adore's R2 and R3 once a later one has committed as many entries as it holds: only a loss of data would show a breach there",
    example:
      "A deposed leader begins a second change of members while its first is uncommitted, which breaks the rule R2. Muchado takes the first for committed, because a later leader has committed another entry at that index.",
    remedy:
      "Raise the bounds until an election can follow the changes of members. An unsafe change then shows as the loss of a committed entry.",
  },
  reaccepts: {
    contracts: ["nodes", "observer"],
    summary: "as `reaccepts` says, a new leader has old entries accepted anew",
    sentence:
      "as `reaccepts` says, a quorum accepts a leader's adopted entries anew in its term before it commits them, and later leaders prefer them by that term",
    example:
      "A Raft leader commits an entry of an earlier term as soon as a majority holds it. That is unsafe in Raft, but `reaccepts` allows it.",
    remedy:
      "Set `reaccepts` only if a new leader has the entries that it adopts accepted again in its own ballot, as in Paxos. Never set it for Raft.",
  },
  "observed-steps": {
    contracts: ["observer"],
    summary: "no leadership or commit comes and goes within one step",
    sentence:
      "the observations show every leadership and commit: none comes and goes within one step, and a node that commits and compacts in one step commits what the others do",
    example:
      "A node wins an election and steps down within one action. It is never observed as a leader, so a second leader of the same term goes unnoticed.",
    remedy: "Split such an action into two, so that the state between them is observed.",
  },
  "observed-changes": {
    contracts: ["observer"],
    summary: "leaders change members safely where the rules cannot be tested",
    sentence:
      "if members change, a leader keeps Adore's rules where it steps down or commits in the same step, acts on a change later than it appends it, appends another entry first, or has been deposed: only a loss of data would show a breach there",
    example:
      "A leader switches to a new configuration only when it applies the change, and begins a second change too early. Muchado checks the rules R2 and R3 only if a leader switches in the step that appends the change.",
    remedy:
      "Raise the bounds until an election can follow the changes of members. An unsafe change then shows as the loss of a committed entry.",
  },
  "observed-ids": {
    summary: "the symmetry does not permute the observed nodes",
    sentence:
      "the ids that are permuted are neither the observed nodes nor part of an observation: the field ado does not rename them",
    example:
      "A reduction swaps two nodes, but not their ids in the field `ado`, where `withObserver` records past leaders. Two states then count as one although different nodes have led a term.",
    remedy: "Check without `--reduce symmetry` and `--reduce roles`, for instance with `--reduce none`.",
    note: "assumed: the permuted ids are not the observed nodes",
  },
} satisfies AssumptionsById;
