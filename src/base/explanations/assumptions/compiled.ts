/** What is assumed of compiled code whose state is one struct. */

import type { Assumptions } from "../entries.ts";

export const COMPILED = {
  "compiled-memory": {
    contracts: ["compiled"],
    summary: "the code reads no unset variable, and stays within its arrays",
    sentence:
      "the code reads no unset variable, and uses no memory beyond an array, a block or the length of a sequence; only some such mistakes are found",
    example: "A handler reads the entry after the last one of its log, and the value happens to do no harm.",
    remedy: "Also run the code natively with AddressSanitizer and MemorySanitizer.",
  },
  "compiled-target": {
    contracts: ["compiled"],
    summary: "the code does the same on your platform as in WebAssembly",
    sentence:
      "the code does the same as you ship it: without assertions, with 64-bit pointers and longs, and with the compiler, C library, macros and `char` of your system",
    example: "A cast of a `long` to an `int` loses bits only where a `long` has 64.",
    remedy: "Use integers of fixed widths, and keep side effects out of assertions.",
  },
  /** Muchado does not build such a module, and cannot tell from it which of its crates have the checks. */
  "rust-checks": {
    contracts: ["compiled", "webassembly"],
    summary: "any Rust code was built with overflow checks",
    sentence: "any Rust code was built with overflow checks and debug assertions, or none of them would fail",
    example: "An index wraps around below 0 without a panic.",
    remedy: 'Build with `RUSTFLAGS="-C overflow-checks=on -C debug-assertions=on"`.',
  },
  "compiled-structs": {
    contracts: ["compiled"],
    summary: "the function `structs` lists every field",
    sentence: "the function `structs` lists every field: other bytes count as padding, and keep no value",
    example: "A field that is not listed loses its value after each call, so a stale value never shows.",
    remedy: "List each new field in `structs`.",
  },
  "compiled-late-crashes": {
    contracts: ["compiled"],
    summary: "a message that is never sent is like one that never arrives",
    sentence:
      "no property, guard or action tells a message that was never sent from one that never arrives: a call that crashes after its last store still sends all its messages",
    example:
      "A property counts the messages in the network, and would fail if a crash cut a broadcast short.",
    remedy:
      "State properties on the nodes; one of progress or of the end has crashes tried before each send.",
  },
  "compiled-volatile": {
    contracts: ["compiled"],
    summary: "a restart loses the fields that are marked `volatile`",
    sentence: "a restart gets none of these back, even if the code stores them: {names}",
    example: "The code stores `leads` by mistake, and would come back as a leader.",
    remedy: "Mark a field `volatile` only if the code never stores it.",
  },
  "compiled-traps": {
    summary: "no call traps, although `no-trap` is not checked",
    sentence: "no call traps: a trap ends the run for all nodes, and drops what that call has sent or stored",
    example: "A failed assertion ends a run just before it would break your property.",
    remedy: "Add `--property no-trap`.",
    note: "not checked: traps; add --property no-trap",
  },
} satisfies Assumptions;
