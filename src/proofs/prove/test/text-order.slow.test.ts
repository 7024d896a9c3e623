import { expect, test } from "vitest";
import { prove } from "../../../index.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { checked } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { OPTIONS } from "./fixtures/solver.ts";

const modelWith = (test: string) =>
  modelFrom(
    sourceOf({
      state: `a: id, b: id, few: range(8, 11), role: oneOf("lead", "follow"), terms: array(id, id)`,
      parts: `properties: { fine: always((s) => ${test}) },
        actions: { move: action({ a: id, b: id }, (s, { a, b }) => void Object.assign(s, { a, b })) }`,
    }),
  );

test.for([
  "[s.a, s.b, -1, 100].sort()[1] !== 7",
  "s.terms.values().toSorted()[1] !== 7",
  "[s.a, s.b].sort(s.few > 9 ? undefined : (a, b) => b - a)[0] !== 7",
  "[s.few, 9, null, s.role, s.a > 0].sort()[1] !== 9",
  `["n" + s.a, s.role, "n" + s.b].sort()[1] !== "n1"`,
])("the formulas of %s agree with the code", async (test) => {
  expect((await checked(instantiate(modelWith(test)), { share: 0.1 })).summary.steps).toBeGreaterThan(0);
});

test("sort() makes a pair independent of its order", async () => {
  const { verdict } = await prove(modelWith("equal([s.a, s.b].sort(), [s.b, s.a].sort())"), OPTIONS);
  expect(verdict).toBe("proved");
});

test("sort() is not taken to order numbers by size", async () => {
  const { verdict, counterexample } = await prove(modelWith("[s.a, s.b].sort()[0] <= s.a"), OPTIONS);
  expect(verdict).toMatch(/not inductive|violated/);
  expect(counterexample?.bounds.nodes ?? 11).toBeGreaterThan(10);
});
