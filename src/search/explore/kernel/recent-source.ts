/**
 * Generates a small cache of recently sent successors. Steps of different nodes often commute, so duplicates come close
 * together.
 */

import { andOverWordsSource, eachWordSource } from "../steps/word-source.ts";
import { hashTagSource } from "./visited-table-source.ts";

/** Successors in the cache. Four times as many tiny ones still fit into a core's own cache. */
export const SUCCESSOR_CACHE_SIZE = 8192;
const RECENT_TINY = 4 * SUCCESSOR_CACHE_SIZE;

interface RecentSource {
  readonly declare: string;
  /** Code that returns if the state in `w` is in the cache, and otherwise adds it. */
  readonly pass: string;
}

/** For whole states; `pass` also declares the `tag`. */
export function successorCacheSource(words: readonly string[]): RecentSource {
  const { length } = words;
  return {
    declare: `const recentTags = new Int32Array(${SUCCESSOR_CACHE_SIZE}), recent = new Int32Array(${SUCCESSOR_CACHE_SIZE * length});`,
    pass: `${hashTagSource(words)}
      const slot = tag >>> ${32 - Math.log2(SUCCESSOR_CACHE_SIZE)}, place = slot * ${length};
      if (recentTags[slot] === tag && ${andOverWordsSource(length, (i) => `recent[place + ${i}] === ${words[i]}`)}) return;
      recentTags[slot] = tag;
      ${eachWordSource(length, (i) => `recent[place + ${i}] = ${words[i]};`)}`,
  };
}

/** For one or two words of 31 bits, so −1 marks an empty slot. Most successors end here, before their tag is computed. */
export function tinySuccessorCacheSource(words: number): RecentSource {
  return {
    declare: `const recent = new Int32Array(${2 * RECENT_TINY}).fill(-1);`,
    pass: `const low = w[0], high = ${words === 2 ? "w[1]" : "0"};
      const place = ((Math.imul(low, 0x9e3779b1) ^ Math.imul(high, 0x85ebca6b)) >>> ${32 - Math.log2(RECENT_TINY)}) << 1;
      if (recent[place] === low && recent[place + 1] === high) return;
      recent[place] = low;
      recent[place + 1] = high;`,
  };
}
