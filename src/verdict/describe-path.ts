/** A path in words: what each step changed, what it is on the abstract level, and what is wrong at the end. */

import { type Breakable, finish } from "../explore/breakable.ts";
import type { Path } from "../explore/trace.ts";
import type { Instance } from "../model/instance.ts";
import { draftOf, initialStates, isEnd, Stage } from "../model/plain.ts";
import {
  type Answer,
  explanationOf,
  isFine,
  type Property,
  type Refines,
  STUTTER,
  type StepProperty,
} from "../model/property.ts";
import { diff } from "../schema/diff.ts";
import { fieldLine, printedFields } from "../schema/fields.ts";
import type { Trace, TraceStep } from "./run.ts";

/** A state, with the one before it unless it is a first one. */
export interface Arrival {
  readonly before: object | undefined;
  readonly after: object;
}

/** Why a state, or the step to it, violates a property; `undefined` if it does not. */
export function violationAt(
  instance: Instance,
  property: StepProperty<unknown>,
  { before: from, after: to }: Arrival,
): string | undefined {
  const stages = stagesOf(instance);
  const before = from && stages.before.show(from);
  const after = stages.after.show(to);
  switch (property.kind) {
    case "always": {
      const answers = Array.from({ length: property.parts }, (_, part) => property.test(after, part));
      const wrong = answers.find((answer) => !isFine(answer));
      return wrong === undefined ? undefined : inWords(wrong);
    }
    case "atEnd":
      return isEnd(instance, to) ? stuckInWords(property.test(after)) : undefined;
    case "step":
      return before === undefined ? undefined : inWords(property.test(before, after));
    case "refines": {
      const { specification, view } = property;
      const wrong = specification.invariant?.(view(after));
      if (wrong !== undefined) return wrong;
      if (before === undefined) return specification.initial(view(after));
      const explanation = explanationOf(specification, view(before), view(after));
      return "why" in explanation ? explanation.why : undefined;
    }
  }
}

interface Stages {
  readonly before: Stage;
  readonly after: Stage;
}

const stages = new WeakMap<Instance, Stages>();

/** Where properties are shown states. */
function stagesOf(instance: Instance): Stages {
  const known = stages.get(instance) ?? { before: new Stage(instance), after: new Stage(instance) };
  stages.set(instance, known);
  return known;
}

function inWords(answer: Answer): string | undefined {
  if (isFine(answer)) return undefined;
  return typeof answer === "string" && answer !== "" ? answer : "the property does not hold";
}

/** Likewise of a state that nothing changes any more. */
function stuckInWords(answer: Answer): string | undefined {
  if (isFine(answer)) return undefined;
  return `no action changes this state any more${answer ? `: ${answer}` : ""}`;
}

/** The trace of a path, with the abstract level of `property` where it has one. */
export function describePath(instance: Instance, path: Path, property?: Property<unknown>): Trace {
  return finish(describing(instance, path, property));
}

/** Does what {@link describePath} does. */
export function* describing(instance: Instance, path: Path, property?: Property<unknown>): Breakable<Trace> {
  const refines = property?.kind === "refines" ? property : undefined;
  const seen = (state: object): unknown => refines?.view(draftOf(instance, { state }));
  const print = (view: unknown): readonly string[] | null => refines?.specification.print(view) ?? null;
  let [before, viewBefore] = [path.first, seen(path.first)];
  const first = { state: before, view: print(viewBefore), chosen: chosenIn(instance, before) };
  const steps: TraceStep[] = [];
  for (const { label, after } of path.steps) {
    yield;
    const view = seen(after);
    steps.push({
      action: label.action,
      choice: label.choice,
      label: label.text,
      state: after,
      view: print(view),
      changes: diff(instance.root, before, after),
      events: refines ? eventsBetween(refines, label.action, viewBefore, view) : [],
    });
    [before, viewBefore] = [after, view];
  }
  return { first, steps };
}

/** First states that one is compared with. */
const MOST_FIRST_STATES = 64;

/** See {@link FirstState.chosen}. */
function chosenIn(instance: Instance, first: object): string[] {
  const others = [instance.root.initial, ...initialStates(instance, MOST_FIRST_STATES)];
  const [own, ...lines] = [first, ...others].map((state) =>
    printedFields(instance.root, state).map(fieldLine),
  );
  return own!.filter((line, i) => lines.some((other) => other[i] !== line));
}

/** The events that explain a step; none where nothing does, or nothing happens on the abstract level. */
export function eventsOf(
  instance: Instance,
  property: Refines<unknown, unknown>,
  action: string,
  { before, after }: { before: object; after: object },
): readonly string[] {
  const [was, is] = [before, after].map((state) => property.view(draftOf(instance, { state })));
  return eventsBetween(property, action, was, is);
}

/** Likewise, of a step between two abstract states. */
function eventsBetween(
  { specification }: Refines<unknown, unknown>,
  action: string,
  was: unknown,
  is: unknown,
): readonly string[] {
  const explanation = explanationOf(specification, was, is);
  const outcome = specification.outcomes?.[action];
  if (explanation === STUTTER && outcome !== undefined) return [outcome];
  return "events" in explanation ? explanation.events : [];
}
