/** Keeps a hash of the mapping's answer for each event, to detect a different answer when the log is read again. */

import { hashText } from "../../base/hash-text.ts";
import { growWords } from "../../search/explore/steps/words.ts";

export class MappingResultHashes {
  #numbers = new Int32Array(1024);
  #length = 0;

  add(answer: unknown): void {
    if (this.#length === this.#numbers.length) this.#numbers = growWords(this.#numbers);
    this.#numbers[this.#length++] = numberOf(answer);
  }

  /** Whether event `i` had this answer in the first reading. Functions are compared by their source only. */
  isSame(i: number, answer: unknown): boolean {
    return i >= this.#length || this.#numbers[i] === numberOf(answer);
  }
}

function numberOf(answer: unknown): number {
  if (answer === null) return 0;
  const text = JSON.stringify(answer, (_, part: unknown) =>
    typeof part === "function" || typeof part === "bigint" ? String(part) : part,
  );
  return hashText(text);
}
