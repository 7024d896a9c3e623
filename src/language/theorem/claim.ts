/** Translates a theorem's claim into properties for the model checker. */

import { entry } from "../../base/entry.ts";
import type { Vocabulary } from "../../model/model.ts";
import type { Answer, Property } from "../../model/property.ts";
import { explainers } from "../../model/violation.ts";
import { type CompiledTheorem, evaluatePredicate, type Predicate } from "../compile/compile-theorem.ts";
import type { PredicateView } from "../compile/evaluate.ts";
import type { Value } from "../compile/values.ts";
import { faultText } from "../steps/client.ts";
import { explainCalls } from "../steps/explain-calls.ts";
import type { Observed, Observer } from "../steps/observer.ts";
import { ProgramError } from "../syntax/errors.ts";
import { callsReturn, isOfRuns } from "./calls-return.ts";

/** What else there is to know of a state with draft `D`. */
export interface Outlook<D> {
  /** The committed state of the object with this number. */
  committed(s: D, object: number): readonly Value[];
  /** Whether every call can still return. */
  returns(s: D): Answer;
  /** What compares the calls with a specification, if the claim has one. */
  readonly observer: Observer | undefined;
}

/** The property that decides the theorem, under its name. */
export function propertiesOf<D extends Observed>(
  theorem: CompiledTheorem,
  outlook: Outlook<D>,
  words: Vocabulary<D>,
): { readonly [name: string]: Property<D> } {
  if (isOfRuns(theorem.claim)) return callsReturn(theorem, theorem.claim.kind, words);
  const name = theorem.claim.kind === "implements" ? "linearizable" : theorem.claim.kind;
  return { [name]: propertyOf(theorem, outlook, words) };
}

function propertyOf<D extends Observed>(
  theorem: CompiledTheorem,
  outlook: Outlook<D>,
  { always, sometimes }: Vocabulary<D>,
): Property<D> {
  const { claim } = theorem;
  if (isOfRuns(claim)) throw new TypeError("calls return in runs, not in states");
  switch (claim.kind) {
    case "implements": {
      const property = always(({ seen }) => (typeof seen === "string" ? seen : true));
      explainers.set(property, (instance, approach) =>
        explainCalls(claim.specification, outlook.observer!, instance, approach),
      );
      return property;
    }
    case "returns":
      return always((s) => outlook.returns(s));
    default: {
      // A search shows all its states through one draft.
      const worlds = new WeakMap<D, PredicateView>();
      const holds = (s: D) =>
        truth(
          theorem,
          claim.predicate,
          entry(worlds, s, () => worldOf(theorem, outlook, s)),
        );
      if (claim.kind === "sometimes") return sometimes(holds);
      return always(
        (s) =>
          holds(s) === (claim.kind === "always") ||
          `${claim.predicate.text} ${claim.kind === "always" ? "does not hold" : "holds"}`,
      );
    }
  }
}

function truth(theorem: CompiledTheorem, predicate: Predicate, world: PredicateView): boolean {
  const holds = evaluatePredicate(predicate, world);
  if (typeof holds === "boolean") return holds;
  throw new ProgramError(faultText(theorem, holds));
}

/** What a predicate sees of a state; parts are read only when it looks at them. */
function worldOf<D extends Observed>(
  { application, workloads }: CompiledTheorem,
  { committed }: Outlook<D>,
  s: D,
): PredicateView {
  const objects: (readonly Value[])[] = [];
  for (const i of application.objects.keys()) {
    Object.defineProperty(objects, i, { get: () => committed(s, i) });
  }
  const count = application.variables.length;
  return {
    objects,
    clients: workloads.map((_, i) => ({
      get variables() {
        const state = s.clients[`c${i + 1}`]!;
        return state.kind === "calling" ? state.frame.slice(0, count) : state.variables;
      },
      get isCrashed() {
        return s.clients[`c${i + 1}`]!.kind === "crashed";
      },
      get isIdle() {
        return s.clients[`c${i + 1}`]!.kind === "idle";
      },
    })),
  };
}
