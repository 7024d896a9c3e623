/** The steps of a cluster as actions and faults with named choices, for traces, replays and random runs. */

import { showOwner } from "../../ado/ado-r.ts";
import { entry } from "../../base/entry.ts";
import type { Action, Parameters } from "../../model/model.ts";
import type { StepLabel } from "../../model/plain.ts";
import { isSame } from "../../schema/plain/same.ts";
import { Chosen } from "../../schema/received.ts";
import { printJson } from "../calls/print-json.ts";
import { type Delivery, printDelivery } from "../calls/values.ts";
import type { Json } from "../hosts/host.ts";
import {
  type Cluster,
  type ClusterRules,
  type ConsumedInput,
  kindsOf,
  LOCALS,
  NETWORK_FAULTS,
  RECEIVE,
  RESTART,
} from "./cluster.ts";
import { Deviations } from "./deviations.ts";
import type { Options } from "./moves.ts";
import { offered } from "./offered.ts";
import { BUSY, FREE } from "./preparation.ts";
import { type Draft, type fieldsOf, load, store } from "./state.ts";

/** Where a node crashes: between two calls, or within one. */
interface CrashPoint {
  readonly at: number;
  readonly within?: {
    readonly action: string;
    readonly input: Delivery;
    readonly effects: number;
    readonly of: number;
  };
}

/** A step in which a node moves, and the input that it consumes. */
interface NodeStep extends ConsumedInput {
  readonly at: number;
}

type Deviation = "delay" | "isolate" | "heal";
type Choice = { at: number; peer: number; message: Delivery; request: Json; point: CrashPoint };

export class Actions {
  readonly #cluster: () => Cluster;
  readonly #world: ClusterRules;
  readonly #fields: ReturnType<typeof fieldsOf>;
  /** The kind of input of each action. */
  readonly #kinds: ReadonlyMap<string, number>;
  readonly #deviations = new WeakMap<Cluster, Deviations>();

  constructor(cluster: () => Cluster, world: ClusterRules, fields: ReturnType<typeof fieldsOf>) {
    this.#cluster = cluster;
    this.#world = world;
    this.#fields = fields;
    const kinds = kindsOf(world);
    this.#kinds = new Map([...kinds.filter(([, kind]) => kind >= 0), ...kinds.toReversed()]);
  }

