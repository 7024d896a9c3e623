/** Persistent sorted lists for large plain states. An insertion copies one piece of the list instead of all of it. */

/** Arrays up to this length are copied whole. */
const SHORT = 2048;
const PIECE = 256;

/** An immutable list stored in pieces, with the array methods that sets need. */
export class ChunkedList<V> {
  readonly pieces: readonly (readonly V[])[];
  readonly length: number;
  /** How many elements stand before each piece. */
  readonly #starts: Int32Array;

  constructor(pieces: readonly (readonly V[])[]) {
    this.pieces = pieces;
    this.#starts = new Int32Array(pieces.length);
    let length = 0;
    for (let i = 0; i < pieces.length; i++) {
      this.#starts[i] = length;
      length += pieces[i]!.length;
    }
    this.length = length;
  }

  at(i: number): V | undefined {
    const number = this.#find(i);
    return this.pieces[number]?.[i - this.#starts[number]!];
  }

  /** The number of leading elements that satisfy `isBefore`, found by binary search. */
  count(isBefore: (value: V) => boolean): number {
    const number = Math.max(0, partitionPoint(this.pieces.length, (i) => isBefore(this.pieces[i]![0]!)) - 1);
    const piece = this.pieces[number]!;
    return this.#starts[number]! + partitionPoint(piece.length, (i) => isBefore(piece[i]!));
  }

  toSpliced(at: number, gone: number, ...come: V[]): ChunkedList<V> {
    const number = this.#find(at);
    const piece = this.pieces[number]!.toSpliced(at - this.#starts[number]!, gone, ...come);
    const halves = piece.length <= PIECE ? [piece] : [piece.slice(0, PIECE / 2), piece.slice(PIECE / 2)];
    return new ChunkedList(this.pieces.toSpliced(number, 1, ...halves.filter(({ length }) => length > 0)));
  }

  slice(from: number, to: number): V[] {
    return Array.from({ length: to - from }, (_, i) => this.at(from + i)!);
  }

  some(test: (value: V) => boolean): boolean {
    return this.pieces.some((piece) => piece.some(test));
  }

  every(test: (value: V) => boolean): boolean {
    return this.pieces.every((piece) => piece.every(test));
  }

  find(test: (value: V) => boolean): V | undefined {
    for (const piece of this.pieces) for (const value of piece) if (test(value)) return value;
    return undefined;
  }

  filter(test: (value: V) => boolean): V[] {
    return this.pieces.flatMap((piece) => piece.filter(test));
  }

  [Symbol.iterator](): Iterator<V> {
    return this.pieces.flat()[Symbol.iterator]();
  }

  /** Serializes as an ordinary array. */
  toJSON(): readonly V[] {
    return this.pieces.flat();
  }

  /** The number of the piece that holds element `i`. The position past the end belongs to the last piece. */
  #find(i: number): number {
    return Math.max(0, partitionPoint(this.pieces.length, (number) => this.#starts[number]! <= i) - 1);
  }
}

/** Binary search: how many of 0 … `numbers` − 1 pass `test`. All that pass must precede all that fail. */
export function partitionPoint(numbers: number, test: (i: number) => boolean): number {
  let [low, high] = [0, numbers];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Like `toSpliced`, but turns a long array into a {@link ChunkedList}. */
export function spliceList<V>(
  elements: readonly V[],
  at: number,
  gone: number,
  ...come: readonly V[]
): readonly V[] {
  if (elements.length < SHORT || !Array.isArray(elements)) return elements.toSpliced(at, gone, ...come);
  const pieces = Array.from({ length: Math.ceil(elements.length / PIECE) }, (_, i) =>
    elements.slice(i * PIECE, (i + 1) * PIECE),
  );
  return new ChunkedList(pieces).toSpliced(at, gone, ...come) as unknown as readonly V[];
}

/** Replaces each {@link ChunkedList} in a value by an array. Parts that contain none are not copied. */
export function chunkedListsToArrays<V>(value: V, known: WeakMap<object, unknown>): V {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value) && typeof value[0] !== "object") return value;
  if (value instanceof ChunkedList && !known.has(value)) known.set(value, value.toJSON());
  if (!known.has(value)) {
    const parts = Object.entries(value).map(
      ([name, part]) => [name, part, chunkedListsToArrays(part, known)] as const,
    );
    const isSame = parts.every(([, was, is]) => was === is);
    const copy = Array.isArray(value)
      ? parts.map(([, , part]) => part)
      : Object.fromEntries(parts.map(([name, , part]) => [name, part]));
    known.set(value, isSame ? value : copy);
  }
  return known.get(value) as V;
}
