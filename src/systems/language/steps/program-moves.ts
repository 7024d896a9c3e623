/** Computes and caches the transitions of a theorem's model. */

import type { CondensedAdo, RemainingClientRights } from "../../../specifications/ado/condensed.ts";
import { InternedAdoOperations } from "../../../specifications/ado/shared-objects.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import type { StepOrFaultKind } from "./answers.ts";
import { type CallBeginOrEndEvent, ClientStepEvaluator, type ClientStepOutcome } from "./attempts.ts";
import { type CallObserverState, LinearizabilityObserver } from "./call-observer.ts";
import type { ClientState, LateRequestArrival, NextClientAction, TheoremClient } from "./client.ts";
import { ObjectPairCache } from "./memo.ts";

/** The parts of a state. Equal parts that come from the same table are the same object. */
export interface ProgramStateParts {
  readonly objects: readonly CondensedAdo[];
  readonly clients: readonly ClientState[];
  /** The observer's state, if the theorem compares the calls with a specification. */
  readonly seen?: CallObserverState;
}

/** The changes of one step. Every move has every field, so that V8 gives them one hidden class: each step reads one. */
export interface ProgramStep {
  readonly text: () => string;
  readonly brief: ClientStepOutcome["brief"];
  /** The error message, if the program has an error in this step. */
  readonly broken: string | undefined;
  readonly objects: readonly (readonly [index: number, after: CondensedAdo])[];
  readonly client: readonly [index: number, after: ClientState];
  readonly seen: CallObserverState | undefined;
  /** The beginning or end of a call that has changed `seen`. */
  readonly event: CallBeginOrEndEvent | undefined;
  /** The names of the events that the step counts. */
  readonly told: readonly string[];
}

/** One intent of a client in one state, with its cached outcomes for each value of the object. */
interface IntentOutcomes {
  readonly intent: NextClientAction | LateRequestArrival;
  /** The index of the object that the intent needs; −1 for none. */
  readonly object: number;
  readonly offers: Map<CondensedAdo | undefined, Offer>;
}

/** The outcomes of one intent on one value of its object. Those of each kind are computed on demand. */
interface Offer {
  readonly i: number;
  readonly make: (kind: StepOrFaultKind) => readonly ClientLocalStep[];
  /** Indexed by the number that {@link KIND_INDEX} gives the kind. */
  readonly options: (readonly ClientLocalStep[] | undefined)[];
}

/** The part of a move that depends only on the client and its object. */
export interface ClientLocalStep {
  readonly move: ProgramStep;
  /** The other objects for which the move changes the client's remaining use, each with the new use. */
  readonly released: readonly (readonly [index: number, use: RemainingClientRights])[];
  /** The event for the observer: the beginning or end of a call, or the number of a client that crashes. */
  readonly event: CallBeginOrEndEvent | number | undefined;
}

/** An array index for each kind, because V8 is slow to read properties whose names vary. */
const KIND_INDEX: { readonly [K in StepOrFaultKind]: number } = {
  call: 0,
  pull: 1,
  pullFails: 2,
  invoke: 3,
  push: 4,
  pushFails: 5,
  lost: 6,
  fails: 7,
  late: 8,
  arrive: 9,
};

/** The caches are emptied beyond this many offers. The search rarely needs old ones again. */
export const MAX_STEP_CACHE_ENTRIES = 2 ** 17;

/** Computes the steps of a theorem's system, and caches them by the parts of the state that they depend on. */
export class ProgramStepGenerator {
  readonly clients: readonly TheoremClient[];
  readonly objects: InternedAdoOperations;
  readonly #attempts: ClientStepEvaluator;
  readonly observer: LinearizabilityObserver | undefined;
  readonly #plans: readonly Map<ClientState, readonly IntentOutcomes[]>[];
  #crashed = new ObjectPairCache<ClientLocalStep>();
  /** The number of cached offers. */
  #kept = 0;
  /** The offers of the latest state, since each action asks for the steps of that state in turn. */
  #offers: { readonly parts: ProgramStateParts; readonly all: readonly Offer[] } | undefined;

  /** @param areCounted whether failures with a budget can happen; a pull that skips times is one of them */
  constructor(theorem: CompiledTheorem, clients: readonly TheoremClient[], areCounted = true) {
    const comesLate = theorem.skipsTimes && (theorem.bounds.fails === undefined || areCounted);
    this.objects = new InternedAdoOperations(theorem.invokesAsOwner && !comesLate);
    this.#attempts = new ClientStepEvaluator(theorem, this.objects);
    this.clients = clients;
    this.observer =
      theorem.claim.kind === "implements"
        ? new LinearizabilityObserver(theorem.claim.specification)
        : undefined;
    this.#plans = clients.map(() => new Map());
  }

