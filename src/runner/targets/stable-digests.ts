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
    "3bd1b7ee6e286f77aa992995b93c34a9484f9dbf5af1234285ae682ad9251461",
    "bf0a277d0ff45f01efedc818db18c8e44cd6e067548a56044c41a3d15ed3fe08",
  ],
  // multi-paxos
  [
    "42c207a4577cc4f38677663d8b32f9e3166920e5bae0f3cdef830f776c92fb74",
    "3401cb4f14d383152d64d708b32ee3107481fef1448e82f95973f060a02897ce",
  ],
  // cas-paxos
  [
    "bdf07bdde3ec36353c4b3910e09e1242bbb5e4773973ef54140bc9c979cce6c4",
    "0fedf9632ef8a52029683714be6b92f1b58784fd73efcbf44d7b139c1fa946ab",
  ],
  // vertical-paxos
  [
    "83dab5033d1faa32dd610c624f74e7645464bec33f1e17a72008192a4187a15f",
    "0520c9410af4f8c7f2511f2549507a194e1d693aa361f6c818b205500db8007c",
  ],
  // chain-replication
  [
    "68c23567506a50a184c869753eb0627a5c7fa43062d29112b63ff09a64cb4379",
    "4967a7c2688ac41cab3db5bc023a3e42d75b03588c5dda1c538085d9585b0548",
  ],
  // two-phase-commit
  [
    "f144a70054f1dc7ee44e68f915e6f8919caa94e40d7d41358aa5af236cdae131",
    "55b3982fafd1a26efb04f1e76e04effa1bb9debce41b023b4403ef53307dd333",
  ],
  // paxos
  [
    "b9d2497247b686da4e5441c28d218ff2bbda22544317c3aec4b3be4e4fd49089",
    "4b1611897e5c64d222550dea872810b2588e7c613e7cf21accfba3afe4860040",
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
    "ff9675be84b0b4d7b3dfbad499a66c4a2af0b0b95e953b63423e98f20c96e21f",
    "e9835abd016419023c92ff431ab3a705caad1a07f72d8e01c4de0c663054d160",
  ],
  // over cas-paxos
  [
    "b20dcf8893ff2c56c6e882531fd2e3deedc5e57a39c0ef1813e7b6d6c1ed1af7",
    "3f3db5a65e4da1bc2d56a55d1f5f8292de4f5b082a13c2347daf98f425b7dc31",
  ],
  // over vertical-paxos
  [
    "2c2673e897fc3486359294920e444c09613d4fc0d8a97c2d87faa468a6e01c8b",
    "e7fe3274479195c052c1951ecc44a34956d9e9488078d2c4a374be9c595103e2",
  ],
  // over raft
  [
    "1b4777a7112880e37d552b1dadce2364cdd952ab9535dd35aeb341339c1b887c",
    "5d50203f4ce9c697f821f1f50a9909be2190220e9a368bb822bbb21161864655",
  ],
  // the file with the mutants of single-paxos
  [
    "4d186dcfdbcb4cfe237c6c7b3211e7542074e075770aa024c009a675808b8412",
    "d2d53bcd9c30567df1424a23f3f69ea5887e974e903cd32c331b539073059863",
  ],
  // the file with the mutants of multi-paxos
  [
    "728e30d26c15340103cb152f66afb7d9b289da7fc63b327a62958197e8adb15f",
    "5fc7daabdf9fb18fe33e5aa94f2a3118dd11b19b2aac3491503f83c928206a83",
  ],
  // the file with the mutants of cas-paxos
  [
    "946930f3b8d67a098408321989151902207c6fc12b1a9b3b853e7e6e11407a9d",
    "3d9310bcc177b65eccae8e85a2ebcd9c73cb7b9d9054c96d46497432a0365cea",
  ],
  // the file with the mutants of vertical-paxos
  [
    "0033901538834cb8e810f62107f81aae29d4472b5043135e3e7bb0edf106e69d",
    "fa64f2713725d0333be414d78ace9b95d89f587384c6e4e355fffa2c94b10349",
  ],
]);

/** The SHA-256 of today's code of the whole catalog. While it is this, the mutants keep `MUTANT_DIGESTS`. */
export const KEPT_CATALOG = "20b4e979ec1c4b4a70280b800eccee2f60850e198ea6a304d282afd2eb5c2573";
