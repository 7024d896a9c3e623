/** The child process of `checkInChild`: it checks one request, writes the reply, and ends. */

import { writeFileSync } from "node:fs";
import type { LoadCatalog } from "../../modelling/model/catalog.ts";
import { batchTextChunks, jsonTextChunks } from "../../modelling/schema/plain/json-text.ts";
import { countWithNoun } from "../../reports/text/figures.ts";
import { resultsDocumentToJson } from "../../verdicts/judge/document.ts";
import { EXIT_INTERRUPTED } from "../../verdicts/judge/exit-codes.ts";
import { checkTargets } from "./check.ts";
import { KnownViolationsFile } from "./files/known-file.ts";
import type { CheckRequest } from "./plan/request.ts";
import { checkSettingsOf } from "./plan/request.ts";
import { connectToSupervisor } from "./process/command-thread.ts";
import { exitProcess, reportUnexpectedExit } from "./process/exit.ts";
import { interrupt } from "./process/interrupts.ts";
import { PROGRESS_PIPE, REPLY_PIPE } from "./process/launch.ts";
import { reportCommandError, sendNoticesTo } from "./process/notices.ts";
import type { ProgressDisplay } from "./run/progress.ts";

export async function main(
  [, json, wholeSeconds]: readonly string[],
  loadCatalog: LoadCatalog,
): Promise<never> {
  const request = JSON.parse(json!) as CheckRequest;
  connectToSupervisor();
  reportUnexpectedExit();
  sendNoticesTo({ noAnswer: (_, error) => reply({ error }) });
  // An interrupt is lost while the model still loads, so it is repeated.
  if (wholeSeconds) setInterval(() => process.uptime() > Number(wholeSeconds) && interrupt(), 250);
  exitProcess(await answer(request, loadCatalog).catch(reportCommandError));
}

async function answer(request: CheckRequest, loadCatalog: LoadCatalog): Promise<number> {
  const known =
    request.known === undefined ? undefined : await KnownViolationsFile.open({ path: request.known });
  const results = await checkTargets({ ...checkSettingsOf(request), known }, loadCatalog, {
    display,
    onRun() {},
  });
  reply({ ...results, document: resultsDocumentToJson(results.document) });
  return results.document.exitCode;
}

const display: ProgressDisplay = {
  begin: (title) => ({
    show: ({ states, depth }) => report(`${title}: ${countWithNoun(states, "state")}, depth ${depth}`),
    tell: (text) => report(`${title}: ${text}`),
    showCount: (number, noun) => report(`${title}: ${countWithNoun(number, noun)}`),
    showStage: (text) => report(`${title}: ${text}`),
    end() {},
  }),
};

function report(progress: string): void {
  try {
    writeFileSync(PROGRESS_PIPE, `${progress}\n`);
  } catch (error) {
    // The parent was killed, and nobody waits for the answer.
    if ((error as NodeJS.ErrnoException).code === "EPIPE") exitProcess(EXIT_INTERRUPTED);
  }
}

function reply(value: object): void {
  for (const passage of batchTextChunks(jsonTextChunks(value))) writeFileSync(REPLY_PIPE, passage);
}
