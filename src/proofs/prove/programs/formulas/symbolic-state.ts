/** A state of an abstract program as terms. It mirrors `systems/language/abstraction/state.ts`. */
import { getOrCreate } from "../../../../base/get-or-create.ts";
import type { WaiterKind, WaitPoint } from "../../../../systems/language/abstraction/abstract-program.ts";
import type { AbstractState, WaitingCall } from "../../../../systems/language/abstraction/state.ts";
import * as tables from "../../../../systems/language/abstraction/tables.ts";
import type { AdoInstruction } from "../../../../systems/language/compile/control-flow-graph.ts";
import { emptyMap, unsetValue, type Value } from "../../../../systems/language/compile/values.ts";
import { and, atMost, equals } from "../../logic/formulas.ts";
import { FALSE, ONE, type Term, TRUE, ZERO } from "../../logic/term.ts";
import { Evaluation, type ProgramHazard } from "./expression.ts";
import type { ProgramSetting } from "./setting.ts";
import { formNameOf, NO_SHAPE, shapeUnion, type ValueShape } from "./shape.ts";
import {
  chooseAmong,
  hasForm,
  ifThenElse,
  isTrue,
  NO_VALUE,
  numberTermOf,
  type SymbolicValue,
  scalarValue,
  shapeOfSymbolic,
  symbolicConstant,
  truthValue,
} from "./symbolic.ts";

type Table = tables.Table;

/** The value of a table at each index. */
type Column = (index: Term) => SymbolicValue;

export type SymbolicCall = WaitingCall<Term, SymbolicValue>;

/** An operation with its operands evaluated. */
export interface SymbolicRequest {
  readonly object: Term;
  readonly given: readonly SymbolicValue[];
  readonly request: SymbolicValue | undefined;
}

const UNSET = symbolicConstant(unsetValue);

export class SymbolicState {
  readonly setting: ProgramSetting;
  /** The shapes of what has been written to each table. */
  readonly written: [Table, ValueShape][] = [];
  readonly #columns = new Map<Table, Column>();
  readonly #earlier: (table: Table, index: Term) => SymbolicValue;

  private constructor(setting: ProgramSetting, earlier: (table: Table, index: Term) => SymbolicValue) {
    this.setting = setting;
    this.#earlier = earlier;
  }

  /** Stands for every state whose tables have these shapes. */
  static arbitrary(setting: ProgramSetting, shapes: ReadonlyMap<Table, ValueShape>): SymbolicState {
    const state = new SymbolicState(setting, (table, index) =>
      unknownAt(setting, table, index, shapes.get(table) ?? NO_SHAPE),
    );
    state.#update(tables.IS_PENDING, (index, isPending) => {
      const isSent = and(atMost(ONE, index), atMost(index, state.count));
      return truthValue(
        and(isTrue(isPending), isSent, setting.isClient(numberTermOf(state.get(tables.SENDER, index)))),
      );
    });
    return state;
  }

  /** Stands for every first state. */
  static first(setting: ProgramSetting): SymbolicState {
    const { program } = setting;
    const state = new SymbolicState(setting, () => NO_VALUE);
    const fill = (table: Table, values: readonly Value[]): void => {
      const shape = shapeUnion(values.map((value) => shapeOfSymbolic(symbolicConstant(value))));
      state.written.push([table, shape]);
      // A field that begins as `any` has a choice of truth values or members.
      state.#update(table, (index) =>
        shape.size > 1 ? unknownAt(setting, table, index, shape) : symbolicConstant(values[0]!),
      );
    };
    for (const group of program.groups)
      for (const [i, table] of tables.fieldTables(group).entries())
        fill(
          table,
          group.type.initialStates.map((fields) => fields[i]!),
        );
    for (const [i, table] of tables.specificationTables(program).entries())
      fill(table, [program.specification!.initialStates[0]![i]!]);
    for (const [i, table] of tables.variableTables(program).entries())
      fill(table, [program.application.variables[i]!.initial]);
    fill(tables.placeTable("client"), [tables.IDLE]);
    fill(tables.ISSUED, [emptyMap]);
    for (const table of [tables.SENT, tables.callsTable("client")]) fill(table, [0]);
    for (const table of [tables.CRASHED, tables.IS_PENDING]) fill(table, [false]);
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
    return numberTermOf(this.get(tables.SENT, ZERO));
  }

  isPending(invocation: Term): Term {
    return isTrue(this.get(tables.IS_PENDING, invocation));
  }

  isLate(invocation: Term): Term {
    return isTrue(this.get(tables.IS_LATE, invocation));
  }

  isAlive(client: Term): Term {
    return and(this.setting.isClient(client), hasForm(this.get(tables.CRASHED, client), "false"));
  }

  /** Whether a client waits at a place, or a pending invocation was made there. Without a place: whether a client is in no call. */
  isAt(holder: WaiterKind, index: Term, place: WaitPoint | undefined): Term {
    const exists = holder === "client" ? this.setting.isClient(index) : this.isPending(index);
    return and(exists, this.hasPlace(holder, index, place));
  }

  hasPlace(holder: WaiterKind, index: Term, place: WaitPoint | undefined): Term {
    return hasForm(
      this.get(tables.placeTable(holder), index),
      formNameOf(place ? tables.placeValue(place) : tables.IDLE),
    );
  }

  /** It means something only where the holder is at that place. */
  waiting(holder: WaiterKind, index: Term, place: WaitPoint): SymbolicCall {
    return {
      place,
      me: holder === "client" ? index : numberTermOf(this.get(tables.SENDER, index)),
      frame: this.getAll(tables.frameTables(holder, place), index),
      calls: this.get(tables.callsTable(holder), index),
      answer: this.get(tables.answerTable(holder, place), index),
    };
  }

  /** The operands of a pending invocation have been evaluated without an error before, so its hazards are not collected. */
  requestOf({ place, me, frame }: SymbolicCall, hazards: ProgramHazard[] = []): SymbolicRequest {
    const evaluation = new Evaluation({ setting: this.setting, me, hazards }, frame);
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
      return [when, (when !== FALSE && take(this.waiting("sent", invocation, place))) || NO_VALUE] as const;
    });
    return chooseAmong(options);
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
  { vocabulary }: ProgramSetting,
  table: Table,
  index: Term,
  shape: ValueShape,
): SymbolicValue {
  const [name, role] = [tables.withoutPlace(table), tables.subjectOf(table)];
  const find = (state: AbstractState, at: number): Value | undefined =>
    state.cells.find(([other, i]) => i === at && tables.withoutPlace(other) === name)?.[2];
  return vocabulary.read(
    { name, indices: [index], roles: [role], find: ({ state }, [at]) => find(state, at as number) },
    shape,
  );
}
