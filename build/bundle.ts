/**
 * Makes `lib`, what the command, `import "muchado"` and `require("muchado")` load: the modules of `dist/src` joined into one
 * script, which `bin/load-engine.js` keeps compiled, and small files that stand for those that are loaded by name. Models stay as
 * they are, so that places in them are found.
 */

import { createHash } from "node:crypto";
import { cp, mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build, type Plugin } from "esbuild";
import { loadCatalog } from "../models/all.ts";
import { bundleAsset } from "../src/app/runner/files/page-assets.ts";
import { NAMED_MODELS_FOLDER } from "../src/modelling/model/bundling/bundled-models.ts";

const root = fileURLToPath(new URL("../../", import.meta.url));
const [dist, lib] = [join(root, "dist"), join(root, "lib")];
const engine = join(dist, "src");

const slashes = (path: string): string => path.replaceAll("\\", "/");

/** By which a module is loaded, whatever it is part of. */
const nameOf = (module: string): string => slashes(relative(engine, module));

/** The modules below a folder, tests and what only they need left out. */
async function modulesBelow(folder: string): Promise<string[]> {
  const files = await readdir(folder, { recursive: true });
  return files.filter(isShipped).map((file) => join(folder, file));
}

/** Modules that need next to nothing of the engine: a thread that begins soon, and what waits for packages that can only be imported. */
const ALONE = [
  "app/runner/process/supervisor.js",
  "verdicts/judge/exit-codes.js",
  "search/explore/calls/watch-threads.js",
  "search/explore/calls/follow-call.js",
  "systems/nodes/hosts/javascript/watchdog-worker.js",
  "systems/compiled/clang-package.js",
  "proofs/prove/solver/z3-worker.js",
  "base/toolchain/processes/broker-process.js",
  "base/toolchain/processes/relay-worker.js",
  "base/toolchain/processes/pipes.js",
  "app/embed/vitest.js",
];

/** The modules with which the scripts of `bin` start a process. */
const MAINS = ["app/cli/main.js", "app/runner/child-main.js"];

const isTest = (file: string): boolean => /(^|[\\/])test([\\/]|$)/.test(file);

const isShipped = (file: string): boolean => /\.js$/.test(file) && !isTest(file);

/** The modules that the package exports. */
async function doors(): Promise<string[]> {
  const manifest = await readFile(join(root, "package.json"), "utf8");
  return [...manifest.matchAll(/"\.\/lib\/(src\/[^"]+\.js)"/g)].map(([, file]) => join(dist, file!));
}

/** What others load by name: besides those, what models import, and what threads begin with. */
async function entries(): Promise<string[]> {
  const found = new Set([...(await doors()), ...MAINS.map((main) => join(engine, main))]);
  for (const folder of ["models", "properties", "src"]) {
    const isEngine = folder === "src";
    for (const module of await modulesBelow(join(dist, folder))) {
      if (module.startsWith(join(engine, "reports/page/client"))) continue;
      const text = await readFile(module, "utf8");
      const named = isEngine
        ? /new URL\("(\.[^"]+\.js)", import\.meta\.url\)/g
        : /from "([^"]+\/src\/[^"]+)"/g;
      for (const [, path] of text.matchAll(named)) found.add(join(module, "..", path!));
      if (isEngine && text.includes("module: import.meta.url")) found.add(module);
    }
  }
  for (const alone of ALONE) found.delete(join(engine, alone));
  found.add(join(engine, "app/embed/matchers.js"));
  return [...found].filter((file) => file.startsWith(engine));
}

