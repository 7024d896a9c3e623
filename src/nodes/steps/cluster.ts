/**
 * The steps of a system of black-box nodes, on a state of numbers. The search and the bodies of the actions both load a state
 * into a `Cluster`, let it take one step, and read the result.
 */

import { showOwner } from "../../ado/ado-r.ts";
import { type Observed, observe } from "../../refine/observer.ts";
import type { InboxType } from "../../schema/types/inbox.ts";
import type { InternedType } from "../../schema/types/interned.ts";
import { type Calls, numberIn } from "../calls/calls.ts";
import type { Delivery } from "../calls/values.ts";
import type { Json } from "../hosts/host.ts";
import { type Move, Moves } from "./moves.ts";
import { Network, type NetworkKind } from "./network.ts";
import { PairTable } from "./pair-table.ts";
import { type Requests, withAnswer, withRequest } from "./requests.ts";

/** The environment of the nodes at given bounds. */
export interface World {
  readonly network: NetworkKind;
  /** The timers that can fire, and then `request` if there can be any. */
  readonly budgets: readonly (readonly [name: string, most: number])[];
  /** What each request may be. */
  readonly requests: readonly (readonly Json[])[];
  readonly isSymmetric: boolean;
  /** Whether a message that is never sent differs from one that never arrives: on channels, and for properties of progress. */
  readonly needsEveryCut: boolean;
  readonly types: {
    readonly inbox: InboxType<Delivery>;
    readonly ado: InternedType<Observed>;
    readonly requests: InternedType<Requests>;
  };
}

/** The kinds of input that have no budget. The others are indices into {@link World.budgets}. */
export const [RECEIVE, RESTART] = [-1, -2];

/** The slots of a state. Local states, inboxes and the used budgets follow them. */
export const [ADO, REQUESTS, LOCALS] = [0, 1, 2];

const NONE: readonly number[] = [];

export class Cluster {
  /** The current state, which steps change. */
  readonly state: Int32Array;
  readonly nodes: number;
  /** Where the inboxes and the used budgets begin in the state. */
  readonly inboxes: number;
  readonly used: number;
  readonly calls: Calls;
  readonly moves: Moves;
  readonly world: World;
  readonly #network: Network;
  readonly #drops: boolean;
  /** By budget and by how much of it is used, the inputs that can come next. */
  readonly #offers: readonly (readonly (readonly number[])[])[];
  /** The index of `request` among the budgets, which is also the number of timers. */
  readonly #request: number;
  readonly #observed: PairTable;
  readonly #requested: PairTable;
  readonly #answered = new Map<Move, Map<number, number>>();
  readonly #pruned: PairTable;
  readonly #dropped: PairTable;

