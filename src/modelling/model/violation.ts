/** Decides whether a plain state or step violates a property, and says why. */

import type { Instance } from "./instance.ts";
import { isTerminal, ReusableDraft, type StepLabel } from "./plain.ts";
import {
  type Answer,
  abstractViewAsJson,
  type Explanation,
  explainAbstractStep,
  isPassingPropertyResult,
  type Refines,
  type SafetyProperty,
  type Specification,
} from "./property.ts";

/** Why a specification rejects the view of a first state; `undefined` if it accepts it. */
export function checkInitialAbstractView<A>(specification: Specification<A>, view: A): string | undefined {
  return objection(specification.invariant?.(view)) ?? objection(specification.initial(view));
}

/** The error message in a specification's answer, if any. A specification may answer like the test of a property. */
function objection(answer: unknown): string | undefined {
  return answer === undefined || answer === null || isPassingPropertyResult(answer)
    ? undefined
    : inWords(answer as Answer);
}

/** The events that explain a step between two views, or why the specification rejects the step. */
export function checkAbstractStep<A>(specification: Specification<A>, before: A, after: A): Explanation {
  const why = objection(specification.invariant?.(after));
  return why === undefined ? explainAbstractStep(specification, before, after) : { why };
}

/** Supplies the abstract view of a plain state. */
export type AbstractViewProvider = (
  instance: Instance,
  property: Refines<unknown, unknown>,
  state: object,
) => unknown;

/** A state and its predecessor. A first state has none. */
export interface StateWithPredecessor {
  readonly before: object | undefined;
  readonly after: object;
}

/** The steps that lead to a violation, as far back as they are known. */
export interface StepsToViolation {
  readonly first: object;
  readonly steps: readonly { readonly after: object; readonly label?: StepLabel }[];
  /** Set if no run need reach the first state, as in a counterexample to induction. */
  readonly isAssumed?: boolean | undefined;
}

/** The approach of which only the last step is known. */
export const traceOfLastStep = ({ before, after }: StateWithPredecessor): StepsToViolation =>
  before === undefined ? { first: after, steps: [] } : { first: before, steps: [{ after }] };

/** Puts a violation into sentences. It is asked only when a trace is built. */
type ExplainViolation = (instance: Instance, approach: StepsToViolation) => readonly string[] | undefined;

/** A built-in property may explain its own violations. */
export interface SelfExplainingProperty {
  readonly kind: string;
  readonly explainViolation?: ExplainViolation;
}

/** The field is not enumerable, so that a copy of the property with another test lacks it. */
export function setViolationExplainer(property: SelfExplainingProperty, explain: ExplainViolation): void {
  Object.defineProperty(property, "explainViolation", { value: explain, enumerable: false });
}

/**
 * Why a state, or the step to it, violates a property; `undefined` if it does not.
 * @param viewOf lets a caller that caches abstract views supply them.
 */
export function violationReasonAt(
  instance: Instance,
  property: SafetyProperty<unknown>,
  { before: from, after: to }: StateWithPredecessor,
  viewOf?: AbstractViewProvider,
): string | undefined {
  const stages = stagesOf(instance);
  const before = from && stages.before.show(from);
  const after = stages.after.show(to);
  switch (property.kind) {
    case "always": {
      const answers = Array.from({ length: property.parts }, (_, part) => property.test(after, part));
      const wrong = answers.find((answer) => !isPassingPropertyResult(answer));
      return wrong === undefined ? undefined : inWords(wrong);
    }
    case "atEnd":
      return isTerminal(instance, to) ? stuckInWords(property.test(after)) : undefined;
    case "step":
      return before === undefined ? undefined : inWords(property.test(before, after));
    case "refines": {
      const view = (state: object, draft: unknown): unknown =>
        viewOf ? viewOf(instance, property, state) : abstractViewAsJson(property, draft);
      if (from === undefined) return checkInitialAbstractView(property.specification, view(to, after));
      const explanation = checkAbstractStep(property.specification, view(from, before), view(to, after));
      return "why" in explanation ? explanation.why : undefined;
    }
  }
}

interface Stages {
  readonly before: ReusableDraft;
  readonly after: ReusableDraft;
}

const stages = new WeakMap<Instance, Stages>();

/** The reusable drafts on which properties are evaluated. */
function stagesOf(instance: Instance): Stages {
  const known = stages.get(instance) ?? {
    before: new ReusableDraft(instance),
    after: new ReusableDraft(instance),
  };
  stages.set(instance, known);
  return known;
}

/** The message of a test that answers just `false`. */
export const DEFAULT_VIOLATION_MESSAGE = "the property does not hold";

function inWords(answer: Answer): string | undefined {
  if (isPassingPropertyResult(answer)) return undefined;
  return typeof answer === "string" && answer !== "" ? answer : DEFAULT_VIOLATION_MESSAGE;
}

/** The message for a violation in a terminal state. */
function stuckInWords(answer: Answer): string | undefined {
  if (isPassingPropertyResult(answer)) return undefined;
  return `no action changes this state any more${answer ? `: ${answer}` : ""}`;
}
