/**
 * Generates the code of the visited table: hashing a state to a tag, choosing its owner, and looking up a batch of
 * states.
 */

import { andOverWordsSource } from "../steps/word-source.ts";
import {
  SearchControlIndex,
  type SearchMemory,
  type SlotLayout,
  wordsPerTableShare,
} from "./search-memory.ts";

/** The rounds of {@link tinyStateHashTagSource}: each XORs one half with a hash of the other. */
const ROUNDS = [
  "h = Math.imul(y ^ 0x5bd1e995, 0x9e3779b1); x ^= (h ^ (h >>> 15)) & 0x7fffffff;",
  "h = Math.imul(x + 0x3c6ef372, 0x85ebca6b); y ^= (h ^ (h >>> 13)) & 0x7fffffff;",
  "h = Math.imul(y ^ 0x27d4eb2f, 0xc2b2ae35); x ^= (h ^ (h >>> 16)) & 0x7fffffff;",
  "h = Math.imul(x + 0x165667b1, 0x9e3779b1); y ^= (h ^ (h >>> 14)) & 0x7fffffff;",
];

/**
 * Generates the `tag` and `rest` of a tiny state, which is stored in the table itself. A bijection (a Feistel network)
 * mixes its two 31-bit words, so equal entries are equal states. Both words get a set bit, which tells them from an
 * empty slot.
 */
export function tinyStateHashTagSource(words: number): string {
  return `
    let x = w[0], y = ${words === 2 ? "w[1]" : "0"}, h;
    ${ROUNDS.join(" ")}
    const tag = (y << 1) | 1, rest = x | 0x80000000;`;
}

/** Generates the inverse of {@link tinyStateHashTagSource}. */
function unmixTiny(tag: string, rest: string): string {
  return `
    let x = ${rest} & 0x7fffffff, y = ${tag} >>> 1, h;
    ${ROUNDS.toReversed().join(" ")}`;
}

/**
 * Generates `tag`, a 32-bit hash of some words. Its top bits select the home slot; states with equal tags are compared
 * in full.
 */
export function hashTagSource(words: readonly string[]): string {
  return `
    let h = 0x2545f491;
    ${words.map((word) => `h = Math.imul(h ^ ${word}, 0x9e3779b1); h ^= h >>> 15;`).join(" ")}
    h = Math.imul(h ^ (h >>> 16), 0x85ebca6b); h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
    const tag = (h ^ (h >>> 16)) | 1;`;
}

/**
 * Generates the offset of a tag's home slot in a share, from its top bits. `shift` and `factor` encode the size of the
 * share.
 */
export function homeSlotSource(
  { slotWords }: SlotLayout,
  tag: string,
  shift = "shift",
  factor = "factor",
): string {
  return slotWords === 2
    ? `((${tag} >>> ${shift}) << 1)`
    : `(Math.imul(${tag} >>> 2, ${factor}) >>> (${shift} - 1))`;
}

/** Declares `shift` and `factor` for the current size of the table. */
export const TABLE_SIZE_SOURCE = `const shift = 32 - control[${SearchControlIndex.tableBits}], factor = 2 + control[${SearchControlIndex.tableHalf}];`;

/** Generates code that recovers `tag` from the first word of a slot. */
export function slotTagSource(layout: SlotLayout, entry: string): string {
  if (layout.slotWords === 2) return `const tag = ${entry};`;
  const words = Array.from({ length: layout.kept }, (_, i) => `arena[state + ${i}]`);
  return `const state = ${stateOffsetSource(layout, entry)}; ${hashTagSource(words)}`;
}

/**
 * Generates a tag's *mark*, the part that the first word of a slot stores: all of it, or the bits that fit above the
 * index.
 */
export function slotFingerprintSource({ slotWords, indexBits }: SlotLayout, tag: string): string {
  return slotWords === 2 ? tag : `((${tag} >>> 3) << ${indexBits})`;
}

/** Generates a test whether the first word of a slot has this mark. */
export function hasFingerprintSource(
  { slotWords, indexBits }: SlotLayout,
  entry: string,
  mark: string,
): string {
  return slotWords === 2 ? `${entry} === ${mark}` : `((${entry} ^ ${mark}) >>> ${indexBits}) === 0`;
}

/** Generates the arena offset of the state in the slot at `at`, whose first word is `entry`. */
export function stateOffsetSource({ slotWords, indexBits, kept }: SlotLayout, entry: string): string {
  return slotWords === 2
    ? `(table[at + 1] - 1) * ${kept}`
    : `((${entry} & ${2 ** indexBits - 1}) - 1) * ${kept}`;
}

