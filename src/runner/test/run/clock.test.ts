import { getEventListeners } from "node:events";
import { expect, onTestFinished, test, vi } from "vitest";
import { withGrace } from "../../run/clock.ts";

test("However many runs wait for a signal a moment longer, it is listened to once", () => {
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const controller = new AbortController();
  const signals = Array.from({ length: 20 }, () => withGrace(controller.signal));
  expect(getEventListeners(controller.signal, "abort")).toHaveLength(1);

  controller.abort("time");
  expect(signals[0]!.aborted).toBe(false);
  vi.runAllTimers();
  expect(signals.every(({ reason }) => reason === "time")).toBe(true);
});
