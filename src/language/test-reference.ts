/**
 * Theorems decided the slow and obvious way: whole ADO-21 trees, whole histories, a step for everything. Nothing is
 * forgotten, folded or remembered from one state to the next; tests compare the models of theorems with it.
 */

import {
  type Ado21,
  EMPTY,
  invoke,
  methodsUpTo,
  nextOf,
  openTimes,
  parentOf,
  places,
  preempt,
  pull,
  push,
  pushable,
  rootOf,
  untriedTimes,
} from "../ado/ado-21.ts";
import type { Method } from "../ado/ado-r.ts";
import { linearize } from "../history/linearizability/linearize.ts";
import { HistoryRecorder } from "../history/operations/history-recorder.ts";
import type { Value as HistoryValue } from "../history/operations/value.ts";
import { type Request, runMethod } from "./compile/run-procedure.ts";
import { callOf, specificationOf } from "./compile/specification.ts";
import { fail, isFail, type Value } from "./compile/values.ts";
import { Client, type ClientState, type Intent } from "./theorem/client.ts";
import { type CompiledTheorem, evaluatePredicate } from "./theorem/compile-theorem.ts";

interface Whole {
  readonly objects: readonly { readonly first: readonly Value[]; readonly ado: Ado21 }[];
  readonly clients: readonly ClientState[];
  readonly crashes: number;
  readonly lost: number;
  readonly fails: number;
  readonly history: readonly Event[];
}

interface Event {
  readonly me: number;
  readonly procedure: string;
  readonly call: number;
  readonly given?: readonly Value[];
  readonly answer?: Value;
}

/** A step to the state of that number. */
interface Edge {
  readonly to: number;
  readonly lacksTimes: boolean;
}

/** What the theorem comes to; `undefined` if there are more states than `limit`. */
export function decideByForce(theorem: CompiledTheorem, limit: number): "holds" | "violated" | undefined {
  // A history and the calls in progress stay as they are where a client crashes that has made all its calls.
  const crashesLate = "predicate" in theorem.claim;
  const clients = theorem.workloads.map(
    (_, i) => new Client(theorem, { me: i + 1, beginsLate: false, keepsVariables: true, crashesLate }),
  );
  const starts = theorem.application.objects.reduce<Whole["objects"][]>(
    (all, { type }) =>
      all.flatMap((some) => type.initialStates.map((first) => [...some, { first, ado: EMPTY }])),
    [[]],
  );
  const states = starts.map((objects): Whole => {
    return {
      objects,
      clients: clients.map(({ first }) => first),
      crashes: 0,
      lost: 0,
      fails: 0,
      history: [],
    };
  });
  const numbers = new Map(states.map((state, i) => [JSON.stringify(state), i]));
  const graph: Edge[][] = [];
  for (let i = 0; i < states.length; i++) {
    if (states.length > limit) return undefined;
    graph.push(
      successors(theorem, clients, states[i]!).map(({ state, lacksTimes }) => {
        const text = JSON.stringify(state);
        if (!numbers.has(text)) numbers.set(text, states.push(state) - 1);
        return { to: numbers.get(text)!, lacksTimes };
      }),
    );
  }
  const answer = isTrue(theorem, clients, states, graph, limit);
  return answer === undefined ? undefined : answer ? "holds" : "violated";
}

function isTrue(
  theorem: CompiledTheorem,
  clients: readonly Client[],
  states: readonly Whole[],
  graph: readonly (readonly Edge[])[],
  limit: number,
): boolean | undefined {
  const { claim } = theorem;
  switch (claim.kind) {
    case "implements":
      return states.every(({ history }) => isLinearizable(theorem, history));
    case "returns":
      return canAllReturn(theorem, clients, states, graph, limit);
    case "every":
    case "some":
    case "unopposed":
      throw new TypeError("runs are judged elsewhere");
    default: {
      const holds = (state: Whole) => evaluatePredicate(claim.predicate, worldOf(theorem, state)) === true;
      if (claim.kind === "sometimes") return states.some(holds);
      return states.every((state) => holds(state) === (claim.kind === "always"));
    }
  }
}

function isLinearizable({ claim }: CompiledTheorem, history: readonly Event[]): boolean {
  if (claim.kind !== "implements") return true;
  const recorder = new HistoryRecorder();
  for (const { me, procedure, call, given, answer } of history) {
    if (given !== undefined)
      recorder.invoke({ client: `${me}`, ...callOf(claim.specification, procedure, given, { me, call }) });
    else if (isFail(answer!)) recorder.abandon(`${me}`);
    else recorder.complete(`${me}`, answer as unknown as HistoryValue);
  }
  return linearize(recorder.history(), specificationOf(claim.specification)).kind === "linearizable";
}

