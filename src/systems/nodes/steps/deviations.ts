/**
 * Restricts a cluster to the runs with few *deviations* from the calm schedule. In that schedule, messages and jobs arrive in the
 * order of sending, and other inputs come only when nothing is due. It only forbids steps, so each of its runs is a run of the
 * cluster.
 */

import { verdictRemarkText } from "../../../base/explanations/remarks.ts";
import { getOrCreate } from "../../../base/get-or-create.ts";
import { BoundsError } from "../../../modelling/model/model.ts";
import { internValue } from "../calls/node-calls.ts";
import type { PendingInput } from "../calls/open-inputs.ts";
import { RESUME_JOB_QUEUE_NAME } from "../hosts/host.ts";
import type { Cluster, ConsumedInput, NetworkFault } from "./cluster.ts";
import { actionInputKinds, type ClusterEnvironment, RECEIVE, RESTART } from "./cluster-rules.ts";
import { MemoTable } from "./memo-table.ts";
import type { NodeMove } from "./node-moves.ts";
import { PHASE_AFTER_STARTUP_SCRIPT } from "./preparation.ts";
import type { DeliverySchedule, DeliveryScheduleType } from "./schedule.ts";

/** The actions that only change the schedule. */
export const SCHEDULE_DEVIATION_ACTIONS: readonly string[] = ["delay", "isolate", "heal"];

/** @throws BoundsError if the harness has taken the name of a deviation */
export function refuseDeviationNameClash(model: string, rules: ClusterEnvironment): void {
  const [taken] = actionInputKinds(rules).find(([name]) => SCHEDULE_DEVIATION_ACTIONS.includes(name)) ?? [];
  if (taken !== undefined)
    throw new BoundsError(`${model}: deviations has an action ${taken}: rename the harness's`);
}

export function scheduleDeviationsRemark(
  { deviations, canCrash, queues }: ClusterEnvironment,
  isSymmetric: boolean,
): string {
  const times = deviations === 1 ? "once" : `${deviations} times`;
  return verdictRemarkText("deviations", { times, hasJobs: queues.length > 0, canCrash, isSymmetric });
}

/** What a step adds to what is due, and what becomes of the jobs there. */
interface Change {
  readonly caused: readonly number[];
  /** The node that moves, and the jobs that it has afterwards. A crash forgets the others. */
  readonly jobs?: { readonly at: number; readonly open: readonly number[] };
}

/** Stands for a message or a job where there is none. No message has this number. */
const NOTHING = 0;
const NO_CHANGE = 0;

