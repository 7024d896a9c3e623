/** Finds the states that given ones are a step away from. */

import type { Instance } from "../../model/instance.ts";
import { Unit } from "../../schema/drafts/unit.ts";
import type { IdGroup } from "../reduce/symmetry.ts";
import { every } from "../steps/word-source.ts";
import { offHeap } from "../steps/words.ts";
import { canonicalizeSource, KernelSource } from "./kernel-source.ts";
import type { Memory } from "./memory.ts";

/**
 * Tells which of some states are a step away from a stored one. This is how traces are walked backwards, level by level,
 * so that no state has to remember its parent, and the trace does not depend on which worker came first.
 */
export class Matcher {
  /** The states that are looked for, one after another. */
  #targets = new Int32Array();
  /** For each of them, whether the state in hand leads there. */
  #hits = new Uint8Array();
  readonly #words: number;
  readonly #look: (index: number, targets: Int32Array, hits: Uint8Array) => boolean;

  /** Compiles the steps once, for all that is asked. */
  constructor(instance: Instance, memory: Memory, groups: readonly IdGroup[]) {
    this.#words = instance.words;
    this.#look = compile(instance, memory, groups);
  }

  /** States to look for from now on, packed. */
  aim(targets: readonly Int32Array[]): void {
    this.#targets = new Int32Array(targets.length * this.#words);
    for (const [i, target] of targets.entries()) this.#targets.set(target, i * this.#words);
    this.#hits = new Uint8Array(targets.length);
  }

  /** Those of the targets, by number, that some step leads to from the state of that index. */
  from(index: number): readonly number[] {
    if (!this.#look(index, this.#targets, this.#hits)) return NONE;
    const found = [...this.#hits.keys()].filter((i) => this.#hits[i] === 1);
    this.#hits.fill(0);
    return found;
  }
}

const NONE: readonly number[] = [];

function compile(
  instance: Instance,
  memory: Memory,
  groups: readonly IdGroup[],
): (index: number, targets: Int32Array, hits: Uint8Array) => boolean {
  const { words, transitions } = instance;
  const after = offHeap(words);
  const unit = new Unit(after, undefined, instance.habits);
  const source = new KernelSource(unit, instance, {
    s: unit.bind(offHeap(words), "before"),
    fired: unit.bind(new Float64Array(transitions.length), "fired"),
    edgeMask: "",
    stateMask: "",
    listener: "",
    edges: "none",
    canonicalize: "",
  });
  const actions = source.actions(false);
  const draft = instance.root.accessor(unit);
  const address = unit.bind(instance.address as object, "address");
  return unit.evaluate(`(() => {
    const draft = ${draft}("", ${address});
    const offHeap = ${unit.bind(offHeap, "offHeap")};
    let targets, hits, isHit = false;
    ${source.folding(memory)}
    function emit() {
      ${canonicalizeSource(unit, instance, after, groups)}
      for (let at = 0, i = 0; at < targets.length; at += ${words}, i++) {
        if (${every(words, (i) => `w[${i}] === targets[at + ${i}]`)}) {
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
      // A search that came to a state where an action throws saw the steps before that.
      try { ${actions.calls} } catch {}
      return isHit;
    };
  })()`);
}
