/**
 * Generates the code that folds successors in batches.
 *
 * The dictionaries of a large search do not fit into the processor's caches, and each look-up needs a slot and then an entry. One
 * state at a time, the processor would wait for each of these in turn. So successors wait until there is a batch. Their changed sheets
 * are then looked up together, and after them each level of pairs, so that the cache misses overlap.
 */

import type { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import { type FoldedTuple, foldingTreeOf, TUPLE_NUMBERING_FUNCTIONS } from "./folding.ts";
import { SUCCESSOR_CACHE_SIZE } from "./recent-source.ts";
import { type TupleDictionary, tupleSlotSource, wordsHashSource } from "./tuple-dictionary.ts";

const STATES_PER_FOLDING_BATCH = 64;

/** The value of `marks` for a waiting state that was folded recently. Otherwise it is 1 or 0: whether properties must see the state. */
const REPEATED = -1;

/** The generated functions that answer requests, by the kind of tuple. */
const ANSWERING_FUNCTIONS = ["numberSheets", "numberPairs"] as const;

interface BatchFoldingOptions {
  readonly tuples: readonly TupleDictionary[];
  readonly words: number;
  /** The name of the state that steps are taken from. */
  readonly before: string;
  /** Code that sends a folded state on. It has the two numbers in `first` and `second`, and the flag `isRelevant`. */
  readonly send: string;
}

/**
 * Generates `foldLater(isRelevant)`, which adds the state in `w` to the batch, and `foldWaiting()`, which folds and sends the states
 * of the batch. Either may overwrite `w`. The code of `treeCompressionSource` must be in scope.
 *
 * `numbers` has a row for each waiting state, with the number of each of its tuples, or 0 if that is not known yet. A *request* is the
 * index in `numbers` that a look-up fills, followed by the words of the tuple.
 */
export function batchFoldingSource(unit: GeneratedCodeUnit, options: BatchFoldingOptions): string {
  const { tuples, words, before, send } = options;
  const { halves, all } = foldingTreeOf(words);
  const [sheets = [], ...pairLevels] = levelsOf(all);
  const requestWords = sheets.length * (1 + Math.max(...tuples.map(({ width }) => width)));
  const eachWaiting = (code: string): string =>
    `for (let i = 0, row = 0; i < count; i++, row += ${all.length}) { if (marks[i] === ${REPEATED}) continue; ${code} }`;
  const foldPairs = (pairs: readonly FoldedTuple[]): string => {
    const requests = pairs.map((pair) => `if (${numberSource(pair)} === 0) { ${requestSource(pair)} }`);
    return `${eachWaiting(requests.join("\n"))} ${ANSWERING_FUNCTIONS[1]}();`;
  };
  return `
    const numbers = offHeap(${STATES_PER_FOLDING_BATCH * all.length}), marks = offHeap(${STATES_PER_FOLDING_BATCH});
    const requests = offHeap(${STATES_PER_FOLDING_BATCH * requestWords}), homes = offHeap(${STATES_PER_FOLDING_BATCH * sheets.length});
    const recentSheets = offHeap(${SUCCESSOR_CACHE_SIZE * sheets.length});
    let waiting = 0, requested = 0;
    ${tuples.map((dictionary, kind) => answerRequestsSource(unit, dictionary, kind)).join("\n")}
    function foldLater(isRelevant) {
      const row = waiting * ${all.length};
      ${all.map((tuple) => compareWithParentSource(tuple, before)).join("\n")}
      marks[waiting] = isRelevant ? 1 : 0;
      if (++waiting === ${STATES_PER_FOLDING_BATCH}) foldWaiting();
    }
    function foldWaiting() {
      const count = waiting;
      waiting = 0;
      ${ANSWERING_FUNCTIONS[0]}();
      ${eachWaiting(markIfRecentSource(sheets))}
      ${pairLevels.map(foldPairs).join("\n")}
      if (isLost) return;
      ${eachWaiting(`const first = ${numberSource(halves[0]!)}, second = ${numberSource(halves[1]!)}, isRelevant = marks[i] === 1; ${send}`)}
    }`;
}

/** The tuples by their height in the tree, beginning with the sheets. */
function levelsOf(all: readonly FoldedTuple[]): FoldedTuple[][] {
  const heightOf = ({ parts: [part] }: FoldedTuple): number =>
    typeof part === "object" && "parts" in part ? 1 + heightOf(part) : 0;
  const levels = Array.from({ length: 1 + heightOf(all.at(-1)!) }, (): FoldedTuple[] => []);
  for (const tuple of all) levels[heightOf(tuple)]!.push(tuple);
  return levels;
}

const numberSource = ({ at }: FoldedTuple): string => `numbers[row + ${at}]`;

/** Generates code that adds a request for the number of a tuple. */
function requestSource({ parts, at }: FoldedTuple): string {
  const values = parts.map((part) =>
    part === "nothing" ? "0" : "word" in part ? `w[${part.word}]` : numberSource(part),
  );
  return `const to = requested; requested = to + ${1 + parts.length};
    ${[`row + ${at}`, ...values].map((value, i) => `requests[to + ${i}] = ${value};`).join(" ")}`;
}

/** Generates code that gives a tuple the number that it has in the parent state, if it is unchanged. A changed sheet is requested. */
function compareWithParentSource(tuple: FoldedTuple, before: string): string {
  const { parts, kind, at } = tuple;
  const tests = parts.flatMap((part) =>
    part === "nothing"
      ? []
      : "word" in part
        ? `w[${part.word}] === ${before}[${part.word}]`
        : `isSame${part.at}`,
  );
  return `const isSame${at} = ${tests.join(" && ") || "true"};
    ${numberSource(tuple)} = isSame${at} ? known[${at}] : 0;
    ${kind === 0 ? `if (!isSame${at}) { ${requestSource(tuple)} }` : ""}`;
}

/** Generates code that marks a waiting state if it is in the cache of recent states, and otherwise adds it there. */
function markIfRecentSource(sheets: readonly FoldedTuple[]): string {
  const numbers = sheets.map(numberSource);
  return `let h;
    const place = (${wordsHashSource(numbers)} & ${SUCCESSOR_CACHE_SIZE - 1}) * ${sheets.length};
    if (${numbers.map((number, i) => `recentSheets[place + ${i}] === ${number}`).join(" && ")}) marks[i] = ${REPEATED};
    else { ${numbers.map((number, i) => `recentSheets[place + ${i}] = ${number};`).join(" ")} }`;
}

/** Generates the function that answers all requests from one dictionary. It first touches their slots, and then their entries. */
function answerRequestsSource(unit: GeneratedCodeUnit, dictionary: TupleDictionary, kind: number): string {
  const { width } = dictionary;
  const numberOf = TUPLE_NUMBERING_FUNCTIONS[kind]!;
  const places = unit.bind(dictionary.places, "places");
  const tuple = Array.from({ length: width }, (_, i) => `requests[at + ${i + 1}]`);
  return `function ${ANSWERING_FUNCTIONS[kind]}() {
    const end = requested;
    requested = 0;
    let count = 0, touched = 0, h;
    for (let at = 0; at < end; at += ${1 + width}) homes[count++] = ${tupleSlotSource(tuple, unit.bind(dictionary.counts, "counts"))};
    for (let i = 0; i < count; i++) homes[i] = ${places}[homes[i]];
    // A slot that another worker has claimed is negative.
    for (let i = 0; i < count; i++) touched ^= ${unit.bind(dictionary.entries, "entries")}[(homes[i] & ~(homes[i] >> 31)) * ${width}];
    sink = touched;
    for (let at = 0; at < end; at += ${1 + width}) numbers[requests[at]] = ${numberOf}(${tuple.join()});
  }`;
}
