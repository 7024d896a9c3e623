/** What the observer adds to a system: a field of the state, the properties that read it, and the drawing of its tree. */

import type { Instance } from "../../modelling/model/instance.ts";
import type { Vocabulary } from "../../modelling/model/model.ts";
import type { AdoObjectDrawing, Property, Specification } from "../../modelling/model/property.ts";
import { InternedType } from "../../modelling/schema/types/interned.ts";
import type { NodeType } from "../../modelling/schema/types/values.ts";
import { adoRoundText, type Round } from "../ado/ado-r.ts";
import { cacheTreeOfRounds } from "../ado/tree.ts";
import type { AdoView } from "./ado-view.ts";
import { replaceOwnerNamePrefix } from "./node-names.ts";
import { INITIAL_OBSERVER_STATE, type Observed } from "./observed.ts";
import { adoSpecification } from "./refines-ado.ts";

/** A state with the observer's field. */
export interface StateWithObserver {
  ado: Observed;
}

class ObserverType extends InternedType<Observed> {
  readonly nodes: NodeType | undefined;

  constructor(capacity: number, nodes: NodeType | undefined) {
    const print = (round: Round): string => replaceOwnerNamePrefix(adoRoundText(round), nodes?.prefix ?? "n");
    super(INITIAL_OBSERVER_STATE, capacity, ({ rounds }) => rounds.map(print).join("; "));
    this.nodes = nodes;
  }
}

function observerOf({ root }: Instance): ObserverType | undefined {
  const [, type] = root.fields.find(([name]) => name === "ado") ?? [];
  return type instanceof ObserverType ? type : undefined;
}

export const hasObserver = (instance: Instance): boolean => observerOf(instance) !== undefined;

/** The nodes that a model has given to `withObserver`; `undefined` for any other model, also that of a library. */
export const observedNodeTypeOf = (instance: Instance): NodeType | undefined => observerOf(instance)?.nodes;

/** @param nodes the model's own type of nodes, whose names reports use */
export function observerType(capacity: number, nodes?: NodeType): InternedType<Observed> {
  return new ObserverType(capacity, nodes);
}

/** An invariant that holds unless the observer has recorded that the last step violates the property `name`. */
export function observerInvariant<D extends StateWithObserver>(
  { always }: Vocabulary<D>,
  name: string,
): Property<D> {
  return always((state) => state.ado.wrong[name] ?? true);
}

/**
 * The built-in properties of an observed system, by name.
 * @param mustCommit whether a run without an invoke and a push is vacuous
 */
export function observerProperties<D extends StateWithObserver>(
  words: Vocabulary<D>,
  mustCommit: boolean,
): { readonly [name: string]: Property<D> } {
  const specification: Specification<AdoView & { readonly refused: string | null }> = {
    ...adoSpecification(),
    initial: () => undefined,
    invariant: ({ refused }) => refused ?? undefined,
    // A node may lead from the first state on, and then no step is a pull.
    events: mustCommit ? ["InvokeOk", "PushOk"] : ["PullOk"],
  };
  return {
    "one-leader": observerInvariant(words, "one-leader"),
    agreement: observerInvariant(words, "agreement"),
    "committed-on-quorum": observerInvariant(words, "committed-on-quorum"),
    "log-match": observerInvariant(words, "log-match"),
    "refines-ado": words.refines(specification, observedView),
  };
}

const observedView = ({ ado: { rounds, wrong } }: StateWithObserver) => ({
  rounds,
  answers: [],
  refused: wrong["refines-ado"] ?? null,
});

/** Whether a refinement is that of the observer, and not one with a view of the model's own. */
export const isObserverRefinement = ({ view }: { readonly view: unknown }): boolean => view === observedView;

/** Draws the observer's tree of rounds. It is an object of the system, so that the trace of any property shows it. */
export function drawObserverRoundTree({ ado: { rounds } }: StateWithObserver): AdoObjectDrawing[] {
  const tree = cacheTreeOfRounds(rounds);
  return [{ name: "ado", owner: tree.caches.at(-1)?.owner ?? null, tree }];
}
