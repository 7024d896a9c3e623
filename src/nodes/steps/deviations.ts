/**
 * Restricts a cluster to the runs with few *deviations* from the calm schedule. In that schedule, messages and jobs arrive in the
 * order of sending, and other inputs come only when nothing is due. It only forbids steps, so each of its runs is a run of the
 * cluster.
 */

import { type Action, BoundsError } from "../../model/model.ts";
import type { StepLabel } from "../../model/plain.ts";
import { numberIn } from "../calls/calls.ts";
import type { Delivery } from "../calls/values.ts";
import type { Actions, Choice } from "./actions.ts";
import { type Cluster, kindsOf, RECEIVE, type World } from "./cluster.ts";
import type { NodeMove } from "./moves.ts";
import { FREE } from "./preparation.ts";
import type { Pending, Schedule } from "./schedule.ts";
import { type Draft, load } from "./state.ts";

type Scheduled = Draft & { schedule: Schedule };
type Named = { readonly [name: string]: Action<Draft> };

/** @throws BoundsError if the harness has taken the name of a deviation */
export function requireFreeNames(model: string, world: World): void {
  const [taken] = kindsOf(world).find(([name]) => ["delay", "isolate", "heal"].includes(name)) ?? [];
  if (taken !== undefined)
    throw new BoundsError(`${model}: deviations has an action ${taken}: rename the harness's`);
}

export function deviationsRemark(most: number, isSymmetric: boolean): string {
  const first = isSymmetric ? ", and whose first timer fires at n1" : "";
  return `only runs that depart at most ${most === 1 ? "once" : `${most} times`} from delivering in order, with inputs when all is quiet${first}`;
}

export class Deviations {
  readonly init: Action<Draft>;
  readonly actions: Named;
  readonly faults: Named;
  readonly #free: Actions;
  readonly #cluster: () => Cluster;
  readonly #most: number;

