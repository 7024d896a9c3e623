/** Analyses the programs that are open in an editor, with their imports, for the language server. */

import { dirname, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { definitionAt } from "../../../systems/language/editor/definition.ts";
import { parseWithImports } from "../../../systems/language/parser/join-imports.ts";
import { parseAndCheckProgram } from "../../../systems/language/read-program.ts";
import type { ImportDeclaration, Program, Span } from "../../../systems/language/syntax/ast.ts";
import { fileContainingSpan, type LanguageError } from "../../../systems/language/syntax/errors.ts";
import { typeCheckProgram } from "../../../systems/language/types/check.ts";
import type { TypedProgram } from "../../../systems/language/types/typed.ts";
import { readText } from "../files/text-file.ts";

/** A text that is open in an editor. */
export interface EditorDocument {
  readonly uri: string;
  getText(): string;
}

/** A part of a line, as the protocol has it: lines and characters count from 0. */
interface Range {
  readonly start: { readonly line: number; readonly character: number };
  readonly end: { readonly line: number; readonly character: number };
}

/** As the protocol numbers them. */
const Severity = { error: 1, warning: 2 } as const;

export class EditorProgramAnalyzer<Text extends EditorDocument> {
  readonly #documents: { all(): readonly Text[] };

  constructor(documents: { all(): readonly Text[] }) {
    this.#documents = documents;
  }

  /** Parses a text as far as its errors allow. */
  programIn(text: Text, source = text.getText()): Program {
    return parseWithImports(source, pathOf(text), this.#read).program;
  }

  /** Parses a text and infers its types, as far as its errors allow. */
  typedIn(text: Text, source?: string): TypedProgram {
    return typeCheckProgram(this.programIn(text, source)).typed;
  }

  /** The texts whose errors may depend on `changed`: itself, and all that import something. */
  concernedBy(changed: Text): Text[] {
    const others = this.#documents.all().filter(({ uri }) => uri !== changed.uri);
    return [changed, ...others.filter((text) => importsOf(this.programIn(text)).length > 0)];
  }

  /** The errors and warnings of a program. Those in an imported file are shown at the import. */
  diagnosticsOf(text: Text): object[] {
    const file = pathOf(text);
    const read = parseAndCheckProgram(text.getText(), file, this.#read);
    const all = [...read.errors, ...("typed" in read ? read.typed.warnings : [])];
    const imports = all.every((error) => error.file === file) ? [] : importsOf(this.programIn(text));
    return all.map((error, i) => {
      const by = imports.find(({ name }) => join(dirname(file), name.text) === error.file) ?? imports[0];
      const isElsewhere = error.file !== file && by !== undefined;
      const place = isElsewhere ? `${error.file}:${error.line}:${error.column}: ` : "";
      const message = `${place}${error.message}${error.hint === undefined ? "" : `\n${error.hint}`}`;
      return {
        range: isElsewhere ? rangeOf(by.name.span) : placeOf(error),
        severity: i < read.errors.length ? Severity.error : Severity.warning,
        source: "muchado",
        message,
      };
    });
  }

  /** The declaration of the name at `offset`. For the path of an import, it is the beginning of that file. */
  definitionAt(text: Text, offset: number): { readonly uri: string; readonly range: Range } | undefined {
    const typed = this.typedIn(text);
    const { program } = typed;
    const found = definitionAt(typed, offset);
    if (found === undefined) return undefined;
    const { name } = found;
    if (importsOf(program).some((one) => one.name === name)) {
      const start = { line: 0, character: 0 };
      return { uri: uriOf(join(dirname(program.file), name.text)), range: { start, end: start } };
    }
    const file = fileContainingSpan(program, name.span);
    return { uri: file === program.file ? text.uri : uriOf(file), range: rangeOf(name.span) };
  }

  /** Reads a file from the editor if it is open there. Compares paths, since editors escape URIs differently. */
  readonly #read = (path: string): string =>
    this.#documents
      .all()
      .find((text) => pathOf(text) === resolve(path))
      ?.getText() ?? readText(path);
}

const importsOf = ({ declarations }: Program): ImportDeclaration[] =>
  declarations.filter(({ kind }) => kind === "import") as ImportDeclaration[];

const pathOf = ({ uri }: EditorDocument): string => (uri.startsWith("file:") ? fileURLToPath(uri) : uri);
const uriOf = (path: string): string => pathToFileURL(resolve(path)).href;

const placeOf = ({ line, column, length }: Pick<LanguageError, "line" | "column" | "length">): Range => ({
  start: { line: line - 1, character: column - 1 },
  end: { line: line - 1, character: column - 1 + length },
});

/** The range of a name, which does not go beyond its line. */
const rangeOf = ({ line, column, start, end }: Span): Range => placeOf({ line, column, length: end - start });
