/** Moves a state between its packed words and a cluster. */

import type { Instance } from "../../../modelling/model/instance.ts";
import type { Cluster } from "./cluster.ts";
import {
  type BitLocation,
  fieldBitLocation,
  readPackedField,
  slotLocationsOf,
  writePackedField,
} from "./fields.ts";
import { PHASE_AFTER_STARTUP_SCRIPT } from "./preparation.ts";

export class PackedCluster {
  readonly #budgets: Instance["budgets"];
  readonly #cluster: Cluster;
  readonly #slots: readonly BitLocation[];
  readonly #prepared: BitLocation | undefined;
  /** The counts of the faults that have a budget. */
  readonly #spent: ReadonlyMap<string, BitLocation>;
  #loaded!: Int32Array;

  constructor(instance: Instance, cluster: Cluster) {
    this.#budgets = instance.budgets;
    this.#cluster = cluster;
    this.#slots = slotLocationsOf(instance, cluster);
    this.#prepared = cluster.rules.script.length > 0 ? fieldBitLocation(instance, "prepared") : undefined;
    const faults = Object.keys(instance.budgets).filter((name) => instance.budgets[name]! > 0);
    this.#spent = new Map(faults.map((name) => [name, fieldBitLocation(instance, "spent", name)]));
  }

  load(words: Int32Array): void {
    const { state } = this.#cluster;
    this.#loaded = words;
    for (let slot = 0; slot < state.length; slot++) state[slot] = readPackedField(words, this.#slots[slot]!);
    this.#cluster.enter(this.#prepared === undefined || readPackedField(words, this.#prepared) === 1);
  }

  /** Whether a fault can happen in the loaded state. */
  isLeft(fault: string): boolean {
    const spent = this.#spent.get(fault);
    if (spent === undefined || this.#cluster.phase !== PHASE_AFTER_STARTUP_SCRIPT) return false;
    return readPackedField(this.#loaded, spent) < this.#budgets[fault]!;
  }

  /** Writes the cluster's state after a step into a copy of the loaded state. */
  store(words: Int32Array, action: string): void {
    const { state, phase } = this.#cluster;
    const spent = this.#spent.get(action);
    for (let slot = 0; slot < state.length; slot++) writePackedField(words, this.#slots[slot]!, state[slot]!);
    if (spent !== undefined) writePackedField(words, spent, readPackedField(words, spent) + 1);
    if (this.#prepared !== undefined && phase === PHASE_AFTER_STARTUP_SCRIPT)
      writePackedField(words, this.#prepared, 1);
  }
}
