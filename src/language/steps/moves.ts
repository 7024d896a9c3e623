/** Computes and caches the transitions of a theorem's model. */

import type { Claim, Condensed } from "../../ado/condensed.ts";
import { SharedObjects } from "../../ado/shared-objects.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import { type Attempt, Attempts, type CallEvent, type Kind } from "./attempts.ts";
import type { Client, ClientState, Intent } from "./client.ts";
import { Memo } from "./memo.ts";
import { Observer, type Seen } from "./observer.ts";

/** A whole state. Equal parts are the same object as long as they come from the same place. */
export interface Cells {
  readonly objects: readonly Condensed[];
  readonly clients: readonly ClientState[];
  /** Present where a theorem compares with a specification. */
  readonly seen?: Seen;
}

/** A step: what it changes. All have all fields, and so one hidden class, for they are read as often as there are steps. */
export interface Move {
  readonly text: () => string;
  /** Why the program cannot go on, where it cannot. */
  readonly broken: string | undefined;
  readonly objects: readonly (readonly [index: number, after: Condensed])[];
  readonly client: readonly [index: number, after: ClientState];
  readonly seen: Seen | undefined;
  /** What there is to count of it. */
  readonly told: readonly string[];
}

/** What a client intends that stands at one place, and what may come of it, by what its object is. */
interface Plan {
  readonly intent: Intent;
  /** The object that the intent needs; −1 for none. */
  readonly object: number;
  readonly offers: Map<Condensed | undefined, Offer>;
}

/** What may come of one intent with one object; made kind by kind, when it is asked for. */
interface Offer {
  readonly i: number;
  readonly make: (kind: Kind) => readonly Option[];
  /** By the place of their sort in {@link PLACES}. */
  readonly options: (readonly Option[] | undefined)[];
}

/** A move as far as the client and its object are concerned. */
export interface Option {
  readonly move: Move;
  /** What becomes of the client's claims to other objects. */
  readonly released: readonly (readonly [index: number, claim: Claim])[];
  /** What the observer sees of it: the beginning or end of a call, or which client crashes. */
  readonly event: CallEvent | number | undefined;
}

/** Numbers: objects whose fields are asked for by many names are slow. */
const PLACES: { readonly [K in Kind]: number } = {
  call: 0,
  pull: 1,
  pullFails: 2,
  invoke: 3,
  push: 4,
  pushFails: 5,
  lost: 6,
  fails: 7,
};

/** Offers that are kept: some states later nobody asks for them any more. */
export const MOST_KEPT = 2 ** 17;

/** The steps of a theorem's system. Everything is computed once for equal parts of states. */
export class Moves {
  readonly clients: readonly Client[];
  readonly objects: SharedObjects;
  readonly #attempts: Attempts;
  readonly observer: Observer | undefined;
  readonly #plans: readonly Map<ClientState, readonly Plan[]>[];
  #crashed = new Memo<Option>();
  /** How many offers are kept. */
  #kept = 0;
  /** What the clients can do in the state that was looked at last: its steps are asked for sort by sort. */
  #offers: { readonly cells: Cells; readonly all: readonly Offer[] } | undefined;

  /** @param areCounted whether failures may happen that are counted, and with them late pulls */
  constructor(theorem: CompiledTheorem, clients: readonly Client[], areCounted = true) {
    const comesLate = theorem.skipsTimes && (theorem.bounds.fails === undefined || areCounted);
    this.objects = new SharedObjects(theorem.invokesAsOwner && !comesLate);
    this.#attempts = new Attempts(theorem, this.objects);
    this.clients = clients;
    this.observer =
      theorem.claim.kind === "implements" ? new Observer(theorem.claim.specification) : undefined;
    this.#plans = clients.map(() => new Map());
  }

  /** The steps of some sorts, one sort after another, each in the order of clients. */
  of(kinds: readonly Kind[], cells: Cells): readonly Move[] {
    const moves: Move[] = [];
    const offers = this.#offersIn(cells);
    for (const kind of kinds) {
      const place = PLACES[kind];
      for (const offer of offers) {
        offer.options[place] ??= offer.make(kind);
        for (const option of offer.options[place]) moves.push(this.#move(offer.i, option, cells));
      }
    }
    return moves;
  }

  /** What may come of an intent of client `i`, whose object, if it needs one, is `object`. */
  optionsOf(
    i: number,
    state: ClientState,
    intent: Intent,
    object: Condensed | undefined,
  ): (kind: Kind) => readonly Option[] {
    const attempts = this.#attempts.of(this.clients[i]!, intent, object);
    return (kind) => attempts(kind).map((attempt) => this.#option(i, state, attempt));
  }

  /** Clients stop for good. */
  crashes(cells: Cells): readonly Move[] {
    const moves: Move[] = [];
    for (const [i, state] of cells.clients.entries())
      if (this.clients[i]!.canCrash(state)) moves.push(this.#move(i, this.crashOf(i, state), cells));
    return moves;
  }

  /** Client `i` stops for good. */
  crashOf(i: number, state: ClientState): Option {
    const client = this.clients[i]!;
    return this.#crashed.of(client, state, "", () => ({
      move: {
        text: () => `c${client.me} crashes`,
        broken: undefined,
        objects: [],
        client: [i, client.crashed(state)],
        seen: undefined,
        told: [],
      },
      released: client.claims(state).map((_, index) => [index, "gone"]),
      event: this.observer && client.me,
    }));
  }

