/** What the host of WebAssembly modules assumes. */

import type { AssumptionsById } from "../entries.ts";

export const WEBASSEMBLY_ASSUMPTIONS = {
  /** The standard libraries return an error without asking the host, and the code may ignore that. */
  "wasm-system": {
    contracts: ["webassembly"],
    summary: "the code needs no files, threads or blocking",
    sentence:
      "the code does the same where files open, threads start, memory grows beyond 256 MB, a wait blocks, and a held lock blocks or refuses; here none of them does",
    example:
      "The library starts a background thread that corrupts the log. `pthread_create` fails here, so that thread never runs.",
    remedy:
      "Have the harness call the work of such a thread itself, for instance from a timer, and replace files with `muchado_store`.",
  },
  "wasm-memory": {
    contracts: ["webassembly"],
    summary: "the code reads no unset or freed memory",
    sentence:
      "the code uses no memory that is unset, freed, of a function that has returned, beyond its block or the size of its container, or at NULL, writes to no constant, gives `memcpy` no ranges that overlap, keeps no `muchado_value` beyond its handler, relies on no spacing, escape, spelling of a number or repeated key in JSON, nor on the order of keys in an observed value, and defines each `extern` variable",
    example:
      "A handler reads a log entry after it was freed. Here freed memory holds harmless zeros, but in production it may hold other data.",
    remedy: "Also run the library's tests natively with AddressSanitizer and MemorySanitizer.",
  },
  "wasm-state": {
    contracts: ["webassembly"],
    summary: "a node's state lies in its memory and its globals",
    sentence:
      "between inputs, a node's whole state lies in its memory and in the numbers of its globals: none in a table, a segment, a global of a vector or reference, or the bits of a NaN",
    example:
      "A node switches to another handler by changing a WebAssembly table of functions. Tables are not part of a node's state, so the states before and after the switch count as one.",
    remedy: "Keep all of a node's state in linear memory, as code that is compiled from C does.",
  },
  "wasm-state-and-stack": {
    contracts: ["webassembly"],
    summary: "a node's state lies in its memory and its globals, and not on its stack",
    sentence:
      "between inputs, a node's whole state lies in its memory and in the numbers of its globals: none in a table, a segment, a global of a vector or reference, or the bits of a NaN, nor at the addresses from {bottom} up to {top}, which are taken for the stack and reset after each call",
    example:
      "A node keeps a pointer to a local variable of an earlier call. Muchado resets the stack after each call, so the node reads other data through it than in production.",
    remedy: "Keep all state in static variables or on the heap.",
  },
  /** Rust's `HashMap` has one fixed order here, without asking the host for random numbers. */
  "wasm-target": {
    contracts: ["webassembly"],
    summary: "the code does the same on your platform as in WebAssembly",
    sentence:
      "the code does the same as you ship it: without assertions, with 64-bit pointers and longs, at other addresses, with the compiler, C library, macros, `char` and environment variables of your system, and with its hash maps in any order",
    example:
      "A cast from `long` to `int` loses bits on your 64-bit platform. It loses none in WebAssembly, where a `long` has 32 bits.",
    remedy:
      "Use fixed-width integers, such as `int64_t`. Keep side effects out of assertions, and sort the keys of a hash map before you iterate over it.",
  },
  "wasm-chance": {
    contracts: ["webassembly"],
    summary: "other random numbers change nothing",
    sentence:
      "other random numbers and seeds of hash maps lead to no other behaviour, nor do equal ones: C's `rand` gives each node its own numbers, whatever its seed",
    example:
      "In production, two nodes call `srand` with the same seed, and draw the same id. Here `srand` does nothing and each node gets different numbers, so the ids never collide.",
    remedy:
      "Have the harness pass the library the ids or timeouts that you want to test, in place of random ones.",
  },
  /** Unless a module exports `__data_end`, the places of its data tell where its stack is. */
  "wasm-linked": {
    contracts: ["webassembly"],
    summary: "no tool has rewritten the module's data since it was linked",
    sentence:
      "the module exports __data_end, or no tool has rewritten its data since it was linked, as one that initialises it in advance does",
    example:
      "A tool has pre-initialised the module and moved its data. Muchado infers from the layout of the data where the stack is, so it takes some of a node's state for the stack and resets it.",
    remedy: "Link with `--export=__data_end`, which tells Muchado where the data ends.",
  },
  "wasm-sources": {
    contracts: ["webassembly"],
    summary: "the compiler has seen the current version of every file",
    sentence:
      "copies of the sources, and of the headers that they name in plain #include lines, compile as the originals do; and no other input of the compiler has changed since the last build, checkpoint or certificate",
    example:
      "You change a header that is included through a macro, as in `#include CONFIG_H`. Muchado does not notice the change, and checks its cached build of the old code.",
    remedy: 'Include each header by its literal name, as in `#include "config.h"`.',
  },
  "wasm-fingerprint": {
    contracts: ["webassembly"],
    summary: "your fingerprint shows all of a node's state",
    sentence: "the harness's fingerprint shows the whole state of a node",
    example:
      "Your `muchado_on_fingerprint` leaves out the node's vote. The states before and after the vote count as one, and only one of them is searched.",
    remedy:
      "Put every field that influences the node's behaviour into the fingerprint. Or remove `muchado_on_fingerprint`, and list the fields that do not matter in the option `omit`.",
  },
  "wasm-fingerprint-clock": {
    contracts: ["webassembly"],
    summary: "your fingerprint includes the node's clock",
    sentence: "the fingerprint includes the node's clock",
    example:
      "Your `muchado_on_fingerprint` leaves out the time. The states before and after a lease expires count as one, so the expiry is never searched.",
    remedy:
      "Have the harness add up the milliseconds that it passes to `muchado_advance_clock`, and put that sum into the fingerprint.",
  },
  "wasm-omitted": {
    summary: "the fields in `omit` have no influence on a node",
    sentence: "the omitted fields hold no state of a node: {names}",
    example:
      "`omit` names a count of ticks that decides when an election begins. A tick then seems to change nothing, so the search never reaches the election.",
    remedy: "List in `omit` only statistics and other fields that never influence what the node does.",
    note: "assumed to have no influence: {names}",
  },
  "wasm-omitted-names": {
    contracts: ["webassembly"],
    summary: "a name in `omit` means everything of that name",
    sentence:
      "an omitted name means all variables and structs of that name, in any file, function, class or namespace, and a typedef means all structs with the tag of its struct, under every name",
    example:
      'You put `"count"` into `omit` to drop a statistic. Another file has a static tally of votes with the same name, which is dropped too.',
    remedy: 'Qualify the field with its struct, as in `"server.ticks"`, or rename one of the two variables.',
  },
  "wasm-omitted-pointers": {
    contracts: ["webassembly"],
    summary: "pointers to omitted fields point to live values of their type",
    sentence:
      "a pointer that leads to omitted fields points to a whole, live value of its declared type, and not of a derived class: it has no tag, and is not to a field of another struct, nor past the end of their array, nor to the head of a circular list, nor copied once they are freed, their memory never holds data of another type, nor does a block with a table of such pointers, and they are given back with `free`, not to a pool; a struct that a file only declares is the one of that name that another file defines, and no other class or union",
    example:
      "The library's memory pool reuses the memory of a struct with omitted fields for a log entry. Muchado still omits those bytes, so different entries count as equal.",
    remedy:
      "Remove the option `omit`, and define `muchado_on_fingerprint` to describe the node's state yourself.",
  },
  "wasm-omitted-arrays": {
    contracts: ["webassembly"],
    summary: "a block that is omitted with `[]` holds only that struct",
    sentence:
      "for a struct that is omitted with [], every block of malloc to whose start a pointer of that type leads is an array of it up to the last byte: no flexible array, derived class or other data follows",
    example:
      '`omit` has `"peer[].seen"`, but one block from `malloc` holds an array of peers followed by other data. Muchado takes that data for more peers, and omits part of it.',
    remedy:
      "Remove the `[]` from the name in `omit`. Or remove `omit`, and define `muchado_on_fingerprint` to describe the node's state yourself.",
  },
  "wasm-clock": {
    contracts: ["webassembly"],
    summary: "time passes only when the harness advances the clock",
    sentence:
      "a node's clock moves only when the harness advances it, and it does not matter that all clocks of all nodes, monotonic or not, begin with the same reading, in the year 2000",
    example:
      "A node compares its monotonic clock with a timestamp from a peer. That works here, where all clocks start at the same reading, and fails in production.",
    remedy:
      "To let time pass, call `muchado_advance_clock` from a timer. To make clocks differ, also call it in `muchado_on_start`, with a different amount for each node.",
  },
  "wasm-clock-restart": {
    contracts: ["webassembly"],
    summary: "a restart sets a node's clock back",
    sentence:
      "a restart sets a node's clock back to its first reading, and the node compares no earlier time with it, unless muchado_on_start advances it as far again",
    example:
      "A node stores a deadline and crashes. The restart sets its clock back, so the search never tries a restart after the deadline has passed.",
    remedy:
      "Have the harness store the total by which it has advanced the clock, and advance the clock by that total in `muchado_on_start`.",
  },
  "wasm-stack-pointer": {
    summary: "the module's first global is its stack pointer",
    sentence:
      "the module's first global is its stack pointer, as LLVM's linker makes it (keep the names, or export __stack_pointer)",
    example:
      "The module's first global is really the pointer of an allocator. Muchado takes it for the stack pointer, and resets live data as if it were the stack.",
    remedy: "Do not strip the name section from the module, or link with `--export=__stack_pointer`.",
    note: "assumed: the first global is the stack pointer; export __stack_pointer",
  },
  "wasm-main": {
    summary: "nothing depends on `main`, which does not run",
    sentence: "nothing depends on `_start` or `main`, which do not run",
    example:
      "The program's `main` turns on a feature. Muchado never calls `main`, so the code is checked with that feature off.",
    remedy: "Move the initialisation from `main` into `muchado_on_start`.",
    note: "not run: `main`; do its work in muchado_on_start",
  },
  "wasm-constructors": {
    summary: "it does not matter how often static constructors run",
    sentence:
      "it does not matter whether constructors of static variables run once, never, or before each handler (link with --export=__wasm_call_ctors to run them once)",
    example:
      "A static table goes stale in production. Here its constructor runs again before each handler and resets it, so the defect does not show.",
    remedy:
      "Link with `--export=__wasm_call_ctors`. Muchado then runs the constructors once, before each start of a node.",
    note: "static constructors may not run once: link with --export=__wasm_call_ctors",
  },
  "wasm-assertions": {
    summary: "no assertion would fail, although NDEBUG turns them off",
    sentence:
      "no assertion would fail: the code or its options have a definition of NDEBUG, which turns them off whatever its value",
    example:
      "The code asserts that its term never falls. `NDEBUG` removes that `assert`, so `no-trap` does not report a term that falls.",
    remedy: "Remove the definition of `NDEBUG`; even `NDEBUG=0` turns assertions off.",
    note: "not checked: assertions; remove the definition of NDEBUG",
  },
} satisfies AssumptionsById;
