/** What the host of JavaScript nodes assumes. */

import type { AssumptionsById } from "../entries.ts";

export const JAVASCRIPT_ASSUMPTIONS = {
  "js-state": {
    contracts: ["javascript"],
    summary: "nodes share no objects, and hide no state from Muchado",
    sentence:
      "nodes change no module-level or global object, and keep no state where a dump cannot see it, as in native or generated code, an async context, a function's name, a buffer's greatest size, a weak map keyed by a setting, or which of two equal objects outside them they hold",
    example:
      "A node keeps its vote in an `AsyncLocalStorage`, which Muchado cannot read. The states before and after the vote count as one, and only one of them is searched.",
    remedy: "Keep a node's state in its own fields, or give the harness a `dump` that shows it.",
  },
  "js-dump": {
    contracts: ["javascript"],
    summary: "your `dump` shows all of a node's state, and nodes share no objects",
    sentence:
      "the harness's dump shows the whole state of a node, and nodes change no module-level or global object",
    example:
      "Your `dump` omits a count of missed heartbeats. A missed heartbeat then seems to change nothing, so the search never reaches the state in which the node gives up on its leader.",
    remedy:
      "Put every field that influences the node into `dump`, or remove `dump` to have the whole object graph compared.",
  },
  "js-loading": {
    contracts: ["javascript"],
    summary: "it does not matter when or how often a file loads",
    sentence:
      "no behaviour depends on when or how often a file loads, or on a change to a variable that a file makes as it loads, unless that is at the top level of your own ES module, imported by a plain path: some of the others cannot be kept apart for each node",
    example:
      "A package draws ids from a module-level counter. Here all nodes share that counter, so their ids never collide. In production each node has its own counter, and they do.",
    remedy:
      "Import every module at the top of the harness, by a literal path and not a computed one. Keep state in the node's own fields, and not in variables of a module.",
  },
  "js-chance": {
    contracts: ["javascript"],
    summary: "other random numbers and clock readings change nothing",
    sentence:
      "other random numbers, process ids and clock readings than the host's lead to no other behaviour: a node's clock stands still until it first reads it, and neither garbage collection, free memory nor load has a say",
    example:
      "A defect shows only if two nodes draw the same random id. The host gives each node different numbers, so that never happens.",
    remedy:
      "Have the harness pass the library the ids or timeouts that you want to test. Or give the host `javascript` the option `random`, which makes `Math.random()` always return that number.",
  },
  "js-microtasks": {
    contracts: ["javascript"],
    summary: "promises and immediates finish before a node's next input",
    sentence:
      "ticks, promises, immediates and timers without a delay run before a node's next input, and it does not matter which of these kinds comes first",
    example:
      "In production, a message can arrive between a `setImmediate` and its callback, and find the node half updated. Here the callback always runs first.",
    remedy:
      "Have the harness defer that work with `env.later` or `env.storeLater`. It is then a separate step, and other inputs can come before it.",
  },
  "js-time": {
    contracts: ["javascript"],
    summary: "time passes only when the harness advances the clock",
    sentence:
      "no time passes between two inputs unless the harness advances the clock, so a short timer fires before a longer one that an earlier input has set",
    example:
      "A node still serves reads after its lease has expired. The harness never advances the clock, so the lease never expires here.",
    remedy:
      "Declare a timer in the model, and have the harness call `env.advance(milliseconds)` when it fires.",
  },
  "js-timers": {
    contracts: ["javascript"],
    summary: "timers with a delay run only when the harness fires them",
    sentence:
      "other timers run only when the harness fires them, their order within a millisecond and the drift of intervals do not matter, nor that no promise runs between two `env.fire` of one handler, no timer matters that a module sets as it loads, nor any immediate after the first 1,000 of these, and native code calls nothing back later",
    example:
      "The callback of a retry timer corrupts the log. The harness never fires that timer, so the callback never runs.",
    remedy:
      "Make sure that each timer of the library is fired by `env.fire` or `env.advance` in one of the harness's `timers`. Set timers in `start` or later, and not while a module loads.",
  },
  "js-runtime": {
    contracts: ["javascript"],
    summary: "the code does the same in plain Node as under the host",
    sentence:
      "the code does the same in plain Node, where packages need not load before the files outside node_modules, a script among those need not be in strict mode, an ES module lacks `require` and `__dirname`, the console formats its arguments, clocks and random functions check all theirs and their `this`, Buffers are pooled and not zeroed, timers keep their async context, `refresh` revives no cleared timer, `clearTimeout` and `clearImmediate` cancel only their own kind, listeners on `process` run, an immediate has no `refresh`, a function shows its own source, a top-level `const` throws before its declaration, imports resolve and run by Node's rules, and no bundler renames a class or function or picks a package's `module` export",
    example:
      "The code reads a buffer from `Buffer.allocUnsafe` before it has written to it. Here the buffer holds zeros, but in plain Node it may hold old data.",
    remedy: "Also run the library's own tests in plain Node, built as you ship it.",
  },
  "js-storage": {
    contracts: ["javascript"],
    summary: "storage answers at once, and values are copied at once",
    sentence:
      "storage that a node awaits answers before its next input, unless the harness makes it wait for `env.storeLater` or a timer; storage and the network copy a value at once, and an object that it holds twice becomes two",
    example:
      "In production, a second vote request can arrive while the first vote is still being written, and the node grants both. Here the write finishes before the next message.",
    remedy: 'Write with `await env.storeLater(values)`, and give the model `queues: ["disk"]`.',
  },
  "js-waiting": {
    contracts: ["javascript"],
    summary: "a handler that waits for ever is no violation",
    sentence:
      "it is no defect by itself if a handler awaits for ever, as on an `env.call`, which never fails, or if observed values differ only in their class, in the order of their keys, in what a weak map holds for them or in a field that is `undefined`",
    example:
      "A leader awaits a reply that was lost, and never commits again. Nothing throws, so `no-trap` holds.",
    remedy:
      "Give the model the option `recovery`. It adds the property `recovers`, which finds a cluster that stays stuck.",
  },
  "js-bundling": {
    contracts: ["javascript"],
    summary: "your files do the same when they are bundled",
    sentence:
      "the files outside node_modules do the same in a bundle, where a file that is loaded by a computed path gets its own copies of those that it loads",
    example:
      "A plug-in is loaded by a computed path, so it gets its own copy of the module with the registry. It registers itself in that copy, and its code is never checked.",
    remedy: "Import such files by literal paths, at the top of the harness.",
  },
} satisfies AssumptionsById;
