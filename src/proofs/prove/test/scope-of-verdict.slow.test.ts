import { expect, test } from "vitest";
import { prove } from "../../../index.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { OPTIONS } from "./fixtures/solver.ts";

const parts = "actions: { stay: action({}, () => {}) }, properties: { own: always((s) => s.owner < nodes) }";

test("a verdict names the bounds that the proof kept fixed without being asked to", async () => {
  const bounds = Object.entries({ skew: "", given: "", variant: "isFree: false" })
    .map(([name, more]) => `${name}: { default: 1, min: 0, max: 9, about: "", ${more} }`)
    .join(", ");
  const model = modelFrom(sourceOf({ bounds, state: "owner: id", parts }));
  const result = await prove(model, { ...OPTIONS, bounds: { given: 2 } });
  expect(result.stayedFixed).toEqual(["skew"]);
  expect(String(result)).toContain("but only for skew=1, which stayed fixed");
});

test("a verdict names a size at which a type turns invalid, far from the default", async () => {
  const model = modelFrom(sourceOf({ state: "owner: id, spare: list(id, 9 - nodes)", parts }));
  const result = await prove(model, OPTIONS);
  expect(result.invalidFrom).toEqual([expect.stringMatching(/^nodes=10: .*the max of a list is -1/)]);
  expect(String(result)).toContain("but not where the model is invalid, as at:\n  - nodes=10: ");
});
