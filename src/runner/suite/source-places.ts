/** Finds the source positions of a model and its actions, for the annotations of CI reports. */

import { existsSync } from "node:fs";
import { Session } from "node:inspector";
import { dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { sourcePosition } from "../../explore/calls/source-position.ts";
import type { Instance } from "../../model/instance.ts";
import { isEngineFile } from "../../model/stack.ts";
import type { FileLocation } from "../../report/pipeline/pipeline-report.ts";
import type { PlannedRun } from "../plan/plan.ts";

/** The file that a run's model is written in, if it is one of the repository. */
export function fileOf({ file, origin }: PlannedRun): string | undefined {
  const script = fileURLToPath(origin.module);
  if (file !== undefined || isEngineFile(script)) return file && fromRoot(file);
  return fromRoot(sourcePosition({ file: script, line: 0, column: 0 })?.file ?? script);
}

/** A temporary global through which V8's inspector reaches a function. */
const HOOK = "__muchadoFunction";

/**
 * The position of each action's and fault's body, as far as V8 and source maps know it. Only files in the repository
 * are named, since reports point into it.
 */
export function placesOfActions({ model, bounds }: Instance): { readonly [action: string]: FileLocation } {
  const { actions, faults } = model.system(bounds);
  const bodies = Object.entries({ ...actions, ...faults }).map(([name, { body }]) => [name, body] as const);
  const session = new Session();
  session.connect();
  try {
    const scripts = new Map<string, string>();
    session.on("Debugger.scriptParsed", ({ params: { scriptId, url } }) => scripts.set(scriptId, url));
    session.post("Debugger.enable");
    const found = bodies.flatMap(([name, body]) => {
      const at = locationOf(session, body);
      const place = at && sourcePlace(scripts.get(at.scriptId), at.lineNumber, at.columnNumber ?? 0);
      return place === undefined ? [] : [[name, place] as const];
    });
    return Object.fromEntries(found);
  } finally {
    session.disconnect();
  }
}

interface Location {
  readonly scriptId: string;
  /** From 0. */
  readonly lineNumber: number;
  readonly columnNumber?: number | undefined;
}

function locationOf(session: Session, body: unknown): Location | undefined {
  const global = globalThis as { [HOOK]?: unknown };
  global[HOOK] = body;
  let location: Location | undefined;
  session.post("Runtime.evaluate", { expression: HOOK }, (_, answer) => {
    const objectId = answer?.result?.objectId;
    if (objectId === undefined) return;
    session.post("Runtime.getProperties", { objectId, ownProperties: true }, (_, properties) => {
      const internal = properties?.internalProperties ?? [];
      location = internal.find(({ name }) => name === "[[FunctionLocation]]")?.value?.value as
        | Location
        | undefined;
    });
  });
  delete global[HOOK];
  return location;
}

/** Maps a position in a script to its original source. */
function sourcePlace(url: string | undefined, line: number, column: number): FileLocation | undefined {
  if (url === undefined || !url.startsWith("file:")) return undefined;
  const script = fileURLToPath(url);
  if (isEngineFile(script)) return undefined;
  const at = sourcePosition({ file: script, line, column });
  const file = at && fromRoot(at.file);
  return at && file ? { file, line: at.line + 1, column: at.column + 1 } : undefined;
}

/**
 * The path of a file from the repository's root, with `/` between folders. Outside a repository, the root is the
 * working directory. `undefined` for a file outside the root or in an installed package.
 */
export function fromRoot(file: string): string | undefined {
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
