/** Finds the place in the user's code where an error was thrown, and tells the engine's files from the user's. */

import { join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";

/** The root folder of this package. Stack frames in its engine folders do not belong to a model file. */
export const packageFolder = fileURLToPath(new URL("../../../", import.meta.url));

/** `file:line:column` of the topmost stack frame in the user's own code, or else in a package; `undefined` if there is none. */
export function locate(error: unknown): string | undefined {
  const stack = error instanceof Error ? (error.stack ?? "") : "";
  let inPackage: string | undefined;
  for (const line of stack.split("\n")) {
    const [, place, row, column] =
      /[\s(]((?:file:\/\/|\/|[A-Za-z]:\\)[^()]*):(\d+):(\d+)\)?$/.exec(line) ?? [];
    if (place === undefined) continue;
    const file = place.startsWith("file:") ? fileURLToPath(place) : place;
    if (isEngine(file)) continue;
    const found = `${nearest(file)}:${row}:${column}`;
    if (!file.includes(`${sep}node_modules${sep}`)) return found;
    inPackage ??= found;
  }
  return inPackage;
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
export function nearest(file: string): string {
  const path = relative(process.cwd(), file);
  return path === "" || path.split(sep)[0] === ".." ? file : path;
}
