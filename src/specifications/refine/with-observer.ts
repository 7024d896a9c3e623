/** Checks an ordinary model against the ADO by observing its nodes, as a harness does. */

import { assumptionText } from "../../base/explanations/assumptions.ts";
import { getOrCreate } from "../../base/get-or-create.ts";
import { wrappedFunctions } from "../../modelling/model/declared.ts";
import { noteForeignAssumptions } from "../../modelling/model/foreign-code.ts";
import type { Action, System, Vocabulary } from "../../modelling/model/model.ts";
import { vocabulary } from "../../modelling/model/vocabulary.ts";
import { ONE_OBJECT, requireFlag, requireNoMore, requireSpelling } from "../../modelling/schema/arguments.ts";
import { requireArity } from "../../modelling/schema/drafts/callbacks.ts";
import { asJson } from "../../modelling/schema/plain/json.ts";
import { requireLimit } from "../../modelling/schema/types/capacity.ts";
import type { NodeType } from "../../modelling/schema/types/values.ts";
import { observerAssumptions } from "./assumed.ts";
import { majorityOf } from "./members.ts";
import { asObservation, type Observation } from "./observation.ts";
import type { Observed } from "./observed.ts";
import { checkCommitQuorum, holdsLog } from "./observed-commits.ts";
import { advanceObserver, mayBeExcused } from "./observer.ts";
import { drawObserved, type HasObserver, observerProperties, observerType } from "./observer-parts.ts";

/** The options of `withObserver`: the nodes, and how to observe each. */
export interface ObserveOptions<D> {
  readonly nodes: NodeType;
  observe(state: D, node: number): Observation;
  /** How many nodes must hold a committed entry; a majority unless given. */
  readonly quorum?: number;
  /** Whether a new leader has the entries that it adopts accepted anew, as in Paxos, and so may commit them without one of its own. */
  readonly reaccepts?: boolean;
}

/** The most distinct values that the observer's field can have in one search. */
const MAX_TREES = 2 ** 20;
/** The most results of the observer that are cached. Beyond that the cache is emptied, to limit its memory. */
const MAX_KEPT = 2 ** 18;

/**
 * Adds the field `ado` to a system, updates it after every step, and adds the properties `one-leader`, `agreement`,
 * `committed-on-quorum`, `log-match` and `refines-ado`. The system's own properties of these names take precedence.
 * @throws RangeError if the state has a field `ado`
 */
export function withObserver<D, Choices>(
  inner: System<D, Choices>,
  options: ObserveOptions<D>,
  ...more: []
): System<D, Choices> {
  requireNoMore("withObserver(system, options)", more, ONE_OBJECT);
  requireSpelling("withObserver", options, ["nodes", "observe", "quorum", "reaccepts"]);
  const { nodes, quorum: given = majorityOf(nodes.size), reaccepts = false } = options;
  requireLimit("the quorum of withObserver", given);
  const quorum = (voters: number): number => options.quorum ?? majorityOf(voters);
  requireFlag("reaccepts", reaccepts);
  requireArity(options.observe, 2, "observe", "the state and a node", "observe");
  if (inner.state.names.includes("ado"))
    throw new RangeError("the observer needs the field ado: rename yours");
  const seenIn = (state: D): Observation[] => nodes.values().map((node) => options.observe(state, node));
  const observations = (state: D): Observation[] => {
    const shown = asJson(seenIn(state), "the observations");
    const read = shown.map((seen) => asObservation(seen, nodes.size));
    requireValues(shown);
    return read;
  };
  const ado = observerType(MAX_TREES, nodes);
  noteForeignAssumptions(ado, ({ isPermuted }) => [
    ...observerAssumptions(reaccepts),
    ...(isPermuted ? [assumptionText("observed-ids")] : []),
  ]);
  const known = new Map<string, Observed>();

  function update(state: D & HasObserver): void {
    if (known.size > MAX_KEPT) known.clear();
    const before = state.ado;
    const seen = observations(state);
    state.ado = getOrCreate(known, JSON.stringify([before, seen]), () =>
      checkCommitQuorum(observeAll(asJson(before, "ado"), seen), seen, quorum),
    );
  }

  function observeAll(before: Observed, seen: readonly Observation[]): Observed {
    const sight = { nodes: [...seen.entries()] };
    const after = advanceObserver(before, sight, { reaccepts, quorum });
    const isHeldByAll = mayBeExcused(before, after) && seen.every((one) => holdsLog(one, after.committed));
    return isHeldByAll ? advanceObserver(before, sight, { reaccepts, isHeldByAll, quorum }) : after;
  }

  const withObservation = <A extends Action<D>>(action: A): A => {
    const body = (state: D & HasObserver, choice: never) => {
      const answer = action.body(state, choice);
      if (answer !== false) update(state);
      return answer;
    };
    wrappedFunctions.set(body, wrappedFunctions.get(action.body) ?? action.body);
    return { ...action, body };
  };
  const allWithObservation = <A extends Action<D>>(actions: { readonly [name: string]: A } = {}) =>
    Object.fromEntries(Object.entries(actions).map(([name, action]) => [name, withObservation(action)]));
  const words = vocabulary as Vocabulary<D & HasObserver>;
  const properties = observerProperties<D & HasObserver>(words, true);
  const replaced = Object.keys(inner.properties ?? {}).filter((name) => name in properties);
  return {
    objects: (state) => drawObserved(state as HasObserver),
    ...inner,
    state: inner.state.with({ ado }),
    init: withObservation(inner.init ?? { parameters: {}, body() {} }),
    actions: allWithObservation(inner.actions),
    faults: allWithObservation(inner.faults),
    properties: { ...(properties as System<D>["properties"]), ...inner.properties },
    warnings: [
      ...(inner.warnings ?? []),
      ...replaced.map(
        (name) => `the built-in property ${name} is not checked: rename the model's own to have both`,
      ),
    ],
  };
}

/** @throws TypeError if two nodes have entries that differ, and would count as the same no-op */
function requireValues(shown: readonly Observation[]): void {
  const texts = new Map<string, string>();
  for (const { log, compacted } of shown)
    for (const [i, one] of (log ?? []).entries()) {
      if ("value" in one) continue;
      const text = JSON.stringify(one);
      const other = getOrCreate(texts, `${(compacted ?? 0) + i} ${one.term}`, () => text);
      if (other !== text)
        throw new TypeError(
          `the log entries ${other} and ${text} have no value, so both are no-ops: observe them as { term, value }`,
        );
    }
}
