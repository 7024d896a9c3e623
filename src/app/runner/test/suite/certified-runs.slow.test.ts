import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { counting, folder, muchado } from "../../../cli/test/fixtures/command.ts";

test.each([
  ["an import by another name", 'import limit from "#limit";'],
  [
    "a file that it reads",
    'import { readFileSync } from "fs"; const limit = +readFileSync("limit.json", "utf8");',
  ],
  ["a file that it requires by a computed name", 'const limit = require(["./limit", "json"].join("."));'],
  ["the environment", "const limit = +process.env.LIMIT;"],
  ["the environment by another name", "const { env } = globalThis.process; const limit = +env.LIMIT;"],
  ["what an installed package reads", 'import limit from "limits";'],
])("a certified model is searched again if it depends on %s", async (_, first) => {
  const cwd = folder({
    "model.ts": counting({ first, properties: "low: always((s) => s.hands.get(0) < limit)" }),
    "package.json": JSON.stringify({ imports: { "#limit": "./limit.json" } }),
    "muchado.config.json": JSON.stringify({ runs: [{ target: "model.ts" }], certificates: "kept" }),
  });
  const installed = join(cwd, "node_modules/limits");
  mkdirSync(installed, { recursive: true });
  writeFileSync(join(installed, "package.json"), '{ "name": "limits", "version": "1.0.0" }');
  writeFileSync(join(installed, "index.js"), "module.exports = +process.env.LIMIT;");
  const answerAt = async (LIMIT: string, ...words: string[]): Promise<string> => {
    writeFileSync(join(cwd, "limit.json"), LIMIT);
    return (await muchado(["ci", "--workers", "1", ...words], { cwd, environment: { LIMIT } })).stdout;
  };
  expect(await answerAt("9", "--certify")).toContain("one certificate written");
  expect(await answerAt("1")).toMatch(/^violated/);
});
