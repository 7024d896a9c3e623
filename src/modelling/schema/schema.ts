/**
 * `schema` describes the state of a model, and packs it into bits. This file has the functions with which a model declares the types of
 * its state: `range`, `record`, `set`, `messages` and others. Each returns a type from `types/`, and `drafts/type.ts` is the interface
 * of them all. `drafts/layout.ts` gives each part of the state its bits in an array of 32-bit words. `drafts/code-unit.ts` collects the
 * generated code of the *drafts*, through which an action reads and writes those bits as if they were ordinary objects.
 *
 * A state thus has two forms: packed words for the search, and plain data for replays and reports. Both are derived from one tree of
 * types, and an action must have the same effect on both.
 */

import {
  ONE_OPTIONS_OBJECT_ADVICE,
  rejectMisspeltOptions,
  requireEntriesAsProperties,
  requireNoExtraArguments,
  requireNoInitialArgument,
  requireOptions,
} from "./arguments.ts";
import { requireArity, requirePrintCallback } from "./drafts/callbacks.ts";
import { areArrayCallbackArguments, showValue } from "./drafts/errors.ts";
import {
  type AnySchemaType,
  type DraftOf,
  type MutablePartType,
  Scalar,
  type ValueOf,
} from "./drafts/type.ts";
import { MutableScalarArrayType } from "./types/array.ts";
import { floorCapacity } from "./types/capacity.ts";
import { type EmbeddedNodeIds, InternedJsonType, type InternedType } from "./types/interned.ts";
import { type Fifo, type ListDraft, MutableListType } from "./types/list.ts";
import { MutableRecordType } from "./types/record.ts";
import { RecordValueType, VariantType } from "./types/record-values.ts";
import { MutableNestedArrayType } from "./types/rows.ts";
import { MutableSetType, type SetTypeOptions } from "./types/set.ts";
import type { MessageBag, SentMessageSet, SetDraft } from "./types/set-drafts.ts";
import { SubsetType } from "./types/subset.ts";
import {
  asScalar,
  EnumerationType,
  FlagType,
  InterchangeableType,
  NodeType,
  OptionType,
  RangeType,
  requireType,
  SequenceType,
  VolatileFieldMarker,
} from "./types/values.ts";

export type RecordFieldTypes = {
  readonly [name: string]: AnySchemaType | VolatileFieldMarker<AnySchemaType>;
};
type Unmarked<T> = T extends VolatileFieldMarker<infer U> ? U : T;
export type RecordValue<F> = { readonly [K in keyof F]: ValueOf<Unmarked<F[K]>> };
/** Fields that can be assigned: values, and records and arrays of places, which are copied part by part. */
type Assignable =
  Scalar<unknown> | MutableRecordType<object, unknown> | MutableNestedArrayType<unknown, unknown>;
export type RecordDraft<F> = {
  -readonly [K in keyof F as Unmarked<F[K]> extends Assignable ? K : never]: DraftOf<Unmarked<F[K]>>;
} & {
  readonly [K in keyof F as Unmarked<F[K]> extends Assignable ? never : K]: DraftOf<Unmarked<F[K]>>;
};
export type MessageTypes = { readonly [type: string]: { readonly [field: string]: AnySchemaType } };
/** A message of type `K`, as received: its fields and its type. */
export type Message<M, K extends keyof M> = RecordValue<M[K]> & { readonly type: K };
export type AnyMessage<M> = { [K in keyof M & string]: Message<M, K> }[keyof M & string];

/** Integers from `low` to `high`, both included; initially `low`. */
export const range = (low: number, high: number, ...more: []): RangeType =>
  requireNoInitialArgument("range(low, high)", new RangeType(low, high), more);

/** Ids 0 … count−1 of interchangeable nodes; they print as `n1`, `n2`, … or with another prefix. */
export const node = (count: number, prefix = "n", ...more: []): NodeType => {
  if (areArrayCallbackArguments([count, prefix, ...more])) return new NodeType(count, prefix);
  if (typeof prefix !== "string")
    throw new TypeError(
      `node takes a count and a prefix such as "n", not ${showValue(prefix)}: ids begin at 0`,
    );
  return requireNoInitialArgument("node(count, prefix)", new NodeType(count, prefix), more);
};

