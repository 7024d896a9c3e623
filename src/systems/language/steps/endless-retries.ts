/**
 * Finds out whether retries lead to ever new states, as those of `counter.add()+` do. It visits a few scenes for each combination
 * of places in the code, and from each lets the clients go round their loops until a scene repeats. Growth that it misses makes
 * a search endless, but no verdict wrong.
 */

import { Random } from "../../../base/random.ts";
import { isSameJsonValue } from "../../../modelling/schema/plain/same.ts";
import { type ControlFlowGraph, successorInstructions } from "../compile/control-flow-graph.ts";
import type { ClientState, NextClientAction } from "./client.ts";
import { type DryRunSimulator, type DryRunState, dryRunStateKey, pulledObjectIndex } from "./rehearsal.ts";

/** The most scenes that are visited with the clients at the same places in the code. */
const VISITS = 3;
/** The most scenes that are visited in all. */
const MAX_SCENES = 1000;
/** The most steps of one attempt, so that a client that never pulls again still ends its turn. */
const ATTEMPT_STEPS = 10;
/** Loops that repeat no scene in so many rounds count as endless. */
const ROUNDS = 60;

/** Which pushes answer FAIL although they commit. With `changes`, a client reads what it needs, and never hears of its writes. */
type Losses = "all" | "changes" | "none";
const LOSSES: readonly Losses[] = ["all", "changes", "none"];

/** How clients go round their loops. It depends on nothing but the scene, so a scene that repeats closes a cycle. */
interface Schedule {
  readonly clients: readonly number[];
  readonly losses: Losses;
  /** The attempts of a client in one turn. With two, it can learn of a rival and outbid it. */
  readonly attempts: number;
}

const schedulesOf = (clients: readonly number[]): Schedule[] => [
  ...LOSSES.map((losses) => ({ clients, losses, attempts: 1 })),
  ...(clients.length > 1 ? [{ clients, losses: "none", attempts: 2 } as const] : []),
];

/** Whether an invocation lies on a cycle of the code. Without one, no retry adds to an object. */
export function invokesInLoop({ instructions }: ControlFlowGraph): boolean {
  return instructions.some((instruction, start) => {
    if (instruction.kind !== "invoke") return false;
    const reachable = new Set(successorInstructions(instruction, start));
    for (const at of reachable)
      for (const next of successorInstructions(instructions[at]!, at)) reachable.add(next);
    return reachable.has(start);
  });
}

export function hasEndlessRetries(rehearsal: DryRunSimulator, firsts: readonly DryRunState[]): boolean {
  const random = new Random(0);
  const visited = new Visits();
  const tried = new Visits();
  const waiting = firsts.filter((scene) => visited.admits(scene, [...scene.clients.keys()]));
  for (let scenes = 0; scenes < MAX_SCENES && waiting.length > 0; scenes++) {
    // The latest scene leads deep into the calls, and a random one to other orders.
    const [scene] = waiting.splice(random.oneIn(2) ? -1 : random.below(waiting.length), 1) as [DryRunState];
    const all = [...scene.clients.keys()];
    const calling = all.filter((i) => scene.clients[i]!.kind === "calling");
    // A lost answer stands for any failure: the retry may adopt what the failed attempt has left.
    for (const clients of [...calling.map((i) => [i]), calling].filter((some) => tried.admits(scene, some)))
      if (schedulesOf(clients).some((schedule) => grows(rehearsal, scene, schedule))) return true;
    const successors = all.flatMap((i) =>
      rehearsal
        .intentsOf(scene, i)
        .flatMap((intent) =>
          (["all", "none"] as const).map((losses) => attempt(rehearsal, scene, { i, intent, losses })),
        ),
    );
    waiting.push(...successors.filter((next) => visited.admits(next, all)));
  }
  return false;
}

/** Admits the first few distinct scenes in which some clients are at the same places. */
class Visits {
  readonly #scenes = new Map<string, Set<string>>();

  admits(scene: DryRunState, clients: readonly number[]): boolean {
    const places = clients.map((i) => `${i} ${placeOf(scene.clients[i]!)}`).join();
    const keys = this.#scenes.get(places) ?? new Set();
    this.#scenes.set(places, keys);
    const { size } = keys;
    return size < VISITS && keys.add(dryRunStateKey(scene)).size > size;
  }
}

/** Whether these clients never repeat a scene while they stay in their calls. */
function grows(
  rehearsal: DryRunSimulator,
  from: DryRunState,
  { clients, losses, attempts }: Schedule,
): boolean {
  const seen = new Set<string>();
  for (let scene = from; seen.size < ROUNDS;) {
    const key = dryRunStateKey(scene);
    if (seen.has(key)) return false;
    seen.add(key);
    for (const i of clients)
      for (let made = 0; made < attempts && scene.clients[i]!.kind === "calling"; made++)
        scene = attempt(rehearsal, scene, { i, intent: rehearsal.intentsOf(scene, i)[0]!, losses });
  }
  return true;
}

/** The scene after the steps of client `i` up to its next pull, or to the end of its call. An error leaves the client where it is. */
function attempt(
  rehearsal: DryRunSimulator,
  from: DryRunState,
  { i, intent: first, losses }: { i: number; intent: NextClientAction; losses: Losses },
): DryRunState {
  let scene = from;
  for (let intent = first, steps = 0; steps < ATTEMPT_STEPS; steps++) {
    const answered = rehearsal.step(scene, i, intent)?.after ?? scene;
    const isLost = losses === "all" || (losses === "changes" && !hasSameObjects(scene, answered));
    scene = isLost ? (rehearsal.step(scene, i, intent, true)?.after ?? scene) : answered;
    if (scene.clients[i]!.kind !== "calling") break;
    intent = rehearsal.intentsOf(scene, i)[0]!;
    if (pulledObjectIndex(intent) !== undefined) break;
  }
  return scene;
}

const hasSameObjects = (a: DryRunState, b: DryRunState): boolean =>
  a.objects.every(({ committed }, i) => isSameJsonValue(committed, b.objects[i]!.committed));

const placeOf = (state: ClientState): string =>
  state.kind === "calling"
    ? `${state.call} ${state.procedure} ${state.at}`
    : state.kind === "idle"
      ? `${state.call}`
      : "";
