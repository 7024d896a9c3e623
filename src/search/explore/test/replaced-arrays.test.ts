import { expect, test } from "vitest";
import { array, check, flag, model, range, record, system } from "../../../index.ts";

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

test("a frozen object from `chosen` refers to the current row after another step replaced the row", async () => {
  const build = () =>
    system({ rows: array(2, record({ age: range(0, 1) })) }, ({ action, always, chosen }) => ({
      actions: {
        run: action(
          { job: chosen((s) => s.rows.map((row, at) => Object.freeze({ row, at }))), ages: flag() },
          (s, { job, ages }) => {
            if (ages) job.row.age = 1;
            else Reflect.set(s.rows, job.at, { age: 0 });
          },
        ),
      },
      properties: { young: always((s) => s.rows[0]!.age < 2) },
    }));
  const result = await check(model({ name: "jobs", about: "two rows", bounds: {}, system: build }));
  expect(result).toMatchObject({ verdict: "holds", states: 4 });
});
