/** Runs the work for a model in hand in slices, so that the caller's event loop goes on: a test runner gives up on a silent thread. */

import { MessageChannel } from "node:worker_threads";
import type { Interruptible } from "../../explore/paths/interruptible.ts";
import { realNow, SLICE_MILLISECONDS } from "../../explore/search/slices.ts";
import type { CheckLimits } from "../plan/settings.ts";
import { unlessOverdue } from "./overdue.ts";

/** @throws Overdue */
export async function finishInHand<T>(
  work: Interruptible<T>,
  limits: Pick<CheckLimits, "maxSeconds">,
  spentSeconds: () => number,
): Promise<T> {
  for (;;) {
    const { done, value } = unlessOverdue(limits, spentSeconds(), () => {
      const end = realNow() + SLICE_MILLISECONDS;
      let next = work.next();
      while (!next.done && realNow() < end) next = work.next();
      return next;
    });
    if (done) return value;
    await nextTurn();
  }
}

/** Resolves in a later turn of the event loop. It waits for no timer, since a test may have replaced those. */
export function nextTurn(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  port2.postMessage(undefined);
  return new Promise((resolve) => {
    port1.once("message", () => {
      port1.close();
      resolve();
    });
  });
}