  /** What the observer makes of an {@link Option.event}. */
  seenAfter(seen: Seen, event: CallEvent | number): Seen {
    return typeof event === "number"
      ? this.observer!.crashed(seen, event)
      : this.observer!.after(seen, event);
  }

  #offersIn(cells: Cells) {
    if (this.#offers !== undefined && areSame(cells, this.#offers.cells)) return this.#offers.all;
    const all: Offer[] = [];
    for (const [i, state] of cells.clients.entries()) {
      for (const plan of this.#plansOf(i, state)) {
        const object = plan.object < 0 ? undefined : cells.objects[plan.object];
        all.push(this.#offerOf(i, state, plan, object));
      }
    }
    this.#offers = { cells, all };
    return all;
  }

  #plansOf(i: number, state: ClientState): readonly Plan[] {
    const known = this.#plans[i]!.get(state);
    if (known !== undefined) return known;
    const plans = this.clients[i]!.intents(state).map((intent) => ({
      intent,
      object: intent.kind === "operation" ? intent.request.object : -1,
      offers: new Map(),
    }));
    this.#plans[i]!.set(state, plans);
    return plans;
  }

  #offerOf(i: number, state: ClientState, plan: Plan, object: Condensed | undefined): Offer {
    const known = plan.offers.get(object);
    if (known !== undefined) return known;
    if (++this.#kept > MOST_KEPT) this.forget();
    const make = this.optionsOf(i, state, plan.intent, object);
    const offer: Offer = { i, make, options: Object.values(PLACES).map(() => undefined) };
    plan.offers.set(object, offer);
    return offer;
  }

  /** Gives up all that was kept to save time. */
  forget(): void {
    this.#kept = 0;
    this.objects.forget();
    this.observer?.forget();
    for (const plans of this.#plans) plans.clear();
    this.#crashed = new Memo();
  }

  #option(i: number, state: ClientState, attempt: Attempt): Option {
    if ("broken" in attempt) {
      const { text, broken } = attempt;
      const move = { text, broken, objects: [], client: [i, state], seen: undefined, told: [] } as const;
      return { released: [], event: undefined, move };
    }
    const client = this.clients[i]!;
    const [before, after] = [client.claims(state), client.claims(attempt.client)];
    const released: [number, Claim][] = [];
    for (let index = 0; index < after.length; index++)
      if (after[index] !== before[index] && index !== attempt.object?.index)
        released.push([index, after[index]!]);
    const { text, object, event, told } = attempt;
    const move: Move = {
      text,
      broken: undefined,
      objects: object === undefined ? [] : [[object.index, object.after]],
      client: [i, attempt.client],
      seen: undefined,
      told,
    };
    return { move, released, event: event && this.observer?.known(event) };
  }

  /** The move with what depends on the rest of the state. */
  #move(i: number, { move, released, event }: Option, { objects, seen }: Cells): Move {
    if (released.length === 0 && event === undefined) return move;
    const client = this.clients[i]!;
    const after = [...move.objects];
    for (const [index, claim] of released) {
      const object = this.#condense(objects[index]!, client, claim);
      if (object !== objects[index]) after.push([index, object]);
    }
    return {
      text: move.text,
      broken: undefined,
      objects: after,
      client: move.client,
      seen: seen === undefined || event === undefined ? undefined : this.seenAfter(seen, event),
      told: move.told,
    };
  }

  /** What becomes of an object where a client has another claim to it; the same object where that makes no difference. */
  #condense(object: Condensed, client: Client, claim: Claim): Condensed {
    const after = this.objects.condense(object, client.me, claim);
    return after === this.objects.same(object) ? object : after;
  }
}

/** Whether two states have the same objects for parts, but for what is seen. */
function areSame(one: Cells, other: Cells): boolean {
  return (
    one.objects.every((object, i) => object === other.objects[i]) &&
    one.clients.every((client, i) => client === other.clients[i])
  );
}