  /** The rules for the steps of a cluster; `undefined` if it has no schedule to keep to. */
  deviationsOf(cluster: Cluster): Deviations | undefined {
    const { schedule } = this.#world.types;
    return schedule && entry(this.#deviations, cluster, () => new Deviations(cluster, schedule));
  }

  get init(): Action<Draft> {
    const body = (draft: Draft): void => {
      const cluster = this.#cluster();
      const moves = cluster.start();
      this.deviationsOf(cluster)?.start(moves);
      // The first state is not prepared.
      cluster.phase = BUSY;
      store(cluster, draft);
    };
    return { parameters: {}, body };
  }

  get actions(): { readonly [name: string]: Action<Draft> } {
    const at = this.#fields.nodes.index;
    const request = new Chosen((s: Draft) => this.#world.requests[s.requests.length] ?? [], printJson);
    const parameters: { [name: string]: Parameters } = {
      receive: { message: this.#arrivals },
      request: { at, request },
      ...(this.#world.hasFailingSends && { sendFailed: { at, peer: at } }),
    };
    const entries = [...this.#kinds].map(([name, kind]) => {
      const action = this.#action(name, parameters[name] ?? { at });
      const mayBeAbsent = kind <= RESTART || (kind === RECEIVE && at.size === 1);
      // No run owes a node the failure of a send.
      const isFair = name !== "sendFailed" || !this.#world.hasFailingSends;
      return [name, { ...action, ...(isFair && { fair: "weak" }), ...(mayBeAbsent && { mayBeAbsent }) }];
    });
    return { ...Object.fromEntries(entries), ...(this.#world.types.schedule && this.#deviating) };
  }

  get faults(): { readonly [name: string]: Action<Draft> } {
    const point = offered({
      choose: (s: Draft) => this.#atEachNode(s, (cluster, at) => this.#crashPoints(cluster, at)),
      print: printCrashPoint,
      nodeOf: ({ at }) => at,
    });
    const resends = this.#messages((cluster, at) => cluster.resends(at));
    return {
      // No crash changes a node that stores all it has.
      crash: { ...this.#action("crash", { point }), mayBeAbsent: true },
      ...(this.#world.network !== "messages" && {
        duplicate: this.#action("duplicate", { message: this.#arrivals }),
        lose: this.#action("lose", { message: this.#arrivals }),
      }),
      ...(this.#world.requests.length > 0 && { resend: this.#action("resend", { message: resends }) }),
    };
  }

  /** Takes a step in the state of a cluster, whatever the budget of a fault.  @returns whether it is enabled */
  take(cluster: Cluster, action: string, given: StepLabel["choice"]): boolean {
    const [choice, deviations] = [given as Choice, this.deviationsOf(cluster)];
    deviations?.enter();
    if (this.#movesNode(action)) {
      const step = this.#find(cluster, action, choice);
      return step !== undefined && (deviations ?? cluster).give(step.at, step);
    }
    const fault = NETWORK_FAULTS.find((name) => name === action);
    if (fault === undefined) return deviations![action as Deviation](choice.at);
    const [at, message] = [choice.message.to!, cluster.calls.nodes.inputs.numberOf(choice.message)];
    const isEnabled = cluster.phase === FREE && cluster.exposedTo(fault, at).includes(message);
    return isEnabled && (deviations ?? cluster).disturb(fault, at, message);
  }

  /** The move in a step from a state, if a node moves in it. */
  stepOf(draft: Draft, { action, choice }: Pick<StepLabel, "action" | "choice">): NodeStep | undefined {
    return this.#movesNode(action)
      ? this.#find(load(this.#cluster(), draft), action, choice as Choice)
      : undefined;
  }

  #movesNode(action: string): boolean {
    return action === "crash" || this.#kinds.has(action);
  }

  get #deviating(): { readonly [name: string]: Action<Draft> } {
    const deviating = (name: Deviation, parameters: Parameters = {}): Action<Draft> => ({
      ...this.#action(name, parameters),
      mayBeAbsent: true,
    });
    return {
      delay: deviating("delay"),
      isolate: deviating("isolate", { at: this.#fields.nodes.index }),
      heal: deviating("heal"),
    };
  }

  #action(name: string, parameters: Parameters): Action<Draft> {
    return {
      parameters,
      body: (draft, choice: Choice) => {
        const cluster = load(this.#cluster(), draft);
        if (!this.take(cluster, name, choice)) return false;
        store(cluster, draft);
        return true;
      },
    };
  }

  #find(cluster: Cluster, action: string, choice: Choice): NodeStep | undefined {
    if (action === "crash")
      return cluster.phase === FREE ? this.#findCrash(cluster, choice.point) : undefined;
    const { inputs } = cluster.calls.nodes;
    const kind = this.#kinds.get(action)!;
    const at = kind === RECEIVE ? choice.message.to! : choice.at;
    const message = kind === RECEIVE ? inputs.numberOf(choice.message) : undefined;
    const input = cluster.offers(at, kind).find((number) => {
      if (kind === RECEIVE) return number === message;
      const input = inputs.decode(number);
      if (input.kind === "sendFailed") return input.peer === choice.peer;
      return input.kind !== "request" || isSame(input.request, choice.request);
    });
    const move = input === undefined ? undefined : cluster.moveFor(at, kind, input);
    return move && { at, move, kind, input: input! };
  }

  #findCrash(cluster: Cluster, { at, within }: CrashPoint): NodeStep | undefined {
    if (within === undefined) {
      const move = cluster.crashFor(at);
      return move && { at, move, kind: RESTART, input: 0 };
    }
    const [kind, input] = [
      this.#kinds.get(within.action)!,
      cluster.calls.nodes.inputs.numberOf(within.input),
    ];
    if (!cluster.offers(at, kind).includes(input)) return undefined;
    const options = cluster.moves.of(cluster.state[LOCALS + at]!, input);
    const cut = options.call.effects.length === within.of ? options.cuts.indexOf(within.effects) : -1;
    return cut < 0 ? undefined : { at, move: cluster.moves.crashWithin(options, cut), kind, input };
  }

  #crashPoints(cluster: Cluster, at: number): CrashPoint[] {
    const within = [...this.#kinds].flatMap(([action, kind]) =>
      cluster.offers(at, kind).flatMap((number) => {
        const options = cluster.moves.of(cluster.state[LOCALS + at]!, number);
        const input = cluster.calls.nodes.inputs.decode(number);
        return options.cuts.map((_, cut) => crashPointOf(at, { action, input, options, cut }));
      }),
    );
    return [{ at }, ...within];
  }

  get #arrivals(): Parameters[string] {
    return this.#messages((cluster, at) => cluster.arrivals(at));
  }

  #messages(numbersAt: (cluster: Cluster, at: number) => readonly number[]): Parameters[string] {
    const { message } = this.#world.types.inbox;
    return offered({
      choose: (s: Draft) => this.#atEachNode(s, numbersAt).map((number) => message.decode(number)),
      print: printDelivery,
      nodeOf: ({ to }) => to!,
      within: this.#fields.network,
    });
  }

  #atEachNode<V>(draft: Draft, list: (cluster: Cluster, at: number) => readonly V[]): V[] {
    const cluster = load(this.#cluster(), draft);
    return Array.from({ length: cluster.nodes }, (_, at) => list(cluster, at)).flat() as V[];
  }
}

/** The choice of the step in which a node gets an input. */
export function choiceOf(at: number, kind: number, input: Delivery): Partial<Choice> {
  if (kind === RECEIVE) return { message: input };
  if (input.kind === "request") return { at, request: input.request };
  return input.kind === "sendFailed" ? { at, peer: input.peer } : { at };
}

export function crashPointOf(
  at: number,
  { action, input, options, cut }: { action: string; input: Delivery; options: Options; cut: number },
): CrashPoint {
  return { at, within: { action, input, effects: options.cuts[cut]!, of: options.call.effects.length } };
}

/** `n2 in n1→n2 vote{term: 1} after 1 of 2 effects` */
function printCrashPoint({ at, within }: CrashPoint): string {
  if (within === undefined) return showOwner(at);
  return `${showOwner(at)} in ${printDelivery(within.input)} after ${within.effects} of ${within.of} effects`;
}
