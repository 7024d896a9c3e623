/** The rules under which a cluster runs, and the kinds of input that they give its nodes. */

import type { Budgets } from "../../../modelling/schema/types/counters.ts";
import type { InboxType } from "../../../modelling/schema/types/inbox.ts";
import type { InternedType } from "../../../modelling/schema/types/interned.ts";
import type { Observed } from "../../../specifications/refine/observed.ts";
import type { AddressedInput } from "../calls/values.ts";
import type { Json, PointFault } from "../hosts/host.ts";
import type { NetworkKind } from "./network.ts";
import type { ObserverRules } from "./observer-table.ts";
import type { StartupScript } from "./preparation.ts";
import type { ClientRequests } from "./requests.ts";
import type { DeliveryScheduleType } from "./schedule.ts";

/** The environment of the nodes at given bounds. */
export interface ClusterEnvironment extends ObserverRules {
  readonly network: NetworkKind;
  readonly queues: readonly string[];
  /** The budgets above 0, in this order: the timers, `sendFailed`, `request`. */
  readonly budgets: Budgets;
  /** All budgets, including those of 0. */
  readonly allBudgets: Budgets;
  /** Whether sends can fail. If not, a budget named `sendFailed` is an ordinary timer. */
  readonly hasFailingSends: boolean;
  /** What each request may be. */
  readonly requests: readonly (readonly Json[])[];
  readonly isSymmetric: boolean;
  readonly canCrash: boolean;
  /** Those whose budget is above 0. */
  readonly pointFaults: readonly PointFault[];
  /** How often the faults `duplicate` and `resend` can repeat a message. */
  readonly copies: number;
  /** How often a run may depart from the calm schedule of `deviations.ts`; 0 if it need not keep to that. */
  readonly deviations: number;
  /** How many inputs with a budget a run may have in all; 0 for any number. */
  readonly inputs: number;
  /** The inputs with which all runs begin; empty without a prepared start. */
  readonly script: StartupScript;
  /**
   * Whether it matters that a message does not arrive, as on channels, with deviations, and for properties of progress or of the
   * network. Otherwise a message that stays in its inbox also stands for one that is never sent, or is received and ignored.
   */
  readonly isEveryMessageDue: boolean;
  /** Whether a property may object to a request without an answer. Linearizability never does. */
  readonly isEveryRequestSeen: boolean;
  /** Whether a property reads how many inputs or faults there were. Even those that change nothing are then steps. */
  readonly isEveryStepCounted: boolean;
  readonly types: {
    readonly inbox: InboxType<AddressedInput>;
    readonly ado: InternedType<Observed>;
    readonly requests: InternedType<ClientRequests>;
    /** Absent without deviations. */
    readonly schedule?: DeliveryScheduleType;
  };
}

/** Whether deviations, a total of inputs or a script leave out runs that the budgets allow. */
export const hasSearchRestrictions = ({ deviations, inputs, script }: ClusterEnvironment): boolean =>
  deviations > 0 || inputs > 0 || script.length > 0;

/** Two kinds of input without a budget. A crash between calls counts as a restart. Kinds from 0 on are indices of budgets. */
export const [RECEIVE, RESTART] = [-1, -2];

/** The names of the actions, each with its kind of input, from the least kind on. The kinds of the queues lie below {@link RESTART}. */
export function actionInputKinds({
  queues,
  budgets,
}: ClusterEnvironment): (readonly [name: string, kind: number])[] {
  const names = [...queues, "restart", "receive", ...budgets.map(([name]) => name)];
  return names.map((name, i) => [name, RESTART - queues.length + i]);
}
