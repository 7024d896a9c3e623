/** What a mapping answered when a log was read first, as a number for each event: enough to notice that it answers differently. */

import { hashText } from "../schema/plain/hash-text.ts";

export class FirstAnswers {
  #numbers = new Int32Array(1024);
  #length = 0;

  add(answer: unknown): void {
    if (this.#length === this.#numbers.length) {
      const longer = new Int32Array(2 * this.#length);
      longer.set(this.#numbers);
      this.#numbers = longer;
    }
    this.#numbers[this.#length++] = numberOf(answer);
  }

  /** Whether the event with `i` others before it had this answer. What functions in it do is not compared. */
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
