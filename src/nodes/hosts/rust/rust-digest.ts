/** The digest of a harness in Rust. It stays as certificates have it while the harness and its library do. */

import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { digestOf } from "../process/toolchain.ts";

const OWN_SOURCES = fileURLToPath(new URL("../../../../../harness/rust/src", import.meta.url));

/** Muchado's own crate is part of the engine, which digests do not cover. Its files that have changed keep their first hashes. */
const OWN_HASHES = new Map(
  Object.entries({
    "dump.rs": "e72e86689a68970b304e687ec1f7dbe7ad85fd7d51496e19fb55cd72596f12bb",
    "node.rs": "62daf0e3a922c151ffdf155807a8fc060b05f86f1de71fea9a748fcf6ad585f3",
    "read.rs": "63cb6f7f9ee97607d0d695dd3f71446b5e229afdde7f10f042cdf0fb23dedd53",
    "replay.rs": "3b0dbf48f83f9cb92bd0d8b86b5ace56897b4d15872277a55ba96db0b24605f2",
    "world.rs": "4b040c0d3b0b8fd802d2e31782831dd596f796da3afc093d0fe64a64ce7d1642",
  }).map(([name, hash]) => [join(OWN_SOURCES, name), hash]),
);

/** @param choice the options that tell Cargo what to build */
export function digestOfCrate(folder: string, files: readonly string[], choice: readonly string[]): string {
  return digestOf(folder, files, choice, OWN_HASHES);
}
