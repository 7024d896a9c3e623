/** The state of a system of black-box nodes, and how a cluster reads and writes its draft. */

import { array, flag, node } from "../../../modelling/schema/schema.ts";
import type { Cells } from "../../../modelling/schema/types/array.ts";
import { budgetCountersType } from "../../../modelling/schema/types/counters.ts";
import { RangeType } from "../../../modelling/schema/types/values.ts";
import { roundOwnerText } from "../../../specifications/ado/ado-r.ts";
import type { Observed } from "../../../specifications/refine/observed.ts";
import type { NodeHostingSetup } from "../calls/node-calls.ts";
import type { AddressedInput, LocalState } from "../calls/values.ts";
import { ADO, type Cluster, LOCALS, REQUESTS } from "./cluster.ts";
import type { ClusterEnvironment } from "./cluster-rules.ts";
import { PHASE_AFTER_STARTUP_SCRIPT } from "./preparation.ts";
import type { ClientRequests } from "./requests.ts";
import type { DeliverySchedule } from "./schedule.ts";

export interface ClusterDraft {
  readonly nodes: Cells<LocalState>;
  /** The messages on their way to each node. */
  readonly network: Cells<readonly AddressedInput[]>;
  requests: ClientRequests;
  ado: Observed;
  /** How often each timer has fired, and how many requests were made. */
  readonly used: { [name: string]: number };
  /** Whether the run has left its prepared start; absent without one. */
  prepared?: boolean;
  /** Absent without deviations. */
  schedule?: DeliverySchedule;
}

/** The index of the inboxes. It prints as a node but is no node type, because a node does not act when it is sent a message. */
class Receivers extends RangeType {
  override print(node: number): string {
    return roundOwnerText(node);
  }
}

export function clusterStateFieldTypes(
  { count, locals }: NodeHostingSetup,
  { types, allBudgets, script }: ClusterEnvironment,
) {
  return {
    nodes: array(node(count), locals),
    network: array(new Receivers(0, count - 1), types.inbox),
    requests: types.requests,
    ado: types.ado,
    used: budgetCountersType(allBudgets),
    ...(script.length > 0 && { prepared: flag() }),
    ...(types.schedule && { schedule: types.schedule }),
  };
}

/** Puts the state of a draft into a cluster.  @returns the cluster */
export function loadDraftIntoCluster(cluster: Cluster, draft: ClusterDraft): Cluster {
  const { state, rules, calls } = cluster;
  state[ADO] = rules.types.ado.numberOf(draft.ado);
  state[REQUESTS] = rules.types.requests.numberOf(draft.requests);
  for (let at = 0; at < cluster.nodes; at++) {
    state[LOCALS + at] = calls.nodes.locals.numberOf(draft.nodes.get(at));
    state[cluster.inboxes + at] = rules.types.inbox.numberOf(draft.network.get(at));
  }
  for (const [i, [name]] of rules.budgets.entries()) state[cluster.used + i] = draft.used[name]!;
  if (rules.types.schedule) state[cluster.schedule] = rules.types.schedule.numberOf(draft.schedule!);
  cluster.enter(rules.script.length === 0 || draft.prepared!);
  return cluster;
}

export function storeClusterInDraft(
  { state, rules, calls, nodes, inboxes, used, schedule, phase }: Cluster,
  draft: ClusterDraft,
): void {
  if (rules.script.length > 0 && phase === PHASE_AFTER_STARTUP_SCRIPT) draft.prepared = true;
  draft.ado = rules.types.ado.decode(state[ADO]!);
  draft.requests = rules.types.requests.decode(state[REQUESTS]!);
  for (let at = 0; at < nodes; at++) {
    draft.nodes.set(at, calls.nodes.locals.decode(state[LOCALS + at]!));
    draft.network.set(at, rules.types.inbox.decode(state[inboxes + at]!));
  }
  for (const [i, [name]] of rules.budgets.entries()) draft.used[name] = state[used + i]!;
  if (rules.types.schedule) draft.schedule = rules.types.schedule.decode(state[schedule]!);
}
