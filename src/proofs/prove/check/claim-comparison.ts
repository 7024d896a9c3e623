/** Compares the conjuncts and properties, and makes sure that the obligations say what their formulas do. */

import { propertiesNamed } from "../../../modelling/model/instance.ts";
import type { SafetyProperty } from "../../../modelling/model/property.ts";
import { violationReasonAt } from "../../../modelling/model/violation.ts";
import { not } from "../logic/formulas.ts";
import { skolemize, splitGoal } from "../logic/goals.ts";
import type { Term } from "../logic/term.ts";
import { runWithinWorkBudget } from "../logic/work.ts";
import type { Obligation } from "../system/obligations.ts";
import type { FormulaWithHazards } from "../system/symbolic-system.ts";
import { AssumedClaimCheck } from "./assumed-limits.ts";
import { findCircularReasoning } from "./circles.ts";
import type { TranslationCheckContext } from "./comparison-context.ts";
import type { OperandTranslationCheck } from "./operand-comparison.ts";
import { type ConcreteClaimTests, concreteClaimTests } from "./plain-claims.ts";
import { tryModelCode } from "./plain-steps.ts";
import { entryFunctionLocation, type ModelTranslation } from "./translation.ts";

/** A formula that takes more steps is left out in that state. */
const MAX_STEPS = 150_000;

/** Whether each claim holds; `undefined` where the formulas do not say. */
type Answers = Map<string, boolean | undefined>;

export class ClaimTranslationCheck {
  readonly #translation: ModelTranslation;
  readonly #scene: TranslationCheckContext;
  readonly #plain: ConcreteClaimTests;
  readonly #operands: OperandTranslationCheck;
  readonly #limits: AssumedClaimCheck;
  #before: Answers = new Map();

  /** @throws Difference, as its methods do */
  constructor(
    translation: ModelTranslation,
    scene: TranslationCheckContext,
    operands: OperandTranslationCheck,
  ) {
    this.#translation = translation;
    this.#scene = scene;
    this.#operands = operands;
    this.#limits = new AssumedClaimCheck(translation, scene);
    this.#plain = concreteClaimTests(scene.instance, translation.scope);
    this.#requireAllClaims();
  }

