/**
 * The protocol between the machines of a distributed search. A coordinator leads all partitions through each level:
 *
 *     advance   →  each partition expands its states, and sends successors to their owners  →  expanded
 *     settle    →  this order arrives after all of those; each partition looks them up      →  settled
 *     save      →  now and then, each partition writes a checkpoint                         →  saved
 *
 * The initial states take the place of the first `advance`. After `stop`, the partitions keep their states and answer
 * `retrace`.
 */

import type { AccessPatterns } from "../../modelling/schema/drafts/replaced-parts.ts";
import type { Exploration, Progress, SearchEndReason } from "../explore/explore.ts";

export type CoordinatorCommand =
  | { readonly kind: "advance"; readonly stateMask: Int32Array }
  | { readonly kind: "settle" }
  | { readonly kind: "save" }
  | { readonly kind: "stop"; readonly ending: SearchEndReason }
  | { readonly kind: "retrace"; readonly depth: number; readonly targets: readonly Int32Array[] };

export interface StateBatchMessage {
  readonly kind: "piece";
  readonly piece: Int32Array;
}

/** A partition at the end of a level. */
export interface LevelFinishedReport {
  readonly kind: "settled";
  readonly depth: number;
  readonly states: number;
  readonly hasNewStates: boolean;
  readonly isViolated: boolean;
  /** The bits that properties of states have read. */
  readonly stateMask: Int32Array;
  /** Pieces sent less pieces received: over all partitions, this must add up to 0. */
  readonly balance: number;
}

/** What a partition has found. */
export type PartitionFindings = Omit<Exploration, "memory" | "snapshot" | "groups" | "order">;

export interface PartitionEndReport {
  readonly kind: "ended";
  /** Missing if the search must restart with these `accessPatterns`. */
  readonly outcome: PartitionFindings | undefined;
  readonly accessPatterns: AccessPatterns;
}

export type PartitionReport =
  | { readonly kind: "progress"; readonly progress: Progress }
  | { readonly kind: "expanded" }
  | LevelFinishedReport
  | { readonly kind: "saved" }
  | PartitionEndReport
  /** The least predecessor of each target, by the target's position. */
  | { readonly kind: "retraced"; readonly predecessors: readonly (readonly [number, Int32Array])[] }
  | { readonly kind: "failed"; readonly why: string };

export interface ReceivedPartitionReport {
  readonly from: number;
  readonly report: PartitionReport;
}

/** A partition's end of the network. Each machine has one inbox, which keeps the order in which messages arrive. */
export interface PartitionLink {
  /** Resolves when the piece is in the inbox of partition `to`, and that inbox has room for more. */
  send(to: number, piece: StateBatchMessage): Promise<void>;
  report(report: PartitionReport): Promise<void>;
  receive(): Promise<CoordinatorCommand | StateBatchMessage>;
}

/** The coordinator's end. */
export interface CoordinatorLink {
  /** Puts an order into all inboxes at the same moment, so that no piece that it causes can overtake it. */
  order(order: CoordinatorCommand): Promise<void>;
  receive(): Promise<ReceivedPartitionReport>;
}
