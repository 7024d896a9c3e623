/**
 * Arrays of values as bodies that index them want them: `s.votes[n]` of a packed state has to call an accessor, which V8 does
 * slowly for names that are numbers. So what such a body is given is an ordinary array of the decoded values, and what it
 * changed there is packed when it is done. Then values that do not fit are refused, too; one that was replaced in time is not seen.
 */

import { OutOfRange } from "./type.ts";

/** An array of the state that can be given to bodies, or several; generated for each type. */
export interface OpenArray {
  /** Has the values be those of the state in hand. */
  fill(): void;
  /** Packs what was changed since, and has the values be what they were. */
  pack(): void;
  /** Notes that it is read, where that is noted. */
  note(): void;
  /** Whether it was given to the body that runs. */
  isGiven: boolean;
  /** Whether its values are those of the state that steps are taken from. */
  isFresh: boolean;
  /** Whether another array has taken its place. */
  isRetired: boolean;
}

/** The part of `Place.aimSource` that all open arrays share. */
export const aimOpen = (array: string, address: string | undefined): string =>
  `${array}.isFresh = false; ${array}.isRetired = ${address === undefined};`;

/** What was done with the arrays of a draft. */
export class OpenArrays {
  /** How many the body that runs was given. */
  count = 0;
  readonly #given: OpenArray[] = [];
  #filled = 0;
  readonly #fresh: OpenArray[] = [];
  readonly #all: { readonly path: string; readonly cells: readonly unknown[] }[] = [];
  #wroteBeside = false;

  /** Called by generated code with each array that bodies can get. */
  watch(path: string, cells: readonly unknown[]): void {
    this.#all.push({ path, cells });
  }

  /** Looks whether bodies gave arrays anything that is no element, which would outlast the state.  @throws TypeError */
  check(): void {
    for (const { path, cells } of this.#all) {
      const stray = Object.keys(cells)[cells.length];
      if (stray !== undefined) throw new TypeError(`${path}.${stray} is no element of the array`);
    }
  }

  /** Called by generated code before a body gets an array for the first time. */
  give(array: OpenArray): void {
    if (!array.isFresh) this.#fill(array);
    array.note();
    array.isGiven = true;
    this.#given[this.count++] = array;
  }

  #fill(array: OpenArray): void {
    array.fill();
    array.isFresh = true;
    this.#fresh[this.#filled++] = array;
  }

  /** Packs what the body changed. The next one begins from the same state, or from one that is loaded.  @throws OutOfRange */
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

  /** Another state is in hand. */
  leave(): void {
    for (let i = 0; i < this.#filled; i++) this.#fresh[i]!.isFresh = false;
    this.#filled = 0;
    this.#wroteBeside = false;
  }

  /** Has `write` change words of the state in which there may be arrays that the body has. */
  beside(write: () => void): void {
    for (let i = 0; i < this.count; i++) this.#given[i]!.pack();
    write();
    this.leave();
    this.#wroteBeside = true;
    for (let i = 0; i < this.count; i++) if (!this.#given[i]!.isRetired) this.#fill(this.#given[i]!);
  }
}

/** Refuses what a body did to an array besides changing its elements: `length` is how many there should be. */
export function misshapen(path: string, cells: readonly unknown[], length: number): never {
  throw new OutOfRange(`${path}.length`, cells.length, String(length));
}
