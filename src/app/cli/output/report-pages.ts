/** Writes the folder of `--reporter html=FOLDER`: an HTML page, and a file of each trace for `muchado show` and `replay`. */

import { join } from "node:path";
import type { CiReport } from "../../../reports/pipeline/pipeline-report.ts";
import { OutFolder } from "../../runner/files/out-folder.ts";
import { HtmlTraceFile } from "../../runner/files/page-file.ts";

/** @throws UsageError if it cannot be written to */
export async function writeReportPages(path: string, { outcome, sources }: CiReport): Promise<void> {
  const folder = new OutFolder(path, "--reporter html");
  const page = new HtmlTraceFile(join(path, "index.html"));
  for (const run of outcome.runs) page.addRun(run);
  for (const trace of sources.flatMap(({ traces }) => traces)) {
    page.add(trace);
    folder.writeTrace(trace, "msgpack");
  }
  await page.write();
}
