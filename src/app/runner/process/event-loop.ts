/** Lets the event loop go on. */

import { MessageChannel } from "node:worker_threads";

/** Resolves in a later iteration of the event loop. It waits for no timer, since a test may have replaced those. */
export function yieldToEventLoop(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  port2.postMessage(undefined);
  return new Promise((resolve) => {
    port1.once("message", () => {
      port1.close();
      resolve();
    });
  });
}
