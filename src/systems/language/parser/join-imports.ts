/** Resolves imports: joins a program and the files that it imports into one syntax tree. */

import { dirname, join, resolve } from "node:path";
import type { Declaration, ImportDeclaration, Program, Span } from "../syntax/ast.ts";
import { errorAt, type LanguageError, sortErrors } from "../syntax/errors.ts";
import { type ParseResult, parseProgram } from "./parse.ts";

/** The text of a file.  @throws Error that says why there is none */
export type ReadFile = (path: string) => string;

/** Parses `source` and its imports. Imported declarations come first, and the theorems of imported files are left out. */
export function parseWithImports(source: string, file: string, read: ReadFile): ParseResult {
  return new ImportJoiner(source, read).join(parseProgram(source, file));
}

class ImportJoiner {
  readonly #read: ReadFile;
  readonly #imported: { readonly file: string; readonly start: number }[] = [];
  readonly #errors: LanguageError[] = [];
  /** The paths of all files that have been imported. */
  readonly #known = new Set<string>();
  #source: string;

  constructor(source: string, read: ReadFile) {
    this.#source = source;
    this.#read = read;
  }

  join(parsed: ParseResult): ParseResult {
    const declarations = [...this.#importedDeclarations(parsed, []), ...parsed.program.declarations];
    const imported = this.#imported.length > 0 ? { imported: this.#imported } : {};
    return {
      program: { ...parsed.program, source: this.#source, ...imported, declarations },
      errors: sortErrors(this.#errors),
    };
  }

  /** The declarations that a file imports. `importers` is the chain of files that led to it. */
  #importedDeclarations({ program, errors }: ParseResult, importers: readonly string[]): Declaration[] {
    this.#errors.push(...errors);
    return program.declarations.flatMap((one) =>
      one.kind === "import" ? this.#import(one, program, [...importers, program.file]) : [],
    );
  }

  #import({ name }: ImportDeclaration, importer: Program, importers: readonly string[]): Declaration[] {
    const file = join(dirname(importer.file), name.text);
    const fail = (message: string, hint: string): Declaration[] => {
      this.#errors.push(errorAt(importer, name.span, message, hint));
      return [];
    };
    const first = importers.findIndex((one) => resolve(one) === resolve(file));
    if (first >= 0) {
      const circle = [...importers.slice(first), file].join(" → ");
      return fail(`imports go in a circle: ${circle}`, "move what both need into a file of its own");
    }
    if (this.#known.has(resolve(file))) return [];
    this.#known.add(resolve(file));
    let text: string;
    try {
      text = this.#read(file);
    } catch (error) {
      return fail((error as Error).message, "a path begins in the folder of the file that imports");
    }
    const start = this.#source.length + 1;
    this.#source += `\n${text}`;
    this.#imported.push({ file, start });
    const parsed = parseProgram(text, file);
    const own = parsed.program.declarations.filter(({ kind }) => kind !== "theorem" && kind !== "import");
    return [...this.#importedDeclarations(parsed, importers), ...shiftSpans(own, start)];
  }
}

/** Copies of the declarations with each span shifted by `start`, the offset of their file in the joined source text. */
function shiftSpans(declarations: readonly Declaration[], start: number): Declaration[] {
  const text = JSON.stringify(declarations, (key, value: unknown) => {
    if (key !== "span") return value;
    const span = value as Span;
    return { ...span, start: span.start + start, end: span.end + start };
  });
  return JSON.parse(text) as Declaration[];
}
