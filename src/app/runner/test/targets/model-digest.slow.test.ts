/** Checkpoints and certificates of the first release, whose digest left out aliases and packages of the workspace. */

import { createHash } from "node:crypto";
import { readFileSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Certificate } from "../../../../verdicts/gate/certificate.ts";
import { folder, muchado } from "../../../cli/test/fixtures/command.ts";

const files = {
  "package.json": '{ "type": "module", "imports": { "#limits": "./limits.js" } }',
  "muchado.config.json": '{ "runs": [{ "target": "m.ts" }] }',
  "limits.js": "export const bad = -1;",
  "m.ts": `import { model, range, system } from "muchado"; import { bad } from "#limits";
    export default model({ name: "m", about: "m", bounds: {}, system: () => system({ n: range(0, 99) }, (words) => ({
      actions: { up: words.action({}, (s) => { if (s.n === 99) return false; s.n++; }) },
      properties: { good: words.always((s) => s.n !== bad) } })) });`,
};
/** The digest that the release gives that model. */
const DIGEST = "7642e11cecd05230db35f15f81ed595d760bde7373729d92f76e4697d42eb29b";

/** Leaves the checkpoint `old`, with the release's format number and perhaps another digest. */
async function leaveReleased(cwd: string, target: string, digest?: string): Promise<void> {
  await muchado(["check", target, "--max-states", "10", "--checkpoint", "old"], { cwd });
  const bytes = readFileSync(join(cwd, "old"));
  const end = 16 + bytes.readUInt32LE(12);
  bytes.writeUInt32LE(3, 8);
  if (digest !== undefined) bytes.write(digest, bytes.indexOf('"code":"') + 8);
  createHash("sha256").update(bytes.subarray(0, end)).digest().copy(bytes, end);
  writeFileSync(join(cwd, "old"), bytes);
}

test("a certificate with an older digest passes the gate, but does not replace the search", async () => {
  const cwd = folder(files);
  await muchado(["ci", "--certify"], { cwd });
  const path = join(cwd, "results/certificates/m.ts.json");
  const { seal: _, ...certificate } = JSON.parse(readFileSync(path, "utf8")) as Certificate;
  writeFileSync(
    path,
    JSON.stringify({
      ...certificate,
      tool: { name: "muchado", version: "0.1.0" },
      digest: `sha256:${DIGEST}`,
    }),
  );
  expect((await muchado(["ci"], { cwd })).exitCode).toBe(0);
  writeFileSync(join(cwd, "limits.js"), "export const bad = 2;");
  expect((await muchado(["ci"], { cwd })).exitCode).toBe(1);
});

test("a checkpoint with an older digest resumes, unless a file outside that digest has changed since", async () => {
  const cwd = folder(files);
  await leaveReleased(cwd, "m.ts", DIGEST);
  const resume = () => muchado(["check", "m.ts", "--resume", "old"], { cwd });
  expect(await resume()).toMatchObject({ exitCode: 0, stderr: expect.not.stringContaining("anew") });
  writeFileSync(join(cwd, "limits.js"), "export const bad = 2;");
  utimesSync(join(cwd, "old"), 1, 1);
  expect(await resume()).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining("limits.js is newer"),
  });
});

test.each([
  ["put(x, one());", true],
  ["m := []; m[x] := one() + 1;", true],
  ["m := []; m[x] := one(); put(one(), x);", false],
])("an old checkpoint of a program with `%s` begins anew: %s", async (body, isAnew) => {
  const cwd = folder({
    "a.ado": `ADO R { shared v : int := 0; method add(x) { v := v + x; return v; } }
      DApp A(r: R) { proc one() { return r.add(1)!; } proc put(a, b) { r.add(a + b)!; } proc p(x) { ${body} } }
      theorem t: never A r.v > 50 given clients = 2, each p(me), times = 3;`,
  });
  await leaveReleased(cwd, "a.ado");
  const { exitCode, stderr } = await muchado(["check", "a.ado", "--resume", "old"], { cwd });
  expect([exitCode, stderr.includes("begins anew")]).toEqual([0, isAnew]);
});
