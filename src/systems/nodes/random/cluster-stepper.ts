/** Takes single steps of a cluster on packed states, for random runs. */

import { Random } from "../../../base/random.ts";
import type { BlackBoxStepper } from "../../../modelling/model/black-box.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import type { ActionWithChoice } from "../../../modelling/model/plain.ts";
import type { Cluster } from "../steps/cluster.ts";
import type { ClusterActions } from "../steps/cluster-actions.ts";
import { PackedCluster } from "../steps/packed-cluster.ts";
import { RandomScenario } from "./scenario.ts";

export class ClusterStepper implements BlackBoxStepper {
  readonly #transitions: Instance["transitions"];
  readonly #cluster: Cluster;
  readonly #actions: ClusterActions;
  readonly #packed: PackedCluster;

  constructor(instance: Instance, cluster: Cluster, actions: ClusterActions) {
    this.#transitions = instance.transitions;
    this.#cluster = cluster;
    this.#actions = actions;
    this.#packed = new PackedCluster(instance, cluster);
  }

  take({ action, choice }: ActionWithChoice, before: Int32Array, after: Int32Array): boolean {
    const { name, budget } = this.#transitions[action]!;
    this.#packed.load(before);
    if (budget !== undefined && !this.#packed.isLeft(name)) return false;
    if (!this.#actions.take(this.#cluster, name, choice)) return false;
    after.set(before);
    this.#packed.store(after, name);
    return true;
  }

  *scenario(state: Int32Array, seed: number): Generator<ActionWithChoice> {
    const packed = this.#packed;
    packed.load(state);
    const scenario = new RandomScenario(this.#cluster, new Random(seed), (fault) => packed.isLeft(fault));
    for (const { action, choice } of scenario.steps()) {
      yield { action: this.#transitions.findIndex(({ name }) => name === action), choice };
      packed.load(state);
    }
  }
}