  #requireAllClaims(): void {
    const { obligations, steps, implied, system } = this.#translation;
    const plain = this.#plain;
    const lack = (what: string): never => this.#scene.differ(entryFunctionLocation(system.setup), what);
    const stated = new Map(obligations.before.map(([claim]) => [claim.name, claim]));
    const ofStates = [...plain.states.keys()].map(
      (name) => stated.get(name) ?? lack(`there is no formula for ${name}`),
    );
    const inductive = ofStates.filter((one) => !plain.theorems.has(one.name) && !implied.includes(one));
    for (const [action, all] of steps) {
      const ofSteps = [...plain.steps.keys()].filter(
        (name) => action !== undefined || !plain.ofLaterSteps.has(name),
      );
      // An action that is never enabled has only the obligations of its body.
      const names = all.some(({ claim }) => claim !== "")
        ? [...inductive.map(({ name }) => name), ...ofSteps]
        : [];
      const missing = names.find((name) => !all.some(({ claim }) => claim === name));
      if (missing !== undefined) lack(`${action ?? "init"} has no obligation about ${missing}`);
      const circle = findCircularReasoning(all, ofSteps);
      if (circle !== undefined) lack(circle);
    }
  }

  /** Whether the state satisfies all claims. */
  get isAssumed(): boolean {
    return [...this.#before.values()].every((answer) => answer === true);
  }

  ofState(): void {
    const { state } = this.#scene;
    this.#before = new Map(
      this.#translation.obligations.before.map(([{ name }, formula]) => [
        name,
        this.#compare(name, formula, ({ states }) => states.get(name)!(state)),
      ]),
    );
  }

  /** The step is enabled, and has no error. */
  ofStep(action: string | undefined, after: object): void {
    const scene = this.#scene;
    const { steps, obligations, scope } = this.#translation;
    const all = steps.get(action)!;
    const before = action === undefined ? undefined : scene.state;
    const differ = (what: string): never =>
      scene.differ(entryFunctionLocation(obligations.step(action)), what);
    const answers: Answers = new Map();
    for (const one of all) {
      const { claim, formula, premise, name } = one;
      if (!scene.world.holds(premise)) differ(`the step is enabled, and "${name}" leaves it out`);
      if (claim === "") continue;
      const test = (plain: ConcreteClaimTests) =>
        plain.states.get(claim)?.(after) ?? plain.steps.get(claim)!(before, after);
      if (!answers.has(claim)) answers.set(claim, this.#compare(claim, formula, test));
      if (answers.get(claim) === false && runWithinWorkBudget(MAX_STEPS, () => this.#isLost(one)))
        differ(`"${name}" fails, and what the solver is asked does not`);
    }
    runWithinWorkBudget(MAX_STEPS, () =>
      this.#limits.test(action, after, (claim) => answers.get(claim) === true),
    );
    if (before !== undefined) this.#requireConsequences(action, answers);
    if (before !== undefined && !this.isAssumed) return;
    if ([...answers.values()].includes(undefined)) {
      runWithinWorkBudget(MAX_STEPS, () => this.#requireExcluded(all));
      return;
    }
    const broken = propertiesNamed(scene.instance, [...scope.conjuncts, ...scope.properties]).find(
      ([, property]) => {
        const result = tryModelCode(() =>
          violationReasonAt(scene.instance, property as SafetyProperty<unknown>, { before, after }),
        );
        return "error" in result || result.value !== undefined;
      },
    );
    if (broken !== undefined) this.breach(action, `the step breaks ${broken[0]}`);
    if (broken !== undefined || [...answers.values()].includes(false)) return;
    // A minor hypothesis without a claim is an earlier goal, which may ask for more than is true.
    const assumed = all.at(-1)!.hypotheses.filter(({ isMinor, claim }) => !isMinor || claim !== undefined);
    const wrong = assumed.find(({ term }) => !scene.world.holds(term));
    if (wrong !== undefined)
      differ(`all claims hold, and a hypothesis about ${wrong.name || "the step"} does not`);
  }

  /** A claim about the state after a step may presume an error away only if another obligation of that step excludes it. */
  #requireExcluded(all: readonly Obligation[]): void {
    const { world } = this.#scene;
    const error = all
      .flatMap(({ claim, formula }) => (this.#plain.states.has(claim) ? (formula.presumed ?? []) : []))
      .find(({ kind, happens }) => kind === "throws" && world.holds(happens));
    if (error !== undefined && all.every(({ goal }) => world.holds(goal)))
      this.#scene.differ(error.place, `no obligation excludes this error: ${error.message}`);
  }

  /** What follows from the ADO's rules must hold whatever the conjuncts say, which few random states satisfy. */
  #requireConsequences(action: string | undefined, answers: Answers): void {
    const scene = this.#scene;
    const { steps, obligations } = this.#translation;
    const plain = this.#plain;
    const isLawful =
      [...plain.theorems].every((name) => this.#before.get(name)) &&
      [...plain.steps.keys()].every((name) => answers.get(name));
    const { hypotheses } = steps.get(action)!.at(-1)!;
    if (isLawful && hypotheses.some(({ term, about }) => about !== undefined && !scene.world.holds(term)))
      scene.differ(
        entryFunctionLocation(obligations.step(action)),
        "the step obeys the ADO's rules, and changes a branch",
      );
  }

  /** Notes that a step goes wrong, if the state satisfies all claims. */
  breach(action: string | undefined, what: string): void {
    const { instance, findings } = this.#scene;
    const isKnown = findings.breaches.some((one) => one.instance === instance && one.action === action);
    if (!isKnown && (action === undefined || this.isAssumed))
      findings.breaches.push({ instance, action, what, occasion: this.#scene.occasion });
  }

  #compare(
    name: string,
    formula: FormulaWithHazards,
    test: (plain: ConcreteClaimTests) => boolean,
  ): boolean | undefined {
    const scene = this.#scene;
    return runWithinWorkBudget(MAX_STEPS, () => {
      if (formula.presumed?.some(({ happens }) => scene.world.holds(happens))) return undefined;
      const trouble = scene.troubleIn(formula);
      const holds = trouble.kind === "none" && scene.world.holds(formula.term);
      scene.note(formula, trouble);
      if (trouble.kind === "limit") return undefined;
      const result = tryModelCode(() => test(this.#plain));
      const claim = scene.stepText === undefined ? name : `after the step, ${name}`;
      if (holds && "error" in result) scene.unforeseen(entryFunctionLocation(formula), claim, result.error);
      if ("value" in result && result.value !== holds)
        scene.differ(
          trouble.kind === "throws" ? trouble.hazard.place : entryFunctionLocation(formula),
          `${claim} ${holds ? "fails" : "holds"}, and the formulas say the opposite`,
        );
      if (trouble.kind === "none") this.#operands.compare(formula.watchpoints, ({ claims }) => test(claims));
      return holds;
    });
  }

  /** Whether a goal fails although nobody would notice. The solver gets it in parts, with constants for its variables. */
  #isLost(obligation: Obligation): boolean {
    const { world, findings } = this.#scene;
    const { goal, isEvident, hypotheses } = obligation;
    if (findings.compared.has(obligation) || world.holds(goal)) return false;
    if (isEvident) return goal === obligation.formula.term && hypotheses.every(({ term }) => term !== goal);
    const fails = (part: Term): boolean => world.holds(skolemize(not(part)));
    findings.compared.add(obligation);
    return !fails(goal) || !splitGoal(goal).some(fails);
  }
}
