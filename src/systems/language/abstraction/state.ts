/** A concrete state of an abstract program. */

import type { OperationRequest } from "../compile/run-procedure.ts";
import { nextOperationRequest } from "../compile/run-procedure.ts";
import { emptyMap, sameValue, unsetValue, type Value } from "../compile/values.ts";
import type {
  AbstractProgram,
  AdoObjectOrFamily,
  CallFrameHolderKind,
  WaitPoint,
} from "./abstract-program.ts";
import type { StateTableName } from "./tables.ts";
import * as tables from "./tables.ts";

/** A call that waits at a place, or the copy of one that a pending invocation keeps. */
export interface WaitingCall<Number, Content> {
  readonly place: WaitPoint;
  readonly me: Number;
  readonly frame: readonly Content[];
  /** The values in the tables {@link tables.callCountTableName} and {@link tables.specifiedAnswerTableName}. */
  readonly calls: Content;
  readonly answer: Content;
}

export class AbstractState {
  readonly program: AbstractProgram;
  readonly #tables: Map<StateTableName, ReadonlyMap<number, Value>>;
  /** A state is not changed once that is asked for. */
  #key: string | undefined;

  constructor(
    program: AbstractProgram,
    contents: Iterable<[StateTableName, ReadonlyMap<number, Value>]> = [],
  ) {
    this.program = program;
    this.#tables = new Map(contents);
  }

  /** @param choose picks the fields with which an object begins */
  static first(
    program: AbstractProgram,
    clients: number,
    choose: (states: readonly (readonly Value[])[], object: number) => readonly Value[],
  ): AbstractState {
    const state = new AbstractState(program);
    const { groups, specification, application } = program;
    for (const group of groups)
      for (let object = group.first; object < group.first + group.size; object++)
        state.setAll(tables.objectFieldTableNames(group), object, choose(group.type.initialStates, object));
    state.setAll(tables.specificationTableNames(program), 0, specification?.initialStates[0] ?? []);
    state.setAll([tables.INVOCATION_COUNT_TABLE, tables.FRESH_ARGUMENTS_TABLE], 0, [0, emptyMap]);
    const variables = application.variables.map(({ initial }) => initial);
    for (let me = 1; me <= clients; me++) {
      state.setAll(tables.clientVariableTableNames(program), me, variables);
      const own = [
        tables.waitPointTableName("client"),
        tables.callCountTableName("client"),
        tables.CLIENT_CRASHED_TABLE,
      ];
      state.setAll(own, me, [tables.IDLE_CLIENT_VALUE, 0, false]);
    }
    return state;
  }

  copy(): AbstractState {
    return new AbstractState(this.program, this.#tables);
  }

  get(table: StateTableName | undefined, index: number): Value {
    const value = table === undefined ? undefined : this.#tables.get(table)?.get(index);
    return value === undefined ? unsetValue : value;
  }

  getAll(some: readonly (StateTableName | undefined)[], index: number): Value[] {
    return some.map((table) => this.get(table, index));
  }

  set(table: StateTableName, index: number, value: Value): void {
    this.#tables.set(table, new Map(this.#tables.get(table)).set(index, value));
  }

  setAll(some: readonly (StateTableName | undefined)[], index: number, values: readonly Value[]): void {
    for (const [i, table] of some.entries()) if (table !== undefined) this.set(table, index, values[i]!);
  }

  /** Removes what some tables have at `index`. */
  forget(isForgotten: (table: StateTableName) => boolean, index: number): void {
    for (const [table, values] of this.#tables)
      if (values.has(index) && isForgotten(table))
        this.#tables.set(table, new Map([...values].filter(([other]) => other !== index)));
  }

  /** The numbers at which a table has a value. */
  indicesOf(table: StateTableName): number[] {
    return [...(this.#tables.get(table)?.keys() ?? [])].sort((a, b) => a - b);
  }

  get cells(): (readonly [table: StateTableName, index: number, value: Value])[] {
    return [...this.#tables].flatMap(([table, values]) =>
      [...values].map((cell) => [table, ...cell] as const),
    );
  }

  /** Equal for equal states. */
  get key(): string {
    this.#key ??= this.cells
      .map((cell) => JSON.stringify(cell))
      .sort()
      .join();
    return this.#key;
  }

  get clients(): number[] {
    return this.indicesOf(tables.waitPointTableName("client"));
  }

  get pending(): number[] {
    return this.indicesOf(tables.INVOCATION_PENDING_TABLE);
  }

  isLate(invocation: number): boolean {
    return this.get(tables.INVOCATION_LATE_TABLE, invocation) === true;
  }

  groupOf(object: number): AdoObjectOrFamily {
    return this.program.groups.findLast(({ first, size }) => first <= object && size > 0)!;
  }

  /** The call that a client is in, or that a pending invocation was made in. */
  waiting(holder: CallFrameHolderKind, index: number): WaitingCall<number, Value> | undefined {
    const where = this.get(tables.waitPointTableName(holder), index);
    const place = this.program.places.find((one) => sameValue(tables.waitPointValue(one), where));
    return (
      place && {
        place,
        me: holder === "client" ? index : (this.get(tables.INVOCATION_SENDER_TABLE, index) as number),
        frame: this.getAll(tables.frameSlotTableNames(holder, place), index),
        calls: this.get(tables.callCountTableName(holder), index),
        answer: this.get(tables.specifiedAnswerTableName(holder, place), index),
      }
    );
  }

  /** What a pending invocation asks for. */
  requestOf(invocation: number): OperationRequest & { kind: "invoke" } {
    return waitingCallRequest(this.waiting("sent", invocation)!) as OperationRequest & { kind: "invoke" };
  }
}

export const waitingCallRequest = ({
  place,
  me,
  frame,
}: WaitingCall<number, Value>): ReturnType<typeof nextOperationRequest> =>
  nextOperationRequest(place.procedure.code, { kind: "waiting", at: place.at, frame }, { me });
