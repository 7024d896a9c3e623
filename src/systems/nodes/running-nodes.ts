/**
 * The nodes of one instance on one thread. It owns their remembered calls and their cluster, and answers what the search, the traces
 * and the verdict ask of a `BlackBoxNodes`. That interface documents most of the methods.
 */

import { assumptionText } from "../../base/explanations/assumptions.ts";
import { getOrCreate } from "../../base/get-or-create.ts";
import type {
  BlackBoxNodes,
  BlackBoxStepper,
  NodeInput,
  NovelStep,
} from "../../modelling/model/black-box.ts";
import { ASSUMPTION_PREFIX } from "../../modelling/model/foreign-code.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import type { PackedSuccessorGenerator } from "../../modelling/model/packed-steps.ts";
import {
  initialStates,
  type PlainStep,
  plainDraftOf,
  type StepLabel,
  stepsOfTransition,
} from "../../modelling/model/plain.ts";
import type { StepSummary } from "../../modelling/model/step-summary.ts";
import { hasSameJsonText } from "../../modelling/schema/plain/same.ts";
import { MutableRecordType } from "../../modelling/schema/types/record.ts";
import { Disagreement, type PlainDataPath } from "../../search/explore/paths/find-paths.ts";
import {
  type CachedNodeCall,
  internValue,
  NodeCallCache,
  type NodeHostingSetup,
} from "./calls/node-calls.ts";
import { sharedCallCache } from "./calls/shared-calls.ts";
import { type LocalState, toHostInput } from "./calls/values.ts";
import { highCardinalityFieldsText } from "./calls/varied-fields.ts";
import { HostError } from "./hosts/host.ts";
import { NoveltySearch } from "./novelty/novelty-search.ts";
import { ClusterStepper } from "./random/cluster-stepper.ts";
import { Cluster } from "./steps/cluster.ts";
import { ClusterActions } from "./steps/cluster-actions.ts";
import { type ClusterEnvironment, hasSearchRestrictions } from "./steps/cluster-rules.ts";
import { DeviationBoundedSteps } from "./steps/deviating-steps.ts";
import { SCHEDULE_DEVIATION_ACTIONS } from "./steps/deviations.ts";
import { crashStatesBetweenCalls, type NodeMove, stateAfterCrash } from "./steps/node-moves.ts";
import { compilePackedClusterSteps } from "./steps/packed-steps.ts";
import { setbackBetween } from "./steps/setbacks.ts";
import { NodeStepListCache } from "./steps/site-steps.ts";
import { type ClusterDraft, clusterStateFieldTypes } from "./steps/state.ts";
import { diskWriteAndLossNotes } from "./steps/step-notes.ts";
import { inputKindOf, summarizeNetworkStep, summarizeNodeStep } from "./steps/step-summary.ts";
import { findAsymmetry, type SymmetryRules } from "./verify/find-asymmetry.ts";
import { verifyCallDeterminism } from "./verify/verify-calls.ts";
import { verifyDroppedMessages } from "./verify/verify-drops.ts";

export class BlackBoxClusterRuntime implements BlackBoxNodes {
  readonly fields: ReturnType<typeof clusterStateFieldTypes>;
  readonly actions: ClusterActions;
  readonly #nodes: NodeHostingSetup;
  readonly #rules: ClusterEnvironment;
  readonly #satisfiedBy: SymmetryRules["satisfiedBy"];
  #generation = -1;
  #calls!: NodeCallCache;
  /** Whether a local state ignores a message, as far as `verifyDroppedMessages` has asked. */
  #ignoring = new Map<string, boolean>();
  /** `searched` drops ignored messages if the journal says so, and `whole` never does. Each is made on first use. */
  #clusters: { searched?: Cluster; whole?: Cluster } = {};
  readonly #lists = new WeakMap<Cluster, NodeStepListCache>();
  #keepsAllMessages = false;

  constructor(nodes: NodeHostingSetup, rules: ClusterEnvironment, satisfiedBy: SymmetryRules["satisfiedBy"]) {
    this.#satisfiedBy = satisfiedBy;
    this.#nodes = nodes;
    this.#rules = rules;
    this.fields = clusterStateFieldTypes(nodes, rules);
    this.actions = new ClusterActions(() => this.cluster, rules, this.fields);
  }

  /** The remembered calls. Restoring a checkpoint renumbers all values, so they are then read anew from the journal. */
  get calls(): NodeCallCache {
    const { generation } = this.#nodes.locals.journal;
    if (generation !== this.#generation) {
      this.#generation = generation;
      this.#calls = new NodeCallCache(this.#nodes);
      this.#calls.catchUp();
      this.#ignoring.clear();
      this.#clusters = {};
    }
    return this.#calls;
  }

  get cluster(): Cluster {
    const { calls } = this;
    const which = this.#keepsAllMessages ? "whole" : "searched";
    this.#clusters[which] ??= new Cluster(calls, this.#rules, calls.drops && !this.#keepsAllMessages);
    return this.#clusters[which];
  }

