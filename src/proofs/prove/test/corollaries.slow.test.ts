import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { QUICK_STRATEGIES } from "../solver/strategies.ts";
import { ParameterizedModelTranslation } from "../stages/all-sizes.ts";
import { settingOf } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { withQueries } from "./fixtures/solver.ts";

/** The obligations about `second`, and all that stay open. No search comes first, which would find what is false. */
function outcomeOf(second: string, third = "true") {
  const model = modelFrom(
    sourceOf({
      state: "a: id, b: id",
      parts: `actions: { move: action({ to: id }, (s, { to }) => { if (to < s.a) return false; s.b = s.a; s.a = to; }) },
        invariant: { first: (s) => s.b <= s.a, second: (s) => ${second}, third: (s) => ${third} },
        properties: { near: always((s) => s.b <= s.a + 1) },
        restsOn: { second: ["first'"], third: ["second'"], near: ["first'"] }`,
    }),
  );
  return withQueries(async (queries) => {
    const all = new ParameterizedModelTranslation(model, settingOf(instantiate(model), queries));
    await all.stateObligations();
    await all.tryOpen(QUICK_STRATEGIES);
    const own = [...all.attempts.keys()].filter(({ claim }) => claim === "second");
    return {
      own: own.map(({ name }) => name),
      open: all.open.map(({ name }) => name),
      implied: all.implied.map(({ name }) => name),
      failed: all.failedCorollaries,
    };
  });
}

describe("a conjunct that rests only on the next state", () => {
  test("needs a single obligation if the conjuncts in its restsOn imply it, as does a property", async () => {
    expect(await outcomeOf("s.b <= 2 * s.a")).toEqual({
      own: ["the conjuncts imply second"],
      open: [],
      implied: ["second", "third", "near"],
      failed: [],
    });
  });

  test("needs an obligation for each step if its premises do not imply it or are circular", async () => {
    expect(await outcomeOf("s.b < 20", "s.b < 20")).toMatchObject({
      open: ["move keeps second"],
      failed: ["second"],
    });
  });
});
