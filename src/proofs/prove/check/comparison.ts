/** Compares the formulas for all sizes with the plain implementation, in given states of one size. */

import { inspect } from "node:util";
import type { Instance } from "../../../modelling/model/instance.ts";
import type { Domain } from "../../../modelling/schema/domain.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { type ConcreteDatum, defaultDatumOfSort, tupleKey } from "../logic/data.ts";
import { exceedsCapacity, isStateValueOutOfRangeError } from "../system/overflows.ts";
import type { SymbolicParameter, SymbolicStep } from "../system/symbolic-system.ts";
import { concretizeValue, matchesConcreteValue } from "../values/concrete.ts";
import { findCellMismatch, loadCellsIntoInterpretation, type StateCells, stateCellsOf } from "./cells.ts";
import { ClaimTranslationCheck } from "./claim-comparison.ts";
import {
  type PredictedErrors,
  TranslationCheckContext,
  type TranslationCheckFindings,
} from "./comparison-context.ts";
import { OperandTranslationCheck } from "./operand-comparison.ts";
import {
  ConcreteStepRunner,
  hasLargeParameterPicks,
  type ParameterPicks,
  pickedChoiceIndex,
  stepLabelFromValues,
  type ValueOrThrown,
} from "./plain-steps.ts";
import { SampleAudit } from "./sample-audit.ts";
import { entryFunctionLocation, type ModelTranslation, mayLoopForever } from "./translation.ts";

/** A value that the formulas allow for a parameter. */
interface Offer {
  /** The values of the parameter's constants that give it. */
  readonly data: readonly ConcreteDatum[];
  readonly value: unknown;
}

export class StepTranslationCheck {
  readonly scene: TranslationCheckContext;
  readonly plain: ConcreteStepRunner;
  readonly #translation: ModelTranslation;
  readonly #operands: OperandTranslationCheck;
  readonly #claims: ClaimTranslationCheck;
  readonly #audit: SampleAudit;
  /** The contents of the current state, as values for the symbols of the formulas. */
  #cells: StateCells = new Map();

  /** @throws Difference, as its methods do. They also throw TooMuchWork */
  constructor(translation: ModelTranslation, instance: Instance, findings: TranslationCheckFindings) {
    this.scene = new TranslationCheckContext(translation, instance, findings);
    this.plain = new ConcreteStepRunner(instance);
    this.#translation = translation;
    this.#operands = new OperandTranslationCheck(translation, this.scene);
    this.#claims = new ClaimTranslationCheck(translation, this.scene, this.#operands);
    this.#audit = new SampleAudit(instance, translation.scope);
  }

  /** Compares the claims about a state, from which the next steps start. */
  enter(state: object): void {
    const { scene } = this;
    scene.enter(state);
    this.#cells = stateCellsOf(scene.world, this.#translation.system.root, state);
    loadCellsIntoInterpretation(scene.world, this.#cells);
    this.#claims.ofState();
  }

  /**
   * Compares a step from the state, which for `init` is the initial one, and the claims about it.
   * @returns the state after it, if there is one
   */
  step(action: string | undefined, picks: ParameterPicks): object | undefined {
    const { scene, plain } = this;
    const step = this.#translation.obligations.step(action);
    const transition = plain.transition(action);
    scene.begin(() => `${transition.name}(…)`, hasLargeParameterPicks(transition, picks));
    const values = this.#choose(action, picks);
    if (values === undefined) return undefined;
    scene.stepText = () => stepLabelFromValues(transition, values).text;

    const trouble = scene.troubleIn(step);
    const isEndless = trouble.kind === "limit" && mayLoopForever(step);
    const result = isEndless ? { value: undefined } : plain.run(scene.state, transition, values);
    if ("error" in result && exceedsCapacity(this.#translation.unlimited, result.error)) return undefined;
    this.#compareResults(step, trouble, result);
    // The step's branches count as covered only now that its results have been compared.
    scene.note(step, trouble);
    // Comparing operands runs the step again. A function that was chosen as a parameter rules that out, since it closes over the state on
    // which the step has just run.
    if (trouble.kind === "none" && !step.doubts.has("chosen function"))
      this.#operands.compare(step.watchpoints, ({ steps }) =>
        steps.run(scene.state, steps.transition(action), values),
      );
    if ("error" in result && !this.#isAssumedAway(step, result.error))
      this.#claims.breach(action, "the step throws");
    const after = "error" in result ? undefined : result.value;
    if (trouble.kind !== "none") return after;
    if (after !== undefined) this.#claims.ofStep(action, after);
    if (action === undefined) this.#audit.start(stepLabelFromValues(transition, values), scene);
    else if (this.#claims.isAssumed) {
      if (after !== undefined) scene.findings.enabled.add(action);
      this.#audit.step(scene.state, stepLabelFromValues(transition, values), scene);
    }
    return after;
  }

  #compareResults(
    step: SymbolicStep,
    trouble: PredictedErrors,
    result: ValueOrThrown<object | undefined>,
  ): void {
    const { scene } = this;
    if ("error" in result) {
      if (trouble.kind === "none") scene.unforeseen(entryFunctionLocation(step), "the step", result.error);
      return;
    }
    const after = result.value;
    if (trouble.kind === "throws")
      scene.differ(
        trouble.hazard.place,
        `the step has no error, and the formulas say: ${trouble.hazard.message}`,
      );
    if (trouble.kind === "limit") return;
    if (scene.world.holds(step.term) !== (after !== undefined))
      scene.differ(
        entryFunctionLocation(step),
        `the step is ${after ? "" : "not "}enabled, and the formulas say the opposite`,
      );
    if (after !== undefined) this.#compareStates(step, after);
  }

  /** Gives the constants of a step their values.  @returns the real values, unless some parameter has none */
  #choose(action: string | undefined, picks: ParameterPicks): unknown[] | undefined {
    const { scene } = this;
    const step = this.#translation.obligations.step(action);
    const differ = (what: string): never => scene.differ(entryFunctionLocation(step), what);
    const all = step.parameters.flatMap(({ constants }) => constants);
    scene.world.choose(
      all,
      all.map(({ sort }) => defaultDatumOfSort(sort)),
    );
    const chosen: unknown[] = [];
    for (const [i, [name, domain]] of this.plain.transition(action).parameters.entries()) {
      const parameter = step.parameters[i] ?? differ(`the formulas have no parameter ${name}`);
      const offers = this.#offers(parameter, domain, picks[i]);
      if ("kind" in offers && offers.kind === "limit") return undefined;
      const real = this.plain.offered(scene.state, domain, picks[i]);
      if ("kind" in offers)
        return "error" in real
          ? undefined
          : differ(`choosing ${name} has no error, and the formulas have one`);
      if ("error" in real)
        return scene.unforeseen(entryFunctionLocation(step), `choosing ${name}`, real.error);
      this.#operands.compare(
        parameter.watchpoints,
        ({ steps }) => steps.offered(scene.state, steps.transition(action).parameters[i]![1], picks[i]),
        (evaluate) => this.#withEachChoice(parameter, evaluate),
      );
      const values = offers.map(({ value }) => value);
      if (!matchesConcreteValue(values, real.value))
        differ(
          `the choices of ${name} are ${inspectOnOneLine(real.value)}, and in the formulas ${inspectOnOneLine(values)}`,
        );
      if (offers.length === 0 && scene.world.holds(step.term) && !scene.world.holds(parameter.when))
        differ(`${name} has no choice, and the formulas say that the step is enabled`);
      if (offers.length === 0) return undefined;
      const position = pickedChoiceIndex(domain, picks[i], offers.length);
      scene.world.choose(parameter.constants, offers[position]!.data);
      chosen.push(real.value[position]);
    }
    return chosen;
  }