/** One of the given names; initially the first. */
export const oneOf = <const N extends string>(...names: N[]): EnumerationType<N> =>
  new EnumerationType(names);

/**
 * One of several interchangeable names, such as the values that clients propose. A model may only compare them with
 * each other. `--reduce symmetry` then merges states that differ only by a permutation of the names.
 */
export const interchangeable = <const N extends string>(...names: N[]): InterchangeableType<N> =>
  new InterchangeableType(names);

/** A boolean; initially false. */
export const flag = (...more: []): FlagType => requireNoInitialArgument("flag()", new FlagType(), more);

/** `null` or a value; initially `null`. */
export const option = <T extends AnySchemaType>(some: T, ...more: []): OptionType<ValueOf<T>> =>
  requireNoInitialArgument("option(type)", new OptionType(asScalar(some)), more);

/** A short immutable sequence of at most `max` values, read and replaced whole; initially empty. */
export const sequence = <T extends AnySchemaType>(
  item: T,
  max: number,
  ...more: []
): SequenceType<ValueOf<T>> =>
  requireNoInitialArgument(
    "sequence(type, max)",
    new SequenceType(asScalar(item), floorCapacity("the max of a sequence", max)),
    more,
  );

/** A subset of a small domain as a value: an ascending array of at least `atLeast` elements. */
export const subset = <T extends AnySchemaType>(
  of: T,
  options: { atLeast?: number | undefined; atMost?: number | undefined } = {},
  ...more: []
): SubsetType<ValueOf<T>> => {
  const { atLeast = 0, atMost = Infinity } = requireOptions("subset", options, ["atLeast", "atMost"]);
  if ([atLeast, atMost].some((end) => Number.isNaN(Number(end))))
    throw new TypeError(`the options of subset are ${showValue(options)}: write numbers`);
  const type = new SubsetType(asScalar(of), Math.ceil(atLeast), Math.floor(atMost));
  return requireNoInitialArgument("subset(type, options)", type, more);
};

/** The minimal majorities of some nodes. They suffice wherever more votes only add information. */
export const majority = (nodes: NodeType, ...more: []): SubsetType<number> => {
  if (!(nodes instanceof Scalar))
    throw new TypeError(`majority takes the type of the nodes, such as node(3), not ${showValue(nodes)}`);
  requireNoExtraArguments(
    "majority(nodes)",
    more,
    "for other quorums, write subset(nodes, { atLeast, atMost })",
  );
  const quorum = Math.floor(nodes.size / 2) + 1;
  return new SubsetType(nodes, quorum, quorum);
};

/** Named fields. Mark those that a crash loses with {@link volatile}. */
export const record = <F extends RecordFieldTypes>(
  fields: F,
  ...more: []
): MutableRecordType<RecordValue<F>, RecordDraft<F>> =>
  requireNoInitialArgument(
    "record(fields)",
    new MutableRecordType(requireEntriesAsProperties("the fields of a record", fields)),
    more,
  );

/**
 * The states of nodes of different types, each in a field named after its node. For nodes of one type, prefer an array.
 * If all fields have one type, `nodes` may assign them to its ids, in order.
 */
export const recordKeyedByNode = <F extends RecordFieldTypes>(
  fields: F,
  nodes?: NodeType,
): MutableRecordType<RecordValue<F>, RecordDraft<F>> =>
  new MutableRecordType(fields, { isByNode: true, nodes });

/** The states of shared objects, each in a field named after its object. Traces show them beside the nodes. */
export const recordKeyedBySharedObject = <F extends RecordFieldTypes>(
  fields: F,
): MutableRecordType<RecordValue<F>, RecordDraft<F>> =>
  new MutableRecordType(fields, { isByNode: true, areObjects: true });

