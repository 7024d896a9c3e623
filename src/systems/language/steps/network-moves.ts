/**
 * The steps of clients when each object is a cluster that runs a protocol. A pull starts an election, and ends when the client
 * wins it or gives up. An invocation is local to the leader. A push sends the methods, and ends when the leader learns that
 * some are committed, or gives up. While a client waits, the other clients and the nodes take steps.
 */

import type { Cluster, Leadership } from "../../../modelling/model/implementation.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import type { CompiledAdoObject } from "../compile/flow.ts";
import { printFieldValues } from "../compile/print-state.ts";
import { type OperationRequest, runRequestedMethod } from "../compile/run-procedure.ts";
import { failValue, type Value } from "../compile/values.ts";
import { ProgramError } from "../syntax/errors.ts";
import { answerEventName, boundExhaustedEventName, methodLimitEventName } from "./account.ts";
import { operationAnswerText, type StepOrFaultKind } from "./answers.ts";
import {
  buildClientStepOutcome,
  type CallBeginOrEndEvent,
  type ClientStepOutcome,
  historyEventOfStep,
  operationFreeStepOutcome,
  stepRequestText,
} from "./attempts.ts";
import type { LinearizabilityObserver, StateReadByClaim } from "./call-observer.ts";
import { type ClientState, type NextClientAction, runtimeErrorText, type TheoremClient } from "./client.ts";
import { leadershipCacheKey, releaseLeadership, unappendedMethods } from "./leadership.ts";
import {
  addLedgerCall,
  type InvocationLedger,
  leaderTenureOf,
  replayLog,
  withLeaderTenure,
} from "./ledger.ts";
import { ObjectPairCache } from "./memo.ts";

/** An object of the program, and its cluster. */
export interface ClusterBackedObject extends CompiledAdoObject {
  readonly cluster: Cluster<unknown>;
}

/** The draft that actions and properties receive. Clusters are mutated in place; the other parts are replaced as a whole. */
export interface NetworkStateDraft extends StateReadByClaim {
  readonly objects: { readonly [name: string]: unknown };
  readonly ledgers: { [name: string]: InvocationLedger };
}

/** The kind of a step. `answer` ends a push successfully. */
export type NetworkStepKind = "call" | "pull" | "pullFails" | "invoke" | "push" | "answer" | "pushFails";

/** A step of a client, with its effects on the client and on the object that it operates on. */
export interface NetworkClientStep {
  readonly text: () => string;
  readonly client: number;
  readonly attempt: ClientStepOutcome;
  readonly object?: {
    readonly index: number;
    readonly ledger?: InvocationLedger;
    /** The effect on the cluster. */
    readonly does?:
      | { readonly kind: "starts"; readonly round: number }
      | { readonly kind: "loses" }
      | { readonly kind: "appends"; readonly count: number };
  };
}

type Operation = NextClientAction & { readonly kind: "operation" };
type Change = NonNullable<NetworkClientStep["object"]>;

/** A client's next operation, with the parts of the state that decide its outcomes. */
interface Situation {
  readonly i: number;
  readonly intent: Operation;
  readonly site: ClusterBackedObject;
  readonly index: number;
  readonly ledger: InvocationLedger;
  readonly lead: Leadership | undefined;
  /** For a pull, the rounds that the client may start, or `"candidate"` while it waits for an election. */
  readonly rounds: readonly number[] | "candidate";
  /** The name of the bound that is used up, if the client can start no round. */
  readonly lacks: string | undefined;
}

/** The outcomes of an operation, by kind. */
type Outcomes = { readonly [K in NetworkStepKind]?: readonly NetworkClientStep[] };

/** The kinds of steps that each operation consists of. */
const kindsOf: { readonly [K in OperationRequest["kind"]]: readonly NetworkStepKind[] } = {
  pull: ["pull", "pullFails"],
  invoke: ["invoke"],
  push: ["push", "answer", "pushFails"],
};

