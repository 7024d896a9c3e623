/** `muchado worker`: takes part in the simulations and searches of a queue, one after another. */

import { hostname } from "node:os";
import type { LoadCatalog } from "../../model/catalog.ts";
import { plural } from "../../report/text/figures.ts";
import { printable } from "../../report/text/printable.ts";
import { IdleThreads } from "../../simulate/idle-threads.ts";
import { FAULT, INTERRUPTED } from "../../verdict/exit-codes.ts";
import { memoryOf, workersOf } from "../options/check-options.ts";
import type { Typed } from "../options/command-line.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { preparing, watchForInterrupts } from "../process/interrupts.ts";
import { noAnswer } from "../process/no-answer.ts";
import { remark } from "../process/streams.ts";
import { UsageError } from "../process/usage-error.ts";
import {
  type Announcement,
  kindOf,
  planAnnounced,
  refusalsOf,
  type SearchAnnouncement,
  type SimulationAnnouncement,
} from "../queue/announcement.ts";
import { joinSearch } from "../queue/join-search.ts";
import { Noticeboard } from "../queue/noticeboard.ts";
import { Server } from "../queue/server.ts";
import { type Participant, takePart } from "../queue/take-part.ts";

/** What stays the same from run to run. */
interface Shift {
  readonly server: Server;
  readonly board: Noticeboard;
  readonly by: Participant;
  readonly maxBytes: number;
  readonly ending: AbortSignal;
  readonly tell: (text: string) => void;
}

/** Works until it is interrupted, or the server is gone.  @returns the exit code.  @throws UsageError */
export async function worker(typed: Typed, loadCatalog: LoadCatalog): Promise<number> {
  const url = typed.value("queue");
  if (url === undefined)
    throw new UsageError("say whom to work for: `muchado worker --queue redis://HOST:PORT`");
  const by = { name: `worker ${process.pid} on ${hostname()}`, threads: workersOf(typed) };
  const maxBytes = memoryOf(typed);
  const server = await preparing(() => Server.connect("--queue", url));
  const interrupts = watchForInterrupts();
  const ending = AbortSignal.any([interrupts.signal, server.lost]);
  const tell = typed.has("quiet") ? () => {} : (text: string) => remark(printable(text));
  const board = await Noticeboard.of(server);
  tell(
    `waits for simulations and searches at ${server.name} with ${plural(by.threads, "thread")}; Ctrl-C ends it`,
  );
  while (!ending.aborted) {
    const announcement = await board.next(ending);
    if (announcement === undefined) break;
    const plan = await planOrRefuse(announcement, loadCatalog, server, by);
    if (plan === undefined) continue;
    const shift = { server, board, by, maxBytes, ending, tell };
    await ("partitions" in announcement
      ? search(announcement, plan, shift)
      : simulate(announcement, plan, shift));
  }
  if (interrupts.signal.aborted) return INTERRUPTED;
  return noAnswer(FAULT, (server.lost.reason as Error).message);
}

async function simulate(
  announcement: SimulationAnnouncement,
  plan: PlannedRun,
  { server, board, by, ending, tell }: Shift,
): Promise<void> {
  const { id, target, seed } = announcement;
  tell(`takes part in the simulation of ${target} with seed ${seed}`);
  const over = board.endOf(id);
  const signal = AbortSignal.any([ending, over]);
  const idleThreads = new IdleThreads();
  let done = 0;
  const onDone = (runs: number): void => {
    done += runs;
  };
  await takePart(server, announcement, plan, { by, idleThreads, signal, onDone });
  await idleThreads.dismiss();
  // Who looked for jobs once more after the end has left a trace at the server.
  if (over.aborted && !server.lost.aborted) await server.remove(id).catch(() => {});
  tell(`did ${plural(done, "run")} of ${target}`);
}

async function search(
  announcement: SearchAnnouncement,
  plan: PlannedRun,
  { server, by, maxBytes, ending, tell }: Shift,
): Promise<void> {
  const what = `the search of ${announcement.target}`;
  let hasSeat = false;
  await joinSearch(server, announcement, plan, {
    workers: by.threads,
    maxBytes,
    signal: ending,
    onSeat(seat) {
      hasSeat = seat !== undefined;
      tell(seat ? `keeps partition ${seat.index + 1} of ${seat.count} in ${what}` : `stands by for ${what}`);
    },
  }).catch((error: Error) => refuse(announcement, error.message, server, by));
  if (hasSeat) tell(`has left ${what}`);
}

function refuse(announcement: Announcement, why: string, server: Server, { name }: Participant): void {
  remark(printable(`takes no part in the ${kindOf(announcement)} of ${announcement.target}: ${why}`));
  server.say(refusalsOf(announcement.id), { worker: name, why });
}

/** The run that was announced; nothing where this machine cannot do the same one, which is said here and there. */
async function planOrRefuse(
  announcement: Announcement,
  loadCatalog: LoadCatalog,
  server: Server,
  by: Participant,
): Promise<PlannedRun | undefined> {
  try {
    return await planAnnounced(announcement, loadCatalog);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    refuse(announcement, error.message, server, by);
    return undefined;
  }
}
