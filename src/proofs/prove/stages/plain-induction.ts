/** Induction on plain states. What the solver finds is only shown once the plain implementation has confirmed it. */

import { assignmentsText } from "../../../modelling/model/assignments.ts";
import { type Instance, propertiesNamed, type Transition } from "../../../modelling/model/instance.ts";
import {
  ActionError,
  attemptActionSteps,
  type PlainStep,
  plainDraftOf,
} from "../../../modelling/model/plain.ts";
import { abstractViewAsJson, type SafetyProperty } from "../../../modelling/model/property.ts";
import { thrownText } from "../../../modelling/model/thrown.ts";
import { violationReasonAt } from "../../../modelling/model/violation.ts";
import { formatPrintedField, printedFields } from "../../../modelling/schema/fields.ts";
import type { AdoView } from "../../../specifications/refine/ado-view.ts";
import { explainViolation } from "../../../specifications/refine/explain-violation.ts";
import { adoOptionsOf } from "../../../specifications/refine/refines-ado.ts";
import type { InductionCounterexample, ProofScope } from "../../../verdicts/judge/proof.ts";
import { describePath } from "../../../verdicts/trace/describe-path.ts";
import { TRIVIAL_PROPERTY } from "../../../verdicts/trace/document-trace.ts";
import { readTrackingDraft } from "../../../verdicts/trace/watched-draft.ts";
import {
  areClientAnswersCorrect,
  areCommitsAdopted,
  areRoundsWellFormed,
  isRoundTree,
} from "../ado/rules.ts";
import { ConcreteStepRunner } from "../check/plain-steps.ts";
import { runWithinWorkBudget, spendOneWorkStep } from "../logic/work.ts";
import { exceedsCapacity, isStateValueOutOfRangeError } from "../system/overflows.ts";
import { shrinkState } from "./shrink.ts";

type Test = readonly [name: string, property: SafetyProperty<unknown>];

/** A test that fails after a step. There is no step if the body throws, or the state itself is at fault. */
interface Breach {
  readonly test: Test;
  readonly why: string;
  readonly step?: PlainStep;
  readonly isOverflow?: boolean;
}

/** The plain implementation lists all values of a parameter's type. */
const MAX_VALUES = 2 ** 17;

/** How many plain steps may be tried to find, confirm and shrink a counterexample of a large size. */
export const MAX_CONCRETE_CHECK_STEPS = 200_000;

const isListable = ({ parameters }: Transition): boolean =>
  parameters.every(([, { within, type }]) => within !== undefined || (type?.size ?? 0) <= MAX_VALUES);

export class ConcreteInductionCheck {
  readonly #instance: Instance;
  readonly #steps: ConcreteStepRunner;
  readonly #assumesInRange: boolean;
  readonly #unlimited: readonly string[];
  /** The conjuncts, and then the properties. */
  readonly #tests: readonly Test[];

  /** @param unlimited the parts of the state that the proof takes to have no capacity */
  constructor(
    instance: Instance,
    { conjuncts, properties, assumeInRange = false }: ProofScope,
    unlimited: readonly string[] = [],
  ) {
    this.#unlimited = unlimited;
    this.#assumesInRange = assumeInRange;
    this.#instance = instance;
    this.#steps = new ConcreteStepRunner(instance);
    this.#tests = [conjuncts, properties].flatMap((names) => propertiesNamed(instance, names) as Test[]);
  }

