/** Takes all steps of a packed state that {@link Deviations} allow. Most states have one, so the lists of `site-steps.ts` would not pay. */

import type { Instance } from "../../model/instance.ts";
import type { PackedSteps } from "../../model/packed-steps.ts";
import { type Cluster, kindsOf, LOCALS, NETWORK_FAULTS, RESTART } from "./cluster.ts";
import type { Deviations } from "./deviations.ts";
import { type Field, fieldAt, readField, slotsOf, writeField } from "./fields.ts";
import { FREE } from "./preparation.ts";

type Take = Parameters<PackedSteps["expand"]>[2];

const UNTOLD: readonly string[] = [];

export class DeviatingSteps implements PackedSteps {
  readonly #instance: Instance;
  readonly #cluster: Cluster;
  readonly #deviations: Deviations;
  readonly #kinds: ReturnType<typeof kindsOf>;
  readonly #transitions: ReadonlyMap<string, number>;
  readonly #slots: readonly Field[];
  readonly #prepared: Field | undefined;
  /** The counts of the faults that have a budget. */
  readonly #spent: ReadonlyMap<string, Field>;
  /** The cluster's state before each step. */
  readonly #source: Int32Array;
  #before!: Int32Array;
  #after!: Int32Array;
  #take!: Take;

  constructor(instance: Instance, cluster: Cluster, deviations: Deviations) {
    this.#instance = instance;
    this.#cluster = cluster;
    this.#deviations = deviations;
    this.#kinds = kindsOf(cluster.world);
    this.#transitions = new Map(instance.transitions.map(({ name }, i) => [name, i]));
    this.#slots = slotsOf(instance, cluster);
    this.#prepared = cluster.world.script.length > 0 ? fieldAt(instance, "prepared") : undefined;
    const faults = Object.keys(instance.budgets).filter((name) => instance.budgets[name]! > 0);
    this.#spent = new Map(faults.map((name) => [name, fieldAt(instance, "spent", name)]));
    this.#source = cluster.state.slice();
  }

  readonly expand = (before: Int32Array, after: Int32Array, take: Take): void => {
    const [cluster, deviations] = [this.#cluster, this.#deviations];
    [this.#before, this.#after, this.#take] = [before, after, take];
    for (const [slot, field] of this.#slots.entries()) this.#source[slot] = readField(before, field);
    cluster.state.set(this.#source);
    cluster.enter(this.#prepared === undefined || readField(before, this.#prepared) === 1);
    deviations.enter();
    for (let at = 0; at < cluster.nodes; at++) {
      this.#takeInputs(at);
      for (const fault of NETWORK_FAULTS) {
        if (!this.#isLeft(fault)) continue;
        for (const message of fault === "resend" ? cluster.resends(at) : cluster.arrivals(at))
          if (deviations.disturb(fault, at, message)) this.#finish(fault);
      }
      if (deviations.isolate(at)) this.#finish("isolate");
    }
    if (deviations.delay()) this.#finish("delay");
    if (deviations.heal()) this.#finish("heal");
  };

  /** Each input of a node, a crash within each call, and a crash between calls. */
  #takeInputs(at: number): void {
    const [cluster, deviations] = [this.#cluster, this.#deviations];
    const canCrash = this.#isLeft("crash");
    for (const [name, kind] of this.#kinds) {
      for (const input of cluster.offers(at, kind)) {
        if (!deviations.allows(at, kind, input, false)) continue;
        const move = cluster.moveFor(at, kind, input);
        if (move !== undefined && deviations.give(at, { kind, input, move })) this.#finish(name);
        if (!canCrash || !deviations.allows(at, kind, input, true)) continue;
        const options = cluster.moves.of(cluster.state[LOCALS + at]!, input);
        for (const cut of options.cuts.keys())
          if (deviations.give(at, { kind, input, move: cluster.moves.crashWithin(options, cut) }))
            this.#finish("crash");
      }
    }
    const move = canCrash && deviations.allows(at, RESTART, 0, true) ? cluster.crashFor(at) : undefined;
    if (move !== undefined && deviations.give(at, { kind: RESTART, input: 0, move })) this.#finish("crash");
  }

  #isLeft(fault: string): boolean {
    const spent = this.#spent.get(fault);
    if (spent === undefined || this.#cluster.phase !== FREE) return false;
    return readField(this.#before, spent) < this.#instance.budgets[fault]!;
  }

  /** Hands the cluster's state to the search, and goes back to the state before the step. */
  #finish(name: string): void {
    const { state, phase } = this.#cluster;
    const [after, spent] = [this.#after, this.#spent.get(name)];
    for (let slot = 0; slot < state.length; slot++) writeField(after, this.#slots[slot]!, state[slot]!);
    if (spent !== undefined) writeField(after, spent, readField(after, spent) + 1);
    if (this.#prepared !== undefined && phase === FREE) writeField(after, this.#prepared, 1);
    this.#take(this.#transitions.get(name)!, UNTOLD);
    state.set(this.#source);
  }
}