/** Times that a call may hope for beyond those of the theorem. No random program needs more. */
const MORE_TIMES = 2;

/** Whether every call can return from wherever it comes, be it by failures that may still happen or in times that the
 *  theorem does not give. `undefined` if that takes more than `limit` states to see. */
function canAllReturn(
  theorem: CompiledTheorem,
  clients: readonly Client[],
  states: readonly Whole[],
  graph: readonly (readonly Edge[])[],
  limit: number,
): boolean | undefined {
  for (const i of clients.keys()) {
    for (const state of stuckStates(theorem, i, states, graph)) {
      const answer = canReturnLater(theorem, clients, i, state, limit);
      if (answer !== true) return answer;
    }
  }
  return true;
}

/** A backward fixpoint over the whole graph: the states from which a call that client `i` has pending cannot return in the
 *  theorem's times. */
function stuckStates(
  { bounds }: CompiledTheorem,
  i: number,
  states: readonly Whole[],
  graph: readonly (readonly Edge[])[],
): Whole[] {
  const good = states.map(() => false);
  for (let isGrowing = true; isGrowing; ) {
    isGrowing = false;
    for (const [n, state] of states.entries()) {
      if (good[n] || !isPending(state, i)) continue;
      good[n] = graph[n]!.some(({ to, lacksTimes }) => {
        const after = states[to]!;
        if (lacksTimes || after.crashes > state.crashes) return false;
        return hasReturned(state, after, i) || good[to]!;
      });
      isGrowing ||= good[n]!;
    }
  }
  const hasTime = ({ objects }: Whole) =>
    objects.every(({ ado }) => (ado.owners.at(-1)?.[0] ?? 0) < bounds.times!);
  return states.filter((state, n) => isPending(state, i) && hasTime(state) && !good[n]!);
}

/** Whether the call that client `i` has pending can return from the state where there are more times. */
function canReturnLater(
  theorem: CompiledTheorem,
  clients: readonly Client[],
  i: number,
  start: Whole,
  limit: number,
): boolean | undefined {
  const times = theorem.bounds.times! + MORE_TIMES;
  const longer = { ...theorem, bounds: { ...theorem.bounds, times } };
  const seen = new Set([JSON.stringify(start)]);
  const waiting = [start];
  for (let state = waiting.pop(); state !== undefined; state = waiting.pop()) {
    for (const { state: after, lacksTimes } of successors(longer, clients, state)) {
      if (lacksTimes || after.crashes > state.crashes) continue;
      if (hasReturned(start, after, i)) return true;
      const text = JSON.stringify(after);
      if (seen.has(text)) continue;
      if (seen.size === limit) return undefined;
      seen.add(text);
      waiting.push(after);
    }
  }
  return false;
}

function isPending(state: Whole, i: number): boolean {
  return state.clients[i]!.kind === "calling";
}

/** Whether the call that client `i` had pending before is over after. */
function hasReturned(before: Whole, after: Whole, i: number): boolean {
  const callOf = (state: Whole) => (state.clients[i] as { call?: number }).call;
  return after.clients[i]!.kind === "idle" || callOf(after) !== callOf(before);
}

function worldOf(theorem: CompiledTheorem, state: Whole) {
  const count = theorem.application.variables.length;
  return {
    objects: state.objects.map(({ ado }, i) => stateAt(theorem, state, i, rootOf(ado))),
    clients: state.clients.map((client) => ({
      variables: client.kind === "calling" ? client.frame.slice(0, count) : client.variables,
      isCrashed: client.kind === "crashed",
      isIdle: client.kind === "idle",
    })),
  };
}

interface Successor {
  readonly state: Whole;
  /** Whether a pull finds no time left: the theorem's doing, and no failure that a call may hope for. */
  readonly lacksTimes: boolean;
}

function successors(theorem: CompiledTheorem, clients: readonly Client[], state: Whole): Successor[] {
  return clients.flatMap((client, i) => {
    const current = state.clients[i]!;
    const steps = client.intents(current).flatMap((intent) => stepsOf(theorem, client, intent, state));
    if (!client.canCrash(current) || state.crashes === theorem.bounds.crashes) return steps;
    const crashed = {
      ...state,
      clients: state.clients.with(i, client.crashed(current)),
      crashes: state.crashes + 1,
    };
    return [...steps, { state: crashed, lacksTimes: false }];
  });
}

