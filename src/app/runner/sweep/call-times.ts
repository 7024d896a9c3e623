/** Times the calls that scouts make of a harness, so that a sweep can say why it is slow. The scheduler never sees these times. */

import { type ProcessUsage, processUsageOf } from "../../../base/toolchain/processes/process-usage.ts";
import { runWithoutBuiltInGuards } from "../../../modelling/model/audit/built-ins/patch.ts";
import { foreignCodeCallHooks } from "../../../modelling/model/foreign-code.ts";
import type { SlowCalls } from "../../../verdicts/sweep/summary.ts";

/** The places of the totals: the number of calls, their seconds, the seconds that were sampled, and what the harness has used in those. */
const CALLS = 0;
const SECONDS = 1;
const SAMPLED = 2;
const COMPUTING = 3;
const QUEUED = 4;
const WRITTEN = 5;
const TOTALS = 6;

/** The time of calls between two looks at the processor's time, which the system counts in coarse ticks. */
const SAMPLE_SECONDS = 0.25;
/** This is ten times as long as an ordinary call takes. */
const SLOW_CALL_SECONDS = 0.005;
/** The least that a write to a disk counts as: one page. */
const PAGE_BYTES = 4096;
/** Calls are worth a remark once they take this long, and this part of the sweep's time. */
const MIN_REMARKED = { seconds: 3, part: 1 / 3 };

/** Totals in shared memory, so that they outlast a scout that is stopped within its turn. One thread writes them. */
export type CallTimes = Float64Array;

export const newCallTimes = (): CallTimes =>
  new Float64Array(new SharedArrayBuffer(TOTALS * Float64Array.BYTES_PER_ELEMENT));

export const sumOfCallTimes = (one: CallTimes, other: CallTimes): CallTimes =>
  one.map((total, i) => total + other[i]!);

/** The process that this thread has called last, its times at the last look, and the seconds of its calls since. */
let sample:
  | { readonly processId: number; readonly from: ProcessUsage | undefined; seconds: number }
  | undefined;

/** Adds the further calls of this thread to `totals`. */
export function timeCallsInto(totals: CallTimes): void {
  foreignCodeCallHooks.aroundProcessCall = (call, processId) =>
    runWithoutBuiltInGuards(() => {
      if (processId !== undefined && sample?.processId !== processId)
        sample = { processId, from: processUsageOf(processId), seconds: 0 };
      const start = performance.now();
      const reply = call();
      const seconds = (performance.now() - start) / 1000;
      totals[CALLS]!++;
      totals[SECONDS]! += seconds;
      if (processId !== undefined) addToSample(totals, seconds);
      return reply;
    });
}

function addToSample(totals: CallTimes, seconds: number): void {
  if (sample?.from === undefined) return;
  sample.seconds += seconds;
  if (sample.seconds < SAMPLE_SECONDS) return;
  const { processId, from } = sample;
  const to = processUsageOf(processId);
  if (to !== undefined) {
    totals[SAMPLED]! += sample.seconds;
    totals[COMPUTING]! += Math.max(0, to.computingSeconds - from.computingSeconds);
    totals[QUEUED]! += Math.max(0, to.queuedSeconds - from.queuedSeconds);
    totals[WRITTEN]! += Math.max(0, to.writtenBytes - from.writtenBytes);
  }
  sample = { processId, from: to, seconds: 0 };
}

/** `undefined` unless the calls are slow, and have held up a sweep of so many seconds. */
export function slowCallsOf(totals: CallTimes, sweepSeconds: number): SlowCalls | undefined {
  const calls = totals[CALLS]!;
  const seconds = totals[SECONDS]!;
  const least = Math.max(SLOW_CALL_SECONDS * calls, MIN_REMARKED.seconds, MIN_REMARKED.part * sweepSeconds);
  if (seconds < least) return undefined;
  return { calls, seconds, ...(totals[SAMPLED]! > 0 && { cause: causeOf(totals) }) };
}

function causeOf(totals: CallTimes): NonNullable<SlowCalls["cause"]> {
  const computing = totals[COMPUTING]!;
  const queued = totals[QUEUED]!;
  const sampledCalls = (totals[CALLS]! * totals[SAMPLED]!) / totals[SECONDS]!;
  // The scheduler of goroutines spins while one of them syncs a file, so the processor's time does not show that wait.
  if (totals[WRITTEN]! >= PAGE_BYTES * sampledCalls) return "disk";
  if (computing + queued < totals[SAMPLED]! / 2) return "waiting";
  // On a busy machine, calls that compute for long are still slow by themselves.
  return computing >= Math.min(queued, SLOW_CALL_SECONDS * sampledCalls) ? "computing" : "busy-machine";
}
