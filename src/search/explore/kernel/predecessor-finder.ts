/** Finds predecessors of given states among the stored ones. */

import type { Instance } from "../../../modelling/model/instance.ts";
import { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import { Unforeseen } from "../../../modelling/schema/drafts/replaced-parts.ts";
import { andOverWordsSource, stateDraftSource } from "../steps/word-source.ts";
import { allocateOffHeapWords } from "../steps/words.ts";
import { SearchKernelSource } from "./kernel-source.ts";
import { canonicalizeSource, type StateReductionOptions } from "./merge-options.ts";
import type { SearchMemory } from "./search-memory.ts";

/** Marks the targets to which a stored state leads.  @returns whether there are any  @throws Unforeseen */
type Look = (index: number, targets: Int32Array, hits: Uint8Array) => boolean;

/**
 * Tells which target states are successors of a stored state. Paths are rebuilt backwards with it, level by level, so
 * no state stores its parent, and a trace does not depend on which worker came first.
 */
export class PredecessorFinder {
  /** The words of the targets, one state after another. */
  #targets = new Int32Array();
  /** For each target, whether the current state leads to it. */
  #hits = new Uint8Array();
  readonly #words: number;
  readonly #accessPatterns: Instance["accessPatterns"];
  readonly #compile: () => Look;
  #look: Look;

  /** Compiles the steps once for all queries. */
  constructor(instance: Instance, memory: SearchMemory, merging: StateReductionOptions) {
    this.#words = instance.words;
    this.#accessPatterns = instance.accessPatterns;
    this.#compile = () => compile(instance, memory, merging);
    this.#look = this.#compile();
  }

  /** Sets the packed target states. */
  aim(targets: readonly Int32Array[]): void {
    this.#targets = new Int32Array(targets.length * this.#words);
    for (const [i, target] of targets.entries()) this.#targets.set(target, i * this.#words);
    this.#hits = new Uint8Array(targets.length);
  }

  /** The positions of the targets that are successors of the state at `index`. */
  from(index: number): readonly number[] {
    try {
      if (!this.#look(index, this.#targets, this.#hits)) return NONE;
    } catch (error) {
      if (!(error instanceof Unforeseen)) throw error;
      // The search has open arrays, so it may not have met this pattern.
      this.#accessPatterns[error.pattern] = true;
      this.#look = this.#compile();
      this.#hits.fill(0);
      return this.from(index);
    }
    const found = [...this.#hits.keys()].filter((i) => this.#hits[i] === 1);
    this.#hits.fill(0);
    return found;
  }
}

const NONE: readonly number[] = [];

function compile(instance: Instance, memory: SearchMemory, merging: StateReductionOptions): Look {
  const { words } = instance;
  const after = allocateOffHeapWords(words);
  const unit = new GeneratedCodeUnit(after, undefined, instance.accessPatterns);
  const source = SearchKernelSource.forSuccessors(unit, instance);
  const actions = source.actions(false);
  const draft = stateDraftSource(unit, instance);
  return unit.evaluate(`(() => {
    const draft = ${draft};
    const offHeap = ${unit.bind(allocateOffHeapWords, "offHeap")};
    let targets, hits, isHit = false;
    ${source.folding(memory)}
    function emit() {
      ${canonicalizeSource(unit, instance, after, merging)}
      for (let at = 0, i = 0; at < targets.length; at += ${words}, i++) {
        if (${andOverWordsSource(words, (i) => `w[${i}] === targets[at + ${i}]`)}) {
          hits[i] = 1;
          isHit = true;
        }
      }
    }
    ${actions.functions}
    return (index, lookedFor, found) => {
      targets = lookedFor;
      hits = found;
      isHit = false;
      ${source.load(memory, "index")}
      // If an action throws, the search also saw only the steps before it.
      try { ${actions.calls} } catch (error) { if (error instanceof ${unit.bind(Unforeseen, "Unforeseen")}) throw error; }
      return isHit;
    };
  })()`);
}
