/** Turns an error thrown by model code into a `ModelError`, which names the step or property and the state. */

import { auditStates, runWithPurityGuards } from "../../../modelling/model/audit/audit.ts";
import { Breach, PropertyMisuse } from "../../../modelling/model/audit/breach.ts";
import { blameProperty, type FailureBlame } from "../../../modelling/model/blame.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { ActionError, enabledSteps } from "../../../modelling/model/plain.ts";
import { thrownText } from "../../../modelling/model/thrown.ts";
import type { PropertyCall } from "./property-calls.ts";

/** A body or property that threw, or a body that broke its contract. */
export interface ModelError {
  readonly message: string;
  readonly blame?: FailureBlame | undefined;
  /** The label of the step, if it is known. */
  readonly step: string | null;
  /** The packed state in which the step was taken or the property was evaluated. */
  readonly state: Int32Array;
  /** The depth of the state, or of its predecessor if a property threw; −1 if no path to it should be rebuilt. */
  readonly depth: number;
  /** If the model is not to blame, but a symmetry that it does not have: what tells the ids apart. */
  readonly asymmetry?: string;
}

/** An action or a property tells ids apart that the search treats as interchangeable. The message says which. */
export class Asymmetry extends Error {}

/** A step or a property refutes what the model declares. For a property, the message lacks its subject. */
export class RefutedDeclaration extends Breach {}

interface Circumstances {
  /** The call of a property that threw, if one did. */
  readonly call: PropertyCall | undefined;
  /** The state that was being expanded. */
  readonly state: Int32Array;
  readonly depth: number;
  /** Whether the initial states were being generated. */
  readonly isFirst?: boolean;
  /** Repeats the work on plain data, which reveals the name and choice of an action that throws. */
  readonly onPlain: () => unknown;
}

/** Describes an `error` that model code has thrown. */
export function modelErrorOf(
  error: unknown,
  instance: Instance,
  { call, state, depth, isFirst = false, onPlain }: Circumstances,
): ModelError {
  if (error instanceof Asymmetry) {
    const message = `some ids are not interchangeable: ${error.message}; check it without the reduction`;
    return { message, step: null, state: state.slice(), depth, asymmetry: error.message };
  }
  const thrown = thrownText(error);
  if (call !== undefined) {
    const { property, before, after } = call;
    const step = after === undefined ? null : stepLabelBetween(instance, before, after);
    const what = error instanceof RefutedDeclaration ? error.message : `threw ${thrown}`;
    const blame = blameProperty(error instanceof RefutedDeclaration ? "breach" : "exception", property);
    return { message: `property ${property} ${what}`, blame, step, state: before.slice(), depth };
  }
  const common = { state: state.slice(), depth };
  if (error instanceof Breach || error instanceof PropertyMisuse)
    return { message: error.message, blame: error.blame, step: null, ...common };
  // Some mistakes show on packed drafts and on strict ones, but not on plain ones.
  const onStrict = (): void => {
    const { root, address, init, transitions } = instance;
    auditStates(instance, [root.load(state, address)], [], isFirst ? [init] : transitions);
  };
  const failed = error instanceof ActionError ? error : (actionError(onPlain) ?? actionError(onStrict));
  return {
    message: failed?.message ?? thrown,
    blame: failed?.blame,
    step: failed?.label.text ?? null,
    ...common,
  };
}

/** The label of a step from one packed state to another; `null` if the plain implementation has no such step. */
export function stepLabelBetween(instance: Instance, before: Int32Array, after: Int32Array): string | null {
  const [from, to] = [before, after].map((words) => instance.root.load(words, instance.address));
  try {
    for (const step of enabledSteps(instance, from!)) {
      if (JSON.stringify(step.after) === JSON.stringify(to)) return step.label.text;
    }
  } catch (error) {
    if (!(error instanceof ActionError)) throw error;
  }
  return null;
}

function actionError(onPlain: () => unknown): ActionError | undefined {
  try {
    runWithPurityGuards(onPlain);
    return undefined;
  } catch (error) {
    return error instanceof ActionError ? error : undefined;
  }
}
