/** Computes the digest of a model's code, which ties checkpoints and certificates to that model. */

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { isAbsolute, join, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin } from "esbuild";
import { printAround } from "../../language/syntax/print.ts";
import { compileNamed, type TheoremSource } from "../../language/theorem/load-theorem.ts";
import { checkProgram } from "../../language/types/check.ts";
import { engineFiles, engineNameOf } from "../../model/bundling/engine-modules.ts";
import { foreignCodeIn } from "../../model/foreign-code.ts";
import type { Instance } from "../../model/instance.ts";
import type { ModelReference } from "../../model/load.ts";
import { isEngineFile } from "../../model/stack.ts";
import { entry } from "../../schema/plain/entry.ts";
import { MUTANT_DIGESTS } from "./mutant-digests.ts";
import { KEPT_CATALOG, STABLE_DIGESTS } from "./stable-digests.ts";

/** A module with what it imports. */
interface Code {
  readonly text: string;
  readonly files: readonly string[];
  /** The imports that the text leaves out. */
  readonly imports: readonly string[];
}

/** What a digest covers. Only `old-formats` uses another scheme than the current one. */
export interface Scheme {
  /** Whether it covers the code of workspace packages and of aliases such as `#limits`, or only their names. */
  readonly coversWorkspace: boolean;
  /** Whether it covers the rules by which a program's pulls take their times. */
  readonly coversRules: boolean;
}

const CURRENT: Scheme = { coversWorkspace: true, coversRules: true };

const codes = new Map<string, Promise<Code>>();

/** Clears the cache, for a process during whose life the files may change. */
export function forgetCode(): void {
  codes.clear();
}

/** Starts the bundler early: after a search, this process may have reserved too much memory to start another one. */
export async function prepareDigests(): Promise<void> {
  const { transform } = await import("esbuild");
  await transform("");
}

/** SHA-256, in hexadecimal, of all that a model is made of: its module, and the compiled code that it runs at these bounds, if any. */
export async function modelDigest(origin: ModelReference, { root }: Instance): Promise<string> {
  const [own, foreign] = [await moduleDigest(origin), foreignCodeIn(root)];
  if (foreign.length === 0) return own;
  return createHash("sha256")
    .update([own, ...foreign].join())
    .digest("hex");
}

/**
 * SHA-256, in hexadecimal, of a model's module, its imports and its argument. It does not depend on folders, spacing or
 * comments. It omits the engine and the files that the module reads at run time. Installed packages count by name and
 * version.
 */
export async function moduleDigest(
  { module, export: name, argument }: ModelReference,
  scheme: Scheme = CURRENT,
): Promise<string> {
  const { text } = await codeOf(module, scheme);
  const hash = createHash("sha256");
  for (const part of [text, name, JSON.stringify(await portable(argument ?? null, scheme))]) {
    hash.update(`${part.length}:${part}`);
  }
  const digest = hash.digest("hex");
  const isKeptMutant =
    name === "mutantModel" && createHash("sha256").update(text).digest("hex") === KEPT_CATALOG;
  return (
    (isKeptMutant ? MUTANT_DIGESTS[(argument as { name: string }).name] : STABLE_DIGESTS.get(digest)) ??
    digest
  );
}

/** What a model can read that its digest does not cover. */
export interface Reach {
  /** The environment variables that its code names. */
  readonly variables: readonly string[];
  /** Whether it may read anything else: files, other variables, or whatever an installed package reads. */
  readonly isOpen: boolean;
}