  /** The steps of the given kinds, ordered by kind and then by client. */
  of(kinds: readonly StepOrFaultKind[], parts: ProgramStateParts): readonly ProgramStep[] {
    const moves: ProgramStep[] = [];
    const offers = this.#offersIn(parts);
    for (const kind of kinds) {
      const kindIndex = KIND_INDEX[kind];
      for (const offer of offers) {
        offer.options[kindIndex] ??= offer.make(kind);
        for (const option of offer.options[kindIndex]) moves.push(this.#move(offer.i, option, parts));
      }
    }
    return moves;
  }

  /** Returns a function that gives the options of one kind for an intent of client `i`. `object` is its object, if any. */
  optionsOf(
    i: number,
    state: ClientState,
    intent: NextClientAction | LateRequestArrival,
    object: CondensedAdo | undefined,
  ): (kind: StepOrFaultKind) => readonly ClientLocalStep[] {
    const attempts = this.#attempts.of(this.clients[i]!, intent, object);
    return (kind) => attempts(kind).map((attempt) => this.#option(i, state, attempt));
  }

  /** One step for each client that can crash. */
  crashes(parts: ProgramStateParts): readonly ProgramStep[] {
    const moves: ProgramStep[] = [];
    for (const [i, state] of parts.clients.entries())
      if (this.clients[i]!.canCrash(state)) moves.push(this.#move(i, this.crashOf(i, state), parts));
    return moves;
  }

  /** The crash of client `i`. */
  crashOf(i: number, state: ClientState): ClientLocalStep {
    const client = this.clients[i]!;
    return this.#crashed.getOrMake(client, state, "", () => ({
      move: {
        text: () => `c${client.me} crashes`,
        brief: undefined,
        broken: undefined,
        objects: [],
        client: [i, client.crashed(state)],
        seen: undefined,
        event: undefined,
        told: [],
      },
      released: client.remainingUses(state).map((_, index) => [index, "gone"]),
      event: this.observer && client.me,
    }));
  }

  /** The observer's state after an {@link ClientLocalStep.event}. */
  seenAfter(seen: CallObserverState, event: CallBeginOrEndEvent | number): CallObserverState {
    return typeof event === "number"
      ? this.observer!.crashed(seen, event)
      : this.observer!.after(seen, event);
  }

  #offersIn(parts: ProgramStateParts) {
    if (this.#offers !== undefined && areSame(parts, this.#offers.parts)) return this.#offers.all;
    const all: Offer[] = [];
    for (const [i, state] of parts.clients.entries()) {
      for (const plan of this.#plansOf(i, state)) {
        const object = plan.object < 0 ? undefined : parts.objects[plan.object];
        all.push(this.#offerOf(i, state, plan, object));
      }
    }
    this.#offers = { parts, all };
    return all;
  }

  #plansOf(i: number, state: ClientState): readonly IntentOutcomes[] {
    const known = this.#plans[i]!.get(state);
    if (known !== undefined) return known;
    const client = this.clients[i]!;
    const plans = [...client.intents(state), ...client.arrivals(state)].map((intent) => ({
      intent,
      object: "request" in intent ? intent.request.object : -1,
      offers: new Map(),
    }));
    this.#plans[i]!.set(state, plans);
    return plans;
  }

  #offerOf(i: number, state: ClientState, plan: IntentOutcomes, object: CondensedAdo | undefined): Offer {
    const known = plan.offers.get(object);
    if (known !== undefined) return known;
    if (++this.#kept > MAX_STEP_CACHE_ENTRIES) this.forget();
    const make = this.optionsOf(i, state, plan.intent, object);
    const offer: Offer = { i, make, options: Object.values(KIND_INDEX).map(() => undefined) };
    plan.offers.set(object, offer);
    return offer;
  }

  /** Empties all caches. */
  forget(): void {
    this.#kept = 0;
    this.objects.forget();
    this.observer?.forget();
    for (const plans of this.#plans) plans.clear();
    this.#crashed = new ObjectPairCache();
  }

  #option(i: number, state: ClientState, attempt: ClientStepOutcome): ClientLocalStep {
    if ("broken" in attempt) {
      const { text, broken } = attempt;
      const move = {
        text,
        brief: undefined,
        broken,
        objects: [],
        client: [i, state],
        seen: undefined,
        event: undefined,
        told: [],
      } as const;
      return { released: [], event: undefined, move };
    }
    const client = this.clients[i]!;
    const [before, after] = [client.remainingUses(state), client.remainingUses(attempt.client)];
    const released: [number, RemainingClientRights][] = [];
    for (let index = 0; index < after.length; index++)
      if (after[index] !== before[index] && index !== attempt.object?.index)
        released.push([index, after[index]!]);
    const { text, brief, object, event, told } = attempt;
    const move: ProgramStep = {
      text,
      brief,
      broken: undefined,
      objects: object === undefined ? [] : [[object.index, object.after]],
      client: [i, attempt.client],
      seen: undefined,
      event: undefined,
      told,
    };
    return { move, released, event: event && this.observer?.intern(event) };
  }

  /** Completes an option with its effects on the other objects and on the observer. */
  #move(
    i: number,
    { move, released, event }: ClientLocalStep,
    { objects, seen }: ProgramStateParts,
  ): ProgramStep {
    if (released.length === 0 && event === undefined) return move;
    const client = this.clients[i]!;
    const after = [...move.objects];
    for (const [index, use] of released) {
      const object = this.#condense(objects[index]!, client, use);
      if (object !== objects[index]) after.push([index, object]);
    }
    return {
      text: move.text,
      brief: move.brief,
      broken: undefined,
      objects: after,
      client: move.client,
      seen: seen === undefined || event === undefined ? undefined : this.seenAfter(seen, event),
      event: typeof event === "number" ? undefined : event,
      told: move.told,
    };
  }

  /** Condenses an object after the client's remaining use of it has changed. Returns `object` itself if that changes nothing. */
  #condense(object: CondensedAdo, client: TheoremClient, use: RemainingClientRights): CondensedAdo {
    const after = this.objects.condense(object, client.me, use);
    return after === this.objects.same(object) ? object : after;
  }
}

/** Whether the objects and clients of two states are identical. It ignores the observer. */
function areSame(one: ProgramStateParts, other: ProgramStateParts): boolean {
  return (
    one.objects.every((object, i) => object === other.objects[i]) &&
    one.clients.every((client, i) => client === other.clients[i])
  );
}
