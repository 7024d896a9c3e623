/**
 * Models of the catalog whose code was rewritten since the first release, and whose states, steps and properties are as they
 * were. They keep their digests, so that the checkpoints and certificates of users stand.
 *
 * An edit gives a model a digest that is not listed here, and `released-catalog.slow.test.ts` fails. List the new one only if the edit
 * changes no search.
 */

/** By the digest of the code of today, that of the release. */
export const RELEASED_DIGESTS: ReadonlyMap<string, string> = new Map([
  // single-paxos
  [
    "983d0e995ccf42cc8cd2f705cf0a4bd1df67f0c84a364760e827702a9b55e2d0",
    "bf0a277d0ff45f01efedc818db18c8e44cd6e067548a56044c41a3d15ed3fe08",
  ],
  // multi-paxos
  [
    "8e5a5895efe7e61544ac42dbad38bbc84a2139ab77859cdbc238f4318dc31007",
    "3401cb4f14d383152d64d708b32ee3107481fef1448e82f95973f060a02897ce",
  ],
  // over multi-paxos
  [
    "98d5c0c0ae792299d4afa45a83e9e7faed8b135f3cc984c2cc1abc1b48271a34",
    "e9835abd016419023c92ff431ab3a705caad1a07f72d8e01c4de0c663054d160",
  ],
  // cas-paxos
  [
    "acea1bd8f5f4da256db35a8e336910bbff090f6af2684ba7186bff75f53e2643",
    "0fedf9632ef8a52029683714be6b92f1b58784fd73efcbf44d7b139c1fa946ab",
  ],
  // over cas-paxos
  [
    "c01b12d0dd502be656edfaa0c92f46d6787d5560360da3fa4c297915281e45c8",
    "3f3db5a65e4da1bc2d56a55d1f5f8292de4f5b082a13c2347daf98f425b7dc31",
  ],
  // vertical-paxos
  [
    "dec864c128db4cbd32dfd2220be5319f032b901f6f4dc204f4f9b174a0c6b422",
    "0520c9410af4f8c7f2511f2549507a194e1d693aa361f6c818b205500db8007c",
  ],
  // over vertical-paxos
  [
    "f090331328f148d88abd9cec8994761d01513f2869c10cc493f9223a0bf30a1b",
    "e7fe3274479195c052c1951ecc44a34956d9e9488078d2c4a374be9c595103e2",
  ],
  // chain-replication
  [
    "68c23567506a50a184c869753eb0627a5c7fa43062d29112b63ff09a64cb4379",
    "4967a7c2688ac41cab3db5bc023a3e42d75b03588c5dda1c538085d9585b0548",
  ],
  // two-phase-commit
  [
    "0026b28f062220577df9c5e3ee17431ea533d9f46fa289c6a92771896a30c411",
    "55b3982fafd1a26efb04f1e76e04effa1bb9debce41b023b4403ef53307dd333",
  ],
]);

/** A digest as the tables below have it. */
export const shortDigest = (digest: string): string => digest.slice(0, 16);

/**
 * Models whose digest also covers their neighbours, of which there are more now. They have a new digest, and the files of the
 * release are recognized by the former one.
 */
export const FORMER_DIGESTS: ReadonlyMap<string, readonly string[]> = new Map([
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
export const RESTATED_DIGESTS: ReadonlyMap<string, string> = new Map([
  ["ddd2fbe7c548c24c", "7b7e8635e558cb5d"], // KV_preempted
]);
