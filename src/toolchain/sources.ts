/** Finds and edits the source files that a compiler gets, in any language. */

import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";

/** Replaces `text`, which must occur exactly once in the sources, with `by`. */
export interface Replacement {
  readonly text: string;
  readonly by: string;
}

/** The code does not compile, or there is no compiler. The message has the compiler's output. */
export class CompileError extends Error {
  override readonly name = "CompileError";
}

/** The path of a source file. For a model that was built into `dist` or `lib`, it also looks in the original folder. */
export function sourceAt(file: string | URL): string {
  const path = String(file).startsWith("file:") ? fileURLToPath(file) : resolve(String(file));
  // The package itself may be below such a folder, as in /usr/lib/node_modules.
  const written = [...path.matchAll(/[\\/](?:dist|lib)(?=[\\/])/g)]
    .filter(({ 0: part, index }) => existsSync(path.slice(0, index + part.length)))
    .map(({ 0: part, index }) => path.slice(0, index) + path.slice(index + part.length));
  return [path, ...written].find((one) => existsSync(one)) ?? path;
}

/** @throws CompileError unless the text occurs exactly once */
export function replaceIn(texts: Map<string, string>, { text, by }: Replacement): void {
  const places = [...texts].flatMap(([path, whole]) =>
    whole
      .split(text)
      .slice(1)
      .map(() => path),
  );
  if (places.length !== 1)
    throw new CompileError(
      `${JSON.stringify(text)} is to be replaced, and stands in ${places.length} places of the code`,
    );
  texts.set(
    places[0]!,
    texts.get(places[0]!)!.replace(text, () => by),
  );
}
