/** The front end: from a program's text to the typed program that the compiler takes. */

import { existsSync, readFileSync } from "node:fs";
import { parseWithImports, type ReadFile } from "./parser/join-imports.ts";
import type { LanguageError } from "./syntax/errors.ts";
import { type TypeCheckResult, typeCheckProgram } from "./types/check.ts";

/** Parses a program with its imports, and type-checks it unless one of the files has a syntax error. */
export function parseAndCheckProgram(
  source: string,
  file: string,
  read: ReadFile = readFile,
): TypeCheckResult | { readonly errors: readonly LanguageError[] } {
  const { program, errors } = parseWithImports(source, file, read);
  return errors.length > 0 ? { errors } : typeCheckProgram(program);
}

function readFile(path: string): string {
  if (!existsSync(path)) throw new Error(`${path}: there is no such file`);
  return new TextDecoder().decode(readFileSync(path));
}
