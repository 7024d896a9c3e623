/** Enumerates the possible outcomes of a client's next operation. */

import type { Method } from "../../ado/ado-r.ts";
import { ANY_TIMES, type Condensed, countOf, ownerOf } from "../../ado/condensed.ts";
import type { CondenseResult, SharedObjects } from "../../ado/shared-objects.ts";
import { entry } from "../../base/entry.ts";
import type { CompiledCall, CompiledTheorem } from "../compile/compile-theorem.ts";
import type { CompiledObject } from "../compile/flow.ts";
import { printState } from "../compile/print-state.ts";
import { type Request, runRequest } from "../compile/run-procedure.ts";
import {
  fail,
  isAborted,
  isFail,
  nothingValue,
  printValue,
  sameValue,
  type Value,
} from "../compile/values.ts";
import { answerEvent, methodLimitEvent, ranOut } from "./account.ts";
import { briefValue } from "./brief-values.ts";
import {
  type Arrival,
  type Client,
  type ClientState,
  callText,
  type Intent,
  type Progress,
  runtimeErrorText,
} from "./client.ts";
import { deliveriesOf } from "./late-requests.ts";
import { changesOf } from "./readings.ts";

/** The kind of a step. Each kind belongs to an action or a fault of the model. */
export type Kind =
  | "call"
  | "pull"
  | "pullFails"
  | "invoke"
  | "push"
  | "pushFails"
  | "lost"
  | "fails"
  | "late"
  | "arrive";

/** One outcome of a client's next step. It covers only the client and the object that the client operates on. */
export type Attempt = {
  readonly kind: Kind;
  /** The step as a trace shows it, such as `c1: set("a", "x"): lk.pull() = FAIL`. */
  readonly text: () => string;
  readonly brief?: (() => BriefWords) | undefined;
} & (AttemptEffects | { readonly broken: string });

/** What the one line of a call says of a step: its answer, which may need no words, and how the client's procedure ends. */
interface BriefWords {
  readonly answer: readonly string[];
  readonly end?: string;
}

export interface AttemptEffects {
  readonly client: ClientState;
  /** The object after the step; absent for a call without an operation. */
  readonly object?: { readonly index: number; readonly after: Condensed } | undefined;
  /** The event for the history, if a call begins or ends. */
  readonly event?: CallEvent | undefined;
  /** The names of the events that the step counts (see `account.ts`). */
  readonly told: readonly string[];
}

/** The beginning of a call, its end, or both at once. */
export interface CallEvent {
  readonly me: number;
  /** The index of the call among the client's calls, from 0. */
  readonly call: number;
  readonly procedure: string;
  /** The arguments, if the call begins with this event. */
  readonly began?: readonly Value[];
  readonly ended?: Value;
}

/** One possible answer of an operation, or the error that it runs into. */
type Answer = {
  readonly kind: Kind;
  readonly how: () => string;
  /** What the line of its call says, if not `how`. */
  readonly brief?: () => readonly string[];
  readonly told?: string;
} & ({ readonly value: Value; readonly after: CondenseResult } | { readonly broken: string });

/** The client's progress after an answer, and the event for the history. */
interface Reaction {
  readonly progress: Progress;
  readonly event: CallEvent;
}

/** Computes the outcomes of clients' intents. For one intent, equal answers lead to the same client state object. */
export class Attempts {
  readonly #theorem: CompiledTheorem;
  readonly #objects: SharedObjects;
  readonly #reactions = new WeakMap<Intent, Map<Value, Reaction>>();

  constructor(theorem: CompiledTheorem, objects: SharedObjects) {
    this.#theorem = theorem;
    this.#objects = objects;
  }

