/** Where in a person's own file something was thrown. */

import { join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";

/** The folder of the package: what was thrown in there was not thrown by a model file. */
export const packageFolder = fileURLToPath(new URL("../../../", import.meta.url));

/** `file:line:column` of the topmost call in a file of the person's own, or else in a package; `undefined` where the error does not say. */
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

/** Where the engine's own files are: the sources, the modules built from them, and those joined into few. */
export const engineFolders = ["src", join("dist", "src"), join("lib", "src")].map((folder) =>
  join(packageFolder, folder),
);

/** Whether a built file is one of the engine's own, rather than of a model that comes with it. */
export function isEngineFile(file: string): boolean {
  return engineFolders.slice(1).some((folder) => file.startsWith(folder + sep));
}

/** A path as a person in the working directory would write it. */
export function nearest(file: string): string {
  const path = relative(process.cwd(), file);
  return path === "" || path.split(sep)[0] === ".." ? file : path;
}
