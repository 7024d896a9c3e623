/** What the search of black-box nodes assumes of their network, storage, clients and options, whatever their host. */

import type { AssumptionsById } from "../entries.ts";

export const NODE_ASSUMPTIONS = {
  "same-inputs": {
    contracts: ["nodes"],
    summary: "the same inputs always make a node do the same",
    sentence:
      "a node does the same whenever it gets the same inputs: no order of a hash map, clock, random number or thread has a say",
    example:
      "A node picks the first entry of a hash map. In a rare iteration order, which the search never meets, that entry is stale.",
    remedy:
      "Sort the keys of a hash map before you iterate over it. Keep the library away from the real clock, real random numbers and threads of its own.",
  },
  observing: {
    contracts: ["nodes"],
    summary: "observing a node changes nothing, and misses nothing within a call",
    sentence:
      "observing, dumping or describing a node and its messages changes nothing, and no leadership, commit or other observed value comes and goes within one call",
    example:
      "The library forgets to refresh a cache. A getter that the harness calls to observe the node refreshes it, and so hides the defect.",
    remedy:
      "Observe a node by reading plain fields, without calling code that has side effects. Have the harness give the library only one input in each call.",
  },
  "no-repeats": {
    contracts: ["nodes"],
    summary: "the network repeats no message",
    sentence: "the network repeats no message, except by the fault duplicate",
    example: "The network delivers a vote twice, and the candidate counts it twice.",
    remedy:
      'Add `--faults duplicate=1`, or give the model `network: "messages"`, which repeats messages without limit.',
  },
  "ordered-channels": {
    contracts: ["nodes"],
    summary: "messages arrive in order, and once",
    sentence:
      "messages keep their order, and none is repeated or lost, even in a crash, except by the faults duplicate and lose, which take the first message of a channel; a copy comes right behind its original",
    example:
      "After a reconnect, an old append message arrives after a newer one, and truncates the follower's log.",
    remedy:
      'Give the model `network: "bags"`, which reorders messages. To keep the order but repeat and lose messages, add `--faults duplicate=1,lose=1`.',
  },
  "atomic-stores": {
    contracts: ["nodes"],
    summary: "each store is atomic, and durable at once",
    sentence:
      "each store is atomic, and durable at once, and a node needs neither the order of its keys nor to tell a stored null from a missing key",
    example:
      "In production, the term and the vote are two writes, and a crash between them loses the vote. The harness saves both in one atomic `store`, so that crash is never tried.",
    remedy: "Make one call of `store` for each write that your storage really makes.",
  },
  "ordered-writes": {
    contracts: ["nodes"],
    summary: "a crash loses only the latest unsynced writes",
    sentence:
      "each store is atomic, writes reach the disk in order, a sync or a synced store makes all earlier writes durable, and so is all that a node reads as it starts",
    example:
      "In production, the log and the term are in two files, and syncing one leaves the other unsynced. Here, any sync makes both durable.",
    remedy:
      "If your storage has several files, buffer the writes to each file in the harness, and store them only when the library syncs that file.",
  },
  "pause-points": {
    contracts: ["nodes"],
    summary: "threads pause only at the harness's points",
    sentence:
      "a thread pauses only at a point that the harness has marked, and not during a start; an input has at most one fault, paused threads go on in order, and an input that leaves the dump of a paused node as it is changes nothing",
    example:
      "A race needs a goroutine to be preempted between two atomic loads. The library does not call the harness between them, so it is never paused there.",
    remedy:
      "Call `host.Point()` at the start of each harness function that the library calls, in its storage, transport and state machine.",
  },
  "fail-points": {
    contracts: ["nodes"],
    summary: "writes fail only where the harness asks",
    sentence:
      "a write fails only where the harness asks, and not during a start; an input has at most one fault",
    example:
      "The library mishandles a write that reaches the disk and still returns an error, or a write whose retry fails too. Neither is tried if the harness asks `fails` only once, before each write.",
    remedy:
      "Call `fails` (in Go, `host.Fails`) both before and after each write. To cover repeated errors, have the harness also fail every retry of a write that has failed.",
  },
  "requests-in-order": {
    contracts: ["nodes"],
    summary: "each request arrives once, and before the next is made",
    sentence:
      "a node takes each request once, except by the fault resend, and before the next one is made: none is overtaken or lost, not even by a crash before its first effect",
    example: "A client sends its request again after a timeout, and the library applies it twice.",
    remedy: "Add `--faults resend=1`, which delivers a request a second time.",
  },
  "jobs-in-order": {
    contracts: ["nodes"],
    summary: "the jobs of one queue finish in order",
    sentence:
      "the jobs and writes of one queue finish in the order in which they began, none finishes during a call, and none outlasts a crash",
    example:
      "In production, a later write can reach the disk before an earlier one. Here both are jobs of the same queue, so they always finish in order.",
    remedy:
      "Declare several `queues` in the model, and put jobs that can overtake each other into different ones.",
  },
  "latest-send-fails": {
    contracts: ["nodes"],
    summary: "only a node's latest send to a peer can fail",
    sentence:
      "a node hears only that its latest send to a peer has failed, among those that can fail, and never that an earlier one has",
    example:
      "A leader sends a follower two snapshots, and only then hears that the first has failed. It takes that for a failure of the second.",
    remedy:
      "Use `trySend` (or `canFail: true`) only for messages whose failure matters, such as snapshots, so that a routine message does not replace them as the latest send.",
  },
  "failed-send-arrives": {
    contracts: ["nodes"],
    summary: "on channels, a send that is reported as failed still arrives",
    sentence: "a send that is reported as failed still arrives, except by the fault lose",
    example:
      "A send fails and the message is really lost. The sender goes on with the next message, and the receiver does not notice the gap.",
    remedy: "Add `--faults lose=1`, so that a message can also be lost.",
  },
  "script-repeats": {
    contracts: ["nodes"],
    summary: "during the script, messages are repeated until they change nothing",
    sentence: "during the script, the network repeats every message until no copy changes anything",
    example:
      "A defect shows only if a node receives a message of the prepared start exactly once, because a second copy would repair its state.",
    remedy: "Also search without `--bound prepared=1`.",
  },
  "recovery-test": {
    contracts: ["nodes"],
    summary: "`recovers` tries some fair schedules, and is no proof",
    sentence:
      "for recovers, a bounded test from each state: faults stop, messages under way {keepsMessages?arrive|are lost}, a node hears that its latest send to each peer{keepsMessages? that is down} has failed if that send can fail, all later messages arrive in order, and nodes that hear no leader time out one at a time; it is skipped if no node that is up knows any voters, it passes if the nodes change their voters meanwhile so that they need one that is down, and a request counts as appended once its place is compacted; docs/reference/libraries.md describes the test",
    example:
      "Two candidates always time out together, and split the vote for ever. The test lets nodes time out one at a time, so it passes.",
    remedy: "Test outside Muchado that the library's randomized election timeouts break such ties.",
  },
  "leader-test": {
    contracts: ["nodes"],
    summary: "`recovers` tests that a leader stays, with removed nodes shut down",
    sentence:
      "for recovers, the cluster keeps a leader unless it loses ten while no client asks anything and all timers run equally fast; a node that a leader does not list as a member never times out under that leader",
    example:
      "A server that was removed from the cluster keeps running, and its elections depose every leader. The test treats that server as shut down.",
    remedy: "In production, shut removed servers down, or turn on the library's pre-vote.",
  },
  "change-test": {
    contracts: ["nodes"],
    summary: "`recovers` tests that a change of members ends, given a request",
    sentence:
      "for recovers, a change of members has ended once a new request is committed and neither the leader nor its members show outgoing voters",
    example:
      "A leader leaves a joint configuration only when a client writes, so an idle cluster stays in it. The test always makes a request, so it passes.",
    remedy:
      "Step through a change of members without any request in `muchado explore`, and see whether the cluster leaves the joint configuration.",
  },
  "lasting-joint": {
    summary: "`recovers` lets a joint configuration last; see `leavesJoint`",
    sentence: "for recovers, a joint configuration may last for ever, since recovery has no leavesJoint",
    example:
      "A new leader never completes the change of members that its predecessor began, so the cluster stays in the joint configuration.",
    remedy:
      "If leaders leave a joint configuration by themselves, add `leavesJoint: true` to the option `recovery`. If an operator has them do so, set `leavesJoint` to the timer that stands for that command.",
  },
  "fair-progress": {
    contracts: ["nodes"],
    summary: "for progress, messages arrive and crashed nodes restart",
    sentence:
      "for properties of progress and of the end, every message arrives, even across a crash, except by the fault lose; crashed nodes restart, jobs finish, and timers fire and requests come while their bounds last, of which one that changes nothing uses none",
    example:
      "A node never retries a lost message, and waits for ever for the reply. Here every message arrives, so the liveness property holds.",
    remedy:
      "Add `--faults lose=1`. To check progress while some nodes stay down, give the model the option `recovery`.",
  },
  "progress-and-crashes": {
    contracts: ["nodes"],
    summary: "for progress, a call is finished once its last effect has happened",
    sentence:
      "for these properties, a call counts as finished and observed once its last effect has happened, and storing the same value again is no effect",
    example:
      "A node crashes after its last send, but before it updates its memory. The call counts as finished, so a liveness property sees a state that the real node never reached.",
    remedy:
      "Write the goal of a liveness property in terms of what nodes have stored or answered, and not of what they hold only in memory.",
  },
  "progress-by-repeats": {
    contracts: ["nodes"],
    summary: "for progress, the network repeats every message for ever",
    sentence:
      "for these properties, the network repeats every message for ever, so a node that fails to send one again goes unnoticed: the network `bags` would show that",
    example:
      "A receiver ignores a message that comes too early, and the sender never sends it again. The network repeats it anyway, so the liveness property holds.",
    remedy: 'Give the model `network: "bags"`, which does not repeat messages.',
  },
  settings: {
    contracts: ["nodes"],
    summary: "the nodes read their settings by the right names",
    sentence:
      "the nodes need no bound or variable of the model but what the host's options and the requests give them, and what they read by exactly these names: {names}",
    example: "The model sets `preVote` and the harness reads `prevote`, so the feature stays off.",
    remedy:
      "Run with `--verbose`, which lists the names of the settings, and check that the harness reads them by exactly those names.",
  },
  "no-settings": {
    summary: "the nodes need none of the model's own bounds",
    sentence:
      "the nodes need no bound or variable of the model but what the host's options and the requests give them, since the option `settings` is missing",
    example:
      "The model has a bound `preVote` that should turn on a feature. Its value is never passed to the nodes, so the feature is never checked.",
    remedy:
      "Pass such bounds to the nodes with the model's option `settings`, as in `settings: ({ preVote }) => ({ preVote })`.",
  },
  "rounded-settings": {
    summary: "it does no harm that JSON rounds a large number",
    sentence: "a number in the settings or requests may be read as {digits}",
    example:
      "A request holds a large integer that is meant to hit a limit exactly. JSON prints it rounded, so the node reads a nearby number and the limit is never tested.",
    remedy: "Pass the number as a string, and parse it in the harness.",
    note: "a number in the settings or requests may be read as {digits}",
  },
  "lost-settings": {
    summary: "what JSON leaves out of settings and requests does not matter",
    sentence: "it does not matter that JSON leaves {lost} out of the settings and requests",
    example:
      "A request has a field that is `undefined`, or the number -0, to test how the library handles that. The node gets the request without the field, or with 0, so that case is never tested.",
    remedy:
      "Use only values that JSON can represent in settings and requests, such as `null` in place of `undefined`.",
    note: "JSON leaves {lost} out of the settings and requests",
  },
  "symmetric-nodes": {
    contracts: ["nodes"],
    summary: "as `symmetric` says, the nodes differ only in their numbers",
    sentence:
      "the nodes differ only in their numbers, and no code, request or property names one, depends on their order in a tie or a loop, or computes with them other than to go round the ring, so the first timer may as well fire at n1",
    example:
      "The library breaks a tie in favour of the higher node id, so a defect shows only if n3 times out first. The search always fires the first timer at n1.",
    remedy: "Remove the option `symmetric` from the model, so that the first timer may fire at any node.",
  },
  "symmetric-recovery": {
    contracts: ["nodes"],
    summary: "with `symmetric`, `recovers` may begin at any node",
    sentence:
      "the test of recovers, which goes through the nodes by their numbers, would end alike if it began at another",
    example:
      "The cluster stays stuck only if n2 times out before n1, and the test of `recovers` tries only the opposite order.",
    remedy: "Remove the option `symmetric` from the model.",
  },
  "wrapper-runs": {
    summary: "a wrapper needs none of the runs that the search leaves out",
    sentence:
      "the steps and properties that a wrapper adds, replaces or removes need none of the runs that the search leaves out for those of `nodeModel`: with timers, requests, messages and faults that change no node, with a crash before a send or an answer, or that end while a send can still fail",
    example:
      "A model wraps the system of `nodeModel`, and adds a property that counts timeouts. The search skips timeouts that change no node, so the count is too low.",
    remedy:
      "Move the wrapper's properties into the option `properties` of `nodeModel`, so that the search keeps the steps that they need.",
  },
  "wrapper-crashes": {
    summary: "the crashes that a wrapper loses do not matter",
    sentence:
      "the crashes that this search leaves out do not matter: a wrapper must call `system(bounds, budgets)` with both arguments to get them all",
    example:
      "A node sends its vote before it stores it. The model that wraps `nodeModel` does not pass on the budgets of faults, so no crash is tried between the send and the store.",
    remedy: "Have the wrapper call `system(bounds, budgets)` with both arguments.",
    note: "not tried: some crashes; the wrapper must call `system(bounds, budgets)`",
  },
  "failing-sends": {
    summary: "no send fails, although some could",
    sentence:
      "no send or call is reported as failed, although a node has some that can fail: only the option `sendFailed` would try that",
    example:
      "The transport reports that a snapshot could not be sent, and the leader still treats it as delivered.",
    remedy:
      "Give the model the option `sendFailed: 1`, so that one send can fail. Raise it with `--bound sendFailed=2` to try more.",
    note: "not tried: sends that fail; give the model `sendFailed: 1`",
  },
  "reading-back": {
    contracts: ["nodes"],
    summary: "a node does not depend on the order of stored keys",
    sentence:
      "a node that reads back what it has stored needs neither the order of its keys nor to tell a stored null from a missing key",
    example:
      "A node assumes that the last key that it loads from storage is its newest entry, but the real storage lists its keys in another order.",
    remedy:
      "Sort the keys after you load them. Do not store `null`, which cannot be told from a missing key.",
  },
  "failed-calls": {
    summary: "what a call does before it fails does not matter",
    sentence:
      "what a call has sent, stored or answered before it fails does not matter, and the node then still counts as holding every committed entry",
    example:
      "A node sends a second vote in one term, and then throws. Muchado discards all effects of a call that fails, so that vote never arrives.",
    remedy:
      "Run with `--property no-trap` to see the failure. Fix it, and then check the other properties again.",
  },
  "unasked-answers": {
    summary: "nodes answer only requests that were made",
    sentence:
      "every answer has the id of a request that a client has made: others are ignored, and only no-trap objects to them",
    example:
      "A node answers with an id that no request has. Muchado ignores that answer, so no property sees it.",
    remedy: "Add `--property no-trap`, which reports such answers.",
  },
} satisfies AssumptionsById;