/** Marks a field of a record as lost when `forget` is called on the record; unmarked fields are durable. */
export const volatile = <T extends AnySchemaType>(type: T, ...more: []): VolatileFieldMarker<T> => {
  const marked = new VolatileFieldMarker(type);
  requireNoInitialArgument("volatile(type)", type, more);
  return marked;
};

/**
 * Any JSON value, for parts of a state whose values are not known beforehand, such as a log of results or a tree. Each
 * distinct value is kept once and stored as a number. There can be at most `capacity` of them (2^20 by default). If
 * `ids` says how to rename the ids in a value, those ids can be interchangeable.
 */
export const interned = <V>(
  first: V,
  options: { capacity?: number; print?: (value: V) => string; ids?: EmbeddedNodeIds<V> } = {},
  ...more: []
): InternedType<V> => {
  requireNoExtraArguments("interned(first, options)", more, ONE_OPTIONS_OBJECT_ADVICE);
  const {
    capacity = 2 ** 20,
    print = showValue,
    ids,
  } = requireOptions("interned", options, ["capacity", "print", "ids"]);
  requirePrintCallback(print, "the print of interned", "print");
  if (ids) requireIds(ids);
  return new InternedJsonType(first, floorCapacity("the capacity of interned", capacity), print, ids);
};

function requireIds<V>(ids: EmbeddedNodeIds<V>): void {
  rejectMisspeltOptions("ids", ids, ["of", "rename", "signOf"]);
  if (!(ids.of instanceof Scalar) || typeof ids.rename !== "function")
    throw new TypeError("ids needs a type and a function: write { of: client, rename: (value, image) => … }");
  requireArity(ids.rename, 2, "rename", "a value and the image of each id", "rename");
  requireArity(ids.signOf, 2, "signOf", "a value and an id", "signOf");
}

type ArrayOf<T extends AnySchemaType> =
  T extends Scalar<unknown>
    ? MutableScalarArrayType<ValueOf<T>>
    : MutableNestedArrayType<ValueOf<T>, DraftOf<T>>;

/**
 * One element for each index: nodes, a range, or 0 … n−1. Elements that are records, sets, … are used as
 * `s.acceptors[n].promised`; elements that are plain values as `s.votes.get(n)`,
 * `s.votes.set(n, vote)` and `s.votes.values()`.
 */
export function array<T extends AnySchemaType>(
  index: RangeType | number,
  element: T,
  ...more: []
): ArrayOf<T> {
  requireType(element);
  const indices = asIndex(index);
  const place =
    element instanceof Scalar
      ? new MutableScalarArrayType(indices, element)
      : new MutableNestedArrayType(indices, element as MutablePartType<unknown, unknown>);
  return requireNoInitialArgument("array(index, type)", place, more) as unknown as ArrayOf<T>;
}

/** A set of values, initially empty. Give `capacity` where the domain has more than about a thousand values. */
export const set = <T extends AnySchemaType>(
  item: T,
  options: SetTypeOptions = {},
  ...more: []
): MutableSetType<ValueOf<T>, SetDraft<ValueOf<T>>> =>
  requireNoInitialArgument(
    "set(type, options)",
    new MutableSetType(asScalar(item), requireOptions("set", options, ["capacity"])),
    more,
  );

/** A list of at most `max` values that is changed in place; initially empty. */
export const list = <T extends AnySchemaType>(
  item: T,
  max: number,
  ...more: []
): MutableListType<ValueOf<T>, ListDraft<ValueOf<T>>> =>
  requireNoInitialArgument(
    "list(type, max)",
    new MutableListType(asScalar(item), floorCapacity("the max of a list", max)),
    more,
  );

const NO_OPTIONS = "a network has no options; choose among messages, bags and channels, or write a fault";

export type MessageSetsType<M extends MessageTypes> = MutableRecordType<
  { readonly [K in keyof M]: readonly Message<M, K>[] },
  { readonly [K in keyof M]: SentMessageSet<Message<M, K>> }
> & { readonly messages?: M };

