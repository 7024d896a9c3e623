/** Builds the trace document of a finding, adding the nodes, messages and trees that diagrams need. */

import type { BlackBoxNodes } from "../../modelling/model/black-box.ts";
import { blackBoxOf, generatedSystemHooksOf } from "../../modelling/model/generated-parts.ts";
import { type Instance, internedTypes, type Transition } from "../../modelling/model/instance.ts";
import { plainDraftOf, rebindChoiceToDraft } from "../../modelling/model/plain.ts";
import type { AdoCacheTree, Property } from "../../modelling/model/property.ts";
import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import { changedFields, printedFields } from "../../modelling/schema/fields.ts";
import { SharingJsonCopier } from "../../modelling/schema/plain/plain-copy.ts";
import { stateShapeOf } from "../../modelling/schema/shape.ts";
import { type Interruptible, runToCompletion } from "../../search/explore/paths/interruptible.ts";
import { replaceNodeNamePrefix } from "../../specifications/refine/node-names.ts";
import { hasObserver } from "../../specifications/refine/observer-parts.ts";
import { abstractViewOf, adoOwnerNamePrefix } from "./abstraction.ts";
import { actingNodes, nearestNodePicker, nodeNamesInStateType } from "./acting-nodes.ts";
import { type Mailbox, mailboxesOf } from "./networks.ts";
import type { DocumentedStep, Trace } from "./trace.ts";
import { TRACE_FORMAT, TRACE_VERSION, type TraceDocument } from "./trace-document.ts";
import { MessageTransferTracker } from "./transfers.ts";
import { readTrackingDraft } from "./watched-draft.ts";

/** A property with its counterexample or witness. */
export interface Finding extends Omit<TraceDocument["property"], "isExpected"> {
  readonly trace: Trace;
  /** Set if it is not the violation that its model expects, should the model expect one. */
  readonly isUnexpected?: true;
}

/** Where a trace comes from. */
export interface Origin extends Pick<TraceDocument, "tool" | "target" | "repeat"> {
  /** The seed, if the trace comes from a random run. */
  readonly seed?: number;
}

/** Builds the document of a finding on `instance`. The result is plain data. */
export function documentTrace(instance: Instance, finding: Finding, origin: Origin): TraceDocument {
  return runToCompletion(documentTraceInterruptibly(instance, finding, origin));
}

/** The interruptible form of {@link documentTrace}. */
export function* documentTraceInterruptibly(
  instance: Instance,
  finding: Finding,
  origin: Origin,
): Interruptible<TraceDocument> {
  const { name, kind, verdict, why, explanation, trace } = finding;
  const { root, bounds, budgets } = instance;
  const isExpected =
    verdict === "violated" && instance.model.expected === "violated" && !finding.isUnexpected;
  const property = propertyNamed(instance, name);
  const named = ownerNamer(instance, property, trace);
  const treeOf = (state: object): AdoCacheTree | null => {
    const tree =
      property?.kind === "refines" &&
      property.specification.tree?.(abstractViewOf(instance, property, state));
    return tree ? named(tree) : null;
  };
  const objectsOf = (state: object): Pick<DocumentedStep, "objects"> => {
    const objects = instance.drawObjects(plainDraftOf(instance, { state })).map((object) => {
      if (object.name !== "ado" || !hasObserver(instance)) return object;
      const tree = named(object.tree);
      return { ...object, owner: tree.caches.at(-1)?.owner ?? null, tree };
    });
    return objects.length === 0 ? {} : { objects: copy(objects) };
  };
  const inputsOf = (...step: Parameters<BlackBoxNodes["inputsOf"]>): Pick<DocumentedStep, "inputs"> => {
    const inputs = blackBoxOf(instance)?.inputsOf(...step);
    return inputs === undefined ? {} : { inputs: copy(inputs) };
  };
  const tracker = new MessageTracker(instance, trace.first.state);
  const copies = new SharingJsonCopier();
  const copy = <T>(value: T): T => copies.of(value) as T;
  // States are already plain data, except for interned values, and copying large states is slow.
  const isPlain = internedTypes(instance).length === 0;
  const copyState = (state: object): object => (isPlain ? state : copy(state));
  let before = trace.first.state;
  const { state, ...start } = trace.first;
  const first = {
    state: copyState(state),
    ...copy(start),
    fields: printedFields(root, before),
    tree: copy(treeOf(before)),
    ...objectsOf(before),
    ...inputsOf(),
  };
  const steps: DocumentedStep[] = [];
  for (const step of trace.steps) {
    yield;
    const { action, choice, label, state, ...told } = step;
    const fields = changedFields(root, before, state);
    const traffic = tracker.describeStep(action, choice, before, state);
    const inputs = inputsOf(before, step);
    before = state;
    steps.push({
      ...copy({ action, choice, label }),
      state: copyState(state),
      ...copy(told),
      fields,
      tree: copy(treeOf(state)),
      ...objectsOf(state),
      ...inputs,
      ...traffic,
    });
  }
  return {
    format: TRACE_FORMAT,
    version: TRACE_VERSION,
    tool: copy(origin.tool),
    target: origin.target,
    bounds: copy(bounds),
    faults: copy(budgets),
    seed: origin.seed ?? null,
    property: {
      name,
      kind,
      verdict,
      why,
      ...(explanation && { explanation }),
      ...(isExpected && { isExpected }),
    },
    repeat: origin.repeat,
    nodes: nodeNamesInStateType(root),
    shape: copy(stateShapeOf(root)),
    parameters: copy(parameterShapes(instance, new Set(steps.map(({ action }) => action)))),
    trace: { first, steps, ...(trace.loop && { loop: copy(trace.loop) }) },
  };
}

