/** What the host of WebAssembly modules assumes. */

import type { Assumptions } from "../entries.ts";

export const WEBASSEMBLY = {
  /** The standard libraries return an error without asking the host, and the code may ignore that. */
  "wasm-system": {
    contracts: ["webassembly"],
    summary: "the code needs no files, threads or blocking",
    sentence:
      "the code does the same where files open, threads start, memory grows beyond 256 MB, a wait blocks, and a held lock blocks or refuses; here none of them does",
    example: "`pthread_create` fails here, so a thread that corrupts the log never runs.",
    remedy: "Have the harness do the work of such threads and files.",
  },
  "wasm-memory": {
    contracts: ["webassembly"],
    summary: "the code reads no unset or freed memory",
    sentence:
      "the code uses no memory that is unset, freed, of a function that has returned, beyond its block or the size of its container, or at NULL, writes to no constant, gives `memcpy` no ranges that overlap, keeps no `muchado_value` beyond its handler, relies on no spacing, escape, spelling of a number or repeated key in JSON, nor on the order of keys in an observed value, and defines each `extern` variable",
    example: "A handler reads a freed entry, and finds harmless zeros.",
    remedy: "Also run the library's tests natively with AddressSanitizer and MemorySanitizer.",
  },
  "wasm-state": {
    contracts: ["webassembly"],
    summary: "a node's state lies in its memory and its globals",
    sentence:
      "between inputs, a node's whole state lies in its memory and in the numbers of its globals: none in a table, a segment, a global of a vector or reference, or the bits of a NaN",
    example: "A node switches a handler by changing a table of functions, which its state does not include.",
    remedy: "Keep all state in linear memory, as code from C does.",
  },
  "wasm-state-and-stack": {
    contracts: ["webassembly"],
    summary: "a node's state lies in its memory and its globals, and not on its stack",
    sentence:
      "between inputs, a node's whole state lies in its memory and in the numbers of its globals: none in a table, a segment, a global of a vector or reference, or the bits of a NaN, nor at the addresses from {bottom} up to {top}, which are taken for the stack and reset after each call",
    example: "A node keeps a pointer to a local variable of an earlier call, which is reset here.",
    remedy: "Keep all state in static variables or on the heap.",
  },
  /** Rust's `HashMap` has one fixed order here, without asking the host for random numbers. */
  "wasm-target": {
    contracts: ["webassembly"],
    summary: "the code does the same on your platform as in WebAssembly",
    sentence:
      "the code does the same as you ship it: without assertions, with 64-bit pointers and longs, at other addresses, with the compiler, C library, macros, `char` and environment variables of your system, and with its hash maps in any order",
    example: "A cast of a `long` to an `int` loses bits only where a `long` has 64.",
    remedy:
      "Use integers of fixed widths, keep side effects out of assertions, and sort before you iterate over a hash map.",
  },
  "wasm-chance": {
    contracts: ["webassembly"],
    summary: "other random numbers change nothing",
    sentence:
      "other random numbers and seeds of hash maps lead to no other behaviour, nor do equal ones: C's `rand` gives each node its own numbers, whatever its seed",
    example: "Two nodes call `srand` with one seed and draw the same id, which they never do here.",
    remedy: "Let the harness pass in the values that matter.",
  },
  /** Unless a module exports `__data_end`, the places of its data tell where its stack is. */
  "wasm-linked": {
    contracts: ["webassembly"],
    summary: "no tool has rewritten the module's data since it was linked",
    sentence:
      "the module exports __data_end, or no tool has rewritten its data since it was linked, as one that initialises it in advance does",
    example: "A tool has initialised the module in advance, and some of its state is taken for the stack.",
    remedy: "Link with `--export=__data_end`.",
  },
  "wasm-sources": {
    contracts: ["webassembly"],
    summary: "the compiler has seen the current version of every file",
    sentence:
      "copies of the sources, and of the headers that they name in plain #include lines, compile as the originals do; and no other input of the compiler has changed since the last build, checkpoint or certificate",
    example: "A header that is included through a macro has changed, and the cached build passes.",
    remedy: "Name headers in plain `#include` lines.",
  },
  "wasm-fingerprint": {
    contracts: ["webassembly"],
    summary: "your fingerprint shows all of a node's state",
    sentence: "the harness's fingerprint shows the whole state of a node",
    example: "The fingerprint omits the vote, so states before and after it count as one.",
    remedy: "Put every field that influences the node into the fingerprint, or use `omit` instead.",
  },
  "wasm-fingerprint-clock": {
    contracts: ["webassembly"],
    summary: "your fingerprint includes the node's clock",
    sentence: "the fingerprint includes the node's clock",
    example: "States before and after a lease expires count as one.",
    remedy: "Put the time that the harness has advanced into the fingerprint.",
  },
  "wasm-omitted": {
    summary: "the fields in `omit` have no influence on a node",
    sentence: "the omitted fields hold no state of a node: {names}",
    example: "An omitted count of ticks decides when an election begins.",
    remedy: "Omit only statistics and other fields that no decision reads.",
    note: "assumed to have no influence: {names}",
  },
  "wasm-omitted-names": {
    contracts: ["webassembly"],
    summary: "a name in `omit` means everything of that name",
    sentence:
      "an omitted name means all variables and structs of that name, in any file, function, class or namespace, and a typedef means all structs with the tag of its struct, under every name",
    example: '`"count"` is meant for a statistic, and also drops a static tally of votes in another file.',
    remedy: 'Omit a field by its struct, as in `"server.ticks"`, or rename one of the two.',
  },
  "wasm-omitted-pointers": {
    contracts: ["webassembly"],
    summary: "pointers to omitted fields point to live values of their type",
    sentence:
      "a pointer that leads to omitted fields points to a whole, live value of its declared type, and not of a derived class: it has no tag, and is not to a field of another struct, nor past the end of their array, nor to the head of a circular list, nor copied once they are freed, their memory never holds data of another type, nor does a block with a table of such pointers, and they are given back with `free`, not to a pool; a struct that a file only declares is the one of that name that another file defines, and no other class or union",
    example: "A pool reuses a struct's memory for a log entry, part of which is then omitted.",
    remedy: "Define `muchado_on_fingerprint` in place of `omit`.",
  },
  "wasm-omitted-arrays": {
    contracts: ["webassembly"],
    summary: "a block that is omitted with `[]` holds only that struct",
    sentence:
      "for a struct that is omitted with [], every block of malloc to whose start a pointer of that type leads is an array of it up to the last byte: no flexible array, derived class or other data follows",
    example: "Data follows the array in its block, and part of it is omitted.",
    remedy: "Leave out the `[]`, or define `muchado_on_fingerprint` in place of `omit`.",
  },
  "wasm-clock": {
    contracts: ["webassembly"],
    summary: "time passes only when the harness advances the clock",
    sentence:
      "a node's clock moves only when the harness advances it, and it does not matter that all clocks of all nodes, monotonic or not, begin with the same reading, in the year 2000",
    example: "A node compares its monotonic clock with a peer's, which begin alike only here.",
    remedy: "Call `muchado_advance_clock` from a timer, and by different amounts as the nodes start.",
  },
  "wasm-clock-restart": {
    contracts: ["webassembly"],
    summary: "a restart sets a node's clock back",
    sentence:
      "a restart sets a node's clock back to its first reading, and the node compares no earlier time with it, unless muchado_on_start advances it as far again",
    example: "A stored deadline lies in the future again after a restart, so its expiry is not tried.",
    remedy: "Store how far you have advanced the clock, and advance it as far in `muchado_on_start`.",
  },
  "wasm-stack-pointer": {
    summary: "the module's first global is its stack pointer",
    sentence:
      "the module's first global is its stack pointer, as LLVM's linker makes it (keep the names, or export __stack_pointer)",
    example: "The first global is the pointer of an allocator, and live data is taken for the stack.",
    remedy: "Keep the names in the module, or export `__stack_pointer`.",
    note: "assumed: the first global is the stack pointer; export __stack_pointer",
  },
  "wasm-main": {
    summary: "nothing depends on `main`, which does not run",
    sentence: "nothing depends on `_start` or `main`, which do not run",
    example: "`main` turns on a feature, which is therefore never checked.",
    remedy: "Do that work in `muchado_on_start`.",
    note: "not run: `main`; do its work in muchado_on_start",
  },
  "wasm-constructors": {
    summary: "it does not matter how often static constructors run",
    sentence:
      "it does not matter whether constructors of static variables run once, never, or before each handler (link with --export=__wasm_call_ctors to run them once)",
    example: "A constructor runs before each handler, and resets a table that would otherwise go stale.",
    remedy: "Link with `--export=__wasm_call_ctors`.",
    note: "static constructors may not run once: link with --export=__wasm_call_ctors",
  },
  "wasm-assertions": {
    summary: "no assertion would fail, although NDEBUG turns them off",
    sentence:
      "no assertion would fail: the code or its options have a definition of NDEBUG, which turns them off whatever its value",
    example: "An `assert` that the term never falls is not compiled.",
    remedy: "Remove the definition of `NDEBUG`; even `NDEBUG=0` turns assertions off.",
    note: "not checked: assertions; remove the definition of NDEBUG",
  },
} satisfies Assumptions;
