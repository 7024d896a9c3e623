/**
 * The contract of a host, which runs the code of a black-box node. A node is a function of its inputs so far, so a host needs no more
 * than a way to replay them. These types are also the JSON that a harness in another process reads and writes.
 *
 * `javascript` and `wasm` each implement the contract. `process` speaks it with any program, and `go`, `java`, `python` and `rust`
 * make such programs. `conformance.ts` has the tests that a host must pass.
 */

import type { Method as Json } from "../../../specifications/ado/ado-r.ts";
import type { Observation } from "../../../specifications/refine/observation.ts";

export type { Json };

/** Runs the nodes of a harness. */
export interface Host {
  /**
   * Starts a new node with the first input, gives it the others in order, and tells what the last one did. The same inputs
   * must always give the same outcome. Any thread may call this.
   * @throws HostError if the harness cannot run or breaks the protocol; a failure of the node is an outcome
   */
  run(inputs: readonly Input[]): Outcome;
  /**
   * Builds the code and starts what `run` needs, unless that has been done. It may take minutes.
   * @throws HostError naming the toolchain or package that is missing
   */
  prepare?(): Prepared;
  /**
   * The node's state after these inputs, as lines of `path = value`. Messages name fields with it, and no verdict depends on it.
   * @param part what its dump covers, or also what the dump leaves out, as far as the host can see that
   */
  describe?(inputs: readonly Input[], part?: "dump" | "node"): string | undefined;
  /** Has the next call run in a new process, which shows what depends on the process or on its earlier nodes. */
  endProcess?(): void;
  /** Whether the call that has just failed succeeds in a process that has never started another node. */
  succeedsAlone?(inputs: readonly Input[]): boolean;
  /** What the harness omits from its dumps, as far as it has said so. The verdict lists it. */
  readonly omissions?: readonly string[];
  /** Whether the host leaves a node no source of chance, such as the order of a hash map. Calls are then repeated less often. */
  readonly isDeterministic?: boolean;
}

/** What a host reports about the code that it has built. */
export interface Prepared {
  /** A digest of the code, for checkpoints and certificates. It does not depend on folders. */
  readonly digest: string;
  /** The source files, for `--watch`. */
  readonly files: readonly string[];
  /** What "holds" rests on besides the search, each as a clause: "the harness's dump shows the whole state of a node". */
  readonly assumptions: readonly string[];
}

/** Nodes are numbered from 0, and requests from 1. */
export type Input =
  | {
      /** The first input of a node, and the first after each crash. */
      readonly kind: "start";
      readonly node: number;
      readonly nodes: number;
      /** What it has stored; empty at first. */
      readonly stored: Stored;
      /** The model's `settings` at the bounds of the run. */
      readonly settings: { readonly [name: string]: Json };
      /** The faults whose points the node must report; absent if there are none. */
      readonly points?: readonly PointFault[];
    }
  | (LaterInput & {
      /** What happens at one of the points that the node reports for the same input without a fault. */
      readonly fault?: { readonly kind: PointFault; readonly point: string };
    });

type LaterInput =
  | { readonly kind: "message"; readonly from: number; readonly message: Json }
  | { readonly kind: "timer"; readonly name: string }
  | { readonly kind: "request"; readonly id: number; readonly request: Json }
  /** The oldest job that the node has put into this queue is due. */
  | { readonly kind: "job"; readonly queue: string; readonly job: Json }
  /** The latest message to `peer` that can fail is reported as failed. It may arrive all the same. */
  | { readonly kind: "sendFailed"; readonly peer: number; readonly message: Json };

/**
 * The faults that happen at a *point*, a place within a call that the harness has marked. `pause` holds a thread there until the node
 * gets a job of the queue {@link RESUME_JOB_QUEUE_NAME}. `fail` makes a write return an error.
 */
export const MARKED_POINT_FAULT_KINDS = ["pause", "fail"] as const;
export type PointFault = (typeof MARKED_POINT_FAULT_KINDS)[number];
export const RESUME_JOB_QUEUE_NAME = "resume";

/** The names of the points that an input has passed, by fault. No name occurs twice in a list. */
export type Points = { readonly [fault in PointFault]?: readonly string[] };

/** The durable values of a node, by key. */
export type Stored = { readonly [key: string]: Json };

/** What a node does to the world. A crash can come between any two effects. */
export type Effect =
  /** Traces show `text` in place of the message, if there is one. */
  | {
      readonly kind: "send";
      readonly to: number;
      readonly message: Json;
      readonly text?: string;
      /** Whether the node may get the input `sendFailed` for it. */
      readonly canFail?: boolean;
    }
  /** The node gets the job back later, in order within its queue, unless it crashes before. */
  | { readonly kind: "job"; readonly queue: string; readonly job: Json; readonly text?: string }
  /** Writes all these keys at once, and then syncs unless it is `unsynced`. `null` deletes a key. */
  | { readonly kind: "store"; readonly values: Stored; readonly unsynced?: boolean }
  /** Makes all writes so far durable. Until then, a crash loses any number of the latest ones. */
  | { readonly kind: "sync" }
  | { readonly kind: "answer"; readonly id: number; readonly result: Json };

/** What a node did with its last input, or how it failed. */
export type Outcome =
  | {
      /** The effects of the last input, in order. */
      readonly effects: readonly Effect[];
      /** The node after the last input. */
      readonly observed: Observation;
      /**
       * Its whole state, or a cryptographic digest of that: nodes with equal dumps must behave alike from then on. Without
       * a dump, a node is known by its inputs so far, which is exact but makes many more states.
       */
      readonly dump?: string;
      /** What the JSON of these effects and this observation lacks, such as private fields. The verdict names it. */
      readonly lost?: readonly string[];
      readonly timers?: FiredAndSetTimerNames;
      readonly points?: Points;
    }
  /** The node threw, trapped, panicked, exited or did not return: what happened and where, in one line. */
  | { readonly failure: string };

/** What the last input did with the library's own timers. A search is vacuous if a name that it fires matches none that it sets. */
export interface FiredAndSetTimerNames {
  /** Names such as `run`, `Server.run` or `run:57`. */
  readonly fired: readonly string[];
  /** Each has one or more places, as in `raft.timeout:34 in raft.Server.run:57`. */
  readonly set: readonly string[];
}

export { HostError } from "../../../base/toolchain/host-error.ts";
