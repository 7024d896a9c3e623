import { getEventListeners } from "node:events";
import { expect, onTestFinished, test, vi } from "vitest";
import { delayAbort, startTraceBuildingTimer } from "../../run/clock.ts";

test("a signal has one listener, however many runs wait for it with a grace period", () => {
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const controller = new AbortController();
  const signals = Array.from({ length: 20 }, () => delayAbort(controller.signal));
  expect(getEventListeners(controller.signal, "abort")).toHaveLength(1);

  controller.abort("time");
  expect(signals[0]!.aborted).toBe(false);
  vi.runAllTimers();
  expect(signals.every(({ reason }) => reason === "time")).toBe(true);
});

test.each([
  [1, 10],
  [40, 40],
])("After a limit of %i s, the trace of a violation gets %i s", (maxSeconds, seconds) => {
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const { signal } = startTraceBuildingTimer([AbortSignal.abort("time")], { maxSeconds });
  vi.advanceTimersByTime(1000 * seconds - 1);
  expect(signal.aborted).toBe(false);
  vi.advanceTimersByTime(1);
  expect(signal.reason).toBe("time");
});

test("An interrupt after the time limit ends the trace of a violation within a second", () => {
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const interrupt = new AbortController();
  const { signal } = startTraceBuildingTimer([AbortSignal.abort("time"), interrupt.signal], {
    maxSeconds: 40,
  });
  interrupt.abort("interrupted");
  vi.advanceTimersByTime(1000);
  expect(signal.reason).toBe("interrupted");
});