  /** Runs `code` with the current values of a parameter's constants, and again for each value that the real test of `where` gets. */
  #withEachChoice({ source, constants }: SymbolicParameter, code: () => void): void {
    const { world } = this.scene;
    code();
    for (const data of typeof source === "function" ? source(world) : []) {
      world.choose(constants, data);
      code();
    }
  }

  /** The values that the formulas allow for a parameter. If it ranges over a whole type, only `pick` is tried. */
  #offers(
    parameter: SymbolicParameter,
    { within }: Domain<unknown>,
    pick: unknown,
  ): Offer[] | PredictedErrors {
    const { scene } = this;
    const { source, constants, when, value } = parameter;
    const troubleNow = (): PredictedErrors | undefined => {
      const trouble = scene.troubleIn(parameter);
      scene.note(parameter, trouble);
      return trouble.kind === "none" ? undefined : trouble;
    };
    const early = typeof source === "function" ? troubleNow() : undefined;
    if (early !== undefined) return early;
    const offers: Offer[] = [];
    for (const data of typeof source === "function" ? source(scene.world) : [source.encode(pick)!]) {
      scene.world.choose(constants, data);
      const trouble = troubleNow();
      if (trouble !== undefined) return trouble;
      if (!scene.world.holds(when)) continue;
      const own = concretizeValue(scene.world, value);
      // The copies in a bag are one choice.
      const isCopy = within !== undefined && offers.length > 0 && hasSameJsonText(own, offers.at(-1)!.value);
      if (!isCopy) offers.push({ data, value: own });
    }
    return offers;
  }

  /** Whether the step overflows, in the code and in the formulas, and the proof assumes that none does. */
  #isAssumedAway({ hazards }: SymbolicStep, error: unknown): boolean {
    const { instance, world } = this.scene;
    return (
      this.#translation.scope.assumeInRange === true &&
      isStateValueOutOfRangeError(instance.root, error) &&
      hazards.find(({ happens }) => world.holds(happens))?.overflows !== undefined
    );
  }

  #compareStates(step: SymbolicStep, after: object): void {
    const { scene } = this;
    const cells = stateCellsOf(scene.world, this.#translation.system.root, after);
    const mismatch = findCellMismatch(scene.world, step.after, { before: this.#cells, after: cells });
    if (mismatch === undefined) return;
    const { part, keys, symbolic } = mismatch;
    const real = cells.get(part)!.get(tupleKey(keys))?.data ?? [false];
    const what = keys.length === 0 ? part.path : `${part.path} at ${tupleKey(keys)}`;
    const place = step.after.written.get(part.leaf)?.place;
    scene.differ(
      place?.isOfModel() ? place : entryFunctionLocation(step),
      `after the step, ${what} is ${tupleKey(real)}, and in the formulas ${tupleKey(symbolic)}`,
    );
  }
}

const inspectOnOneLine = (value: unknown): string =>
  inspect(value, { depth: null, breakLength: Infinity, compact: true, getters: true });
