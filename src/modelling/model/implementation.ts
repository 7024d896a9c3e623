/**
 * The interface through which a protocol serves a program's clients. Each object is a separate cluster of nodes, with
 * one node next to each client. The protocol's internal steps interleave with all others. Its steps for a client happen
 * when the client pulls, invokes and pushes. The cluster's logs hold only method names; the program defines what the
 * methods do.
 */

import type { MutableRecordType } from "../schema/types/record.ts";
import type { ModelReference } from "./load.ts";
import type { Action, Bound } from "./model.ts";
import type { AdoCacheTree } from "./property.ts";

/** A protocol that programs can run over. */
export interface AdoImplementation {
  readonly name: string;
  readonly bounds: { readonly [bound: string]: Bound };
  /**
   * Creates a cluster for clients 0 to `clients` − 1. It shares no types with other clusters.
   * @throws BoundsError if the bounds are inconsistent, or do not allow that many clients
   */
  // biome-ignore lint/suspicious/noExplicitAny: the state is the protocol's own; programs only pass it on
  cluster(bounds: { readonly [bound: string]: number }, clients: number): Cluster<any>;
}

/**
 * A cluster whose state has the draft `S`. It starts in the initial state of its type. The mutating functions need no
 * guards, because they are called only when the query functions allow it.
 */
export interface Cluster<S> {
  readonly state: MutableRecordType<object, S>;
  /** The steps that are independent of the clients: messages arrive, and nodes act. */
  readonly network: { readonly [action: string]: Action<S> };

  /** A pull begins: the rounds for which the client's node may start an election now. Where there is none, the pull fails. */
  rounds(s: S, client: number): readonly number[];
  /** If no round is available, the bound that would have to be larger to allow one. */
  lacks?(s: S, client: number): string | undefined;
  /** The bound on the number of rounds, and the client that may start a round, if only one may. Only warnings use this. */
  readonly supply?: { readonly bound: string; ownerOf?(round: number): number };
  startElection(s: S, client: number, round: number): void;
  isCandidate(s: S, client: number): boolean;
  /** A pull succeeds: the steps by which a candidate becomes a leader, and whose node that is. */
  readonly elections: { readonly [action: string]: Election<S> };
  /** A pull fails: the node stops being a candidate. */
  loseElection(s: S, client: number): void;

  /** The round that the client's node believes it leads, if any. */
  leadership(s: S, client: number): Leadership | undefined;
  /** A push begins: the leader appends the next method of its round and sends it to the replicas. */
  append(s: S, client: number): void;

  /** The names of the committed methods, in order. Only predicates use this. */
  committed(s: S): readonly string[];
  /** The rounds and method names of the abstract object. Only drawings use this. */
  tree?(s: S): AdoCacheTree;
  /** The client and its node crash and lose their volatile state. The node may continue without a client. */
  crash(s: S, client: number): void;
}

/** The step by which an election is won. */
export interface Election<S> extends Action<S> {
  winner(choice: never): number;
}

/** A leader's local knowledge. */
export interface Leadership {
  readonly round: number;
  /** The names of the methods that the leader holds, those that it adopted first. */
  readonly log: readonly string[];
  /** How many of them it has appended itself. */
  readonly appended: number;
  /** How many it can append at most. */
  readonly most: number;
  /** How many of its appended methods it can know to be committed. */
  readonly committed: number;
  /** The name of the `index`-th method of the round, counted from 1. */
  nameOf(index: number): string;
}

/** The meaning of `over` for a protocol: an implementation and its module, or the reason why there is none. */
export type Over =
  | {
      readonly kind: "implementation";
      readonly implementation: AdoImplementation;
      readonly reference: ModelReference;
    }
  | { readonly kind: "refused"; readonly why: string };
