/** Counts the times that a theorem's calls take if they run one after another and nothing fails. */

import { answerEventName } from "./account.ts";
import { callText, type NextClientAction } from "./client.ts";
import { type DryRunSimulator, type DryRunState, dryRunStateKey, pulledObjectIndex } from "./rehearsal.ts";

/** Some calls, each of which began after the one before it had ended. */
export interface SerialCallRun {
  /** The calls as warnings show them, such as `c1's set("a", "x")`. */
  readonly calls: readonly string[];
  /** How many of them succeeded. */
  readonly succeeded: number;
  /** For each object, the latest time that they took. */
  readonly times: readonly number[];
}

interface Reached extends SerialCallRun {
  readonly scene: DryRunState;
  /** The latest call of each client. */
  readonly begun: readonly NextClientAction["began"][];
}

/** The time that a client's pull takes when `latest` is the latest so far. */
export type NextPullTime = (latest: number, client: number) => number;

/** A call that has not ended after this many steps counts as waiting for another client. */
const MAX_CALL_STEPS = 300;
/** The limit on the steps of all calls together, which keeps this count to about a third of a second. */
const MAX_STEPS = 50_000;

/** A sequence for each way in which calls can end up, and whether these are all. */
export interface SerialCallRuns {
  readonly sequences: readonly SerialCallRun[];
  readonly isComplete: boolean;
}

/** @param mayWait whether a call that waits for another client lets that one run, and goes on later */
export function enumerateSerialCallRuns(
  rehearsal: DryRunSimulator,
  firsts: readonly DryRunState[],
  nextTime: NextPullTime,
  mayWait = false,
): SerialCallRuns {
  let steps = 0;
  const afterCall = (from: Reached, i: number, first: NextClientAction): Reached | undefined => {
    const call = first.began ?? from.begun[i]!;
    const begun = from.begun.with(i, call);
    const passed = new Map<string, Reached>();
    let { scene, times } = from;
    for (let intent = first, own = 0; own < MAX_CALL_STEPS; own++, steps++) {
      const step = rehearsal.step(scene, i, intent);
      if (step === undefined) return undefined;
      const pulled = pulledObjectIndex(intent);
      if (pulled !== undefined && mayWait) {
        // The client could have waited where its loop begins, so the loop takes no times.
        const key = dryRunStateKey(scene);
        if (passed.has(key)) return passed.get(key);
        passed.set(key, { ...from, scene, times, begun });
      }
      if (pulled !== undefined) times = times.with(pulled, nextTime(times[pulled]!, i));
      scene = step.after;
      if (scene.clients[i]!.kind !== "calling") {
        const hasSucceeded = step.told.includes(answerEventName("call", call.procedure, null));
        const calls = [...from.calls, `c${i + 1}'s ${callText(call.procedure, call.arguments)}`];
        return { scene, times, begun, calls, succeeded: from.succeeded + Number(hasSucceeded) };
      }
      intent = rehearsal.intentsOf(scene, i)[0]!;
    }
    return undefined;
  };
  const reached = new Map<string, Reached>();
  // Depth first, so that long sequences are among those found if the steps run out.
  const visit = (from: Reached): void => {
    const key = `${from.succeeded} ${from.times} ${dryRunStateKey(from.scene)}`;
    if (reached.has(key)) return;
    reached.set(key, from);
    for (const i of from.scene.clients.keys())
      for (const intent of rehearsal.intentsOf(from.scene, i)) {
        const next = steps < MAX_STEPS ? afterCall(from, i, intent) : undefined;
        if (next !== undefined) visit(next);
      }
  };
  for (const scene of firsts) {
    const [times, begun] = [scene.objects.map(() => 0), scene.clients.map(() => undefined)];
    visit({ scene, times, begun, calls: [], succeeded: 0 });
  }
  return { sequences: [...reached.values()], isComplete: steps < MAX_STEPS };
}
