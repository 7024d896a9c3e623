/** Finds the place in the user's code where an error was thrown, and tells the engine's files from the user's. */

import { join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";

/** The root folder of this package. Stack frames in its engine folders do not belong to a model file. */
export const packageFolder = fileURLToPath(new URL("../../../../", import.meta.url));

/** The frames of an error's stack that have a file, topmost first. */
function framesOf(error: unknown): { readonly file: string; readonly position: string }[] {
  const stack = error instanceof Error ? (error.stack ?? "") : "";
  return stack.split("\n").flatMap((line) => {
    const [, place, position = ""] =
      /[\s(]((?:file:\/\/|\/|[A-Za-z]:\\)[^()]*):(\d+:\d+)\)?$/.exec(line) ?? [];
    if (place === undefined) return [];
    return [{ file: place.startsWith("file:") ? fileURLToPath(place) : place, position }];
  });
}

/** `file:line:column` of the topmost stack frame in the user's own code, or else in a package; `undefined` if there is none. */
export function userCodeLocation(error: unknown): string | undefined {
  const frames = framesOf(error).filter(({ file }) => !isEngine(file));
  const frame = frames.find(({ file }) => !file.includes(`${sep}node_modules${sep}`)) ?? frames[0];
  return frame && `${displayPath(frame.file)}:${frame.position}`;
}

/** Whether the engine has thrown an error, rather than a model. */
export function isThrownByEngine(error: unknown): boolean {
  // With source maps, which test runners turn on, a stack names the sources.
  const file = framesOf(error)[0]?.file ?? "";
  return engineFolders.some((folder) => file.startsWith(folder + sep));
}

function isEngine(file: string): boolean {
  return ["bin", "dist", "lib", "node_modules", "src"].some((folder) =>
    file.startsWith(packageFolder + folder + sep),
  );
}

/** The folders of the engine: its sources, the compiled modules, and the bundle. */
export const engineFolders = ["src", join("dist", "src"), join("lib", "src")].map((folder) =>
  join(packageFolder, folder),
);

/** Whether a built file belongs to the engine, rather than to a built-in model. */
export function isEngineFile(file: string): boolean {
  return engineFolders.slice(1).some((folder) => file.startsWith(folder + sep));
}

/** The path relative to the working directory, or the absolute path if the file is outside of it. */
export function displayPath(file: string): string {
  const path = relative(process.cwd(), file);
  return path === "" || path.split(sep)[0] === ".." ? file : path;
}
