/** A worker thread that loads a model, builds its system, and reports the files and environment variables that were read. */

import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import type { Assignments } from "../../../modelling/model/assignments.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { loadModel, type ModelReference } from "../../../modelling/model/load.ts";
import { isEngineFile } from "../../../modelling/model/stack.ts";
import { type ExternalInputDigest, environmentVariableDigest, inputFileDigest } from "../files/input.ts";
import { serveThreadTask } from "../process/task-thread.ts";

export interface ExternalInputsTask {
  readonly reference: ModelReference;
  readonly bounds: Assignments;
  readonly faults: Assignments;
}

/** Their contents differ from one process to the next. */
const SYSTEM_FILE = /^\/(dev|proc|sys)\//;

const inputs: ExternalInputDigest[] = [];

async function* work({
  reference,
  bounds,
  faults,
}: ExternalInputsTask): AsyncGenerator<ExternalInputDigest[]> {
  // Listings of folders are left out: the checkpoint itself may change them.
  watchFiles(fs, "readFileSync");
  watchFiles(fs, "existsSync");
  watchFiles(fs.promises, "readFile");
  watchVariables(reference.module);
  syncBuiltinESMExports();
  instantiate(await loadModel(reference), bounds, faults);
  yield inputs;
}

/**
 * Records what a file function returns to the model and its packages. Ignores Node and the engine, which read only code
 * and caches.
 */
function watchFiles(owner: object, name: string): void {
  const functions = owner as { [name: string]: (...given: unknown[]) => unknown };
  const original = functions[name]!;
  functions[name] = function watched(...given) {
    const caller = callerOf(watched);
    const path = pathOf(String(given[0]));
    const result = original(...given);
    if (caller.startsWith("node:") || isEngineFile(pathOf(caller)) || SYSTEM_FILE.test(path)) return result;
    const note = (contents: unknown): unknown => {
      inputs.push(inputFileDigest(basename(path), contents));
      return contents;
    };
    return result instanceof Promise ? result.then(note) : note(result);
  };
}

/**
 * Notes the variables that the model's own code reads. Those that packages read, and a copy of all variables, are left out: they
 * include the terminal and the shell, which change without harm.
 */
function watchVariables(module: string): void {
  let isCopying = false;
  process.env = new Proxy(process.env, {
    ownKeys(variables) {
      isCopying = true;
      return Reflect.ownKeys(variables);
    },
    get: function watched(variables, name) {
      if (typeof name === "string" && !isCopying && callerOf(watched) === module)
        inputs.push(environmentVariableDigest(name, variables[name]));
      return Reflect.get(variables, name);
    },
    set: (variables, name, value) => Reflect.set(variables, name, value),
  });
}

/** The path or URL of the code that has called a running function. */
function callerOf(callee: (...given: never[]) => unknown): string {
  const { prepareStackTrace } = Error;
  const holder: { stack?: string } = {};
  Error.prepareStackTrace = (_, calls) => calls[0]?.getFileName() ?? "";
  Error.captureStackTrace(holder, callee);
  const caller = holder.stack ?? "";
  Error.prepareStackTrace = prepareStackTrace;
  return caller;
}

const pathOf = (place: string): string => (place.startsWith("file:") ? fileURLToPath(place) : place);

void serveThreadTask(work);