/**
 * The set of messages ever sent: `s.network.promise.send({ from, ballot })`. Any of them may be received at any time, any
 * number of times or never, so loss, duplication, reordering and delay are covered. `capacity` by message type is
 * needed where the type has more than about a thousand values.
 */
export function messages<const M extends MessageTypes>(
  types: M,
  capacity: { readonly [K in keyof M]?: number } = {},
  ...more: []
): MessageSetsType<M> {
  requireNoExtraArguments("messages(types, capacities)", more, NO_OPTIONS);
  // Models may share their capacities, so one for an absent type is no mistake by itself.
  rejectMisspeltOptions("messages", capacity, Object.keys(types));
  const stray = Object.entries(capacity).find(
    ([name, most]) => !(name in types) && typeof (most ?? 0) !== "number",
  );
  if (stray !== undefined)
    throw new TypeError(`messages takes a capacity for each type, not ${stray[0]}: ${NO_OPTIONS}`);
  const sets = Object.entries(requireEntriesAsProperties("the types of messages", types)).map(
    ([type, fields]) => {
      const most = capacity[type];
      return [type, new MutableSetType(message(type, fields), most === undefined ? {} : { capacity: most })];
    },
  );
  return new MutableRecordType(Object.fromEntries(sets)) as MessageSetsType<M>;
}

export type MessageBagsType<M extends MessageTypes> = MutableRecordType<
  { readonly [K in keyof M]: readonly Message<M, K>[] },
  { readonly [K in keyof M]: MessageBag<Message<M, K>> }
> & { readonly messages?: M };

/** Messages in flight, at most `capacity` of each type: a `send` adds a copy, `take` removes one; order is not kept. */
export function bags<const M extends MessageTypes>(
  types: M,
  capacity: number,
  ...more: []
): MessageBagsType<M> {
  requireNoExtraArguments("bags(types, capacity)", more, NO_OPTIONS);
  const sets = Object.entries(requireEntriesAsProperties("the types of messages", types)).map(
    ([type, fields]) => {
      return [type, new MutableSetType(message(type, fields), { capacity, isBag: true })];
    },
  );
  return new MutableRecordType(Object.fromEntries(sets)) as MessageBagsType<M>;
}

export type FifoChannelsType<M extends MessageTypes> = MutableNestedArrayType<
  readonly (readonly AnyMessage<M>[])[],
  readonly Fifo<AnyMessage<M>>[]
> & { readonly messages?: M };

/** A FIFO channel from each index to each index of at most `capacity` messages: `s.links[from][to].send({ type, … })`. */
export function channels<const M extends MessageTypes>(
  from: RangeType | number,
  to: RangeType | number,
  types: M,
  capacity: number,
  ...more: []
): FifoChannelsType<M> {
  requireNoExtraArguments("channels(from, to, types, capacity)", more, NO_OPTIONS);
  const variants = new VariantType(
    Object.entries(requireEntriesAsProperties("the types of messages", types)).map(([type, fields]) =>
      message(type, fields),
    ),
  );
  const fifo = new MutableListType<unknown, unknown>(
    variants,
    floorCapacity("the capacity of a channel", capacity),
  );
  return new MutableNestedArrayType(
    asIndex(from),
    new MutableNestedArrayType(asIndex(to), fifo),
  ) as unknown as FifoChannelsType<M>;
}

/** The index type of an array; a number n stands for 0 … n−1. */
function asIndex(index: RangeType | number): RangeType {
  if (typeof index === "number") return new RangeType(0, index - 1);
  if (index instanceof RangeType) return index;
  throw new TypeError(`an index is a number of elements, nodes or a range, not ${showValue(index)}`);
}

function message(
  type: string,
  fields: { readonly [field: string]: AnySchemaType },
): RecordValueType<{ readonly type: string }> {
  if ("type" in fields)
    throw new RangeError(`message ${type}: "type" is the message's own name, not a field`);
  return new RecordValueType(
    Object.entries(requireEntriesAsProperties(`the fields of message ${type}`, fields)).map(
      ([name, field]) => [name, asScalar(field)],
    ),
    type,
  );
}
