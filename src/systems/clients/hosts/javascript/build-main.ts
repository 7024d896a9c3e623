/** The process that bundles the code of clients into its folder, and prints a {@link ClientBuildOutput}. It runs none of that code. */

import { existsSync, readFileSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import type { BuildFailure } from "esbuild";
import { writeAtomically } from "../../../../base/atomic-write.ts";
import { portableFilesDigest } from "../../../../base/toolchain/source-digest.ts";
import { WriteError } from "../../../../base/write-error.ts";
import { explainBundleError } from "../../../../modelling/model/bundling/bundle-module.ts";
import { packageFolderOf, readPackageManifest } from "../../../../modelling/model/bundling/manifest.ts";
import { displayPath } from "../../../../modelling/model/stack.ts";
import { harnessBundlePath } from "../../../nodes/hosts/javascript/setup.ts";
import { digestOfBuildInputs } from "../../../nodes/hosts/process/toolchain.ts";
import { bundleClientCode } from "./bundle-client.ts";
import { markWaitingLoops } from "./loops/mark-loops.ts";
import {
  type ClientBuildOutput,
  type ClientProcessSetup,
  isFileOfPackage,
  SHARED_FILES_NAME,
} from "./setup.ts";

const setup: ClientProcessSetup = JSON.parse(readFileSync(process.argv[2]!, "utf8"));

async function build(): Promise<ClientBuildOutput> {
  const { code, map, files: sought, shared } = await bundleClientCode(setup);
  const bundle = { code, mappings: map.mappings };
  const marked = setup.closesLoops ? markWaitingLoops(bundle) : bundle;
  writeAtomically(harnessBundlePath(setup), marked.code);
  writeAtomically(`${harnessBundlePath(setup)}.map`, JSON.stringify({ ...map, mappings: marked.mappings }));
  writeAtomically(join(setup.folder, SHARED_FILES_NAME), JSON.stringify(shared));

  const used = sought.filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile());
  const files = used.filter((file) => !isFileOfPackage(file, setup)).sort();
  // Where a package lies depends on the installer, so that is left out.
  const bundled = used
    .filter((file) => isFileOfPackage(file, setup))
    .map((file) => digestOfBuildInputs(packageFolderOf(file)!, [file], null));
  const choices = [bundled.sort(), versionsBelow(shared), setup.env, setup.shared, setup.closesLoops];
  const replaced = new Map(Object.entries(setup.replaced));
  return { digest: portableFilesDigest(dirname(setup.code), files, choices, { replaced }), files };
}

/** `name@version` of the packages of these files, and of all that they depend on. */
function versionsBelow(files: readonly string[]): string[] {
  const folders = new Set(files.flatMap((file) => packageFolderOf(file) ?? []));
  const versions = new Set<string>();
  for (const folder of folders) {
    const { name, version, dependencies = {} } = readPackageManifest(folder) ?? {};
    versions.add(`${name}@${version}`);
    for (const needed of Object.keys(dependencies)) folders.add(findPackage(needed, folder) ?? folder);
  }
  return [...versions].sort();
}

function findPackage(name: string, from: string): string | undefined {
  const folder = join(from, "node_modules", name);
  if (existsSync(join(folder, "package.json"))) return realpathSync(folder);
  return dirname(from) === from ? undefined : findPackage(name, dirname(from));
}

function explain(error: unknown): ClientBuildOutput {
  if (error instanceof WriteError) return { unwritten: error.failure };
  const problem = explainBundleError(displayPath(setup.code), error);
  if (problem === undefined) throw error;
  const { text, location } = (error as BuildFailure).errors[0]!;
  const owner = location && packageFolderOf(resolve(location.file));
  const name = owner?.replace(/^.*node_modules[\\/]/, "");
  if (name) return { problem: `${problem}. If ${name} cannot be bundled, add \`shared: ["${name}"]\`` };
  const missing = /^Could not resolve "((?:@[^/]+\/)?\w[^/":]*)/.exec(text)?.[1];
  if (missing === undefined) return { problem };
  return { problem: `${basename(setup.code)} needs the package ${missing}: run \`npm install ${missing}\`` };
}

void build()
  .catch(explain)
  .then((built) => process.stdout.write(JSON.stringify(built), () => process.exit()));
