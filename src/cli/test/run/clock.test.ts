import { getEventListeners, once } from "node:events";
import { expect, test } from "vitest";
import { withGrace } from "../../../runner/run/clock.ts";

test("However many runs wait for a signal a moment longer, it is listened to once", async () => {
  const controller = new AbortController();
  const signals = Array.from({ length: 20 }, () => withGrace(controller.signal));
  expect(getEventListeners(controller.signal, "abort")).toHaveLength(1);

  controller.abort("time");
  expect(signals[0]!.aborted).toBe(false);
  await once(signals.at(-1)!, "abort");
  expect(signals.every(({ reason }) => reason === "time")).toBe(true);
});
