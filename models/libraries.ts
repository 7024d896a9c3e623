/** Harnesses of published libraries. Each needs its library and its toolchain. */

import type { CatalogEntry } from "../src/index.ts";
import { entry, findingsOf, mutantsOf } from "./entries.ts";
import etcdRaft from "./libraries/etcd-raft/deployed.ts";
import { findings as etcdRaftFindings } from "./libraries/etcd-raft/findings.ts";
import { mutants as etcdRaftMutants } from "./libraries/etcd-raft/mutants.ts";
import { findings as hashicorpRaftFindings } from "./libraries/hashicorp-raft/findings.ts";
import hashicorpRaft from "./libraries/hashicorp-raft/hashicorp-raft.ts";
import { mutants as hashicorpRaftMutants } from "./libraries/hashicorp-raft/mutants.ts";
import liferaft from "./libraries/liferaft/liferaft.ts";
import microraft from "./libraries/microraft/deployed.ts";
import { findings as microraftFindings } from "./libraries/microraft/findings.ts";
import { mutants as microraftMutants } from "./libraries/microraft/mutants.ts";
import multiPaxosWasm from "./libraries/multi-paxos-wasm/multi-paxos-wasm.ts";
import { mutants as multiPaxosWasmMutants } from "./libraries/multi-paxos-wasm/mutants.ts";
import { findings as omnipaxosFindings } from "./libraries/omnipaxos/findings.ts";
import { mutants as omnipaxosMutants } from "./libraries/omnipaxos/mutants.ts";
import omnipaxos from "./libraries/omnipaxos/omnipaxos.ts";
import { findings as pySyncObjFindings } from "./libraries/pysyncobj/findings.ts";
import { mutants as pySyncObjMutants } from "./libraries/pysyncobj/mutants.ts";
import pySyncObj from "./libraries/pysyncobj/pysyncobj.ts";
import { mutants as raftJsMutants } from "./libraries/raft-js/mutants.ts";
import raftJs from "./libraries/raft-js/raft-js.ts";
import raftRs from "./libraries/raft-rs/deployed.ts";
import { findings as raftRsFindings } from "./libraries/raft-rs/findings.ts";

const entries: readonly CatalogEntry[] = [
  entry("protocol", liferaft, "libraries/liferaft/liferaft", []),
  entry("protocol", raftJs, "libraries/raft-js/raft-js", []),
  ...mutantsOf(raftJsMutants, "libraries/raft-js/mutants"),
  entry("protocol", etcdRaft, "libraries/etcd-raft/deployed", []),
  ...findingsOf(etcdRaftFindings, "libraries/etcd-raft/findings"),
  ...mutantsOf(etcdRaftMutants, "libraries/etcd-raft/mutants"),
  entry("protocol", hashicorpRaft, "libraries/hashicorp-raft/hashicorp-raft", []),
  ...findingsOf(hashicorpRaftFindings, "libraries/hashicorp-raft/findings"),
  ...mutantsOf(hashicorpRaftMutants, "libraries/hashicorp-raft/mutants"),
  entry("protocol", microraft, "libraries/microraft/deployed", []),
  ...findingsOf(microraftFindings, "libraries/microraft/findings"),
  ...mutantsOf(microraftMutants, "libraries/microraft/mutants"),
  entry("protocol", multiPaxosWasm, "libraries/multi-paxos-wasm/multi-paxos-wasm", []),
  ...mutantsOf(multiPaxosWasmMutants, "libraries/multi-paxos-wasm/mutants"),
  entry("protocol", pySyncObj, "libraries/pysyncobj/pysyncobj", []),
  ...findingsOf(pySyncObjFindings, "libraries/pysyncobj/findings"),
  ...mutantsOf(pySyncObjMutants, "libraries/pysyncobj/mutants"),
  entry("protocol", raftRs, "libraries/raft-rs/deployed", []),
  ...findingsOf(raftRsFindings, "libraries/raft-rs/findings"),
  entry("protocol", omnipaxos, "libraries/omnipaxos/omnipaxos", []),
  ...findingsOf(omnipaxosFindings, "libraries/omnipaxos/findings"),
  ...mutantsOf(omnipaxosMutants, "libraries/omnipaxos/mutants"),
];

export const libraries = entries.map((entry) => ({ ...entry, needsCompiler: true }));
