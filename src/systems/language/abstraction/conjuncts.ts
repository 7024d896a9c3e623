/** Evaluates claims and invariants in the concrete states of an abstract program. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { GhostQuantifierDomain, Term } from "../compile/control-flow-graph.ts";
import { EvaluationError, evaluateTerm, type PredicateStateView } from "../compile/evaluate.ts";
import {
  hashOf,
  isValueOfKind,
  lookUpMapEntry,
  type MapValue,
  unsetValue,
  type Value,
} from "../compile/values.ts";
import type { CallFrameHolderKind, InvariantConjunct, WaitPoint } from "./abstract-program.ts";
import type { AbstractState, WaitingCall } from "./state.ts";
import * as tables from "./tables.ts";

/** A state as conjuncts see it: as a whole, or through the eyes of one client or pending invocation. */
export class ConjunctEvaluationContext {
  readonly holder: CallFrameHolderKind | undefined;
  readonly place: WaitPoint | undefined;
  /** The client; 0 for the whole state. */
  readonly me: number;
  readonly #state: AbstractState;
  readonly #call: WaitingCall<number, Value> | undefined;
  #world: PredicateStateView | undefined;

  private constructor(state: AbstractState, holder?: CallFrameHolderKind, index = 0) {
    this.holder = holder;
    this.#state = state;
    this.#call = holder && state.waiting(holder, index);
    this.place = this.#call?.place;
    this.me = this.#call?.me ?? index;
  }

  /** The whole state comes first. A client that has lost the answer of a `!` never goes on, and has none. */
  static allOf(state: AbstractState): ConjunctEvaluationContext[] {
    const canGoOn = ({ place, me }: ConjunctEvaluationContext): boolean =>
      place?.form !== "!" || state.get(tables.lostAnswerTableName(place), me) === false;
    return [
      new ConjunctEvaluationContext(state),
      ...state.clients.map((me) => new ConjunctEvaluationContext(state, "client", me)).filter(canGoOn),
      ...state.pending.map((one) => new ConjunctEvaluationContext(state, "sent", one)),
    ];
  }

  /** Whether a term is true here. One that runs into an error is not. */
  holds(term: Term): boolean {
    return this.value(term) === true;
  }

  /** `undefined` if the term runs into an error. */
  value(term: Term): Value | undefined {
    const state = this.#state;
    this.#world ??= {
      ...predicateStateViewOf(state),
      ghosts: {
        value: (ghost, operands) => this.#ghost(ghost, operands),
        members: (domain) => membersOf(state, domain),
      },
    };
    const frame = this.#call?.frame ?? state.getAll(tables.clientVariableTableNames(state.program), this.me);
    try {
      return evaluateTerm(term, frame, { me: this.me, world: this.#world });
    } catch (error) {
      if (error instanceof EvaluationError) return undefined;
      throw error;
    }
  }

  #ghost({ name, label, span }: Term & { kind: "ghost" }, [first, second]: readonly Value[]): Value {
    const state = this.#state;
    const call = this.#call!;
    const present = (value: Value | undefined): Value => {
      if (value === undefined || isValueOfKind(value, "unset"))
        throw new EvaluationError(span, "this has no value");
      return value;
    };
    const issuer = () => lookUpMapEntry(state.get(tables.FRESH_ARGUMENTS_TABLE, 0) as MapValue, first!);
    switch (name) {
      case "done":
        return !isValueOfKind(call.answer, "unset");
      case "answer":
        return present(call.answer);
      case "unheard":
        return state.get(tables.lostAnswerTableName(call.place), call.me);
      case "request":
        return [call.me, call.frame[state.program.requestSlot] ?? 0];
      case "calls":
        return this.#call?.calls ?? state.get(tables.callCountTableName("client"), this.me);
      case "specification":
        return state.getAll(tables.specificationTableNames(state.program), 0);
      case "has":
        return isValueOfKind(first!, "map") && lookUpMapEntry(first, second!) !== undefined;
      case "issued":
        return issuer() !== undefined;
      case "issuer":
        return present(issuer());
      case "invocation":
        return present(partOf(state, first as number, label!));
    }
  }
}

