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
    "5762614ae09c15af376d1c46714872f9b74400f0fac018294ca3e0b4a2f9ecf7",
    "bf0a277d0ff45f01efedc818db18c8e44cd6e067548a56044c41a3d15ed3fe08",
  ],
  // multi-paxos
  [
    "2c1858a7c215d2134f0982cffe8facb495cc443524534dffe760a7b2f5a21b37",
    "3401cb4f14d383152d64d708b32ee3107481fef1448e82f95973f060a02897ce",
  ],
  // cas-paxos
  [
    "73291e8a9fc5adf7201564eaa2b07cd7f782774abdfa9cdc6d45391788808a2f",
    "0fedf9632ef8a52029683714be6b92f1b58784fd73efcbf44d7b139c1fa946ab",
  ],
  // vertical-paxos
  [
    "47c9c3e662bac205fd71239d6f38a974162092cae2b3467514971a838945ac12",
    "0520c9410af4f8c7f2511f2549507a194e1d693aa361f6c818b205500db8007c",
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
  // raft
  [
    "9788598d0d16461bfa0336b308a62294d403399a5e05350bd8e15e8acbcd42b2",
    "a6a22cc4789ab336c4576dfa7c46b90cbfb8baee34e75d0578d41fbba39bc4b1",
  ],
  // raft-reconfiguration
  [
    "b84fdae48f683d6553e57702c9f4ef64959ddc713ee7e5160fe2f1569e552c7f",
    "712eab3d1a0a2e60c063963623cbd69dbb79b8f496be16e3f44ee83a3e44ce3b",
  ],
  // over multi-paxos
  [
    "f345ac24f2b0de76ec55532aed50c11c7e34004af3311c873eee8fcb367bb32a",
    "e9835abd016419023c92ff431ab3a705caad1a07f72d8e01c4de0c663054d160",
  ],
  // over cas-paxos
  [
    "75b748ab5c096456821bb198674b2f2d569aeb98379b44375c1ecc89f6839b01",
    "3f3db5a65e4da1bc2d56a55d1f5f8292de4f5b082a13c2347daf98f425b7dc31",
  ],
  // over vertical-paxos
  [
    "081684694c2ab3d801d9d8fb270b61928756f6607f08b55ec5a4602842c12693",
    "e7fe3274479195c052c1951ecc44a34956d9e9488078d2c4a374be9c595103e2",
  ],
  // over raft
  [
    "1b4777a7112880e37d552b1dadce2364cdd952ab9535dd35aeb341339c1b887c",
    "5d50203f4ce9c697f821f1f50a9909be2190220e9a368bb822bbb21161864655",
  ],
  // the file with the mutants of single-paxos
  [
    "5a5d05886241dc53350f450c34a7e9fedfeb93798def0ebd1787b91d30d17d65",
    "d2d53bcd9c30567df1424a23f3f69ea5887e974e903cd32c331b539073059863",
  ],
  // the file with the mutants of multi-paxos
  [
    "1c68f297f13d6004e7c1807e2a701defb07c81dca51146398338ad16ecbbc42c",
    "5fc7daabdf9fb18fe33e5aa94f2a3118dd11b19b2aac3491503f83c928206a83",
  ],
  // the file with the mutants of cas-paxos
  [
    "1700f1365572f6133ab4945ab3275300fff2cf07a62a862efc29bd901799728c",
    "3d9310bcc177b65eccae8e85a2ebcd9c73cb7b9d9054c96d46497432a0365cea",
  ],
  // the file with the mutants of vertical-paxos
  [
    "ba43267fd3a1faf8c7cc5463d699924cf85c7e965a50f8e1c86dd557a9208c21",
    "fa64f2713725d0333be414d78ace9b95d89f587384c6e4e355fffa2c94b10349",
  ],
]);

/** The SHA-256 of today's code of the whole catalog. While it is this, the mutants keep `MUTANT_DIGESTS`. */
export const KEPT_CATALOG = "f36e047f5b35067510248c5d6517510f6aa053eff05623f2c6164405a1e5d227";
