/** `muchado worker`: joins the runs of a queue, one after another. */

import { hostname } from "node:os";
import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import { EXIT_ERROR, EXIT_INTERRUPTED } from "../../../verdicts/judge/exit-codes.ts";
import { runExitingOnInterrupt, watchForInterrupts } from "../../runner/process/interrupts.ts";
import { printRemark, reportNoAnswer } from "../../runner/process/notices.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { serveQueue } from "../../runner/queue/serve-queue.ts";
import { QueueServer } from "../../runner/queue/server.ts";
import { memoryLimitOf, workerCountOf } from "../options/check-options.ts";
import type { RawArguments } from "../options/command-line.ts";

/** Works until it is interrupted, or the server is gone.  @returns the exit code.  @throws UsageError */
export async function workerCommand(typed: RawArguments, loadCatalog: LoadCatalog): Promise<number> {
  const url = typed.value("queue");
  if (url === undefined)
    throw new UsageError("say whom to work for: `muchado worker --queue redis://HOST:PORT`");
  const by = { name: `worker ${process.pid} on ${hostname()}`, threads: workerCountOf(typed) };
  const maxBytes = memoryLimitOf(typed);
  const server = await runExitingOnInterrupt(() => QueueServer.connect("--queue", url));
  const interrupts = watchForInterrupts();
  const ending = AbortSignal.any([interrupts.signal, server.lost]);
  const tell = typed.has("quiet") ? () => {} : (text: string) => printRemark(escapeUnprintable(text));
  await serveQueue({ server, by, maxBytes, ending, tell }, loadCatalog);
  if (interrupts.signal.aborted) return EXIT_INTERRUPTED;
  return reportNoAnswer(EXIT_ERROR, (server.lost.reason as Error).message);
}
