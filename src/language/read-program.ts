/** From the text of a program to what can be compiled. */

import { existsSync, readFileSync } from "node:fs";
import { parseWithImports, type ReadFile } from "./parser/join-imports.ts";
import type { LanguageError } from "./syntax/errors.ts";
import { type Checked, checkProgram } from "./types/check.ts";

/** Parses and checks in one go, with what the program imports. Names and types are looked at only if all texts can be read. */
export function readProgram(
  source: string,
  file: string,
  read: ReadFile = readFile,
): Checked | { readonly errors: readonly LanguageError[] } {
  const { program, errors } = parseWithImports(source, file, read);
  return errors.length > 0 ? { errors } : checkProgram(program);
}

function readFile(path: string): string {
  if (!existsSync(path)) throw new Error(`${path}: there is no such file`);
  return new TextDecoder().decode(readFileSync(path));
}
