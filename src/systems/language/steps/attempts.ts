/** Enumerates the possible outcomes of a client's next operation. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { CondensedAdo } from "../../../specifications/ado/condensed.ts";
import type { InternedAdoOperations } from "../../../specifications/ado/shared-objects.ts";
import type { CompiledCall, CompiledTheorem } from "../compile/compile-theorem.ts";
import { isAborted, isFail, printValue, type Value } from "../compile/values.ts";
import { answerEventName } from "./account.ts";
import {
  COMMITS_EARLIER_CALL_TEXT,
  type OperationAnswer,
  possibleOperationAnswers,
  type StepOrFaultKind,
} from "./answers.ts";
import { printValueBriefly } from "./brief-values.ts";
import {
  type ClientState,
  callText,
  type LateRequestArrival,
  type LocalComputationResult,
  type NextClientAction,
  runtimeErrorText,
  type TheoremClient,
} from "./client.ts";
import { lateRequestOutcomes } from "./late-requests.ts";
import { valueChangeEventNames } from "./readings.ts";

/** One outcome of a client's next step. It covers only the client and the object that the client operates on. */
export type ClientStepOutcome = {
  readonly kind: StepOrFaultKind;
  /** The step as a trace shows it, such as `c1: set("a", "x"): lk.pull() = FAIL`. */
  readonly text: () => string;
  readonly brief?: (() => BriefWords) | undefined;
} & (ClientStepEffects | { readonly broken: string });

/** What the one line of a call says of a step: its answer, which may need no words, and how the client's procedure ends. */
interface BriefWords {
  readonly answer: readonly string[];
  readonly end?: string;
}

export interface ClientStepEffects {
  readonly client: ClientState;
  /** The object after the step; absent for a call without an operation. */
  readonly object?: { readonly index: number; readonly after: CondensedAdo } | undefined;
  /** The event for the history, if a call begins or ends. */
  readonly event?: CallBeginOrEndEvent | undefined;
  /** The names of the events that the step counts (see `account.ts`). */
  readonly told: readonly string[];
}

/** The beginning of a call, its end, or both at once. */
export interface CallBeginOrEndEvent {
  readonly me: number;
  /** The index of the call among the client's calls, from 0. */
  readonly call: number;
  readonly procedure: string;
  /** The arguments, if the call begins with this event. */
  readonly began?: readonly Value[];
  readonly ended?: Value;
}

/** The client's progress after an answer, and the event for the history. */
interface Reaction {
  readonly progress: LocalComputationResult;
  readonly event: CallBeginOrEndEvent;
}

/** Computes the outcomes of clients' intents. For one intent, equal answers lead to the same client state object. */
export class ClientStepEvaluator {
  readonly #theorem: CompiledTheorem;
  readonly #objects: InternedAdoOperations;
  readonly #reactions = new WeakMap<NextClientAction, Map<Value, Reaction>>();

  constructor(theorem: CompiledTheorem, objects: InternedAdoOperations) {
    this.#theorem = theorem;
    this.#objects = objects;
  }

