import { expect, test } from "vitest";
import { Timer, VirtualClock } from "../../hosts/javascript/world/clock.ts";

test("a timeout is `_destroyed` once it has run or is cleared, as in Node", () => {
  const clock = new VirtualClock();
  const seen = [] as boolean[];
  const look = (): unknown => seen.push(timer._destroyed);
  const timer = clock.schedule(new Timer(clock, { run: look, given: [], delay: 5, repeats: false }));
  look();
  clock.fire(timer);
  look();
  expect(seen).toEqual([false, false, true]);
  expect([timer.refresh()._destroyed, timer.close()._destroyed]).toEqual([false, true]);
});
