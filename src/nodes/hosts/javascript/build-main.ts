/** The process that bundles a harness into the cache, loads it once, and prints a {@link Building}. */

import { createHash } from "node:crypto";
import { readFileSync, realpathSync, statSync, writeFileSync, writeSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { bundleModule, bundleProblem } from "../../../model/bundle-module.ts";
import { HostError } from "../host.ts";
import { buildOnce, digestOf } from "../process/toolchain.ts";
import { reveal } from "./graph/reveal.ts";
import { loadHarness } from "./load-harness.ts";
import type { Building, Setup } from "./setup.ts";

/** Loading replaces it. */
const write = writeSync;
const setup = JSON.parse(process.argv[2]!) as Omit<Setup, "bundle">;

async function build(): Promise<Building> {
  const sought = new Set<string>();
  const bundle = await writeBundle(sought);
  const { harness, modules } = await loadHarness({ ...setup, bundle }, () => {});
  const paths = [...sought, ...modules].map((file) =>
    file.startsWith("file:") ? fileURLToPath(file) : file,
  );
  const used = [...new Set(paths)].filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile());
  const files = used.filter((file) => packageOf(file) === undefined).sort();
  const packages = [...new Set(used.flatMap((file) => packageOf(file) ?? []))].map(versionOf).sort();
  const digest = digestOf(dirname(setup.harness), files, [packages, setup.random ?? null]);
  return { bundle, digest, files, hasDump: harness.dump !== undefined };
}

async function writeBundle(files: Set<string>): Promise<string> {
  const outfile = `${setup.harness}.mjs`;
  const { code, map } = await bundleModule(await import("esbuild"), setup.harness, { outfile, files });
  const revealed = reveal({ code, mappings: map.mappings }, "harness");
  const mapText = JSON.stringify({ ...map, mappings: revealed.mappings });
  const folder = buildOnce(
    createHash("sha256").update(revealed.code).update(mapText).digest("hex"),
    (empty) => {
      writeFileSync(join(empty, "harness.mjs"), revealed.code);
      writeFileSync(join(empty, "harness.mjs.map"), mapText);
    },
  );
  // Stack traces have the real path.
  return realpathSync(join(folder, "harness.mjs"));
}

const packageOf = (file: string): string | undefined =>
  /^.*node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(file)?.[0];

function versionOf(folder: string): string {
  const manifest = join(folder, "package.json");
  const { name, version } = statSync(manifest, { throwIfNoEntry: false })
    ? JSON.parse(readFileSync(manifest, "utf8"))
    : ({} as never);
  return `${name}@${version}`;
}

function explain(error: unknown): Building {
  const problem = error instanceof HostError ? error.message : bundleProblem(setup.harness, error);
  if (problem === undefined) throw error;
  return { problem };
}

void build()
  .catch(explain)
  .then((building) => {
    write(1, `\n${JSON.stringify(building)}`);
    process.exit();
  });
