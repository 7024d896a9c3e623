/**
 * A *novelty search* goes on only from novel states, so it can find a violation but never exclude one. It goes by the number of
 * inputs and faults, and not of steps: a change of members is one input, and a dozen messages. With equal numbers, the more novel state
 * goes first.
 *
 * Sweeps use it for bounds that are too large for a search. `novelty.ts` decides which states are novel.
 */

import type { NovelStep } from "../../../modelling/model/black-box.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { type Cluster, NETWORK_FAULTS } from "../steps/cluster.ts";
import { actionInputKinds } from "../steps/cluster-rules.ts";
import { PackedCluster } from "../steps/packed-cluster.ts";
import { PHASE_AFTER_STARTUP_SCRIPT } from "../steps/preparation.ts";
import { enabledStepsAtNode, nodeFaultsOf } from "../steps/site-steps.ts";
import { NOVELTY_GRADE_COUNT, NoveltyTracker } from "./novelty.ts";

/** An enabled step of the loaded state. */
interface Change {
  readonly name: string;
  apply(): void;
}

/** The steps of a state that use up a budget, or its other steps. */
interface Expansion {
  readonly before: Int32Array;
  readonly usesBudget: boolean;
  /** The number of inputs and faults after these steps. */
  readonly used: number;
}

export class NoveltySearch {
  readonly #cluster: Cluster;
  readonly #packed: PackedCluster;
  readonly #novelty: NoveltyTracker;
  /** The names of the kinds of input, and the indices of the transitions. */
  readonly #names: ReadonlyMap<number, string>;
  readonly #actions: ReadonlyMap<string, number>;
  /** A queue for each rank. */
  readonly #queues: { readonly waiting: Expansion[]; taken: number }[] = [];

  constructor(instance: Instance, cluster: Cluster) {
    this.#cluster = cluster;
    this.#packed = new PackedCluster(instance, cluster);
    this.#novelty = new NoveltyTracker(cluster);
    this.#names = new Map(actionInputKinds(cluster.rules).map(([name, kind]) => [kind, name]));
    this.#actions = new Map(instance.transitions.map(({ name }, i) => [name, i]));
  }

  *stepsFrom(first: Int32Array): Generator<NovelStep> {
    this.#keep(first, 0, 0);
    for (let next = this.#next(); next !== undefined; next = this.#next()) yield* this.#expand(next);
  }

  #keep(before: Int32Array, usedBefore: number, grade: number): void {
    for (const used of [usedBefore, usedBefore + 1]) {
      const rank = NOVELTY_GRADE_COUNT * used + grade;
      while (this.#queues.length <= rank) this.#queues.push({ waiting: [], taken: 0 });
      this.#queues[rank]!.waiting.push({ before, used, usesBudget: used > usedBefore });
    }
  }

  #next(): Expansion | undefined {
    const queue = this.#queues.find(({ waiting, taken }) => taken < waiting.length);
    return queue?.waiting[queue.taken++];
  }

  #expand({ before, usesBudget, used }: Expansion): NovelStep[] {
    const cluster = this.#cluster;
    this.#packed.load(before);
    const loaded = cluster.state.slice();
    const changes = [...cluster.locals.keys()].flatMap((at) => [
      ...this.#movesAt(at, usesBudget),
      ...(usesBudget ? this.#networkFaultsAt(at) : []),
    ]);
    return changes.map(({ name, apply }) => {
      const after = before.slice();
      cluster.state.set(loaded);
      apply();
      this.#packed.store(after, name);
      const grade = this.#gradeAfter(name);
      if (grade !== undefined) this.#keep(after, used, grade);
      return {
        action: this.#actions.get(name)!,
        before,
        after,
        isLandmark: grade !== undefined && this.#novelty.isLandmark(),
      };
    });
  }

  #gradeAfter(action: string): number | undefined {
    if (action !== "duplicate" && this.#cluster.phase === PHASE_AFTER_STARTUP_SCRIPT)
      return this.#novelty.grade();
    // A copy shows nothing new until it arrives. Nor do the last messages of a script, which ends only when all is quiet.
    return this.#novelty.isUnseen() ? NOVELTY_GRADE_COUNT - 1 : undefined;
  }

  #movesAt(at: number, usesBudget: boolean): Change[] {
    const cluster = this.#cluster;
    const kinds = [...this.#names.keys()].filter((kind) => usesBudget || kind < 0);
    const faults = nodeFaultsOf(cluster.rules).filter((fault) => usesBudget && this.#packed.isLeft(fault));
    return enabledStepsAtNode(cluster, at, kinds, faults)
      .filter(({ kind, fault }) => usesBudget === (fault !== undefined || kind >= 0))
      .map((step) => ({
        name: step.fault ?? this.#names.get(step.kind)!,
        apply: () => cluster.give(at, step),
      }));
  }

  #networkFaultsAt(at: number): Change[] {
    const cluster = this.#cluster;
    return NETWORK_FAULTS.filter((name) => this.#packed.isLeft(name)).flatMap((name) =>
      cluster.exposedTo(name, at).map((message) => ({
        name,
        apply: () => cluster.disturb(name, at, message),
      })),
    );
  }
}
