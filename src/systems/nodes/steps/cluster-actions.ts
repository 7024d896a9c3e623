/** The steps of a cluster as actions and faults with named choices, for traces, replays and random runs. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Action, Parameters } from "../../../modelling/model/model.ts";
import type { StepLabel } from "../../../modelling/model/plain.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { ComputedDomain } from "../../../modelling/schema/received.ts";
import { roundOwnerText } from "../../../specifications/ado/ado-r.ts";
import { printJson } from "../calls/print-json.ts";
import { type AddressedInput, printAddressedInput } from "../calls/values.ts";
import { type Json, MARKED_POINT_FAULT_KINDS, type PointFault } from "../hosts/host.ts";
import { type Cluster, type ConsumedInput, LOCALS, NETWORK_FAULTS } from "./cluster.ts";
import { actionInputKinds, type ClusterEnvironment, RECEIVE, RESTART } from "./cluster-rules.ts";
import { DeviationBoundedScheduler } from "./deviations.ts";
import type { NodeMove, PossibleNodeMoves } from "./node-moves.ts";
import { clusterParameterDomain } from "./offered.ts";
import { PHASE_AFTER_STARTUP_SCRIPT, PHASE_AWAITING_QUIESCENCE } from "./preparation.ts";
import {
  type ClusterDraft,
  type clusterStateFieldTypes,
  loadDraftIntoCluster,
  storeClusterInDraft,
} from "./state.ts";
import { lostWritesText } from "./step-summary.ts";

/** Where a node crashes: between two calls, or within one. */
interface CrashPoint {
  readonly at: number;
  readonly within?: {
    readonly action: string;
    readonly input: AddressedInput;
    readonly effects: number;
    readonly of: number;
  };
  /** How many unsynced writes it loses; absent if none. */
  readonly lostWrites?: number;
}

/** Where a thread is paused, or a write fails. */
interface FaultPlace {
  readonly at: number;
  readonly action: string;
  readonly input: AddressedInput;
  readonly point: string;
}

/** A step in which a node moves, and the input that it consumes. */
interface NodeStep extends ConsumedInput {
  readonly at: number;
}

type Deviation = "delay" | "isolate" | "heal";
type Choice = {
  at: number;
  peer: number;
  message: AddressedInput;
  request: Json;
  point: CrashPoint;
  place: FaultPlace;
};

export class ClusterActions {
  readonly #cluster: () => Cluster;
  readonly #rules: ClusterEnvironment;
  readonly #fields: ReturnType<typeof clusterStateFieldTypes>;
  /** The kind of input of each action. */
  readonly #kinds: ReadonlyMap<string, number>;
  readonly #deviations = new WeakMap<Cluster, DeviationBoundedScheduler>();

  constructor(
    cluster: () => Cluster,
    rules: ClusterEnvironment,
    fields: ReturnType<typeof clusterStateFieldTypes>,
  ) {
    this.#cluster = cluster;
    this.#rules = rules;
    this.#fields = fields;
    const kinds = actionInputKinds(rules);
    this.#kinds = new Map([...kinds.filter(([, kind]) => kind >= 0), ...kinds.toReversed()]);
  }

