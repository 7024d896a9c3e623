/** How the extension starts Muchado. */

import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import * as vscode from "vscode";

export interface Command {
  readonly command: string;
  readonly args: string[];
  readonly options: { readonly cwd: string };
}

/** The folder of the workspace that a file belongs to, or else its own. */
export const folderOf = (file: string): string =>
  vscode.workspace.getWorkspaceFolder(vscode.Uri.file(file))?.uri.fsPath ?? dirname(file);

/** The Muchado that `file` would import, unless the settings name another one.  @throws Error if there is none */
export function commandFor(file: string, words: readonly string[]): Command {
  const chosen = vscode.workspace.getConfiguration("muchado").get<string[]>("command", []);
  const [command, ...first] = chosen.length > 0 ? chosen : ["node", launcherFor(file)];
  return { command: command!, args: [...first, ...words], options: { cwd: folderOf(file) } };
}

function launcherFor(file: string): string {
  try {
    return join(dirname(createRequire(file).resolve("muchado/package.json")), "bin", "muchado.js");
  } catch {
    throw new Error(
      `Muchado is not installed in ${folderOf(file)}: install it there, or set muchado.command.`,
    );
  }
}
