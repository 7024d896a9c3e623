/** Takes all steps of a packed state for the search, without a draft. `actions.ts` has the same steps as bodies. */

import type { Instance } from "../../model/instance.ts";
import type { PackedSteps } from "../../model/packed-steps.ts";
import { ADO, type Cluster, LOCALS, REQUESTS, RESTART } from "./cluster.ts";
import { type Field, fieldAt, read, write } from "./fields.ts";
import { NO_ANSWERS } from "./moves.ts";
import {
  ANSWERS,
  END,
  HEAD,
  INBOX,
  INPUT,
  IS_CRASH,
  KIND,
  LOCAL,
  SENDS,
  SIGHT,
  SiteSteps,
} from "./site-steps.ts";

type Take = Parameters<PackedSteps["expand"]>[2];

interface Fault {
  readonly transition: number;
  readonly budget: number;
  readonly spent: Field;
}

/** When the lists of steps have this many numbers, they are dropped. */
const MOST_LISTED = 2 ** 25;

const UNTOLD: readonly string[] = [];

export class PackedCluster implements PackedSteps {
  readonly cluster: Cluster;
  /** The place of each slot of the cluster's state. */
  readonly #fields: readonly Field[];
  /** The transition of each kind of input, from `RESTART` on. */
  readonly #transitions: readonly number[];
  readonly #crash: Fault | undefined;
  readonly #others: readonly (Fault & { readonly name: "duplicate" | "lose" | "resend" })[];
  #lists: SiteSteps;

  constructor(instance: Instance, cluster: Cluster) {
    const budgets = cluster.world.budgets.map(([name]) => name);
    const transitionOf = (name: string): number => instance.transitions.findIndex((one) => one.name === name);
    const cells = (name: string): Field[] =>
      Array.from({ length: cluster.nodes }, (_, at) => fieldAt(instance, name, at));
    const faults = <N extends string>(...names: N[]) =>
      names.flatMap((name) => {
        const budget = instance.budgets[name];
        return budget
          ? { name, transition: transitionOf(name), budget, spent: fieldAt(instance, "spent", name) }
          : [];
      });
    this.cluster = cluster;
    this.#fields = [
      ...[fieldAt(instance, "ado"), fieldAt(instance, "requests"), ...cells("nodes"), ...cells("network")],
      ...budgets.map((name) => fieldAt(instance, "used", name)),
    ];
    this.#transitions = ["restart", "receive", ...budgets].map(transitionOf);
    [this.#crash] = faults("crash");
    this.#others = faults("duplicate", "lose", "resend");
    this.#lists = new SiteSteps(cluster);
  }

  expand(before: Int32Array, after: Int32Array, take: Take): void {
    const { cluster } = this;
    const { state, inboxes } = cluster;
    if (this.#lists.length > MOST_LISTED) this.#lists = new SiteSteps(cluster);
    for (let slot = 0; slot < state.length; slot++) state[slot] = read(before, this.#fields[slot]!);
    const budgets =
      2 * cluster.budgetsLeft() + Number(this.#crash !== undefined && isLeft(this.#crash, before));
    for (let at = 0; at < cluster.nodes; at++)
      this.#takeListed(
        at,
        this.#lists.startOf(state[LOCALS + at]!, state[inboxes + at]!, budgets),
        after,
        take,
      );
    for (let i = 0; i < this.#others.length; i++)
      if (isLeft(this.#others[i]!, before)) this.#disturb(i, after, take);
  }

  /** Does what {@link Cluster.give} does, for each step of a list, and writes straight into the packed state. */
  #takeListed(at: number, start: number, after: Int32Array, take: Take): void {
    const { cluster } = this;
    const { state, inboxes } = cluster;
    const fields = this.#fields;
    const list = this.#lists.numbers;
    const local = state[LOCALS + at]!;
    for (let step = start, end = start; list[step + KIND] !== END; step = end) {
      const kind = list[step + KIND]!;
      end = step + HEAD + 2 * list[step + SENDS]!;
      if (kind >= 0) write(after, fields[cluster.used + kind]!, state[cluster.used + kind]! + 1);
      write(after, fields[LOCALS + at]!, list[step + LOCAL]!);
      write(after, fields[inboxes + at]!, list[step + INBOX]!);
      for (let send = step + HEAD; send < end; send += 2) {
        const inbox = fields[inboxes + list[send]!]!;
        write(
          after,
          inbox,
          cluster.inboxWith(state[LOCALS + list[send]!]!, read(after, inbox), list[send + 1]!),
        );
      }
      state[LOCALS + at] = list[step + LOCAL]!;
      let ado = cluster.observed(list[step + SIGHT]!);
      state[LOCALS + at] = local;
      if (kind >= 0 || list[step + ANSWERS] !== NO_ANSWERS) {
        const requests = cluster.requestsAfter(kind, list[step + INPUT]!, list[step + ANSWERS]!);
        if (requests < 0) ado = cluster.withStrayAnswer(ado, at);
        else write(after, fields[REQUESTS]!, requests);
      }
      write(after, fields[ADO]!, ado);
      if (list[step + IS_CRASH] === 0) take(this.#transitions[kind - RESTART]!, UNTOLD);
      else takeFault(this.#crash!, after, take);
    }
  }

  /** Takes the steps of a fault of the network. */
  #disturb(index: number, after: Int32Array, take: Take): void {
    const { cluster } = this;
    const fault = this.#others[index]!;
    for (let at = 0; at < cluster.nodes; at++) {
      for (const message of fault.name === "resend" ? cluster.resends(at) : cluster.arrivals(at)) {
        write(after, this.#fields[cluster.inboxes + at]!, cluster.disturbed(fault.name, at, message));
        takeFault(fault, after, take);
      }
    }
  }
}

const isLeft = ({ spent, budget }: Fault, words: Int32Array): boolean => read(words, spent) < budget;

function takeFault({ spent, transition }: Fault, after: Int32Array, take: Take): void {
  write(after, spent, read(after, spent) + 1);
  take(transition, UNTOLD);
}
