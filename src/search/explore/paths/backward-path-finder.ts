/** Walks back from visited states to initial states, level by level, for several states at once. */

import { compareStates, type Instance } from "../../../modelling/model/instance.ts";
import type { StateReductionOptions } from "../kernel/merge-options.ts";
import { PredecessorFinder } from "../kernel/predecessor-finder.ts";
import { readStoredState } from "../kernel/read-state.ts";
import { type SearchMemory, STATES_PER_BLOCK } from "../kernel/search-memory.ts";
import type { Interruptible } from "./interruptible.ts";

/** A visited state with its depth and its predecessor. Paths to several states share nodes. */
export interface PathNode {
  readonly state: Int32Array;
  readonly depth: number;
  /** Missing in an initial state, and if no predecessor was found. */
  before: PathNode | undefined;
}

interface Stored {
  readonly index: number;
  readonly state: Int32Array;
}

/** A requested node is walked back together with all nodes that cost at most this many times as much. */
const AS_WELL = 2;

/**
 * Finds the predecessors of several nodes. It takes the least predecessor, so the result is the same for any number of
 * workers. All paths together cost about two more passes over the levels before them, and cheap ones do not wait for
 * the others.
 */
export class BackwardPathFinder {
  readonly #instance: Instance;
  readonly #memory: SearchMemory;
  readonly #merging: StateReductionOptions;
  /** Nodes whose paths are not known yet. */
  readonly #open: Set<PathNode>;
  #finder: PredecessorFinder | undefined;

  constructor(
    instance: Instance,
    { memory, groups, dead }: StateReductionOptions & { readonly memory: SearchMemory },
    nodes: readonly PathNode[],
  ) {
    this.#instance = instance;
    this.#memory = memory;
    this.#merging = { groups, dead };
    this.#open = new Set(nodes);
  }

  /** Links a node to its predecessors, back to an initial state. */
  *find(node: PathNode): Interruptible<void> {
    if (!this.#open.has(node)) return;
    const costOf = ({ depth }: PathNode): number => this.#memory.levels[depth]!;
    const together = [...this.#open].filter((other) => costOf(other) <= AS_WELL * costOf(node));
    yield* this.#walk(together);
    for (const found of together) this.#open.delete(found);
  }

  *#walk(nodes: readonly PathNode[]): Interruptible<void> {
    const deepest = nodes.reduce((most, { depth }) => Math.max(most, depth), 0);
    let ahead: readonly PathNode[] = [];
    for (let depth = deepest; depth > 0; depth--) {
      const starting = nodes.filter((node) => node.depth === depth);
      ahead = yield* this.#level(depth - 1, [...ahead, ...starting]);
    }
  }

  /** Links the nodes at depth `level + 1` to their predecessors.  @returns the predecessors */
  *#level(level: number, nodes: readonly PathNode[]): Interruptible<readonly PathNode[]> {
    const least = yield* this.predecessors(
      level,
      nodes.map(({ state }) => state),
    );
    const found = new Map<number, PathNode>();
    for (const [i, { index, state }] of least) {
      const before = found.get(index) ?? { state, depth: level, before: undefined };
      found.set(index, before);
      nodes[i]!.before = before;
    }
    return [...found.values()];
  }

  /** The least state of a level that leads to each of some targets, by the target's position. */
  *predecessors(level: number, targets: readonly Int32Array[]): Interruptible<ReadonlyMap<number, Stored>> {
    // The level is empty if time was up before it was fetched from other machines.
    yield;
    const { fill, levels } = this.#memory;
    this.#finder ??= new PredecessorFinder(this.#instance, this.#memory, this.#merging);
    this.#finder.aim(targets);
    const least = new Map<number, Stored>();
    for (let block = levels[level]!; block < levels[level + 1]!; block++) {
      yield;
      for (let index = block * STATES_PER_BLOCK, end = index + fill[block]!; index < end; index++) {
        const ahead = this.#finder.from(index);
        if (ahead.length === 0) continue;
        const state = readStoredState(this.#memory, index);
        for (const i of ahead) {
          const known = least.get(i);
          if (known === undefined || compareStates(this.#instance, state, known.state) < 0)
            least.set(i, { index, state });
        }
      }
    }
    return least;
  }
}
