/**
 * Partial-order reduction: chooses the steps of a state that a search must take, with stubborn sets (Valmari, "Stubborn
 * sets for reduced state space generation", 1989).
 *
 * A set of moves is stubborn if no sequence of moves outside it can disable one of its enabled moves, change what such
 * a move does, or enable one of its disabled moves. Whatever the outside moves lead to then stays reachable if a step
 * of the set is taken first.
 *
 * The steps of the set must also be invisible: they change no bit that a property reads. And they must lie on no cycle,
 * so that no step is postponed for ever: each adds to a set that only grows, or raises a number that only rises.
 * Otherwise all steps are taken. `search/reductions.md` has the argument.
 */

import type { Instance } from "../../../modelling/model/instance.ts";
import type { BitPosition, PackedAddress } from "../../../modelling/schema/drafts/layout.ts";
import type { AnySchemaType } from "../../../modelling/schema/drafts/type.ts";
import { fieldAddress, MutableRecordType } from "../../../modelling/schema/types/record.ts";
import { MutableNestedArrayType } from "../../../modelling/schema/types/rows.ts";
import { MutableSetType } from "../../../modelling/schema/types/set.ts";
import { NodeType, RangeType } from "../../../modelling/schema/types/values.ts";
import { MoveFootprintRecorder, type MoveReadWriteMasks } from "../steps/move-recorder.ts";
import { type BitRange, PartialEvaluator } from "../steps/partial-evaluator.ts";
import { addToMoveSet, isInMoveSet, MoveDependenceRelation, type MoveSet } from "./dependence.ts";
import { symmetricFootprints } from "./symmetric-footprints.ts";
import { Canonicalizer, type IdGroup } from "./symmetry.ts";

/** The input for computing stubborn sets: what was observed of a model's moves, and which bits must be preserved. */
export interface IndependenceObservations {
  readonly footprints: MoveReadWriteMasks;
  /** Interchangeable ids: an observation of one holds for all of its group. */
  readonly groups: readonly IdGroup[];
  /** For each integer field, whether a step ever lowered it. */
  readonly lowered: readonly boolean[];
  /** Bits that properties read, except for stable invariants, whose violations are permanent. */
  readonly visible: Int32Array;
}

/** The union of the observations of several workers. */
export function mergeIndependenceObservations([first, ...rest]: readonly IndependenceObservations[]):
  | IndependenceObservations
  | undefined {
  return (
    first &&
    rest.reduce(
      (a, b) => ({
        groups: a.groups,
        footprints: {
          read: either(a.footprints.read, b.footprints.read),
          wrote: either(a.footprints.wrote, b.footprints.wrote),
          added: either(a.footprints.added, b.footprints.added),
        },
        lowered: a.lowered.map((isLowered, i) => isLowered || b.lowered[i]!),
        visible: either(a.visible, b.visible),
      }),
      first,
    )
  );
}

function either(a: Int32Array, b: Int32Array): Int32Array {
  return a.map((bits, i) => bits | b[i]!);
}

/** An integer field of a record. */
interface Field extends BitRange {
  readonly type: RangeType;
}

/** Fields with more values are not tested for a threshold from which they disable a move. */
const MAX_VALUES = 64;

/** Chooses the steps of a stubborn set in a state. */
export class StubbornSteps {
  /**
   * Set when an observation contradicts what the sets were computed from. The search so far may then have missed
   * states.
   */
  isOutdated = false;
  /** The steps to take, as indices into those of {@link moves}. */
  readonly chosen: number[] = [];
  readonly moves: MoveFootprintRecorder;
  readonly #words: number;
  readonly #fields: readonly Field[];
  readonly #lowered: boolean[];
  readonly #visible: Int32Array;
  /**
   * The fields that only rise. For each value, `from` has the moves that are disabled for good once the field reaches
   * it.
   */
  readonly #blocks: readonly { readonly field: Field; readonly from: readonly MoveSet[] }[];
  /** Bits of sets that only grow. */
  readonly growing: Int32Array;
  /** Moves that do not commute with a move, or can disable it. */
  readonly #conflicts: readonly MoveSet[];
  /** Moves that can change whether a move is enabled. */
  readonly #enablers: readonly MoveSet[];
  /** For each bit that a move needs, the moves that can set it. */
  readonly #setters: readonly (readonly MoveSet[])[];
  readonly #enabled: MoveSet;
  /** Moves with a step that is visible or may lie on a cycle. */
  readonly #ineligible: MoveSet;
  readonly #blocked: MoveSet;
  readonly #groups: readonly IdGroup[];
  readonly #places: readonly PlaceAt[];
  /** Exchanges of interchangeable ids in `#image`. */
  readonly #exchanges: readonly (() => void)[];
  readonly #image: Int32Array;
  readonly #set: MoveSet;
  readonly #done: MoveSet;

