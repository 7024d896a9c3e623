/**
 * The state of an abstract program is a set of *tables*. Each gives a value for each client, object or pending invocation, by its
 * number, or has a single value at 0. This file names them, for the concrete machine and for the formulas alike.
 */

import type { ControlFlowGraph } from "../compile/control-flow-graph.ts";
import type { Value } from "../compile/values.ts";
import type {
  AbstractProgram,
  AdoObjectOrFamily,
  CallFrameHolderKind,
  WaitPoint,
} from "./abstract-program.ts";

/** A name. A table that belongs to a place ends in `@` and the place's id, and has values only for those who are there. */
export type StateTableName = string;

/** For a client, {@link IDLE_CLIENT_VALUE} or a {@link waitPointValue}. */
export const waitPointTableName = (holder: CallFrameHolderKind): StateTableName => `${holder} place`;
export const IDLE_CLIENT_VALUE: Value = null;
export const waitPointValue = ({ id }: WaitPoint): Value => ({ kind: "member", name: `#${id}` });

/** How many calls the client has ended. */
export const callCountTableName = (holder: CallFrameHolderKind): StateTableName => `${holder} calls`;
/** What the specification has answered; `unset` as long as the call may still take effect. */
export const specifiedAnswerTableName = (holder: CallFrameHolderKind, { id }: WaitPoint): StateTableName =>
  `${holder} answer@${id}`;
/** Whether the one invocation of a `!` or a `?` is committed, and its answer is lost. */
export const lostAnswerTableName = ({ id }: WaitPoint): StateTableName => `client unheard@${id}`;
export const CLIENT_CRASHED_TABLE: StateTableName = "client crashed";

/** How many invocations there have been. They are numbered from 1. */
export const INVOCATION_COUNT_TABLE: StateTableName = "count";
export const INVOCATION_PENDING_TABLE: StateTableName = "sent pending";
export const INVOCATION_SENDER_TABLE: StateTableName = "sent by";
/** Whether its client has not pulled its object since. */
export const INVOCATION_PUSHABLE_TABLE: StateTableName = "sent pushable";
/** Whether it is a late request, which outlasts whatever else its object commits. Only programs with late requests have this table. */
export const INVOCATION_LATE_TABLE: StateTableName = "sent late";
/** A map from each fresh argument to the client that has passed it. */
export const FRESH_ARGUMENTS_TABLE: StateTableName = "issued";

export const objectFieldTableNames = ({ name, type }: AdoObjectOrFamily): StateTableName[] =>
  type.fields.map((field) => `object ${name}.${field}`);

export const specificationTableNames = ({ specification }: AbstractProgram): StateTableName[] =>
  specification?.fields.map((field) => `specified ${field}`) ?? [];

export const clientVariableTableNames = ({ application }: AbstractProgram): StateTableName[] =>
  application.variables.map(({ name }) => `client.${name}`);

/** The table of each slot of the frame at a place; `undefined` for a slot that is unset there. */
export function frameSlotTableNames(
  holder: CallFrameHolderKind,
  { id, procedure: { code }, operation }: WaitPoint,
): (StateTableName | undefined)[] {
  return code.slots.map((name, slot) => {
    if (slot < code.owned) return `${holder}.${name}`;
    return operation.live.includes(slot)
      ? `${holder}.${name}'${earlierNamesakes(code, slot)}@${id}`
      : undefined;
  });
}

const earlierNamesakes = ({ slots }: ControlFlowGraph, slot: number): number =>
  slots.slice(0, slot).filter((name) => name === slots[slot]).length;

/** What a pull or an invocation answers, unless it fails. A program may only compare it with FAIL. */
export const OPAQUE_SUCCESS_ANSWER: Value = { kind: "member", name: "(tentative)" };

/** What the indices of a table stand for: `client`, `sent`, or `object` with the name of a group. */
export const tableIndexDomain = (table: StateTableName): string => /^(object )?[^ .]+/.exec(table)![0];

export const stripWaitPointSuffix = (table: StateTableName): string => table.split("@")[0]!;
