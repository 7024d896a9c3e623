/** `muchado language-server`: serves the Language Server Protocol for `.ado` on standard input and output. */

import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { SEMANTIC_TOKEN_TYPES, semanticTokensOf } from "../../../systems/language/editor/colours.ts";
import { completionsAt } from "../../../systems/language/editor/completion.ts";
import { hoverAt } from "../../../systems/language/editor/hover.ts";
import type { Program } from "../../../systems/language/syntax/ast.ts";
import { formatProgram } from "../../../systems/language/syntax/format.ts";
import { allowAnyExit } from "../../runner/process/exit.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { EditorProgramAnalyzer } from "../../runner/targets/open-programs.ts";

/** The parts of the two packages that are used here: they are optional, and the project compiles without them. */
interface Packages {
  createConnection(input: NodeJS.ReadableStream, output: NodeJS.WritableStream): Connection;
  readonly TextDocuments: new (documents: unknown) => Documents;
  readonly TextDocument: unknown;
}

interface Connection {
  onInitialize(answer: () => object): void;
  onDefinition(answer: Ask): void;
  onHover(answer: Ask): void;
  onCompletion(answer: Ask): void;
  onCodeLens(answer: Ask): void;
  onDocumentFormatting(answer: Ask): void;
  onRequest(method: string, answer: Ask): void;
  onDidChangeWatchedFiles(listen: () => void): void;
  sendDiagnostics(diagnostics: object): void;
  listen(): void;
}

type Ask = (about: {
  readonly textDocument: { readonly uri: string };
  readonly position: Position;
}) => unknown;

interface Position {
  readonly line: number;
  readonly character: number;
}

interface Document {
  readonly uri: string;
  getText(): string;
  offsetAt(position: Position): number;
  positionAt(offset: number): Position;
}

interface Documents {
  get(uri: string): Document | undefined;
  all(): Document[];
  onDidChangeContent(listen: (change: { readonly document: Document }) => void): void;
  onDidClose(listen: (change: { readonly document: Document }) => void): void;
  listen(connection: Connection): void;
}

/** Serves until the input ends.  @returns the exit code.  @throws UsageError where a package is not installed */
export async function languageServerCommand(): Promise<number> {
  const { createConnection, TextDocuments, TextDocument } = await loadPackages();
  const ended = once(process.stdin, "close");
  allowAnyExit();
  const connection = createConnection(process.stdin, process.stdout);
  const documents = new TextDocuments(TextDocument);
  const programs = new EditorProgramAnalyzer(documents);
  const about =
    (answer: (document: Document, position: Position) => unknown): Ask =>
    ({ textDocument, position }) => {
      const document = documents.get(textDocument.uri);
      return document === undefined ? null : answer(document, position);
    };
  connection.onInitialize(() => ({
    capabilities: {
      textDocumentSync: 1,
      definitionProvider: true,
      hoverProvider: true,
      completionProvider: { triggerCharacters: ["."] },
      codeLensProvider: {},
      documentFormattingProvider: true,
      semanticTokensProvider: {
        full: true,
        legend: { tokenTypes: SEMANTIC_TOKEN_TYPES, tokenModifiers: [] },
      },
    },
  }));
  const diagnose = (some: readonly Document[]): void => {
    for (const one of some)
      connection.sendDiagnostics({ uri: one.uri, diagnostics: programs.diagnosticsOf(one) });
  };
  documents.onDidChangeContent(({ document }) => diagnose(programs.concernedBy(document)));
  // An imported file that is not open is read from disk.
  connection.onDidChangeWatchedFiles(() => diagnose(documents.all()));
  documents.onDidClose(({ document }) => {
    connection.sendDiagnostics({ uri: document.uri, diagnostics: [] });
    diagnose(documents.all());
  });
  connection.onDefinition(
    about((document, position) => programs.definitionAt(document, document.offsetAt(position)) ?? null),
  );
  connection.onHover(
    about((document, position) => {
      const text = hoverAt(programs.typedIn(document), document.offsetAt(position));
      if (text === undefined) return null;
      return { contents: { kind: "markdown", value: `\`\`\`ado\n${text}\n\`\`\`` } };
    }),
  );
  connection.onCompletion(
    about((document, position) =>
      completionsAt(document.getText(), document.offsetAt(position), (text) =>
        programs.typedIn(document, text),
      ).map((label) => ({ label })),
    ),
  );
  connection.onCodeLens(about((document) => lensesOf(document, programs.programIn(document))));
  connection.onDocumentFormatting(
    about((document) => {
      const newText = formatProgram(document.getText());
      const end = document.positionAt(document.getText().length);
      return newText === undefined ? [] : [{ range: { start: { line: 0, character: 0 }, end }, newText }];
    }),
  );
  connection.onRequest(
    "textDocument/semanticTokens/full",
    about((document) => ({ data: tokensOf(document, programs.programIn(document)) })),
  );
  documents.listen(connection);
  connection.listen();
  await ended;
  return 0;
}

/** A "check" code lens above each theorem. The editor runs its command. */
function lensesOf(document: Document, { declarations }: Program): object[] {
  if (!document.uri.startsWith("file:")) return [];
  return declarations.flatMap((one) => {
    if (one.kind !== "theorem") return [];
    const target = `${fileURLToPath(document.uri)}:${one.name.text}`;
    const command = { title: "check", command: "muchado.check", arguments: [target] };
    const { start, end } = one.name.span;
    return [{ range: { start: document.positionAt(start), end: document.positionAt(end) }, command }];
  });
}

/** Encodes semantic tokens as the protocol requires: line delta, column delta, length, type, and no modifiers. */
function tokensOf(document: Document, { source }: Program): number[] {
  let last: Position = { line: 0, character: 0 };
  return semanticTokensOf(document.getText(), source).flatMap(({ start, length, colour }) => {
    const before = last;
    last = document.positionAt(start);
    const lines = last.line - before.line;
    return [
      lines,
      last.character - (lines === 0 ? before.character : 0),
      length,
      SEMANTIC_TOKEN_TYPES.indexOf(colour),
      0,
    ];
  });
}

const PACKAGES = ["vscode-languageserver/node", "vscode-languageserver-textdocument"];

async function loadPackages(): Promise<Packages> {
  try {
    const [server, documents] = await Promise.all(PACKAGES.map((name) => import(name) as Promise<object>));
    const { default: named = server } = server as { readonly default?: object };
    return { ...named, ...documents } as Packages;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ERR_MODULE_NOT_FOUND") throw error;
    const names = "vscode-languageserver vscode-languageserver-textdocument";
    throw new UsageError(
      `muchado language-server needs packages that are not installed: npm install ${names}`,
    );
  }
}
