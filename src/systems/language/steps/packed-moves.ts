/**
 * The steps of a theorem on packed states, where each object, each client and the observer is a number. `program-moves.ts` computes
 * once what a client can do with an object. After that, a step is a few look-ups in tables of numbers.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import type { PackedSuccessorGenerator } from "../../../modelling/model/packed-steps.ts";
import type { CondensedAdo, RemainingClientRights } from "../../../specifications/ado/condensed.ts";
import type { StepOrFaultKind } from "./answers.ts";
import type { CallBeginOrEndEvent } from "./attempts.ts";
import type { CallObserverState } from "./call-observer.ts";
import type { ClientState, LateRequestArrival, NextClientAction } from "./client.ts";
import { addLateRequests } from "./late-requests.ts";
import { PackedField } from "./packed-field.ts";
import { type ClientLocalStep, MAX_STEP_CACHE_ENTRIES, type ProgramStepGenerator } from "./program-moves.ts";

/** A function of one field, computed once for each of its values. */
class Table<R> {
  readonly field: PackedField<unknown>;
  readonly #compute: (value: never) => R;
  readonly #known = new Map<number, R>();

  constructor(field: PackedField<unknown>, compute: (value: never) => R) {
    this.field = field;
    this.#compute = compute;
  }

  at(words: Int32Array): R {
    return this.of(this.field.read(words));
  }

  of(number: number): R {
    return this.#known.get(number) ?? this.#fill(number);
  }

  #fill(number: number): R {
    const result = this.#compute(this.field.decode(number) as never);
    this.#known.set(number, result);
    return result;
  }
}

/** An {@link ClientLocalStep} whose values are encoded as numbers. */
interface PackedLocalMove {
  readonly transition: number;
  readonly broken: string | undefined;
  readonly clientAfter: number;
  /** The new number of the object that the step operates on, if any. */
  readonly objectAfter: number | undefined;
  /** The new numbers of the other fields that it changes. */
  readonly changes: readonly Table<number>[];
  readonly told: readonly string[];
}

interface Offer {
  /** The steps of one intent, for each value of the object that it needs. */
  readonly steps: Table<readonly PackedLocalMove[]>;
  /** Set if the client has late requests. The steps are then those of a client without any, and this corrects its next state. */
  readonly correct: ((clientAfter: number) => number) | undefined;
}

export class PackedStepGenerator implements PackedSuccessorGenerator {
  readonly #moves: ProgramStepGenerator;
  readonly #objects: readonly PackedField<CondensedAdo>[];
  readonly #clients: readonly PackedField<ClientState>[];
  readonly #seen: PackedField<CallObserverState> | undefined;
  /** The kinds of steps that can happen. */
  readonly #kinds: readonly { readonly kind: StepOrFaultKind; readonly transition: number }[];
  /** The index of the crash transition; −1 if there is none. */
  readonly #crash: number;
  /** For each transition that is a fault, its counter and its budget. */
  readonly #budgets: readonly ({ readonly spent: PackedField<number>; readonly most: number } | undefined)[];
  readonly #changes = new Map<string | CallBeginOrEndEvent | number, Table<number>>();
  /** The steps in which a request arrives, by its client and its JSON. */
  readonly #arrivals = new Map<string, Offer["steps"]>();
  readonly #told = new Map<string, readonly string[]>();
  /** For each client, its offers in each of its states. */
  #plans: readonly Table<readonly Offer[]>[];
  #kept = 0;

