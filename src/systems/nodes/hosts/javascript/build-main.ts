/** The process that bundles a harness into its folder, loads it once, and prints a {@link HarnessBuildResult}. */

import { createHash } from "node:crypto";
import { statSync, writeSync } from "node:fs";
import { dirname } from "node:path";
import { writeAtomically } from "../../../../base/atomic-write.ts";
import { portableFilesDigest, readNormalizedFileBytes } from "../../../../base/toolchain/source-digest.ts";
import { WriteError } from "../../../../base/write-error.ts";
import { bundleModule, explainBundleError } from "../../../../modelling/model/bundling/bundle-module.ts";
import { packageFolderOf, readPackageManifest } from "../../../../modelling/model/bundling/manifest.ts";
import { HostError } from "../host.ts";
import { digestOfBuildInputs } from "../process/toolchain.ts";
import { insertIntrospection } from "./graph/insert-introspection.ts";
import { loadHarness } from "./load-harness.ts";
import {
  HARNESS_BUNDLE_ID,
  type HarnessBuildResult,
  type HarnessProcessSetup,
  harnessBundlePath,
} from "./setup.ts";

/** The real function is saved here, because loading the harness replaces it. */
const write = writeSync;
const setup = JSON.parse(process.argv[2]!) as HarnessProcessSetup;

async function build(): Promise<HarnessBuildResult> {
  const sought = new Set<string>();
  await writeBundle(sought);
  const { harness, modules } = await loadHarness(setup);
  const used = [...new Set([...sought, ...modules])].filter((file) =>
    statSync(file, { throwIfNoEntry: false })?.isFile(),
  );
  const files = used.filter((file) => packageFolderOf(file) === undefined).sort();
  const installed = used.filter((file) => packageFolderOf(file) !== undefined);
  const packages = [...new Set(installed.map((file) => packageFolderOf(file)!))].map(versionOf).sort();
  const choices = [packages, setup.random ?? null];
  const replaced = withReleasedEnginePath(files);
  const digest = portableFilesDigest(dirname(setup.harness), files, choices, { replaced });
  const hashes = new Map(
    [...replaced].map(([file, text]) => [file, createHash("sha256").update(text).digest("hex")]),
  );
  const formerDigest = digestOfBuildInputs(dirname(setup.harness), files, choices, hashes);
  // A patch keeps a package's version. Where a package lies depends on the installer, so that is left out.
  const contents = installed.map((file) => digestOfBuildInputs(packageFolderOf(file)!, [file], null)).sort();
  const bytes = contents.length > 0 && { executableDigest: digestOfBuildInputs("", [], contents) };
  return { digest, formerDigest, ...bytes, files, hasDump: harness.dump !== undefined };
}

/** The bundled harnesses import the engine by a path, which was another in 0.2.0. Their digests keep that one, so that stored files fit. */
function withReleasedEnginePath(files: readonly string[]): Map<string, string> {
  const texts = files.flatMap((file) => {
    const text = readNormalizedFileBytes(file).toString();
    const released = text.replaceAll("../src/systems/nodes/nodes.", "../src/nodes/nodes.");
    return released === text ? [] : [[file, released] as const];
  });
  return new Map(texts);
}

async function writeBundle(files: Set<string>): Promise<void> {
  const outfile = `${setup.harness}.mjs`;
  const { code, map } = await bundleModule(setup.harness, {
    outfile,
    files,
    keepsConsole: true,
  });
  const revealed = insertIntrospection({ code, mappings: map.mappings }, HARNESS_BUNDLE_ID);
  writeAtomically(harnessBundlePath(setup), revealed.code);
  writeAtomically(`${harnessBundlePath(setup)}.map`, JSON.stringify({ ...map, mappings: revealed.mappings }));
}

function versionOf(folder: string): string {
  const manifest = readPackageManifest(folder);
  return manifest === undefined ? "" : `${manifest.name}@${manifest.version}`;
}

function explain(error: unknown): HarnessBuildResult {
  if (error instanceof WriteError) return { unwritten: error.failure };
  const problem = error instanceof HostError ? error.message : explainBundleError(setup.harness, error);
  if (problem === undefined) throw error;
  return { problem };
}

void build()
  .catch(explain)
  .then((building) => {
    write(1, `\n${JSON.stringify(building)}`);
    process.exit();
  });
