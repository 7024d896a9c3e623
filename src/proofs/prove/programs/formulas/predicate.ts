/** Claims and invariants as formulas. This mirrors `systems/language/abstraction/conjuncts.ts`: a predicate that runs into an error is false. */
import type { Conjunct } from "../../../../systems/language/abstraction/abstract-program.ts";
import * as tables from "../../../../systems/language/abstraction/tables.ts";
import type {
  Term as Expression,
  WorldTerm,
} from "../../../../systems/language/compile/control-flow-graph.ts";
import { and, implies, not, or } from "../../logic/formulas.ts";
import { exists, forall } from "../../logic/quantifiers.ts";
import { FALSE, freshVariable, type Term, TRUE, ZERO } from "../../logic/term.ts";
import { Evaluation, isInRange, noHazardHappens, type ProgramHazard } from "./expression.ts";
import {
  chooseAmong,
  hasForm,
  isTrue,
  lacksForm,
  mapIn,
  NO_VALUE,
  numberTermOf,
  patternsOf,
  type SymbolicValue,
  scalarValue,
  symbolicConstant,
  truthValue,
  tupleValue,
  type ValuePattern,
} from "./symbolic.ts";
import type { SymbolicCall, SymbolicState } from "./symbolic-state.ts";

type Of<Kind> = Expression & { readonly kind: Kind };

/** Whether a conjunct is about the client or the invocation with this number. */
export function conjunctConcerns({ holder, place }: Conjunct, state: SymbolicState, index: Term): Term {
  if (holder === undefined) return TRUE;
  const isThere = state.isAt(holder, index, place);
  const isStuck =
    holder === "client" && place?.form === "!" ? isTrue(state.get(tables.unheardTable(place), index)) : FALSE;
  return and(isThere, not(isStuck));
}

/** Whether a conjunct holds for the client or the invocation with this number, where it {@link conjunctConcerns} that.  @throws Refusal */
export function conjunctHoldsFor({ term, holder, place }: Conjunct, state: SymbolicState, index: Term): Term {
  const { setting } = state;
  const call = holder && place && state.waiting(holder, index, place);
  const frame = call?.frame ?? (holder ? state.getAll(tables.variableTables(setting.program), index) : []);
  const view = new View(state, call);
  const hazards: ProgramHazard[] = [];
  const context = { setting, me: call?.me ?? index, hazards, world: view.value.bind(view) };
  return and(new Evaluation(context, frame).truth(term), noHazardHappens(hazards));
}

/** Some of the values that a quantifier ranges over. */
interface Members extends ValuePattern {
  readonly when: Term;
}

/** A state, perhaps through the eyes of a call that waits. */
class View {
  readonly #state: SymbolicState;
  readonly #call: SymbolicCall | undefined;

  constructor(state: SymbolicState, call: SymbolicCall | undefined) {
    this.#state = state;
    this.#call = call;
  }

  value(evaluation: Evaluation, expression: Expression & WorldTerm): SymbolicValue {
    const state = this.#state;
    const { setting } = state;
    switch (expression.kind) {
      case "object-field": {
        const groups = setting.groupsOf(expression.ado, evaluation.number(expression.object));
        return chooseAmong(
          groups.map(({ group, when, index }) => [
            when,
            state.get(tables.fieldTables(group)[expression.index], index),
          ]),
        );
      }
      case "client-variable":
        return state.get(
          tables.variableTables(setting.program)[expression.index],
          evaluation.number(expression.client),
        );
      case "client-status": {
        const client = evaluation.number(expression.client);
        const isCrashed = isTrue(state.get(tables.CRASHED, client));
        return truthValue(
          expression.status === "crashed"
            ? isCrashed
            : and(not(isCrashed), state.hasPlace("client", client, undefined)),
        );
      }
      case "ghost":
        return this.#ghost(evaluation, expression);
      case "quantifier":
        return this.#quantified(evaluation, expression);
    }
  }

