/** Finds the source positions of a model and its actions, for the annotations of CI reports. */

import { existsSync } from "node:fs";
import { dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import type { Instance } from "../../../modelling/model/instance.ts";
import { isEngineFile } from "../../../modelling/model/stack.ts";
import type { FileLocation } from "../../../reports/pipeline/pipeline-report.ts";
import { inspectV8Function, scriptContainingFunction } from "../../../search/explore/calls/own-inspector.ts";
import { originalSourcePosition } from "../../../search/explore/calls/source-position.ts";
import type { PlannedRun } from "../plan/plan.ts";

/** The file that a run's model is written in, if it is one of the repository. */
export function modelSourceFile({ file, origin }: PlannedRun): string | undefined {
  const script = fileURLToPath(origin.module);
  if (file !== undefined || isEngineFile(script)) return file && pathFromRepositoryRoot(file);
  return pathFromRepositoryRoot(originalSourcePosition({ file: script, line: 0, column: 0 })?.file ?? script);
}

/**
 * The position of each action's and fault's body, as far as V8 and source maps know it. Only files in the repository
 * are named, since reports point into it.
 */
export function actionSourceLocations({ model, bounds }: Instance): {
  readonly [action: string]: FileLocation;
} {
  const { actions, faults } = model.system({ ...bounds });
  const found = Object.entries({ ...actions, ...faults }).flatMap(([name, { body }]) => {
    const place = placeOf(body);
    return place === undefined ? [] : [[name, place] as const];
  });
  return Object.fromEntries(found);
}

function placeOf(body: object): FileLocation | undefined {
  const { start } = inspectV8Function(body);
  const script = scriptContainingFunction(start);
  if (start === undefined || script === undefined || isEngineFile(script.file)) return undefined;
  const at = script.sourceOf(start.lineNumber, start.columnNumber);
  const file = at && isAbsolute(at.file) && pathFromRepositoryRoot(at.file);
  return at && file ? { file, line: at.line + 1, column: at.column + 1 } : undefined;
}

/**
 * The path of a file from the repository's root, with `/` between folders. Outside a repository, the root is the
 * working directory. `undefined` for a file outside the root or in an installed package.
 */
export function pathFromRepositoryRoot(file: string): string | undefined {
  const path = relative(rootAbove(process.cwd()), resolve(file));
  const folders = path.split(sep);
  const isOutside = path === "" || folders[0] === ".." || isAbsolute(path);
  return isOutside || folders.includes("node_modules") ? undefined : folders.join("/");
}

function rootAbove(folder: string): string {
  // In linked work trees and submodules, `.git` is a file.
  for (let at = folder; ; at = dirname(at)) {
    if (existsSync(join(at, ".git"))) return at;
    if (dirname(at) === at) return folder;
  }
}