function stepsOf(theorem: CompiledTheorem, client: Client, intent: Intent, state: Whole): Successor[] {
  const { me } = client;
  const isSeen = (procedure: string) =>
    theorem.claim.kind === "implements" && theorem.claim.specification.methods.has(procedure);
  const moved = (from: Whole, progress: ReturnType<Client["after"]>, event: Event): Successor => {
    if (progress.kind === "broken") throw new Error(progress.message);
    const clients = from.clients.with(me - 1, progress.state);
    if (progress.ended === undefined || !isSeen(event.procedure))
      return { state: { ...from, clients }, lacksTimes: false };
    const { procedure, call } = event;
    const history = [...from.history, { me, procedure, call, answer: progress.ended }];
    return { state: { ...from, clients, history }, lacksTimes: false };
  };
  if (intent.kind === "broken") throw new Error(intent.message);
  if (intent.kind === "call") {
    const { procedure, arguments: given } = intent.began;
    const event = { me, procedure, call: intent.call, given };
    const history = isSeen(procedure) ? [...state.history, event] : state.history;
    return [moved({ ...state, history }, intent.progress, event)];
  }
  return outcomes(theorem, me, intent.request, state).map(
    ({ ado, answer, isLost, isFailure, lacksTimes = false }) => {
      const { request, from } = intent;
      const objects = state.objects.with(request.object, { ...state.objects[request.object]!, ado });
      const lost = state.lost + (isLost ? 1 : 0);
      const fails = state.fails + (isFailure && theorem.bounds.fails !== undefined ? 1 : 0);
      const after = moved({ ...state, objects, lost, fails }, client.after(intent, answer), { me, ...from });
      return { ...after, lacksTimes };
    },
  );
}

interface Outcome {
  readonly ado: Ado21;
  readonly answer: Value;
  readonly isLost?: boolean;
  /** Whether it is one of the failures that a theorem may bound. */
  readonly isFailure?: boolean;
  readonly lacksTimes?: boolean;
}

function outcomes(theorem: CompiledTheorem, me: number, request: Request, state: Whole): Outcome[] {
  const { bounds } = theorem;
  const mayFail = state.fails < (bounds.fails ?? Infinity);
  const { ado } = state.objects[request.object]!;
  const same = { ado, answer: fail };
  switch (request.kind) {
    case "pull": {
      const next = (ado.owners.at(-1)?.[0] ?? 0) + 1;
      const won = openTimes(ado, bounds.times!).flatMap((time) =>
        places(ado).flatMap((at): Outcome[] => {
          const after = pull(ado, me, time, at);
          if (after === undefined) return [];
          const answer = stateAt(theorem, state, request.object, at);
          return [{ ado: after, answer, isFailure: time > next }];
        }),
      );
      if (won.length === 0) return [{ ...same, lacksTimes: true }];
      const lost = untriedTimes(ado, bounds.times!).map((time) => preempt(ado, time)!);
      const failed = [ado, ...lost].map((after) => ({ ado: after, answer: fail, isFailure: true }));
      return [...won, ...failed].filter(({ isFailure }) => !isFailure || mayFail);
    }
    case "invoke": {
      const method = { ...request, me } as unknown as Method;
      const after = invoke(ado, me, method);
      if (after === undefined) return [same];
      const before = stateAt(theorem, state, request.object, parentOf(nextOf(ado, me)!));
      return [{ ado: after, answer: run(theorem, request.object, before, method)[1] }];
    }
    case "push": {
      const won = pushable(ado, me).flatMap((at) => {
        const after = push(ado, me, at)!;
        const before = stateAt(theorem, state, request.object, parentOf(at));
        const [, answer] = run(theorem, request.object, before, methodsUpTo(ado, at).at(-1)!);
        const lost = { ado: after, answer: fail, isLost: true };
        return [{ ado: after, answer }, ...(state.lost < bounds.lost ? [lost] : [])];
      });
      if (won.length === 0) return [same];
      return mayFail ? [...won, { ...same, isFailure: true }] : won;
    }
  }
}

function stateAt(theorem: CompiledTheorem, { objects }: Whole, object: number, at: string): readonly Value[] {
  const { first, ado } = objects[object]!;
  return methodsUpTo(ado, at).reduce<readonly Value[]>(
    (state, method) => run(theorem, object, state, method)[0],
    first,
  );
}

function run(theorem: CompiledTheorem, object: number, state: readonly Value[], invocation: Method) {
  const {
    method,
    me,
    request,
    arguments: given,
  } = invocation as unknown as Request & { kind: "invoke"; me: number };
  const code = theorem.application.objects[object]!.type.methods.get(method)!;
  const done = runMethod(code, state, given, { me, ...(request !== undefined && { request }) });
  if (done.kind === "fault") throw new Error(done.message);
  return [done.state, done.answer] as const;
}