  #ghost(evaluation: Evaluation, { name, label, operands, span }: Of<"ghost">): SymbolicValue {
    const state = this.#state;
    const call = this.#call!;
    const { program } = state.setting;
    const { me } = evaluation.context;
    const [first = NO_VALUE, second = NO_VALUE] = operands.map((operand) => evaluation.value(operand));
    const issued = mapIn(state.get(tables.ISSUED, ZERO));
    switch (name) {
      case "done":
        return truthValue(lacksForm(call.answer, "unset"));
      case "answer":
        return evaluation.without(call.answer, "unset", span, "the call has no answer yet");
      case "unheard":
        return state.get(tables.unheardTable(call.place), me);
      case "request":
        return tupleValue([scalarValue(me), evaluation.frame[program.requestSlot] ?? symbolicConstant(0)]);
      case "calls":
        return call?.calls ?? state.get(tables.callsTable("client"), me);
      case "specification":
        return tupleValue(state.getAll(tables.specificationTables(program), ZERO));
      case "has":
        return truthValue(and(hasForm(first, "map"), mapIn(first).has(second)));
      case "issued":
        return truthValue(issued.has(first));
      case "issuer":
        evaluation.failIf(not(issued.has(first)), span, "this was never issued");
        return issued.get(first);
      case "invocation":
        return this.#partOfInvocation(numberTermOf(first), label!);
    }
  }

  #partOfInvocation(invocation: Term, name: string): SymbolicValue {
    const state = this.#state;
    return state.ofInvocation(invocation, (call) => {
      const { ado, operation } = call.place;
      const { type } = state.setting.program.groups.find((group) => group.type.name === ado)!;
      const { slots, owned } = type.methods.get((operation as { method: string }).method)!;
      const { object, given, request } = state.requestOf(call);
      const builtIn = new Map([
        ["object", scalarValue(object)],
        ["by", scalarValue(call.me)],
        ["request", request],
        ["pushable", state.get(tables.IS_PUSHABLE, invocation)],
      ]);
      return given[slots.indexOf(name, owned) - owned] ?? builtIn.get(name);
    });
  }

  /**
   * In a range or a list, the interpreter stops at the first member that decides. Here an error at a later member counts too, so such a
   * predicate may be false although it holds, but never the reverse.
   */
  #quantified(outer: Evaluation, { quantifier, slot, domain, body, span }: Of<"quantifier">): SymbolicValue {
    const parts = this.#membersOf(outer, domain).map(({ variables, value, when }) => {
      const hazards: ProgramHazard[] = [];
      const frame = Object.assign([...outer.frame], { [slot]: value });
      const truth = new Evaluation({ ...outer.context, hazards }, frame, when).truth(body);
      const decides = and(when, quantifier === "exists" ? truth : not(truth), noHazardHappens(hazards));
      return {
        isDecided: exists(variables, decides),
        fails: not(forall(variables, implies(when, noHazardHappens(hazards)))),
      };
    });
    const isDecided = or(...parts.map((part) => part.isDecided));
    const isOrdered = domain.kind === "range" || domain.kind === "members";
    outer.failIf(
      and(or(...parts.map(({ fails }) => fails)), isOrdered ? TRUE : not(isDecided)),
      span,
      "this has an error",
    );
    return truthValue(quantifier === "exists" ? isDecided : not(isDecided));
  }

  #membersOf(evaluation: Evaluation, domain: Of<"quantifier">["domain"]): Members[] {
    const state = this.#state;
    const unknown = freshVariable(domain.kind === "string" ? "Name" : "Int");
    const where = (when: Term): Members[] => [{ variables: [unknown], value: scalarValue(unknown), when }];
    switch (domain.kind) {
      case "clients":
        return where(state.setting.isClient(unknown));
      case "range":
        return where(isInRange(unknown, evaluation.number(domain.from), evaluation.number(domain.to)));
      case "members": {
        const { list } = domain;
        if (list.kind !== "list") {
          const whole = evaluation.value(list);
          const map = mapIn(whole);
          return patternsOf(map.keys).map(({ variables, value }) => ({
            variables,
            value: map.get(value),
            when: and(hasForm(whole, "map"), map.has(value)),
          }));
        }
        if (list.family === undefined)
          return list.elements.map((one) => ({ variables: [], value: evaluation.plain(one), when: TRUE }));
        const { first, end } = state.setting.extentOf(list.family);
        return where(isInRange(unknown, first, end));
      }
      case "request": {
        const count = freshVariable("Int");
        return [
          {
            variables: [unknown, count],
            value: tupleValue([scalarValue(unknown), scalarValue(count)]),
            when: TRUE,
          },
        ];
      }
      case "pending": {
        const places = state.setting.program.places.filter(
          ({ operation }) => "method" in operation && operation.method === domain.method,
        );
        const fits =
          domain.method === undefined
            ? TRUE
            : or(...places.map((place) => state.hasPlace("sent", unknown, place)));
        return where(and(state.isPending(unknown), fits));
      }
      default:
        return where(TRUE);
    }
  }
}
