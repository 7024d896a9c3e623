/** A state of an abstract program as terms. It mirrors `systems/language/abstraction/state.ts`. */
import { getOrCreate } from "../../../../base/get-or-create.ts";
import type {
  CallFrameHolderKind,
  WaitPoint,
} from "../../../../systems/language/abstraction/abstract-program.ts";
import type { AbstractState, WaitingCall } from "../../../../systems/language/abstraction/state.ts";
import * as tables from "../../../../systems/language/abstraction/tables.ts";
import type { AdoInstruction } from "../../../../systems/language/compile/control-flow-graph.ts";
import { emptyMap, unsetValue, type Value } from "../../../../systems/language/compile/values.ts";
import { and, atMost, equals } from "../../logic/formulas.ts";
import { FALSE, ONE, type Term, TRUE, ZERO } from "../../logic/term.ts";
import { type ProgramHazard, SymbolicEvaluator } from "./expression.ts";
import type { ProgramFormulaContext } from "./setting.ts";
import { EMPTY_SHAPE, shapeUnion, type ValueShape, variantNameOf } from "./shape.ts";
import {
  hasVariant,
  ifThenElse,
  isTrue,
  numberTermOf,
  type SymbolicValue,
  scalarValue,
  selectByFirstCondition,
  shapeOfSymbolic,
  symbolicBoolean,
  symbolicConstant,
  UNUSED_SYMBOLIC_VALUE,
} from "./symbolic.ts";

type Table = tables.StateTableName;

/** The value of a table at each index. */
type Column = (index: Term) => SymbolicValue;

export type SymbolicCall = WaitingCall<Term, SymbolicValue>;

/** An operation with its operands evaluated. */
export interface SymbolicOperationOperands {
  readonly object: Term;
  readonly given: readonly SymbolicValue[];
  readonly request: SymbolicValue | undefined;
}

const UNSET = symbolicConstant(unsetValue);

export class SymbolicState {
  readonly setting: ProgramFormulaContext;
  /** The shapes of what has been written to each table. */
  readonly written: [Table, ValueShape][] = [];
  readonly #columns = new Map<Table, Column>();
  readonly #earlier: (table: Table, index: Term) => SymbolicValue;

  private constructor(setting: ProgramFormulaContext, earlier: (table: Table, index: Term) => SymbolicValue) {
    this.setting = setting;
    this.#earlier = earlier;
  }

