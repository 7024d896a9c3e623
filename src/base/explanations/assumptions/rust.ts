/** What the host of Rust programs assumes. */

import type { Assumptions } from "../entries.ts";

export const RUST = {
  "rust-state": {
    contracts: ["rust"],
    summary: "no node keeps state that `Debug` does not show",
    sentence:
      "statics, the environment and files hold no state of a node, nor does what `Debug` leaves out: closures, channels, buffers, capacities, where a `VecDeque` wraps, which `Rc` share a value, what a `Weak` points to, the module and parameters of a type, and fields behind `..`",
    example: "Items wait in a channel, so states with and without them count as one.",
    remedy: "Add such state to `dump![…]`, or leave out `dump`, which is exact but makes many more states.",
  },
  "rust-dump-edits": {
    contracts: ["rust"],
    summary: "`without` and `sorted` remove nothing that matters",
    sentence:
      "no state lies in a field that `without` names, in any struct, nor in the order within any unnamed braces that `sorted` gets; a `Debug` that is not derived pairs its quotes and its ( [ {, and has a comma after each field or entry but the last, and no other outside of those",
    example: '`without("index")` is meant for a statistic, and also drops the index of each peer.',
    remedy: "Check which structs have a field of that name, and sort only where the order has no effect.",
  },
  "rust-release": {
    contracts: ["rust"],
    summary: "the code does the same in a release build",
    sentence:
      "the code does the same in a release build: no `debug_assert!` or `cfg(debug_assertions)` changes a node",
    example: "`debug_assert!(votes.insert(id))` records the vote only in a debug build.",
    remedy: "Keep side effects out of debug assertions.",
  },
  "rust-json": {
    contracts: ["rust"],
    summary: "serde's JSON keeps all that a node sends, stores and shows",
    sentence:
      "serde's JSON keeps all that a node sends, stores and shows: no field is skipped, no `Some(None)`, `Some(())`, -0.0, NaN or infinity occurs, the order of no map matters, and no two untagged variants look alike",
    example: "Two entries differ only in a field with `#[serde(skip)]`, and so seem to agree.",
    remedy: "Send and show the bytes of the library's own encoding.",
  },
  "rust-panics": {
    contracts: ["rust"],
    summary: "a panic that the code catches is no violation",
    sentence:
      "a panic that the code catches, as Tokio does for its tasks, or that ends another thread, is no defect by itself",
    example: "A Tokio task panics, and nobody awaits it.",
    remedy: "Await each task, and unwrap its result.",
  },
  "rust-build": {
    contracts: ["rust"],
    summary: "Cargo builds the versions that you ship, and notices all changes",
    sentence:
      "the harness's manifest and lock file pick the versions, patches and features that you ship, and no input of the build has changed that Cargo is not told of: a file that a macro, the linker or a build script reads, the target of a symbolic link, an environment variable, or a tool",
    example: "The harness's lock file picks a version in which the bug that you ship is mended.",
    remedy: "Copy your `[patch]` tables and `Cargo.lock`, and name further inputs with `rerun-if-changed`.",
  },
} satisfies Assumptions;