  constructor(instance: Instance, order: Partial<IndependenceObservations> = {}) {
    const { words, root, address } = instance;
    const { groups = [] } = order;
    this.#groups = groups;
    this.#places = placesIn(root, address);
    this.#image = new Int32Array(words);
    this.#exchanges = groups.length > 0 ? new Canonicalizer(instance, this.#image, groups).exchanges : [];
    this.#words = words;
    this.moves = new MoveFootprintRecorder(instance, order.footprints);
    const { moves } = this.moves;
    this.#fields = this.#places.flatMap(fieldAt);
    this.#lowered = this.#fields.map((_, i) => order.lowered?.[i] ?? false);
    this.#visible = Int32Array.from(order.visible ?? new Int32Array(words));
    const fresh = (): MoveSet => new Int32Array(Math.ceil(moves.length / 32));
    const evaluator = new PartialEvaluator(instance);
    this.#blocks = this.#rising.map((field) => {
      const from = Array.from({ length: field.type.size }, fresh);
      for (const move of moves.keys()) {
        const least = this.#blockedFrom(evaluator, move, field);
        for (let code = least; code < from.length; code++) addToMoveSet(from[code]!, move);
      }
      return { field, from };
    });
    const footprints = symmetricFootprints(instance, groups, this.moves.footprints);
    const dependence = new MoveDependenceRelation(this.moves, footprints, words);
    this.growing = this.#growingSets(dependence);
    this.#conflicts = moves.map((_, move) => dependence.conflicts(move));
    this.#enablers = moves.map((_, move) => dependence.enablers(move));
    this.#setters = moves.map(({ needs }) => needs.map((need) => dependence.setters(need)));
    [this.#enabled, this.#ineligible, this.#blocked] = [fresh(), fresh(), fresh()];
    [this.#set, this.#done] = [fresh(), fresh()];
    this.isOutdated = false;
    this.moves.hasNewFootprint = false;
  }

  /** The observations so far. */
  get order(): IndependenceObservations {
    const { footprints } = this.moves;
    return { footprints, groups: this.#groups, lowered: this.#lowered, visible: this.#visible };
  }

  /** Adds bits that properties have read. */
  addVisible(visible: Int32Array): void {
    for (const [i, bits] of visible.entries()) {
      if ((bits & ~this.#visible[i]!) !== 0) this.isOutdated = true;
      this.#visible[i]! |= bits;
    }
    // A field that is visible in one node is visible in all interchangeable nodes. The search sees only
    // representatives, so it might never observe a read of the others.
    if (!this.isOutdated || this.#exchanges.length === 0) return;
    const isSeen = (place: PlaceAt): boolean =>
      this.#bitsOf(place).some((bits, i) => (bits & visible[i]!) !== 0);
    const types = new Set(this.#places.filter(isSeen).map(({ type }) => type));
    for (const { type, address } of this.#places) if (types.has(type)) type.mark(this.#visible, address);
  }

  #bitsOf({ type, address }: PlaceAt): Int32Array {
    const bits = new Int32Array(this.#words);
    type.mark(bits, address);
    return bits;
  }

  /** Tries the moves in the symmetric images of the current state, for as long as footprints keep growing. */
  #learnImages(): void {
    const { moves } = this;
    const here = moves.before.slice();
    const open = [here];
    for (let state = open.pop(); state !== undefined; state = open.pop()) {
      for (const exchange of this.#exchanges) {
        this.#image.set(state);
        exchange();
        moves.before.set(this.#image);
        moves.hasNewFootprint = false;
        moves.list();
        if (moves.hasNewFootprint) open.push(moves.before.slice());
      }
    }
    moves.before.set(here);
    moves.list();
  }

  /** Tries all moves in the state `moves.before`, and fills {@link chosen}. */
  list(): void {
    const { moves } = this;
    moves.list();
    if (moves.hasNewFootprint) {
      this.isOutdated = true;
      this.#learnImages();
      moves.hasNewFootprint = false;
    }
    this.#enabled.fill(0);
    this.#ineligible.fill(0);
    for (let step = 0; step < moves.count; step++) {
      this.#watch(step);
      addToMoveSet(this.#enabled, moves.found[step]!);
      if (this.#isVisible(step) || !this.#progresses(step))
        addToMoveSet(this.#ineligible, moves.found[step]!);
    }
    this.#findBlocked();
    this.#choose();
  }

  /** Chooses the smallest eligible set that has a single move as its seed; without one, all steps. */
  #choose(): void {
    const { moves, chosen } = this;
    let fewest = moves.count;
    let seed = -1;
    for (let step = 0; step < moves.count && fewest > 1; step++) {
      const move = moves.found[step]!;
      if (!this.#close(move)) continue;
      this.#take();
      if (chosen.length >= fewest) continue;
      fewest = chosen.length;
      seed = move;
    }
    if (seed < 0) this.#set.set(this.#enabled);
    else if (fewest > 1) this.#close(seed);
    this.#take();
  }

  /** Fills {@link chosen} with the steps of the current set. */
  #take(): void {
    const { moves, chosen } = this;
    chosen.length = 0;
    for (let step = 0; step < moves.count; step++)
      if (isInMoveSet(this.#set, moves.found[step]!)) chosen.push(step);
  }

  /** Makes the current set the stubborn closure of `seed`.  @returns `false` if it would contain an ineligible move */
  #close(seed: number): boolean {
    const { moves, before } = this.moves;
    const set = this.#set;
    const done = this.#done;
    const enabled = this.#enabled;
    set.fill(0);
    done.fill(0);
    if (isInMoveSet(this.#ineligible, seed)) return false;
    addToMoveSet(set, seed);
    for (let isOpen = true; isOpen;) {
      isOpen = false;
      for (let i = 0; i < set.length; i++) {
        for (let open = set[i]! & ~done[i]!; open !== 0; open = set[i]! & ~done[i]!) {
          isOpen = true;
          const move = (i << 5) + 31 - Math.clz32(open & -open);
          addToMoveSet(done, move);
          const isEnabled = isInMoveSet(enabled, move);
          const { needs, isSeveral } = moves[move]!;
          if (isEnabled && !this.#include(this.#conflicts[move]!)) return false;
          if (isEnabled && !isSeveral) continue;
          const missing = needs.findIndex(({ word, shift }) => ((before[word]! >>> shift) & 1) === 0);
          const enablers = missing < 0 ? this.#enablers[move]! : this.#setters[move]![missing]!;
          if (!this.#include(enablers)) return false;
        }
      }
    }
    return true;
  }

  /** Adds the moves that are not blocked to the current set.  @returns whether all of them are eligible */
  #include(moves: MoveSet): boolean {
    let ineligible = 0;
    for (let i = 0; i < moves.length; i++) {
      const added = moves[i]! & ~this.#blocked[i]!;
      this.#set[i]! |= added;
      ineligible |= added & this.#ineligible[i]!;
    }
    return ineligible === 0;
  }

  #findBlocked(): void {
    const { before } = this.moves;
    this.#blocked.fill(0);
    for (const { field, from } of this.#blocks) {
      const moves = from[(before[field.word]! >>> field.shift) & field.mask]!;
      for (let i = 0; i < moves.length; i++) this.#blocked[i]! |= moves[i]!;
    }
  }

  /** Notes if a step lowers a field that so far only rose. */
  #watch(step: number): void {
    const { before, after } = this.moves;
    for (let i = 0; i < this.#fields.length; i++) {
      const { word, shift, mask } = this.#fields[i]!;
      const was = before[word]!;
      const is = after[step * this.#words + word]!;
      if (was === is || ((is >>> shift) & mask) >= ((was >>> shift) & mask) || this.#lowered[i]) continue;
      this.#lowered[i] = true;
      this.isOutdated = true;
    }
  }

  /** Whether a step changes a bit that properties read. */
  #isVisible(step: number): boolean {
    const { before, after } = this.moves;
    const at = step * this.#words;
    for (let i = 0; i < this.#words; i++) {
      if (((after[at + i]! ^ before[i]!) & this.#visible[i]!) !== 0) return true;
    }
    return false;
  }

  /** Whether a step cannot lie on a cycle: it adds to a set that only grows, or raises a field that only rises. */
  #progresses(step: number): boolean {
    const { before, after } = this.moves;
    const at = step * this.#words;
    for (let i = 0; i < this.#words; i++) {
      if (((after[at + i]! ^ before[i]!) & this.growing[i]!) !== 0) return true;
    }
    for (let i = 0; i < this.#blocks.length; i++) {
      const { word, shift, mask } = this.#blocks[i]!.field;
      if (((after[at + word]! >>> shift) & mask) > ((before[word]! >>> shift) & mask)) return true;
    }
    return false;
  }

  /** Fields of a type that no step has lowered. The fields of different nodes share a type, and are treated alike. */
  get #rising(): Field[] {
    const lowered = new Set(this.#fields.filter((_, i) => this.#lowered[i]).map(({ type }) => type));
    return this.#fields.filter(({ type }) => !lowered.has(type) && type.size > 1 && type.size <= MAX_VALUES);
  }

  /**
   * The least code of a field from which a move is disabled whatever the other bits are; the type's size if there is
   * none.
   */
  #blockedFrom(evaluator: PartialEvaluator, move: number, { word, shift, mask, type }: Field): number {
    const { isSeveral, isEnabled } = this.moves.moves[move]!;
    const reads = (this.moves.footprints.read[move * this.#words + word]! >>> shift) & mask;
    let code = type.size;
    if (isSeveral || reads === 0) return code;
    while (code > 0 && evaluator.isFalse(isEnabled, { word, shift, mask }, code - 1)) code--;
    return code;
  }

  #growingSets(dependence: MoveDependenceRelation): Int32Array {
    const growing = new Int32Array(this.#words);
    const places = this.#places.filter(({ type }) => type instanceof MutableSetType && !type.isBag);
    for (const type of new Set(places.map(({ type }) => type))) {
      const mask = new Int32Array(this.#words);
      for (const place of places) if (place.type === type) type.mark(mask, place.address);
      if (dependence.areOnlyAdded(mask)) for (const i of mask.keys()) growing[i]! |= mask[i]!;
    }
    return growing;
  }
}

interface PlaceAt {
  readonly type: AnySchemaType;
  readonly address: PackedAddress;
}

/** The leaf fields of a type, found by descending through records and arrays of places. */
function placesIn(type: AnySchemaType, address: PackedAddress): PlaceAt[] {
  if (type instanceof MutableRecordType)
    return type.fields.flatMap(([name, field]) =>
      placesIn(field as AnySchemaType, fieldAddress(address, name)),
    );
  if (type instanceof MutableNestedArrayType)
    return (address as readonly PackedAddress[]).flatMap((row) => placesIn(type.row, row));
  return [{ type, address }];
}

/** The place as an integer field, if it is one. */
function fieldAt({ type, address }: PlaceAt): Field[] {
  return type instanceof RangeType && !(type instanceof NodeType)
    ? [{ ...(address as BitPosition), type, mask: 2 ** type.bits - 1 }]
    : [];
}
