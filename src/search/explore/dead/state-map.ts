/** A map of an instance's states for dead-value reduction: its leaves and cells, their bits, and who draws from them. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { FAULT_COUNTS_FIELD, type Instance } from "../../../modelling/model/instance.ts";
import { sparseWordMasks, statePartBitMask } from "../../../modelling/schema/drafts/bits.ts";
import type { BitPosition, WordMasks } from "../../../modelling/schema/drafts/layout.ts";
import { Scalar } from "../../../modelling/schema/drafts/type.ts";
import type { SchemaLeaf } from "../../../modelling/schema/leaves.ts";
import { internedTypesIn, typesIn } from "../../../modelling/schema/parts.ts";
import { hasField, RecordValueType } from "../../../modelling/schema/types/record-values.ts";
import { MutableSetType } from "../../../modelling/schema/types/set.ts";
import { OptionType } from "../../../modelling/schema/types/values.ts";
import { unwrapInternedWideType } from "../../../modelling/schema/types/wide.ts";
import { instanceStateLeaves } from "../reduce/symmetry.ts";
import { type GuardBitField, guardBitFieldsOf, type PackedBitField, packedBitFieldAt } from "./cells.ts";
import type { DeadValueRule, MessageFieldValues, ResettableStatePart } from "./rules.ts";

/** A parameter of an action that is drawn from a set of messages. */
export interface MessageParameter {
  readonly action: number;
  readonly parameter: string;
  readonly leaf: number;
}

/** A step may read a dead field with at most so many values, since the proof repeats it for each. */
const MAX_VALUES = 16;
/** The proof lets an action receive each message of a type that has at most so many. */
const MAX_RECEIVED = 2 ** 14;

const maps = new WeakMap<Instance, StateBitLayout>();

export const stateBitLayoutOf = (instance: Instance): StateBitLayout =>
  getOrCreate(maps, instance, () => new StateBitLayout(instance));

export class StateBitLayout {
  readonly instance: Instance;
  readonly leaves: readonly SchemaLeaf[];
  readonly cells: readonly GuardBitField[];
  /** The bits of each leaf. */
  readonly bits: readonly WordMasks[];
  readonly draws: readonly MessageParameter[];
  /** The bits that count faults. */
  readonly spent: Int32Array;
  /** For each bit of a state, the number of its leaf and of its cell; −1 without one. */
  readonly leafAt: Int32Array;
  readonly cellAt: Int32Array;
  /** The leaves that are never reset: they count faults, or steps are drawn from them in a way that the proof cannot follow. */
  readonly #kept = new Set<number>();

  constructor(instance: Instance) {
    const { words } = instance;
    this.instance = instance;
    this.leaves = instanceStateLeaves(instance);
    this.cells = this.leaves.flatMap(guardBitFieldsOf);
    this.bits = this.leaves.map((leaf) => sparseWordMasks(statePartBitMask(leaf, words)));
    this.leafAt = ownersOf(this.bits, words);
    this.cellAt = ownersOf(
      this.cells.map((cell) => [cell]),
      words,
    );
    this.spent = new Int32Array(words);
    for (const [i, { keys, type, address }] of this.leaves.entries()) {
      if (keys[0] === FAULT_COUNTS_FIELD) type.mark(this.spent, address);
      if (keys[0] === FAULT_COUNTS_FIELD || this.bits[i]!.length === 0) this.#kept.add(i);
    }
    this.draws = instance.transitions.flatMap((_, action) => this.#drawsOf(action));
  }

  #drawsOf(action: number): MessageParameter[] {
    const draws = this.instance.transitions[action]!.parameters.flatMap(([parameter, { within }]) => {
      const types = within === undefined ? [] : typesIn(within);
      return this.leaves.flatMap(({ type }, leaf) =>
        !(type instanceof Scalar) && types.includes(type) ? { action, parameter, leaf } : [],
      );
    });
    const [only] = draws;
    if (draws.length === 1 && this.recordsIn(only!.leaf) && this.messagesOf(only!.leaf, MAX_RECEIVED))
      return draws;
    for (const { leaf } of draws) this.#kept.add(leaf);
    return [];
  }

  /** The bits that count each of the faults which receive the messages of a part. */
  countsOfFaultsOn({ kind, leaf }: ResettableStatePart): WordMasks[] {
    const draws = this.draws.filter((draw) => kind === "messages" && draw.leaf === leaf);
    return draws.map(({ action }) => this.countOf(action)).filter((bits) => bits.length > 0);
  }

