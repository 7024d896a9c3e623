/** Adds history to a model, for a proof: fields that record what has happened, and that only its conjuncts read. */

import { originalsByWrapper, recordDeclarationSite } from "../../modelling/model/declared.ts";
import type { Action, Model, State, System } from "../../modelling/model/model.ts";
import type { Invariant } from "../../modelling/model/property.ts";
import {
  requireEntriesAsProperties,
  requireNoExtraArguments,
  requireOptions,
} from "../../modelling/schema/arguments.ts";
import { requireArity } from "../../modelling/schema/drafts/callbacks.ts";
import type { RecordFieldTypes } from "../../modelling/schema/schema.ts";

/** What a proof adds to a system whose draft is `D`. */
export interface HistoryParts<D, F extends RecordFieldTypes = RecordFieldTypes> {
  /** Further fields of the state. */
  readonly fields: F;
  /** By the name of an action, a fault or `init`: what runs after each of its steps. It may write only to `fields`. */
  // biome-ignore lint/suspicious/noExplicitAny: it gets the choice of the action, which only its name tells
  readonly after: { readonly [action: string]: { update(state: D & State<F>, choice: any): void }["update"] };
  /** Further conjuncts. */
  readonly invariant?: Invariant<D & State<F>>;
  readonly restsOn?: System<D>["restsOn"];
}

/**
 * The same model with history. Its runs are those of `model`: a proof refuses it if a step or a property reads the history, or
 * if an update writes to another field.
 */
export function withHistory<
  const B extends string,
  const F extends RecordFieldTypes,
  Choices = unknown,
  // biome-ignore lint/suspicious/noExplicitAny: a model does not keep the type of its state
  D = any,
>(
  model: Model<B, Choices>,
  history: (bounds: { readonly [K in B]: number }, system: System<D>) => HistoryParts<D, F>,
  ...more: []
): Model<B, Choices> {
  requireNoExtraArguments(
    "withHistory(model, history)",
    more,
    "return the fields and their updates from one function",
  );
  requireArity(history, 2, "the function of withHistory", "the bounds and the system");
  return {
    ...model,
    system(bounds, budgets) {
      const system = model.system(bounds, budgets);
      return withHistoryVariables(system, () => history(bounds, system));
    },
  };
}

/**
 * Adds the fields and updates of `history` to a system. The prover does not interpret this function: it substitutes `addHistoryVariables` of
 * `proofs/prove/system/history.ts`, which keeps the updates apart from the actions.
 */
export function withHistoryVariables<D, F extends RecordFieldTypes>(
  system: System<D>,
  history: () => HistoryParts<D, F>,
): System<D> {
  const parts = history();
  requireOptions("history", parts, ["fields", "after", "invariant", "restsOn"]);
  const { state, init = { parameters: {}, body() {} }, actions, faults = {} } = system;
  const fields = requireEntriesAsProperties("the fields of history", parts.fields);
  const after = requireEntriesAsProperties("after", parts.after);
  if (state.keys.length < state.names.length)
    throw new TypeError("the model has history already: add all at once");
  refuseDuplicateNames("field", fields, state.names);
  refuseDuplicateNames("conjunct", parts.invariant ?? {}, Object.keys(system.invariant ?? {}));
  const steps = ["init", ...Object.keys({ ...actions, ...faults })];
  for (const [name, update] of Object.entries(after)) {
    if (!steps.includes(name))
      throw new TypeError(
        `${name} is listed under after, but is not an action; there are ${steps.join(", ")}`,
      );
    if (typeof update !== "function")
      throw new TypeError(`after.${name} is no function: write (s, choice) => { … }`);
    requireArity(update, 2, `after.${name}`, "the state and one object with all parameters", name);
  }
  const updating = <A extends Action<D>>(name: string, action: A): A =>
    Object.hasOwn(after, name) ? withUpdateAfter(action, after[name]!) : action;
  const allUpdating = <A extends Action<D>>(all: { readonly [name: string]: A }) =>
    Object.fromEntries(Object.entries(all).map(([name, action]) => [name, updating(name, action)]));
  return {
    ...system,
    state: state.withUnlisted(fields),
    init: updating("init", init),
    actions: allUpdating(actions),
    faults: allUpdating(faults),
    invariant: { ...system.invariant, ...(parts.invariant as Invariant<D>) },
    restsOn: { ...system.restsOn, ...parts.restsOn },
  };
}

export function refuseDuplicateNames(what: string, added: object, names: readonly string[]): void {
  const twice = Object.keys(added).find((name) => names.includes(name));
  if (twice !== undefined)
    throw new TypeError(`the model has a ${what} ${twice} already: rename the new one`);
}

function withUpdateAfter<D, A extends Action<D>>(
  action: A,
  update: (state: never, choice: never) => void,
): A {
  const { body: step } = action;
  const body: Action<D>["body"] = (state, choice) => {
    const answer = step(state, choice);
    if (answer !== false) update(state as never, choice);
    return answer;
  };
  originalsByWrapper.set(body, step);
  return { ...action, body: recordDeclarationSite(body) };
}
