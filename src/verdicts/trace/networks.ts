/** Finds the parts of a state that hold messages in flight: sets, bags and channels. */

import { joinFieldPath } from "../../modelling/schema/drafts/errors.ts";
import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import { printedElements } from "../../modelling/schema/fields.ts";
import { MutableScalarArrayType } from "../../modelling/schema/types/array.ts";
import { InboxType } from "../../modelling/schema/types/inbox.ts";
import { MutableListType } from "../../modelling/schema/types/list.ts";
import { MutableRecordType } from "../../modelling/schema/types/record.ts";
import { RecordValueType, VariantType } from "../../modelling/schema/types/record-values.ts";
import { MutableNestedArrayType } from "../../modelling/schema/types/rows.ts";
import { MutableSetType } from "../../modelling/schema/types/set.ts";
import { NodeType, type RangeType } from "../../modelling/schema/types/values.ts";

/** A part of the state that holds messages. */
export interface Mailbox {
  /** A set keeps every message ever sent. Bags and channels drop a message on receipt, and channels preserve order. */
  readonly kind: "set" | "bag" | "channel";
  /** The field of the state that it belongs to. */
  readonly network: string;
  /** The type that parameters are drawn from: the mailbox itself, or the array that contains a channel. */
  readonly within: AnySchemaType;
  /** The ends of a channel, as printed, where they are nodes. */
  readonly from: string | null;
  readonly to: string | null;
  /** Its messages in a state, as printed. */
  read(state: object): readonly string[];
  print(message: unknown): string;
}

/** All mailboxes of a state, in the order of its fields. */
export function mailboxesOf(root: MutableRecordType<object, unknown>): Mailbox[] {
  return mailboxesInRecord(root, "", (state) => state);
}

/** Whether a type is an array of channels. */
export function isChannelArrayType(
  type: AnySchemaType,
): type is MutableNestedArrayType<readonly unknown[], unknown> {
  return (
    type instanceof MutableNestedArrayType &&
    type.row instanceof MutableNestedArrayType &&
    isChannel(type.row.row)
  );
}

function isChannel(type: AnySchemaType): type is MutableListType<unknown, unknown> {
  return type instanceof MutableListType && type.item instanceof VariantType;
}

function mailboxesInRecord(
  record: MutableRecordType<object, unknown>,
  path: string,
  read: (state: object) => unknown,
): Mailbox[] {
  return record.fields.flatMap(([name, field]) => {
    const readField = (state: object): unknown => (read(state) as { [field: string]: unknown })[name];
    if (field instanceof MutableRecordType)
      return mailboxesInRecord(field, joinFieldPath(path, name), readField);
    if (isChannelArrayType(field)) return channelsIn(field, joinFieldPath(path, name), readField);
    if (field instanceof MutableScalarArrayType && field.item instanceof InboxType)
      return inboxesIn(field, joinFieldPath(path, name), readField);
    if (!(field instanceof MutableSetType && isMessage(field.item))) return [];
    const { item } = field;
    const print = (message: unknown): string => item.print(message as object);
    const mailbox: Mailbox = {
      kind: field.isBag ? "bag" : "set",
      network: path === "" ? name : path,
      within: field,
      from: null,
      to: null,
      read: (state) => printedElements(item, readField(state) as readonly unknown[]),
      print,
    };
    return [mailbox];
  });
}

function isMessage(type: AnySchemaType): type is RecordValueType<object> {
  return type instanceof RecordValueType && type.tag !== undefined;
}

function channelsIn(
  all: MutableNestedArrayType<readonly unknown[], unknown>,
  path: string,
  read: (state: object) => unknown,
): Mailbox[] {
  const row = all.row as unknown as MutableNestedArrayType<readonly unknown[], unknown>;
  const { item } = row.row as unknown as MutableListType<unknown, unknown>;
  const print = (message: unknown): string => item.print(message);
  return all.index.values().flatMap((from, i) =>
    row.index.values().map((to, j): Mailbox => {
      const readAll = read as (state: object) => readonly (readonly (readonly unknown[])[])[];
      return {
        kind: "channel",
        network: path,
        within: all,
        from: nodeName(all.index, from),
        to: nodeName(row.index, to),
        read: (state) => printedElements(item, readAll(state)[i]![j]!),
        print,
      };
    }),
  );
}

function inboxesIn(
  all: MutableScalarArrayType<unknown>,
  path: string,
  read: (state: object) => unknown,
): Mailbox[] {
  const { message, isSet } = all.item as unknown as InboxType<unknown>;
  return all.index.values().map((to) => ({
    kind: isSet ? "set" : "bag",
    network: path,
    within: all,
    from: null,
    to: all.index.print(to),
    read: (state) => printedElements(message, (read(state) as readonly (readonly unknown[])[])[to]!),
    print: (one) => message.print(one),
  }));
}

/** How a value of a type prints if it is a node. */
function nodeName(type: RangeType, value: number): string | null {
  return type instanceof NodeType ? type.print(value) : null;
}
