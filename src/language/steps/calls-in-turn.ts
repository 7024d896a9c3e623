/** Counts the times that a theorem's calls take if they run one after another and nothing fails. */

import { answerEvent } from "./account.ts";
import { callText, type Intent } from "./client.ts";
import { pulledBy, type Rehearsal, type Scene, sceneKey } from "./rehearsal.ts";

/** Some calls, each of which began after the one before it had ended. */
export interface CallSequence {
  /** `c1's set("a", "x")` */
  readonly calls: readonly string[];
  /** How many of them succeeded. */
  readonly succeeded: number;
  /** For each object, the latest time that they took. */
  readonly times: readonly number[];
}

interface Reached extends CallSequence {
  readonly scene: Scene;
}

/** The time that a client's pull takes when `latest` is the latest so far. */
export type NextTime = (latest: number, client: number) => number;

/** The steps after which a call counts as waiting for another client. */
const MAX_CALL_STEPS = 300;
/** The steps of all calls together. They take about a third of a second. */
const MAX_STEPS = 50_000;

/** A sequence for each way in which calls can end up, and whether these are all. */
export function callSequences(
  rehearsal: Rehearsal,
  firsts: readonly Scene[],
  nextTime: NextTime,
): { readonly sequences: readonly CallSequence[]; readonly isComplete: boolean } {
  let steps = 0;
  const afterCall = (from: Reached, i: number, first: Intent): Reached | undefined => {
    const { procedure, arguments: given } = first.began!;
    const times = [...from.times];
    let { scene } = from;
    for (let intent = first, own = 0; own < MAX_CALL_STEPS; own++, steps++) {
      const step = rehearsal.step(scene, i, intent);
      if (step === undefined) return undefined;
      const pulled = pulledBy(intent);
      if (pulled !== undefined) times[pulled] = nextTime(times[pulled]!, i);
      scene = step.after;
      if (scene.clients[i]!.kind !== "calling") {
        const succeeded = from.succeeded + Number(step.told.includes(answerEvent("call", procedure, null)));
        return {
          scene,
          times,
          succeeded,
          calls: [...from.calls, `c${i + 1}'s ${callText(procedure, given)}`],
        };
      }
      intent = rehearsal.intentsOf(scene, i)[0]!;
    }
    return undefined;
  };
  const reached = new Map<string, Reached>();
  // Depth first, so that long sequences are among those found if the steps run out.
  const visit = (from: Reached): void => {
    const key = `${from.succeeded} ${from.times} ${sceneKey(from.scene)}`;
    if (reached.has(key)) return;
    reached.set(key, from);
    for (const i of from.scene.clients.keys())
      for (const intent of rehearsal.intentsOf(from.scene, i)) {
        const next = steps < MAX_STEPS ? afterCall(from, i, intent) : undefined;
        if (next !== undefined) visit(next);
      }
  };
  for (const scene of firsts) visit({ scene, calls: [], succeeded: 0, times: scene.objects.map(() => 0) });
  return { sequences: [...reached.values()], isComplete: steps < MAX_STEPS };
}
