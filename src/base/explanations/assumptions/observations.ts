/** What is assumed where the observations of nodes do not show all that the built-in properties need. */

import type { Assumptions } from "../entries.ts";

export const OBSERVATIONS = {
  "applied-log": {
    summary: "nodes apply exactly their committed entries",
    sentence:
      "a node applies just the committed entries of its log, and its snapshot holds what the others commit, even if it commits and compacts in one call: only a list as `applied` would show that",
    example: "A node applies an entry twice, or restores a wrong snapshot.",
    remedy: "Observe `applied` as the list of the applied values.",
    note: "not observed: what nodes apply; observe a list `applied`",
  },
  "unobserved-fields": {
    summary: "the fields that are not observed would violate nothing",
    sentence: "the fields that observations lack, at times or always, would violate no property: {names}",
    example: "The harness shows `role` in place of `leads`, so `one-leader` sees no leader at all.",
    remedy: "Add these fields to the observation, with an empty log as `[]`.",
    note: "not observed, so not checked: {names}",
  },
  "unanswered-methods": {
    summary: "the methods that are never answered would answer rightly",
    sentence:
      "these methods would give right results, which `linearizable` cannot tell, since it sees no answer to them: {names}",
    example: "Reads are stale, but the harness never passes their results on.",
    remedy: "Answer these requests in the harness, or raise the bounds until they finish.",
    note: "never answered, so not checked: {names}",
  },
  "only-no-ops": {
    summary: "all log entries are no-ops",
    sentence: "all log entries are no-ops, as the observations say: none shows a value",
    example: "Two nodes commit different commands, which the observation does not show.",
    remedy: "Put each entry's command into its `value`.",
    note: "not observed: the values of log entries; give each a `value`",
  },
  "no-value-committed": {
    summary: "no entry with a value is ever committed",
    sentence:
      "no entry with a value is ever committed, as the observations say: `committed` must count entries, and is not an index from 0",
    example: "`committed` is an index from 0, so the last committed entry is never compared.",
    remedy: "Observe `committed` as a count of entries.",
    note: "no entry with a value is committed: `committed` must be a count, not an index",
  },
  "entry-fields": {
    summary: "log entries are compared by `term` and `value` alone",
    sentence: "log entries with the same term and value are equal, whatever their {names}",
    example: "Two nodes commit entries that differ only in their `type`.",
    remedy: "Put all that matters into `value`.",
    note: "not compared in log entries: {names}; put them into `value`",
  },
  "no-op-value": {
    summary: 'an entry with the value "no-op" counts as a no-op',
    sentence: 'an entry with the value "{value}" equals one without a value',
    example: 'One node commits a client\'s "no-op" where another commits a real no-op.',
    remedy: "Give that request another value.",
  },
  "lost-in-json": {
    summary: "what JSON leaves out of messages and observations does not matter",
    sentence: "what JSON leaves out of effects and observations does not matter: {names}",
    example: "Two commands differ only in a private field, and so seem to agree.",
    remedy: "Send and observe plain data.",
    note: "lost in JSON: {names}",
  },
  compaction: {
    summary: "a node compacts only the entries that the others commit",
    sentence:
      "a node that compacts entries or installs a snapshot, even in the call that commits them, has had the entries that the others commit, terms included",
    example: "A node commits an entry of a wrong term and compacts it in one call, so it is never observed.",
    remedy: "Compact in a call of its own, as from a timer.",
  },
  "whole-snapshot": {
    summary: "a snapshot holds all the values that it replaces",
    sentence:
      "a snapshot holds all the values that it replaces, although a node lists fewer as `applied` than it has compacted entries",
    example: "A snapshot loses its last value, which looks as if that entry were a no-op.",
    remedy: "List the values of a restored snapshot in `applied` too, and read them back through `object`.",
  },
  "early-answers": {
    summary: "a crash undoes nothing that a node has already told",
    sentence:
      "where a node commits or takes the lead, and tells of it before a later store or send, a crash in between undoes nothing that it has told: only `object` and a later request would show that",
    example: "A leader answers a write, and crashes before it stores the entry.",
    remedy: "Give the model an `object` and at least two requests.",
  },
  "small-quorum": {
    summary: "as `quorum` says, less than a majority may hold a committed entry",
    sentence: "it is enough that {size} of {nodes} nodes hold a committed entry",
    example: "An election needs only a majority, which can miss all nodes that hold the entry.",
    remedy:
      "Leave out `quorum` unless elections need that many more nodes, and search at least two elections.",
    note: "assumed: {size} of {nodes} nodes are enough for a commit",
  },
  "small-quorum-changes": {
    summary: "while voters change, a commit needs as many of them as an election",
    sentence:
      "while the voters change, a commit needs as many of them as an election: Adore's R1 is not tested for smaller quorums",
    example: "A small quorum of the old voters shares no node with an election among the new ones.",
    remedy: "Raise the bounds until an election can follow the change, so that a lost entry shows.",
  },
  "former-leaders": {
    summary: "a former leader shows no wrong voters",
    sentence:
      "a node that has led a term takes up no wrong voters once it has stopped leading, as after a restart: they count as those of that term's leader",
    example: "A leader restarts with too few voters, and a later commit of its term is judged by those.",
    remedy: "Add an election after the crash, so that a lost entry shows.",
  },
  "member-changes": {
    summary: "leaders change members safely where the rules cannot be tested",
    sentence:
      "leaders keep Adore's rules and commit among the right voters, from the point where one acts on a change of members later than it appends it, or in a call that starts or deposes it, also commits or appends another entry, or that a crash interrupts: a breach may then show only as a loss of data",
    example: "A leader that acts on changes when it applies them begins a second one too early.",
    remedy: "Raise the bounds until an election can follow the changes, with four voters if you remove two.",
  },
  "deposed-leaders": {
    summary: "a deposed leader changes members safely",
    sentence:
      "a deposed leader keeps Adore's R2 and R3 once a later one has committed as many entries as it holds: only a loss of data would show a breach there",
    example:
      "A deposed leader begins a second change, and its first counts as committed because another branch is as long.",
    remedy: "Raise the bounds until an election can follow the changes, so that a lost entry shows.",
  },
  reaccepts: {
    contracts: ["nodes", "observer"],
    summary: "as `reaccepts` says, a new leader has old entries accepted anew",
    sentence:
      "as `reaccepts` says, a quorum accepts a leader's adopted entries anew in its term before it commits them, and later leaders prefer them by that term",
    example: "A Raft leader commits an entry of an earlier term by counting its copies.",
    remedy: "Set `reaccepts` only for protocols like Paxos, and never for Raft.",
  },
  "observed-steps": {
    contracts: ["observer"],
    summary: "no leadership or commit comes and goes within one step",
    sentence:
      "the observations show every leadership and commit: none comes and goes within one step, and a node that commits and compacts in one step commits what the others do",
    example: "A node wins and steps down in one action, so a second leader of its term goes unnoticed.",
    remedy: "Split such an action into two.",
  },
  "observed-changes": {
    contracts: ["observer"],
    summary: "leaders change members safely where the rules cannot be tested",
    sentence:
      "if members change, a leader keeps Adore's rules where it steps down or commits in the same step, acts on a change later than it appends it, appends another entry first, or has been deposed: only a loss of data would show a breach there",
    example: "A leader that acts on changes when it applies them begins a second one too early.",
    remedy: "Raise the bounds until an election can follow the changes, so that a lost entry shows.",
  },
  "observed-ids": {
    summary: "the symmetry does not permute the observed nodes",
    sentence:
      "the ids that are permuted are neither the observed nodes nor part of an observation: the field ado does not rename them",
    example: "Two states count as one although different nodes have led a term.",
    remedy: "Check without `--reduce symmetry` or `roles`.",
    note: "assumed: the permuted ids are not the observed nodes",
  },
} satisfies Assumptions;
