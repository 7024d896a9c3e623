/** What the host of Rust programs assumes. */

import type { AssumptionsById } from "../entries.ts";

export const RUST_ASSUMPTIONS = {
  "rust-state": {
    contracts: ["rust"],
    summary: "no node keeps state that `Debug` does not show",
    sentence:
      "statics, the environment and files hold no state of a node, nor does what `Debug` leaves out: closures, channels, buffers, capacities, where a `VecDeque` wraps, which `Rc` share a value, what a `Weak` points to, the module and parameters of a type, and fields behind `..`",
    example:
      "A node has items waiting in a channel. `Debug` does not print them, so the states with and without them count as one, and only one of them is searched.",
    remedy:
      "Add such state to `dump![…]`. Or leave out `dump`: Muchado then identifies a node by the inputs that it has received, which is exact but makes many more states.",
  },
  "rust-dump-edits": {
    contracts: ["rust"],
    summary: "`without` and `sorted` remove nothing that matters",
    sentence:
      "no state lies in a field that `without` names, in any struct, nor in the order within any unnamed braces that `sorted` gets; a `Debug` that is not derived pairs its quotes and its ( [ {, and has a comma after each field or entry but the last, and no other outside of those",
    example:
      'You write `without("index")` to drop a statistic from the dump. It also drops the field `index` of each peer, so states with different progress count as one.',
    remedy:
      "Before you use `without`, check which structs have a field of that name. Use `sorted` only if the order of the maps and sets does not influence the node's behaviour.",
  },
  "rust-release": {
    contracts: ["rust"],
    summary: "the code does the same in a release build",
    sentence:
      "the code does the same in a release build: no `debug_assert!` or `cfg(debug_assertions)` changes a node",
    example:
      "`debug_assert!(votes.insert(id))` records the vote here, where debug assertions are on. A release build skips the call, and loses the vote.",
    remedy: "Keep side effects out of debug assertions.",
  },
  "rust-json": {
    contracts: ["rust"],
    summary: "serde's JSON keeps all that a node sends, stores and shows",
    sentence:
      "serde's JSON keeps all that a node sends, stores and shows: no field is skipped, no `Some(None)`, `Some(())`, -0.0, NaN or infinity occurs, the order of no map matters, and no two untagged variants look alike",
    example:
      "Two nodes commit entries that differ only in a field with `#[serde(skip)]`. JSON lacks that field, so the nodes seem to agree.",
    remedy:
      "Have the harness encode messages and entries with the library's own codec, and send and report those bytes.",
  },
  "rust-panics": {
    contracts: ["rust"],
    summary: "a panic that the code catches is no violation",
    sentence:
      "a panic that the code catches, as Tokio does for its tasks, or that ends another thread, is no defect by itself",
    example: "A Tokio task panics. Tokio catches the panic and nobody awaits the task, so `no-trap` holds.",
    remedy: "Have the harness await each task and unwrap its result, so that the panic reaches Muchado.",
  },
  "rust-build": {
    contracts: ["rust"],
    summary: "Cargo builds the versions that you ship, and notices all changes",
    sentence:
      "the harness's manifest and lock file pick the versions, patches and features that you ship, and no input of the build has changed that Cargo is not told of: a file that a macro, the linker or a build script reads, the target of a symbolic link, an environment variable, or a tool",
    example:
      "The harness's `Cargo.lock` selects a newer version of the library than you ship. Your version has a bug that the newer one has fixed.",
    remedy:
      "Copy the `[patch]` tables and the `Cargo.lock` of your workspace to the harness. Have build scripts declare the files that they read with `rerun-if-changed`.",
  },
} satisfies AssumptionsById;
