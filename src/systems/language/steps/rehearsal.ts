/** Runs a theorem's clients along single runs, with times that never run out. No verdict rests on these runs. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Method } from "../../../specifications/ado/ado-r.ts";
import {
  type CondensedObject,
  initialCondensed,
  UNLIMITED_TIMES,
} from "../../../specifications/ado/condensed.ts";
import { type CompiledTheorem, withoutOpenTimes } from "../compile/compile-theorem.ts";
import { type ClientState, clientsOf, type Intent } from "./client.ts";
import { Memo } from "./memo.ts";
import { ProgramMoves, type ProgramStep } from "./program-moves.ts";

/** The objects and clients at a point of a rehearsal. */
export interface RehearsalState {
  readonly objects: readonly CondensedObject[];
  readonly clients: readonly ClientState[];
}

export interface RehearsedStep {
  readonly after: RehearsalState;
  /** The names of the events that the step counts. */
  readonly told: readonly string[];
}

/** The object that an intent pulls, if it pulls. */
export const pulledObject = (intent: Intent): number | undefined =>
  intent.kind === "operation" && intent.request.kind === "pull" ? intent.request.object : undefined;

/** A text that is equal for scenes with equal clients and committed states. */
export const rehearsalStateKey = ({ objects, clients }: RehearsalState): string =>
  JSON.stringify([objects.map(({ committed }) => committed), clients]);

export class Rehearsal {
  readonly #moves: ProgramMoves;
  readonly #chosen = new Memo<ProgramStep>();
  readonly #intents: readonly Map<ClientState | string, readonly Intent[]>[];

  constructor(theorem: CompiledTheorem) {
    const clients = clientsOf(theorem);
    this.#moves = new ProgramMoves(withoutOpenTimes(theorem), clients);
    this.#intents = clients.map(() => new Map());
  }

  /** The first scene in which the objects have these states. */
  sceneWith(states: readonly Method[]): RehearsalState {
    return {
      objects: states.map((state) => initialCondensed(state, UNLIMITED_TIMES)),
      clients: this.#moves.clients.map(({ first }) => first),
    };
  }

  /** What client `i` can do next: one intent within a call, one for each alternative between calls, and none after the last. */
  intentsOf({ clients }: RehearsalState, i: number): readonly Intent[] {
    const state = clients[i]!;
    // Equal states get the same intents, by which steps are cached.
    const intentsOfEqual = () =>
      getOrCreate(this.#intents[i]!, JSON.stringify(state), () => this.#moves.clients[i]!.intents(state));
    return getOrCreate(this.#intents[i]!, state, intentsOfEqual);
  }

  /**
   * Carries out an intent of client `i`; `undefined` if the program has an error there. A pull adopts the committed state, and a
   * push commits all that it can. With `losesAnswer`, it answers FAIL all the same.
   */
  step(scene: RehearsalState, i: number, intent: Intent, losesAnswer = false): RehearsedStep | undefined {
    const request = intent.kind === "operation" ? intent.request : undefined;
    const object = request && scene.objects[request.object];
    const move = this.#chosen.getOrMake(intent, object ?? intent, String(losesAnswer), () => {
      const options = this.#moves.optionsOf(i, scene.clients[i]!, intent, object);
      if (request?.kind !== "push") return options(request?.kind ?? "call")[0]!.move;
      return [...options("push"), ...(losesAnswer ? options("lost") : [])].at(-1)!.move;
    });
    if (move.broken !== undefined) return undefined;
    const [changed] = move.objects;
    const objects = changed ? scene.objects.with(...changed) : scene.objects;
    return { after: { objects, clients: scene.clients.with(...move.client) }, told: move.told };
  }
}