/** Its steps change the state of the cluster, and return false if the schedule forbids them. {@link enter} comes first. */
export class DeviationBoundedScheduler {
  readonly #cluster: Cluster;
  readonly #type: DeliveryScheduleType;
  readonly #schedules = new Map<number, DeliverySchedule<number>>();
  readonly #changes: Change[] = [{ caused: [] }];
  readonly #changeNumbers = new Map([[JSON.stringify(this.#changes[NO_CHANGE]), NO_CHANGE]]);
  readonly #ofMoves = new Map<NodeMove, number>();
  /** A job with its node, as it stands in a schedule. */
  readonly #placed = new MemoTable((at, job) => {
    const { inputs } = this.#cluster.calls.nodes;
    return internValue(inputs, { ...inputs.decode(job), to: at });
  });
  readonly #after = new MemoTable((schedule, change, step) =>
    this.#scheduleAfter(schedule, this.#changes[change]!, step >>> 1, step & 1),
  );
  readonly #isolating = new MemoTable((schedule, at) => {
    const before = this.#decode(schedule);
    return this.#type.numberOfNumbered({ ...before, isolated: at, deviations: before.deviations + 1 });
  });
  readonly #delaying = new MemoTable((schedule, delayed) => {
    const before = this.#without(this.#decode(schedule), delayed);
    return this.#type.numberOfNumbered({
      ...before,
      blocking: this.#isInLine(delayed) ? this.#inOrder([...before.blocking, delayed]) : before.blocking,
      deviations: before.deviations + 1,
    });
  });
  readonly #copying = new MemoTable((schedule, copy) => {
    const before = this.#decode(schedule);
    const list = before.blocking.includes(copy) ? "blocking" : "copies";
    return this.#type.numberOfNumbered({ ...before, [list]: this.#inOrder([...before[list], copy]) });
  });
  #schedule!: DeliverySchedule<number>;
  /** The first of what is due that can arrive now. */
  #next = NOTHING;

  constructor(cluster: Cluster, type: DeliveryScheduleType) {
    this.#cluster = cluster;
    this.#type = type;
  }

  /** Reads the schedule of a state that has been loaded. */
  enter(): void {
    const { state, schedule } = this.#cluster;
    this.#schedule = this.#decode(state[schedule]!);
    const { due, blocking } = this.#schedule;
    this.#next =
      due.find((one) => !blocking.includes(one) && !this.#isCutOff(one) && this.#isOffered(one)) ?? NOTHING;
  }

  /** Makes due what the nodes send as they start. */
  start(moves: readonly NodeMove[]): void {
    for (const [at, move] of moves.entries()) this.#change(this.#changeOf(at, move), NOTHING, 0);
  }

  /** Whether a node may get an offered input, and perhaps crash. */
  allows(at: number, kind: number, input: number, isCrash: boolean): boolean {
    return this.#canPay(this.#priceOf(this.#takenBy(at, kind, input), isCrash, kind === RESTART));
  }

  give(at: number, given: ConsumedInput): boolean {
    const { kind, input, move } = given;
    const taken = this.#takenBy(at, kind, input);
    const price = this.#priceOf(taken, move.parts.includes(undefined), kind === RESTART);
    if (!this.#canPay(price)) return false;
    this.#cluster.give(at, given);
    return this.#change(this.#changeOf(at, move), taken, price);
  }

  disturb(fault: NetworkFault, at: number, message: number): boolean {
    const { state, inboxes, schedule } = this.#cluster;
    const price = this.#priceOf(fault === "resend" ? NOTHING : message, false, false);
    if (!this.#canPay(price)) return false;
    const before = state[inboxes + at];
    this.#cluster.disturb(fault, at, message);
    // A copy is held back.
    if (fault === "duplicate" && this.#isInLine(message))
      state[schedule] = this.#copying.at(state[schedule]!, message);
    if (fault !== "resend") return fault === "duplicate" || this.#change(NO_CHANGE, message, price);
    const caused = state[inboxes + at] === before ? [] : [message];
    return this.#change(this.#numberOf({ caused }), NOTHING, price);
  }

  delay(): boolean {
    if (!this.#mayDeviate || this.#next === NOTHING) return false;
    const { state, schedule } = this.#cluster;
    state[schedule] = this.#delaying.at(state[schedule]!, this.#next);
    return true;
  }

  isolate(at: number): boolean {
    if (!this.#mayDeviate || this.#schedule.isolated === at) return false;
    const { state, schedule } = this.#cluster;
    state[schedule] = this.#isolating.at(state[schedule]!, at);
    return true;
  }

  heal(): boolean {
    if (this.#schedule.isolated === null || this.#next !== NOTHING) return false;
    const { state, schedule } = this.#cluster;
    state[schedule] = this.#type.numberOfNumbered({ ...this.#schedule, isolated: null });
    return true;
  }

  get #mayDeviate(): boolean {
    return this.#cluster.phase === PHASE_AFTER_STARTUP_SCRIPT && this.#canPay(1);
  }

  #canPay(price: number): boolean {
    return this.#schedule.deviations + price <= this.#cluster.rules.deviations;
  }

  /** How many deviations a step is. What is held back can arrive only when nothing is due. */
  #priceOf(taken: number, isCrash: boolean, isRestart: boolean): number {
    if (this.#next === NOTHING) return taken !== NOTHING && this.#isCutOff(taken) ? Infinity : 0;
    if (taken === NOTHING) return Number(isCrash || !isRestart);
    return taken === this.#next ? Number(isCrash) : Infinity;
  }

  /** The message or job that an input is, if any. */
  #takenBy(at: number, kind: number, input: number): number {
    if (kind === RECEIVE) return input;
    return kind < RESTART ? this.#placed.at(at, input) : NOTHING;
  }

  #isOffered(pending: number): boolean {
    const cluster = this.#cluster;
    const input = cluster.calls.nodes.inputs.decode(pending);
    if (input.kind !== "job") return cluster.offers(input.to!, RECEIVE).includes(pending);
    const { queues } = cluster.rules;
    const offers = cluster.offers(input.to!, RESTART - queues.length + queues.indexOf(input.queue));
    return offers.some((job) => this.#placed.at(input.to!, job) === pending);
  }

  /** Whether nothing can overtake it in its channel or queue. */
  #isInLine(pending: number): boolean {
    const { calls, rules } = this.#cluster;
    return rules.network === "channels" || calls.nodes.inputs.decode(pending).kind === "job";
  }

  /** By their texts, since their numbers depend on which worker came first. */
  #inOrder(pending: readonly number[]): number[] {
    const { dictionary } = this.#cluster.calls.nodes.inputs;
    return pending.toSorted((a, b) => (dictionary.textOf(a) < dictionary.textOf(b) ? -1 : 1));
  }

  #isCutOff(pending: number): boolean {
    const input = this.#cluster.calls.nodes.inputs.decode(pending);
    const { isolated } = this.#schedule;
    return (
      input.kind === "message" &&
      input.from !== input.to &&
      (input.to === isolated || input.from === isolated)
    );
  }

  #change(change: number, taken: number, price: number): true {
    const { state, schedule } = this.#cluster;
    state[schedule] = this.#after.at(state[schedule]!, change, 2 * taken + price);
    return true;
  }

  /** A schedule without the first message or job of this number. */
  #without(before: DeliverySchedule<number>, taken: number): DeliverySchedule<number> {
    const { due, blocking, copies } = before;
    if (blocking.includes(taken)) return { ...before, blocking: without(blocking, [taken]) };
    const own = copies.filter((one) => one === taken);
    return {
      ...before,
      due: without(due, [taken]),
      blocking: this.#inOrder([...blocking, ...own]),
      copies: without(copies, own),
    };
  }

  #scheduleAfter(schedule: number, { caused, jobs }: Change, taken: number, price: number): number {
    const { inputs } = this.#cluster.calls.nodes;
    const before = this.#without(this.#decode(schedule), taken);
    const { blocking } = before;
    const due = [...before.due, ...caused];
    const isOwnJob = (one: number): boolean =>
      inputs.decode(one).kind === "job" && inputs.decode(one).to === jobs?.at;
    const forgotten = without([...blocking, ...due].filter(isOwnJob), jobs?.open ?? []);
    return this.#type.numberOfNumbered({
      ...before,
      due: without(due, without(forgotten, blocking)),
      blocking: without(blocking, forgotten),
      deviations: before.deviations + price,
    });
  }

  #changeOf(at: number, move: NodeMove): number {
    return getOrCreate(this.#ofMoves, move, () => {
      const { inputs, locals } = this.#cluster.calls.nodes;
      const { pointFaults } = this.#cluster.rules;
      const effects = move.parts.flatMap((part) => part?.call.effects.slice(0, part.effects) ?? []);
      const numbersOf = (list: readonly ((typeof effects)[number] | PendingInput)[]): number[] =>
        list.flatMap((one) => {
          if (typeof one === "number") return one;
          // A paused thread is held back from the beginning, or every pause would need a deviation to have an effect.
          const isHeld =
            one.kind === "job" && one.queue === RESUME_JOB_QUEUE_NAME && pointFaults.includes("pause");
          return one.kind === "job" && !isHeld ? this.#placed.at(at, internValue(inputs, one)) : [];
        });
      const jobs = { at, open: numbersOf(locals.decode(move.local)._host.open ?? []) };
      return this.#numberOf({
        caused: numbersOf(effects),
        ...(this.#cluster.rules.queues.length > 0 && { jobs }),
      });
    });
  }

  #numberOf(change: Change): number {
    return getOrCreate(this.#changeNumbers, JSON.stringify(change), () => this.#changes.push(change) - 1);
  }

  #decode(schedule: number): DeliverySchedule<number> {
    return getOrCreate(this.#schedules, schedule, () => this.#type.numbered(schedule));
  }
}

/** A list without the first copy of each of the others. */
function without(list: readonly number[], others: readonly number[]): number[] {
  const left = [...list];
  for (const other of others) if (left.includes(other)) left.splice(left.indexOf(other), 1);
  return left;
}
