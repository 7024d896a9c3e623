/** Takes all steps of a packed state for the search, without a draft. `actions.ts` has the same steps as bodies. */

import type { Instance } from "../../model/instance.ts";
import type { PackedSteps } from "../../model/packed-steps.ts";
import { type Cluster, RESTART } from "./cluster.ts";
import { type Field, fieldAt, read, write } from "./fields.ts";
import { NO_SIGHT } from "./observer-table.ts";
import { NO_STEPS, SiteSteps } from "./site-steps.ts";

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
  readonly #ado: Field;
  readonly #requests: Field;
  readonly #locals: readonly Field[];
  readonly #inboxes: readonly Field[];
  readonly #used: readonly Field[];
  /** All of these, in the order of the cluster's slots. */
  readonly #fields: readonly Field[];
  /** The transition of each kind of input, from `RESTART` on. */
  readonly #transitions: readonly number[];
  readonly #crash: Fault | undefined;
  readonly #others: readonly (Fault & { readonly name: "duplicate" | "lose" | "resend" })[];
  /** Where the list of each node begins. */
  readonly #starts: Int32Array;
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
    this.#ado = fieldAt(instance, "ado");
    this.#requests = fieldAt(instance, "requests");
    this.#locals = cells("nodes");
    this.#inboxes = cells("network");
    this.#used = budgets.map((name) => fieldAt(instance, "used", name));
    this.#fields = [this.#ado, this.#requests, ...this.#locals, ...this.#inboxes, ...this.#used];
    this.#transitions = ["restart", "receive", ...budgets].map(transitionOf);
    [this.#crash] = faults("crash");
    this.#others = faults("duplicate", "lose", "resend");
    this.#starts = new Int32Array(cluster.nodes);
    this.#lists = new SiteSteps(cluster);
  }

  expand(before: Int32Array, after: Int32Array, take: Take): void {
    const { cluster } = this;
    const { state, inboxes } = cluster;
    const starts = this.#starts;
    if (this.#lists.length > MOST_LISTED) this.#lists = new SiteSteps(cluster);
    for (let slot = 0; slot < state.length; slot++) state[slot] = read(before, this.#fields[slot]!);
    const budgets =
      2 * cluster.budgetsLeft() + Number(this.#crash !== undefined && isLeft(this.#crash, before));
    // All lists are looked up first, so that their cache misses overlap.
    for (let at = 0; at < cluster.nodes; at++)
      starts[at] = this.#lists.startOf(cluster.locals[at]!, state[inboxes + at]!, budgets);
    const unseen = cluster.observed(NO_SIGHT);
    for (let at = 0; at < cluster.nodes; at++)
      if (starts[at] !== NO_STEPS) this.#takeListed(at, unseen, after, take);
    for (let i = 0; i < this.#others.length; i++)
      if (isLeft(this.#others[i]!, before)) this.#disturb(i, after, take);
  }

  /**
   * Does what {@link Cluster.give} does, for each step of a node's list, and writes straight into the packed state.
   * @param unseen the observer after a step that shows it nothing
   */
  #takeListed(at: number, unseen: number, after: Int32Array, take: Take): void {
    const { cluster } = this;
    const { state, locals } = cluster;
    const list = this.#lists.numbers;
    const local = locals[at]!;
    let next = this.#starts[at]!;
    for (let steps = list[next++]!; steps > 0; steps--) {
      const kind = list[next++]!;
      if (kind >= 0) write(after, this.#used[kind]!, state[cluster.used + kind]! + 1);
      locals[at] = list[next++]!;
      write(after, this.#locals[at]!, locals[at]);
      write(after, this.#inboxes[at]!, list[next++]!);
      for (let sends = list[next++]!; sends > 0; sends--) {
        const to = list[next++]!;
        const inbox = this.#inboxes[to]!;
        write(after, inbox, cluster.inboxWith(locals[to]!, read(after, inbox), list[next++]!));
      }
      const sight = list[next++]!;
      const ado = sight === NO_SIGHT ? unseen : cluster.observed(sight);
      const requests = cluster.requestsAfter(kind, list[next++]!, list[next++]!);
      locals[at] = local;
      write(after, this.#ado, requests < 0 ? cluster.withStrayAnswer(ado, at) : ado);
      if (requests >= 0) write(after, this.#requests, requests);
      if (list[next++] === 0) take(this.#transitions[kind - RESTART]!, UNTOLD);
      else takeFault(this.#crash!, after, take);
    }
  }

  /** Takes the steps of a fault of the network. */
  #disturb(index: number, after: Int32Array, take: Take): void {
    const { cluster } = this;
    const fault = this.#others[index]!;
    for (let at = 0; at < cluster.nodes; at++) {
      for (const message of fault.name === "resend" ? cluster.resends(at) : cluster.arrivals(at)) {
        write(after, this.#inboxes[at]!, cluster.disturbed(fault.name, at, message));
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
