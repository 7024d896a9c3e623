/** Runs `muchado check`, keeps its verdicts for the lenses, and shows its page beside the text. */

import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join, relative } from "node:path";
import * as vscode from "vscode";
import { commandFor, folderOf } from "./command.ts";

interface Answer {
  readonly verdict: string;
  readonly isGood: boolean;
  readonly page: string;
}

/** By the exit code, which stands for all runs of a file together. */
const VERDICTS: { readonly [exitCode: number]: string } = {
  0: "holds",
  1: "violated",
  2: "inconclusive",
  3: "vacuous",
};

export class Checks {
  readonly changed = new vscode.EventEmitter<void>();
  #answers = new Map<string, Answer>();
  #panel: vscode.WebviewPanel | undefined;

  /** A lens that checks, and beside it the verdict if there is one. */
  withVerdict(lens: vscode.CodeLens): vscode.CodeLens[] {
    const target = lens.command?.arguments?.[0] as string;
    const answer = this.#answers.get(target);
    if (answer === undefined) return [lens];
    const title = `${answer.isGood ? "✓" : "✗"} ${answer.verdict}`;
    return [lens, new vscode.CodeLens(lens.range, { title, command: "muchado.show", arguments: [target] })];
  }

  /** Drops all verdicts, also of checks under way: any model may import the file that has changed. */
  forget(): void {
    const hadAny = this.#answers.size > 0;
    this.#answers = new Map();
    if (!hadAny) return;
    if (this.#panel !== undefined) this.#panel.title = `outdated: ${this.#panel.title}`;
    this.changed.fire();
  }

  /** @param target the path of a file, perhaps with `:name`.  @throws Error with what Muchado says where it cannot check */
  async check(target: string): Promise<void> {
    await vscode.workspace.saveAll(false);
    const answers = this.#answers;
    const answer = await vscode.window.withProgress(
      {
        location: vscode.ProgressLocation.Notification,
        title: `checking ${basename(target)}`,
        cancellable: true,
      },
      (_, cancellation) => answerTo(target, cancellation),
    );
    if (answer === undefined) return;
    answers.set(target, answer);
    this.changed.fire();
    this.show(target, answer);
  }

  show(target: string, answer = this.#answers.get(target)): void {
    if (answer === undefined) return;
    if (this.#panel === undefined) {
      const beside = { viewColumn: vscode.ViewColumn.Beside, preserveFocus: true };
      this.#panel = vscode.window.createWebviewPanel("muchado", "Muchado", beside, { enableScripts: true });
      this.#panel.onDidDispose(() => {
        this.#panel = undefined;
      });
    } else this.#panel.reveal(undefined, true);
    const age = this.#answers.get(target) === answer ? "" : "outdated: ";
    this.#panel.title = `${age}${answer.verdict} ${basename(target)}`;
    this.#panel.webview.html = answer.page;
  }
}

/** Nothing if the check is cancelled. */
async function answerTo(target: string, cancellation: vscode.CancellationToken): Promise<Answer | undefined> {
  const folder = await mkdtemp(join(tmpdir(), "muchado-page-"));
  try {
    const file = join(folder, "page.html");
    const words = [
      "check",
      "--quiet",
      "--no-color",
      "--html",
      file,
      "--",
      relative(folderOf(target), target),
    ];
    const { command, args, options } = commandFor(target, words);
    const [exitCode, stdout, complaint] = await new Promise<[number | null, string, string | undefined]>(
      (resolve) => {
        const child = execFile(command, args, { ...options, maxBuffer: Infinity }, (error, stdout, stderr) =>
          resolve([child.exitCode, stdout, stderr.trim() || error?.message]),
        );
        cancellation.onCancellationRequested(() => child.kill("SIGINT"));
      },
    );
    if (cancellation.isCancellationRequested) return undefined;
    const page = await readFile(file, "utf8").catch(() => undefined);
    if (page === undefined) throw new Error(complaint ?? "The check ended without an answer.");
    const isGood = exitCode === 0;
    const isRefuted = isGood && !/^holds /m.test(stdout);
    return { verdict: isRefuted ? "refuted" : (VERDICTS[exitCode ?? -1] ?? "failed"), isGood, page };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
