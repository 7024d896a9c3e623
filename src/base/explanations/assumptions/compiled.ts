/** What is assumed of compiled code whose state is one struct. */

import type { AssumptionsById } from "../entries.ts";

export const COMPILED_CODE_ASSUMPTIONS = {
  "compiled-memory": {
    contracts: ["compiled"],
    summary: "the code reads no unset variable, and stays within its arrays",
    sentence:
      "the code reads no unset variable, and uses no memory beyond an array, a block or the length of a sequence; only some such mistakes are found",
    example:
      "A handler reads one entry past the end of its log. The value there happens to be harmless in the check, but may not be in production.",
    remedy: "Also run the code natively with AddressSanitizer and MemorySanitizer.",
  },
  "compiled-target": {
    contracts: ["compiled"],
    summary: "the code does the same on your platform as in WebAssembly",
    sentence:
      "the code does the same as you ship it: without assertions, with 64-bit pointers and longs, and with the compiler, C library, macros and `char` of your system",
    example:
      "A cast from `long` to `int` loses bits on your 64-bit platform. It loses none in WebAssembly, where a `long` has 32 bits.",
    remedy: "Use fixed-width integers, such as `int64_t`, and keep side effects out of assertions.",
  },
  /** Muchado does not build such a module, and cannot tell from it which of its crates have the checks. */
  "rust-checks": {
    contracts: ["compiled", "webassembly"],
    summary: "any Rust code was built with overflow checks",
    sentence: "any Rust code was built with overflow checks and debug assertions, or none of them would fail",
    example:
      "An unsigned index is decremented below 0. Without overflow checks it wraps around, and no panic reports it.",
    remedy: 'Build with `RUSTFLAGS="-C overflow-checks=on -C debug-assertions=on"`.',
  },
  "compiled-structs": {
    contracts: ["compiled"],
    summary: "the function `structs` lists every field",
    sentence: "the function `structs` lists every field: other bytes count as padding, and keep no value",
    example:
      "A field is missing from `structs`, so Muchado treats it as padding and discards its value after each call. A defect that needs a stale value in that field never shows.",
    remedy:
      "Whenever you add a field to a struct, also add it to the description that the function `structs` returns.",
  },
  "compiled-late-crashes": {
    contracts: ["compiled"],
    summary: "a message that is never sent is like one that never arrives",
    sentence:
      "no property, guard or action tells a message that was never sent from one that never arrives: a call that crashes after its last store still sends all its messages",
    example:
      "Your property counts the messages in the network, and would fail if a node crashed halfway through a broadcast. No crash is tried after a call's last store, so it holds.",
    remedy:
      "Write properties in terms of the nodes' state, and not of the messages in the network. If the model has a liveness or `atEnd` property, Muchado also tries a crash before each send.",
  },
  "compiled-volatile": {
    contracts: ["compiled"],
    summary: "a restart loses the fields that are marked `volatile`",
    sentence: "a restart gets none of these back, even if the code stores them: {names}",
    example:
      "The code stores its field `leads` by mistake, so a real node would restart as a leader. The model marks the field `volatile`, so here the restart resets it.",
    remedy: "Mark a field `volatile` only if the code never stores it.",
  },
  "compiled-traps": {
    summary: "no call traps, although `no-trap` is not checked",
    sentence: "no call traps: a trap ends the run for all nodes, and drops what that call has sent or stored",
    example:
      "An assertion fails, which ends that execution unreported. In a build without assertions, the code would go on and violate your property.",
    remedy: "Add `--property no-trap`, which reports failed assertions and other traps.",
    note: "not checked: traps; add --property no-trap",
  },
} satisfies AssumptionsById;
