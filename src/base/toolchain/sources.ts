/** Finds and edits the source files that a compiler gets, in any language. */

import { existsSync, readdirSync, statSync } from "node:fs";
import { isAbsolute, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { isEditorOrOsJunkFile } from "./source-digest.ts";

/** Replaces `text`, which must occur exactly once in the sources, with `by`. */
export interface Replacement {
  readonly text: string;
  readonly by: string;
}

/** The code does not compile, or there is no compiler. The message has the compiler's output. */
export class CompileError extends Error {
  override readonly name = "CompileError";
}

/**
 * The path of a source file or folder. For a model that was built into `dist` or `lib`, it also looks in the original folder,
 * and prefers that to a folder which has nothing but the built JavaScript. A relative path does not move with a model.
 */
export function sourcePathOf(file: string | URL): string {
  const places = placesOf(file);
  const mayHaveMoved = places.length > 1 && (String(file).startsWith("file:") || isAbsolute(String(file)));
  return (mayHaveMoved ? places.find((one) => !isBuildOutput(one)) : undefined) ?? places[0]!;
}

/** Like {@link sourcePathOf}, for a program that runs the built JavaScript. */
export const builtPathOf = (file: string | URL): string => placesOf(file)[0]!;

/** The path itself and its originals, as far as they exist; just the path if none does. */
function placesOf(file: string | URL): string[] {
  const path = String(file).startsWith("file:") ? fileURLToPath(file) : resolve(String(file));
  // The package itself may be below such a folder, as in /usr/lib/node_modules.
  const written = [...path.matchAll(/[\\/](?:dist|lib)(?=[\\/])/g)]
    .filter(({ 0: part, index }) => existsSync(path.slice(0, index + part.length)))
    .map(({ 0: part, index }) => path.slice(0, index) + path.slice(index + part.length));
  const found = [path, ...written].filter((one) => existsSync(one));
  return found.length > 0 ? found : [path];
}

const BESIDE_JAVASCRIPT = /\.(d\.[cm]?ts|map|json|tsbuildinfo)$/;

/** Whether it is a folder with JavaScript, and with only such files as TypeScript's compiler writes. */
function isBuildOutput(path: string): boolean {
  let hasJavaScript = false;
  const folders = statSync(path).isDirectory() ? [path] : [];
  for (const folder of folders)
    for (const one of readdirSync(folder, { withFileTypes: true })) {
      if (one.isDirectory()) folders.push(join(folder, one.name));
      else if (/\.[cm]?js$/.test(one.name)) hasJavaScript = true;
      else if (!BESIDE_JAVASCRIPT.test(one.name) && !isEditorOrOsJunkFile(one.name)) return false;
    }
  return hasJavaScript;
}

/** An LF in the text also matches the CRLF of a checkout on Windows.  @throws CompileError unless the text occurs exactly once */
export function replaceExactlyOnce(texts: Map<string, string>, { text, by }: Replacement): void {
  const spelledIn = (whole: string): string =>
    whole.includes(text) ? text : text.replaceAll(/\r?\n/g, "\r\n");
  const places = [...texts].flatMap(([path, whole]) =>
    whole
      .split(spelledIn(whole))
      .slice(1)
      .map(() => path),
  );
  if (places.length !== 1)
    throw new CompileError(
      `${JSON.stringify(text)} is to be replaced, and stands in ${places.length} places of the code`,
    );
  const whole = texts.get(places[0]!)!;
  texts.set(
    places[0]!,
    whole.replace(spelledIn(whole), () => by),
  );
}
