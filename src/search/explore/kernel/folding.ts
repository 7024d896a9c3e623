/**
 * Tree compression: folds a state of any length into two numbers, and unfolds it again.
 *
 * The words are cut into chunks called sheets. Each sheet is replaced by its number in a dictionary. Then each pair of
 * neighbouring numbers is replaced by the number of that pair, until two numbers are left. Two states are equal exactly
 * if their numbers are. A step changes few words, and the unchanged parts keep their numbers without a look-up.
 */

import type { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import {
  internTuple,
  reserveTupleDictionary,
  type TupleDictionary,
  tupleSlotMaskSource,
  tupleSlotSource,
} from "./tuple-dictionary.ts";

/** The most words of a sheet, and of a state that has only two sheets. */
const MAX_WORDS = 8;

/** A node of the tree: a word of the state, padding (which counts as the word 0), or a tuple of parts. */
type Part = FoldedTuple | { readonly word: number } | "nothing";

export interface FoldedTuple {
  readonly parts: readonly Part[];
  /** Its dictionary: 0 for sheets, 1 for pairs. */
  readonly kind: 0 | 1;
  /** Its index in {@link FoldingTree.all}, where children precede their parent. */
  readonly at: number;
}

/** The tree for states of one length: the two children of the root, and all tuples. */
interface FoldingTree {
  readonly halves: readonly FoldedTuple[];
  readonly all: readonly FoldedTuple[];
}

function sheetsOf(words: number): number {
  return words <= MAX_WORDS ? 2 : 2 ** Math.max(2, Math.ceil(Math.log2(words / MAX_WORDS)));
}

export function foldingTreeOf(words: number): FoldingTree {
  const known = plans.get(words);
  if (known !== undefined) return known;
  const all: FoldedTuple[] = [];
  const add = (kind: 0 | 1, parts: readonly Part[]): FoldedTuple => {
    const folded = { parts, kind, at: all.length };
    all.push(folded);
    return folded;
  };
  const sheets = sheetsOf(words);
  const width = Math.ceil(words / sheets);
  let halves = Array.from({ length: sheets }, (_, i) => {
    const [from, to] = [i, i + 1].map((sheet) => Math.ceil((sheet * words) / sheets)) as [number, number];
    return add(
      0,
      Array.from({ length: width }, (_, j) => (from + j < to ? { word: from + j } : "nothing")),
    );
  });
  while (halves.length > 2)
    halves = halves.flatMap((part, i) => (i % 2 === 0 ? add(1, [part, halves[i + 1]!]) : []));
  const plan = { halves, all };
  plans.set(words, plan);
  return plan;
}

const plans = new Map<number, FoldingTree>();

/** Reserves the dictionaries of sheets and of pairs for states of `words` words, each in at most `bytes`. */
export function reserveTreeCompression(words: number, bytes: number): readonly TupleDictionary[] {
  const hasPairs = sheetsOf(words) > 2;
  return [
    reserveTupleDictionary(Math.ceil(words / sheetsOf(words)), bytes),
    reserveTupleDictionary(2, hasPairs ? bytes : 0),
  ];
}

/** The two numbers of a state; `undefined` if a dictionary is full and `makeRoom` fails. */
export function compressState(
  tuples: readonly TupleDictionary[],
  state: Int32Array,
  makeRoom: () => boolean,
): readonly [number, number] | undefined {
  const { halves, all } = foldingTreeOf(state.length);
  const numbers: number[] = [];
  const worth = (part: Part): number =>
    part === "nothing" ? 0 : "word" in part ? state[part.word]! : numbers[part.at]!;
  for (const { parts, kind } of all) {
    const number = internTuple(tuples[kind]!, Int32Array.from(parts, worth), makeRoom);
    if (number === 0) return undefined;
    numbers.push(number);
  }
  return [worth(halves[0]!), worth(halves[1]!)];
}

/** Writes the state with these two numbers into `state`. */
export function decompressState(
  tuples: readonly TupleDictionary[],
  numbers: readonly [number, number],
  state: Int32Array,
): void {
  const open = ({ parts, kind }: FoldedTuple, number: number): void => {
    const { entries, width } = tuples[kind]!;
    for (let i = 0; i < parts.length; i++) {
      const part = parts[i]!;
      const value = entries[number * width + i]!;
      if (part === "nothing") return;
      if ("word" in part) state[part.word] = value;
      else open(part, value);
    }
  };
  const { halves } = foldingTreeOf(state.length);
  open(halves[0]!, numbers[0]);
  open(halves[1]!, numbers[1]);
}

/** The generated functions that give a tuple its number, by its kind. */
export const TUPLE_NUMBERING_FUNCTIONS = ["sheetOf", "pairOf"] as const;

/** The input of {@link treeCompressionSource}. */
export interface TreeCompressionOptions {
  readonly tuples: readonly TupleDictionary[];
  readonly words: number;
  /** The name of the state that steps are taken from. */
  readonly before: string;
  /** Grows a full dictionary; see {@link internTuple}. */
  readonly makeRoom: () => boolean;
}

/**
 * Generates the functions that fold and unfold in the hot loop.
 *
 * `fold()` returns the first number of the state in `w` and leaves the other in `second`. It returns 0 if there is no
 * room for the state. `open(x, y)` unfolds a state into `before` and `w`; later calls of
 * `fold` look up only the parts that differ from it. `unfold(x, y)` unfolds a state into `w` alone.
 */
export function treeCompressionSource(
  unit: GeneratedCodeUnit,
  { tuples, words, before, makeRoom }: TreeCompressionOptions,
): string {
  const { halves, all } = foldingTreeOf(words);
  const now = (part: Part): string =>
    part === "nothing" ? "0" : "word" in part ? `w[${part.word}]` : `part${part.at}`;
  const then = (part: Part): string =>
    part === "nothing" ? "0" : "word" in part ? `${before}[${part.word}]` : `known[${part.at}]`;
  const names = tuples.map(({ entries, places, counts }, kind) => ({
    entries: unit.bind(entries, "entries"),
    places: unit.bind(places, "places"),
    counts: unit.bind(counts, "counts"),
    numberOf: TUPLE_NUMBERING_FUNCTIONS[kind]!,
  }));
  const numberOf = (store: TupleDictionary, kind: number): string => {
    const { entries, places, counts, numberOf } = names[kind]!;
    const { width } = store;
    const fresh = new Int32Array(width);
    const add = (): number => internTuple(store, fresh, makeRoom);
    const tuple = Array.from({ length: width }, (_, i) => `word${i}`);
    return `function ${numberOf}(${tuple.join()}) {
      let h;
      for (let at = ${tupleSlotSource(tuple, counts)}; ; at = (at + 1) & ${tupleSlotMaskSource(counts)}) {
        const n = ${places}[at], entry = n * ${width};
        if (n <= 0) break;
        if (${tuple.map((word, i) => `${entries}[entry + ${i}] === ${word}`).join(" && ")}) return n;
      }
      ${tuple.map((word, i) => `${unit.bind(fresh, "fresh")}[${i}] = ${word};`).join(" ")}
      const n = isLost ? 0 : ${unit.bind(add, "add")}();
      if (n === 0) isLost = true;
      return n;
    }`;
  };
  const foldOne = ({ parts, kind, at }: FoldedTuple): string => {
    const isSame = parts.flatMap((part) => (part === "nothing" ? [] : `${now(part)} === ${then(part)}`));
    return `const part${at} = ${isSame.join(" && ") || "true"} ? known[${at}] : ${names[kind]!.numberOf}(${parts.map(now).join()});`;
  };
  const openAll = (keeps: boolean): string =>
    all
      .toReversed()
      .map(({ parts, kind, at }) => {
        const { entries } = names[kind]!;
        const values = parts.map((part, i) => {
          const value = `${entries}[at${at} + ${i}]`;
          if (part === "nothing") return "";
          if ("word" in part)
            return `${keeps ? `${before}[${part.word}] = ` : ""}w[${part.word}] = ${value};`;
          return `const part${part.at} = ${value};`;
        });
        return `${keeps ? `known[${at}] = part${at};` : ""} const at${at} = part${at} * ${parts.length}; ${values.join(" ")}`;
      })
      .join("\n");
  const [one, other] = halves.map(now) as [string, string];
  return `
    const known = offHeap(${all.length});
    let second = 0, isLost = false;
    ${tuples.map(numberOf).join("\n")}
    function fold() {
      ${all.map(foldOne).join("\n")}
      second = ${other};
      return isLost ? 0 : ${one};
    }
    function open(${one}, ${other}) { ${openAll(true)} }
    function unfold(${one}, ${other}) { ${openAll(false)} }`;
}