/** Generates code that writes `mark` and `index` into the slot at `at`. */
export function writeSlotSource({ slotWords }: SlotLayout): string {
  return slotWords === 2 ? "table[at] = mark; table[at + 1] = index + 1;" : "table[at] = mark | (index + 1);";
}

/** Whether a slot holds the whole state. */
export function hasWholeStatesInSlots({ slotWords, kept }: SlotLayout): boolean {
  return slotWords === 2 && kept <= 2;
}

/** Generates the worker that owns a tag. It does not use the top bits, which select the slot within the share. */
export function ownerWorkerSource(tag: string, workers: number): string {
  return workers === 1 ? "0" : `(${tag} >>> 1) % ${workers}`;
}

/** A distance in words that probing often covers. Half of the time, that is in another cache line. */
const FURTHER = 8;

/**
 * Words of a mail entry: the tag, whose lowest bit says whether properties must be evaluated, then the stored words of
 * the state, or the `rest` of a tiny one.
 */
export function wordsPerSentState(layout: SlotLayout): number {
  return hasWholeStatesInSlots(layout) ? 2 : layout.kept + 1;
}

/**
 * Generates access to the stored words of the mail entry at `e`: statements to run first, and an expression for each
 * word.
 */
export function sentStateWordsSource(layout: SlotLayout): {
  readonly prepare: string;
  readonly kept: readonly string[];
} {
  const { kept } = layout;
  if (hasWholeStatesInSlots(layout))
    return { prepare: unmixTiny("mail[e]", "mail[e + 1]"), kept: ["x", "y"].slice(0, kept) };
  return { prepare: "", kept: Array.from({ length: kept }, (_, i) => `mail[e + ${i + 1}]`) };
}

export interface VisitedLookUpOptions {
  readonly memory: SearchMemory;
  /** Look-ups end once the reason to stop is at least this `StopReason`. */
  readonly dropsFrom: number;
}

/**
 * Generates `lookUp(from, n, sender, owner)`. It looks up `n` mail entries, which begin at `from` and come from the
 * worker `sender`, in the share of the worker `owner`. It touches all their slots before it probes them, so that the
 * cache misses overlap.
 */
export function visitedLookUpSource({ memory, dropsFrom }: VisitedLookUpOptions): string {
  const { kept, slotWords } = memory;
  const isInSlot = hasWholeStatesInSlots(memory);
  const entry = wordsPerSentState(memory);
  const home = (tag: string): string => `share + ${homeSlotSource(memory, tag)}`;
  const isKnown = isInSlot
    ? "other === mark && table[at + 1] === mail[e + 1]"
    : `${hasFingerprintSource(memory, "other", "mark")} && isAt(${stateOffsetSource(memory, "other")}, e)`;
  const prefetch = isInSlot
    ? ""
    : `for (let e = from; e < end; e += ${entry}) {
        const at = ${home("mail[e]")}, other = table[at];
        if (other !== 0 && ${hasFingerprintSource(memory, "other", slotFingerprintSource(memory, "(mail[e] | 1)"))}) touched ^= arena[${stateOffsetSource(memory, "other")}];
      }`;
  const enter = isInSlot ? "table[at] = mark; table[at + 1] = mail[e + 1];" : writeSlotSource(memory);
  return `function isAt(state, e) { return ${andOverWordsSource(kept, (i) => `arena[state + ${i}] === mail[e + ${i + 1}]`)}; }
  function lookUp(from, n, sender, owner) {
    if (control[${SearchControlIndex.stop}] >= ${dropsFrom}) return;
    const share = ${memory.workers === 1 ? 0 : `owner * ${wordsPerTableShare(memory)}`}, end = from + n * ${entry};
    ${TABLE_SIZE_SOURCE}
    let touched = 0;
    for (let e = from; e < end; e += ${entry}) {
      const at = ${home("mail[e]")};
      touched ^= table[at] ^ table[at + ${FURTHER}];
    }
    ${prefetch}
    sink = touched;
    let added = 0, news = 0;
    for (let e = from; e < end; e += ${entry}) {
      const tag = mail[e] | 1;
      const mark = ${slotFingerprintSource(memory, "tag")};
      for (let at = ${home("tag")}; ; at += ${slotWords}) {
        const other = table[at];
        if (other === 0) {
          const index = append(e, ${memory.disk ? "owner" : "sender"});
          if (index < 0) break;
          ${enter}
          added++;
          if (mail[e] === tag) fresh[news++] = e;
          break;
        }
        if (${isKnown}) break;
      }
    }
    if (added > 0) Atomics.add(control, ${SearchControlIndex.states}, added);
    for (let i = 0; i < news; i++) reportState(fresh[i]);
  }`;
}
