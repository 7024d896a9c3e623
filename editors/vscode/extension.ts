/** The extension: it starts the language server, and puts "check" with its verdict above theorems and models. */

import { join } from "node:path";
import * as vscode from "vscode";
import { CodeLensRequest, LanguageClient } from "vscode-languageclient/node";
import { Checks } from "./checks.ts";
import { commandFor } from "./command.ts";

const CHECKED = ["ado", "typescript", "javascript"].map((language) => ({ language, scheme: "file" }));

let client: Promise<LanguageClient | undefined> | undefined;

export function activate(context: vscode.ExtensionContext): void {
  const checks = new Checks();
  const programs = vscode.workspace.createFileSystemWatcher("**/*.ado");
  // The server starts with the first program: a project in TypeScript may have nothing to do with Muchado.
  const serve = (document: vscode.TextDocument): void => {
    if (document.languageId !== "ado") return;
    client ??= startClient(document, programs).catch((error: Error) => {
      client = undefined;
      return complain(error);
    });
  };
  const sources = vscode.workspace.createFileSystemWatcher("**/*.{ado,ts,mts,js,mjs,c,h}");
  // An open file tells of its changes earlier, and a check saves it.
  const forgetUnlessOpen = ({ fsPath }: vscode.Uri): void => {
    if (!vscode.workspace.textDocuments.some(({ fileName }) => fileName === fsPath)) checks.forget();
  };
  context.subscriptions.push(
    programs,
    sources,
    sources.onDidChange(forgetUnlessOpen),
    sources.onDidCreate(forgetUnlessOpen),
    sources.onDidDelete(() => checks.forget()),
    vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (document.uri.scheme === "file" && contentChanges.length > 0) checks.forget();
    }),
    vscode.workspace.onDidOpenTextDocument(serve),
    vscode.commands.registerCommand("muchado.check", async (asked?: string | vscode.Uri) => {
      const target =
        typeof asked === "string" ? asked : (asked ?? vscode.window.activeTextEditor?.document.uri)?.fsPath;
      if (target !== undefined) await checks.check(target).catch(complain);
    }),
    vscode.commands.registerCommand("muchado.show", (target: string) => checks.show(target)),
    vscode.languages.registerCodeLensProvider(CHECKED, {
      onDidChangeCodeLenses: checks.changed.event,
      async provideCodeLenses(document) {
        const lenses = document.languageId === "ado" ? await theoremsIn(document) : modelsIn(document);
        return lenses.flatMap((lens) => checks.withVerdict(lens));
      },
    }),
  );
  vscode.workspace.textDocuments.forEach(serve);
}

export async function deactivate(): Promise<void> {
  await (await client)?.stop();
}

function complain({ message }: Error): undefined {
  vscode.window.showErrorMessage(message);
}

async function startClient(
  { uri, fileName }: vscode.TextDocument,
  fileEvents: vscode.FileSystemWatcher,
): Promise<LanguageClient> {
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri.fsPath ?? process.cwd();
  const file = uri.scheme === "file" ? fileName : join(folder, "untitled.ado");
  const started = new LanguageClient("muchado", "Muchado", commandFor(file, ["language-server"]), {
    documentSelector: [{ language: "ado" }],
    synchronize: { fileEvents },
    // The extension asks for the lenses itself, and adds the verdicts.
    middleware: { provideCodeLenses: () => [] },
  });
  await started.start();
  return started;
}

async function theoremsIn(document: vscode.TextDocument): Promise<vscode.CodeLens[]> {
  const server = await client;
  if (server === undefined) return [];
  const lenses = await server.sendRequest(
    CodeLensRequest.type,
    server.code2ProtocolConverter.asCodeLensParams(document),
  );
  return server.protocol2CodeConverter.asCodeLenses(lenses ?? []);
}

/** Finds `export default model(` and `export const name = model(` in a file that imports Muchado. */
function modelsIn(document: vscode.TextDocument): vscode.CodeLens[] {
  const text = document.getText();
  if (!/from ["']muchado["']/.test(text)) return [];
  return [...text.matchAll(/^export (?:default|const ([\w$]+)[^=\n]*=)\s*model\(/gm)].map((found) => {
    const target = `${document.fileName}:${found[1] ?? "default"}`;
    const { range } = document.lineAt(document.positionAt(found.index));
    return new vscode.CodeLens(range, { title: "check", command: "muchado.check", arguments: [target] });
  });
}
