import { cpSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { folder, launcher, muchado } from "./fixtures/command.ts";

test("the launcher prints nothing of its own, whatever flags Node knows", async () => {
  const { stdout, stderr, exitCode } = await muchado(["--version"], { cwd: folder() });
  expect([stdout, stderr, exitCode]).toEqual([expect.stringMatching(/^\d+\.\d+\.\d+\n$/), "", 0]);
});

test("the launcher names the supported versions if Node is too old", async () => {
  const cwd = folder({
    "old.mjs": `Object.defineProperty(process.versions, "node", { value: "24.1.0" });
await import(${JSON.stringify(pathToFileURL(launcher).href)});`,
  });
  const { stderr, exitCode } = await muchado([], { cwd, launcher: "old.mjs" });
  expect([stderr, exitCode]).toEqual(["muchado: it needs Node 26 or later; this is v24.1.0\n", 70]);
  const manifest = readFileSync(new URL("../../../../../package.json", import.meta.url), "utf8");
  expect(JSON.parse(manifest)).toMatchObject({ engines: { node: ">=26" } });
});

test("the launcher caches the compiled engine, and ignores a damaged cache", async () => {
  const cwd = folder();
  const root = fileURLToPath(new URL("../../../../../", import.meta.url));
  for (const part of ["bin", "lib", "package.json"])
    cpSync(join(root, part), join(cwd, part), {
      recursive: true,
      filter: (file) => !file.endsWith(".compiled"),
    });
  symlinkSync(join(root, "node_modules"), join(cwd, "node_modules"));
  const engine = join(cwd, "lib/src");
  const kept = (): string[] => readdirSync(engine).filter((file) => file.endsWith(".compiled"));
  const check = async (): Promise<void> => {
    const words = ["check", "two-phase-commit", "--bound", "participants=2", "--quiet"];
    expect(await muchado(words, { cwd, launcher: "bin/muchado.js" })).toMatchObject({
      exitCode: 0,
      stderr: "",
    });
  };
  await check();
  const [file] = kept();
  const good = readFileSync(join(engine, file!));
  for (const damage of [
    (bytes: Buffer) => bytes.fill(0x55, bytes.length / 4, bytes.length / 4 + 2000),
    (bytes: Buffer) => bytes.subarray(0, bytes.length / 3),
    () => Buffer.alloc(0),
  ]) {
    const damaged = damage(Buffer.from(good));
    writeFileSync(join(engine, file!), damaged);
    await check();
    expect(readFileSync(join(engine, file!)).length).toBeGreaterThan(good.length / 2);
  }
  expect(kept()).toEqual([file]);
});