/** Computes the steps of the clients. It caches them by situation, so successors share their equal parts. */
export class NetworkStepGenerator {
  readonly #theorem: CompiledTheorem;
  readonly #clients: readonly TheoremClient[];
  /** The clients' field names in a state. */
  readonly #names: readonly string[];
  readonly #sites: readonly ClusterBackedObject[];
  readonly #observer: LinearizabilityObserver | undefined;
  readonly #intents: readonly Map<ClientState, readonly NextClientAction[]>[];
  readonly #outcomes = new ObjectPairCache<Outcomes>();
  readonly #won = new ObjectPairCache<{
    readonly ledger: InvocationLedger;
    readonly made: ClientStepOutcome;
  }>();
  readonly #released = new ObjectPairCache<InvocationLedger>();
  readonly #crashed = new ObjectPairCache<ClientState>();
  #toldOfWin: readonly string[] = [];

  constructor(
    theorem: CompiledTheorem,
    parts: {
      clients: readonly TheoremClient[];
      sites: readonly ClusterBackedObject[];
      observer: LinearizabilityObserver | undefined;
    },
  ) {
    this.#theorem = theorem;
    this.#clients = parts.clients;
    this.#names = parts.clients.map(({ me }) => `c${me}`);
    this.#sites = parts.sites;
    this.#observer = parts.observer;
    this.#intents = parts.clients.map(() => new Map());
  }

  /** The events that the latest won election counted, such as the end of a call. */
  get toldOfWin(): readonly string[] {
    return this.#toldOfWin;
  }

  /** The steps of the given kinds, ordered by kind and then by client. */
  of(kinds: readonly NetworkStepKind[], s: NetworkStateDraft): readonly NetworkClientStep[] {
    const moves: NetworkClientStep[] = [];
    for (const kind of kinds) {
      for (let i = 0; i < this.#clients.length; i++) {
        for (const intent of this.#intentsOf(i, s)) {
          if (intent.kind !== "operation") {
            if (kind === "call") moves.push(this.#call(i, intent));
          } else if (kindsOf[intent.request.kind].includes(kind)) {
            const made = this.#outcomesOf(this.#situation(s, i, intent))[kind];
            if (made !== undefined) moves.push(...made);
          }
        }
      }
    }
    return moves;
  }

  take(s: NetworkStateDraft, { client, attempt: made, object }: NetworkClientStep): void {
    if ("broken" in made) throw new ProgramError(made.broken);
    if (object !== undefined) {
      const { name, cluster } = this.#sites[object.index]!;
      const part = s.objects[name];
      if (object.ledger !== undefined) s.ledgers[name] = object.ledger;
      if (object.does?.kind === "starts") cluster.startElection(part, client, object.does.round);
      if (object.does?.kind === "loses") cluster.loseElection(part, client);
      if (object.does?.kind === "appends") {
        for (let count = 0; count < object.does.count; count++) cluster.append(part, client);
      }
    }
    this.#settle(s, client, made.client, made.event);
  }

  /** Ends the pull of client `i` if `elect` lets it win. Returns `false` if not, or if `i` is a server or no candidate. */
  wins(s: NetworkStateDraft, index: number, i: number, elect: () => boolean | undefined | void): boolean {
    const { name, cluster, type } = this.#sites[index]!;
    if (i >= this.#clients.length || !cluster.isCandidate(s.objects[name], i)) return false;
    const [intent] = this.#intentsOf(i, s);
    if (intent?.kind !== "operation") return false;
    if (elect() === false) return false;
    const lead = cluster.leadership(s.objects[name], i);
    if (lead === undefined) throw new Error(`${name}: the winner of an election does not lead`);
    const before = s.ledgers[name]!;
    const { ledger, made } = this.#won.getOrMake(intent, before, leadershipCacheKey(lead), () => {
      const { me } = this.#clients[i]!;
      const after = withLeaderTenure(before, me, { round: lead.round, invoked: 0, told: 0 });
      const { state } = this.#replay({ type }, after, lead.log);
      const how = `OK (${printFieldValues(type.fields, state)})`;
      return { ledger: after, made: this.#answered({ i, intent }, "pull", state, how) };
    });
    s.ledgers[name] = ledger;
    if ("broken" in made) throw new ProgramError(made.broken);
    this.#toldOfWin = made.told;
    this.#settle(s, i, made.client, made.event);
    return true;
  }

  /** Crashes the client, and its nodes lose their volatile state. Returns `false` if it cannot crash. */
  crashes(s: NetworkStateDraft, i: number): boolean {
    const client = this.#clients[i]!;
    const state = s.clients[this.#names[i]!]!;
    if (!client.canCrash(state)) return false;
    s.clients[this.#names[i]!] = this.#crashed.getOrMake(client, state, "", () => client.crashed(state));
    if (this.#observer) s.seen = this.#observer.crashed(s.seen!, client.me);
    this.#leave(s, i);
    return true;
  }

  #settle(s: NetworkStateDraft, i: number, after: ClientState, event: CallBeginOrEndEvent | undefined): void {
    const client = this.#clients[i]!;
    s.clients[this.#names[i]!] = after;
    if (this.#observer && event !== undefined && this.#observer.sees(event)) {
      this.#observer.recordEvent(event);
      s.seen = this.#observer.after(s.seen!, event);
    }
    if (client.isOver(after)) this.#leave(s, i);
  }

  /** Crashes the nodes of a client that has finished or crashed. No claim can observe that, and it saves states. */
  #leave(s: NetworkStateDraft, i: number): void {
    for (const { name, cluster } of this.#sites) {
      s.ledgers[name] = this.#release(i, s.ledgers[name]!, cluster.leadership(s.objects[name], i));
      cluster.crash(s.objects[name], i);
    }
  }

  #intentsOf(i: number, s: NetworkStateDraft): readonly NextClientAction[] {
    const state = s.clients[this.#names[i]!]!;
    const known = this.#intents[i]!.get(state) ?? this.#clients[i]!.intents(state);
    this.#intents[i]!.set(state, known);
    return known;
  }

  #situation(s: NetworkStateDraft, i: number, intent: Operation): Situation {
    const index = intent.request.object;
    const site = this.#sites[index]!;
    const { name, cluster } = site;
    const part = s.objects[name];
    const pulls = intent.request.kind === "pull";
    const ledger = s.ledgers[name]!;
    const lead = cluster.leadership(part, i);
    const rounds = !pulls ? [] : cluster.isCandidate(part, i) ? "candidate" : cluster.rounds(part, i);
    const lacks = pulls && rounds.length === 0 ? cluster.lacks?.(part, i) : undefined;
    return { i, intent, site, index, ledger, lead, rounds, lacks };
  }

  #outcomesOf(situation: Situation): Outcomes {
    const { intent, ledger, lead, rounds, lacks } = situation;
    return this.#outcomes.getOrMake(intent, ledger, `${rounds} ${lacks} ${leadershipCacheKey(lead)}`, () => {
      const { request } = intent;
      switch (request.kind) {
        case "pull":
          return this.#pull(situation);
        case "invoke":
          return { invoke: [this.#invoke(situation, request)] };
        case "push":
          return this.#push(situation);
      }
    });
  }

  #release(i: number, ledger: InvocationLedger, lead: Leadership | undefined): InvocationLedger {
    const client = this.#clients[i]!;
    return this.#released.getOrMake(client, ledger, leadershipCacheKey(lead), () =>
      releaseLeadership(ledger, client.me, lead),
    );
  }

  #call(i: number, intent: NextClientAction & { kind: "call" | "broken" }): NetworkClientStep {
    const made = operationFreeStepOutcome(this.#clients[i]!, intent);
    return { text: made.text, client: i, attempt: made };
  }

  #pull(situation: Situation): Outcomes {
    const { i, index, ledger, lead, rounds, lacks } = situation;
    if (rounds === "candidate")
      return {
        pullFails: [
          this.#move(situation, "pullFails", failValue, "FAIL", { index, does: { kind: "loses" } }),
        ],
      };
    if (rounds.length === 0) {
      const told = lacks === undefined ? undefined : boundExhaustedEventName(lacks);
      return { pull: [this.#move(situation, "pull", failValue, "FAIL, no round is left", { index }, told)] };
    }
    const left = this.#release(i, ledger, lead);
    return {
      pull: rounds.map((round) =>
        this.#begins(situation, "pull", ` begins with round ${round}`, {
          index,
          ledger: left,
          does: { kind: "starts", round },
        }),
      ),
    };
  }

  #invoke(situation: Situation, request: OperationRequest & { kind: "invoke" }): NetworkClientStep {
    const { i, site, index, ledger, lead } = situation;
    const { me } = this.#clients[i]!;
    const tenure = leaderTenureOf(ledger, me);
    const most = Math.min(lead?.most ?? 0, this.#theorem.bounds.methods ?? Number.POSITIVE_INFINITY);
    const leads = lead !== undefined && tenure !== undefined;
    if (!leads || tenure.invoked >= most) {
      const told = leads
        ? methodLimitEventName(request.method)
        : answerEventName("invocation", request.method, failValue);
      return this.#move(situation, "invoke", failValue, "FAIL", { index }, told);
    }
    const { state } = this.#replay(site, ledger, [...lead.log, ...unappendedMethods(lead, tenure.invoked)]);
    const done = runRequestedMethod(site.type, state, me, request);
    if (done.kind === "fault") {
      const text = () => `${stepRequestText(this.#clients[i]!, situation.intent)} = ?`;
      return {
        text,
        client: i,
        attempt: { kind: "invoke", text, broken: runtimeErrorText(this.#theorem, done) },
      };
    }
    const invoked = tenure.invoked + 1;
    const noted = addLedgerCall(ledger, lead.nameOf(invoked), { me, request });
    const after = withLeaderTenure(noted, me, { ...tenure, invoked });
    const told = answerEventName("invocation", request.method, done.answer);
    const change = { index, ledger: after };
    return this.#move(situation, "invoke", done.answer, operationAnswerText(done.answer), change, told);
  }

  #push(situation: Situation): Outcomes {
    const { i, site, index, ledger, lead } = situation;
    const { me } = this.#clients[i]!;
    const tenure = leaderTenureOf(ledger, me);
    if (lead === undefined || tenure === undefined || tenure.invoked === tenure.told) {
      const how = "FAIL, there is nothing that it may commit";
      return { push: [this.#move(situation, "push", failValue, how, { index })] };
    }
    const count = tenure.invoked - lead.appended;
    if (count > 0)
      return {
        push: [this.#begins(situation, "push", " begins", { index, does: { kind: "appends", count } })],
      };
    const answers = Array.from({ length: Math.max(0, lead.committed - tenure.told) }, (_, more) => {
      const told = tenure.told + more + 1;
      const log = lead.log.slice(0, lead.log.length - lead.appended + told);
      const { answer } = this.#replay(site, ledger, log);
      const after = withLeaderTenure(ledger, me, { ...tenure, told });
      return this.#move(situation, "push", answer, operationAnswerText(answer), { index, ledger: after });
    });
    return {
      answer: answers,
      pushFails: [this.#move(situation, "pushFails", failValue, "FAIL", { index })],
    };
  }

  /** The step that starts an operation, and perhaps a call with it. The client then waits for the answer. */
  #begins({ i, intent }: Situation, kind: StepOrFaultKind, how: string, object: Change): NetworkClientStep {
    const { me } = this.#clients[i]!;
    const { began, from } = intent;
    const text = () => `${stepRequestText(this.#clients[i]!, intent)}${how}`;
    const event = { me, call: from.call, procedure: from.procedure };
    const made: ClientStepOutcome = {
      kind,
      text,
      client: from,
      told: [],
      ...(began !== undefined && { event: { ...event, began: began.arguments } }),
    };
    return { text, client: i, attempt: made, object };
  }

  #move(
    situation: Situation,
    kind: StepOrFaultKind,
    answer: Value,
    how: string,
    object: Change,
    told?: string,
  ): NetworkClientStep {
    const made = this.#answered(situation, kind, answer, how, told);
    return { text: made.text, client: situation.i, attempt: made, object };
  }

  /** The attempt in which the operation returns `answer`. */
  #answered(
    { i, intent }: Pick<Situation, "i" | "intent">,
    kind: StepOrFaultKind,
    answer: Value,
    how: string,
    told?: string,
  ): ClientStepOutcome {
    const client = this.#clients[i]!;
    const { began, from } = intent;
    const text = () => `${stepRequestText(client, intent)} = ${how}`;
    const progress = client.after(intent, answer);
    return buildClientStepOutcome(kind, text, progress, {
      event: historyEventOfStep(client, from, began, progress),
      told,
    });
  }

  #replay({ type }: Pick<ClusterBackedObject, "type">, ledger: InvocationLedger, log: readonly string[]) {
    const done = replayLog(type, ledger, log);
    if (done.kind === "fault") throw new ProgramError(runtimeErrorText(this.#theorem, done));
    return done;
  }
}
