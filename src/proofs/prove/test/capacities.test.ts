import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { ParameterizedModelTranslation } from "../stages/all-sizes.ts";
import { ConcreteInductionCheck } from "../stages/plain-induction.ts";
import { settingOf } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";

/** What a step breaks from a state with a full channel. */
function brokenWith(capacity: string): string | undefined {
  const model = modelFrom(
    sourceOf({
      state: `link: list(id, nodes), links: channels(id, id, { ping: {} }, ${capacity})`,
      parts: `actions: { ping: action({ to: id }, (s, { to }) => s.links[0][to].send({ type: "ping" })) },
        properties: { quiet: always((s) => s.links[0][1].length === 0) }`,
    }),
  );
  const instance = instantiate(model);
  const { scope, unlimited } = new ParameterizedModelTranslation(model, settingOf(instance));
  const full = [{ type: "ping" }, { type: "ping" }];
  const state = {
    ...instance.root.initial,
    links: [
      [full, []],
      [[], []],
    ],
  };
  return new ConcreteInductionCheck(instance, scope, unlimited).from(state, "ping")?.obligation;
}

test("a full channel is a counterexample only if the proof keeps its capacity", () => {
  expect(brokenWith("2")).toBe("ping runs without an error");
  expect(brokenWith("nodes")).toBe("ping keeps quiet");
});
