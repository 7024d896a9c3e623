/**
 * Models of the catalog whose code was rewritten since the first release, and whose states, steps and properties are as they
 * were. They keep their digests, so that the checkpoints and certificates of users stand.
 *
 * An edit gives a model a digest that is not listed here, and `released-catalog.slow.test.ts` fails. List the new one only if the edit
 * changes no search.
 */

/** Maps the digest of today's code to the digest that the model keeps. */
export const STABLE_DIGESTS: ReadonlyMap<string, string> = new Map([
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
