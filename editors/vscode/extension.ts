/** The extension: it starts the language server, and shows what `muchado check` answers beside the text. */

import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import * as vscode from "vscode";
import { LanguageClient } from "vscode-languageclient/node";

let client: LanguageClient | undefined;

export async function activate(context: vscode.ExtensionContext): Promise<void> {
  context.subscriptions.push(vscode.commands.registerCommand("muchado.check", check));
  const [command, ...words] = commandLine();
  const run = { command, args: [...words, "language-server"], options: { cwd: folderOf(undefined) } };
  client = new LanguageClient("muchado", "Muchado", run, { documentSelector: [{ language: "ado" }] });
  await client.start();
}

export async function deactivate(): Promise<void> {
  await client?.stop();
}

/** How Muchado is started: the project's own, unless the settings say otherwise. */
function commandLine(): [command: string, ...words: string[]] {
  const [command = "npx", ...words] = vscode.workspace
    .getConfiguration("muchado")
    .get<string[]>("command", []);
  return [command, ...words];
}

function folderOf(file: string | undefined): string | undefined {
  const folder = file === undefined ? undefined : vscode.workspace.getWorkspaceFolder(vscode.Uri.file(file));
  return (folder ?? vscode.workspace.workspaceFolders?.[0])?.uri.fsPath;
}

/** Checks a target, or the file in front, and shows the page with its traces, or what it all came to. */
async function check(asked: unknown): Promise<void> {
  const target = typeof asked === "string" ? asked : vscode.window.activeTextEditor?.document.fileName;
  if (target === undefined) return;
  await vscode.workspace.saveAll(false);
  const options = {
    location: vscode.ProgressLocation.Notification,
    title: `checking ${target}`,
    cancellable: true,
  };
  await vscode.window.withProgress(options, async (_, cancellation) => {
    const folder = await mkdtemp(join(tmpdir(), "muchado-page-"));
    const page = join(folder, "page.html");
    try {
      const answer = await checked(target, page, cancellation);
      const [verdict = "no answer"] = answer.split("\n");
      const html = await readFile(page, "utf8").catch(() => undefined);
      if (html === undefined) {
        vscode.window.showErrorMessage(answer.trim() || verdict);
        return;
      }
      vscode.window.setStatusBarMessage(verdict, 10_000);
      const beside = { viewColumn: vscode.ViewColumn.Beside, preserveFocus: true };
      const panel = vscode.window.createWebviewPanel("muchado", verdict, beside, { enableScripts: true });
      panel.webview.html = html;
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  });
}

/** What `muchado check` prints, whatever its exit code. */
function checked(target: string, page: string, cancellation: vscode.CancellationToken): Promise<string> {
  const [command, ...words] = commandLine();
  const all = [...words, "check", "--quiet", "--html", page, "--", target];
  return new Promise((resolve) => {
    const cwd = folderOf(target) ?? dirname(target);
    const child = execFile(command, all, { cwd }, (_, stdout, stderr) => resolve(stdout + stderr));
    cancellation.onCancellationRequested(() => child.kill("SIGINT"));
  });
}
