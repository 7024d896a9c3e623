/** Checks the translation of a program: its formulas must say of each sampled step what the interpreter has done. */

import type { ConcreteStep } from "../../../systems/language/abstraction/allowed-steps.ts";
import {
  ConjunctEvaluationContext,
  representativeScalars,
} from "../../../systems/language/abstraction/conjuncts.ts";
import { abstractStateLines, abstractStepText } from "../../../systems/language/abstraction/describe.ts";
import type { ConcreteStepOutcome } from "../../../systems/language/abstraction/machine.ts";
import type { AbstractState } from "../../../systems/language/abstraction/state.ts";
import { stepKeyOf } from "../../../systems/language/abstraction/steps.ts";
import * as tables from "../../../systems/language/abstraction/tables.ts";
import {
  isValueOfKind,
  printValue,
  sameValue,
  type Value,
} from "../../../systems/language/compile/values.ts";
import { failureFromMessage, type ToolOrModelFailure } from "../../../verdicts/judge/run.ts";
import { literal } from "../logic/term.ts";
import { ConcreteEvaluator } from "./concrete-values.ts";
import { componentsOfValue, variantNameOf } from "./formulas/shape.ts";
import { symbolicMapOf } from "./formulas/symbolic.ts";
import type { SymbolicState } from "./formulas/symbolic-state.ts";
import type { SymbolicTransition } from "./formulas/transition.ts";
import type { ProgramTranslation } from "./formulas/translation.ts";
import type { ConcreteStateAndMove } from "./formulas/vocabulary.ts";

/** The formulas say something else than the interpreter. That is a defect of Muchado, and nothing is proved. */
export class Misreading extends Error {
  override readonly name = "Misreading";
  readonly failure: ToolOrModelFailure;

  constructor(what: string, { state, move }: ConcreteStateAndMove) {
    super(`the proof has misread the program: ${what}`);
    this.failure = {
      ...failureFromMessage(`${this.message}\nThis is a defect of Muchado. Please report it.`),
      step: move ? abstractStepText(state.program, move.step) : null,
      fields: abstractStateLines(state),
    };
  }
}

export class InterpreterComparison {
  /** How often each step has been compared. */
  readonly counts = new Map<SymbolicTransition, number>();
  readonly #translation: ProgramTranslation;
  /** By the keys of their steps. */
  readonly #transitions: ReadonlyMap<string, SymbolicTransition>;

  constructor(translation: ProgramTranslation) {
    this.#translation = translation;
    this.#transitions = new Map(translation.transitions.map((one) => [stepKeyOf(one.step), one]));
  }

  /** @throws Misreading */
  compareFirst(state: AbstractState): void {
    const values = this.#valuesIn({ state }, state);
    if (!values.holds(this.#translation.premiseOf(undefined)))
      throw new Misreading("its sizes are excluded", { state });
    compareStates(values, this.#translation.first, state, { state });
  }

  /** @param outcome `undefined` if the state does not allow the move.  @throws Misreading */
  compareStep(state: AbstractState, move: ConcreteStep, outcome: ConcreteStepOutcome | undefined): void {
    const situation = { state, move };
    const require = (isRight: boolean, what: string): void => {
      if (!isRight) throw new Misreading(what, situation);
    };
    const values = this.#valuesIn(situation, outcome?.state ?? state);
    const transition = this.#transitions.get(stepKeyOf(move.step));
    const isEnabled = transition !== undefined && values.holds(this.#translation.premiseOf(transition));
    require(isEnabled === (outcome !== undefined), `the step is ${isEnabled ? "not " : ""}enabled`);
    this.#compareClaim(values, situation);
    if (transition === undefined || outcome === undefined) return;
    this.counts.set(transition, (this.counts.get(transition) ?? 0) + 1);
    const hazards = transition.hazards.filter(({ when }) => values.holds(when));
    if (hazards.some(({ remedy }) => remedy !== undefined)) return;
    require(hazards.length > 0 === (outcome.fault !== undefined), outcome.fault?.message ??
      "the step has no error");
    if (outcome.fault !== undefined) return;
    const isWrong = transition.ending !== undefined && values.holds(transition.ending.isWrong);
    require(isWrong ===
      (outcome.specified !== undefined), `the call's answer is ${isWrong ? "right" : "wrong"}`);
    compareStates(values, transition.after, outcome.state, situation);
  }

  /** The formula of a claim may be false where a quantifier has an error that the interpreter does not reach. */
  #compareClaim(values: ConcreteEvaluator, situation: ConcreteStateAndMove): void {
    const { claim } = this.#translation.setting.program;
    const own = situation.state.program.claim;
    if (
      claim &&
      values.holds(this.#translation.hypothesis(claim)) &&
      !ConjunctEvaluationContext.allOf(situation.state)[0]!.holds(own!.term)
    )
      throw new Misreading("the claim is false", situation);
  }

  #valuesIn(situation: ConcreteStateAndMove, after: AbstractState): ConcreteEvaluator {
    const { vocabulary } = this.#translation.setting;
    const states = [situation.state, after];
    const all = [
      ...states.flatMap(({ cells }) => cells.map(([, , value]) => value)),
      ...(situation.move?.arguments ?? []),
    ];
    const keys = [...new Map(all.flatMap(keysWithin).map((key) => [printValue(key), key])).values()];
    return new ConcreteEvaluator({
      // A bystander is nobody here.
      apply: (symbol, given) => vocabulary.senseOf(symbol)?.meaning(situation, given) ?? -1,
      valuesOf: (sort) =>
        new Set(
          states.flatMap((state) => [...representativeScalars(state)[sort === "Int" ? "int" : "string"]]),
        ),
      keysOf: (shape) => keys.filter((key) => shape.has(variantNameOf(key))),
    });
  }
}

const keysWithin = (value: Value): Value[] =>
  isValueOfKind(value, "map")
    ? value.entries.flatMap(([key, one]) => [key, ...keysWithin(one)])
    : componentsOfValue(value).flatMap(keysWithin);

function compareStates(
  values: ConcreteEvaluator,
  symbolic: SymbolicState,
  state: AbstractState,
  situation: ConcreteStateAndMove,
): void {
  const sent = Array.from(
    { length: (state.get(tables.INVOCATION_COUNT_TABLE, 0) as number) + 2 },
    (_, i) => i,
  );
  const gone = sent
    .filter((one) => !state.pending.includes(one))
    .map((one) => [tables.INVOCATION_PENDING_TABLE, one, false] as const);
  for (const [table, index, value] of [...state.cells, ...gone]) {
    const own = symbolic.get(table, literal(index));
    const said = values.value(own);
    const hasSize =
      !isValueOfKind(value, "map") || values.number(symbolicMapOf(own).size) === value.entries.length;
    if (!hasSize || !sameValue(said, value))
      throw new Misreading(
        `${table} at ${index} is ${printValue(value)}, not ${hasSize ? printValue(said) : "of that size"}`,
        situation,
      );
  }
}
