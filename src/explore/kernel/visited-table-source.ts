/** The sources of looking states up: how one is mixed into a tag, whose it is, and what is done with a batch of them. */

import { every } from "../steps/word-source.ts";
import { Control, type Memory, type SlotLayout, shareWords } from "./memory.ts";

/** The rounds of {@link mixTiny}: each changes one half by what the other one is. */
const ROUNDS = [
  "h = Math.imul(y ^ 0x5bd1e995, 0x9e3779b1); x ^= (h ^ (h >>> 15)) & 0x7fffffff;",
  "h = Math.imul(x + 0x3c6ef372, 0x85ebca6b); y ^= (h ^ (h >>> 13)) & 0x7fffffff;",
  "h = Math.imul(y ^ 0x27d4eb2f, 0xc2b2ae35); x ^= (h ^ (h >>> 16)) & 0x7fffffff;",
  "h = Math.imul(x + 0x165667b1, 0x9e3779b1); y ^= (h ^ (h >>> 14)) & 0x7fffffff;",
];

/**
 * A tiny state stands in the table itself, mixed by a bijection of its two 31-bit words (a Feistel network), so equal
 * entries are equal states and nothing else need be compared. Both words keep a bit that says they are there.
 */
export function mixTiny(words: number): string {
  return `
    let x = w[0], y = ${words === 2 ? "w[1]" : "0"}, h;
    ${ROUNDS.join(" ")}
    const tag = (y << 1) | 1, rest = x | 0x80000000;`;
}

/** The words of a tiny state again, from what {@link mixTiny} made of them. */
function unmixTiny(tag: string, rest: string): string {
  return `
    let x = ${rest} & 0x7fffffff, y = ${tag} >>> 1, h;
    ${ROUNDS.toReversed().join(" ")}`;
}

/** A tag of 32 bits of some words, its top bits the state's place in the table; states with equal tags are compared. */
export function mixExact(words: readonly string[]): string {
  return `
    let h = 0x2545f491;
    ${words.map((word) => `h = Math.imul(h ^ ${word}, 0x9e3779b1); h ^= h >>> 15;`).join(" ")}
    h = Math.imul(h ^ (h >>> 16), 0x85ebca6b); h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
    const tag = (h ^ (h >>> 16)) | 1;`;
}

/** Where in a share the search for a tag begins: its top bits, of which `shift` and `factor` say how many slots they are for. */
export function homeOf({ slotWords }: SlotLayout, tag: string, shift = "shift", factor = "factor"): string {
  return slotWords === 2
    ? `((${tag} >>> ${shift}) << 1)`
    : `(Math.imul(${tag} >>> 2, ${factor}) >>> (${shift} - 1))`;
}

/** Statements that declare both, for a table as large as `control` says. */
export const SIZE = `const shift = 32 - control[${Control.tableBits}], factor = 2 + control[${Control.tableHalf}];`;

/** Statements that find `tag` again for the first word of a slot. */
export function tagAt(layout: SlotLayout, entry: string): string {
  if (layout.slotWords === 2) return `const tag = ${entry};`;
  const words = Array.from({ length: layout.kept }, (_, i) => `arena[state + ${i}]`);
  return `const state = ${stateAt(layout, entry)}; ${mixExact(words)}`;
}

/** What the first word of a slot has of a tag: all, or what there is room for above the index. */
export function markOf({ slotWords, indexBits }: SlotLayout, tag: string): string {
  return slotWords === 2 ? tag : `((${tag} >>> 3) << ${indexBits})`;
}

/** Whether such a word may be that of a state with a mark. */
export function isMarked({ slotWords, indexBits }: SlotLayout, entry: string, mark: string): string {
  return slotWords === 2 ? `${entry} === ${mark}` : `((${entry} ^ ${mark}) >>> ${indexBits}) === 0`;
}

