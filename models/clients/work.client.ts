/** What the clients of locks do while they hold one. */

import { setTimeout as sleep } from "node:timers/promises";
import { client } from "muchado/clients";

/** Works for a time, and notes that for the invariant `one-holder`. */
export async function workUnderLock(milliseconds: number): Promise<void> {
  client.notes.isWorking = true;
  await sleep(milliseconds);
  client.notes.isWorking = false;
}
