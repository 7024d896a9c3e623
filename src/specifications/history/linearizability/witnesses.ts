/** Finds the later answers that may show the effect of a call, and weighs what they say of its place in an order. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { CompleteOperation, Operation } from "../operations/history.ts";
import { isList, type Value } from "../operations/value.ts";
import {
  changedResultLeaves,
  doesChangeYieldWantedResult,
  type ResultLeafChange,
  resultLeafAt,
} from "./answer-changes.ts";

/** How many witnesses a call has for each word of its arguments. */
const WITNESSES_OF_A_WORD = 3;

/** An index of the complete operations that answer something, by the words that they mention. */
export class ReadCallsByValueIndex {
  readonly #operations: readonly Operation[];
  /** By the numbers and texts in the arguments of all calls. Each list is in the order of returns. */
  readonly #byWord = new Map<string, number[]>();
  /** For each method without arguments, its calls. Such a call may show anything. */
  readonly #byMethod = new Map<string, number[]>();

  constructor(operations: readonly Operation[]) {
    this.#operations = operations;
    for (const { args } of operations) forEachWord(args, (word) => this.#byWord.set(word, []));
    const answering = [...operations.keys()].filter((index) => operations[index]!.kind === "complete");
    for (const index of answering.sort((a, b) => this.#returnOf(a) - this.#returnOf(b))) {
      const { method, args, result } = operations[index] as CompleteOperation;
      if (args.every((arg) => arg === null)) {
        getOrCreate(this.#byMethod, method, () => []).push(index);
        continue;
      }
      forEachWord([args, result], (word) => {
        const list = this.#byWord.get(word);
        if (list !== undefined && list.at(-1) !== index) list.push(index);
      });
    }
  }

  /** The next operations that may show the effect of `operation`, among those that return at `from` or later and are open. */
  of(operation: number, from: number, isOpen: (operation: number) => boolean): number[] {
    const found = new Set<number>();
    const addNext = (list: readonly number[], most: number): void => {
      for (let at = this.#firstFrom(list, from), added = 0; at < list.length && added < most; at++) {
        if (list[at] === operation || !isOpen(list[at]!)) continue;
        found.add(list[at]!);
        added++;
      }
    };
    for (const list of this.#byMethod.values()) addNext(list, 1);
    forEachWord(this.#operations[operation]!.args, (word) =>
      addNext(this.#byWord.get(word)!, WITNESSES_OF_A_WORD),
    );
    return [...found].sort((a, b) => this.#returnOf(a) - this.#returnOf(b));
  }

  #firstFrom(list: readonly number[], position: number): number {
    let low = 0;
    for (let high = list.length; low < high;) {
      const middle = (low + high) >>> 1;
      if (this.#returnOf(list[middle]!) < position) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #returnOf(operation: number): number {
    return (this.#operations[operation] as CompleteOperation).returned;
  }
}

function forEachWord(value: Value, visit: (word: string) => void): void {
  if (value === null || typeof value === "boolean") return;
  if (typeof value !== "object") visit(String(value));
  else if (isList(value)) for (const item of value) forEachWord(item, visit);
  else for (const pair of Object.entries(value)) forEachWord(pair, visit);
}

/**
 * What a witness says of a call that is placed here.
 * - `confirmed`: it shows all that the call changes.
 * - `unseen`: it does not look at what the call changes.
 * - `overwritten`: it shows something else there.
 * - `misplaced`: it shows a part, such as the value but not the revision.
 * - `contradicted`: it shows something that the call destroys.
 */
export type CallEffectEvidence = "confirmed" | "unseen" | "overwritten" | "misplaced" | "contradicted";

/** What a witness answered, and what it would answer around the call in question. */
interface Answers {
  readonly recorded: Value;
  readonly before: Value;
  readonly after: Value;
  /** The answer before the previous write. */
  readonly earlier: () => Value;
}

export function classifyCallEffectEvidence({
  recorded,
  before,
  after,
  earlier,
}: Answers): CallEffectEvidence {
  const changes = changedResultLeaves(before, after);
  if (changes.some((change) => change.before === resultLeafAt(recorded, change.path))) return "contradicted";
  const telling = changes.filter((change) => !isCounter(change, earlier));
  const shown = telling.filter((change) =>
    doesChangeYieldWantedResult(change, resultLeafAt(recorded, change.path)),
  );
  if (shown.length === telling.length) return shown.length > 0 ? "confirmed" : "unseen";
  return shown.length > 0 ? "misplaced" : "overwritten";
}

/** Whether the previous write changed the leaf by the same amount. Such a leaf, like a revision, fits every call alike. */
function isCounter({ path, before, after }: ResultLeafChange, earlier: () => Value): boolean {
  if (typeof before !== "number" || typeof after !== "number") return false;
  return resultLeafAt(earlier(), path) === 2 * before - after;
}

/** What witnesses say together, in the order of their returns. A call that is overwritten before it is shown comes too early. */
export function combineCallEffectEvidence(testimonies: readonly CallEffectEvidence[]): CallEffectEvidence {
  if (testimonies.includes("contradicted")) return "contradicted";
  const first = testimonies.find((testimony) => testimony !== "unseen") ?? "unseen";
  const isShown = testimonies.includes("confirmed") || testimonies.includes("misplaced");
  return first === "overwritten" && isShown ? "misplaced" : first;
}