  /** Whether a state satisfies the hypotheses, and enables an action. */
  enables(state: object, action: string): boolean {
    if (!this.#isAssumed(state)) return false;
    for (const { after } of attemptActionSteps(
      this.#instance,
      state,
      this.#transition(action),
      this.#isLeftOut,
    ))
      if (after !== undefined) return true;
    return false;
  }

  /** A first state that fails a test, if one is met within {@link MAX_CONCRETE_CHECK_STEPS}.  @throws Error if `init` throws */
  atStart(): InductionCounterexample | undefined {
    return isListable(this.#instance.init)
      ? runWithinWorkBudget(MAX_CONCRETE_CHECK_STEPS, () => this.#badStart())
      : undefined;
  }

  #badStart(): InductionCounterexample | undefined {
    const { init, root, bounds } = this.#instance;
    try {
      for (const { after } of attemptActionSteps(this.#instance, root.initial, init, this.#isLeftOut)) {
        spendOneWorkStep();
        const breach = after && this.#breachAt(undefined, after, this.#tests);
        if (breach !== undefined)
          return this.#described(after!, breach, `the first states satisfy ${breach.test[0]}`);
      }
      return undefined;
    } catch (error) {
      if (!(error instanceof ActionError)) throw error;
      // The verdict shows the bounds of the search.
      throw new Error(`at ${assignmentsText(bounds)}, ${error.message}`, { cause: error });
    }
  }

  /** The simplest counterexample that is like `state`; `undefined` if no step of `action` from there is one. */
  from(state: object, action: string, { isKept = false } = {}): InductionCounterexample | undefined {
    if (!isListable(this.#transition(action))) return undefined;
    const found = this.#isAssumed(state) ? this.#breachBy(action, state, this.#tests) : undefined;
    if (found === undefined) return undefined;
    const again = (other: object): Breach | undefined => {
      const breach = this.#breachBy(action, other, found.step ? [found.test] : []);
      return breach?.test === found.test ? breach : undefined;
    };
    const least = shrinkState(
      this.#instance.root,
      state,
      (other) => !isKept && this.#isAssumed(other) && again(other) !== undefined,
    );
    const obligation = found.step ? `${action} keeps ${found.test[0]}` : `${action} runs without an error`;
    const { trace, ...rest } = this.#described(least, again(least)!, obligation);
    const [own, initial] = [least, this.#instance.root.initial].map((one) =>
      printedFields(this.#instance.root, one).map(formatPrintedField),
    );
    const chosen = own!.filter((line, i) => line !== initial![i]);
    return { ...rest, trace: { ...trace, first: { ...trace.first, chosen, isAssumed: true } } };
  }

  readonly #isLeftOut = (error: unknown): boolean =>
    exceedsCapacity(this.#unlimited, error) ||
    (this.#assumesInRange && isStateValueOutOfRangeError(this.#instance.root, error));

  #transition(action: string): Transition {
    return this.#instance.transitions.find(({ name }) => name === action)!;
  }

  #isAssumed(state: object): boolean {
    const ofStates = this.#tests.filter(([, { kind }]) => kind !== "step");
    return this.#breachAt(state, state, ofStates) === undefined;
  }

  #breachBy(action: string, before: object, tests: readonly Test[]): Breach | undefined {
    const transition = this.#transition(action);
    try {
      const all = Array.from(
        attemptActionSteps(this.#instance, before, transition, this.#isLeftOut),
        (one) => {
          spendOneWorkStep();
          return one;
        },
      );
      for (const { label, after } of all) {
        const breach = after && this.#breachAt(before, after, tests);
        if (breach !== undefined) return { ...breach, step: { label, after: after! } };
        // Only a search notices that a body has written before it returns false.
        const result = after ? undefined : this.#steps.run(before, transition, Object.values(label.choice));
        if (result !== undefined && "error" in result) throw new ActionError(label, before, result.error);
      }
      return undefined;
    } catch (error) {
      if (!(error instanceof ActionError)) throw error;
      return {
        test: TRIVIAL_PROPERTY as Test,
        why: error.message,
        isOverflow: isStateValueOutOfRangeError(this.#instance.root, error.cause),
      };
    }
  }

  #breachAt(before: object | undefined, after: object, tests: readonly Test[]): Breach | undefined {
    for (const test of tests) {
      let why: string | undefined;
      try {
        why =
          violationReasonAt(this.#instance, test[1], { before, after }) ?? this.#beyondSearch(test[1], after);
      } catch (error) {
        why = `the test threw ${thrownText(error)}`;
      }
      if (why !== undefined) return { test, why };
    }
    return undefined;
  }

  /** What a proof of refinement asks of a state, and a search does not. */
  #beyondSearch(property: Test[1], state: object): string | undefined {
    const options = property.kind === "refines" ? adoOptionsOf(property.specification) : undefined;
    if (property.kind !== "refines" || options === undefined) return undefined;
    const view: AdoView = abstractViewAsJson(property, plainDraftOf(this.#instance, { state }));
    if (![areRoundsWellFormed, isRoundTree, areCommitsAdopted].every((rule) => rule(view.rounds)))
      return "the rounds are no safe tree";
    return areClientAnswersCorrect(view, options)
      ? undefined
      : "a client is answered before its own round has committed";
  }

  #described(
    first: object,
    { test, why, step, isOverflow }: Breach,
    obligation: string,
  ): InductionCounterexample {
    const [name, property] = test;
    const instance = this.#instance;
    const path = { first, steps: step ? [step] : [] };
    const refinement = [test, ...this.#tests].find(([, { kind }]) => kind === "refines")?.[1];
    const described = () => {
      try {
        return describePath(instance, path, refinement);
      } catch {
        // The view may be what throws.
        return describePath(instance, path);
      }
    };
    const reads = this.#readBy(property, first, step?.after ?? first);
    return {
      obligation,
      bounds: instance.bounds,
      name,
      kind: property.kind,
      verdict: "violated",
      why,
      ...explainViolation(instance, property, why, { ...path, isAssumed: true }),
      reads,
      ...(isOverflow && { isOverflow }),
      trace: described(),
    };
  }

  /** The fields that a test reads, with `[*]` for each index. */
  #readBy(property: Test[1], before: object, after: object): string[] {
    const paths = new Set<string>();
    const read = (path: string): void => void paths.add(path.replaceAll(/\[[^\]]*\]/g, "[*]"));
    const [was, now] = [before, after].map((state) => readTrackingDraft(this.#instance, { state }, { read }));
    try {
      if (property.kind === "refines") property.view(now);
      if (property.kind === "step") property.test(was, now);
      if (property.kind === "always")
        for (let part = 0; part < property.parts; part++) property.test(now, part);
    } catch {
      // A property that throws has still read some paths before its error.
    }
    return [...paths];
  }
}
