import { expect, test, vi } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { Prover } from "../prove.ts";
import { digestOfFormulas } from "../stages/digest.ts";
import { settingOf } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { withQueries } from "./fixtures/solver.ts";

test("a proof names its stages, and seeks no counterexample to formulas that it has proved before", async () => {
  const parts = `actions: { copy: action({}, (s) => void (s.b = s.a)) },
    invariant: { low: (s) => s.a < 1, both: (s) => s.a + s.b < 2 }`;
  const instance = instantiate(modelFrom(sourceOf({ state: "a: id, b: id", parts })));
  await withQueries(async (queries) => {
    const setting = settingOf(instance, queries);
    const ask = queries.ask.bind(queries);
    const pristineDigest = digestOfFormulas(instance.model, setting);
    const run = async () => {
      const { signal } = new AbortController();
      const prover = new Prover({ ...setting, instance, seen: [], pristineDigest, signal });
      const stages = new Set<string>();
      vi.spyOn(queries, "ask").mockImplementation((...query) => {
        stages.add(prover.progress.replace(/^\d+ of \d+ obligations proved, /, ""));
        return ask(...query);
      });
      const { verdict, translation } = await prover.prove();
      return { verdict, translation, stages: [...stages] };
    };
    const first = await run();
    expect(first.stages).toEqual([
      "seeking a counterexample at nodes=2",
      "proving",
      "checking the translation",
    ]);
    expect(await run()).toEqual({ ...first, verdict: "proved", stages: first.stages.slice(1) });
  });
});
