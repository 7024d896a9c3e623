/** Finds the files that a model's module is made of, by bundling it without the engine and installed packages. */

import { isAbsolute, join, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin } from "esbuild";
import { getOrCreate } from "../../../base/get-or-create.ts";
import { specifierWithRevision } from "../../../modelling/model/bundling/bundled-models.ts";
import { buildWithEsbuild, USER_CODE_TARGET } from "../../../modelling/model/bundling/bundler.ts";
import { engineImportNameOf, engineModuleUrls } from "../../../modelling/model/bundling/engine-modules.ts";
import { readPackageManifest } from "../../../modelling/model/bundling/manifest.ts";
import { isEngineFile } from "../../../modelling/model/stack.ts";

/** A module with what it imports. */
export interface ModuleCode {
  /** The minified bundle. It depends on the version of the bundler. */
  readonly text: string;
  /** Its files, the module first. Each maps its import specifiers to other files, or to names in `externals`. */
  readonly files: ReadonlyMap<string, ReadonlyMap<string, string>>;
  /** What the bundle leaves out, by names that do not depend on folders: `muchado`, `node:fs`, `name@1.2.3/file.js`. */
  readonly externals: readonly string[];
}

const cache = new Map<string, Promise<ModuleCode>>();

/** Clears the cache, for a process during whose life the files may change. */
export function clearCodeCache(): void {
  cache.clear();
}

/** @param hasWorkspace whether workspace packages and aliases such as `#limits` count as the model's own files */
export async function readModuleCode(module: string, hasWorkspace = true): Promise<ModuleCode> {
  const path = fileURLToPath(module);
  return isEngineFile(path)
    ? { text: "", files: new Map(), externals: [] }
    : getOrCreate(cache, `${hasWorkspace} ${path}`, () => bundle(path, hasWorkspace));
}

/** For each file, the names of the externals that it imports, by their specifiers. */
type ExternalNames = Map<string, [specifier: string, name: string][]>;

async function bundle(path: string, hasWorkspace: boolean): Promise<ModuleCode> {
  const names: ExternalNames = new Map();
  // Digests of version 0.1.0 are hashes of this output, so these options must stay.
  const { outputFiles, metafile } = await buildWithEsbuild({
    entryPoints: [path],
    bundle: true,
    write: false,
    platform: "node",
    format: "esm",
    target: USER_CODE_TARGET,
    minify: true,
    legalComments: "none",
    logLevel: "silent",
    loader: { ".node": "base64", ".wasm": "base64" },
    absWorkingDir: process.cwd(),
    metafile: true,
    plugins: [leaveOut(hasWorkspace, names)],
  });
  const output = Object.values(metafile.outputs)[0]!;
  const files = [...new Set([output.entryPoint!, ...Object.keys(metafile.inputs)])].map((file) => {
    const own = metafile.inputs[file]!.imports.flatMap(({ original, path, external }) =>
      external || original === undefined ? [] : [[original, resolve(path)] as const],
    );
    return [resolve(file), new Map([...own, ...(names.get(resolve(file)) ?? [])])] as const;
  });
  return {
    text: outputFiles[0]!.text,
    files: new Map(files),
    externals: output.imports.map((one) => one.path),
  };
}

const leaveOut = (hasWorkspace: boolean, names: ExternalNames): Plugin => ({
  name: "leave-out",
  setup(build) {
    build.onResolve({ filter: /^/ }, async ({ path, importer, kind, resolveDir, pluginData }) => {
      if (kind === "entry-point" || pluginData === leaveOut) return undefined;
      const find = async () => (await build.resolve(path, { kind, resolveDir, pluginData: leaveOut })).path;
      const name = await externalNameOf(path, { resolveDir, hasWorkspace, find });
      if (name === undefined) return path.startsWith("file:") ? { path: fileURLToPath(path) } : undefined;
      getOrCreate(names, importer, () => []).push([path, name]);
      return { path: name, external: true };
    });
  },
});

/** What stands for an import of the engine or of a package; `undefined` if it is the user's own code. */
async function externalNameOf(
  path: string,
  { resolveDir, hasWorkspace, find }: { resolveDir: string; hasWorkspace: boolean; find(): Promise<string> },
): Promise<string | undefined> {
  const isUrl = path.startsWith("file:");
  const isLocal = isUrl || /^[./]/.test(path);
  const named = isUrl ? fileURLToPath(path) : resolve(resolveDir, path);
  const engine = engineModuleUrls.has(path) ? path : engineImportNameOf(named);
  if (engine !== undefined) return engine;
  const bundledModel = specifierWithRevision(path);
  if (bundledModel !== undefined) return bundledModel;
  if (isLocal && !named.includes(NODE_MODULES)) return undefined;
  const found = isUrl ? named : await find();
  if (found.includes(NODE_MODULES)) return versionedPath(found);
  // A package of the workspace, or an alias, is the user's own code: it changes without a new version.
  const isOwn = isLocal || (hasWorkspace && isAbsolute(found) && !isEngineFile(found));
  return isOwn ? undefined : path;
}

const NODE_MODULES = `${sep}node_modules${sep}`;

/** `name@1.2.3/file.js` */
function versionedPath(file: string): string {
  const at = file.lastIndexOf(NODE_MODULES) + NODE_MODULES.length;
  const parts = file.slice(at).split(sep);
  const name = parts.slice(0, parts[0]!.startsWith("@") ? 2 : 1);
  const rest = parts.slice(name.length);
  const manifest = readPackageManifest(join(file.slice(0, at), ...name));
  return [`${name.join("/")}@${manifest?.version}`, ...rest].join("/");
}
