import * as fc from "fast-check";
import { expect, test } from "vitest";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { model, type State } from "../../../../modelling/model/model.ts";
import { type TwoStageActionBody, twoStageActionBody } from "../../../../modelling/model/stages.ts";
import { system } from "../../../../modelling/model/vocabulary.ts";
import { array, range, record } from "../../../../modelling/schema/schema.ts";
import { explore } from "../../explore.ts";
import { runReferenceSearch } from "../../plain-search.ts";
import { statesIn } from "../fixtures/searched-states.ts";

const digit = range(0, 3);
const fields = { rows: array(2, record({ x: digit, y: digit })), derived: digit };
type Draft = State<typeof fields>;

const STEPS: readonly ((s: Draft, at: number) => unknown)[] = [
  (s, at) => Object.assign(s.rows[at]!, { x: (s.rows[at]!.x + 1) % 4 }),
  (s, at) => Object.assign(s.rows[at]!, { y: s.derived }),
  (s, at) => Object.assign(s.rows, { [at]: { x: s.rows[1 - at]!.y, y: s.rows[at]!.x } }),
  (s, at) => s.rows[at]!.x === 3 && Object.assign(s.rows[at]!, { y: 2 }),
];

/** Some read a field only late, or only in some states. */
const DERIVATIONS: readonly ((s: Draft) => number)[] = [
  (s) => s.rows[0]!.x,
  (s) => (s.derived + 1) % 4,
  (s) => (s.rows[0]!.x === 3 ? s.rows[1]!.y : s.derived),
  (s) => s.rows[s.derived % 2]![s.rows[1]!.x > 1 ? "y" : "x"],
];

function stagedModel([first, second]: typeof STEPS, next: (s: Draft) => number) {
  const derived = { name: "derived", type: digit, next };
  const staged = (step: (typeof STEPS)[number]) => {
    const body = (s: Draft, { at }: { at: number }) => step(s, at) !== false && undefined;
    return twoStageActionBody({ first: body as TwoStageActionBody, derived });
  };
  const at = range(0, 1);
  const build = () =>
    system(fields, ({ action, fault }) => ({
      actions: { count: action({ at }, staged(STEPS[0]!)), other: action({ at }, staged(first!)) },
      faults: { slip: fault({ at }, staged(second!)) },
    }));
  return instantiate(model({ name: "staged", about: "a derived field", bounds: {}, system: build }));
}

test("a search that memoizes a derived field finds the states of the plain search, on random models", async () => {
  const steps = fc.array(fc.constantFrom(...STEPS), { minLength: 2, maxLength: 2 });
  const property = fc.property(steps, fc.constantFrom(...DERIVATIONS), (chosen, next) => {
    const instance = stagedModel(chosen, next);
    const { memory } = explore(instance, { maxBytes: 2 ** 22, properties: [] });
    const plain = runReferenceSearch(instance).states.map(({ state }) => JSON.stringify(state));
    expect(statesIn(instance, memory).sort()).toEqual(plain.sort());
  });
  await fc.assert(property, { seed: 1, numRuns: 20 });
});