  constructor(free: Actions, cluster: () => Cluster, most: number) {
    this.#free = free;
    this.#cluster = cluster;
    this.#most = most;
    const restricted = (actions: Named): Named =>
      Object.fromEntries(
        Object.entries(actions).map(([name, action]) => [name, this.#restrict(name, action)]),
      );
    const { init } = free;
    this.init = {
      ...init,
      body(draft: Scheduled, choice) {
        init.body(draft, choice);
        draft.schedule = {
          ...draft.schedule,
          due: cluster()
            .start()
            .flatMap((move, at) => causedBy(cluster(), at, move)),
        };
      },
    };
    this.actions = { ...restricted(free.actions), ...this.#deviating() };
    this.faults = restricted(free.faults);
  }

  #deviating(): Named {
    const changing = (
      change: (draft: Scheduled, choice: Choice) => Partial<Schedule> | false,
      parameters = {},
    ) => ({
      parameters,
      mayBeAbsent: true,
      body: (draft: Scheduled, choice: Choice): boolean => {
        const changed = load(this.#cluster(), draft).phase === FREE && change(draft, choice);
        if (!changed || (changed.deviations ?? 0) > this.#most) return false;
        draft.schedule = { ...draft.schedule, ...changed };
        return true;
      },
    });
    const oneMore = ({ schedule }: Scheduled) => ({ deviations: schedule.deviations + 1 });
    return {
      delay: changing((draft) => {
        const next = this.#next(draft);
        return next !== undefined && { ...oneMore(draft), due: this.#without(draft.schedule.due, [next]) };
      }),
      isolate: changing(
        (draft, { at }) => draft.schedule.isolated !== at && { ...oneMore(draft), isolated: at },
        { at: this.#free.nodes },
      ),
      heal: changing(
        (draft) => draft.schedule.isolated !== null && this.#next(draft) === undefined && { isolated: null },
      ),
    };
  }

  #restrict(name: string, action: Action<Draft>): Action<Draft> {
    const body = (draft: Scheduled, choice: Choice): boolean => {
      const { schedule } = draft;
      const taken = this.#takenBy(draft, name, choice);
      const deviations = schedule.deviations + this.#priceOf(draft, name, taken);
      if (deviations > this.#most) return false;
      const step = this.#free.stepOf(draft, { action: name, choice } as Pick<StepLabel, "action" | "choice">);
      // Without a move, only a comparison shows what a fault has sent.
      const before = step ? [] : pendingIn(draft);
      if (action.body(draft, choice as never) === false) return false;
      // A copy is held back.
      if (name !== "duplicate") {
        const after = pendingIn(draft);
        const caused = step ? causedBy(this.#cluster(), step.at, step.move) : this.#without(after, before);
        const due = this.#among([...this.#without(schedule.due, taken ? [taken] : []), ...caused], after);
        draft.schedule = { ...schedule, due, deviations };
      }
      return true;
    };
    return { ...action, body };
  }

  /** How many deviations a step is. What is held back can arrive only when nothing is due. */
  #priceOf(draft: Scheduled, name: string, taken: Pending | undefined): number {
    const next = this.#next(draft);
    if (taken === undefined) return next === undefined || name === "restart" ? 0 : 1;
    const isInTurn =
      next === undefined ? !isCutOff(taken, draft.schedule) : this.#keyOf(next) === this.#keyOf(taken);
    return isInTurn ? Number(name === "crash" && next !== undefined) : Infinity;
  }

  /** The message or job that a step is about, if any. */
  #takenBy(draft: Draft, name: string, { at, message, point }: Choice): Pending | undefined {
    const { queues } = this.#cluster().world;
    if (["receive", "duplicate", "lose"].includes(name)) return { at: message.to!, input: message };
    if (queues.includes(name))
      return pendingIn(draft).find(
        (one) => one.at === at && one.input.kind === "job" && one.input.queue === name,
      );
    const within = name === "crash" ? point.within : undefined;
    return within && ["receive", ...queues].includes(within.action)
      ? { at: point.at, input: within.input }
      : undefined;
  }

  /** The first of what is due that can arrive now. */
  #next(draft: Scheduled): Pending | undefined {
    const cluster = load(this.#cluster(), draft);
    const kindOf = (input: Delivery): number =>
      input.kind === "job" ? kindsOf(cluster.world).find(([name]) => name === input.queue)![1] : RECEIVE;
    return draft.schedule.due.find(
      (one) =>
        !isCutOff(one, draft.schedule) &&
        cluster.offers(one.at, kindOf(one.input)).includes(this.#numberOf(one)),
    );
  }

  /** What is due and still waits. A crash forgets jobs, and the network `messages` has one copy that stands for all. */
  #among(due: readonly Pending[], waiting: readonly Pending[]): Pending[] {
    const keepsAll = this.#cluster().world.network === "messages";
    const lost = this.#without(due, waiting).filter(({ input }) => input.kind === "job" || !keepsAll);
    return this.#without(due, lost);
  }

  /** A list without one copy of each of the others. */
  #without(list: readonly Pending[], others: readonly Pending[]): Pending[] {
    const keys = others.map((one) => this.#keyOf(one));
    return list.filter((one) => {
      const i = keys.indexOf(this.#keyOf(one));
      if (i >= 0) keys.splice(i, 1);
      return i < 0;
    });
  }

  #numberOf({ input }: Pending): number {
    return numberIn(this.#cluster().calls.nodes.inputs, input);
  }

  #keyOf(pending: Pending): number {
    return this.#numberOf(pending) * this.#cluster().nodes + pending.at;
  }
}

/** The messages and jobs of a move, in their order. */
function causedBy({ calls }: Cluster, at: number, { parts }: NodeMove): Pending[] {
  const effects = parts.flatMap((part) => part?.call.effects.slice(0, part.effects) ?? []);
  return effects.flatMap((effect) => {
    if (typeof effect !== "number") return effect.kind === "job" ? { at, input: effect } : [];
    const input = calls.nodes.inputs.decode(effect);
    return { at: input.to!, input };
  });
}

function pendingIn({ nodes, network }: Draft): Pending[] {
  return nodes.values().flatMap(({ _host: { open = [] } }, at) => {
    const jobs = open.filter(({ kind }) => kind === "job");
    return [...jobs, ...network.get(at)].map((input) => ({ at, input }));
  });
}

const isCutOff = ({ at, input }: Pending, { isolated }: Schedule): boolean =>
  input.kind === "message" && input.from !== at && [at, input.from].includes(isolated ?? -1);
