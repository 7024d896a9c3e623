/** Bundles and loads the TypeScript or JavaScript files that export models, specifications, mappings or configurations. */

import { basename, extname, join, resolve } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { writeAtomically } from "../../../base/atomic-write.ts";
import { temporaryFolder } from "../../../base/toolchain/temporary-folder.ts";
import { throwIfDiskFull } from "../../../base/write-error.ts";
import { patchBuiltInsForLibraries } from "../../../modelling/model/audit/audit.ts";
import { bundleModule, explainBundleError } from "../../../modelling/model/bundling/bundle-module.ts";
import type { ModelReference } from "../../../modelling/model/load.ts";
import type { Bound, Model } from "../../../modelling/model/model.ts";
import { userCodeLocation } from "../../../modelling/model/stack.ts";
import { thrownText } from "../../../modelling/model/thrown.ts";
import { DEFAULT_STEP_TIMEOUT_SECONDS } from "../../../search/explore/threads/watchdog.ts";
import { type UserCodeTask, withWatchdog } from "../process/command-thread.ts";
import { UsageError } from "../process/usage-error.ts";

/** The environment before any file was loaded, whose code may change it. */
export const INITIAL_PROCESS_ENV = { ...process.env };

/** A model that was found in a file, and the export it was found under. */
export interface ExportedModel {
  readonly export: string;
  readonly model: Model;
  readonly reference: ModelReference;
  /** Where the model's author wrote it. */
  readonly origin: ModelReference;
}

/** What a module exports, the default export first, and where to import it from. */
export interface LoadedModuleExports {
  readonly module: string;
  readonly exports: readonly (readonly [name: string, value: unknown])[];
}

/**
 * Opens the module at `path`. It is bundled into a temporary one, which worker threads can load too; that is removed
 * when the process ends.
 * @throws UsageError with file, line and column where the module cannot be read.
 */
export async function loadModuleExports(
  path: string,
  seconds = DEFAULT_STEP_TIMEOUT_SECONDS,
): Promise<LoadedModuleExports> {
  return openBundle(path, await bundle(path, false), seconds);
}

async function openBundle(path: string, module: string, seconds: number): Promise<LoadedModuleExports> {
  patchBuiltInsForLibraries();
  process.setSourceMapsEnabled(true);
  const exports = Object.entries(await load(module, { path, lack: "it was not loaded", seconds })).sort(
    ([a], [b]) => Number(b === "default") - Number(a === "default"),
  );
  return { module, exports };
}

/** All models that the module at `path` exports. Loading may take up to `seconds`.  @throws UsageError */
export async function loadExportedModels(
  path: string,
  seconds = DEFAULT_STEP_TIMEOUT_SECONDS,
): Promise<ExportedModel[]> {
  const opened = await openBundle(path, await bundle(path, true), seconds);
  return runWithLocatedErrors(path, () => modelsIn(path, opened));
}

/** @throws UsageError */
function modelsIn(path: string, { module, exports }: LoadedModuleExports): ExportedModel[] {
  const found = exports.filter(([, value]) => isModelLike(value));
  if (found.length === 0) {
    throw new UsageError(`${path}: no model is exported; write \`export default model({ … })\``);
  }
  const models = found.filter(([, model], i) => found.findIndex(([, other]) => other === model) === i);
  return models.map(([name, model]) => {
    const wrong = problem(model as Model);
    if (wrong !== undefined) throw new UsageError(`${path}: export ${name}: ${wrong}`);
    const origin = { module: pathToFileURL(resolve(path)).href, export: name };
    return { export: name, model: model as Model, reference: { module, export: name }, origin };
  });
}

type Exports = { readonly [name: string]: unknown };

async function load(module: string, task: UserCodeTask): Promise<Exports> {
  const { path, lack, seconds } = task;
  const loading = runWithLocatedErrors(path, () =>
    withWatchdog(task, () => import(module) as Promise<Exports>),
  );
  const ended = new AbortController();
  const late = wait(seconds * 1000, undefined, { signal: ended.signal }).then(() => {
    throw new UsageError(`${path}: ${lack} within ${seconds} s; does it wait for what never happens?`);
  });
  return Promise.race([loading, late]).finally(() => ended.abort());
}

/** Calls `read`, which runs code of the file at `path`, and reports what it throws with its position.  @throws UsageError */
export async function runWithLocatedErrors<T>(path: string, read: () => T | Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    throwIfDiskFull(error);
    throw toLocatedUsageError(path, error);
  }
}

/** What code of the file at `path` threw, with its position. */
export function toLocatedUsageError(path: string, error: unknown): UsageError {
  if (error instanceof UsageError) return error;
  const what = error instanceof Error ? thrownText(error) : `threw ${thrownText(error)}`;
  return new UsageError(`${userCodeLocation(error) ?? path}: ${what}`);
}

function isModelLike(value: unknown): boolean {
  return typeof value === "object" && value !== null && typeof (value as Model).system === "function";
}

/** Validates a model that may have bypassed the types.  @returns what is wrong, if anything */
function problem({ name, about, bounds }: Model): string | undefined {
  if (typeof name !== "string" || typeof about !== "string")
    return "a model has a `name` and says what it is `about`";
  if (typeof bounds !== "object" || bounds === null) return "a model has `bounds`, if only {}";
  for (const [bound, limits] of Object.entries<Partial<Bound> | null>(bounds)) {
    const { default: standard, min, max } = limits ?? {};
    if (![standard, min, max].every(Number.isSafeInteger)) {
      return `bound ${bound} has a default, a min and a max, all whole numbers`;
    }
    if (standard! < min! || standard! > max!)
      return `bound ${bound}: its default of ${standard} is not in ${min}..${max}`;
  }
  return undefined;
}

let folder: string | undefined;
let bundles = 0;

/** A fresh file in a folder that does not outlive the process. */
export function temporaryFile(path: string, extension: string): string {
  folder ??= temporaryFolder();
  return join(folder, `${bundles++}-${basename(path, extname(path))}${extension}`);
}

/** By the path of each module or program, the files that went into it. */
const sources = new Map<string, readonly string[]>();

/** Remembers what the module or program at `path` is made of. */
export function recordSourceFiles(path: string, files: readonly string[]): void {
  sources.set(
    resolve(path),
    files.map((file) => resolve(file)),
  );
}

/** The files that the module or program at `path` was made of when it was opened last. */
export const recordedSourceFilesOf = (path: string): readonly string[] => sources.get(resolve(path)) ?? [];

/** Bundles a module with what it imports from near it, and with the sensors of the audit if asked.  @returns the URL of the bundle. */
async function bundle(path: string, hasSensors: boolean): Promise<string> {
  const outfile = temporaryFile(path, ".mjs");
  const files = new Set<string>();
  try {
    const building = bundleModule(path, { outfile, files });
    // The parser loads while the other process builds.
    const [built, sensors] = await Promise.all([
      building,
      hasSensors ? import("../../../modelling/model/audit/instrument.ts") : undefined,
    ]);
    const plain = { code: built.code, mappings: built.map.mappings };
    const { code, mappings } = sensors?.instrumentModule(plain) ?? plain;
    const inline = Buffer.from(JSON.stringify({ ...built.map, mappings })).toString("base64");
    writeAtomically(outfile, `${code}//# sourceMappingURL=data:application/json;base64,${inline}\n`);
  } catch (error) {
    const problem = explainBundleError(path, error);
    throw problem === undefined ? error : new UsageError(problem);
  } finally {
    recordSourceFiles(path, [...files]);
  }
  return pathToFileURL(outfile).href;
}
