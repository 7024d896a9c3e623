/** Takes all steps of a packed state that {@link DeviationBoundedScheduler} allow. Most states have one, so the lists of `site-steps.ts` would not pay. */

import type { Instance } from "../../../modelling/model/instance.ts";
import type { PackedSuccessorGenerator } from "../../../modelling/model/packed-steps.ts";
import { type Cluster, type ConsumedInput, NETWORK_FAULTS } from "./cluster.ts";
import { actionInputKinds, RESTART } from "./cluster-rules.ts";
import type { DeviationBoundedScheduler } from "./deviations.ts";
import { PackedCluster } from "./packed-cluster.ts";
import { movesWithMidCallFault, type NodeFault, nodeFaultsOf } from "./site-steps.ts";

type Take = Parameters<PackedSuccessorGenerator["expand"]>[2];

const UNTOLD: readonly string[] = [];

export class DeviationBoundedSteps implements PackedSuccessorGenerator {
  readonly #cluster: Cluster;
  readonly #deviations: DeviationBoundedScheduler;
  readonly #kinds: ReturnType<typeof actionInputKinds>;
  readonly #transitions: ReadonlyMap<string, number>;
  readonly #packed: PackedCluster;
  /** The cluster's state before each step. */
  readonly #source: Int32Array;
  #after!: Int32Array;
  #take!: Take;

  constructor(instance: Instance, cluster: Cluster, deviations: DeviationBoundedScheduler) {
    this.#cluster = cluster;
    this.#deviations = deviations;
    this.#kinds = actionInputKinds(cluster.rules);
    this.#transitions = new Map(instance.transitions.map(({ name }, i) => [name, i]));
    this.#packed = new PackedCluster(instance, cluster);
    this.#source = cluster.state.slice();
  }

  readonly expand = (before: Int32Array, after: Int32Array, take: Take): void => {
    const cluster = this.#cluster;
    const deviations = this.#deviations;
    [this.#after, this.#take] = [after, take];
    this.#packed.load(before);
    this.#source.set(cluster.state);
    deviations.enter();
    const faults = nodeFaultsOf(cluster.rules).filter((fault) => this.#packed.isLeft(fault));
    for (let at = 0; at < cluster.nodes; at++) {
      this.#takeInputs(at, faults);
      for (const fault of NETWORK_FAULTS) {
        if (!this.#packed.isLeft(fault)) continue;
        for (const message of cluster.exposedTo(fault, at))
          if (deviations.disturb(fault, at, message)) this.#finish(fault);
      }
      if (deviations.isolate(at)) this.#finish("isolate");
    }
    if (deviations.delay()) this.#finish("delay");
    if (deviations.heal()) this.#finish("heal");
  };

  /** Each input of a node, each fault within each call, and a crash between calls. */
  #takeInputs(at: number, faults: readonly NodeFault[]): void {
    const cluster = this.#cluster;
    const deviations = this.#deviations;
    for (const [name, kind] of this.#kinds) {
      for (const input of cluster.offers(at, kind)) {
        if (!deviations.allows(at, kind, input, false)) continue;
        const move = cluster.moveFor(at, kind, input);
        if (move !== undefined && deviations.give(at, { kind, input, move })) this.#finish(name);
        for (const fault of faults) this.#takeFaulty(at, { kind, input }, fault);
      }
    }
    if (!faults.includes("crash") || !deviations.allows(at, RESTART, 0, true)) return;
    for (const move of cluster.crashesAt(at))
      if (deviations.give(at, { kind: RESTART, input: 0, move })) this.#finish("crash");
  }

  #takeFaulty(at: number, { kind, input }: Omit<ConsumedInput, "move">, fault: NodeFault): void {
    if (!this.#deviations.allows(at, kind, input, fault === "crash")) return;
    for (const move of movesWithMidCallFault(this.#cluster, at, input, fault))
      if (this.#deviations.give(at, { kind, input, move })) this.#finish(fault);
  }

  /** Hands the cluster's state to the search, and goes back to the state before the step. */
  #finish(name: string): void {
    this.#packed.store(this.#after, name);
    this.#take(this.#transitions.get(name)!, UNTOLD);
    this.#cluster.state.set(this.#source);
  }
}
