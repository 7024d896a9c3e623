/** What the host of JavaScript nodes assumes. */

import type { Assumptions } from "../entries.ts";

export const JAVASCRIPT = {
  "js-state": {
    contracts: ["javascript"],
    summary: "nodes share no objects, and hide no state from Muchado",
    sentence:
      "nodes change no module-level or global object, and keep no state where a dump cannot see it, as in native or generated code, an async context, a function's name, a buffer's greatest size, a weak map keyed by a setting, or which of two equal objects outside them they hold",
    example:
      "A node keeps its vote in an `AsyncLocalStorage`, so states before and after the vote count as one.",
    remedy: "Keep a node's state in its own fields, or give the harness a `dump` that shows it.",
  },
  "js-dump": {
    contracts: ["javascript"],
    summary: "your `dump` shows all of a node's state, and nodes share no objects",
    sentence:
      "the harness's dump shows the whole state of a node, and nodes change no module-level or global object",
    example:
      "The dump omits a count of missed heartbeats, so the state in which the node gives up is never searched.",
    remedy:
      "Put every field that influences the node into `dump`, or remove `dump` to have the whole object graph compared.",
  },
  "js-loading": {
    contracts: ["javascript"],
    summary: "it does not matter when or how often a file loads",
    sentence:
      "no behaviour depends on when or how often a file loads, or on a change to a variable that a file makes as it loads, unless that is at the top level of your own ES module, imported by a plain path: some of the others cannot be kept apart for each node",
    example:
      "A package keeps a counter in a variable that all nodes share here, so their ids never collide as they would in production.",
    remedy: "Import everything at the top of the harness by plain paths, and keep state in the node.",
  },
  "js-chance": {
    contracts: ["javascript"],
    summary: "other random numbers and clock readings change nothing",
    sentence:
      "other random numbers, process ids and clock readings than the host's lead to no other behaviour: a node's clock stands still until it first reads it, and neither garbage collection, free memory nor load has a say",
    example: "Two nodes draw the same random id, which the host's numbers never give them.",
    remedy:
      "Let the harness pass in the values that matter, or fix `Math.random()` with the option `random`.",
  },
  "js-microtasks": {
    contracts: ["javascript"],
    summary: "promises and immediates finish before a node's next input",
    sentence:
      "ticks, promises, immediates and timers without a delay run before a node's next input, and it does not matter which of these kinds comes first",
    example: "A message arrives between a `setImmediate` and its callback, and finds the node half updated.",
    remedy: "Make such work a step of its own with `env.later` or `env.storeLater`.",
  },
  "js-time": {
    contracts: ["javascript"],
    summary: "time passes only when the harness advances the clock",
    sentence:
      "no time passes between two inputs unless the harness advances the clock, so a short timer fires before a longer one that an earlier input has set",
    example: "A lease expires between two messages, and the node still serves a read.",
    remedy: "Add a timer to the harness that calls `env.advance`.",
  },
  "js-timers": {
    contracts: ["javascript"],
    summary: "timers with a delay run only when the harness fires them",
    sentence:
      "other timers run only when the harness fires them, their order within a millisecond and the drift of intervals do not matter, nor that no promise runs between two `env.fire` of one handler, no timer matters that a module sets as it loads, nor any immediate after the first 1,000 of these, and native code calls nothing back later",
    example: "A retry timer corrupts the log, but no timer of the harness ever fires it.",
    remedy: "Fire each of the library's timers from a timer of the harness, and set timers in `start`.",
  },
  "js-runtime": {
    contracts: ["javascript"],
    summary: "the code does the same in plain Node as under the host",
    sentence:
      "the code does the same in plain Node, where packages need not load before the files outside node_modules, a script among those need not be in strict mode, an ES module lacks `require` and `__dirname`, the console formats its arguments, clocks and random functions check all theirs and their `this`, Buffers are pooled and not zeroed, timers keep their async context, `refresh` revives no cleared timer, `clearTimeout` and `clearImmediate` cancel only their own kind, listeners on `process` run, an immediate has no `refresh`, a function shows its own source, a top-level `const` throws before its declaration, imports resolve and run by Node's rules, and no bundler renames a class or function or picks a package's `module` export",
    example: "The code reads a `Buffer.allocUnsafe` before it writes it, which has only zeros here.",
    remedy: "Also run the library's own tests in plain Node, built as you ship it.",
  },
  "js-storage": {
    contracts: ["javascript"],
    summary: "storage answers at once, and values are copied at once",
    sentence:
      "storage that a node awaits answers before its next input, unless the harness makes it wait for `env.storeLater` or a timer; storage and the network copy a value at once, and an object that it holds twice becomes two",
    example: "A second request for a vote arrives while the first vote is being written, and is granted too.",
    remedy: 'Write with `await env.storeLater(values)`, and give the model `queues: ["disk"]`.',
  },
  "js-waiting": {
    contracts: ["javascript"],
    summary: "a handler that waits for ever is no violation",
    sentence:
      "it is no defect by itself if a handler awaits for ever, as on an `env.call`, which never fails, or if observed values differ only in their class, in the order of their keys, in what a weak map holds for them or in a field that is `undefined`",
    example: "A leader awaits a reply that was lost, and never commits again.",
    remedy: "Add the option `recovery`, which looks for a cluster that stays stuck.",
  },
  "js-bundling": {
    contracts: ["javascript"],
    summary: "your files do the same when they are bundled",
    sentence:
      "the files outside node_modules do the same in a bundle, where a file that is loaded by a computed path gets its own copies of those that it loads",
    example:
      "A plug-in that is loaded by a computed path registers itself in a second copy of the registry, and so never runs.",
    remedy: "Import such files by plain paths.",
  },
} satisfies Assumptions;
