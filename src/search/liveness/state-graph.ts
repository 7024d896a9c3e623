/** Presents the states of a finished search as a graph. Edges are not stored: generated code recomputes them on demand. */

import type { Instance } from "../../modelling/model/instance.ts";
import { GeneratedCodeUnit } from "../../modelling/schema/drafts/code-unit.ts";
import { buildStateIndexTable } from "../explore/kernel/index-states.ts";
import { SearchKernelSource } from "../explore/kernel/kernel-source.ts";
import { readStoredState, storedStateAccessSource } from "../explore/kernel/read-state.ts";
import {
  SearchControlIndex,
  type SearchMemory,
  STATES_PER_BLOCK,
  wordsPerTableShare,
} from "../explore/kernel/search-memory.ts";
import {
  hasFingerprintSource,
  homeSlotSource,
  ownerWorkerSource,
  slotFingerprintSource,
  stateOffsetSource,
  TABLE_SIZE_SOURCE,
} from "../explore/kernel/visited-table-source.ts";
import { Disagreement } from "../explore/paths/find-paths.ts";
import { andOverWordsSource, stateDraftSource } from "../explore/steps/word-source.ts";
import { allocateOffHeapWords, growWords } from "../explore/steps/words.ts";
import { FairnessConstraints } from "./fairness.ts";

const FIRST_CAPACITY = 64;
/** The size of the cache of successor indices. Steps of different nodes often lead to the same state soon after. */
const RECENT = 8192;

/** One graph for each memory, because compiling it takes time. */
const graphs = new WeakMap<SearchMemory, StateGraph>();

/** The graph of a search.  @param memory of a complete search that will not be resumed */
export function stateGraphOf(instance: Instance, memory: SearchMemory): StateGraph {
  const known = graphs.get(memory);
  if (known !== undefined) return known;
  const graph = new StateGraph(instance, buildStateIndexTable(memory), new FairnessConstraints(instance));
  graphs.set(memory, graph);
  return graph;
}

export class StateGraph {
  readonly fairness: FairnessConstraints;
  /** The number of steps that change the state last expanded. */
  count = 0;
  /** For each of those steps, the index of its target, and the constraint that it meets or −1. */
  targets = new Int32Array(FIRST_CAPACITY);
  constraints = new Int32Array(FIRST_CAPACITY);
  /** For each step, the tag and the stored words of its target. Generated code looks up the index by them. */
  tags = new Int32Array(FIRST_CAPACITY);
  parts: Int32Array;
  /** Whether any of those steps is an action rather than a fault. */
  hasAction = false;
  /** Computes the steps of the state at `index`, in the order of actions and choices. */
  readonly expand: (index: number) => void;
  /** One more than the greatest index. */
  readonly size: number;
  readonly #memory: SearchMemory;
  readonly #looked: Int32Array;

  constructor(instance: Instance, memory: SearchMemory, constraints: FairnessConstraints) {
    this.fairness = constraints;
    this.parts = new Int32Array(FIRST_CAPACITY * memory.kept);
    this.#memory = memory;
    this.#looked = new Int32Array(memory.words);
    this.size = memory.control[SearchControlIndex.blocks]! * STATES_PER_BLOCK;
    this.expand = compile(instance, memory, constraints, this);
  }

  /** The indices of the states at a depth, or of all. */
  *indices(depth?: number): Generator<number> {
    const { control, fill, levels } = this.#memory;
    const [from, to] =
      depth === undefined ? [0, control[SearchControlIndex.blocks]!] : [levels[depth]!, levels[depth + 1]!];
    for (let block = from; block < to; block++)
      for (let index = block * STATES_PER_BLOCK, end = index + fill[block]!; index < end; index++)
        yield index;
  }

