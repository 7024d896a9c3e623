/** The state of a system of black-box nodes, and how a cluster reads and writes its draft. */

import { showOwner } from "../../ado/ado-r.ts";
import type { Observed } from "../../refine/observed.ts";
import { array, flag, node } from "../../schema/schema.ts";
import type { Cells } from "../../schema/types/array.ts";
import { counters } from "../../schema/types/counters.ts";
import { RangeType } from "../../schema/types/values.ts";
import type { Nodes } from "../calls/calls.ts";
import type { Delivery, Local } from "../calls/values.ts";
import { ADO, type Cluster, type ClusterRules, LOCALS, REQUESTS } from "./cluster.ts";
import { FREE } from "./preparation.ts";
import type { Requests } from "./requests.ts";
import type { Schedule } from "./schedule.ts";

export interface Draft {
  readonly nodes: Cells<Local>;
  /** The messages on their way to each node. */
  readonly network: Cells<readonly Delivery[]>;
  requests: Requests;
  ado: Observed;
  /** How often each timer has fired, and how many requests were made. */
  readonly used: { [name: string]: number };
  /** Whether the run has left its prepared start; absent without one. */
  prepared?: boolean;
  /** Absent without deviations. */
  schedule?: Schedule;
}

/** Inboxes print with the names of their nodes, but are no part of them: a node does not act by being sent a message. */
class Receivers extends RangeType {
  override print(node: number): string {
    return showOwner(node);
  }
}

export function fieldsOf({ count, locals }: Nodes, { types, allBudgets, script }: ClusterRules) {
  return {
    nodes: array(node(count), locals),
    network: array(new Receivers(0, count - 1), types.inbox),
    requests: types.requests,
    ado: types.ado,
    used: counters(allBudgets),
    ...(script.length > 0 && { prepared: flag() }),
    ...(types.schedule && { schedule: types.schedule }),
  };
}

/** Puts the state of a draft into a cluster.  @returns the cluster */
export function load(cluster: Cluster, draft: Draft): Cluster {
  const { state, world, calls } = cluster;
  state[ADO] = world.types.ado.numberOf(draft.ado);
  state[REQUESTS] = world.types.requests.numberOf(draft.requests);
  for (let at = 0; at < cluster.nodes; at++) {
    state[LOCALS + at] = calls.nodes.locals.numberOf(draft.nodes.get(at));
    state[cluster.inboxes + at] = world.types.inbox.numberOf(draft.network.get(at));
  }
  for (const [i, [name]] of world.budgets.entries()) state[cluster.used + i] = draft.used[name]!;
  if (world.types.schedule) state[cluster.schedule] = world.types.schedule.numberOf(draft.schedule!);
  cluster.enter(world.script.length === 0 || draft.prepared!);
  return cluster;
}

export function store(
  { state, world, calls, nodes, inboxes, used, schedule, phase }: Cluster,
  draft: Draft,
): void {
  if (world.script.length > 0 && phase === FREE) draft.prepared = true;
  draft.ado = world.types.ado.decode(state[ADO]!);
  draft.requests = world.types.requests.decode(state[REQUESTS]!);
  for (let at = 0; at < nodes; at++) {
    draft.nodes.set(at, calls.nodes.locals.decode(state[LOCALS + at]!));
    draft.network.set(at, world.types.inbox.decode(state[inboxes + at]!));
  }
  for (const [i, [name]] of world.budgets.entries()) draft.used[name] = state[used + i]!;
  if (world.types.schedule) draft.schedule = world.types.schedule.decode(state[schedule]!);
}
