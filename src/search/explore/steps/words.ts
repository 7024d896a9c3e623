/** Allocates and copies the arrays of words that generated code and worker threads use. */

/**
 * Allocates words at a fixed address, which V8 can embed in optimized code. A short array made without a buffer has
 * none.
 */
export function allocateOffHeapWords(words: number): Int32Array {
  return new Int32Array(new ArrayBuffer(4 * words));
}

/**
 * glibc takes a buffer between these sizes from its heap once a similar one was freed. Then every page is resident, and few are
 * given back: each of many small searches would keep megabytes. A larger buffer is mapped, and costs only the pages that are used.
 */
const [MAX_SMALL_BYTES, MIN_MAPPED_BYTES] = [2 ** 17, 2 ** 25];

/** Allocates words that all threads share. Their buffer may be longer than they are. */
export function allocateSharedWords(words: number): Int32Array {
  const bytes = 4 * words;
  const reserved = bytes > MAX_SMALL_BYTES ? Math.max(bytes, MIN_MAPPED_BYTES) : bytes;
  return new Int32Array(new SharedArrayBuffer(reserved), 0, words);
}

/** The length of an array that may have 2^31 words or more. Node 26's optimized code can take its `length` for negative. */
export const wordCountOf = (words: Int32Array): number => words.byteLength / 4;

/**
 * The distance in words between values that different threads write, which avoids false sharing. Cache lines have 64
 * bytes, and some processors fetch two at once.
 */
export const CACHE_LINE_WORDS = 32;

/** A longer copy of an array: by default, twice as long. */
export function growWords(words: Int32Array, length = 2 * words.length): Int32Array<ArrayBuffer> {
  const longer = new Int32Array(length);
  longer.set(words);
  return longer;
}

/** Copies a state. */
export function copyWords(from: Int32Array, to: Int32Array): void {
  for (let i = 0; i < from.length; i++) to[i] = from[i]!;
}