  /** Stands for every state whose tables have these shapes. */
  static arbitrary(setting: ProgramFormulaContext, shapes: ReadonlyMap<Table, ValueShape>): SymbolicState {
    const state = new SymbolicState(setting, (table, index) =>
      unknownAt(setting, table, index, shapes.get(table) ?? EMPTY_SHAPE),
    );
    state.#update(tables.INVOCATION_PENDING_TABLE, (index, isPending) => {
      const isSent = and(atMost(ONE, index), atMost(index, state.count));
      return symbolicBoolean(
        and(
          isTrue(isPending),
          isSent,
          setting.isClient(numberTermOf(state.get(tables.INVOCATION_SENDER_TABLE, index))),
        ),
      );
    });
    return state;
  }

  /** Stands for every first state. */
  static first(setting: ProgramFormulaContext): SymbolicState {
    const { program } = setting;
    const state = new SymbolicState(setting, () => UNUSED_SYMBOLIC_VALUE);
    const fill = (table: Table, values: readonly Value[]): void => {
      const shape = shapeUnion(values.map((value) => shapeOfSymbolic(symbolicConstant(value))));
      state.written.push([table, shape]);
      // A field that begins as `any` has a choice of truth values or members.
      state.#update(table, (index) =>
        shape.size > 1 ? unknownAt(setting, table, index, shape) : symbolicConstant(values[0]!),
      );
    };
    for (const group of program.groups)
      for (const [i, table] of tables.objectFieldTableNames(group).entries())
        fill(
          table,
          group.type.initialStates.map((fields) => fields[i]!),
        );
    for (const [i, table] of tables.specificationTableNames(program).entries())
      fill(table, [program.specification!.initialStates[0]![i]!]);
    for (const [i, table] of tables.clientVariableTableNames(program).entries())
      fill(table, [program.application.variables[i]!.initial]);
    fill(tables.waitPointTableName("client"), [tables.IDLE_CLIENT_VALUE]);
    fill(tables.FRESH_ARGUMENTS_TABLE, [emptyMap]);
    for (const table of [tables.INVOCATION_COUNT_TABLE, tables.callCountTableName("client")])
      fill(table, [0]);
    for (const table of [tables.CLIENT_CRASHED_TABLE, tables.INVOCATION_PENDING_TABLE]) fill(table, [false]);
    return state;
  }

  /** A state that begins as this one, which must not change any more. */
  next(): SymbolicState {
    return new SymbolicState(this.setting, (table, index) => this.get(table, index));
  }

  get(table: Table | undefined, index: Term): SymbolicValue {
    return table === undefined ? UNSET : this.#column(table)(index);
  }

  getAll(some: readonly (Table | undefined)[], index: Term): SymbolicValue[] {
    return some.map((table) => this.get(table, index));
  }

  set(table: Table, index: Term, value: SymbolicValue, when = TRUE): void {
    if (value !== this.get(table, index))
      this.setWhere(table, (other) => and(when, this.#isSame(index, other)), value);
    else this.written.push([table, shapeOfSymbolic(value)]);
  }

  setAll(
    some: readonly (Table | undefined)[],
    index: Term,
    values: readonly SymbolicValue[],
    when = TRUE,
  ): void {
    if (when === FALSE) return;
    for (const [i, table] of some.entries())
      if (table !== undefined) this.set(table, index, values[i]!, when);
  }

  setWhere(table: Table, isChanged: (index: Term) => Term, value: SymbolicValue): void {
    this.written.push([table, shapeOfSymbolic(value)]);
    this.#update(table, (index, old) => ifThenElse(isChanged(index), value, old));
  }

  #isSame(index: Term, other: Term): Term {
    return Object.values(this.setting.bystanders).includes(other) ? FALSE : equals(index, other);
  }

  #column(table: Table): Column {
    return getOrCreate(this.#columns, table, () => remembering((index) => this.#earlier(table, index)));
  }

  #update(table: Table, change: (index: Term, old: SymbolicValue) => SymbolicValue): void {
    const old = this.#column(table);
    this.#columns.set(
      table,
      remembering((index) => change(index, old(index))),
    );
  }

  /** How many invocations there have been. */
  get count(): Term {
    return numberTermOf(this.get(tables.INVOCATION_COUNT_TABLE, ZERO));
  }

  isPending(invocation: Term): Term {
    return isTrue(this.get(tables.INVOCATION_PENDING_TABLE, invocation));
  }

  isLate(invocation: Term): Term {
    return isTrue(this.get(tables.INVOCATION_LATE_TABLE, invocation));
  }

  isAlive(client: Term): Term {
    return and(
      this.setting.isClient(client),
      hasVariant(this.get(tables.CLIENT_CRASHED_TABLE, client), "false"),
    );
  }

  /** Whether a client waits at a place, or a pending invocation was made there. Without a place: whether a client is in no call. */
  isAt(holder: CallFrameHolderKind, index: Term, place: WaitPoint | undefined): Term {
    const exists = holder === "client" ? this.setting.isClient(index) : this.isPending(index);
    return and(exists, this.hasPlace(holder, index, place));
  }

  hasPlace(holder: CallFrameHolderKind, index: Term, place: WaitPoint | undefined): Term {
    return hasVariant(
      this.get(tables.waitPointTableName(holder), index),
      variantNameOf(place ? tables.waitPointValue(place) : tables.IDLE_CLIENT_VALUE),
    );
  }

  /** It means something only where the holder is at that place. */
  waiting(holder: CallFrameHolderKind, index: Term, place: WaitPoint): SymbolicCall {
    return {
      place,
      me: holder === "client" ? index : numberTermOf(this.get(tables.INVOCATION_SENDER_TABLE, index)),
      frame: this.getAll(tables.frameSlotTableNames(holder, place), index),
      calls: this.get(tables.callCountTableName(holder), index),
      answer: this.get(tables.specifiedAnswerTableName(holder, place), index),
    };
  }

  /** The operands of a pending invocation have been evaluated without an error before, so its hazards are not collected. */
  requestOf({ place, me, frame }: SymbolicCall, hazards: ProgramHazard[] = []): SymbolicOperationOperands {
    const evaluation = new SymbolicEvaluator({ setting: this.setting, me, hazards }, frame);
    const operation: AdoInstruction = place.operation;
    const object = evaluation.number(operation.object);
    if (operation.kind !== "invoke") return { object, given: [], request: undefined };
    const given = operation.arguments.map((argument) => evaluation.plain(argument));
    return { object, given, request: operation.request && evaluation.value(operation.request) };
  }

  /** Something of a pending invocation that depends on where it was made. `take` leaves out the places where it cannot have been. */
  ofInvocation(invocation: Term, take: (call: SymbolicCall) => SymbolicValue | undefined): SymbolicValue {
    const options = this.setting.program.places.map((place) => {
      const when = this.hasPlace("sent", invocation, place);
      return [
        when,
        (when !== FALSE && take(this.waiting("sent", invocation, place))) || UNUSED_SYMBOLIC_VALUE,
      ] as const;
    });
    return selectByFirstCondition(options);
  }

  objectOf(invocation: Term): Term {
    return numberTermOf(this.ofInvocation(invocation, (call) => scalarValue(this.requestOf(call).object)));
  }
}

function remembering(column: Column): Column {
  const known = new Map<Term, SymbolicValue>();
  return (index) => getOrCreate(known, index, () => column(index));
}

/** A holder is at one place at a time, so the tables of all places share their symbols. */
function unknownAt(
  { vocabulary }: ProgramFormulaContext,
  table: Table,
  index: Term,
  shape: ValueShape,
): SymbolicValue {
  const [name, role] = [tables.stripWaitPointSuffix(table), tables.tableIndexDomain(table)];
  const find = (state: AbstractState, at: number): Value | undefined =>
    state.cells.find(([other, i]) => i === at && tables.stripWaitPointSuffix(other) === name)?.[2];
  return vocabulary.read(
    { name, indices: [index], roles: [role], find: ({ state }, [at]) => find(state, at as number) },
    shape,
  );
}