  packedSteps(instance: Instance): PackedSuccessorGenerator {
    const { cluster } = this;
    const deviations = this.actions.deviationsOf(cluster);
    if (deviations !== undefined) return new DeviationBoundedSteps(instance, cluster, deviations);
    return compilePackedClusterSteps(
      instance,
      cluster,
      getOrCreate(this.#lists, cluster, () => new NodeStepListCache(cluster)),
    );
  }

  stepper(instance: Instance): BlackBoxStepper {
    return new ClusterStepper(instance, this.cluster, this.actions);
  }

  novelSteps(instance: Instance, first: Int32Array): Iterable<NovelStep> | undefined {
    return this.#rules.deviations > 0
      ? undefined
      : new NoveltySearch(instance, this.cluster).stepsFrom(first);
  }

  get isRestricted(): boolean {
    return hasSearchRestrictions(this.#rules);
  }

  get hasOwnProperties(): boolean {
    return this.#satisfiedBy !== undefined;
  }

  get unnamedFaults(): BlackBoxNodes["unnamedFaults"] {
    return this.#rules.network === "bags" ? { duplicate: 0 } : {};
  }

  get schedulingActions(): readonly string[] {
    return this.#rules.deviations > 0 ? SCHEDULE_DEVIATION_ACTIONS : [];
  }

  get receivingFaults(): readonly string[] {
    return this.#rules.pointFaults;
  }

  get setup(): string {
    return JSON.stringify([this.#nodes.settings, this.#nodes.queues, ...this.#nodes.pointFaults]);
  }

  shareCalls(): void {
    this.calls.recall = sharedCallCache(this.#nodes);
  }

  dropIgnored(): void {
    if (!this.#rules.isEveryMessageDue) this.calls.startDropping();
    this.#clusters = {};
  }

  *verify(): Generator<void, boolean> {
    const { calls } = this;
    calls.catchUp();
    if (
      calls.drops &&
      !(yield* verifyDroppedMessages(calls, (local) => this.#successorsOf(local), this.#ignoring))
    ) {
      this.#clusters = {};
      return false;
    }
    const all = [...calls.all()];
    const { isSymmetric, canCrash, budgets, isEveryMessageDue, deviations, requests } = this.#rules;
    if (isSymmetric && calls.asymmetry === undefined) {
      // The order of sends does not matter with deviations, whose verdict covers only runs in which the first timer fires at n1.
      const ordersSends = canCrash && isEveryMessageDue && deviations === 0;
      const symmetry = { canCrash, ordersSends, requests: requests.flat(), satisfiedBy: this.#satisfiedBy };
      const asymmetry = yield* findAsymmetry(calls, all, symmetry);
      if (asymmetry !== undefined) return !this.forgoSymmetry(asymmetry);
    }
    const { copies, network } = this.#rules;
    const maxTimes = Math.max(1 + copies, ...budgets.map(([, most]) => most));
    yield* verifyCallDeterminism(calls, all, { maxTimes, keepsMessages: network === "messages" });
    return true;
  }

  forgoSymmetry(why = "a trace does not begin at n1"): boolean {
    if (!this.#rules.isSymmetric || this.calls.asymmetry !== undefined) return false;
    this.calls.noteAsymmetry(why);
    this.#clusters = {};
    return true;
  }

  variedFields(): string | undefined {
    this.calls.catchUp();
    try {
      return highCardinalityFieldsText(this.calls);
    } catch (error) {
      // These fields are only advice, so a host that fails here must not cost the run its verdict.
      if (error instanceof HostError) return undefined;
      throw error;
    }
  }

  areAlike(one: object, other: object): boolean {
    return hasSameJsonText(withoutFailureTexts(one), withoutFailureTexts(other));
  }

  adopt(state: object, from: BlackBoxNodes): object {
    const own = this.calls;
    const other = (from as BlackBoxClusterRuntime).calls;
    const { locals, inputs } = this.#nodes;
    const nodes = (state as { readonly nodes: readonly LocalState[] }).nodes.map((local) => {
      const [start, ...others] = other
        .historyOf(other.nodes.locals.numberOf(local))
        .map((input) => other.nodes.inputs.decode(input));
      if (start?.kind !== "start" || local._host.identity === undefined) return local;
      const down = own.down(start.node, start.stored);
      let { next } = own.call(down, own.startOf(down));
      for (const input of others)
        if (this.cluster.moves.isUp(next)) next = own.call(next, internValue(inputs, input)).next;
      return locals.decode(next);
    });
    return { ...state, nodes };
  }

  /** The remarks on nodes that have failed. They take no further steps, which a run must say even if it does not check `no-trap`. */
  failureRemarks(): string[] {
    const failures = Array.from(
      this.calls.all(),
      ({ next }) => this.#nodes.locals.decode(next)._host.failure,
    );
    const [first] = failures.filter((failure) => failure !== undefined).sort();
    if (first === undefined) return [];
    return [
      `some runs end early for a node, because it fails (see no-trap): ${first}`,
      ASSUMPTION_PREFIX + assumptionText("failed-calls"),
    ];
  }

  #successorsOf(local: number): number[] {
    const { calls } = this;
    const known = [...(calls.known.get(local)?.values() ?? [])];
    const within = (call: CachedNodeCall): number[] =>
      this.cluster.moves
        .cutsOf(call)
        .map(({ effects, lostWrites }) => stateAfterCrash(calls, local, { call, effects }, lostWrites));
    const downs = this.#rules.canCrash
      ? [...crashStatesBetweenCalls(calls, local), ...known.flatMap(within)]
      : [];
    return [...new Set([...known.map(({ next }) => next), ...downs])];
  }

  withAllMessages(instance: Instance, path: PlainDataPath): PlainDataPath {
    this.#keepsAllMessages = true;
    try {
      const first = initialStates(instance)[0]!;
      const steps: PlainStep[] = [];
      for (const { label } of path.steps) {
        const transition = instance.transitions.find(({ name }) => name === label.action)!;
        const enabled = [...stepsOfTransition(instance, transition, steps.at(-1)?.after ?? first)];
        const step = enabled.find((one) => hasSameJsonText(one.label.choice, label.choice));
        if (step === undefined)
          throw new Disagreement(`${label.text} is no step unless messages are dropped`);
        steps.push(step);
      }
      return { first, steps };
    } finally {
      this.#keepsAllMessages = false;
    }
  }

  disagreementOn({ first, steps }: PlainDataPath): string | undefined {
    const histories: number[][] = Array.from({ length: this.#nodes.count }, () => []);
    const later = steps.flatMap(({ label }, i) => this.#movesOf(steps[i - 1]?.after ?? first, label));
    const parts = [...this.#movesOf(), ...later].flatMap(({ at, move }) =>
      move.parts.map((part) => ({ at, part })),
    );
    try {
      for (const { at, part } of parts) {
        if (part !== undefined) this.calls.confirmAlone(histories[at]!, part.call);
        histories[at] = part === undefined ? [] : [...histories[at]!, part.call.input];
      }
      return undefined;
    } catch (error) {
      if (error instanceof HostError) return error.message;
      throw error;
    }
  }

  inputsOf(before?: object, step?: Pick<StepLabel, "action" | "choice">): NodeInput[] {
    const { inputs } = this.#nodes;
    const asSend = (number: number): object => {
      const { to, message, text } = inputs.decode(number) as { to: number; message: unknown; text?: string };
      return { kind: "send", to, message, ...(text !== undefined && { text }) };
    };
    return this.#movesOf(before, step).flatMap(({ at: node, move }) =>
      move.parts.map((part) => {
        if (part === undefined) return { node, input: { kind: "crash" }, effects: [] };
        const effects = part.call.effects
          .slice(0, part.effects)
          .map((one) => (typeof one === "number" ? asSend(one) : one));
        return { node, input: toHostInput(inputs.decode(part.call.input)), effects };
      }),
    );
  }

  inputKindOf(choice: StepLabel["choice"]): string | undefined {
    return inputKindOf(choice);
  }

  setbackIn(before: object, { action }: Pick<StepLabel, "action">, after: object): string | undefined {
    if (action === "crash" || action === "restart") return undefined;
    const nodesIn = (state: object) => (state as { readonly nodes: readonly LocalState[] }).nodes;
    return nodesIn(before)
      .map((node, i) => setbackBetween(node, nodesIn(after)[i]!))
      .find(Boolean);
  }

  notesOn(before: object, step: Pick<StepLabel, "action" | "choice">): string[] {
    if (!this.#rules.canCrash) return [];
    const { nodes } = before as { readonly nodes: readonly LocalState[] };
    return this.#movesOf(before, step).flatMap(({ at, move }) =>
      diskWriteAndLossNotes(this.#nodes, nodes[at]!, move),
    );
  }

  summaryOf(before: object, { label, after }: PlainStep): StepSummary {
    const [moved] = this.#movesOf(before, label);
    if (moved === undefined) return summarizeNetworkStep(label);
    const nodeIn = (state: object): LocalState =>
      (state as { readonly nodes: readonly LocalState[] }).nodes[moved.at]!;
    const node = { ...moved, before: nodeIn(before), after: nodeIn(after) };
    return summarizeNodeStep(this.#nodes, node, this.#rules.canCrash);
  }

  /** The moves of the nodes in a step, or at their first start. */
  #movesOf(before?: object, step?: Pick<StepLabel, "action" | "choice">): { at: number; move: NodeMove }[] {
    if (before === undefined) return this.cluster.start().map((move, at) => ({ at, move }));
    const draft = plainDraftOf(
      { root: new MutableRecordType(this.fields) },
      { state: before },
    ) as ClusterDraft;
    const found = this.actions.stepOf(draft, step!);
    return found === undefined ? [] : [found];
  }
}

function withoutFailureTexts(state: object): object {
  const { nodes } = state as { readonly nodes: readonly LocalState[] };
  const hasFailed = ({ _host }: LocalState): boolean => _host.failure !== undefined;
  if (!nodes.some(hasFailed)) return state;
  // The observer's state is left out, because it also holds the text of the failure.
  return { ...state, ado: null, nodes: nodes.map((local) => (hasFailed(local) ? "failed" : local)) };
}
