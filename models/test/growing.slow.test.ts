import { expect, test } from "vitest";
import { explore, instantiate, judge } from "../../src/index.ts";
import { sampleOfEach } from "../../src/test/fixtures/tiers.ts";
import { applications } from "../applications.ts";
import { catalog, overOf } from "../catalog.ts";

const circumstances = { target: "", workers: 1, seconds: 0, repeat: "", properties: [] };

const models = [...catalog, ...applications(overOf)].filter(({ kind }) => kind !== "mutant");

test.each(sampleOfEach(models, ({ kind }) => kind, 2).map(({ model }) => [model.name, model] as const))(
  "a stopped search of the finite model %s does not report endless growth",
  (_, model) => {
    const instance = instantiate(model);
    for (const maxStates of [500, 5000, 20_000]) {
      const run = judge(instance, explore(instance, { maxStates, properties: [] }), circumstances);
      expect(run.growing).toBeUndefined();
    }
  },
);
