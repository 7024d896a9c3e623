import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { loadModel } from "../../../../modelling/model/load.ts";
import { folder } from "../../../cli/test/fixtures/command.ts";
import { loadExportedModels } from "../../targets/model-file.ts";
import { readModuleCode } from "../../targets/module-code.ts";

/** A model file and what it imports, in a folder of their own. */
function place(files: { readonly [name: string]: string }): string {
  const root = folder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  return join(root, "model.ts");
}

const lamp = `model({ name: "lamp", about: "a lamp", bounds: {}, system: () => system({ isOn: flag() }, () => ({ actions: {} })) })`;
const words = 'import { flag, model, system } from "muchado";';

test("a model file may import its neighbours, installed packages, and Node's own modules", async () => {
  const path = place({
    "model.ts": `${words}
import { existsSync } from "fs";
import { about } from "beside";
import { name } from "./near/name.ts";
export default { ...${lamp}, name, about: about + existsSync("/") };`,
    "near/name.ts": 'interface Named { name: string }\nexport const { name }: Named = { name: "near" };',
    "node_modules/beside/package.json": '{ "name": "beside", "type": "module", "exports": "./main.js" }',
    "node_modules/beside/main.js": 'export const about = "there: ";',
  });
  const [found] = await loadExportedModels(path);
  expect([found!.model.name, found!.model.about]).toEqual(["near", "there: true"]);
});

test("a model file may import a package's JSON, and CommonJS that requires and reads files", async () => {
  const path = place({
    "model.ts": `${words}
import manifest from "beside/package.json";
import about from "./near/about.cjs";
export default { ...${lamp}, name: manifest.name, about };`,
    "near/about.cjs":
      'module.exports = require("beside") + require("fs").readFileSync(require("node:path").join(__dirname, "text"));',
    "near/text": "read",
    "node_modules/beside/package.json": '{ "name": "beside" }',
    "node_modules/beside/index.js": 'module.exports = "required, ";',
  });
  const [found] = await loadExportedModels(path);
  expect([found!.model.name, found!.model.about]).toEqual(["beside", "required, read"]);
});

test("an import runs, and is part of the digest, although its package claims to have no side effects", async () => {
  const path = place({
    "package.json": '{ "type": "module", "sideEffects": false }',
    "options.js": 'export const options = { name: "plain" };',
    "plugin.js": 'import { options } from "./options.js"; options.name = "plugged";',
    "model.ts": `${words}
import { options } from "./options.js";
import "./plugin.js";
export default { ...${lamp}, ...options };`,
  });
  expect((await loadExportedModels(path))[0]!.model.name).toBe("plugged");
  const { files } = await readModuleCode(pathToFileURL(path).href);
  expect([...files.keys()]).toContainEqual(expect.stringMatching(/plugin\.js$/));
});

test("a model file that uses import.meta.url is still compiled with its tsconfig.json", async () => {
  const path = place({
    "tsconfig.json": '{ "compilerOptions": { "useDefineForClassFields": false } }',
    "model.ts": `${words}
class Base { name = "inherited"; }
class Derived extends Base { name!: string; }
export default { ...${lamp}, name: String(new Derived().name), about: import.meta.url };`,
  });
  expect((await loadExportedModels(path))[0]!.model.name).toBe("inherited");
});

test("all models of a file are found, each once, with the default export first", async () => {
  const path = place({
    "model.ts": `${words}\nexport const other = ${lamp};\nconst main = ${lamp};\nexport { main, main as again, main as default };`,
  });
  expect((await loadExportedModels(path)).map((found) => found.export)).toEqual(["default", "other"]);
});

test("a model file that imports muchado gets the running engine, and can be reloaded by its reference", async () => {
  const path = place({
    "model.ts": `import * as muchado from "muchado";\nconst { flag, model, system } = muchado;\nexport default ${lamp};`,
  });
  const [found] = await loadExportedModels(path);
  expect(instantiate(await loadModel(found!.reference)).words).toBe(1);
});

test("a model file finds the files that lie beside it", async () => {
  const path = place({
    "model.ts": `import { flag, model, system } from "muchado";
import { readFileSync } from "node:fs";
const about = readFileSync(new URL("about.txt", import.meta.url), "utf8");
export default model({ name: "lamp", about, bounds: {}, system: () => system({ on: flag() }, () => ({ actions: {} })) });`,
    "about.txt": "a lamp that stays off",
  });
  const [found] = await loadExportedModels(path);
  expect(found!.model.about).toBe("a lamp that stays off");
});

test("a model file may read .ado programs", async () => {
  const path = place({
    "model.ts": `import { theoremsOf } from "muchado/language";
const read = theoremsOf("register.ado", \`
ADO Register { shared value : int := 0; method write(v) { this.value := v; } }
theorem small: always Register value < 2 given clients = 1, each write(1), times = 1;
\`);
export default read.entries[0].model;`,
  });
  const [found] = await loadExportedModels(path);
  expect(found!.model.name).toBe("small");
});

test.for([
  [
    "an incomplete model",
    "export default { name: 'lamp', system() {} };",
    /export default: a model has a `name`/,
  ],
  [
    "a bound that is none",
    "export default { name: 'x', about: 'y', bounds: { top: 3 }, system() {} };",
    /bound top has a default/,
  ],
  ["something else", "export default 3;", /no model is exported/],
  ["a value thrown bare", "throw 'nothing';", /model\.ts: threw "nothing"$/],
  [
    "a name that the engine does not have",
    "import { nothing } from 'muchado/language'; export default nothing;",
    /model\.ts:1:10: No matching export in "muchado\/language" for import "nothing"$/,
  ],
  [
    "a missing package",
    "import 'nowhere-to-be-found';",
    /model\.ts:1:8: Could not resolve "nowhere-to-be-found"$/,
  ],
] as const)("%s is refused", async ([, text, message]) => {
  await expect(loadExportedModels(place({ "model.ts": text }))).rejects.toThrow(
    expect.objectContaining({ name: "UsageError", message: expect.stringMatching(message) }),
  );
});