/** The function that gives the owners in a tree of this trace the model's names. */
function ownerNamer(
  instance: Instance,
  property: Property<unknown> | undefined,
  { first, steps }: Trace,
): (tree: AdoCacheTree) => AdoCacheTree {
  const prefix = adoOwnerNamePrefix(instance, property, {
    first: first.state,
    steps: steps.map((step) => ({ after: step.state, label: step })),
  });
  if (prefix === "n") return (tree) => tree;
  return (tree) => ({
    ...tree,
    caches: tree.caches.map((cache) => ({ ...cache, owner: replaceNodeNamePrefix(cache.owner, prefix) })),
  });
}

function parameterShapes(
  { transitions }: Instance,
  actions: ReadonlySet<string>,
): NonNullable<TraceDocument["parameters"]> {
  const shapesOf = ({ parameters }: Transition) =>
    Object.fromEntries(
      parameters.flatMap(([name, { type }]) => (type === undefined ? [] : [[name, stateShapeOf(type)]])),
    );
  return Object.fromEntries(
    transitions.filter(({ name }) => actions.has(name)).map((one) => [one.name, shapesOf(one)]),
  );
}

/** The placeholder property for a trace whose model has no suitable one. */
export const TRIVIAL_PROPERTY: Instance["properties"][number] = [
  "any state",
  { kind: "always", parts: 1, isStable: true, test: () => true },
];

/** Finds a property by name. For `name/event`, finds the refinement that the event belongs to. */
export function propertyNamed({ properties }: Instance, name: string): Property<unknown> | undefined {
  const named = (wanted: string) =>
    [...properties, TRIVIAL_PROPERTY].find(([known]) => known === wanted)?.[1];
  return named(name) ?? named(name.slice(0, Math.max(0, name.lastIndexOf("/"))));
}

/** Determines, step by step, which nodes act and what happens to messages. */
class MessageTracker {
  readonly #instance: Instance;
  readonly #mailboxes: readonly Mailbox[];
  readonly #transfers: MessageTransferTracker;
  readonly #nearest: ReturnType<typeof nearestNodePicker>;
  /** Mailboxes that supply a parameter of some action. A lookup in one of these does not count as a receipt. */
  readonly #delivered: ReadonlySet<AnySchemaType>;

  constructor(instance: Instance, first: object) {
    this.#instance = instance;
    this.#mailboxes = mailboxesOf(instance.root);
    this.#transfers = new MessageTransferTracker(this.#mailboxes, first);
    this.#nearest = nearestNodePicker(instance.root);
    const drawn = instance.transitions.flatMap(({ parameters }) =>
      parameters.flatMap(([, { within }]) => (within === undefined ? [] : [within])),
    );
    this.#delivered = new Set(drawn);
  }

  describeStep(
    action: string,
    choice: DocumentedStep["choice"],
    before: object,
    after: object,
  ): Pick<DocumentedStep, "isFault" | "nodes" | "transfers"> {
    const transition = this.#instance.transitions.find(({ name }) => name === action)!;
    const isFault = transition.budget !== undefined;
    const own = generatedSystemHooksOf(this.#instance).trafficOf?.(before, choice);
    if (own !== undefined)
      return { isFault, nodes: own.nodes, transfers: this.#transfers.numbered(own.transfers) };
    const nodes = actingNodes(this.#instance.root, transition, choice, [before, after]);
    const found = this.#lookedUp(transition, choice, [before, after]);
    const transfers = this.#transfers.of({
      before,
      after,
      isFault: isFault && !blackBoxOf(this.#instance)?.receivingFaults.includes(action),
      nodeAt: ({ network }) => this.#nearest(network, nodes),
      taken: (mailbox) => [
        ...(mailbox.kind === "channel" ? [] : messagesInParameters(mailbox, transition, choice)),
        ...(found.get(mailbox.within) ?? []).map(mailbox.print),
      ],
    });
    return { isFault, nodes, transfers };
  }

  /** The messages that a body looks up or counts in mailboxes that supply no parameter, by mailbox. */
  #lookedUp(
    transition: Transition,
    choice: DocumentedStep["choice"],
    [state, after]: readonly [object, object],
  ): Map<AnySchemaType, unknown[]> {
    const found = new Map<AnySchemaType, unknown[]>();
    if (this.#mailboxes.every(({ within }) => this.#delivered.has(within))) return found;
    const note = (set: AnySchemaType, element: unknown): void => {
      if (!this.#delivered.has(set)) found.set(set, [...(found.get(set) ?? []), element]);
    };
    // A step that counts a bag, or a set to which it sends, is checking for room or for a repetition, and receives nothing.
    const quorums = this.#mailboxes.filter(
      ({ kind, read }) => kind === "set" && read(after).length === read(state).length,
    );
    const counted = (set: AnySchemaType, element: unknown): void => {
      if (quorums.some(({ within }) => within === set)) note(set, element);
    };
    const draft = readTrackingDraft(this.#instance, { state }, { found: note, counted });
    transition.body(draft, rebindChoiceToDraft(draft, transition, choice));
    return found;
  }
}

/** The messages of a mailbox that a step takes as parameters, as printed. */
function messagesInParameters(
  { within, print }: Mailbox,
  { parameters }: Transition,
  choice: DocumentedStep["choice"],
): string[] {
  return parameters.flatMap(([name, domain]) => (domain.within === within ? [print(choice[name])] : []));
}