  /** @param kindsOf the kinds of steps of each action and fault, by its name */
  constructor(
    instance: Instance,
    moves: ProgramStepGenerator,
    objects: readonly string[],
    kindsOf: { readonly [name: string]: readonly StepOrFaultKind[] },
  ) {
    const { transitions } = instance;
    this.#moves = moves;
    this.#objects = objects.map((name) => new PackedField(instance, "objects", name));
    this.#clients = moves.clients.map(({ me }) => new PackedField(instance, "clients", `c${me}`));
    this.#seen = moves.observer && new PackedField(instance, "seen");
    this.#kinds = transitions.flatMap(({ name }, transition) =>
      (kindsOf[name] ?? []).map((kind) => ({ kind, transition })),
    );
    this.#crash = transitions.findIndex(({ name }) => name === "crash");
    this.#budgets = transitions.map(({ name, budget }) =>
      budget === undefined ? undefined : { spent: new PackedField(instance, "spent", name), most: budget },
    );
    this.#plans = this.#newPlans();
  }

  // The loops use indices, because most searches end before V8 has optimized iterators away.
  expand(
    before: Int32Array,
    after: Int32Array,
    take: Parameters<PackedSuccessorGenerator["expand"]>[2],
  ): void {
    if (this.#kept > MAX_STEP_CACHE_ENTRIES) this.#forget();
    for (let i = 0; i < this.#plans.length; i++) {
      const offers = this.#plans[i]!.at(before);
      for (let j = 0; j < offers.length; j++) {
        const { steps: table, correct } = offers[j]!;
        const steps = table.at(before);
        for (let k = 0; k < steps.length; k++) {
          const { transition, broken, clientAfter, objectAfter, changes, told } = steps[k]!;
          if (!this.#spend(transition, after)) continue;
          if (broken !== undefined) throw new Error(broken);
          this.#clients[i]!.write(after, correct === undefined ? clientAfter : correct(clientAfter));
          if (objectAfter !== undefined) table.field.write(after, objectAfter);
          for (let c = 0; c < changes.length; c++) changes[c]!.field.write(after, changes[c]!.at(before));
          take(transition, told);
        }
      }
    }
  }

  /** Counts a fault against its budget; `false` if that is used up. */
  #spend(transition: number, words: Int32Array): boolean {
    const budget = this.#budgets[transition];
    if (budget === undefined) return true;
    const spent = budget.spent.read(words);
    if (spent === budget.most) return false;
    budget.spent.write(words, spent + 1);
    return true;
  }

  #forget(): void {
    this.#kept = 0;
    this.#moves.forget();
    this.#changes.clear();
    this.#arrivals.clear();
    this.#plans = this.#newPlans();
  }

  #newPlans(): Table<readonly Offer[]>[] {
    return this.#clients.map(
      (field, i) => new Table(field, (state: ClientState) => this.#offersOf(i, state)),
    );
  }

  #offersOf(i: number, state: ClientState): Offer[] {
    if (state.late !== undefined) return this.#offersWithLateRequests(i, state);
    const client = this.#moves.clients[i]!;
    const tables = client.intents(state).map((intent) => this.#tableOf(i, state, intent));
    if (this.#crash >= 0 && client.canCrash(state))
      tables.push(
        new Table(this.#clients[i]!, () => [this.#step(this.#crash, this.#moves.crashOf(i, state))]),
      );
    return tables.map((steps) => ({ steps, correct: undefined }));
  }

  /** What a client can do does not depend on its late requests, and their arrivals do not depend on the client. So they share tables. */
  #offersWithLateRequests(i: number, state: ClientState): Offer[] {
    const field = this.#clients[i]!;
    const { late, ...position } = state;
    const carried = new Table(field, (after: ClientState) => field.encode(addLateRequests(after, late)));
    const own = this.#plans[i]!.of(field.encode(position));
    const arrivals = this.#moves.clients[i]!.arrivals(state).map((arrival): Offer => {
      const key = JSON.stringify([i, arrival.request]);
      const after = field.encode(arrival.state);
      return {
        steps: getOrCreate(this.#arrivals, key, () => this.#tableOf(i, state, arrival)),
        correct: () => after,
      };
    });
    return [
      ...own.map(({ steps }): Offer => ({ steps, correct: (after) => carried.of(after) })),
      ...arrivals,
    ];
  }

  #tableOf(i: number, state: ClientState, intent: NextClientAction | LateRequestArrival): Offer["steps"] {
    const steps = (object?: CondensedAdo): PackedLocalMove[] =>
      this.#stepsOf(this.#moves.optionsOf(i, state, intent, object));
    return "request" in intent
      ? new Table(this.#objects[intent.request.object]!, steps)
      : new Table(this.#clients[i]!, () => steps());
  }

  #stepsOf(options: (kind: StepOrFaultKind) => readonly ClientLocalStep[]): PackedLocalMove[] {
    this.#kept++;
    const steps: PackedLocalMove[] = [];
    for (const { kind, transition } of this.#kinds)
      for (const option of options(kind)) steps.push(this.#step(transition, option));
    return steps;
  }

  #step(transition: number, { move, released, event }: ClientLocalStep): PackedLocalMove {
    const { broken, client, objects, told } = move;
    const i = client[0];
    const object = objects[0];
    const changes = released.map(([index, use]) => this.#release(i, index, use));
    if (event !== undefined) changes.push(this.#observe(event));
    return {
      transition,
      broken,
      clientAfter: this.#clients[i]!.encode(client[1]),
      objectAfter: object && this.#objects[object[0]]!.encode(object[1]),
      changes,
      // The search counts events faster if equal names are the same string object.
      told: getOrCreate(this.#told, told.join(), () => told),
    };
  }

  #release(i: number, index: number, use: RemainingClientRights): Table<number> {
    const { objects, clients } = this.#moves;
    return this.#change(`${i} ${index} ${use}`, this.#objects[index]!, (object) =>
      objects.condense(object, clients[i]!.me, use),
    );
  }

  #observe(event: CallBeginOrEndEvent | number): Table<number> {
    return this.#change(event, this.#seen!, (seen) => this.#moves.seenAfter(seen, event));
  }

  #change<V>(
    key: string | CallBeginOrEndEvent | number,
    field: PackedField<V>,
    change: (value: V) => V,
  ): Table<number> {
    return getOrCreate(this.#changes, key, () => new Table(field, (value: V) => field.encode(change(value))));
  }
}
