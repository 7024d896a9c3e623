/** What the host of Go programs assumes, with and without goroutines. */

import type { Assumptions } from "../entries.ts";

export const GO = {
  "go-globals": {
    contracts: ["go"],
    summary: "no node keeps state in closures, package variables or omitted fields",
    sentence:
      "closures, values of methods and of generic functions, package variables, the environment and the omitted fields hold no state of a node",
    example: "A tally of votes lives in a closure, so states with different tallies count as one.",
    remedy: "Keep such state in a field that the node reaches, and omit only what has no influence.",
  },
  "go-hidden-state": {
    contracts: ["go"],
    summary: "no node keeps state in goroutines, timers or files",
    sentence:
      "goroutines, timers, files and the omitted capacities hold no state of a node, nor does which of two equal objects outside it a pointer leads to",
    example: "A node writes its vote to a real file, which the dump does not show.",
    remedy: "Store through the host, and set `goroutines: true` if the library has goroutines or timers.",
  },
  "go-background": {
    contracts: ["go"],
    summary: "goroutines and timers do nothing between a node's inputs",
    sentence: "a node's goroutines and timers do nothing between its inputs",
    example: "A real ticker would start an election in the middle of a commit, and never does here.",
    remedy: "Set `goroutines: true`, and fire the timers with `host.Fire`.",
  },
  "go-dump": {
    contracts: ["go"],
    summary: "the dump shows all of a node's state, despite omissions and `unsafe`",
    sentence:
      "the harness's dump shows the whole state of a node, also where an omission matches several types of one name, from any package or function, or both a field and a type; no `sync.Map` is copied, and no string or pointer that is made with `unsafe` shares memory with other data or reaches beyond its type",
    example: "An omission that is meant for a logger's `Config` also drops a `Config` that holds the voters.",
    remedy: "Omit single fields rather than types, and read the omissions that `--verbose` lists.",
  },
  "go-build": {
    contracts: ["go"],
    summary: "the code does the same with the versions and tags that you ship",
    sentence:
      "the code does the same with the versions and build tags that you ship, whatever GOMAXPROCS is, whatever `len` and `cap` say of a timer's channel, and whether or not a time has a monotonic reading",
    example: "The harness's `go.mod` picks a version in which the bug that you ship is mended.",
    remedy: "Use the same versions as in production, and pass your build tags in `flags`.",
  },
  "go-json": {
    contracts: ["go"],
    summary: "it does no harm that values travel as JSON",
    sentence:
      "it does no harm that values travel and are compared as JSON, in which 1 equals 1.0, no two pointers lead to one object, and no escape, spelling of a number, sign of zero or repeated key is kept, nor the order of keys in an observed value",
    example: "Your wire format drops a field that JSON keeps.",
    remedy: "Send the bytes of the library's own encoding.",
  },
  "go-c-memory": {
    summary: "no node keeps state in memory of C",
    sentence: "the memory of C holds no state of a node",
    example: "A log that a C library holds is not in the dump, so states with different logs count as one.",
    remedy: "Keep a copy of that state in a field of the node.",
  },
  "go-included-files": {
    summary: "`replace` need not reach files that C or assembly includes",
    sentence:
      "`replace` need not change a file that C or assembly includes: their compilers may read the original",
    example: "A mutant changes a header, the compiler reads the original, and the mutant passes.",
    remedy: "Make that change in a copy of the sources instead.",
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
    example: "A tally of votes lives in a closure, so states with different tallies count as one.",
    remedy: "Keep such state in a field that the node reaches, and omit only what has no influence.",
  },
  "goroutine-locals": {
    contracts: ["goroutines"],
    summary: "the local variables of a blocked goroutine hold no state",
    sentence:
      "the locals of a blocked goroutine hold no state beyond where and for what it waits, and a call that the harness says no longer matters changes nothing",
    example: "A candidate counts votes in a local variable, so one vote and two look alike.",
    remedy: "Keep a copy of the variable in a field of the harness, or pass it to `host.ShowLocals`.",
  },
  "goroutine-calls-fail-together": {
    contracts: ["goroutines"],
    summary: "a node's open calls to one peer fail together",
    sentence:
      "the open calls of a node to one peer fail all together: none gets its reply after a later call or a `TrySend` to that peer has failed",
    example: "An old append succeeds after a newer one has timed out, and sets the peer's index back.",
    remedy: "No option tries that order: test it on the library directly.",
  },
  "goroutine-replies": {
    contracts: ["goroutines"],
    summary: "a reply may go to any call with an equal request",
    sentence:
      "a reply finds its call by the contents of the request, so after a duplicate, a crash or an abandoned call it does not matter that a call may get the reply to an earlier equal one, and not its own",
    example:
      "After a restart, a call gets the reply to an earlier equal one, which a real connection would not deliver.",
    remedy: "Check a counterexample for such a reply, or make requests differ.",
  },
  "goroutine-call-failures": {
    contracts: ["goroutines"],
    summary: "calls fail only as often as `sendFailed` allows",
    sentence: "calls fail only as often as the bound sendFailed allows, and never with `callsFail: false`",
    example: "A leader counts a call that has timed out as an acknowledgement.",
    remedy: "Give the model the option `sendFailed`, and raise that bound.",
  },
  "goroutine-sharing": {
    contracts: ["goroutines"],
    summary: "no goroutine serves several nodes",
    sentence: "no goroutine serves several nodes, as a worker does that is started once for the process",
    example: "A worker that `sync.Once` has started for the process does the jobs of every node.",
    remedy: "Start such workers for each node.",
  },
  "goroutine-clocks": {
    contracts: ["goroutines"],
    summary: "each node has its own clock, which begins in 2000",
    sentence:
      "it does not matter that each node has its own clock, which begins in the year 2000, while files and the initialisation of packages have the real time",
    example: "A node compares a file's real time with its own clock, and so never finds the file old.",
    remedy: "Keep times out of messages and stored values, and take no times from files.",
  },
  "goroutine-blocking": {
    contracts: ["goroutines"],
    summary: "all goroutines block before a node's next input",
    sentence:
      "all goroutines block before a node's next input, so no input overtakes what an earlier one has started",
    example: "A message overtakes a goroutine that the previous message has started.",
    remedy: "Make that work a step of its own with `host.Later`.",
  },
  "goroutine-order": {
    contracts: ["goroutines"],
    summary: "one order of goroutines is tried within an input",
    sentence:
      "one order of goroutines, select cases and maps is explored within an input, without preemption, and other orders and random numbers lead to no other behaviour",
    example: "Two goroutines race for a field, and only the other order loses an update.",
    remedy:
      "Try other orders with the setting `order`, add the fault `pause`, and run Go's race detector on the library's tests.",
  },
  "goroutine-timers": {
    contracts: ["goroutines"],
    summary: "timers expire only when the harness fires them",
    sentence:
      "timers expire only when the harness fires them, each after a long time and while it is awaited, no time passes otherwise, a restart sets the clock back, and of a time it only matters whether it is past, now or future",
    example: "A lease is judged by how many milliseconds have passed, and is a little too long.",
    remedy: "Fire each timer that matters with `host.Fire`, and test arithmetic on times separately.",
  },
  "goroutine-timer-order": {
    contracts: ["goroutines"],
    summary: "timers that are fired together expire in one order",
    sentence:
      "the timers of one Fire expire one by one, the shortest delay first, as if all were set at once, or in any one order after IgnoreDelays; no other order matters, nor a delay that only a timer keeps, nor an input or a new timer between two of them",
    example: "A message arrives between two timeouts of one `Fire`.",
    remedy: "Fire them from different timers of the model.",
  },
  "goroutine-stuck": {
    contracts: ["goroutines"],
    summary: "a goroutine that blocks for ever is no violation",
    sentence:
      "it is no defect by itself if a method ends by runtime.Goexit, or if any goroutine but that of an input blocks for ever, even that of a `Respond`",
    example: "The goroutine that applies entries deadlocks, while every method still returns.",
    remedy: "Add the option `recovery`, which looks for a cluster that stays stuck.",
  },
} satisfies Assumptions;
