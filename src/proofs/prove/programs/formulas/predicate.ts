/** Claims and invariants as formulas. This mirrors `systems/language/abstraction/conjuncts.ts`: a predicate that runs into an error is false. */
import type { InvariantConjunct } from "../../../../systems/language/abstraction/abstract-program.ts";
import * as tables from "../../../../systems/language/abstraction/tables.ts";
import type {
  Term as Expression,
  GlobalStateTerm,
} from "../../../../systems/language/compile/control-flow-graph.ts";
import { and, implies, not, or } from "../../logic/formulas.ts";
import { exists, forall } from "../../logic/quantifiers.ts";
import { FALSE, freshVariable, type Term, TRUE, ZERO } from "../../logic/term.ts";
import { isInRange, noHazardHappens, type ProgramHazard, SymbolicEvaluator } from "./expression.ts";
import {
  hasVariant,
  isTrue,
  lacksVariant,
  numberTermOf,
  type SymbolicValue,
  type SymbolicValueTemplate,
  scalarValue,
  selectByFirstCondition,
  symbolicBoolean,
  symbolicConstant,
  symbolicMapOf,
  tupleValue,
  UNUSED_SYMBOLIC_VALUE,
  valueTemplatesOfShape,
} from "./symbolic.ts";
import type { SymbolicCall, SymbolicState } from "./symbolic-state.ts";

type Of<Kind> = Expression & { readonly kind: Kind };

/** Whether a conjunct is about the client or the invocation with this number. */
export function conjunctAppliesTo(
  { holder, place }: InvariantConjunct,
  state: SymbolicState,
  index: Term,
): Term {
  if (holder === undefined) return TRUE;
  const isThere = state.isAt(holder, index, place);
  const isStuck =
    holder === "client" && place?.form === "!"
      ? isTrue(state.get(tables.lostAnswerTableName(place), index))
      : FALSE;
  return and(isThere, not(isStuck));
}

/** Whether a conjunct holds for the client or the invocation with this number, where it {@link conjunctAppliesTo} that.  @throws Refusal */
export function conjunctHoldsFor(
  { term, holder, place }: InvariantConjunct,
  state: SymbolicState,
  index: Term,
): Term {
  const { setting } = state;
  const call = holder && place && state.waiting(holder, index, place);
  const frame =
    call?.frame ?? (holder ? state.getAll(tables.clientVariableTableNames(setting.program), index) : []);
  const view = new View(state, call);
  const hazards: ProgramHazard[] = [];
  const context = { setting, me: call?.me ?? index, hazards, world: view.value.bind(view) };
  return and(new SymbolicEvaluator(context, frame).truth(term), noHazardHappens(hazards));
}

/** Some of the values that a quantifier ranges over. */
interface Members extends SymbolicValueTemplate {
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

  value(evaluation: SymbolicEvaluator, expression: Expression & GlobalStateTerm): SymbolicValue {
    const state = this.#state;
    const { setting } = state;
    switch (expression.kind) {
      case "object-field": {
        const groups = setting.groupsOf(expression.ado, evaluation.number(expression.object));
        return selectByFirstCondition(
          groups.map(({ group, when, index }) => [
            when,
            state.get(tables.objectFieldTableNames(group)[expression.index], index),
          ]),
        );
      }
      case "client-variable":
        return state.get(
          tables.clientVariableTableNames(setting.program)[expression.index],
          evaluation.number(expression.client),
        );
      case "client-status": {
        const client = evaluation.number(expression.client);
        const isCrashed = isTrue(state.get(tables.CLIENT_CRASHED_TABLE, client));
        return symbolicBoolean(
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

  #ghost(evaluation: SymbolicEvaluator, { name, label, operands, span }: Of<"ghost">): SymbolicValue {
    const state = this.#state;
    const call = this.#call!;
    const { program } = state.setting;
    const { me } = evaluation.context;
    const [first = UNUSED_SYMBOLIC_VALUE, second = UNUSED_SYMBOLIC_VALUE] = operands.map((operand) =>
      evaluation.value(operand),
    );
    const issued = symbolicMapOf(state.get(tables.FRESH_ARGUMENTS_TABLE, ZERO));
    switch (name) {
      case "done":
        return symbolicBoolean(lacksVariant(call.answer, "unset"));
      case "answer":
        return evaluation.without(call.answer, "unset", span, "the call has no answer yet");
      case "unheard":
        return state.get(tables.lostAnswerTableName(call.place), me);
      case "request":
        return tupleValue([scalarValue(me), evaluation.frame[program.requestSlot] ?? symbolicConstant(0)]);
      case "calls":
        return call?.calls ?? state.get(tables.callCountTableName("client"), me);
      case "specification":
        return tupleValue(state.getAll(tables.specificationTableNames(program), ZERO));
      case "has":
        return symbolicBoolean(and(hasVariant(first, "map"), symbolicMapOf(first).has(second)));
      case "issued":
        return symbolicBoolean(issued.has(first));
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
        ["pushable", state.get(tables.INVOCATION_PUSHABLE_TABLE, invocation)],
      ]);
      return given[slots.indexOf(name, owned) - owned] ?? builtIn.get(name);
    });
  }

  /**
   * In a range or a list, the interpreter stops at the first member that decides. Here an error at a later member counts too, so such a
   * predicate may be false although it holds, but never the reverse.
   */
  #quantified(
    outer: SymbolicEvaluator,
    { quantifier, slot, domain, body, span }: Of<"quantifier">,
  ): SymbolicValue {
    const parts = this.#membersOf(outer, domain).map(({ variables, value, when }) => {
      const hazards: ProgramHazard[] = [];
      const frame = Object.assign([...outer.frame], { [slot]: value });
      const truth = new SymbolicEvaluator({ ...outer.context, hazards }, frame, when).truth(body);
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
    return symbolicBoolean(quantifier === "exists" ? isDecided : not(isDecided));
  }

  #membersOf(evaluation: SymbolicEvaluator, domain: Of<"quantifier">["domain"]): Members[] {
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
          const map = symbolicMapOf(whole);
          return valueTemplatesOfShape(map.keys).map(({ variables, value }) => ({
            variables,
            value: map.get(value),
            when: and(hasVariant(whole, "map"), map.has(value)),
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