/** Modules that bring nothing in from outside. Compiled code has a digest of its own; a program may import files. */
const SETTLED_IMPORT = /^muchado(\/compiled)?$|^(node:)?(assert|buffer|crypto|events|path|url|util)(\/|$)/;
/** New names tell the global objects from properties, locals and strings that are spelt like them. */
const MARKS = { process: "$$process", globalThis: "$$global", global: "$$global" };
const NAMED_VARIABLE = /\$\$process\??\.env\??\.([\w$]+)(?![\w$(])/g;
const READS_SURROUNDINGS =
  /\$\$process(?!\??\.std(out|err)\b)|\$\$global(?!\.(?!process\b|fetch\b))|\bfetch\(|\bimport\(|\bparseArgs\b/;

export async function reachOf({ module }: ModelReference): Promise<Reach> {
  const { text, imports } = await codeOf(module, CURRENT);
  const { transform } = await import("esbuild");
  const mayUseGlobals = /\b(process|global|globalThis)\b/.test(text);
  const marked = mayUseGlobals
    ? (await transform(text, { define: MARKS, minifyWhitespace: true })).code
    : text;
  return {
    variables: [...new Set([...marked.matchAll(NAMED_VARIABLE)].map(([, name]) => name!))].sort(),
    isOpen:
      READS_SURROUNDINGS.test(marked.replace(NAMED_VARIABLE, "")) ||
      imports.some((name) => !SETTLED_IMPORT.test(name)),
  };
}

/** Whether a model can change while its digest stays, because it may read files or the environment. */
export async function reachesBeyondDigest(origin: ModelReference): Promise<boolean> {
  const { variables, isOpen } = await reachOf(origin);
  return isOpen || variables.length > 0;
}

/** The files whose code the digest of a model covers. */
export async function filesCovered({ module }: ModelReference, scheme = CURRENT): Promise<readonly string[]> {
  return (await codeOf(module, scheme)).files;
}

export const isTheorem = (argument: unknown): argument is TheoremSource =>
  typeof argument === "object" && argument !== null && "program" in argument;

/** Makes a module's argument independent of paths: references to other modules become their digests. */
async function portable(argument: unknown, scheme: Scheme): Promise<unknown> {
  if (typeof argument !== "object" || argument === null) return argument;
  if ("module" in argument && "export" in argument) return moduleDigest(argument as ModelReference, scheme);
  if (isTheorem(argument)) {
    const { program, name, over } = argument;
    // Results of an engine whose pulls could not skip times belong to a different model.
    const rules =
      scheme.coversRules && compileNamed(checkProgram(program).typed, name).canSkipTimes
        ? ["pulls may skip times"]
        : [];
    return portable([printAround(name, program), name, over ?? null, ...rules], scheme);
  }
  const parts = Object.entries(argument).map(
    async ([name, part]) => [name, await portable(part, scheme)] as const,
  );
  return Promise.all(parts);
}

async function codeOf(module: string, scheme: Scheme): Promise<Code> {
  const path = fileURLToPath(module);
  return isEngineFile(path)
    ? { text: "", files: [], imports: [] }
    : entry(codes, `${scheme.coversWorkspace} ${path}`, () => bundle(path, scheme));
}

async function bundle(path: string, scheme: Scheme): Promise<Code> {
  const { build } = await import("esbuild");
  const { outputFiles, metafile } = await build({
    entryPoints: [path],
    bundle: true,
    write: false,
    platform: "node",
    format: "esm",
    target: "node20",
    minify: true,
    legalComments: "none",
    logLevel: "silent",
    loader: { ".node": "base64", ".wasm": "base64" },
    absWorkingDir: process.cwd(),
    metafile: true,
    plugins: [leaveOut(scheme)],
  });
  return {
    text: outputFiles[0]!.text,
    files: Object.keys(metafile.inputs).map((file) => resolve(file)),
    imports: Object.values(metafile.outputs).flatMap((output) => output.imports.map((one) => one.path)),
  };
}

/** Leaves the engine and packages out, by names that do not depend on where they are. */
const leaveOut = (scheme: Scheme): Plugin => ({
  name: "leave-out",
  setup(build) {
    build.onResolve({ filter: /^/ }, async ({ path, kind, resolveDir, pluginData }) => {
      if (kind === "entry-point" || pluginData === leaveOut) return undefined;
      const isUrl = path.startsWith("file:");
      const isLocal = isUrl || /^[./]/.test(path);
      const named = isUrl ? fileURLToPath(path) : resolve(resolveDir, path);
      const engine = engineFiles.has(path) ? path : engineNameOf(named);
      if (engine !== undefined) return { path: engine, external: true };
      if (isLocal && !named.includes(NODE_MODULES)) return isUrl ? { path: named } : undefined;
      const found = isUrl
        ? named
        : (await build.resolve(path, { kind, resolveDir, pluginData: leaveOut })).path;
      if (found.includes(NODE_MODULES)) return { path: versioned(found), external: true };
      // A package of the workspace, or an alias such as `#limits`, is the user's own code: it changes without a new version.
      const isOwn = isLocal || (scheme.coversWorkspace && isAbsolute(found) && !isEngineFile(found));
      return isOwn ? undefined : { path, external: true };
    });
  },
});

const NODE_MODULES = `${sep}node_modules${sep}`;

/** `name@1.2.3/file.js` */
function versioned(file: string): string {
  const at = file.lastIndexOf(NODE_MODULES) + NODE_MODULES.length;
  const parts = file.slice(at).split(sep);
  const name = parts.slice(0, parts[0]!.startsWith("@") ? 2 : 1);
  const rest = parts.slice(name.length);
  const manifest = readFileSync(join(file.slice(0, at), ...name, "package.json"), "utf8");
  return [`${name.join("/")}@${(JSON.parse(manifest) as { version?: string }).version}`, ...rest].join("/");
}
