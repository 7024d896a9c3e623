/** Bundles a user's module with what it imports from near it. The engine and installed packages stay outside. */

import { readFile } from "node:fs/promises";
import { dirname, resolve, sep } from "node:path";
import { pathToFileURL } from "node:url";
import type { BuildFailure, Plugin } from "esbuild";
import { displayPath } from "../stack.ts";
import { bundledModelFile } from "./bundled-models.ts";
import { buildWithEsbuild, USER_CODE_TARGET } from "./bundler.ts";
import { ENGINE_NAMESPACE, engineImportNameOf, engineModuleUrls } from "./engine-modules.ts";

/** An ES module, and its source map. */
export interface Bundle {
  readonly code: string;
  readonly map: { readonly mappings: string };
}

export interface BundleOptions {
  /** A path that ends with `.mjs`. Nothing is written there, but the paths in the source map start at its folder. */
  readonly outfile: string;
  /** Gets the files of the bundle, and the missing ones that it looks for. */
  readonly files: Set<string>;
  /** By default, `console.log` and its like become `console.error`, since stdout belongs to the results. */
  readonly keepsConsole?: boolean;
  /** By the absolute path of a file, the text to bundle in place of its own. */
  readonly replaced?: ReadonlyMap<string, string> | undefined;
}

const CHATTER = ["log", "info", "debug", "dir", "table"];

/** @throws an error that {@link explainBundleError} explains */
export async function bundleModule(
  path: string,
  { outfile, files, keepsConsole, replaced }: BundleOptions,
): Promise<Bundle> {
  const { outputFiles } = await buildWithEsbuild({
    entryPoints: [resolve(path)],
    outfile,
    bundle: true,
    // Node runs a file even if its package says `sideEffects: false`.
    ignoreAnnotations: true,
    platform: "node",
    format: "esm",
    target: USER_CODE_TARGET,
    loader: { ".TS": "ts", ".MTS": "ts", ".JS": "js", ".MJS": "js" },
    sourcemap: "external",
    write: false,
    logLevel: "silent",
    define: keepsConsole
      ? {}
      : Object.fromEntries(CHATTER.map((method) => [`console.${method}`, "console.error"])),
    banner: { js: requireBeside(resolve(path)) },
    plugins: [engine, installedPackages, ...sourceReadingPlugins({ files, replaced })],
  });
  const textOf = (ending: string): string => outputFiles.find(({ path }) => path.endsWith(ending))!.text;
  return { code: textOf(".mjs"), map: JSON.parse(textOf(".mjs.map")) };
}

/** The plugins that read the files of a bundle: they list them, replace their texts, and keep `import.meta.url` and `__dirname` right. */
export const sourceReadingPlugins = ({
  files,
  replaced,
}: Pick<BundleOptions, "files" | "replaced">): Plugin[] => [
  fileCollectorPlugin(files),
  ownPlaces(replacementPlugin(replaced)),
  replacementPlugin(replaced),
];

/** Why the module at `path` could not be bundled, with file, line and column; `undefined` for any other error. */
export function explainBundleError(path: string, error: unknown): string | undefined {
  const [first] = (error as Partial<BuildFailure>).errors ?? [];
  if (first === undefined) return undefined;
  const { file, line, column } = first.location ?? { file: path };
  const place = line === undefined ? path : `${displayPath(resolve(file))}:${line}:${column! + 1}`;
  return `${place}: ${first.text.replace(`${ENGINE_NAMESPACE}:muchado`, "muchado")}`;
}

/** CommonJS files in a bundle require Node's modules and installed packages. */
const requireBeside = (path: string): string =>
  `import { createRequire as $createRequire } from "node:module"; const require = $createRequire(${JSON.stringify(path)});`;

/**
 * Collects the files of a bundle, even if it fails, and the missing ones that it looks for: the user may still create
 * them.
 */