/** What a claim can see of a state. */
export function predicateStateViewOf(state: AbstractState): PredicateStateView {
  const { program } = state;
  return {
    objects: program.application.objects.map((_, i) =>
      state.getAll(tables.objectFieldTableNames(state.groupOf(i)), i),
    ),
    clients: state.clients.map((me) => {
      const isCrashed = state.get(tables.CLIENT_CRASHED_TABLE, me) === true;
      const isIdle =
        !isCrashed && state.get(tables.waitPointTableName("client"), me) === tables.IDLE_CLIENT_VALUE;
      return { variables: state.getAll(tables.clientVariableTableNames(program), me), isCrashed, isIdle };
    }),
  };
}

/** The first of some conjuncts that is false in a state, with the client for which it is. */
export function firstFalseConjunct(
  conjuncts: readonly InvariantConjunct[],
  viewpoints: readonly ConjunctEvaluationContext[],
): { readonly conjunct: InvariantConjunct; readonly me: number | undefined } | undefined {
  for (const conjunct of conjuncts) {
    const from = viewpoints.find(
      (one) => one.holder === conjunct.holder && one.place === conjunct.place && !one.holds(conjunct.term),
    );
    if (from !== undefined) return { conjunct, me: from.holder && from.me };
  }
  return undefined;
}

/** A parameter of the method hides a built-in part of that name. */
function partOf(state: AbstractState, invocation: number, name: string): Value {
  const request = state.requestOf(invocation);
  const { slots, owned } = state.groupOf(request.object).type.methods.get(request.method)!;
  const position = slots.indexOf(name, owned) - owned;
  if (position >= 0 && position < request.arguments.length) return request.arguments[position]!;
  if (name === "object") return request.object;
  if (name === "request") return request.request ?? unsetValue;
  if (name === "pushable") return state.get(tables.INVOCATION_PUSHABLE_TABLE, invocation);
  return name === "by" ? state.get(tables.INVOCATION_SENDER_TABLE, invocation) : unsetValue;
}

function membersOf(state: AbstractState, { kind, method }: GhostQuantifierDomain): Value[] {
  if (kind === "pending")
    return state.pending.filter((one) => method === undefined || state.requestOf(one).method === method);
  if (kind !== "request") return [...representativeScalars(state)[kind]];
  // The specification counts a client's calls, and the objects count its requests.
  const counters = [
    tables.callCountTableName("client"),
    tables.clientVariableTableNames(state.program)[state.program.requestSlot],
  ];
  return state.clients.flatMap((me) => {
    const most = Math.max(...state.getAll(counters, me).filter((count) => typeof count === "number"));
    return Array.from({ length: most + 2 }, (_, count) => [me, count]);
  });
}

const scalars = new WeakMap<AbstractState, { readonly int: Set<number>; readonly string: Set<string> }>();

/** The numbers and strings that a state has, and a few that it lacks. They stand in for all. */
export function representativeScalars(state: AbstractState): {
  readonly int: ReadonlySet<number>;
  readonly string: ReadonlySet<string>;
} {
  return getOrCreate(scalars, state, () => {
    const found = { int: new Set([-1]), string: new Set(["", "another"]) };
    const note = (part: unknown): void => {
      if (typeof part === "number") found.int.add(part).add(part + 1);
      else if (typeof part === "string" && found.string.add(part)) found.int.add(hashOf(part));
      else if (Array.isArray(part)) part.forEach(note);
      else if (typeof part === "object" && part !== null) {
        const { kind: _, name: __, ...contents } = part as { kind?: string; name?: string };
        note("kind" in part ? Object.values(contents) : Object.values(part));
      }
    };
    for (const [, index, value] of state.cells) note([index, value]);
    return found;
  });
}
