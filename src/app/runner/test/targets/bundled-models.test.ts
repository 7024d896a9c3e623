import { readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { catalog } from "../../../../../models/catalog.ts";
import revisions from "../../../../../models/revisions.json" with { type: "json" };
import {
  bundledModelSpecifier,
  NAMED_MODELS_FOLDER,
} from "../../../../modelling/model/bundling/bundled-models.ts";
import { folder, project } from "../../../cli/test/fixtures/command.ts";
import { loadExportedModels } from "../../targets/model-file.ts";
import { readModuleCode } from "../../targets/module-code.ts";

const names = readdirSync(NAMED_MODELS_FOLDER).flatMap((file) =>
  file.endsWith(".js") ? basename(file, ".js") : [],
);

test("A model file imports each bundled protocol by its name, and its digest has the revision", async () => {
  expect(names).toEqual(expect.arrayContaining(["two-phase-commit", "raft", "raft-etcd", "ado"]));
  const lines = names.map((name, i) => `export { default as m${i} } from "muchado/models/${name}";`);
  const found = await loadExportedModels(join(folder({ "all.ts": lines.join("\n") }), "all.ts"));
  expect(found.map(({ model }) => model.name).sort()).toEqual(names.toSorted());
  const { externals } = await readModuleCode(found[0]!.origin.module);
  expect(externals).toContain(`muchado/models/raft@${revisions.raft.revision}`);
});

test("Node finds the import that inference writes, in a project that has the package", () => {
  const { resolve } = createRequire(join(project({}), "model.js"));
  for (const { model, reference } of catalog.filter(({ mutant }) => mutant === undefined))
    expect(resolve(bundledModelSpecifier(reference)!)).toBe(join(NAMED_MODELS_FOLDER, `${model.name}.js`));
});
