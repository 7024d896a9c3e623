/** Joins a sweep: offers this process's threads, and scouts the choices that it is sent. */

import { waitForAbort } from "../../../search/explore/paths/interruptible.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { LocalSweepScoutPool } from "../sweep/scouts.ts";
import type { SweepAnnouncement } from "./announcement.ts";
import type { WorkerIdentity } from "./batch-list.ts";
import type { QueueServer } from "./server.ts";
import {
  HEARTBEAT_MILLISECONDS,
  type SweepTaskMessage,
  type SweepWorkerReport,
  sweepReportChannel,
  sweepTaskChannel,
} from "./sweep-messages.ts";

/** Works until the signal is aborted.  @returns how many tasks it has done */
export async function joinSweep(
  server: QueueServer,
  { id, stepSeconds }: SweepAnnouncement,
  { reference }: PlannedRun,
  {
    by,
    maxBytes,
    signal,
  }: { readonly by: WorkerIdentity; readonly maxBytes: number; readonly signal: AbortSignal },
): Promise<number> {
  const { name, threads } = by;
  const scouts = new LocalSweepScoutPool(threads, stepSeconds);
  const working = new Set<number>();
  const say = (report: SweepWorkerReport): void => void server.say(sweepReportChannel(id), report);
  let done = 0;
  const scout = async ({ number, task }: SweepTaskMessage): Promise<void> => {
    working.add(number);
    const own = { reference, maxBytes: Math.min(task.maxBytes, Math.floor(maxBytes / threads)) };
    const answer = await scouts.ask({ ...task, ...own }, signal);
    working.delete(number);
    // A task that this worker has broken off must go to another.
    if (signal.aborted) return;
    done++;
    say({ kind: "done", name, number, answer });
  };
  await server.listen(
    sweepTaskChannel(id, name),
    (sent) => void (Object(sent).task && scout(sent as SweepTaskMessage)),
  );
  const beat = (): void => say({ kind: "here", name, threads, working: [...working] });
  const beating = setInterval(beat, HEARTBEAT_MILLISECONDS);
  beat();
  await waitForAbort(signal);
  clearInterval(beating);
  server.leave(sweepTaskChannel(id, name));
  await scouts.close();
  return done;
}