  /**
   * Returns a function that gives an intent's outcomes of one kind, so that kinds which cannot happen cost nothing. `object`
   * is the object that the intent operates on, if any.
   */
  of(
    client: TheoremClient,
    intent: NextClientAction | LateRequestArrival,
    object: CondensedAdo | undefined,
  ): (kind: StepOrFaultKind) => readonly ClientStepOutcome[] {
    if (intent.kind === "arrival")
      return (kind) => (kind === "arrive" ? this.#arrivals(client, intent, object!) : []);
    if (intent.kind !== "operation") {
      const call = operationFreeStepOutcome(client, intent);
      return (kind) => (kind === "call" ? [call] : []);
    }
    const answers = possibleOperationAnswers(this.#theorem, this.#objects, client, intent.request, object!);
    return (kind) => {
      if (kind === "late") return this.#lateAttempts(client, intent, object!);
      const attempts = answers(kind).map((answer) => this.#attemptFor(client, intent, object!, answer));
      return attempts.length > 1 ? distinct(attempts) : attempts;
    };
  }

  #attemptFor(
    client: TheoremClient,
    intent: NextClientAction & { kind: "operation" },
    object: CondensedAdo,
    answer: OperationAnswer,
  ): ClientStepOutcome {
    const { kind, how, brief = () => [how()], told } = answer;
    const text = () => `${stepRequestText(client, intent)} = ${how()}`;
    if ("broken" in answer) return { kind, text, broken: answer.broken };
    const { progress, event } = this.#reaction(client, intent, answer.value);
    if (progress.kind === "broken") return { kind, text, broken: progress.message };
    const index = intent.request.object;
    const after = answer.after(client.remainingUses(progress.state)[index]!);
    const changes = this.#changes(index, object, after);
    return buildClientStepOutcome(kind, text, progress, {
      object: { index, after },
      event,
      told,
      changes,
      brief,
    });
  }

  /** The attempt that fails while its request is on its way, if the operation sends one. */
  #lateAttempts(
    client: TheoremClient,
    intent: NextClientAction & { kind: "operation" },
    object: CondensedAdo,
  ): ClientStepOutcome[] {
    const progress = client.sending(intent)?.progress;
    if (progress === undefined) return [];
    const text = () => `${stepRequestText(client, intent)} = FAIL, but the request is on its way`;
    if (progress.kind === "broken") return [{ kind: "late", text, broken: progress.message }];
    const index = intent.request.object;
    const after = this.#objects.condense(object, client.me, client.remainingUses(progress.state)[index]!);
    const event = historyEventOfStep(client, intent.from, intent.began, progress);
    return [
      buildClientStepOutcome("late", text, progress, {
        object: { index, after },
        event,
        brief: () => ["FAIL", "the request is still on its way"],
      }),
    ];
  }

  #arrivals(
    client: TheoremClient,
    arrival: LateRequestArrival,
    object: CondensedAdo,
  ): readonly ClientStepOutcome[] {
    const { request, state } = arrival;
    const deliveries = lateRequestOutcomes(
      this.#theorem,
      this.#objects,
      { me: client.me, invocation: request },
      object,
    );
    const attempts = deliveries.map((delivery): ClientStepOutcome => {
      const text = () => lateRequestArrivalText(client, arrival);
      if (delivery.kind === "fault")
        return { kind: "arrive", text, broken: runtimeErrorText(this.#theorem, delivery) };
      const { after, answer, isCommitted, commitsOthers } = delivery;
      const others = commitsOthers ? [COMMITS_EARLIER_CALL_TEXT] : [];
      return {
        kind: "arrive",
        text: isCommitted ? text : () => `${text()}, and is not committed`,
        brief: () => ({ answer: isCommitted ? others : ["not committed yet"] }),
        client: state,
        object: { index: request.object, after },
        told: [
          answerEventName("invocation", request.method, answer),
          ...this.#changes(request.object, object, after),
        ],
      };
    });
    return distinct(attempts);
  }

  /** The events for the committed fields that changed. Only a claim with a predicate needs them. */
  #changes(index: number, before: CondensedAdo, after: CondensedAdo): readonly string[] {
    const { application, claim } = this.#theorem;
    if (before.committed === after.committed || !("predicate" in claim)) return [];
    const { name, type } = application.objects[index]!;
    const names = type.fields.map((field) => `${name}.${field}`);
    return valueChangeEventNames(
      names,
      before.committed as readonly Value[],
      after.committed as readonly Value[],
    );
  }

  #reaction(
    client: TheoremClient,
    intent: NextClientAction & { kind: "operation" },
    answer: Value,
  ): Reaction {
    const known = getOrCreate(this.#reactions, intent, () => new Map<Value, Reaction>());
    return getOrCreate(known, answer, () => {
      const progress = client.after(intent, answer);
      return { progress, event: historyEventOfStep(client, intent.from, intent.began, progress) };
    });
  }
}

/** The attempt for a call that begins without an operation, or for an error before the next operation. */
export function operationFreeStepOutcome(
  client: TheoremClient,
  intent: NextClientAction & { kind: "call" | "broken" },
): ClientStepOutcome {
  const { me } = client;
  const { began } = intent;
  const text = () =>
    `c${me}${began === undefined ? " goes on" : `: ${callText(began.procedure, began.arguments)}`}`;
  if (intent.kind === "broken") return { kind: "call", text, broken: intent.message };
  const { call, progress } = intent;
  const { procedure } = intent.began;
  return buildClientStepOutcome("call", text, progress, {
    event: historyEventOfStep(client, { call, procedure }, intent.began, progress),
  });
}

/** The text of a step up to its answer, such as `c1: set("a", "x"): lk.pull()`. */
export function stepRequestText(
  client: TheoremClient,
  { began, request }: NextClientAction & { kind: "operation" },
): string {
  const start = began === undefined ? "" : `${callText(began.procedure, began.arguments)}: `;
  return `c${client.me}: ${start}${client.operationText(request)}`;
}

/** The text of a step in which a late request arrives, such as `c1's lk.release() arrives late`. */
export function lateRequestArrivalText(client: TheoremClient, { request }: LateRequestArrival): string {
  return `c${client.me}'s ${client.operationText(request)} arrives late`;
}

/** The history's event for a step that leads to `progress`. `began` is the call that begins with the step, if any. */
export function historyEventOfStep(
  { me }: TheoremClient,
  { call, procedure }: Pick<CallBeginOrEndEvent, "call" | "procedure">,
  began: CompiledCall | undefined,
  progress: LocalComputationResult,
): CallBeginOrEndEvent {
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
export function buildClientStepOutcome(
  kind: StepOrFaultKind,
  text: () => string,
  progress: LocalComputationResult,
  {
    event,
    object,
    told,
    changes = [],
    brief,
  }: {
    brief?: () => readonly string[];
    event: CallBeginOrEndEvent;
    object?: NonNullable<ClientStepEffects["object"]>;
    told?: string | undefined;
    /** The events for the object's fields that changed. */
    changes?: readonly string[];
  },
): ClientStepOutcome {
  if (progress.kind === "broken") return { kind, text, broken: progress.message };
  const { state, ended } = progress;
  const own = told === undefined ? [] : [told];
  if (ended !== undefined) own.push(answerEventName("call", event.procedure, ended));
  return {
    kind,
    text: ended === undefined ? text : () => `${text()}, ${endText(ended)}`,
    brief:
      brief &&
      (() => ({ answer: brief(), ...(ended !== undefined && { end: endText(ended, printValueBriefly) }) })),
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
function distinct(attempts: readonly ClientStepOutcome[]): readonly ClientStepOutcome[] {
  return attempts.filter((one, i) => !attempts.some((other, j) => j < i && areSame(one, other)));
}

function areSame(one: ClientStepOutcome, other: ClientStepOutcome): boolean {
  if ("broken" in one || "broken" in other)
    return "broken" in one && "broken" in other && one.broken === other.broken;
  if (one.object?.after !== other.object?.after) return false;
  return (
    (one.client === other.client && one.event === other.event) ||
    JSON.stringify([one.client, one.event]) === JSON.stringify([other.client, other.event])
  );
}
