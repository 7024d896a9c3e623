/**
 * Lassos: infinite runs made of a stem and a loop. Replays them on plain data, and confirms that they are fair and
 * violate a property.
 */

import type { Instance, Transition } from "../../modelling/model/instance.ts";
import type { Fairness } from "../../modelling/model/model.ts";
import {
  isSameState,
  type PlainStep,
  plainDraftOf,
  enabledSteps as stepsIn,
} from "../../modelling/model/plain.ts";
import {
  type Answer,
  isPassingPropertyResult,
  type LivenessProperty,
} from "../../modelling/model/property.ts";
import { Disagreement, type PlainDataPath } from "../explore/paths/find-paths.ts";
import type { Interruptible } from "../explore/paths/interruptible.ts";
import type { FairnessConstraints } from "./fairness.ts";

export interface Lasso {
  /** The stem, followed by one round of the loop. */
  readonly path: PlainDataPath;
  /** The length of the loop; 0 if the run stutters in its last state. */
  readonly loopSteps: number;
  /** The label of a step, other than a fault, that could change the last state. */
  readonly undone: string | undefined;
  /** The property's failing answer in the loop. */
  readonly answer: Answer;
  readonly constraints: readonly MetConstraint[];
}

/** How a loop satisfies one fairness constraint. */
export interface MetConstraint {
  readonly name: string;
  readonly kind: Fairness;
  /** The action is taken in the loop, disabled in some of its states, or disabled in all of them. */
  readonly is: "taken" | "interrupted" | "never enabled";
}

/** A lasso as the graph search finds it: a path on plain data, continued by packed states. */
interface Packed {
  readonly path: PlainDataPath;
  readonly steps: readonly {
    readonly state: Int32Array;
    /** The constraint that the step must meet; −1 for none, `undefined` if any step to the state will do. */
    readonly constraint: number | undefined;
  }[];
  /** How many of the last steps form the loop. */
  readonly loopSteps: number;
}

/** Replays a packed lasso on plain data.  @throws Disagreement unless it is a fair run that violates the property */
export function* replayLasso(
  instance: Instance,
  constraints: FairnessConstraints,
  property: LivenessProperty<unknown>,
  { path, steps, loopSteps }: Packed,
): Interruptible<Lasso> {
  const { root, address } = instance;
  const taken: PlainStep[] = [...path.steps];
  let state = taken.at(-1)?.after ?? path.first;
  for (const { state: packed, constraint } of steps) {
    yield;
    const next = changes(instance, constraints, state).find(
      ({ step, met }) =>
        (constraint === undefined || met === constraint) &&
        isSameState(step.after, root.load(packed, address)),
    );
    if (next === undefined)
      throw new Disagreement("the plain implementation cannot go on as the packed one did");
    taken.push(next.step);
    state = next.step.after;
  }
  const run = checkLasso(instance, constraints, property, { first: path.first, steps: taken }, loopSteps);
  if (typeof run === "string") throw new Disagreement(`on plain data, ${run}`);
  return run;
}

/**
 * Checks that the last `loopSteps` steps of a path form a fair loop that violates the property. Returns the lasso, or
 * the reason why not.
 */
export function checkLasso(
  instance: Instance,
  constraints: FairnessConstraints,
  property: LivenessProperty<unknown>,
  path: PlainDataPath,
  loopSteps: number,
): Lasso | string {
  const states = [path.first, ...path.steps.map(({ after }) => after)];
  if (!isSameState(states[states.length - 1 - loopSteps]!, states.at(-1)!))
    return "it does not come back to where its loop began";
  const loop = states.slice(states.length - Math.max(1, loopSteps));
  const answer = failure(instance, property, states, loop);
  if (answer === undefined) return "the property holds on it";
  const taken = path.steps.slice(path.steps.length - loopSteps);
  const met = new Set(taken.map((step) => metBy(instance, constraints, step)));
  const open = loop.map((state) => changes(instance, constraints, state));
  const standing = constraints.all.map(({ name, kind }, constraint) => {
    const times = open.filter((steps) => steps.some((step) => step.met === constraint)).length;
    const is = met.has(constraint) ? "taken" : times === 0 ? "never enabled" : "interrupted";
    const isOwed = is === "interrupted" && (kind === "strong" || times === loop.length);
    return { name, kind, is, isOwed } as const;
  });
  const owed = standing.find(({ isOwed }) => isOwed);
  if (owed !== undefined) return `its loop is not fair to ${owed.name}`;
  return {
    path,
    loopSteps,
    undone: open.at(-1)!.find(({ step }) => transitionOf(instance, step).budget === undefined)?.step.label
      .text,
    answer,
    constraints: standing.map(({ name, kind, is }) => ({ name, kind, is })),
  };
}

/** The property's failing answer if the run violates it, and otherwise `undefined`. */
function failure(
  instance: Instance,
  property: LivenessProperty<unknown>,
  states: readonly object[],
  loop: readonly object[],
): Answer | undefined {
  const draft = (state: object): unknown => plainDraftOf(instance, { state });
  const wrong = (some: readonly object[]): Answer[] =>
    some.map((state) => property.test(draft(state))).filter((answer) => !isPassingPropertyResult(answer));
  const answers = wrong(loop);
  const told = answers.find((answer) => typeof answer === "string" && answer !== "") ?? false;
  if (property.kind === "stable") return answers.length > 0 ? told : undefined;
  if (answers.length < loop.length) return undefined;
  if (property.kind === "infinitelyOften") return told;
  if (property.kind === "eventually") return wrong(states).length === states.length ? told : undefined;
  const last = states.findLastIndex((state) => isPassingPropertyResult(property.test(draft(state))));
  return states.slice(last + 1).some((state) => isPassingPropertyResult(property.from(draft(state))))
    ? told
    : undefined;
}

/** The steps that change a state, each with the constraint that it meets. */
function changes(
  instance: Instance,
  constraints: FairnessConstraints,
  state: object,
): { readonly step: PlainStep; readonly met: number }[] {
  return [...stepsIn(instance, state)].flatMap((step) =>
    isSameState(step.after, state) ? [] : [{ step, met: metBy(instance, constraints, step) }],
  );
}

function metBy(instance: Instance, constraints: FairnessConstraints, step: PlainStep): number {
  return constraints.metBy(instance.transitions.indexOf(transitionOf(instance, step)), step.label.choice);
}

function transitionOf({ transitions }: Instance, { label }: PlainStep): Transition {
  return transitions.find(({ name }) => name === label.action)!;
}