  /**
   * Returns a function that gives an intent's outcomes of one kind, so that kinds which cannot happen cost nothing. `object`
   * is the object that the intent operates on, if any.
   */
  of(
    client: Client,
    intent: Intent | Arrival,
    object: Condensed | undefined,
  ): (kind: Kind) => readonly Attempt[] {
    if (intent.kind === "arrival")
      return (kind) => (kind === "arrive" ? this.#arrivals(client, intent, object!) : []);
    if (intent.kind !== "operation") {
      const call = callAttempt(client, intent);
      return (kind) => (kind === "call" ? [call] : []);
    }
    const answers = answersOf(this.#theorem, this.#objects, client, intent.request, object!);
    return (kind) => {
      if (kind === "late") return this.#lateAttempts(client, intent, object!);
      const attempts = answers(kind).map((answer) => this.#attemptFor(client, intent, object!, answer));
      return attempts.length > 1 ? distinct(attempts) : attempts;
    };
  }

  #attemptFor(
    client: Client,
    intent: Intent & { kind: "operation" },
    object: Condensed,
    answer: Answer,
  ): Attempt {
    const { kind, how, brief = () => [how()], told } = answer;
    const text = () => `${askedText(client, intent)} = ${how()}`;
    if ("broken" in answer) return { kind, text, broken: answer.broken };
    const { progress, event } = this.#reaction(client, intent, answer.value);
    if (progress.kind === "broken") return { kind, text, broken: progress.message };
    const index = intent.request.object;
    const after = answer.after(client.remainingUses(progress.state)[index]!);
    const changes = this.#changes(index, object, after);
    return attempt(kind, text, progress, { object: { index, after }, event, told, changes, brief });
  }

  /** The attempt that fails while its request is on its way, if the operation sends one. */
  #lateAttempts(client: Client, intent: Intent & { kind: "operation" }, object: Condensed): Attempt[] {
    const progress = client.sending(intent)?.progress;
    if (progress === undefined) return [];
    const text = () => `${askedText(client, intent)} = FAIL, but the request is on its way`;
    if (progress.kind === "broken") return [{ kind: "late", text, broken: progress.message }];
    const index = intent.request.object;
    const after = this.#objects.condense(object, client.me, client.remainingUses(progress.state)[index]!);
    const event = eventOf(client, intent.from, intent.began, progress);
    return [
      attempt("late", text, progress, {
        object: { index, after },
        event,
        brief: () => ["FAIL", "the request is still on its way"],
      }),
    ];
  }

  #arrivals(client: Client, arrival: Arrival, object: Condensed): readonly Attempt[] {
    const { request, state } = arrival;
    const deliveries = deliveriesOf(
      this.#theorem,
      this.#objects,
      { me: client.me, invocation: request },
      object,
    );
    const attempts = deliveries.map((delivery): Attempt => {
      const text = () => arrivalText(client, arrival);
      if (delivery.kind === "fault")
        return { kind: "arrive", text, broken: runtimeErrorText(this.#theorem, delivery) };
      const { after, answer, isCommitted } = delivery;
      return {
        kind: "arrive",
        text: isCommitted ? text : () => `${text()}, and is not committed`,
        brief: () => ({ answer: isCommitted ? [] : ["not committed yet"] }),
        client: state,
        object: { index: request.object, after },
        told: [
          answerEvent("invocation", request.method, answer),
          ...this.#changes(request.object, object, after),
        ],
      };
    });
    return distinct(attempts);
  }

  /** The events for the committed fields that changed. Only a claim with a predicate needs them. */
  #changes(index: number, before: Condensed, after: Condensed): readonly string[] {
    const { application, claim } = this.#theorem;
    if (before.committed === after.committed || !("predicate" in claim)) return [];
    const { name, type } = application.objects[index]!;
    const names = type.fields.map((field) => `${name}.${field}`);
    return changesOf(names, before.committed as readonly Value[], after.committed as readonly Value[]);
  }

  #reaction(client: Client, intent: Intent & { kind: "operation" }, answer: Value): Reaction {
    const known = entry(this.#reactions, intent, () => new Map<Value, Reaction>());
    return entry(known, answer, () => {
      const progress = client.after(intent, answer);
      return { progress, event: eventOf(client, intent.from, intent.began, progress) };
    });
  }
}

/** The attempt for a call that begins without an operation, or for an error before the next operation. */
export function callAttempt(client: Client, intent: Intent & { kind: "call" | "broken" }): Attempt {
  const { me } = client;
  const { began } = intent;
  const text = () =>
    `c${me}${began === undefined ? " goes on" : `: ${callText(began.procedure, began.arguments)}`}`;
  if (intent.kind === "broken") return { kind: "call", text, broken: intent.message };
  const { call, progress } = intent;
  const { procedure } = intent.began;
  return attempt("call", text, progress, {
    event: eventOf(client, { call, procedure }, intent.began, progress),
  });
}

/** The text of a step up to its answer, such as `c1: set("a", "x"): lk.pull()`. */
export function askedText(client: Client, { began, request }: Intent & { kind: "operation" }): string {
  const start = began === undefined ? "" : `${callText(began.procedure, began.arguments)}: `;
  return `c${client.me}: ${start}${client.operationText(request)}`;
}

/** The text of a step in which a late request arrives, such as `c1's lk.release() arrives late`. */
export function arrivalText(client: Client, { request }: Arrival): string {
  return `c${client.me}'s ${client.operationText(request)} arrives late`;
}

/** The history's event for a step that leads to `progress`. `began` is the call that begins with the step, if any. */
export function eventOf(
  { me }: Client,
  { call, procedure }: Pick<CallEvent, "call" | "procedure">,
  began: CompiledCall | undefined,
  progress: Progress,
): CallEvent {
  const ended = progress.kind === "moved" ? progress.ended : undefined;
  return {
    me,
    call,
    procedure,
    ...(began !== undefined && { began: began.arguments }),
    ...(ended !== undefined && { ended }),
  };
}

/** Builds the attempt that leads the client to `progress`. It keeps `event` only if a call begins or ends. */
export function attempt(
  kind: Kind,
  text: () => string,
  progress: Progress,
  {
    event,
    object,
    told,
    changes = [],
    brief,
  }: {
    brief?: () => readonly string[];
    event: CallEvent;
    object?: NonNullable<AttemptEffects["object"]>;
    told?: string | undefined;
    /** The events for the object's fields that changed. */
    changes?: readonly string[];
  },
): Attempt {
  if (progress.kind === "broken") return { kind, text, broken: progress.message };
  const { state, ended } = progress;
  const own = told === undefined ? [] : [told];
  if (ended !== undefined) own.push(answerEvent("call", event.procedure, ended));
  return {
    kind,
    text: ended === undefined ? text : () => `${text()}, ${endText(ended)}`,
    brief:
      brief && (() => ({ answer: brief(), ...(ended !== undefined && { end: endText(ended, briefValue) }) })),
    client: state,
    object,
    event: ended === undefined && event.began === undefined ? undefined : event,
    told: own.concat(changes, progress.changes),
  };
}

function endText(ended: Value, print = printValue): string {
  if (isFail(ended)) return isAborted(ended) ? "aborts" : "gives up";
  return Array.isArray(ended) && ended.length === 0 ? "returns" : `returns ${print(ended)}`;
}

/** Drops each attempt that has the same result as an earlier one. */
function distinct(attempts: readonly Attempt[]): readonly Attempt[] {
  return attempts.filter((one, i) => !attempts.some((other, j) => j < i && areSame(one, other)));
}

function areSame(one: Attempt, other: Attempt): boolean {
  if ("broken" in one || "broken" in other)
    return "broken" in one && "broken" in other && one.broken === other.broken;
  if (one.object?.after !== other.object?.after) return false;
  return (
    (one.client === other.client && one.event === other.event) ||
    JSON.stringify([one.client, one.event]) === JSON.stringify([other.client, other.event])
  );
}

/** Returns a function that gives an operation's possible answers of one kind. */
function answersOf(
  theorem: CompiledTheorem,
  objects: SharedObjects,
  { me }: Client,
  request: Request,
  object: Condensed,
): (kind: Kind) => readonly Answer[] {
  if (request.kind === "pull")
    return answersOfPull(theorem, objects, me, theorem.application.objects[request.object]!, object);
  const answers =
    request.kind === "invoke"
      ? [answerOfInvoke(theorem, objects, me, request, object)]
      : answersOfPush(theorem, objects, me, object);
  return (kind) => answers.filter((answer) => answer.kind === kind);
}

/**
 * A pull may fail even if it could succeed, and a failed pull may still preempt the owner. A successful pull may skip times.
 * That is as if another pull had failed at those times, so it counts as a failure.
 */
function answersOfPull(
  { bounds, skipsTimes, spendsTimes }: CompiledTheorem,
  objects: SharedObjects,
  me: number,
  { type }: CompiledObject,
  object: Condensed,
): (kind: Kind) => Answer[] {
  const failing = bounds.fails === undefined ? "pullFails" : "fails";
  const owner = ownerOf(object);
  const won = (kind: Kind, from: number, to: number): Answer[] =>
    objects.pulls(object, me, from, to).map(({ after, seen, at, skipped, owner: latest }) => {
      const how = () => {
        const notes = [
          printState(type.fields, seen as readonly Value[]),
          ...(at === "" ? [] : ["not all of it committed"]),
          ...(latest === me && owner > 0 && owner !== me ? [`pre-empts c${owner}`] : []),
          ...(latest === me ? [] : ["at a time that has passed"]),
          ...(skipped === 0 ? [] : [`skips ${skipped === 1 ? "a time" : `${skipped} times`}`]),
        ];
        return `OK (${notes.join("; ")})`;
      };
      return { kind, value: seen as readonly Value[], after, how };
    });
  const asItWas: CondenseResult = (use) => objects.condense(object, me, use);
  const skipping = (kind: Kind): Answer[] => (skipsTimes ? won(kind, 1, object.left) : []);
  const next = won("pull", 0, 1);
  if (next.length === 0) {
    const how = () => "FAIL, no time is left";
    return (kind) =>
      kind === "pull" ? [{ kind, value: fail, after: asItWas, how, told: ranOut("times") }] : [];
  }
  return (kind) => {
    if (kind === "pull") return failing === "fails" ? next : [...next, ...skipping(kind)];
    if (kind !== failing) return [];
    const losses = spendsTimes ? objects.preempted(object, me, skipsTimes ? object.left : 1) : [];
    return [
      ...(kind === "fails" ? skipping(kind) : []),
      { kind, value: fail, after: asItWas, how: () => "FAIL" },
      ...losses.map((after, i): Answer => {
        const how = () => {
          const spent = i === 0 ? "its time is spent" : `${i + 1} times are spent`;
          const loss = owner === 0 ? spent : `pre-empts c${owner}${i === 0 ? "" : `; ${spent}`}`;
          return `FAIL, but ${loss}`;
        };
        return { kind, value: fail, after, how };
      }),
    ];
  };
}

/** An invocation is local and sends no message. It fails only if the client has no valid position or has reached its limit. */
function answerOfInvoke(
  theorem: CompiledTheorem,
  objects: SharedObjects,
  me: number,
  request: Request & { kind: "invoke" },
  object: Condensed,
): Answer {
  const { methods } = theorem.bounds;
  const isOver = methods !== undefined && countOf(object, me) >= methods;
  const state = isOver ? undefined : objects.stateForNext(object, me);
  if (state === undefined) {
    const after: CondenseResult = (use) => objects.condense(object, me, use);
    const told = isOver ? methodLimitEvent(request.method) : answerEvent("invocation", request.method, fail);
    const how = () => (isOver || !objects.hasOwnersOnly ? "FAIL" : "too late to matter");
    return { kind: "invoke", value: fail, after, how, told };
  }
  const { type } = theorem.application.objects[request.object]!;
  const done = objects.effectOf(request, state, () =>
    runRequest(type, state as readonly Value[], me, request),
  );
  if (done.kind === "fault")
    return { kind: "invoke", broken: runtimeErrorText(theorem, done), how: () => "?" };
  const value = objects.valueOf(done.answer as Method) as Value;
  const after = objects.invokes(object, me, done.state as Method, value as Method, methods !== undefined);
  const told = answerEvent("invocation", request.method, value);
  return { kind: "invoke", value, after, how: () => answerText(value), brief: () => [], told };
}

/** A push may fail even if it could succeed. It may also commit and lose its answer, so that the client sees a failure. */
function answersOfPush(
  { bounds }: CompiledTheorem,
  objects: SharedObjects,
  me: number,
  object: Condensed,
): Answer[] {
  const asItWas: CondenseResult = (use) => objects.condense(object, me, use);
  const won = objects.pushes(object, me).flatMap(({ after, seen, count }): Answer[] => {
    const value = seen as Value;
    // With unbounded times the tree is flattened, so the number of methods that led to an adopted state is unknown.
    const what = count === 1 ? "" : `, with ${object.left === ANY_TIMES ? "others" : count - 1} before it`;
    const more = count === 1 ? [] : ["also commits an earlier call"];
    return [
      {
        kind: "push",
        value,
        after,
        how: () => `${answerText(value)}${what}`,
        brief: () => [...briefAnswer(value), ...more],
      },
      { kind: "lost", value: fail, after, how: () => `${LOST}${what}`, brief: () => [LOST, ...more] },
    ];
  });
  if (won.length === 0) {
    const how = () => "FAIL, there is nothing that it may commit";
    return [{ kind: "push", value: fail, after: asItWas, how }];
  }
  const kind = bounds.fails === undefined ? "pushFails" : "fails";
  return [...won, { kind, value: fail, after: asItWas, how: () => "FAIL" }];
}

const LOST = "FAIL, though it was committed";

const briefAnswer = (value: Value): string[] => (sameValue(value, nothingValue) ? [] : [briefValue(value)]);

export function answerText(value: Value): string {
  return Array.isArray(value) && value.length === 0 ? "OK" : printValue(value);
}
