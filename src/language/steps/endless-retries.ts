/**
 * Finds out whether retries lead to ever new states, as those of `counter.add()+` do. From the scenes of random runs, it lets
 * clients go round their loops until a scene repeats. Growth that it misses makes a search endless, but no verdict wrong.
 */

import { Random } from "../../explore/steps/random.ts";
import type { ClientState } from "./client.ts";
import { pulledBy, type Rehearsal, type Scene, sceneKey } from "./rehearsal.ts";

const RUNS = 40;
/** The longest run, in attempts. An attempt is a client's steps up to its next pull. */
const RUN_ATTEMPTS = 100;
/** The steps of a client that pulls no more, before another client has its turn. */
const ATTEMPT_STEPS = 20;
/** How often the loops are tried from one place in the code. */
const VISITS = 8;
/** Loops that repeat no scene in so many rounds count as endless. */
const ROUNDS = 60;

export function hasEndlessRetries(rehearsal: Rehearsal, firsts: readonly Scene[]): boolean {
  const random = new Random(0);

  /** The scene after an attempt of client `i`. An error of the program leaves the client where it is. */
  const attempt = (from: Scene, i: number, losesAnswers: boolean): Scene => {
    let scene = from;
    for (let steps = 0; steps < ATTEMPT_STEPS; steps++) {
      const intents = rehearsal.intentsOf(scene, i);
      if (intents.length === 0) break;
      const intent = random.pick(intents);
      if (steps > 0 && (intent.began !== undefined || pulledBy(intent) !== undefined)) break;
      scene = rehearsal.step(scene, i, intent, losesAnswers)?.after ?? scene;
    }
    return scene;
  };

  /** Whether these clients never repeat a scene while they stay in their current or next calls. */
  const grows = (from: Scene, clients: readonly number[], losesAnswers: boolean): boolean => {
    const seen = new Set<string>();
    let scene = from;
    while (seen.size < ROUNDS) {
      const key = sceneKey(scene);
      if (seen.has(key)) return false;
      seen.add(key);
      for (const i of clients)
        if (callOf(scene.clients[i]!) === callOf(from.clients[i]!)) scene = attempt(scene, i, losesAnswers);
    }
    return true;
  };

  const visits = new Map<string, number>();
  for (let run = 0; run < RUNS; run++) {
    let scene = random.pick(firsts);
    const all = [...scene.clients.keys()];
    for (let attempts = 0; attempts < RUN_ATTEMPTS; attempts++) {
      const active = all.filter((i) => rehearsal.intentsOf(scene, i).length > 0);
      if (active.length === 0) break;
      const i = random.pick(active);
      const next = attempt(scene, i, random.oneIn(8));
      const place = placeOf(next.clients[i]!);
      visits.set(place, (visits.get(place) ?? 0) + 1);
      // A lost answer stands for any failure: the retry may adopt what the failed attempt has left.
      const growsHere = (clients: readonly number[]): boolean =>
        grows(scene, clients, true) || grows(scene, clients, false);
      if (visits.get(place)! <= VISITS && (growsHere([i]) || growsHere(all))) return true;
      scene = next;
    }
  }
  return false;
}

const callOf = (state: ClientState): number | undefined =>
  state.kind === "crashed" ? undefined : state.call;

const placeOf = (state: ClientState): string =>
  state.kind === "calling" ? `${state.procedure} ${state.at}` : `${callOf(state)}`;
