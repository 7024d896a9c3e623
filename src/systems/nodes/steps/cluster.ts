/**
 * The steps of a system of black-box nodes, on a state of numbers. A step gives one input to one node, or is a fault. `node-moves.ts`
 * derives the node's *move* from a remembered call, and `Cluster` applies it to the inboxes, the requests and the observer.
 *
 * The steps exist in two forms, which must agree. An action of `cluster-actions.ts` loads a state into a `Cluster`, lets it `give` one input,
 * and reads the result. The search runs the faster code of `packed-steps.ts`, which calls the parts of `give` itself.
 */

import { roundOwnerText } from "../../../specifications/ado/ado-r.ts";
import { internValue, type NodeCallCache } from "../calls/node-calls.ts";
import { firstPendingInput } from "../calls/open-inputs.ts";
import type { AddressedInput } from "../calls/values.ts";
import type { Json } from "../hosts/host.ts";
import { actionInputKinds, type ClusterEnvironment, RECEIVE, RESTART } from "./cluster-rules.ts";
import { MemoTable } from "./memo-table.ts";
import { Network } from "./network.ts";
import { EMPTY_ANSWER_LIST_ID, type NodeMove, NodeMoveTable } from "./node-moves.ts";
import { EMPTY_OBSERVATION_ID, MemoizedObserver } from "./observer-table.ts";
import { PHASE_AFTER_STARTUP_SCRIPT, startupScriptPhase } from "./preparation.ts";
import { appendClientRequest, recordRequestAnswers } from "./requests.ts";

/** The slots of a state. Local states, inboxes, the used budgets and perhaps the schedule follow them. */
export const [ADO, REQUESTS, LOCALS] = [0, 1, 2];

/** An input that a node consumes, and the move that it makes. */
export interface ConsumedInput {
  readonly kind: number;
  readonly input: number;
  readonly move: NodeMove;
}

export const NETWORK_FAULTS = ["duplicate", "lose", "resend"] as const;
export type NetworkFault = (typeof NETWORK_FAULTS)[number];

const NONE: readonly number[] = [];

