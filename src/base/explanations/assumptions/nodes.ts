/** What the search of black-box nodes assumes of their network, storage, clients and options, whatever their host. */

import type { Assumptions } from "../entries.ts";

export const NODES = {
  "same-inputs": {
    contracts: ["nodes"],
    summary: "the same inputs always make a node do the same",
    sentence:
      "a node does the same whenever it gets the same inputs: no order of a hash map, clock, random number or thread has a say",
    example: "A node takes the first entry of a hash map, and a rare order picks a stale one.",
    remedy: "Sort before you iterate, and give the library no real clock, random numbers or threads.",
  },
  observing: {
    contracts: ["nodes"],
    summary: "observing a node changes nothing, and misses nothing within a call",
    sentence:
      "observing, dumping or describing a node and its messages changes nothing, and no leadership, commit or other observed value comes and goes within one call",
    example: "A getter that the harness calls refreshes a cache, which the library forgets to do.",
    remedy: "Read plain fields in the observation, and let each call handle one input.",
  },
  "no-repeats": {
    contracts: ["nodes"],
    summary: "the network repeats no message",
    sentence: "the network repeats no message, except by the fault duplicate",
    example: "A candidate counts the same vote twice.",
    remedy: 'Add `--faults duplicate=1`, or use `network: "messages"`.',
  },
  "ordered-channels": {
    contracts: ["nodes"],
    summary: "messages arrive in order, and once",
    sentence:
      "messages keep their order, and none is repeated or lost, even in a crash, except by the faults duplicate and lose, which take the first message of a channel; a copy comes right behind its original",
    example: "After a reconnect, an old append arrives behind a newer one and cuts the log.",
    remedy: 'Use `network: "bags"`, or add `--faults duplicate=1,lose=1`.',
  },
  "atomic-stores": {
    contracts: ["nodes"],
    summary: "each store is atomic, and durable at once",
    sentence:
      "each store is atomic, and durable at once, and a node needs neither the order of its keys nor to tell a stored null from a missing key",
    example: "The term and the vote are two writes in production, and a crash comes between them.",
    remedy: "Make one call of `store` for each write that your storage really makes.",
  },
  "ordered-writes": {
    contracts: ["nodes"],
    summary: "a crash loses only the latest unsynced writes",
    sentence:
      "each store is atomic, writes reach the disk in order, a sync or a synced store makes all earlier writes durable, and so is all that a node reads as it starts",
    example: "The log and the term are in two files, and a sync of one leaves the other unsynced.",
    remedy: "Keep a write in the harness, and store it only when your storage syncs its file.",
  },
  "pause-points": {
    contracts: ["nodes"],
    summary: "threads pause only at the harness's points",
    sentence:
      "a thread pauses only at a point that the harness has marked, and not during a start; an input has at most one fault, paused threads go on in order, and an input that leaves the dump of a paused node as it is changes nothing",
    example: "A goroutine is preempted between two atomic loads, with no call of the harness between them.",
    remedy:
      "Mark a point in each function of the harness that the library calls: storage, transport and state machine.",
  },
  "fail-points": {
    contracts: ["nodes"],
    summary: "writes fail only where the harness asks",
    sentence:
      "a write fails only where the harness asks, and not during a start; an input has at most one fault",
    example: "A write returns an error although it has reached the disk, or its retry fails too.",
    remedy: "Ask before and after the write. Let the harness fail all retries of a write that has failed.",
  },
  "requests-in-order": {
    contracts: ["nodes"],
    summary: "each request arrives once, and before the next is made",
    sentence:
      "a node takes each request once, except by the fault resend, and before the next one is made: none is overtaken or lost, not even by a crash before its first effect",
    example: "A client's retry is applied twice.",
    remedy: "Add `--faults resend=1`.",
  },
  "jobs-in-order": {
    contracts: ["nodes"],
    summary: "the jobs of one queue finish in order",
    sentence:
      "the jobs and writes of one queue finish in the order in which they began, none finishes during a call, and none outlasts a crash",
    example: "A later write reaches the disk before an earlier one.",
    remedy: "Put jobs that can overtake each other into different queues.",
  },
  "latest-send-fails": {
    contracts: ["nodes"],
    summary: "only a node's latest send to a peer can fail",
    sentence:
      "a node hears only that its latest send to a peer has failed, among those that can fail, and never that an earlier one has",
    example: "The failure of an old snapshot is reported after a newer one was sent.",
    remedy: "Mark only the sends whose failure matters as able to fail.",
  },
  "failed-send-arrives": {
    contracts: ["nodes"],
    summary: "on channels, a send that is reported as failed still arrives",
    sentence: "a send that is reported as failed still arrives, except by the fault lose",
    example: "The sender goes on after a failure, and the receiver does not notice the gap.",
    remedy: "Add `--faults lose=1`.",
  },
  "script-repeats": {
    contracts: ["nodes"],
    summary: "during the script, messages are repeated until they change nothing",
    sentence: "during the script, the network repeats every message until no copy changes anything",
    example: "A defect needs a node that has got a message of the script only once.",
    remedy: "Also search without `prepared`.",
  },
  "recovery-test": {
    contracts: ["nodes"],
    summary: "`recovers` tries some fair schedules, and is no proof",
    sentence:
      "for recovers, a bounded test from each state: faults stop, messages under way {keepsMessages?arrive|are lost}, a node hears that its latest send to each peer{keepsMessages? that is down} has failed if that send can fail, all later messages arrive in order, and nodes that hear no leader time out one at a time; it is skipped if no node that is up knows any voters, it passes if the nodes change their voters meanwhile so that they need one that is down, and a request counts as appended once its place is compacted; docs/reference/libraries.md describes the test",
    example: "Two candidates that always time out together split the vote for ever.",
    remedy: "Test the library's random timeouts separately.",
  },
  "leader-test": {
    contracts: ["nodes"],
    summary: "`recovers` tests that a leader stays, with removed nodes shut down",
    sentence:
      "for recovers, the cluster keeps a leader unless it loses ten while no client asks anything and all timers run equally fast; a node that a leader does not list as a member never times out under that leader",
    example: "A removed server keeps running, and its campaigns depose every leader.",
    remedy: "Shut removed servers down, or use pre-votes.",
  },
  "change-test": {
    contracts: ["nodes"],
    summary: "`recovers` tests that a change of members ends, given a request",
    sentence:
      "for recovers, a change of members has ended once a new request is committed and neither the leader nor its members show outgoing voters",
    example: "A leader leaves a joint configuration only when a client writes.",
    remedy: "Look at an idle cluster with `muchado explore`.",
  },
  "lasting-joint": {
    summary: "`recovers` lets a joint configuration last; see `leavesJoint`",
    sentence: "for recovers, a joint configuration may last for ever, since recovery has no leavesJoint",
    example: "A new leader never ends the change that its predecessor began.",
    remedy: "Add `leavesJoint: true` to `recovery`, or name the timer by which an operator ends a change.",
  },
  "fair-progress": {
    contracts: ["nodes"],
    summary: "for progress, messages arrive and crashed nodes restart",
    sentence:
      "for properties of progress and of the end, every message arrives, even across a crash, except by the fault lose; crashed nodes restart, jobs finish, and timers fire and requests come while their bounds last, of which one that changes nothing uses none",
    example: "A node waits for ever for a message that was lost.",
    remedy: "Add `--faults lose=1`, or the option `recovery`, which also keeps nodes down.",
  },
  "progress-and-crashes": {
    contracts: ["nodes"],
    summary: "for progress, a call is finished once its last effect has happened",
    sentence:
      "for these properties, a call counts as finished and observed once its last effect has happened, and storing the same value again is no effect",
    example:
      "A node crashes after its last send, and the property takes the state that it would have had for reached.",
    remedy: "State the goal on what is stored or answered.",
  },
  "progress-by-repeats": {
    contracts: ["nodes"],
    summary: "for progress, the network repeats every message for ever",
    sentence:
      "for these properties, the network repeats every message for ever, so a node that fails to send one again goes unnoticed: the network `bags` would show that",
    example: "A node never sends an ignored message again, and the network does that for it.",
    remedy: 'Use `network: "bags"`.',
  },
  settings: {
    contracts: ["nodes"],
    summary: "the nodes read their settings by the right names",
    sentence:
      "the nodes need no bound or variable of the model but what the host's options and the requests give them, and what they read by exactly these names: {names}",
    example: "The model sets `preVote` and the harness reads `prevote`, so the feature stays off.",
    remedy: "Compare the names that `--verbose` lists with those in the harness.",
  },
  "no-settings": {
    summary: "the nodes need none of the model's own bounds",
    sentence:
      "the nodes need no bound or variable of the model but what the host's options and the requests give them, since the option `settings` is missing",
    example: "A bound should switch a feature on, but no node hears of it.",
    remedy: "Pass the bounds on with the option `settings`.",
  },
  "rounded-settings": {
    summary: "it does no harm that JSON rounds a large number",
    sentence: "a number in the settings or requests may be read as {digits}",
    example: "A request is meant to hit a limit exactly, and the node reads a number beside it.",
    remedy: "Give the number as a string.",
    note: "a number in the settings or requests may be read as {digits}",
  },
  "lost-settings": {
    summary: "what JSON leaves out of settings and requests does not matter",
    sentence: "it does not matter that JSON leaves {lost} out of the settings and requests",
    example: "The value that should trigger the defect never reaches a node.",
    remedy: "Use plain JSON values in settings and requests.",
    note: "JSON leaves {lost} out of the settings and requests",
  },
  "symmetric-nodes": {
    contracts: ["nodes"],
    summary: "as `symmetric` says, the nodes differ only in their numbers",
    sentence:
      "the nodes differ only in their numbers, and no code, request or property names one, depends on their order in a tie or a loop, or computes with them other than to go round the ring, so the first timer may as well fire at n1",
    example: "A tie goes to the higher id, and only a run in which n3 begins shows the defect.",
    remedy: "Leave out `symmetric`.",
  },
  "symmetric-recovery": {
    contracts: ["nodes"],
    summary: "with `symmetric`, `recovers` may begin at any node",
    sentence:
      "the test of recovers, which goes through the nodes by their numbers, would end alike if it began at another",
    example: "The cluster stays stuck only if n2 times out before n1.",
    remedy: "Leave out `symmetric`.",
  },
  "wrapper-runs": {
    summary: "a wrapper needs none of the runs that the search leaves out",
    sentence:
      "the steps and properties that a wrapper adds, replaces or removes need none of the runs that the search leaves out for those of `nodeModel`: with timers, requests, messages and faults that change no node, with a crash before a send or an answer, or that end while a send can still fail",
    example: "A wrapper counts timeouts, and misses those that change no node.",
    remedy: "Put your properties into the option `properties` of `nodeModel`.",
  },
  "wrapper-crashes": {
    summary: "the crashes that a wrapper loses do not matter",
    sentence:
      "the crashes that this search leaves out do not matter: a wrapper must call `system(bounds, budgets)` with both arguments to get them all",
    example: "A vote is sent before it is stored, and no crash is tried between the two.",
    remedy: "Have the wrapper call `system(bounds, budgets)` with both arguments.",
    note: "not tried: some crashes; the wrapper must call `system(bounds, budgets)`",
  },
  "failing-sends": {
    summary: "no send fails, although some could",
    sentence:
      "no send or call is reported as failed, although a node has some that can fail: only the option `sendFailed` would try that",
    example: "A leader takes a snapshot that failed to send for delivered.",
    remedy: "Give the model the option `sendFailed`, and raise that bound.",
    note: "not tried: sends that fail; give the model `sendFailed: 1`",
  },
  "reading-back": {
    contracts: ["nodes"],
    summary: "a node does not depend on the order of stored keys",
    sentence:
      "a node that reads back what it has stored needs neither the order of its keys nor to tell a stored null from a missing key",
    example: "A node takes the last stored key for its newest entry.",
    remedy: "Sort the keys after loading, and store no `null`.",
  },
  "failed-calls": {
    summary: "what a call does before it fails does not matter",
    sentence:
      "what a call has sent, stored or answered before it fails does not matter, and the node then still counts as holding every committed entry",
    example: "A node sends a second vote, and then throws.",
    remedy: "Check `no-trap`, and mend the failure first.",
  },
  "unasked-answers": {
    summary: "nodes answer only requests that were made",
    sentence:
      "every answer has the id of a request that a client has made: others are ignored, and only no-trap objects to them",
    example: "A node answers with a wrong id, and the answer is ignored.",
    remedy: "Add `--property no-trap`.",
  },
} satisfies Assumptions;
