/** Computes the dependence relation between moves from the overlap of their footprints. */

import type { BitPosition } from "../../../modelling/schema/drafts/layout.ts";
import type { MoveFootprintRecorder, MoveReadWriteMasks } from "../steps/move-recorder.ts";

/** A set of moves, one bit each. */
export type MoveSet = Int32Array;

export function isInMoveSet(set: MoveSet, move: number): boolean {
  return ((set[move >> 5]! >>> (move & 31)) & 1) === 1;
}

export function addToMoveSet(set: MoveSet, move: number): void {
  set[move >> 5]! |= 1 << move;
}

/** For each move, finds the other moves that can affect it. */
export class MoveDependenceRelation {
  readonly #moves: MoveFootprintRecorder;
  readonly #footprints: MoveReadWriteMasks;
  readonly #words: number;
  /** For each bit, the moves that need it or draw from it, read it, write it, and add it. */
  readonly #looking: readonly MoveSet[];
  readonly #reading: readonly MoveSet[];
  readonly #writing: readonly MoveSet[];
  readonly #adding: readonly MoveSet[];

  constructor(moves: MoveFootprintRecorder, footprints: MoveReadWriteMasks, words: number) {
    this.#footprints = footprints;
    this.#moves = moves;
    this.#words = words;
    const { read, wrote, added } = footprints;
    this.#reading = this.#byBit((move) => this.#bits(read, move));
    this.#writing = this.#byBit((move) => this.#bits(wrote, move));
    this.#adding = this.#byBit((move) => this.#bits(added, move));
    this.#looking = this.#byBit((move) => this.#conditions(move));
  }

  /**
   * Moves that may not commute with a move. Adding to a set commutes with adding, and with moves that need an element.
   */
  conflicts(move: number): MoveSet {
    const { wrote, added } = this.#footprints;
    const others = this.#disturbing(move);
    for (const touching of [this.#reading, this.#looking])
      this.#unite(others, touching, this.#bits(wrote, move));
    this.#unite(others, this.#reading, this.#bits(added, move));
    return without(others, move);
  }

  /** Moves that can enable a move that is disabled or changes nothing. */
  enablers(move: number): MoveSet {
    const others = this.#disturbing(move);
    this.#unite(others, this.#adding, this.#moves.moves[move]!.draws);
    return without(others, move);
  }

  /** Moves that can set a bit. */
  setters({ word, shift }: BitPosition): MoveSet {
    const at = 32 * word + shift;
    return this.#writing[at]!.map((moves, i) => moves | this.#adding[at]![i]!);
  }

  /** Whether moves change these bits only by adding to a set. */
  areOnlyAdded(mask: Int32Array): boolean {
    return this.#footprints.wrote.every((bits, i) => (bits & mask[i % this.#words]!) === 0);
  }

  /**
   * Moves that write what a move touches or depends on, or add to what it reads or writes. To clear a set changes nothing
   * until an element is added.
   */
  #disturbing(move: number): MoveSet {
    const { read, wrote, added } = this.#footprints;
    const others = this.#none();
    for (const bits of [read, wrote, added].map((prints) => this.#bits(prints, move)))
      this.#unite(others, this.#writing, bits);
    this.#unite(others, this.#writing, this.#conditions(move));
    for (const prints of [read, wrote]) this.#unite(others, this.#adding, this.#bits(prints, move));
    return others;
  }

  #bits(prints: Int32Array, move: number): Int32Array {
    return prints.subarray(move * this.#words, (move + 1) * this.#words);
  }

  /** Bits that a move needs or draws from. */
  #conditions(move: number): Int32Array {
    const { needs, draws } = this.#moves.moves[move]!;
    const bits = draws.slice();
    for (const { word, shift } of needs) bits[word]! |= 1 << shift;
    return bits;
  }

  #none(): MoveSet {
    return new Int32Array(Math.ceil(this.#moves.moves.length / 32));
  }

  #byBit(bitsOf: (move: number) => Int32Array): MoveSet[] {
    const moves = Array.from({ length: 32 * this.#words }, () => this.#none());
    for (const move of this.#moves.moves.keys())
      for (const bit of positionsOfSetBits(bitsOf(move))) addToMoveSet(moves[bit]!, move);
    return moves;
  }

  /** Adds `moves[bit]` to `set` for each bit of `bits`. */
  #unite(set: MoveSet, moves: readonly MoveSet[], bits: Int32Array): void {
    for (const bit of positionsOfSetBits(bits))
      for (let i = 0; i < set.length; i++) set[i]! |= moves[bit]![i]!;
  }
}

function without(set: MoveSet, move: number): MoveSet {
  set[move >> 5]! &= ~(1 << move);
  return set;
}

/** The positions of the bits that are set, ascending. */
export function* positionsOfSetBits(words: Int32Array): Generator<number> {
  for (const [word, bits] of words.entries()) {
    for (let left = bits; left !== 0; left &= left - 1) yield 32 * word + 31 - Math.clz32(left & -left);
  }
}