  /** The words of a state. The next call overwrites them. */
  look(index: number): Int32Array {
    return readStoredState(this.#memory, index, this.#looked);
  }

  /** The index that separates the states at `depth` from those at smaller depths, which all lie below it. */
  firstOf(depth: number): number {
    return this.#memory.levels[depth]! * STATES_PER_BLOCK;
  }

  /** The depth of the deepest states. */
  get depth(): number {
    return this.#memory.control[SearchControlIndex.depth]!;
  }

  /** The distance of a state from the initial states. */
  depthOf(index: number): number {
    const { control, levels } = this.#memory;
    const block = Math.floor(index / STATES_PER_BLOCK);
    let depth = 0;
    let above = control[SearchControlIndex.depth]! + 1;
    while (above - depth > 1) {
      const middle = (depth + above) >>> 1;
      if (levels[middle]! <= block) depth = middle;
      else above = middle;
    }
    return depth;
  }

  /** Makes room for more steps; called by generated code. */
  grow(): void {
    for (const part of ["targets", "constraints", "tags", "parts"] as const)
      this[part] = growWords(this[part]);
  }
}

function compile(
  instance: Instance,
  memory: SearchMemory,
  constraints: FairnessConstraints,
  graph: StateGraph,
): StateGraph["expand"] {
  const { words, transitions } = instance;
  const { workers, kept, slotWords } = memory;
  const unit = new GeneratedCodeUnit(allocateOffHeapWords(words), undefined, instance.accessPatterns, true);
  const found = unit.bind(graph, "graph");
  const numbers = unit.bind(constraints, "constraints");
  const source = SearchKernelSource.forSuccessors(unit, instance, {
    note(action, choice) {
      const { budget, fairness } = transitions[action]!;
      const met = fairness?.per.length
        ? `${numbers}.metBy(${action}, ${choice})`
        : constraints.metBy(action, {});
      return `met = ${met}; ${budget === undefined ? "hasAction = true;" : ""}`;
    },
  });
  const actions = source.actions(false);
  const draft = stateDraftSource(unit, instance);
  const sources = source.kept(memory);
  const stored = storedStateAccessSource(unit, memory, "state");
  const home = `${ownerWorkerSource("tag", workers)} * ${wordsPerTableShare(memory)} + ${homeSlotSource(memory, "tag")}`;
  return unit.evaluate(`(() => {
    const draft = ${draft};
    const table = ${unit.bind(memory.table, "table")};
    const offHeap = ${unit.bind(allocateOffHeapWords, "offHeap")};
    const control = ${unit.bind(memory.control, "control")};
    ${TABLE_SIZE_SOURCE}
    let met = -1, count = 0, hasAction = false, touched = 0;
    let { targets, constraints, tags, parts } = ${found};
    const recentTags = new Int32Array(${RECENT}), recent = new Int32Array(${RECENT});
    ${source.folding(memory, lost)}
    function emit() {
      ${source.identify(memory)}
      if (count === targets.length) {
        ${found}.grow();
        ({ targets, constraints, tags, parts } = ${found});
      }
      const part = count * ${kept};
      ${sources.map((word, i) => `parts[part + ${i}] = ${word};`).join(" ")}
      tags[count] = tag;
      constraints[count++] = met;
    }
    // The slots are touched one after another first, so that the cache misses overlap.
    function findAll() {
      for (let i = 0; i < count; i++) {
        const tag = tags[i], slot = tag >>> ${32 - Math.log2(RECENT)};
        if (recentTags[slot] !== tag) touched ^= table[${home}];
      }
      for (let i = 0; i < count; i++) {
        const tag = tags[i], slot = tag >>> ${32 - Math.log2(RECENT)};
        if (recentTags[slot] !== tag || !isAt(recent[slot] * ${kept}, i * ${kept})) {
          recent[slot] = find(tag, i * ${kept});
          recentTags[slot] = tag;
        }
        targets[i] = recent[slot];
      }
    }
    function isAt(state, part) {
      const at = ${stored.at};
      return ${andOverWordsSource(kept, (i) => `${stored.words}[at + ${i}] === parts[part + ${i}]`)};
    }
    function find(tag, part) {
      const mark = ${slotFingerprintSource(memory, "tag")};
      for (let at = ${home}; ; at += ${slotWords}) {
        const entry = table[at];
        if (entry === 0) ${unit.bind(lost, "lost")}();
        if (!(${hasFingerprintSource(memory, "entry", "mark")})) continue;
        const state = ${stateOffsetSource(memory, "entry")};
        if (isAt(state, part)) return state / ${kept};
      }
    }
    ${actions.functions}
    return (index) => {
      checks.names = false;
      count = 0;
      hasAction = false;
      ${source.load(memory, "index")}
      ${actions.calls}
      findAll();
      ${found}.count = count;
      ${found}.hasAction = hasAction;
    };
  })()`);
}

function lost(): never {
  throw new Disagreement("a step leads to a state that the search did not find");
}
