/** `muchado worker`: joins the simulations, searches and sweeps of a queue, one after another. */

import { hostname } from "node:os";
import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { printable } from "../../../reports/text/printable.ts";
import { FAULT, INTERRUPTED } from "../../../verdicts/judge/exit-codes.ts";
import { runPreparation, watchForInterrupts } from "../../runner/process/interrupts.ts";
import { noAnswer, remark } from "../../runner/process/notices.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { serveQueue } from "../../runner/queue/serve-queue.ts";
import { Server } from "../../runner/queue/server.ts";
import { memoryOf, workersOf } from "../options/check-options.ts";
import type { Typed } from "../options/command-line.ts";

/** Works until it is interrupted, or the server is gone.  @returns the exit code.  @throws UsageError */
export async function worker(typed: Typed, loadCatalog: LoadCatalog): Promise<number> {
  const url = typed.value("queue");
  if (url === undefined)
    throw new UsageError("say whom to work for: `muchado worker --queue redis://HOST:PORT`");
  const by = { name: `worker ${process.pid} on ${hostname()}`, threads: workersOf(typed) };
  const maxBytes = memoryOf(typed);
  const server = await runPreparation(() => Server.connect("--queue", url));
  const interrupts = watchForInterrupts();
  const ending = AbortSignal.any([interrupts.signal, server.lost]);
  const tell = typed.has("quiet") ? () => {} : (text: string) => remark(printable(text));
  await serveQueue({ server, by, maxBytes, ending, tell }, loadCatalog);
  if (interrupts.signal.aborted) return INTERRUPTED;
  return noAnswer(FAULT, (server.lost.reason as Error).message);
}