/** Where the state of the slot at `at` begins in the arena; the slot's first word is `entry`. */
export function stateAt({ slotWords, indexBits, kept }: SlotLayout, entry: string): string {
  return slotWords === 2
    ? `(table[at + 1] - 1) * ${kept}`
    : `((${entry} & ${2 ** indexBits - 1}) - 1) * ${kept}`;
}

/** Statements that put a state with a mark into the slot at `at`. */
export function enterSource({ slotWords }: SlotLayout): string {
  return slotWords === 2 ? "table[at] = mark; table[at + 1] = index + 1;" : "table[at] = mark | (index + 1);";
}

/** Whether all of a state stands in its slot. */
export function isTiny({ slotWords, kept }: SlotLayout): boolean {
  return slotWords === 2 && kept <= 2;
}

/** Source of the worker that a state belongs to: not by the top bits of its tag, which are its place in the share. */
export function ownerOf(tag: string, workers: number): string {
  return workers === 1 ? "0" : `(${tag} >>> 1) % ${workers}`;
}

/** How far probing often comes, in words of the table: half of the time that is in another cache line. */
const FURTHER = 8;

/**
 * Words of an entry of the mail: the tag, whose lowest bit says whether properties have to look, then what is kept of the state,
 * or the rest of a tiny one.
 */
export function entryWords(layout: SlotLayout): number {
  return isTiny(layout) ? 2 : layout.kept + 1;
}

/** Statements that get ready what is kept of the state in the entry at `e` of the mail, and the sources of its words. */
export function entrySource(layout: SlotLayout): {
  readonly prepare: string;
  readonly kept: readonly string[];
} {
  const { kept } = layout;
  if (isTiny(layout))
    return { prepare: unmixTiny("mail[e]", "mail[e + 1]"), kept: ["x", "y"].slice(0, kept) };
  return { prepare: "", kept: Array.from({ length: kept }, (_, i) => `mail[e + ${i + 1}]`) };
}

export interface LookUpOptions {
  readonly memory: Memory;
  /** The stops from which on nothing is looked up any more. */
  readonly dropsFrom: number;
}

/**
 * Source of `lookUp(from, n, sender, owner)`, which looks up `n` entries of the mail that begin at `from`, come to by the worker
 * `sender`, in the share of the worker `owner`. Their table slots are touched one after another, so that the cache misses
 * overlap, and only then probed.
 */
export function lookUpSource({ memory, dropsFrom }: LookUpOptions): string {
  const { kept, slotWords } = memory;
  const standsItself = isTiny(memory);
  const entry = entryWords(memory);
  const home = (tag: string): string => `share + ${homeOf(memory, tag)}`;
  const isKnown = standsItself
    ? "other === mark && table[at + 1] === mail[e + 1]"
    : `${isMarked(memory, "other", "mark")} && isAt(${stateAt(memory, "other")}, e)`;
  const prefetch = standsItself
    ? ""
    : `for (let e = from; e < end; e += ${entry}) {
        const at = ${home("mail[e]")}, other = table[at];
        if (other !== 0 && ${isMarked(memory, "other", markOf(memory, "(mail[e] | 1)"))}) touched ^= arena[${stateAt(memory, "other")}];
      }`;
  const enter = standsItself ? "table[at] = mark; table[at + 1] = mail[e + 1];" : enterSource(memory);
  return `function isAt(state, e) { return ${every(kept, (i) => `arena[state + ${i}] === mail[e + ${i + 1}]`)}; }
  function lookUp(from, n, sender, owner) {
    if (control[${Control.stop}] >= ${dropsFrom}) return;
    const share = ${memory.workers === 1 ? 0 : `owner * ${shareWords(memory)}`}, end = from + n * ${entry};
    ${SIZE}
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
      const mark = ${markOf(memory, "tag")};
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
    if (added > 0) Atomics.add(control, ${Control.states}, added);
    for (let i = 0; i < news; i++) inform(fresh[i]);
  }`;
}