  /** The bits that count the steps of a fault; none for another action. */
  countOf(action: number): WordMasks {
    const { name } = this.instance.transitions[action]!;
    return (
      this.bits[this.leaves.findIndex(({ keys }) => keys[0] === FAULT_COUNTS_FIELD && keys[1] === name)] ?? []
    );
  }

  canBeDead(leaf: number): boolean {
    return !this.#kept.has(leaf);
  }

  /** The type of the elements, if the leaf is a set of records or messages. */
  recordsIn(leaf: number): RecordValueType<MessageFieldValues> | undefined {
    const { type } = this.leaves[leaf]!;
    const item = type instanceof MutableSetType ? unwrapInternedWideType(type.item) : undefined;
    return item instanceof RecordValueType ? item : undefined;
  }

  /** The type of a set's elements, if it can list all its values, and they are at most so many. */
  messagesOf(leaf: number, most: number): Scalar<MessageFieldValues> | undefined {
    const { item } = this.leaves[leaf]!.type as MutableSetType<MessageFieldValues, never>;
    return item.size <= most && internedTypesIn(item).length === 0 ? item : undefined;
  }

  /** The fields by which rules tell the messages of a set apart. */
  keysOf(leaf: number): string[] {
    const isSimple = (type: Scalar<unknown>): boolean =>
      type.size <= MAX_VALUES &&
      internedTypesIn(type).length === 0 &&
      type.values().every((one) => Object(one) !== one);
    return this.recordsIn(leaf)!.fields.flatMap(([name, type]) => (isSimple(type) ? name : []));
  }

  /** Where a leaf has its code, if it has so few values that each can be tried. */
  fewCodesOf(leaf: number): PackedBitField | undefined {
    const { type, address } = this.leaves[leaf]!;
    const isDense = type instanceof MutableSetType && type.sparse === undefined && !this.recordsIn(leaf);
    const size = type instanceof Scalar ? type.size : isDense ? 2 ** type.item.size : Infinity;
    return size <= MAX_VALUES && internedTypesIn(type).length === 0
      ? packedBitFieldAt(address as BitPosition, size)
      : undefined;
  }

  /** Whether a leaf is an option whose few values could all stand for each other. The first then stands for all. */
  hasContent(leaf: number): boolean {
    const { type } = this.leaves[leaf]!;
    return type instanceof OptionType && type.size > 2 && this.fewCodesOf(leaf) !== undefined;
  }

  /** The bits that hold a part. In a sorted set, a message can be in any. */
  bitsOf(part: ResettableStatePart): WordMasks {
    const { type, address } = this.leaves[part.leaf]!;
    if (
      part.kind !== "messages" ||
      !(type instanceof MutableSetType) ||
      type.sparse ||
      !this.messagesOf(part.leaf, Infinity)
    )
      return this.bits[part.leaf]!;
    const mask = new Int32Array(this.instance.words);
    type.store(mask, address, this.messagesIn(part), "");
    return sparseWordMasks(mask);
  }

  /** All messages that a part stands for. Their type must be one that {@link messagesOf} accepts. */
  messagesIn({
    leaf,
    fields,
  }: {
    readonly leaf: number;
    readonly fields: MessageFieldValues;
  }): MessageFieldValues[] {
    return this.messagesOf(leaf, Infinity)!
      .values()
      .filter((message) => areFieldValuesCompatible(fields, message));
  }

  /** A key that related rules share: those for the same field of other nodes, or for other messages of a set. */
  familyOf({ part, guards }: DeadValueRule): string {
    return [
      this.nameOf(part),
      ...new Set(guards.map((cell) => this.cells[cell]!.leaf.pattern).sort()),
    ].join();
  }

  /** The name that a report gives to a part and its relatives. */
  nameOf({ kind, leaf }: ResettableStatePart): string {
    const { pattern } = this.leaves[leaf]!;
    return kind === "content" ? `${pattern} (unless null)` : pattern;
  }
}

/** Whether a message can have both these fields and those. */
export function areFieldValuesCompatible(these: MessageFieldValues, those: MessageFieldValues): boolean {
  for (const name in these) if (hasField(those, name) && these[name] !== those[name]) return false;
  return true;
}

function ownersOf(all: readonly WordMasks[], words: number): Int32Array {
  const owners = new Int32Array(32 * words).fill(-1);
  for (const [owner, bits] of all.entries())
    for (const { word, mask } of bits)
      for (let bit = 0; bit < 32; bit++) if ((mask >>> bit) & 1) owners[32 * word + bit] = owner;
  return owners;
}
