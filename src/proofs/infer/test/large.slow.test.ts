import { expect, test } from "vitest";
import { prove } from "../../../index.ts";
import { sourceOf } from "../../prove/test/fixtures/false-models.ts";
import { modelFrom } from "../../prove/test/fixtures/random-program.ts";
import { OPTIONS } from "../../prove/test/fixtures/solver.ts";

const FAR_DEFECT = sourceOf({
  state: "owner: id",
  parts: `actions: { move: action({ to: id }, (s, { to }) => void (s.owner = to)) },
    properties: { near: always((s) => s.owner !== 555) }`,
});

test.for([false, true])(
  "a counterexample of hundreds of nodes is shown as it is (infer: %s)",
  async (infer) => {
    const { counterexample, guess } = await prove(modelFrom(FAR_DEFECT), { ...OPTIONS, infer });
    expect(counterexample!.bounds.nodes).toBeGreaterThan(555);
    expect(guess).toBeUndefined();
  },
);