  /** @param drops whether steps drop the messages that their receivers ignore */
  constructor(calls: Calls, world: World, drops: boolean) {
    const { count, inputs } = calls.nodes;
    const { budgets, types } = world;
    this.calls = calls;
    this.nodes = count;
    this.inboxes = LOCALS + count;
    this.used = this.inboxes + count;
    this.state = new Int32Array(this.used + budgets.length);
    this.moves = new Moves(calls, world.needsEveryCut);
    this.world = world;
    this.#network = new Network(world.network, types.inbox);
    this.#drops = drops;
    this.#request = budgets.filter(([name]) => name !== "request").length;
    const offered = (name: string, used: number): Delivery[] =>
      name === "request"
        ? world.requests[used]!.map((request) => ({ kind: "request", id: used + 1, request }))
        : [{ kind: "timer", name }];
    this.#offers = budgets.map(([name, most]) =>
      Array.from({ length: most }, (_, used) => offered(name, used).map((input) => numberIn(inputs, input))),
    );
    this.#observed = new PairTable((ado, sight) =>
      numberIn(types.ado, observe(types.ado.decode(ado), this.moves.sights[sight]!)),
    );
    this.#requested = new PairTable((requests, input) => {
      const { request } = inputs.decode(input) as { readonly request: Json };
      return numberIn(types.requests, withRequest(types.requests.decode(requests), request));
    });
    this.#dropped = new PairTable((local, message) =>
      Number(
        this.moves.isUp(local) && this.moves.of(local, message).isIgnored && !calls.isKept(local, message),
      ),
    );
    this.#pruned = new PairTable((inbox, local) =>
      this.#network.filter(inbox, (message) => !this.#isDropped(local, message)),
    );
  }

  /** Makes the first state: every node starts, with nothing stored. */
  start(): Move[] {
    this.state.fill(0);
    const downs = Array.from({ length: this.nodes }, (_, at) => this.calls.down(at, {}));
    this.state.set(downs, LOCALS);
    const moves = downs.map((down) => this.moves.of(down, this.calls.startOf(down)).whole);
    for (const [at, move] of moves.entries()) this.#apply(at, move);
    const sights = moves.map(({ sight }) => this.moves.sights[sight]!);
    const all = {
      nodes: sights.flatMap(({ nodes }) => nodes),
      wrong: Object.assign({}, ...sights.map(({ wrong }) => wrong).reverse()),
    };
    this.state[ADO] = this.#observed.at(0, this.moves.numberOfSight(all));
    return moves;
  }

  /** The inputs of one kind that a node can get now. */
  offers(at: number, kind: number): readonly number[] {
    const local = this.state[LOCALS + at]!;
    if (!this.moves.isUp(local)) return kind === RESTART ? this.#restartOf(local) : NONE;
    if (kind < 0) return kind === RECEIVE ? this.arrivals(at) : NONE;
    if (at > 0 && kind < this.#request && this.world.isSymmetric && !this.#hasTimerFired()) return NONE;
    return this.#offers[kind]![this.state[this.used + kind]!] ?? NONE;
  }

  /** The messages that can arrive at a node next. */
  arrivals(at: number): readonly number[] {
    return this.#network.arrivals(this.state[this.inboxes + at]!);
  }

  /**
   * The move of a node that gets an offered input; `undefined` if that is no step. An ignored message stays where it is,
   * except in a channel, which it would block.
   */
  moveFor(at: number, kind: number, input: number): Move | undefined {
    const { isIgnored, whole } = this.moves.of(this.state[LOCALS + at]!, input);
    return isIgnored && (kind !== RECEIVE || this.world.network !== "channels") ? undefined : whole;
  }

  /** The move of a node that crashes between two calls; `undefined` if that changes nothing. */
  crashFor(at: number): Move | undefined {
    const local = this.state[LOCALS + at]!;
    if (!this.moves.isUp(local)) return undefined;
    const move = this.moves.crash(local);
    return move.local === local && move.sends.length + move.answers.length === 0 ? undefined : move;
  }

  /** Consumes an offered input, and makes a move that begins with it. */
  give(at: number, kind: number, input: number, move: Move): void {
    const { state } = this;
    if (kind >= 0) state[this.used + kind]!++;
    if (kind === this.#request) state[REQUESTS] = this.#requested.at(state[REQUESTS]!, input);
    if (kind === RECEIVE && this.world.network !== "messages") this.lose(at, input);
    this.move(at, move);
  }

  move(at: number, move: Move): void {
    this.state[ADO] = this.#observed.at(this.state[ADO]!, move.sight);
    this.#apply(at, move);
  }

  /** Takes one of the {@link arrivals} out of the network. */
  lose(at: number, message: number): void {
    this.state[this.inboxes + at] = this.#network.without(this.state[this.inboxes + at]!, message);
  }

  /** Copies one of the {@link arrivals}. */
  duplicate(at: number, message: number): void {
    this.state[this.inboxes + at] = this.#network.withCopy(this.state[this.inboxes + at]!, message);
  }

  /** The earlier requests, as messages to a node. */
  resends(to: number): number[] {
    const requests = this.world.types.requests.decode(this.state[REQUESTS]!);
    return requests.map(({ request }, i) =>
      numberIn(this.calls.nodes.inputs, { kind: "request", id: i + 1, request, to }),
    );
  }

  send(to: number, message: number): void {
    const { state, inboxes } = this;
    if (!this.#isDropped(state[LOCALS + to]!, message))
      state[inboxes + to] = this.#network.with(state[inboxes + to]!, message);
  }

  #apply(at: number, move: Move): void {
    const { state, inboxes } = this;
    const { local, sends } = move;
    state[LOCALS + at] = local;
    if (this.#drops && state[inboxes + at] !== 0)
      state[inboxes + at] = this.#pruned.at(state[inboxes + at]!, local);
    for (let i = 0; i < sends.length; i++) this.send(sends[i]!.to, sends[i]!.message);
    if (move.answers.length > 0) this.#answer(at, move);
  }

  #answer(at: number, move: Move): void {
    const before = this.state[REQUESTS]!;
    const known = this.#answered.get(move)?.get(before);
    if (known !== undefined) {
      this.state[REQUESTS] = known;
      return;
    }
    const { ado, requests: type } = this.world.types;
    let requests = type.decode(before);
    for (const { id, result } of move.answers) {
      const answered = withAnswer(requests, id, result);
      if (answered === undefined) {
        const observed = ado.decode(this.state[ADO]!);
        const wrong = {
          ...observed.wrong,
          "no-trap": `${showOwner(at)} answers request ${id}, which no client has made`,
        };
        this.state[ADO] = numberIn(ado, { ...observed, wrong });
        return;
      }
      requests = answered;
    }
    this.state[REQUESTS] = numberIn(type, requests);
    this.#answered.set(move, (this.#answered.get(move) ?? new Map()).set(before, this.state[REQUESTS]));
  }

  #isDropped(local: number, message: number): boolean {
    return this.#drops && this.#dropped.at(local, message) === 1;
  }

  #restartOf(local: number): readonly number[] {
    return this.calls.nodes.locals.decode(local)._host.failure === undefined
      ? [this.calls.startOf(local)]
      : NONE;
  }

  #hasTimerFired(): boolean {
    for (let timer = 0; timer < this.#request; timer++) if (this.state[this.used + timer] !== 0) return true;
    return false;
  }
}
