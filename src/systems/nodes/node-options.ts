/** What a harness tells `nodeModel` about its nodes. */

import type { Bound, Vocabulary } from "../../modelling/model/model.ts";
import type { Property } from "../../modelling/model/property.ts";
import type { SequentialObject } from "../../specifications/history/operations/sequential-object.ts";
import type { Observation } from "../../specifications/refine/observation.ts";
import type { Host, Json } from "./hosts/host.ts";
import type { StartupScript } from "./steps/preparation.ts";
import type { Request } from "./steps/requests.ts";

type Bounds = { readonly [name: string]: number };

/**
 * How often an input can come in a run, at all nodes together: the default, or the defaults for searches and random runs.
 * `"off"` is 0, and keeps the bound out of reports until a run raises it. `min` is the least value that the harness works with.
 */
export type Budget =
  number | "off" | { readonly default: number; readonly simulated?: number; readonly min?: number };

/** A value, or a function that gives it for the bounds of a run. */
export type ByBounds<T> = T | ((bounds: Bounds) => T);

/** What the property `recovers` must know. Its timers fire in its test even if their bounds are 0. */
export interface Recovery {
  /** The timers of a node that hears no leader. */
  readonly elects: string | readonly string[];
  /** The timers of a leader. */
  readonly keepsAlive: string | readonly string[];
  /** A request that a leader appends to its log; the first of `requests(id)` unless given. */
  readonly request?: (id: number) => Json;
  /**
   * Demands that a change of members ends: `true` if leaders leave a joint configuration by themselves, or else the timers by which
   * an operator has them do it.
   */
  readonly leavesJoint?: boolean | string | readonly string[];
}

/** The options of `nodeModel`. */
export interface NodeOptions<Observed extends Observation = Observation> {
  readonly name: string;
  /** What it checks, in one line. */
  readonly about: string;
  /** The claim that a successful check supports. */
  readonly theorem?: string;
  /** Set this if a check is expected to find a counterexample. */
  readonly expected?: "violated";
  /** What runs a node. Give a function if the code is compiled for the bounds. */
  readonly host: Host | ((bounds: Bounds) => Host);
  /** The default of the bound `nodes`; 3 unless given. With `{ default: 3, min: 2 }`, no run has fewer than two nodes. */
  readonly nodes?: Budget;
  /** The timers by name. Each becomes an action and a bound. */
  readonly timers?: { readonly [name: string]: Budget };
  /** The queues to which nodes hand jobs, such as `disk`. Each becomes an action. */
  readonly queues?: ByBounds<readonly string[]>;
  /** The default of the bound `sendFailed`: how often a node is told that a send has failed. */
  readonly sendFailed?: Budget;
  /** Adds the property `recovers`. */
  readonly recovery?: ByBounds<Recovery | undefined>;
  /** The default of the bound `request`. Without it, no client makes a request. */
  readonly request?: Budget;
  /** What the client of request `id` may ask; by default the text `r1`, `r2` and so on. */
  readonly requests?: (id: number, bounds: Bounds) => readonly Json[];
  /**
   * The object that the nodes implement, or the name of a ready-made one, such as `register`, `kv` or `queue`. Requests are then
   * `[method, ...arguments]`, and answers must be linearizable.
   */
  // biome-ignore lint/suspicious/noExplicitAny: only the object looks into its states
  readonly object?: SequentialObject<any> | string;
  /** `bags` reorder and delay messages (the default), `messages` also repeat them without limit, and `channels` keep their order. */
  readonly network?: "bags" | "messages" | "channels";
  /** The default budgets of the faults; 0 unless given. */
  readonly faults?: {
    /** A node stops, even within a call, and starts again from what it has stored. It may lose unsynced writes. */
    readonly crash?: number;
    /** A message in `bags` or `channels` is copied. */
    readonly duplicate?: number;
    /** A message in `bags` or `channels` is lost. In `bags`, only liveness can tell that from a delay. */
    readonly lose?: number;
    /** An earlier request arrives again, at any node. */
    readonly resend?: number;
    /** A thread is held at a point that the harness has marked, while its node gets other inputs. */
    readonly pause?: number;
    /** A write that the harness has marked returns an error. */
    readonly fail?: number;
  };
  /** Further bounds, for `host` and `settings`. */
  readonly bounds?: { readonly [name: string]: Bound };
  /** Values that each node gets when it starts. */
  readonly settings?: (bounds: Bounds) => { readonly [name: string]: Json };
  /** The inputs with which `--bound prepared=1` begins all runs, as in `[["election", 0]]`; by default the first timer at the first node. */
  readonly script?: StartupScript;
  /** Declares that the nodes differ only in their numbers. The first timer of a run then fires at the first node. */
  readonly symmetric?: ByBounds<boolean>;
  /** How many of so many voters must hold a committed entry; a majority unless given. */
  readonly quorum?: (nodes: number) => number;
  /** Whether a new leader has the entries that it adopts accepted anew, as in Paxos, and so may commit them without one of its own. */
  readonly reaccepts?: boolean;
  /** Built-in properties that do not apply, such as `refines-ado` for nodes that keep no log. */
  readonly without?: readonly (typeof BUILT_IN_PROPERTIES)[number][];
  /** Properties besides those that every such model has. */
  readonly properties?: (
    words: Vocabulary<NodeState<Observed>>,
    bounds: Bounds,
  ) => { readonly [name: string]: Property<NodeState<Observed>> };
}

export const BUILT_IN_PROPERTIES = [
  "no-trap",
  "term-grows",
  "one-leader",
  "agreement",
  "committed-on-quorum",
  "log-match",
  "refines-ado",
  "commit-grows",
  "linearizable",
  "answered",
  "recovers",
] as const;

/** What properties can read. */
export interface NodeState<Observed extends Observation = Observation> {
  /** The observation of each node. That of a node that is down or has failed is empty. */
  readonly nodes: { get(node: number): Observed; values(): readonly Observed[] };
  /** The requests so far; the one with id 1 comes first. */
  readonly requests: readonly Request[];
}
