/** Translates a theorem's claim into properties for the model checker. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Vocabulary } from "../../../modelling/model/model.ts";
import { plainDraftOf } from "../../../modelling/model/plain.ts";
import type { Answer, Property } from "../../../modelling/model/property.ts";
import { markCostly } from "../../../modelling/model/property.ts";
import { setExplanation } from "../../../modelling/model/violation.ts";
import { type CompiledTheorem, evaluatePredicate, type Predicate } from "../compile/compile-theorem.ts";
import type { PredicateView } from "../compile/evaluate.ts";
import type { Value } from "../compile/values.ts";
import type { CallObserver, ClaimState } from "../steps/call-observer.ts";
import { runtimeErrorText } from "../steps/client.ts";
import { explainCalls } from "../steps/explain-calls.ts";
import { ProgramError } from "../syntax/errors.ts";
import { callsReturn, isLivenessClaim } from "./calls-return.ts";
import { explainPredicate } from "./explain-predicate.ts";

/** What a claim can ask about a state with draft `D`, beyond the fields of {@link ClaimState}. */
export interface StateQueries<D> {
  /** The committed state of the object with this number. */
  committed(s: D, object: number): readonly Value[];
  /** Whether every call can still return. */
  returns(s: D): Answer;
  /** The observer that compares the calls with a specification, if the claim is `implements`. */
  readonly observer: CallObserver | undefined;
}

/** The properties that decide the theorem, by name. Only a liveness claim can have more than one. */
export function propertiesOf<D extends ClaimState>(
  theorem: CompiledTheorem,
  queries: StateQueries<D>,
  words: Vocabulary<D>,
): { readonly [name: string]: Property<D> } {
  if (isLivenessClaim(theorem.claim)) return callsReturn(theorem, theorem.claim.kind, words);
  const name = theorem.claim.kind === "implements" ? "linearizable" : theorem.claim.kind;
  return { [name]: propertyOf(theorem, queries, words) };
}

function propertyOf<D extends ClaimState>(
  theorem: CompiledTheorem,
  queries: StateQueries<D>,
  { always, sometimes }: Vocabulary<D>,
): Property<D> {
  const { claim } = theorem;
  if (isLivenessClaim(claim)) throw new TypeError("calls return in runs, not in states");
  switch (claim.kind) {
    case "implements": {
      const property = always(({ seen }) => (typeof seen === "string" ? seen : true));
      setExplanation(property, (instance, approach) =>
        explainCalls(claim.specification, queries.observer!, instance, approach),
      );
      return property;
    }
    case "returns":
      return markCostly(always((s) => queries.returns(s)));
    default: {
      // A search presents all its states through one draft, so the view of that draft is built only once.
      const worlds = new WeakMap<D, PredicateView>();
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
      setExplanation(property, (instance, { first, steps }) => {
        const s = plainDraftOf(instance, { state: steps.at(-1)?.after ?? first }) as D;
        return [explainPredicate(theorem, claim.predicate, worldOf(theorem, queries, s))];
      });
      return property;
    }
  }
}

function predicateHolds(theorem: CompiledTheorem, predicate: Predicate, world: PredicateView): boolean {
  const holds = evaluatePredicate(predicate, world);
  if (typeof holds === "boolean") return holds;
  throw new ProgramError(runtimeErrorText(theorem, holds));
}

/** What a predicate sees of a state; parts are read only when it looks at them. */
function worldOf<D extends ClaimState>(
  { application, workloads }: CompiledTheorem,
  { committed }: StateQueries<D>,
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