  /** The rules for the steps of a cluster; `undefined` if it has no schedule to keep to. */
  deviationsOf(cluster: Cluster): DeviationBoundedScheduler | undefined {
    const { schedule } = this.#rules.types;
    return (
      schedule &&
      getOrCreate(this.#deviations, cluster, () => new DeviationBoundedScheduler(cluster, schedule))
    );
  }

  get init(): Action<ClusterDraft> {
    const body = (draft: ClusterDraft): void => {
      const cluster = this.#cluster();
      const moves = cluster.start();
      this.deviationsOf(cluster)?.start(moves);
      // With this phase, `storeClusterInDraft` does not mark the first state as prepared.
      cluster.phase = PHASE_AWAITING_QUIESCENCE;
      storeClusterInDraft(cluster, draft);
    };
    return { parameters: {}, body };
  }

  get actions(): { readonly [name: string]: Action<ClusterDraft> } {
    const at = this.#fields.nodes.index;
    const request = new ComputedDomain(
      (s: ClusterDraft) => this.#rules.requests[s.requests.length] ?? [],
      printJson,
    );
    const parameters: { [name: string]: Parameters } = {
      receive: { message: this.#arrivalParameter },
      request: { at, request },
      ...(this.#rules.hasFailingSends && { sendFailed: { at, peer: at } }),
    };
    const entries = [...this.#kinds].map(([name, kind]) => {
      const action = this.#action(name, parameters[name] ?? { at });
      const mayBeAbsent = kind <= RESTART || (kind === RECEIVE && at.size === 1);
      // Fairness must not force a send to fail.
      const isFair = name !== "sendFailed" || !this.#rules.hasFailingSends;
      return [name, { ...action, ...(isFair && { fair: "weak" }), ...(mayBeAbsent && { mayBeAbsent }) }];
    });
    return { ...Object.fromEntries(entries), ...(this.#rules.types.schedule && this.#deviating) };
  }

  get faults(): { readonly [name: string]: Action<ClusterDraft> } {
    const point = clusterParameterDomain({
      choose: (s: ClusterDraft) => this.#atEachNode(s, (cluster, at) => this.#crashPoints(cluster, at)),
      print: printCrashPoint,
      nodeOf: ({ at }) => at,
    });
    const resends = this.#messageParameter((cluster, at) => cluster.resends(at));
    return {
      // A crash may never be a step, since it does not change a node that stores its whole state.
      crash: { ...this.#action("crash", { point }), mayBeAbsent: true },
      ...(this.#rules.network !== "messages" && {
        duplicate: this.#action("duplicate", { message: this.#arrivalParameter }),
        lose: this.#action("lose", { message: this.#arrivalParameter }),
      }),
      ...(this.#rules.requests.length > 0 && { resend: this.#action("resend", { message: resends }) }),
    };
  }

  /** The faults `pause` and `fail`. The verdict explains why one is absent, which the name of the fault alone would not. */
  get pointFaults(): { readonly [name: string]: Action<ClusterDraft> } {
    const faults = MARKED_POINT_FAULT_KINDS.map((fault) => {
      const place = clusterParameterDomain({
        choose: (s: ClusterDraft) =>
          this.#atEachNode(s, (cluster, at) => this.#faultPlaces(cluster, at, fault)),
        print: ({ at, input, point }) => `${roundOwnerText(at)} in ${printAddressedInput(input)} at ${point}`,
        nodeOf: ({ at }) => at,
      });
      return [fault, { ...this.#action(fault, { place }), mayBeAbsent: true }];
    });
    return Object.fromEntries(faults);
  }

  /** Takes a step in the state of a cluster, without checking the budget of a fault.  @returns whether the step is enabled */
  take(cluster: Cluster, action: string, given: StepLabel["choice"]): boolean {
    const choice = given as Choice;
    const deviations = this.deviationsOf(cluster);
    deviations?.enter();
    if (this.#movesNode(action)) {
      const step = this.#find(cluster, action, choice);
      return step !== undefined && (deviations ?? cluster).give(step.at, step);
    }
    const fault = NETWORK_FAULTS.find((name) => name === action);
    if (fault === undefined) return deviations![action as Deviation](choice.at);
    const at = choice.message.to!;
    const message = cluster.calls.nodes.inputs.numberOf(choice.message);
    const isEnabled =
      cluster.phase === PHASE_AFTER_STARTUP_SCRIPT && cluster.exposedTo(fault, at).includes(message);
    return isEnabled && (deviations ?? cluster).disturb(fault, at, message);
  }

  /** The move in a step from a state, if a node moves in it. */
  stepOf(
    draft: ClusterDraft,
    { action, choice }: Pick<StepLabel, "action" | "choice">,
  ): NodeStep | undefined {
    return this.#movesNode(action)
      ? this.#find(loadDraftIntoCluster(this.#cluster(), draft), action, choice as Choice)
      : undefined;
  }

  #movesNode(action: string): boolean {
    return action === "crash" || this.#kinds.has(action) || this.#isPointFault(action);
  }

  #isPointFault(action: string): action is PointFault {
    return this.#rules.pointFaults.includes(action as PointFault);
  }

  get #deviating(): { readonly [name: string]: Action<ClusterDraft> } {
    const deviating = (name: Deviation, parameters: Parameters = {}): Action<ClusterDraft> => ({
      ...this.#action(name, parameters),
      mayBeAbsent: true,
    });
    return {
      delay: deviating("delay"),
      isolate: deviating("isolate", { at: this.#fields.nodes.index }),
      heal: deviating("heal"),
    };
  }

  #action(name: string, parameters: Parameters): Action<ClusterDraft> {
    return {
      parameters,
      body: (draft, choice: Choice) => {
        const cluster = loadDraftIntoCluster(this.#cluster(), draft);
        if (!this.take(cluster, name, choice)) return false;
        storeClusterInDraft(cluster, draft);
        return true;
      },
    };
  }

  #find(cluster: Cluster, action: string, choice: Choice): NodeStep | undefined {
    if (action === "crash")
      return cluster.phase === PHASE_AFTER_STARTUP_SCRIPT
        ? this.#findCrash(cluster, choice.point)
        : undefined;
    if (this.#isPointFault(action))
      return cluster.phase === PHASE_AFTER_STARTUP_SCRIPT
        ? this.#findFault(cluster, action, choice.place)
        : undefined;
    const { inputs } = cluster.calls.nodes;
    const kind = this.#kinds.get(action)!;
    const at = kind === RECEIVE ? choice.message.to! : choice.at;
    const message = kind === RECEIVE ? inputs.numberOf(choice.message) : undefined;
    const input = cluster.offers(at, kind).find((number) => {
      if (kind === RECEIVE) return number === message;
      const input = inputs.decode(number);
      if (input.kind === "sendFailed") return input.peer === choice.peer;
      return input.kind !== "request" || hasSameJsonText(input.request, choice.request);
    });
    const move = input === undefined ? undefined : cluster.moveFor(at, kind, input);
    return move && { at, move, kind, input: input! };
  }

  #findCrash(cluster: Cluster, { at, within, lostWrites = 0 }: CrashPoint): NodeStep | undefined {
    if (within === undefined) {
      const move = cluster.crashesAt(at).find((one) => one.lostWrites === lostWrites);
      return move && { at, move, kind: RESTART, input: 0 };
    }
    return this.#findWithin(cluster, { at, ...within }, (options) => {
      const cut = options.cuts.findIndex(
        (one) => one.effects === within.effects && one.lostWrites === lostWrites,
      );
      const isThere = cut >= 0 && options.call.effects.length === within.of;
      return isThere ? cluster.moves.crashWithin(options, cut) : undefined;
    });
  }

  #findFault(cluster: Cluster, fault: PointFault, place: FaultPlace): NodeStep | undefined {
    return this.#findWithin(cluster, place, (options) =>
      options.call.points?.[fault]?.includes(place.point)
        ? cluster.moves.withFault(options, fault, place.point)
        : undefined,
    );
  }

  /** The step with a fault within a call, if the node can get that input and `choose` finds the move. */
  #findWithin(
    cluster: Cluster,
    { at, action, input: given }: Omit<FaultPlace, "point">,
    choose: (options: PossibleNodeMoves) => NodeMove | undefined,
  ): NodeStep | undefined {
    const kind = this.#kinds.get(action)!;
    const input = cluster.calls.nodes.inputs.numberOf(given);
    if (!cluster.offers(at, kind).includes(input)) return undefined;
    const move = choose(cluster.moves.of(cluster.state[LOCALS + at]!, input));
    return move && { at, move, kind, input };
  }

