/** Writes the folder of `--reporter html=FOLDER`: an HTML page, and a file of each trace for `muchado show` and `replay`. */

import { join } from "node:path";
import type { PipelineReport } from "../../../reports/pipeline/pipeline-report.ts";
import { OutFolder } from "../../runner/files/out-folder.ts";
import { PageFile } from "../../runner/files/page-file.ts";

/** @throws UsageError if it cannot be written to */
export async function writePages(path: string, { outcome, sources }: PipelineReport): Promise<void> {
  const folder = new OutFolder(path, "--reporter html");
  const page = new PageFile(join(path, "index.html"));
  for (const run of outcome.runs) page.addRun(run);
  for (const trace of sources.flatMap(({ traces }) => traces)) {
    page.add(trace);
    folder.writeTrace(trace, "msgpack");
  }
  await page.write();
}
