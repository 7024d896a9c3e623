/** Bundles the code of a client into one function, much as for AWS Lambda: with its packages, but without the SDKs. */

import { existsSync } from "node:fs";
import { isBuiltin } from "node:module";
import { dirname, isAbsolute, join } from "node:path";
import type { Plugin } from "esbuild";
import { type Bundle, sourceReadingPlugins } from "../../../../modelling/model/bundling/bundle-module.ts";
import { buildWithEsbuild, USER_CODE_TARGET } from "../../../../modelling/model/bundling/bundler.ts";
import { ENGINE_NAMESPACE } from "../../../../modelling/model/bundling/engine-modules.ts";
import { type ClientProcessSetup, SDK_IMPORT } from "./setup.ts";

export interface ClientBundle extends Bundle {
  /** The files of the bundle, and the missing ones that it has looked for. */
  readonly files: readonly string[];
  /** The files of packages that stay outside, and that all clients of a process share. */
  readonly shared: readonly string[];
}

/** The code is an expression for a function of a `BundleHost` and `require`.  @throws an error that `explainBundleError` explains */
export async function bundleClientCode(setup: ClientProcessSetup): Promise<ClientBundle> {
  const files = new Set<string>();
  const shared = new Set<string>();
  const replaced = new Map(Object.entries(setup.replaced));
  const { outputFiles } = await buildWithEsbuild({
    stdin: {
      contents: `import * as operations from ${JSON.stringify(setup.code)}; $host.onLoaded(operations);`,
      resolveDir: dirname(setup.code),
      sourcefile: `${ENGINE_NAMESPACE}:start`,
    },
    outfile: `${setup.code}.mjs`,
    bundle: true,
    // Node runs a file even if its package says `sideEffects: false`, and knows no condition `module`.
    ignoreAnnotations: true,
    conditions: [],
    platform: "node",
    // Only this format allows `await` at the top level. Nothing is left to import or export, so it fits into a function.
    format: "esm",
    banner: { js: "(async function ($host, require) {" },
    footer: { js: "})" },
    define: { "import.meta": "{}" },
    // Errors are often told apart by the names of their classes.
    keepNames: true,
    target: USER_CODE_TARGET,
    sourcemap: "external",
    sourcesContent: false,
    write: false,
    logLevel: "silent",
    plugins: [modulesOfHost(setup, shared), ...sourceReadingPlugins({ files, replaced })],
  });
  const textOf = (ending: string): string => outputFiles.find(({ path }) => path.endsWith(ending))!.text;
  return {
    code: textOf(".mjs"),
    map: JSON.parse(textOf(".mjs.map")),
    files: [...files],
    shared: [...shared],
  };
}

const API = "muchado/clients";

/**
 * Has the bundle ask its host for Node's modules, the shared packages and `muchado/clients`, and takes a pinned package before the project's.
 * @param found gets the files of the shared packages
 */
function modulesOfHost({ shared, installed }: ClientProcessSetup, found: Set<string>): Plugin {
  const isShared = (path: string): boolean =>
    SDK_IMPORT.test(path) || shared.some((name) => path === name || path.startsWith(`${name}/`));
  const isPinned = (path: string, from: string): boolean =>
    installed !== undefined &&
    !from.startsWith(installed) &&
    existsSync(join(installed, /^(@[^/]+\/)?[^/]+/.exec(path)![0]));
  return {
    name: "modules-of-host",
    setup(build) {
      build.onResolve({ filter: /^[^./]/ }, async ({ path, kind, resolveDir: from, pluginData }) => {
        if (path === API || isBuiltin(path)) return { path, namespace: ENGINE_NAMESPACE };
        if (pluginData === found || isAbsolute(path)) return undefined;
        const resolveDir = isPinned(path, from) ? dirname(installed!) : from;
        const place = { resolveDir, pluginData: found };
        if (!isShared(path)) return resolveDir === from ? undefined : build.resolve(path, { ...place, kind });
        const resolved = await build.resolve(path, { ...place, kind: "require-call" });
        if (resolved.errors.length > 0) return undefined;
        found.add(resolved.path);
        return { path: resolved.path, namespace: ENGINE_NAMESPACE };
      });
      build.onLoad({ filter: /^/, namespace: ENGINE_NAMESPACE }, ({ path }) => ({
        contents: `module.exports = ${path === API ? "$host.api" : `$host.load(${JSON.stringify(path)})`};`,
      }));
    },
  };
}
