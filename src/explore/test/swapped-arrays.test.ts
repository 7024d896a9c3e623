import { expect, test } from "vitest";
import { array, check, model, range, system } from "../../index.ts";

test("a trace leads through a swap of two arrays that bodies index", async () => {
  const bits = array(3, range(0, 1));
  const build = () =>
    system({ x: bits, y: bits, shown: range(0, 1) }, ({ action, always }) => ({
      actions: {
        write: action({}, (s) => {
          s.x[1] = 1;
        }),
        swap: action({}, (s) => {
          Object.assign(s, { x: s.y, y: s.x });
        }),
        show: action({}, (s) => {
          s.shown = s.y[1]!;
        }),
      },
      properties: { blank: always((s) => s.shown === 0) },
    }));
  const { counterexample } = await check(
    model({ name: "swap", about: "two arrays", bounds: {}, system: build }),
  );
  expect(counterexample?.trace?.steps.map(({ label }) => label)).toEqual(["write()", "swap()", "show()"]);
});
