/** Checks an ordinary model against the ADO by observing its nodes, as a harness does. */

import { assumptionText } from "../../base/explanations/assumptions.ts";
import { originalsByWrapper } from "../../modelling/model/declared.ts";
import { noteForeignCodeAssumptions } from "../../modelling/model/foreign-code.ts";
import type { Action, System, Vocabulary } from "../../modelling/model/model.ts";
import { type TwoStageActionBody, twoStageActionBody } from "../../modelling/model/stages.ts";
import { modelBuilderFunctions } from "../../modelling/model/vocabulary.ts";
import {
  ONE_OPTIONS_OBJECT_ADVICE,
  rejectMisspeltOptions,
  rejectStringAsFlag,
  requireNoExtraArguments,
} from "../../modelling/schema/arguments.ts";
import { requireArity } from "../../modelling/schema/drafts/callbacks.ts";
import { requireNonNegativeLimit } from "../../modelling/schema/types/capacity.ts";
import type { NodeType } from "../../modelling/schema/types/values.ts";
import { observerAssumptions } from "./assumed.ts";
import { majorityOf } from "./members.ts";
import type { Observation } from "./observation.ts";
import type { Observed } from "./observed.ts";
import {
  drawObserverRoundTree,
  observerProperties,
  observerType,
  type StateWithObserver,
} from "./observer-parts.ts";
import { MemoizingObserver } from "./remembering-observer.ts";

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
  requireNoExtraArguments("withObserver(system, options)", more, ONE_OPTIONS_OBJECT_ADVICE);
  rejectMisspeltOptions("withObserver", options, ["nodes", "observe", "quorum", "reaccepts"]);
  const { nodes, quorum: given = majorityOf(nodes.size), reaccepts = false } = options;
  requireNonNegativeLimit("the quorum of withObserver", given);
  const quorum = (voters: number): number => options.quorum ?? majorityOf(voters);
  rejectStringAsFlag("reaccepts", reaccepts);
  requireArity(options.observe, 2, "observe", "the state and a node", "observe");
  if (inner.state.names.includes("ado"))
    throw new RangeError("the observer needs the field ado: rename yours");
  const ado = observerType(MAX_TREES, nodes);
  noteForeignCodeAssumptions(ado, ({ isPermuted }) => [
    ...observerAssumptions(reaccepts),
    ...(isPermuted ? [assumptionText("observed-ids")] : []),
  ]);
  const observer = new MemoizingObserver({ reaccepts, quorum });
  const ids = nodes.values();
  const next = (state: D & StateWithObserver): Observed =>
    observer.after(
      state.ado,
      ids.map((node) => options.observe(state, node)),
    );
  const derived = { name: "ado", type: ado, next };
  const withObservation = <A extends Action<D>>(action: A): A => {
    const body = twoStageActionBody({ first: action.body as TwoStageActionBody, derived });
    originalsByWrapper.set(body, originalsByWrapper.get(action.body) ?? action.body);
    return { ...action, body };
  };
  const allWithObservation = <A extends Action<D>>(actions: { readonly [name: string]: A } = {}) =>
    Object.fromEntries(Object.entries(actions).map(([name, action]) => [name, withObservation(action)]));
  const words = modelBuilderFunctions as Vocabulary<D & StateWithObserver>;
  const properties = observerProperties<D & StateWithObserver>(words, true);
  const replaced = Object.keys(inner.properties ?? {}).filter((name) => name in properties);
  return {
    objects: (state) => drawObserverRoundTree(state as StateWithObserver),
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
