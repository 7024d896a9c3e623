/** Checks the types of a model file beside its search, with the TypeScript that is installed for it. */

import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { writeAtomically } from "../../../base/atomic-write.ts";
import { NAMED_MODELS_FOLDER } from "../../../modelling/model/bundling/bundled-models.ts";
import { engineModuleUrls } from "../../../modelling/model/bundling/engine-modules.ts";
import { displayPath, packageFolder } from "../../../modelling/model/stack.ts";
import { tryToWriteFile } from "../files/try-to-keep.ts";
import { temporaryFile } from "./model-file.ts";

const MANIFEST = "typescript/package.json";
const MAX_SHOWN = 10;
/** The time limit for the compiler. */
const MAX_MILLISECONDS = 30_000;
/** Errors about what is installed and configured, such as the types of Node: only the project's own settings can decide those. */
const OF_SETTINGS = /^TS(2304|2307|2578|2580|2591|2688|2882|7016):|'ImportMeta'/;

/** The type errors in a model file and in what it imports, as `file:line:column: message`. None without TypeScript. */
export async function typeErrorsIn(file: string, signal: AbortSignal): Promise<string[]> {
  const compiler = /\.m?ts$/.test(file) ? compilerFor(file) : undefined;
  if (compiler === undefined) return [];
  const project = temporaryFile("tsconfig", ".json");
  const settings = JSON.stringify({ files: [resolve(file)], compilerOptions: compilerOptions() });
  if (!tryToWriteFile(project, () => writeAtomically(project, settings))) return [];
  const output = await new Promise<string>((resolve) => {
    const words = [compiler, "--project", project, "--pretty", "false"];
    execFile(process.execPath, words, { signal, timeout: MAX_MILLISECONDS }, (_, stdout) => resolve(stdout));
  }).catch(() => "");
  const errors = [...output.matchAll(/^(.+)\((\d+),(\d+)\): error (.*)$/gm)]
    .filter(([, path, , , message]) => !/node_modules|\.json$/.test(path!) && !OF_SETTINGS.test(message!))
    .map(([, path, line, column, message]) => `${displayPath(resolve(path!))}:${line}:${column}: ${message}`);
  const more = errors.length - MAX_SHOWN;
  return more > 1 ? [...errors.slice(0, MAX_SHOWN), `and ${more} more type errors`] : errors;
}

function compilerFor(file: string): string | undefined {
  try {
    const manifest = createRequire(resolve(file)).resolve(MANIFEST);
    const { bin } = JSON.parse(readFileSync(manifest, "utf8")) as { readonly bin: { readonly tsc: string } };
    return join(dirname(manifest), bin.tsc);
  } catch {
    return undefined;
  }
}

function compilerOptions(): object {
  const declarations = (module: URL): string =>
    fileURLToPath(module)
      .replace(join(packageFolder, "lib"), join(packageFolder, "dist"))
      .replace(/\.js$/, ".d.ts");
  return {
    noEmit: true,
    strict: true,
    noImplicitAny: false,
    skipLibCheck: true,
    types: [],
    target: "esnext",
    module: "esnext",
    moduleResolution: "bundler",
    allowImportingTsExtensions: true,
    resolveJsonModule: true,
    paths: {
      ...Object.fromEntries([...engineModuleUrls].map(([name, module]) => [name, [declarations(module)]])),
      "muchado/models/*": [join(NAMED_MODELS_FOLDER, "*.d.ts")],
    },
  };
}
