/** Evaluates a guard on a state of which only a few bits are known, to see whether those bits alone make it false. */

import type { Instance } from "../../../modelling/model/instance.ts";
import { runDiscardingModelReports, runRethrowingSwallowed } from "../../../modelling/schema/drafts/alarm.ts";
import { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import type { BitPosition } from "../../../modelling/schema/drafts/layout.ts";
import { stateDraftSource } from "./word-source.ts";

/** A run of bits. */
export interface BitRange extends BitPosition {
  /** As many ones as there are bits. */
  readonly mask: number;
}

/** Code that reads more often than this is assumed to be endless. */
const MAX_LOOKS = 1000;

/** Thrown into code that reads an unknown bit, since model code must not see a made-up state. */
class LooksElsewhere extends Error {}

export class PartialEvaluator {
  readonly #words: Int32Array;
  readonly #draft: unknown;
  #word = 0;
  #mask = 0;
  #looks = 0;
  #isElsewhere = false;

  constructor(instance: Instance) {
    this.#words = new Int32Array(instance.words);
    const look = (word: number, mask: number): void => {
      if (word === this.#word && (mask & ~this.#mask) === 0 && ++this.#looks <= MAX_LOOKS) return;
      this.#isElsewhere = true;
      throw new LooksElsewhere();
    };
    const unit = new GeneratedCodeUnit(this.#words, { read: new Int32Array(instance.words), look });
    this.#draft = unit.evaluate(stateDraftSource(unit, instance));
  }

  /** Whether `test` returns `false` when the given bits hold `code`, without reading other bits and without writing. */
  isFalse(test: (draft: unknown) => boolean, { word, shift, mask }: BitRange, code: number): boolean {
    this.#words.fill(0);
    this.#words[word] = code << shift;
    this.#word = word;
    this.#mask = mask << shift;
    this.#looks = 0;
    this.#isElsewhere = false;
    try {
      return (
        !runDiscardingModelReports(() => runRethrowingSwallowed(() => test(this.#draft))) &&
        !this.#isElsewhere
      );
    } catch {
      return false;
    }
  }
}
