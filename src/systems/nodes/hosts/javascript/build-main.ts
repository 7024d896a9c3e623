/** The process that bundles a harness into its folder, loads it once, and prints a {@link Building}. */

import { statSync, writeSync } from "node:fs";
import { dirname } from "node:path";
import { writeAtomically } from "../../../../base/atomic-write.ts";
import { portableDigest } from "../../../../base/toolchain/source-digest.ts";
import { WriteError } from "../../../../base/write-error.ts";
import { bundleModule, bundleProblem } from "../../../../modelling/model/bundling/bundle-module.ts";
import { manifestIn } from "../../../../modelling/model/bundling/manifest.ts";
import { HostError } from "../host.ts";
import { digestOf } from "../process/toolchain.ts";
import { reveal } from "./graph/reveal.ts";
import { loadHarness } from "./load-harness.ts";
import { type Building, bundleOf, HARNESS_FILE, type Setup } from "./setup.ts";

/** The real function is saved here, because loading the harness replaces it. */
const write = writeSync;
const setup = JSON.parse(process.argv[2]!) as Setup;

async function build(): Promise<Building> {
  const sought = new Set<string>();
  await writeBundle(sought);
  const { harness, modules } = await loadHarness(setup);
  const used = [...new Set([...sought, ...modules])].filter((file) =>
    statSync(file, { throwIfNoEntry: false })?.isFile(),
  );
  const files = used.filter((file) => packageOf(file) === undefined).sort();
  const installed = used.filter((file) => packageOf(file) !== undefined);
  const packages = [...new Set(installed.map((file) => packageOf(file)!))].map(versionOf).sort();
  const choices = [packages, setup.random ?? null];
  const digest = portableDigest(dirname(setup.harness), files, choices);
  const formerDigest = digestOf(dirname(setup.harness), files, choices);
  // A patch keeps a package's version. Where a package lies depends on the installer, so that is left out.
  const contents = installed.map((file) => digestOf(packageOf(file)!, [file], null)).sort();
  const bytes = contents.length > 0 && { executableDigest: digestOf("", [], contents) };
  return { digest, formerDigest, ...bytes, files, hasDump: harness.dump !== undefined };
}

async function writeBundle(files: Set<string>): Promise<void> {
  const outfile = `${setup.harness}.mjs`;
  const { code, map } = await bundleModule(setup.harness, {
    outfile,
    files,
    keepsConsole: true,
  });
  const revealed = reveal({ code, mappings: map.mappings }, HARNESS_FILE);
  writeAtomically(bundleOf(setup), revealed.code);
  writeAtomically(`${bundleOf(setup)}.map`, JSON.stringify({ ...map, mappings: revealed.mappings }));
}

const packageOf = (file: string): string | undefined =>
  /^.*node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(file)?.[0];

function versionOf(folder: string): string {
  const manifest = manifestIn(folder);
  return manifest === undefined ? "" : `${manifest.name}@${manifest.version}`;
}

function explain(error: unknown): Building {
  if (error instanceof WriteError) return { unwritten: error.failure };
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
