/** Runs a theorem's clients along single runs, with times that never run out. No verdict rests on these runs. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Method } from "../../../specifications/ado/ado-r.ts";
import {
  type CondensedAdo,
  initialCondensedAdo,
  UNLIMITED_PULL_TIMES,
} from "../../../specifications/ado/condensed.ts";
import { type CompiledTheorem, withConsecutivePullTimes } from "../compile/compile-theorem.ts";
import { type ClientState, createTheoremClients, type NextClientAction } from "./client.ts";
import { ObjectPairCache } from "./memo.ts";
import { type ProgramStep, ProgramStepGenerator } from "./program-moves.ts";

/** The objects and clients at a point of a rehearsal. */
export interface DryRunState {
  readonly objects: readonly CondensedAdo[];
  readonly clients: readonly ClientState[];
}

export interface DryRunStep {
  readonly after: DryRunState;
  /** The names of the events that the step counts. */
  readonly told: readonly string[];
}

/** The object that an intent pulls, if it pulls. */
export const pulledObjectIndex = (intent: NextClientAction): number | undefined =>
  intent.kind === "operation" && intent.request.kind === "pull" ? intent.request.object : undefined;

/** A text that is equal for scenes with equal clients and committed states. */
export const dryRunStateKey = ({ objects, clients }: DryRunState): string =>
  JSON.stringify([objects.map(({ committed }) => committed), clients]);

export class DryRunSimulator {
  readonly #moves: ProgramStepGenerator;
  readonly #chosen = new ObjectPairCache<ProgramStep>();
  readonly #intents: readonly Map<ClientState | string, readonly NextClientAction[]>[];

  constructor(theorem: CompiledTheorem) {
    const clients = createTheoremClients(theorem);
    this.#moves = new ProgramStepGenerator(withConsecutivePullTimes(theorem), clients);
    this.#intents = clients.map(() => new Map());
  }

  /** The first scene in which the objects have these states. */
  sceneWith(states: readonly Method[]): DryRunState {
    return {
      objects: states.map((state) => initialCondensedAdo(state, UNLIMITED_PULL_TIMES)),
      clients: this.#moves.clients.map(({ first }) => first),
    };
  }

  /** What client `i` can do next: one intent within a call, one for each alternative between calls, and none after the last. */
  intentsOf({ clients }: DryRunState, i: number): readonly NextClientAction[] {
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
  step(scene: DryRunState, i: number, intent: NextClientAction, losesAnswer = false): DryRunStep | undefined {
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
