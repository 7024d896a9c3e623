/** The child process of `checkInChild`: it checks one request, writes the reply, and ends. */

import { writeFileSync } from "node:fs";
import type { LoadCatalog } from "../model/catalog.ts";
import { inPassages, jsonPieces } from "../schema/plain/json-text.ts";
import { documentToJson } from "../verdict/document.ts";
import { checkTargets } from "./check.ts";
import type { CheckRequest } from "./plan/request.ts";
import { settingsOf } from "./plan/request.ts";
import { end, reportUnexpectedExit } from "./process/exit.ts";
import { REPLY_PIPE } from "./process/launch.ts";
import { expectTargets } from "./process/main-thread-watchdog.ts";
import { explain, sendNoticesTo } from "./process/notices.ts";
import { NO_PROGRESS } from "./run/progress.ts";

export async function main([, json]: readonly string[], loadCatalog: LoadCatalog): Promise<never> {
  const request = JSON.parse(json!) as CheckRequest;
  reportUnexpectedExit();
  sendNoticesTo({ noAnswer: (_, error) => reply({ error }) });
  expectTargets([request.target]);
  end(await answer(request, loadCatalog).catch(explain));
}

async function answer(request: CheckRequest, loadCatalog: LoadCatalog): Promise<number> {
  const results = await checkTargets(settingsOf(request), loadCatalog, { display: NO_PROGRESS, onRun() {} });
  reply({ ...results, document: documentToJson(results.document) });
  return results.document.exitCode;
}

function reply(value: object): void {
  for (const passage of inPassages(jsonPieces(value))) writeFileSync(REPLY_PIPE, passage);
}
