/** What the host of Go programs assumes, with and without goroutines. */

import type { AssumptionsById } from "../entries.ts";

export const GO_ASSUMPTIONS = {
  "go-globals": {
    contracts: ["go"],
    summary: "no node keeps state in closures, package variables or omitted fields",
    sentence:
      "closures, values of methods and of generic functions, package variables, the environment and the omitted fields hold no state of a node",
    example:
      "A node keeps its tally of votes in a variable that a closure captures. The dump does not show it, so states with different tallies count as one, and only one of them is searched.",
    remedy:
      "Keep such state in a struct field that is reachable from the node. Omit from the dump only fields that do not influence the node's behaviour.",
  },
  "go-hidden-state": {
    contracts: ["go"],
    summary: "no node keeps state in goroutines, timers or files",
    sentence:
      "goroutines, timers, files and the omitted capacities hold no state of a node, nor does which of two equal objects outside it a pointer leads to",
    example:
      "A node writes its vote to a real file. The dump does not show the file, so states with different votes count as one.",
    remedy:
      "Have the harness save durable state with `host.Store`. If the library has goroutines or timers, give `goProgram` the option `goroutines: true`.",
  },
  "go-background": {
    contracts: ["go"],
    summary: "goroutines and timers do nothing between a node's inputs",
    sentence: "a node's goroutines and timers do nothing between its inputs",
    example:
      "In production, a `time.Ticker` starts an election in the middle of a commit. The search does not control that ticker, so it never tries this.",
    remedy:
      "Give `goProgram` the option `goroutines: true`, and have the harness fire the library's timers with `host.Fire`.",
  },
  "go-dump": {
    contracts: ["go"],
    summary: "the dump shows all of a node's state, despite omissions and `unsafe`",
    sentence:
      "the harness's dump shows the whole state of a node, also where an omission matches several types of one name, from any package or function, or both a field and a type; no `sync.Map` is copied, and no string or pointer that is made with `unsafe` shares memory with other data or reaches beyond its type",
    example:
      "You omit the type `Config` from the dump, and mean that of a logger. The name also matches the library's `Config`, which holds the voters, so states with different voters count as one.",
    remedy: "Omit single fields rather than whole types. Run with `--verbose` to see what the dump omits.",
  },
  "go-build": {
    contracts: ["go"],
    summary: "the code does the same with the versions and tags that you ship",
    sentence:
      "the code does the same with the versions and build tags that you ship, whatever GOMAXPROCS is, whatever `len` and `cap` say of a timer's channel, and whether or not a time has a monotonic reading",
    example:
      "The harness's `go.mod` selects a newer version of the library than you ship. Your version has a bug that the newer one has fixed.",
    remedy:
      'Require the same versions as in production, and pass your build tags in the option `flags` of `goProgram`, as in `["-tags=debug"]`.',
  },
  "go-json": {
    contracts: ["go"],
    summary: "it does no harm that values travel as JSON",
    sentence:
      "it does no harm that values travel and are compared as JSON, in which 1 equals 1.0, no two pointers lead to one object, and no escape, spelling of a number, sign of zero or repeated key is kept, nor the order of keys in an observed value",
    example:
      "Your production encoding drops a field of a message. The harness sends the message as JSON, which keeps the field, so the defect does not show.",
    remedy: "Have the harness encode each message with the library's own codec, and send those bytes.",
  },
  "go-c-memory": {
    summary: "no node keeps state in memory of C",
    sentence: "the memory of C holds no state of a node",
    example:
      "A node keeps its log in memory that C code has allocated through cgo. The dump does not show that memory, so states with different logs count as one.",
    remedy: "Have the harness keep a copy of that state in a Go field of the node.",
  },
  "go-included-files": {
    summary: "`replace` need not reach files that C or assembly includes",
    sentence:
      "`replace` need not change a file that C or assembly includes: their compilers may read the original",
    example:
      "A mutant uses the option `replace` to plant a bug in a C header. The C compiler still reads the original header, so the mutant passes.",
    remedy:
      "To change such a file, edit a copy of the sources and build the harness from that copy, in place of using `replace`.",
    note: "assumed: `replace` need not reach files that C or assembly includes",
  },
  "go-lost-replace": {
    summary: "a module does the same as the fork that the library uses",
    sentence:
      "the original {module} does the same as the library's replacement for it: the harness's go.mod lacks that `replace` line",
    example: "The library's fork of a dependency has a bug, but the harness is built with the original.",
    remedy: "Copy the library's `replace` line into the harness's `go.mod`.",
    note: "built with the original {module}: copy the library's `replace` line into go.mod",
  },
  "goroutine-globals": {
    contracts: ["goroutines"],
    summary: "no node keeps state in closures, package variables, files or omitted fields",
    sentence:
      "closures, values of methods and of generic functions, package variables, the environment, files and the omitted fields and capacities hold no state of a node, nor does which of two equal objects outside it a pointer leads to",
    example:
      "A node keeps its tally of votes in a variable that a closure captures. The dump does not show it, so states with different tallies count as one, and only one of them is searched.",
    remedy:
      "Keep such state in a struct field that is reachable from the node. Omit from the dump only fields that do not influence the node's behaviour.",
  },
  "goroutine-locals": {
    contracts: ["goroutines"],
    summary: "the local variables of a blocked goroutine hold no state",
    sentence:
      "the locals of a blocked goroutine hold no state beyond where and for what it waits, and a call that the harness says no longer matters changes nothing",
    example:
      "A candidate's goroutine counts votes in a local variable. The dump does not show it, so the states with one vote and with two count as one.",
    remedy:
      "Keep a copy of the variable in a field of the harness, or have the goroutine call `host.ShowLocals` with a function that returns it.",
  },
  "goroutine-calls-fail-together": {
    contracts: ["goroutines"],
    summary: "a node's open calls to one peer fail together",
    sentence:
      "the open calls of a node to one peer fail all together: none gets its reply after a later call or a `TrySend` to that peer has failed",
    example:
      "A leader's older append call succeeds after a newer one to the same follower has timed out. The late reply sets the leader's index for that follower back.",
    remedy:
      "Muchado has no option that tries this order. If it matters, cover it with a test of the library outside Muchado.",
  },
  "goroutine-replies": {
    contracts: ["goroutines"],
    summary: "a reply may go to any call with an equal request",
    sentence:
      "a reply finds its call by the contents of the request, so after a duplicate, a crash or an abandoned call it does not matter that a call may get the reply to an earlier equal one, and not its own",
    example:
      "A node restarts and repeats a request. Muchado may give the new call the reply to the old one, which a real connection would not do, so a counterexample can be a false alarm.",
    remedy:
      "If a counterexample has a crash or a duplicate, check whether a call gets the reply to an earlier one. To rule that out, make each request unique.",
  },
  "goroutine-call-failures": {
    contracts: ["goroutines"],
    summary: "calls fail only as often as `sendFailed` allows",
    sentence: "calls fail only as often as the bound sendFailed allows, and never with `callsFail: false`",
    example: "A leader counts a call that has timed out as an acknowledgement.",
    remedy:
      "Give the model the option `sendFailed: 1`, so that calls can fail once, and raise that bound to try more failures. Do not use the setting `callsFail: false` then.",
  },
  "goroutine-sharing": {
    contracts: ["goroutines"],
    summary: "no goroutine serves several nodes",
    sentence: "no goroutine serves several nodes, as a worker does that is started once for the process",
    example:
      "The library starts one worker goroutine for the whole process with `sync.Once`. Here all nodes run in one process, so they share that worker, which they would not in production.",
    remedy: "Have each node start its own worker goroutines.",
  },
  "goroutine-clocks": {
    contracts: ["goroutines"],
    summary: "each node has its own clock, which begins in 2000",
    sentence:
      "it does not matter that each node has its own clock, which begins in the year 2000, while files and the initialisation of packages have the real time",
    example:
      "A node deletes files that are older than an hour. Files have real timestamps, but the node's clock is in the year 2000, so the deletion never runs.",
    remedy:
      "Keep timestamps out of messages and stored values, and do not let the node read the timestamps of files.",
  },
  "goroutine-blocking": {
    contracts: ["goroutines"],
    summary: "all goroutines block before a node's next input",
    sentence:
      "all goroutines block before a node's next input, so no input overtakes what an earlier one has started",
    example:
      "In production, a message can arrive while a goroutine that the previous message started is still running. Here that goroutine always runs until it blocks first.",
    remedy:
      "Have the harness queue that work as a job with `host.Later`. The job is then a separate step, and other inputs can come before it.",
  },
  "goroutine-order": {
    contracts: ["goroutines"],
    summary: "one order of goroutines is tried within an input",
    sentence:
      "one order of goroutines, select cases and maps is explored within an input, without preemption, and other orders and random numbers lead to no other behaviour",
    example:
      "Two goroutines race to update a field. The order that Muchado runs is harmless, and the opposite order loses an update.",
    remedy:
      "Pass the nodes the setting `order`, from 1 to 7, to try other schedules. Add `--faults pause=1` to hold a goroutine at a call of `host.Point()`. Also run the library's tests with Go's race detector.",
  },
  "goroutine-timers": {
    contracts: ["goroutines"],
    summary: "timers expire only when the harness fires them",
    sentence:
      "timers expire only when the harness fires them, each after a long time and while it is awaited, no time passes otherwise, a restart sets the clock back, and of a time it only matters whether it is past, now or future",
    example:
      "The library computes from the elapsed milliseconds whether a lease has expired, and keeps the lease slightly too long. Muchado does not model exact durations.",
    remedy:
      "Have the harness fire each timer that matters with `host.Fire`, and test calculations with durations outside Muchado.",
  },
  "goroutine-timer-order": {
    contracts: ["goroutines"],
    summary: "timers that are fired together expire in one order",
    sentence:
      "the timers of one Fire expire one by one, the shortest delay first, as if all were set at once, or in any one order after IgnoreDelays; no other order matters, nor a delay that only a timer keeps, nor an input or a new timer between two of them",
    example:
      "A defect shows only if a message arrives between two timeouts. One call of `host.Fire` fires both, so no message comes between them.",
    remedy:
      "Declare a separate timer in the model for each of these timeouts, and call `host.Fire` for only one of them in each.",
  },
  "goroutine-stuck": {
    contracts: ["goroutines"],
    summary: "a goroutine that blocks for ever is no violation",
    sentence:
      "it is no defect by itself if a method ends by runtime.Goexit, or if any goroutine but that of an input blocks for ever, even that of a `Respond`",
    example:
      "The goroutine that applies entries deadlocks. Every method of the harness still returns, so `no-trap` holds.",
    remedy:
      "Give the model the option `recovery`. It adds the property `recovers`, which finds a cluster that stays stuck.",
  },
} satisfies AssumptionsById;