const fileCollectorPlugin = (files: Set<string>): Plugin => ({
  name: "noting",
  setup(build) {
    build.onResolve({ filter: /^\./ }, ({ path, resolveDir }) => {
      const stem = path.replace(/\.js$/, "");
      for (const name of [path, `${stem}.ts`, `${stem}.js`]) files.add(resolve(resolveDir, name));
      return undefined;
    });
    build.onLoad({ filter: /^/, namespace: "file" }, ({ path }) => void files.add(path));
  },
});

/**
 * Resolves `muchado`, and the sources of this very package, to the engine that is running. Its exports are listed one by
 * one, so that a name it does not have is an error with a place.
 */
const engine: Plugin = {
  name: "engine",
  setup(build) {
    build.onResolve({ filter: /^muchado(\/|$)/ }, ({ path }) =>
      engineModuleUrls.has(path) ? { path, namespace: ENGINE_NAMESPACE } : undefined,
    );
    build.onResolve({ filter: /^muchado\/models\// }, ({ path }) => {
      const file = bundledModelFile(path);
      const text = `${path} is no bundled model that can be imported; docs/reference/proofs.md says which are`;
      return file === undefined ? { errors: [{ text }] } : { path: file };
    });
    build.onResolve({ filter: /^\..*\.[tj]s$/ }, ({ path, resolveDir }) => {
      const name = engineImportNameOf(resolve(resolveDir, path));
      return name === undefined ? undefined : { path: name, namespace: ENGINE_NAMESPACE };
    });
    build.onResolve({ filter: /^file:/ }, ({ path }) => ({ path, external: true }));
    build.onLoad({ filter: /^/, namespace: ENGINE_NAMESPACE }, async ({ path }) => {
      const { href } = engineModuleUrls.get(path)!;
      const names = Object.keys((await import(href)) as object);
      return { contents: `export { ${names.join(", ")} } from ${JSON.stringify(href)};` };
    });
  },
};

const replacementPlugin = (replaced: BundleOptions["replaced"]): Plugin => ({
  name: "replacing",
  setup(build) {
    if (replaced === undefined) return;
    build.onLoad({ filter: /^/, namespace: "file" }, ({ path }) =>
      replaced.has(path) ? { contents: replaced.get(path)!, loader: "default" } : undefined,
    );
  },
});

/** Makes `import.meta.url` and its relatives name the original file, so that a module finds the files beside it. */
const ownPlaces = (reading: Plugin): Plugin => ({
  name: "own-places",
  setup(build) {
    build.onLoad({ filter: /\.[cm]?[jt]s$/i }, async ({ path }) => {
      const text = await readFile(path, "utf8");
      if (!/import\.meta\.|__dirname|__filename/.test(text)) return undefined;
      const file = JSON.stringify(path);
      const folder = JSON.stringify(dirname(path));
      // Unlike `transform`, this reads the file's tsconfig.json.
      const transformed = build.esbuild.build({
        entryPoints: [path],
        outfile: `${path}.out`,
        platform: "node",
        loader: { ...build.initialOptions.loader },
        write: false,
        logLevel: "silent",
        sourcemap: "inline",
        plugins: [reading],
        define: {
          "import.meta.url": JSON.stringify(pathToFileURL(path).href),
          "import.meta.filename": file,
          "import.meta.dirname": folder,
          __filename: file,
          __dirname: folder,
        },
      });
      return transformed.then(
        ({ outputFiles }) => ({ contents: outputFiles[0]!.text }),
        ({ errors }: BuildFailure) => ({ errors }),
      );
    });
  },
});

/** Keeps installed packages out of the bundle, except JSON files, which not every Node can import. */
const installedPackages: Plugin = {
  name: "installed-packages",
  setup(build) {
    build.onResolve({ filter: /^[^./]/ }, async ({ path, kind, resolveDir, pluginData }) => {
      if (pluginData === installedPackages || kind === "entry-point" || path.includes(":")) return undefined;
      const found = await build.resolve(path, { kind, resolveDir, pluginData: installedPackages });
      if (!found.path.includes(`${sep}node_modules${sep}`) || found.path.endsWith(".json")) return found;
      return { path: kind === "require-call" ? found.path : pathToFileURL(found.path).href, external: true };
    });
  },
};
