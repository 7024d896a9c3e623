/** Loads a harness into this process, whose clocks, randomness and I/O it replaces first. */

import { readFileSync } from "node:fs";
import Module, { register, syncBuiltinESMExports } from "node:module";
import { basename, sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { isEngineFile, packageFolder } from "../../../../modelling/model/stack.ts";
import { HostError } from "../host.ts";
import { drainMicrotasks, installIntrospection, loadedModules, noteExports } from "./graph/introspection.ts";
import { trackHiddenReferences } from "./graph/notes.ts";
import { asHarness, type Harness } from "./harness.ts";
import { harnessRelativePath, type InstrumentationSetup, instrumentFile } from "./reveal-file.ts";
import { type HarnessProcessSetup, harnessBundlePath } from "./setup.ts";
import { SourceLocator } from "./source-locator.ts";
import { guardIo, type IoAttemptCallback, silenceProcessOutput } from "./world/refuse-io.ts";
import { replaceRandomness } from "./world/replace-randomness.ts";
import { installVirtualTime } from "./world/replace-time.ts";
import { currentClockAndRandomness } from "./world/world.ts";

export interface LoadedHarness {
  readonly harness: Harness<unknown>;
  /** The files that were required, and the packages' files that the bundle imports. */
  readonly modules: readonly string[];
}

/**
 * @param onIo is absent in the process that builds the harness, which runs no node
 * @throws HostError
 */
export async function loadHarness(
  setup: HarnessProcessSetup,
  onIo?: IoAttemptCallback,
): Promise<LoadedHarness> {
  const revealed = { harness: setup.harness, folder: setup.folder, mayWrite: onIo === undefined };
  const urls =
    readFileSync(harnessBundlePath(setup), "utf8").match(/(?<=")file:[^"]+\/node_modules\/[^"]+/g) ?? [];
  const imported = urls.map((url) => fileURLToPath(url)).filter((file) => !isEngineFile(file));
  silenceProcessOutput();
  // The thread of the hook takes long to start.
  loadedModules.beforeImport = () => {
    delete loadedModules.beforeImport;
    register(new URL("./load-hook.js", import.meta.url), { data: revealed });
  };
  if (imported.length > 0) loadedModules.beforeImport();
  const required = revealRequired(revealed);
  noteRequiredData(revealed);
  installVirtualTime();
  replaceRandomness(setup.random);
  if (onIo !== undefined) guardIo(onIo);
  syncBuiltinESMExports();
  installIntrospection();
  const endLoading = trackHiddenReferences();
  const file = basename(setup.harness);
  const exports = await import(pathToFileURL(harnessBundlePath(setup)).href).catch((error: unknown) => {
    const missing = /^Cannot find (?:module|package) '((?:@[^/]+\/)?\w[^/':]*)['/]/.exec(
      (error as Error)?.message,
    )?.[1];
    if (missing !== undefined)
      throw new HostError(`${file} needs the package ${missing}: run \`npm install ${missing}\``);
    throw new HostError(`${file} could not be loaded: ${new SourceLocator(setup).describe(error)}`);
  });
  if (onIo !== undefined) await finishLoading();
  endLoading();
  // The exports of a CommonJS file are the default export of its bundle.
  const harness = asHarness(exports.node ?? exports.default?.node, file);
  return { harness, modules: [...required, ...imported] };
}

/** A module may poll with immediates for ever. */
const MAX_IMMEDIATES = 1000;

/**
 * Runs what modules have begun. A promise would otherwise count as the first node's work, and be undone; and a scheduler
 * such as Bluebird's sets no further immediate while one is pending.
 */
async function finishLoading(): Promise<void> {
  const { clock } = currentClockAndRandomness.world;
  await drainMicrotasks();
  for (let left = MAX_IMMEDIATES; left > 0 && clock.immediates.length > 0; left--) {
    clock.fire(clock.immediates[0]!);
    await drainMicrotasks();
  }
}

/** Gives CommonJS modules the code of `insert-introspection.ts`. No public hook sees their exports.  @returns their files so far */
function revealRequired(revealed: InstrumentationSetup): readonly string[] {
  const files: string[] = [];
  const prototype = Module.prototype as unknown as {
    readonly exports: unknown;
    _compile(code: string, file: string, ...rest: unknown[]): unknown;
  };
  const compile = prototype._compile;
  prototype._compile = function (code, file, ...rest) {
    if (isEngineFile(file) || file.startsWith(`${packageFolder}bin${sep}`))
      return compile.call(this, code, file, ...rest);
    files.push(file);
    const name = harnessRelativePath(file, revealed);
    let result: unknown;
    loadedModules.loading.push(this);
    try {
      result = compile.call(this, instrumentFile(code, name, revealed), file, ...rest);
    } finally {
      loadedModules.loading.pop();
    }
    noteExports(name, this.exports);
    return result;
  };
  return files;
}

/** Otherwise the data would be named after the first file that requires it. */
function noteRequiredData(revealed: InstrumentationSetup): void {
  const loaders: NodeJS.RequireExtensions = Reflect.get(Module, "_extensions");
  for (const extension of [".json", ".node"]) {
    const load = loaders[extension]!;
    loaders[extension] = (module, file) => {
      load(module, file);
      noteExports(harnessRelativePath(file, revealed), module.exports);
    };
  }
}
