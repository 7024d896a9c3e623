/** Translates a theorem's claim into properties for the model checker. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Vocabulary } from "../../../modelling/model/model.ts";
import { plainDraftOf } from "../../../modelling/model/plain.ts";
import type { Answer, Property } from "../../../modelling/model/property.ts";
import { markInvariantCostly } from "../../../modelling/model/property.ts";
import { setViolationExplainer } from "../../../modelling/model/violation.ts";
import {
  type CompiledPredicate,
  type CompiledTheorem,
  evaluatePredicate,
} from "../compile/compile-theorem.ts";
import type { PredicateStateView } from "../compile/evaluate.ts";
import type { Value } from "../compile/values.ts";
import type { LinearizabilityObserver, StateReadByClaim } from "../steps/call-observer.ts";
import { runtimeErrorText } from "../steps/client.ts";
import { explainNonlinearizableCall } from "../steps/explain-calls.ts";
import { ProgramError } from "../syntax/errors.ts";
import { callLivenessProperties, isLivenessClaim } from "./calls-return.ts";
import { explainPredicateValue } from "./explain-predicate.ts";

/** What a claim can ask about a state with draft `D`, beyond the fields of {@link StateReadByClaim}. */
export interface ClaimStateQueries<D> {
  /** The committed state of the object with this number. */
  committed(s: D, object: number): readonly Value[];
  /** Whether every call can still return. */
  returns(s: D): Answer;
  /** The observer that compares the calls with a specification, if the claim is `implements`. */
  readonly observer: LinearizabilityObserver | undefined;
}

/** The properties that decide the theorem, by name. Only a liveness claim can have more than one. */
export function theoremProperties<D extends StateReadByClaim>(
  theorem: CompiledTheorem,
  queries: ClaimStateQueries<D>,
  words: Vocabulary<D>,
): { readonly [name: string]: Property<D> } {
  if (isLivenessClaim(theorem.claim)) return callLivenessProperties(theorem, theorem.claim.kind, words);
  const name = theorem.claim.kind === "implements" ? "linearizable" : theorem.claim.kind;
  return { [name]: propertyOf(theorem, queries, words) };
}

function propertyOf<D extends StateReadByClaim>(
  theorem: CompiledTheorem,
  queries: ClaimStateQueries<D>,
  { always, sometimes }: Vocabulary<D>,
): Property<D> {
  const { claim } = theorem;
  if (isLivenessClaim(claim)) throw new TypeError("calls return in runs, not in states");
  switch (claim.kind) {
    case "implements": {
      const property = always(({ seen }) => (typeof seen === "string" ? seen : true));
      setViolationExplainer(property, (instance, approach) =>
        explainNonlinearizableCall(claim.specification, queries.observer!, instance, approach),
      );
      return property;
    }
    case "returns":
      return markInvariantCostly(always((s) => queries.returns(s)));
    default: {
      // A search presents all its states through one draft, so the view of that draft is built only once.
      const worlds = new WeakMap<D, PredicateStateView>();
      const holds = (s: D) =>
        predicateHolds(
          theorem,
          claim.predicate,
          getOrCreate(worlds, s, () => worldOf(theorem, queries, s)),
        );
      if (claim.kind === "sometimes") return sometimes(holds);
      const property = always(
        (s) =>
          holds(s) === (claim.kind === "always") ||
          `${claim.predicate.text} ${claim.kind === "always" ? "does not hold" : "holds"}`,
      );
      setViolationExplainer(property, (instance, { first, steps }) => {
        const s = plainDraftOf(instance, { state: steps.at(-1)?.after ?? first }) as D;
        return [explainPredicateValue(theorem, claim.predicate, worldOf(theorem, queries, s))];
      });
      return property;
    }
  }
}

function predicateHolds(
  theorem: CompiledTheorem,
  predicate: CompiledPredicate,
  world: PredicateStateView,
): boolean {
  const holds = evaluatePredicate(predicate, world);
  if (typeof holds === "boolean") return holds;
  throw new ProgramError(runtimeErrorText(theorem, holds));
}

/** What a predicate sees of a state; parts are read only when it looks at them. */
function worldOf<D extends StateReadByClaim>(
  { application, workloads }: CompiledTheorem,
  { committed }: ClaimStateQueries<D>,
  s: D,
): PredicateStateView {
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
