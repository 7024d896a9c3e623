import { expect, test } from "vitest";
import { prove } from "../../../index.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { ParameterizedModelTranslation } from "../stages/all-sizes.ts";
import { solverDifficultyAdvice } from "../stages/difficulty.ts";
import { settingOf } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { OPTIONS, withQueries } from "./fixtures/solver.ts";

const modelWith = (test: string, guard = "true") =>
  modelFrom(
    sourceOf({
      state: "a: id, b: id, terms: array(id, id)",
      parts: `properties: { fine: always((s) => ${test}) },
        actions: { act: action({ to: id }, (s, { to }) => { if (!(${guard})) return false; s.a = to; s.terms.set(to, to); }) }`,
    }),
  );

/** The expression that is blamed for "act keeps fine". */
const blamed = (test: string, guard?: string) =>
  withQueries(async (queries) => {
    const instance = instantiate(modelWith(test, guard));
    const all = new ParameterizedModelTranslation(instance.model, settingOf(instance, queries));
    await all.stateObligations();
    const [line] = solverDifficultyAdvice(all, all.open.find(({ name }) => name === "act keeps fine")!);
    return line?.split("`")[1];
  });

const COUNT = "s.terms.values().filter((one) => one > s.a).length";

test.for([
  ["s.a * s.b", "+ 1 !== 7"],
  ["s.a % nodes", "!== 7"],
  ["s.terms.values().reduce((sum, one) => sum + one, 0)", "!== 7"],
  ["s.terms.values().toSorted((a, b) => a - b)", "[0] !== 7"],
  [COUNT, "!== 7"],
])("%s is named as too hard", async ([expression, rest]) => {
  expect(await blamed(`${expression} ${rest}`)).toBe(expression);
});

test("a hard obligation is blamed on a product rather than a count, and never on a maximum", async () => {
  expect(await blamed(`${COUNT} !== 7`, "to * s.b < 9")).toBe("to * s.b");
  expect(await blamed("s.terms.values().reduce((a, b) => (b > a ? b : a), 0) !== 7")).toBeUndefined();
});

test("an unknown verdict names the obligation and the expression", async () => {
  const result = await prove(modelWith("s.a * (s.a + 2) + 1 === (s.a + 1) * (s.a + 1)"), OPTIONS);
  expect(result.verdict).toBe("unknown");
  expect(String(result)).toContain("- act keeps fine\n      `s.a * (s.a + 2)` is likely too hard: ");
});