export class Cluster {
  /** The current state, which steps change. */
  readonly state: Int32Array;
  /** Its slots for the local states. */
  readonly locals: Int32Array;
  readonly nodes: number;
  /** Where the inboxes, the used budgets and the schedule begin in the state. */
  readonly inboxes: number;
  readonly used: number;
  readonly schedule: number;
  readonly calls: NodeCallCache;
  readonly moves: NodeMoveTable;
  readonly rules: ClusterEnvironment;
  /** How far the current state has got in the script of a prepared start; see {@link enter}. */
  phase = PHASE_AFTER_STARTUP_SCRIPT;
  readonly #network: Network;
  readonly #drops: boolean;
  readonly #isSymmetric: boolean;
  /** By budget and by how much of it is used, the inputs that can come next. */
  readonly #offers: readonly (readonly (readonly number[])[])[];
  /** The index of `request` among the budgets, which is also the number of timers. */
  readonly #request: number;
  /** The index of `sendFailed` among the budgets, if sends can fail. */
  readonly #sendFailed: number | undefined;
  readonly #observer: MemoizedObserver;
  readonly #requested: MemoTable;
  readonly #answered: MemoTable;
  readonly #dropped = new MemoTable((local, message) => Number(this.#isDropped(local, message)));
  readonly #pruned = new MemoTable((local, inbox) =>
    this.#network.filter(inbox, (message) => !this.#isDropped(local, message)),
  );

  /** @param drops whether steps drop the messages that their receivers ignore */
  constructor(calls: NodeCallCache, rules: ClusterEnvironment, drops: boolean) {
    const { count, inputs } = calls.nodes;
    const { budgets, types } = rules;
    this.calls = calls;
    this.nodes = count;
    this.inboxes = LOCALS + count;
    this.used = this.inboxes + count;
    this.schedule = this.used + budgets.length;
    this.state = new Int32Array(this.schedule + (types.schedule ? 1 : 0));
    this.locals = this.state.subarray(LOCALS, this.inboxes);
    this.#observer = new MemoizedObserver(types.ado, calls.nodes.locals, rules);
    this.moves = new NodeMoveTable(calls, this.#observer, rules);
    this.rules = rules;
    this.#network = new Network(rules.network, types.inbox);
    this.#drops = drops;
    this.#isSymmetric = rules.isSymmetric && calls.asymmetry === undefined;
    this.#request = budgets.filter(([name]) => name !== "request").length;
    this.#sendFailed = actionInputKinds(rules).find(
      ([name]) => rules.hasFailingSends && name === "sendFailed",
    )?.[1];
    const offered = (name: string, used: number): AddressedInput[] =>
      name === "request"
        ? rules.requests[used]!.map((request) => ({ kind: "request", id: used + 1, request }))
        : [{ kind: "timer", name }];
    this.#offers = budgets.map(([name, most]) =>
      Array.from({ length: most }, (_, used) =>
        offered(name, used).map((input) => internValue(inputs, input)),
      ),
    );
    this.#requested = new MemoTable((requests, input) => {
      const { request } = inputs.decode(input) as { readonly request: Json };
      return internValue(types.requests, appendClientRequest(types.requests.decode(requests), request));
    });
    this.#answered = new MemoTable((requests, answers) => {
      const [before, given] = [types.requests.decode(requests), this.moves.answers[answers]!];
      const after = internValue(types.requests, recordRequestAnswers(before, given));
      return given.every(({ id }) => before[id - 1] !== undefined) ? after : ~after;
    });
  }

  leads(at: number): boolean {
    return this.calls.nodes.locals.decode(this.locals[at]!).leads === true;
  }

  /** Makes the first state: every node starts with nothing stored, unless a crash could interrupt that. */
  start(): NodeMove[] {
    this.state.fill(0);
    const downs = Array.from({ length: this.nodes }, (_, at) => this.calls.down(at, {}));
    this.state.set(downs, LOCALS);
    const moves = this.moves.firstStarts(downs, this.rules.canCrash);
    const sight = this.#observer.together(moves.map(({ sight }) => sight));
    // The observer keeps only its objections to the latest step, so it is shown all the starts together, with the last node's.
    for (const [at, move] of moves.entries())
      this.give(at, {
        kind: RESTART,
        input: 0,
        move: { ...move, sight: at === this.nodes - 1 ? sight : EMPTY_OBSERVATION_ID },
      });
    const early = moves.findIndex(({ answers }) => answers !== EMPTY_ANSWER_LIST_ID);
    if (early >= 0) this.state[ADO] = this.withStrayAnswer(this.state[ADO]!, early);
    return moves;
  }

  /** Sets {@link phase} for a state that was just loaded. If it is `PHASE_AFTER_STARTUP_SCRIPT`, the caller must mark each successor as prepared. */
  enter(isPrepared: boolean): void {
    this.phase = PHASE_AFTER_STARTUP_SCRIPT;
    if (isPrepared) return;
    const kinds = actionInputKinds(this.rules).filter(([, kind]) => kind < 0);
    const isBusy = (at: number): boolean =>
      kinds.some(([, kind]) => this.offers(at, kind).some((input) => this.#changesState(at, kind, input)));
    this.phase = startupScriptPhase(
      this.rules.script,
      this.#usedInAll(),
      ![...this.locals.keys()].some(isBusy),
    );
    if (this.phase === PHASE_AFTER_STARTUP_SCRIPT) this.calls.notePrepared();
  }

  /** The inputs of one kind that a node can get now. */
  offers(at: number, kind: number): readonly number[] {
    const local = this.state[LOCALS + at]!;
    if (!this.moves.isUp(local)) return kind === RESTART ? this.#restartOf(local) : NONE;
    if (kind < RESTART) return this.#openInputs(local, [this.rules.queues.at(kind - RESTART)!]);
    if (kind < 0) return kind === RECEIVE ? this.arrivals(at) : NONE;
    if (!this.#isAllowed(at, kind) || !this.#isInputLeft()) return NONE;
    const offers = this.#offers[kind]![this.state[this.used + kind]!];
    if (offers === undefined) return NONE;
    return kind === this.#sendFailed ? this.#openInputs(local, [...this.locals.keys()]) : offers;
  }

  /** The messages that can arrive at a node next. */
  arrivals(at: number): readonly number[] {
    return this.#network.arrivals(this.state[this.inboxes + at]!);
  }

  /** The message at the head of the channel of `message`, or itself in a network without channels; `undefined` if there is none. */
  firstBefore(at: number, message: number): number | undefined {
    return this.#network.firstBefore(this.state[this.inboxes + at]!, message);
  }

  /** The move of a node that gets an offered input; `undefined` if the node ignores it and the step would make no difference. */
  moveFor(at: number, kind: number, input: number): NodeMove | undefined {
    const { isIgnored, whole } = this.moves.of(this.state[LOCALS + at]!, input);
    if (!isIgnored) return whole;
    const { isEveryMessageDue, isEveryRequestSeen, isEveryStepCounted, requests } = this.rules;
    // Even an ignored input uses up its budget, which matters if a property counts it or a script waits for it.
    if (kind >= 0 && (isEveryStepCounted || this.phase !== PHASE_AFTER_STARTUP_SCRIPT)) return whole;
    // An ignored request is still a step if a property can see it, or if a later request, which may differ, waits behind it.
    if (kind === this.#request)
      return isEveryMessageDue || isEveryRequestSeen || this.state[this.used + kind]! + 1 < requests.length
        ? whole
        : undefined;
    return kind === RECEIVE && isEveryMessageDue ? whole : undefined;
  }

  /** The moves of a node that crashes between two calls; none if it is not up, or the crash would make no difference. */
  crashesAt(at: number): readonly NodeMove[] {
    const local = this.state[LOCALS + at]!;
    if (!this.moves.isUp(local)) return [];
    const moves = this.moves.crashes(local);
    const move = moves[0]!;
    const isUnseen = move.local === local && move.sends.length === 0 && move.answers === EMPTY_ANSWER_LIST_ID;
    // A restart that hands out a job again gives it another place in the schedule, so the crash makes a difference.
    const movesJob = this.rules.deviations > 0 && move.parts.some((part) => part?.effects);
    return isUnseen && !movesJob && !this.rules.isEveryStepCounted ? moves.slice(1) : moves;
  }

  /** A key for memoizing {@link offers}: states with equal keys have the same timers and requests left to offer. */
  budgetsLeft(): number {
    const { state, used } = this;
    let left = 2 * (state[used + this.#request] ?? 0) + Number(this.#hasTimerFired());
    for (let timer = 0; timer < this.#request; timer++)
      left = 2 * left + Number(state[used + timer]! < this.#offers[timer]!.length);
    return (
      (this.rules.script.length - PHASE_AFTER_STARTUP_SCRIPT) * (this.#isInputLeft() ? left + 1 : 0) +
      this.phase -
      PHASE_AFTER_STARTUP_SCRIPT
    );
  }

  /** Lets a node consume an input and make its move.  @returns always true, unlike `Deviations.give`, which may refuse */
  give(at: number, given: ConsumedInput): boolean {
    const { state, inboxes } = this;
    const { kind, input, move } = given;
    if (kind >= 0) state[this.used + kind]!++;
    state[LOCALS + at] = move.local;
    state[inboxes + at] = this.inboxAfter(at, state[inboxes + at]!, given);
    for (const { to, message } of move.sends)
      if (to !== at) state[inboxes + to] = this.inboxWith(state[LOCALS + to]!, state[inboxes + to]!, message);
    state[ADO] = this.observed(move.sight);
    const requests = this.requestsAfter(kind, input, move.answers);
    if (requests < 0) state[ADO] = this.withStrayAnswer(state[ADO]!, at);
    state[REQUESTS] = requests < 0 ? ~requests : requests;
    return true;
  }

  /** A node's own inbox after its move: without the message that it got and those that it now drops, and with what it sent itself. */
  inboxAfter(at: number, inbox: number, { kind, input, move }: ConsumedInput): number {
    let left =
      kind === RECEIVE && this.rules.network !== "messages" ? this.#network.without(inbox, input) : inbox;
    if (this.#drops) left = this.#pruned.at(move.local, left);
    for (const { to, message } of move.sends) if (to === at) left = this.inboxWith(move.local, left, message);
    return left;
  }

  /** The inbox of a node in a local state, after a message is sent to it. */
  inboxWith(local: number, inbox: number, message: number): number {
    return this.#drops && this.#dropped.at(local, message) === 1 ? inbox : this.#network.with(inbox, message);
  }

  /** The number of the requests after an input and some answers; its complement (`~`) if an answer is to a request never made. */
  requestsAfter(kind: number, input: number, answers: number): number {
    const before = this.state[REQUESTS]!;
    const asked = kind === this.#request ? this.#requested.at(before, input) : before;
    return answers === EMPTY_ANSWER_LIST_ID ? asked : this.#answered.at(asked, answers);
  }

  withStrayAnswer(ado: number, at: number): number {
    return this.#observer.objecting(
      ado,
      "no-trap",
      `${roundOwnerText(at)} answers a request that no client has made`,
    );
  }

  /** The observer after the step that has led to the current local states. */
  observed(sight: number): number {
    return this.#observer.after(this.state[ADO]!, sight, this.locals);
  }

  /** A node's inbox after a fault has lost or copied one of its {@link arrivals}, or sent it one of the {@link resends}. */
  disturbed(fault: NetworkFault, at: number, message: number): number {
    const inbox = this.state[this.inboxes + at]!;
    if (fault === "resend") return this.inboxWith(this.state[LOCALS + at]!, inbox, message);
    return fault === "lose" ? this.#network.without(inbox, message) : this.#network.withCopy(inbox, message);
  }

  /** The messages to a node that a fault can take. */
  exposedTo(fault: NetworkFault, at: number): readonly number[] {
    return fault === "resend" ? this.resends(at) : this.arrivals(at);
  }

  disturb(fault: NetworkFault, at: number, message: number): boolean {
    this.state[this.inboxes + at] = this.disturbed(fault, at, message);
    return true;
  }

  /** The earlier requests, as messages to a node. */
  resends(to: number): number[] {
    const requests = this.rules.types.requests.decode(this.state[REQUESTS]!);
    return requests.map(({ request }, i) =>
      internValue(this.calls.nodes.inputs, { kind: "request", id: i + 1, request, to }),
    );
  }

  /** Whether an input changes the state. The network `messages` keeps what arrives, so the same answer to a copy is no change. */
  #changesState(at: number, kind: number, input: number): boolean {
    if (kind !== RECEIVE || this.rules.network !== "messages")
      return this.moveFor(at, kind, input) !== undefined;
    const { local, sends, answers } = this.moves.of(this.locals[at]!, input).whole;
    return (
      local !== this.locals[at] ||
      this.requestsAfter(kind, input, answers) !== this.state[REQUESTS] ||
      sends.some(
        ({ to, message }) =>
          !this.arrivals(to).includes(message) && !this.#ignores(this.locals[to]!, message),
      )
    );
  }

  #ignores(local: number, message: number): boolean {
    return this.moves.isUp(local) && this.moves.of(local, message).isIgnored;
  }

  #isDropped(local: number, message: number): boolean {
    return this.#drops && this.#ignores(local, message) && !this.calls.isKept(local, message);
  }

  /** The first open input of each line, which is a queue of jobs or the receiver of sends that can fail. */
  #openInputs(local: number, lines: readonly (string | number)[]): number[] {
    const { locals, inputs } = this.calls.nodes;
    const { open } = locals.decode(local)._host;
    return lines
      .flatMap((line) => firstPendingInput(open, line) ?? [])
      .map((input) => internValue(inputs, input));
  }

  #restartOf(local: number): readonly number[] {
    return this.calls.nodes.locals.decode(local)._host.failure === undefined
      ? [this.calls.startOf(local)]
      : NONE;
  }

  /** Whether the script and `symmetric` allow a node an input with a budget. */
  #isAllowed(at: number, kind: number): boolean {
    if (this.phase === PHASE_AFTER_STARTUP_SCRIPT)
      return at === 0 || kind >= this.#request || !this.#isSymmetric || this.#hasTimerFired();
    const [name, node] = this.rules.script[this.phase] ?? [];
    return node === at && name === this.rules.budgets[kind]![0];
  }

  #isInputLeft(): boolean {
    return this.rules.inputs === 0 || this.#usedInAll() < this.rules.inputs;
  }

  #usedInAll(): number {
    let sum = 0;
    for (let slot = this.used; slot < this.schedule; slot++) sum += this.state[slot]!;
    return sum;
  }

  #hasTimerFired(): boolean {
    for (let timer = 0; timer < this.#request; timer++) if (this.state[this.used + timer] !== 0) return true;
    return false;
  }
}