/** In one script, modules have to be told where they are, and how to import what is not in there. */
const surroundings: Plugin = {
  name: "surroundings",
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]dist[\\/]src[\\/].*\.js$/ }, async ({ path }) => {
      const text = await readFile(path, "utf8");
      const place = `new URL(${JSON.stringify(nameOf(path))}, engineUrl).href`;
      return {
        contents: text
          .replaceAll(/^ *\/\*\*[\s\S]*?\*\/\n/gm, "")
          // Where it stands between quotes, a module speaks of it.
          .replaceAll(/(?<!["'`])import\.meta\.url(?!["'`])/g, place)
          .replaceAll(/(?<![#.\w])import\((?!")/g, "importFrom("),
      };
    });
  },
};

/** Where there are only CommonJS modules, as in jest, what is imported is required. */
const BANNER = `const engineUrl = require("node:url").pathToFileURL(__filename).href;
const importFrom = module.import ?? (async (name) => require(name));
const later = (name) => new Proxy({}, { get: (kept, key) => (kept.exports ??= require(name))[key] });
`;

/** Parts of Node that take long to load, and that most commands never use. */
const LATER = /require\(("node:(?:crypto|zlib)")\)/g;

/** Packages that each command needs, and that cannot be required everywhere: they are part of the script. */
const WITHIN = ["yargs"];

/** All others are loaded when they are needed. */
async function packagesBeside(): Promise<string[]> {
  const manifest = JSON.parse(await readFile(join(root, "package.json"), "utf8"));
  const { dependencies, devDependencies, optionalDependencies, peerDependencies } = manifest;
  const all = { ...dependencies, ...devDependencies, ...optionalDependencies, ...peerDependencies };
  return Object.keys(all).filter((name) => !WITHIN.includes(name));
}

/** The licenses of the packages that files belong to. */
async function licensesOf(files: readonly string[]): Promise<string> {
  const packages = files.flatMap((file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file) ?? []);
  const texts = [...new Set(packages)].sort().map(async (folder) => {
    const named = (await readdir(join(root, folder))).find((name) => /^licen[cs]e/i.test(name));
    if (named === undefined) throw new Error(`${folder} has no license`);
    return `${folder.replace(/.*node_modules\//, "")}\n\n${await readFile(join(root, folder, named), "utf8")}`;
  });
  return (await Promise.all(texts)).join("\n\n");
}

/** The modules in one script, which gives a function for each that is loaded by name. */
async function joinModules(modules: readonly string[]): Promise<string> {
  const functions = modules.map(nameOf).map((name) => `"${name}": () => require("./${name}")`);
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    metafile: true,
    stdin: { contents: `module.exports = { ${functions.join(", ")} };`, resolveDir: engine },
    write: false,
    bundle: true,
    platform: "node",
    external: await packagesBeside(),
    alias: { "string-width": join(dist, "build/text-width.js") },
    format: "cjs",
    target: "node26",
    define: { "import.meta.url": "engineUrl" },
    // Packages have a form that can be required, which loads sooner.
    supported: { "dynamic-import": false },
    banner: { js: BANNER },
    plugins: [surroundings],
    logLevel: "warning",
  });
  await write(join(lib, "LICENSES.txt"), await licensesOf(Object.keys(metafile.inputs)));
  const text = outputFiles[0]!.text.replaceAll(LATER, "later($1)");
  // One byte for each character is read sooner.
  return text.replaceAll(/[^\0-\x7f]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** What each module exports. */
async function exportsOf(modules: readonly string[]): Promise<ReadonlyMap<string, readonly string[]>> {
  const { metafile } = await build({
    entryPoints: [...modules],
    absWorkingDir: root,
    outdir: lib,
    write: false,
    metafile: true,
    bundle: true,
    platform: "node",
    packages: "external",
    format: "esm",
    logLevel: "warning",
  });
  return new Map(
    Object.values(metafile.outputs).map(({ entryPoint, exports }) => [join(root, entryPoint!), exports]),
  );
}

async function write(path: string, text: string): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text);
}

/** What one file writes to import another. */
function pathTo(file: string, from: string): string {
  const path = slashes(relative(dirname(from), file));
  return JSON.stringify(path.startsWith(".") ? path : `./${path}`);
}

await rm(lib, { recursive: true, force: true });
const modules = await entries();
const script = await joinModules(modules);
const scriptFile = join(lib, "src/engine.cjs");
// Whoever keeps it compiled has to know whether it is still the same.
await write(scriptFile, `// ${createHash("sha256").update(script).digest("hex")}\n${script}`);
for (const [module, names] of await exportsOf(modules)) {
  const file = join(lib, relative(dist, module));
  const part = `[${JSON.stringify(nameOf(module))}]();\n`;
  const named = names.map((name) => (name === "default" ? "default: standard" : name)).join(", ");
  const loaded = `import { createRequire } from "node:module";
const engine = createRequire(import.meta.url)(${pathTo(join(root, "bin/load-engine.js"), file)});
${names.length === 0 ? "" : `export const { ${named} } = `}engine${part}`;
  await write(file, names.includes("default") ? `${loaded}export default standard;\n` : loaded);
  await write(file.replace(/js$/, "cjs"), `module.exports = require(${pathTo(scriptFile, file)})${part}`);
}
for (const door of await doors()) {
  const file = join(lib, relative(dist, door));
  const text = `export * from ${pathTo(door, file)};\n`;
  await write(file.replace(/js$/, "d.ts"), text);
  await write(file.replace(/js$/, "d.cts"), text);
}
for (const alone of ALONE) await cp(join(engine, alone), join(lib, "src", alone));
// What runs in the browser is joined by itself.
for (const [folder, part] of [
  [engine, "trace-page.js"],
  [engine, "explorer-page.js"],
  [join(root, "src"), "page.css"],
] as const) {
  const text = await bundleAsset(pathToFileURL(join(folder, "reports/page/client", part)));
  await write(join(lib, "src/reports/page/client", part), text);
}
for (const folder of ["models", "properties"]) {
  const from = join(dist, folder);
  const isNeeded = (file: string): boolean =>
    !isTest(relative(from, file)) && /^[^.]*$|\.js(on|\.map)?$/.test(relative(from, file));
  await cp(from, join(lib, folder), { recursive: true, filter: isNeeded });
  // A user's model that imports a bundled one needs its types.
  for (const module of await modulesBelow(from)) {
    const file = relative(dist, module).replace(/js$/, "d.ts");
    const types = await readFile(join(dist, file), "utf8");
    await write(join(lib, file), types.replaceAll("../src/", "../../dist/src/"));
  }
}
// `muchado/models/NAME` stays the same when a model's file moves.
// Asking for the one protocol outside of `catalog` gives all models in TypeScript, and parses no program.
for (const { model, reference, needsCompiler } of await loadCatalog("raft-etcd")) {
  if (reference.argument !== undefined || needsCompiler) continue;
  const file = join(NAMED_MODELS_FOLDER, model.name);
  const module = join(lib, relative(dist, fileURLToPath(reference.module)));
  for (const ending of [".js", ".d.ts"])
    await write(file + ending, `export { default } from ${pathTo(module, file)};\n`);
}