  #crashPoints(cluster: Cluster, at: number): CrashPoint[] {
    const within = this.#callsAt(cluster, at).flatMap((call) =>
      call.options.cuts.map((_, cut) => crashPointWithinCall(at, { ...call, cut })),
    );
    return [...cluster.crashesAt(at).map((move) => crashPointBetween(at, move)), ...within];
  }

  #faultPlaces(cluster: Cluster, at: number, fault: PointFault): FaultPlace[] {
    return this.#callsAt(cluster, at).flatMap(({ action, input, options }) =>
      (options.call.points?.[fault] ?? []).map((point) => ({ at, action, input, point })),
    );
  }

  /** The inputs that a node can get. */
  #callsAt(
    cluster: Cluster,
    at: number,
  ): { action: string; input: AddressedInput; options: PossibleNodeMoves }[] {
    return [...this.#kinds].flatMap(([action, kind]) =>
      cluster.offers(at, kind).map((number) => ({
        action,
        input: cluster.calls.nodes.inputs.decode(number),
        options: cluster.moves.of(cluster.state[LOCALS + at]!, number),
      })),
    );
  }

  get #arrivalParameter(): Parameters[string] {
    return this.#messageParameter((cluster, at) => cluster.arrivals(at));
  }

  #messageParameter(numbersAt: (cluster: Cluster, at: number) => readonly number[]): Parameters[string] {
    const { message } = this.#rules.types.inbox;
    return clusterParameterDomain({
      choose: (s: ClusterDraft) => this.#atEachNode(s, numbersAt).map((number) => message.decode(number)),
      print: printAddressedInput,
      nodeOf: ({ to }) => to!,
      within: this.#fields.network,
    });
  }

  #atEachNode<V>(draft: ClusterDraft, list: (cluster: Cluster, at: number) => readonly V[]): V[] {
    const cluster = loadDraftIntoCluster(this.#cluster(), draft);
    return Array.from({ length: cluster.nodes }, (_, at) => list(cluster, at)).flat() as V[];
  }
}

/** The choice of the step in which a node gets an input. */
export function stepChoiceForInput(at: number, kind: number, input: AddressedInput): Partial<Choice> {
  if (kind === RECEIVE) return { message: input };
  if (input.kind === "request") return { at, request: input.request };
  return input.kind === "sendFailed" ? { at, peer: input.peer } : { at };
}

export function crashPointWithinCall(
  at: number,
  {
    action,
    input,
    options,
    cut,
  }: { action: string; input: AddressedInput; options: PossibleNodeMoves; cut: number },
): CrashPoint {
  const { effects, lostWrites } = options.cuts[cut]!;
  const within = { action, input, effects, of: options.call.effects.length };
  return { at, within, ...(lostWrites > 0 && { lostWrites }) };
}

export const crashPointBetween = (at: number, { lostWrites }: NodeMove): CrashPoint => ({
  at,
  ...(lostWrites > 0 && { lostWrites }),
});

/** Prints where a node crashes, as in `n2 in n1→n2 vote{term: 1} after 1 of 2 effects`. */
function printCrashPoint({ at, within, lostWrites }: CrashPoint): string {
  const when =
    within && ` in ${printAddressedInput(within.input)} after ${within.effects} of ${within.of} effects`;
  return `${roundOwnerText(at)}${when ?? ""}${lostWrites ? ` without ${lostWritesText(lostWrites)}` : ""}`;
}
