/** The steps of a cluster as actions and faults with named choices, for traces, replays and random runs. */

import { showOwner } from "../../ado/ado-r.ts";
import type { Action, Parameters } from "../../model/model.ts";
import type { StepLabel } from "../../model/plain.ts";
import { entry } from "../../schema/plain/entry.ts";
import { isSame } from "../../schema/plain/same.ts";
import { Chosen } from "../../schema/received.ts";
import { printJson } from "../calls/print-json.ts";
import { type Delivery, printDelivery } from "../calls/values.ts";
import type { Json } from "../hosts/host.ts";
import {
  type Cluster,
  type Given,
  kindsOf,
  LOCALS,
  type NetworkFault,
  RECEIVE,
  RESTART,
  type World,
} from "./cluster.ts";
import { Deviations } from "./deviations.ts";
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
interface NodeStep extends Given {
  readonly at: number;
}

type Choice = { at: number; peer: number; message: Delivery; request: Json; point: CrashPoint };

export class Actions {
  readonly #cluster: () => Cluster;
  readonly #world: World;
  readonly #fields: ReturnType<typeof fieldsOf>;
  /** The kind of input of each action. */
  readonly #kinds: ReadonlyMap<string, number>;
  readonly #deviations = new WeakMap<Cluster, Deviations>();

  constructor(cluster: () => Cluster, world: World, fields: ReturnType<typeof fieldsOf>) {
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
      const action = this.#nodeAction(name, parameters[name] ?? { at });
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
    const changing = (message: Parameters[string], fault: NetworkFault) =>
      this.#action({ message }, (cluster, { message }) => {
        if (cluster.phase !== FREE) return false;
        const number = cluster.calls.nodes.inputs.numberOf(message);
        return (this.deviationsOf(cluster) ?? cluster).disturb(fault, message.to!, number);
      });
    return {
      crash: this.#nodeAction("crash", { point }),
      ...(this.#world.network !== "messages" && {
        duplicate: changing(this.#arrivals, "duplicate"),
        lose: changing(this.#arrivals, "lose"),
      }),
      ...(this.#world.requests.length > 0 && { resend: changing(resends, "resend") }),
    };
  }

  /** The move in a step from a state, if a node moves in it. */
  stepOf(draft: Draft, { action, choice }: Pick<StepLabel, "action" | "choice">): NodeStep | undefined {
    const moves = action === "crash" || this.#kinds.has(action);
    return moves ? this.#find(load(this.#cluster(), draft), action, choice as Choice) : undefined;
  }

  get #deviating(): { readonly [name: string]: Action<Draft> } {
    const deviating = (name: "delay" | "isolate" | "heal", parameters: Parameters = {}): Action<Draft> => ({
      ...this.#action(parameters, (cluster, { at }) => this.deviationsOf(cluster)![name](at)),
      mayBeAbsent: true,
    });
    return {
      delay: deviating("delay"),
      isolate: deviating("isolate", { at: this.#fields.nodes.index }),
      heal: deviating("heal"),
    };
  }

  #action(parameters: Parameters, step: (cluster: Cluster, choice: Choice) => unknown): Action<Draft> {
    return {
      parameters,
      body: (draft, choice: Choice) => {
        const cluster = load(this.#cluster(), draft);
        this.deviationsOf(cluster)?.enter();
        if (!step(cluster, choice)) return false;
        store(cluster, draft);
        return true;
      },
    };
  }

  #nodeAction(name: string, parameters: Parameters): Action<Draft> {
    return this.#action(parameters, (cluster, choice) => {
      const step = this.#find(cluster, name, choice);
      return step !== undefined && (this.deviationsOf(cluster) ?? cluster).give(step.at, step);
    });
  }

  #find(cluster: Cluster, action: string, choice: Choice): NodeStep | undefined {
    if (action === "crash")
      return cluster.phase === FREE ? this.#findCrash(cluster, choice.point) : undefined;
    const { inputs } = cluster.calls.nodes;
    const kind = this.#kinds.get(action)!;
    const at = kind === RECEIVE ? choice.message.to! : choice.at;
    const input = cluster.offers(at, kind).find((number) => {
      const input = inputs.decode(number);
      if (kind === RECEIVE) return isSame(input, choice.message);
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
    const input = cluster.calls.nodes.inputs.numberOf(within.input);
    const options = cluster.moves.of(cluster.state[LOCALS + at]!, input);
    const move = cluster.moves.crashWithin(options, options.cuts.indexOf(within.effects));
    return { at, move, kind: this.#kinds.get(within.action)!, input };
  }

  #crashPoints(cluster: Cluster, at: number): CrashPoint[] {
    const within = [...this.#kinds].flatMap(([action, kind]) =>
      cluster.offers(at, kind).flatMap((number) => {
        const { cuts, call } = cluster.moves.of(cluster.state[LOCALS + at]!, number);
        const input = cluster.calls.nodes.inputs.decode(number);
        return cuts.map((effects) => ({ at, within: { action, input, effects, of: call.effects.length } }));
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

/** `n2 in n1→n2 vote{term: 1} after 1 of 2 effects` */
function printCrashPoint({ at, within }: CrashPoint): string {
  if (within === undefined) return showOwner(at);
  return `${showOwner(at)} in ${printDelivery(within.input)} after ${within.effects} of ${within.of} effects`;
}
