/**
 * The state of an abstract program is a set of *tables*. Each gives a value for each client, object or pending invocation, by its
 * number, or has a single value at 0. This file names them, for the concrete machine and for the formulas alike.
 */

import type { ControlFlowGraph } from "../compile/control-flow-graph.ts";
import type { Value } from "../compile/values.ts";
import type { AbstractProgram, ObjectGroup, WaiterKind, WaitPoint } from "./abstract-program.ts";

/** A name. A table that belongs to a place ends in `@` and the place's id, and has values only for those who are there. */
export type Table = string;

/** For a client, {@link IDLE} or a {@link placeValue}. */
export const placeTable = (holder: WaiterKind): Table => `${holder} place`;
export const IDLE: Value = null;
export const placeValue = ({ id }: WaitPoint): Value => ({ kind: "member", name: `#${id}` });

/** How many calls the client has ended. */
export const callsTable = (holder: WaiterKind): Table => `${holder} calls`;
/** What the specification has answered; `unset` as long as the call may still take effect. */
export const answerTable = (holder: WaiterKind, { id }: WaitPoint): Table => `${holder} answer@${id}`;
/** Whether the one invocation of a `!` or a `?` is committed, and its answer is lost. */
export const unheardTable = ({ id }: WaitPoint): Table => `client unheard@${id}`;
export const CRASHED: Table = "client crashed";

/** How many invocations there have been. They are numbered from 1. */
export const SENT: Table = "count";
export const IS_PENDING: Table = "sent pending";
export const SENDER: Table = "sent by";
/** Whether its client has not pulled its object since. */
export const IS_PUSHABLE: Table = "sent pushable";
/** Whether it is a late request, which outlasts whatever else its object commits. Only programs with late requests have this table. */
export const IS_LATE: Table = "sent late";
/** A map from each fresh argument to the client that has passed it. */
export const ISSUED: Table = "issued";

export const fieldTables = ({ name, type }: ObjectGroup): Table[] =>
  type.fields.map((field) => `object ${name}.${field}`);

export const specificationTables = ({ specification }: AbstractProgram): Table[] =>
  specification?.fields.map((field) => `specified ${field}`) ?? [];

export const variableTables = ({ application }: AbstractProgram): Table[] =>
  application.variables.map(({ name }) => `client.${name}`);

/** The table of each slot of the frame at a place; `undefined` for a slot that is unset there. */
export function frameTables(
  holder: WaiterKind,
  { id, procedure: { code }, operation }: WaitPoint,
): (Table | undefined)[] {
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
export const TENTATIVE: Value = { kind: "member", name: "(tentative)" };

/** What the indices of a table stand for: `client`, `sent`, or `object` with the name of a group. */
export const subjectOf = (table: Table): string => /^(object )?[^ .]+/.exec(table)![0];

export const withoutPlace = (table: Table): string => table.split("@")[0]!;
