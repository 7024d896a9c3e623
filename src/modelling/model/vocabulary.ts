/** Builds a system from the words that its author uses, such as `action` and `always`, and refuses their usual misuses. */

import type { AnyFunction } from "../../base/javascript/function-source.ts";
import {
  ONE_OPTIONS_OBJECT_ADVICE,
  rejectStringAsFlag,
  requireEntriesAsProperties,
  requireNoExtraArguments,
  requireOptions,
} from "../schema/arguments.ts";
import { requireArity, requireParameterObjectUse, requirePrintCallback } from "../schema/drafts/callbacks.ts";
import { areArrayCallbackArguments, showValue } from "../schema/drafts/errors.ts";
import { asDomain, ComputedDomain, FilteredDomain } from "../schema/received.ts";
import type { RecordFieldTypes } from "../schema/schema.ts";
import { MutableRecordType } from "../schema/types/record.ts";
import { requireStateNotReplaced } from "./audit/reassigned-state.ts";
import type { ExpandedType } from "./choice.ts";
import { originalsByWrapper, recordDeclarationSite } from "./declared.ts";

import type { Action, Fault, Parameters, Parts, State, System, Vocabulary } from "./model.ts";

export const modelBuilderFunctions: Vocabulary<unknown> = Object.freeze<Vocabulary<unknown>>({
  action(parameters, body, options = {}, ...more) {
    if ("budget" in Object(options))
      throw new TypeError("an action has no budget: one that has is a fault(…)");
    const { fair, per } = requireOptions("an action", options, ["fair", "per"]);
    requireNoExtraArguments("action(parameters, body, options)", more, ONE_OPTIONS_OBJECT_ADVICE);
    return { parameters, body: asBody(body, parameters), ...(fair && { fair }), ...(per && { per }) };
  },
  fault(parameters, body, options = {}, ...more) {
    const { budget = 1 } = requireOptions("a fault", options, ["budget"]);
    requireNoExtraArguments("fault(parameters, body, options)", more, ONE_OPTIONS_OBJECT_ADVICE);
    return { parameters, body: asBody(body, parameters), budget };
  },
  always(test, options, ...more) {
    requireNoExtraArguments("always(test, options)", more, "join tests by &&");
    requireArity(
      test,
      1,
      "the test of always",
      "the state: for two states write step, and for parts alwaysEach",
    );
    // Pass only the state: the user's test may have further parameters with defaults.
    const ofState: typeof test = (state) => test(state);
    originalsByWrapper.set(ofState, test);
    return modelBuilderFunctions.alwaysEach(1, ofState, options);
  },
  alwaysEach(parts, test, options = {}, ...more) {
    requireNoExtraArguments("alwaysEach(parts, test, options)", more, "join tests by &&");
    const { isStable = false } = requireOptions("a property", options, ["isStable"]);
    rejectStringAsFlag("isStable", isStable);
    if (!Number.isSafeInteger(parts) || parts < 0)
      throw new TypeError(
        "alwaysEach takes the number of its parts: write alwaysEach(3, …) or alwaysEach(client.size, …)",
      );
    requireArity(test, 2, "the test of alwaysEach", "the state and the number of a part");
    return recordDeclarationSite({ kind: "always", parts, isStable, test });
  },
  atEnd: (test, ...more) => ofStates("atEnd", test, more),
  sometimes: (test, ...more) => ofStates("sometimes", test, more),
  step(test, ...more) {
    requireArity(test, 2, "the test of step", "the states before and after");
    return only("step(test)", more, { kind: "step", test });
  },
  eventually: (test, ...more) => ofStates("eventually", test, more),
  leadsTo(from, test, ...more) {
    for (const one of [from, test]) requireArity(one, 1, "a test of leadsTo", "the state");
    return only("leadsTo(from, test)", more, { kind: "leadsTo", from, test });
  },
  infinitelyOften: (test, ...more) => ofStates("infinitelyOften", test, more),
  stable: (test, ...more) => ofStates("stable", test, more),
  where(domain, test, ...more) {
    requireArity(test, 2, "the test of where", `the state and one value: ${INDEPENDENT}`);
    return only("where(domain, test)", more, new FilteredDomain(asDomain(domain), test as never) as never);
  },
  chosen(choose, print = showValue, ...more) {
    if (areArrayCallbackArguments([choose, print, ...more])) return modelBuilderFunctions.chosen(choose);
    requireArity(choose, 1, "the function of chosen", `the state: ${INDEPENDENT}`);
    if (typeof choose !== "function" || typeof print !== "function")
      throw new TypeError("chosen takes a function of the state, and perhaps one that prints a value");
    requireNoExtraArguments("chosen(choose, print)", more, "filter within the first function");
    requirePrintCallback(print, "the second function of chosen");
    return new ComputedDomain(choose, print);
  },
  refines(specification, view, ...more) {
    requireArity(view, 1, "a view", "the state");
    requireArity(specification?.explain, 2, "explain", "the views before and after", "explain");
    for (const name of ["initial", "invariant", "print", "tree"] as const)
      requireArity(specification?.[name], 1, `a specification's ${name}`, "one view", name);
    return only("refines(specification, view)", more, { kind: "refines", specification, view });
  },
});

const INDEPENDENT = "compare parameters with each other in the body";

function asBody<B extends AnyFunction>(body: B, parameters: Parameters): B {
  requireArity(body, 2, "a body", "the state and one object with all parameters: write (s, { a, b }) => …");
  requireParameterObjectUse(body, Object.keys(parameters ?? {}));
  requireStateNotReplaced(body);
  return recordDeclarationSite(body);
}

/** A property that has only a test of one state. */
function ofStates<const K extends string, T>(
  kind: K,
  test: T,
  more: readonly unknown[],
): { kind: K; test: T } {
  requireArity(test, 1, `the test of ${kind}`, "the state");
  return only(`${kind}(test)`, more, { kind, test });
}

/** Returns `made`.  @throws TypeError if the builder `call` got further arguments, which it would ignore */
function only<const T>(call: string, more: readonly unknown[], made: T): T {
  requireNoExtraArguments(call, more, "join tests by &&, and give fairness to actions");
  return recordDeclarationSite(made);
}

/** Builds a system from its state fields and a function that defines its actions, faults and properties. */
export function system<const F extends RecordFieldTypes, A = Parts<State<F>>["actions"], L = unknown>(
  fields: F,
  parts: (words: Vocabulary<State<F>>) => Parts<State<F>> & { readonly actions: A; readonly faults?: L },
  ...more: []
): System<State<F>, ChoicesOf<A & L>> {
  requireNoExtraArguments(
    "system(state, parts)",
    more,
    "return the actions, faults and properties from one function",
  );
  const made: Parts<State<F>> | undefined = parts(modelBuilderFunctions as Vocabulary<State<F>>);
  if (typeof made !== "object")
    throw new TypeError("system(state, …) takes a function that returns the actions and properties");
  return recordDeclarationSite({
    state: new MutableRecordType(requireEntriesAsProperties("the fields of the state", fields)),
    ...requireEntriesAsProperties("the parts of a system", made),
  });
}

/**
 * The parameter types of each action: `{ grant: { to: number } }`. Actions, systems and models carry these as phantom
 * types for code that refers to their steps. No value has this type, so they remain assignable to one another when
 * their parameters differ.
 */
type ChoicesOf<Actions> = {
  readonly [A in keyof Actions]-?: NonNullable<Actions[A]> extends
    | Action<infer _, infer C>
    | Fault<infer _, infer C>
    ? ExpandedType<C>
    : never;
};
