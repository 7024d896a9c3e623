/**
 * Speeds up bodies that index arrays of values. On a packed state, `s.votes[n]` calls an accessor, and V8 is slow at
 * accessors with numeric names. Such a body therefore gets an *open* array: an ordinary array of the decoded values.
 * Its changes are packed when the body returns. Ranges are checked only then, so a bad value that the body overwrites
 * goes unnoticed.
 */

import { OutOfRange } from "./errors.ts";

/** Manages an open array, or an array of them. Its class is generated for each type. */
export interface UnpackedArray {
  /** Decodes the values from the current state. */
  fill(): void;
  /** Packs the changed values into the state, and restores the array's previous values. */
  pack(): void;
  /** Records a read of the whole array, if reads are tracked. */
  note(): void;
  /** Whether the running body has received it. */
  isGiven: boolean;
  /** Whether its values are those of the state being expanded. */
  isFresh: boolean;
  /** Whether another array has replaced it. */
  isRetired: boolean;
}

/** The part of `Place.retargetSource` that all open arrays share. */
export const retargetUnpackedArraySource = (array: string, address: string | undefined): string =>
  `${array}.isFresh = false; ${array}.isRetired = ${address === undefined};`;

/** Tracks the open arrays of one draft. */
export class UnpackedArrays {
  /** How many arrays the running body has received. */
  count = 0;
  readonly #given: UnpackedArray[] = [];
  #filled = 0;
  readonly #fresh: UnpackedArray[] = [];
  readonly #all: { readonly path: string; readonly cells: readonly unknown[] }[] = [];
  #wroteBeside = false;

  /** Registers an array that bodies may receive; called by generated code. */
  watch(path: string, cells: readonly unknown[]): void {
    this.#all.push({ path, cells });
  }

  /** @throws TypeError if a body added a property that is not an element, which would leak into other states */
  check(): void {
    for (const { path, cells } of this.#all) {
      const stray = Object.keys(cells)[cells.length];
      if (stray !== undefined) throw new TypeError(`${path}.${stray} is no element of the array`);
    }
  }

  /** Called by generated code before a body gets an array for the first time. */
  give(array: UnpackedArray): void {
    if (!array.isFresh) this.#fill(array);
    array.note();
    array.isGiven = true;
    this.#given[this.count++] = array;
  }

  #fill(array: UnpackedArray): void {
    array.fill();
    array.isFresh = true;
    this.#fresh[this.#filled++] = array;
  }

  /** Packs the body's changes. The next body starts from the same state, or from a newly loaded one.  @throws OutOfRange */
  close(): void {
    for (let i = 0; i < this.count; i++) {
      const array = this.#given[i]!;
      array.isGiven = false;
      array.pack();
    }
    this.count = 0;
    if (this.#wroteBeside) this.leave();
  }

  /** Drops what an interrupted body changed. */
  abandon(): void {
    while (this.count > 0) this.#given[--this.count]!.isGiven = false;
    this.leave();
  }

  /** Invalidates the decoded values, because the current state has changed. */
  leave(): void {
    for (let i = 0; i < this.#filled; i++) this.#fresh[i]!.isFresh = false;
    this.#filled = 0;
    this.#wroteBeside = false;
  }

  /** Runs a direct write to the state's words, and keeps the arrays that the body holds consistent with it. */
  beside(write: () => void): void {
    for (let i = 0; i < this.count; i++) this.#given[i]!.pack();
    write();
    this.leave();
    this.#wroteBeside = true;
    for (let i = 0; i < this.count; i++) if (!this.#given[i]!.isRetired) this.#fill(this.#given[i]!);
  }
}

/** Throws because a body changed the length of an array, which must be `length`. */
export function throwArrayLengthChanged(path: string, cells: readonly unknown[], length: number): never {
  throw new OutOfRange(`${path}.length`, cells.length, String(length));
}
