/** Detects invalid reads of a state by running steps and properties on instrumented drafts. */

import { types } from "node:util";
import { Copies } from "../schema/copies.ts";
import { Misread } from "../schema/drafts/type.ts";
import { strictValues } from "../schema/strict-values.ts";
import type { Instance } from "./instance.ts";
import { ActionError, choices, labelOf, Stage } from "./plain.ts";
import type { Property } from "./property.ts";
import { thrownText } from "./thrown.ts";
import { sharingParts, type Twins, twinsIn } from "./twins.ts";
import { refusingUnflattened } from "./unflattened.ts";
import { listen } from "./unheard.ts";

const COMPARED =
  "parts of the state are never the same object: compare them by equal(a, b), which muchado exports, not by ===";

/** The number of choices per action and state to test for identity comparisons, which cost as much as all other checks. */
const MOST_COMPARED = 2;

/**
 * Runs the steps of `transitions` in a state and evaluates `properties`, to find invalid reads such as a misspelt field. Ignores other
 * errors.
 * @returns the number of steps tried
 * @throws ActionError for an invalid read in a body; Misread for one in a property
 */
export function inspect(
  instance: Instance,
  state: object,
  properties: Instance["properties"],
  transitions = instance.transitions,
): number {
  return refusingUnflattened(() =>
    listen((check) => inspectAll(instance, state, properties, transitions, check)),
  );
}

/** @param check throws if a return value was silently discarded. */
function inspectAll(
  instance: Instance,
  state: object,
  properties: Instance["properties"],
  transitions: Instance["transitions"],
  check: () => void,
): number {
  let tried = 0;
  /** One for each enabled action. */
  const successors = new Map<object, object>();
  const copies = new Copies();
  const stage = new Stage(instance, { copies });
  const values = strictValues(instance.root);
  const twins = twinsIn(instance, state);
  for (const transition of transitions) {
    let compared = 0;
    try {
      for (const choice of choices(stage, transition, state)) {
        tried++;
        try {
          copies.clear();
          const answer: unknown = transition.body(stage.show(state), values.within(choice));
          if (types.isGeneratorObject(answer))
            throw new Misread("a body cannot be a generator, which nobody runs");
          copies.check();
          if (answer !== false) successors.set(transition, stage.state);
          check();
          if (
            compared++ < MOST_COMPARED &&
            twins?.tellApart((draft) => transition.body(draft, choice) === false)
          )
            throw new Misread(COMPARED);
        } catch (cause) {
          if (cause instanceof Misread) throw new ActionError(labelOf(transition, choice), state, cause);
        }
      }
    } catch (error) {
      if (error instanceof ActionError && error.cause instanceof Misread) throw error;
    }
  }
  let next: Stage | undefined;
  const eachSuccessor = (look: (after: unknown) => void): void => {
    next ??= new Stage(instance, {});
    for (const after of [state, ...successors.values()]) look(next.show(after));
  };
  for (const [name, property] of properties)
    inspectProperty(name, property, stage.show(state), eachSuccessor, twins, check);
  return tried;
}

/** Evaluates a property in a state, and one of steps in some steps from there. */
function inspectProperty(
  name: string,
  property: Property<unknown>,
  draft: unknown,
  eachSuccessor: (look: (after: unknown) => void) => void,
  twins: Twins | undefined,
  check: () => void,
): void {
  const ask = (shown: unknown): unknown => {
    if (property.kind === "always")
      return Array.from({ length: property.parts }, (_, part) => property.test(shown, part));
    if (property.kind === "step") return property.test(shown, shown);
    if (property.kind === "leadsTo") return [property.from(shown), property.test(shown)];
    return property.kind === "refines" ? property.view(shown) : property.test(shown);
  };
  try {
    ask(draft);
    if (property.kind === "step")
      eachSuccessor((after) => {
        if (property.test(draft, after) !== property.test(draft, sharingParts(draft, after)))
          throw new Misread(COMPARED);
      });
    check();
    if (twins?.tellApart(ask)) throw new Misread(COMPARED);
  } catch (error) {
    if (error instanceof Misread)
      throw new Misread(`property ${name} threw ${thrownText(error)}`, { cause: error });
  }
}
