/** Recognizes the digests that the first release, b0b7cbb, gave to models in checkpoints and certificates. */

import type { ModelReference } from "../../model/load.ts";
import type { Scheme } from "../targets/model-digest.ts";
import { filesCovered, moduleDigest } from "../targets/model-digest.ts";

const SCHEME: Scheme = { coversWorkspace: false, coversRules: false };

/** Whether the release gave `digest` to this model. */
export async function isReleasedDigest(origin: ModelReference, digest: string): Promise<boolean> {
  if (digest === (await moduleDigest(origin, SCHEME))) return true;
  return FORMER_DIGESTS.get(await keyOf(origin))?.includes(shortDigest(digest)) ?? false;
}

/** The digest of a built-in mutant covers the whole catalog, so the mutants of a file are listed under the digest of that file. */
async function keyOf(origin: ModelReference): Promise<string> {
  const { file } = (origin.argument ?? {}) as { readonly file?: string };
  const isMutant = origin.export === "mutantModel" && file !== undefined;
  const own = isMutant ? { module: new URL(`${file}.js`, origin.module).href, export: "mutants" } : origin;
  return shortDigest(await moduleDigest(own, SCHEME));
}

/** Whether the release gave `digest` to this theorem of the catalog, and stated the theorem differently. */
export async function isRestatedDigest(origin: ModelReference, digest: string): Promise<boolean> {
  return RESTATED_DIGESTS.get(await keyOf(origin)) === shortDigest(digest);
}

/** The files of a model that the digest of the release left out. */
export async function filesBeyondRelease(origin: ModelReference): Promise<string[]> {
  const [all, covered] = [await filesCovered(origin), await filesCovered(origin, SCHEME)];
  return all.filter((file) => !covered.includes(file));
}

/** A digest as the tables below have it. */
const shortDigest = (digest: string): string => digest.slice(0, 16);

/**
 * Models whose digest also covers their neighbours, of which there are more now. They have a new digest, and the files of the
 * release are recognized by the former one.
 */
const FORMER_DIGESTS: ReadonlyMap<string, readonly string[]> = new Map([
  ["77008c81d4b2d2a8", ["f34213b48c92f45a"]], // KV_correct
  ["3c5214e57331cb52", ["262834f83fefbe74"]], // KV_correct_for_three
  ["a3c3db4e7e43c2ff", ["b6184bdae0d9d347"]], // KV_consistent
  ["cf14a3a3ae0a46a6", ["b4de267c8de54f45"]], // KV_can_be_set
  ["ddcb8a63ac3b75c1", ["57b319050e09a1f2"]], // KV_lock_outlives_its_holder
  // the mutants of single-paxos
  [
    "d2d53bcd9c30567d",
    [
      "2828b5ea355aada4",
      "fb5daa42a0e51568",
      "447194ac41053168",
      "e8f12b67d463426c",
      "a9e3bd7055b75857",
      "68db006e5cc8f0ec",
      "02ffb29b8e95b2d0",
      "32fd3ffe48d3ff85",
      "5e49aa352b4a0df8",
      "85e0cc3adb0e4383",
      "1193c2cefd1497df",
      "9109b9a709ac754a",
      "9d59734adca42fa9",
      "424cf5de5118efe1",
      "93550d8bfc9986a6",
      "ba9518af6bb4a850",
      "31a1a4d55be7e705",
    ],
  ],
  // the mutants of multi-paxos
  [
    "5fc7daabdf9fb18f",
    [
      "d3eeae796cb54354",
      "f2ee54b3e4b3b60b",
      "635806d59b52c9d6",
      "f7a760a7a6097edd",
      "9bfafec8195c01d7",
      "ab550f254aa07bec",
      "f6b7dbc0cbed969f",
      "9659ca6dc0b75cf1",
    ],
  ],
  // the mutants of cas-paxos
  ["3d9310bcc177b65e", ["247a4fd82ca9ea8c", "a1c0ebec62bf82e9"]],
  // the mutants of vertical-paxos
  [
    "fa64f2713725d033",
    [
      "24b55b248701482d",
      "b4463a7a271f86b2",
      "fc20f5d2c4093c93",
      "440e799af62fbe20",
      "78e0d5d025d209ab",
      "7106dfc1c30e3f32",
    ],
  ],
  // the mutants of chain-replication
  [
    "fba19077c6329a2d",
    [
      "e0c357104ece7f49",
      "cc1687ba4cf9b1fd",
      "c0cc85ff5c6477e0",
      "ffa9bcf1802d7d22",
      "b0d731efa033725a",
      "6b47f347082121e3",
      "1636affd947475f2",
      "c63c3ccfaa7a0053",
    ],
  ],
]);

/** Theorems of the catalog that have gained a budget of faults, so that their checkpoints begin anew. */
const RESTATED_DIGESTS: ReadonlyMap<string, string> = new Map([
  ["ddd2fbe7c548c24c", "7b7e8635e558cb5d"], // KV_preempted
]);
