/** Reads how much of the processor and the disk a process has had. Only Linux tells that of another process without a tool. */

import { readdirSync, readFileSync } from "node:fs";

/** What a process and its descendants have used since they began. */
export interface ProcessUsage {
  readonly computingSeconds: number;
  /** How long their threads were ready to run, and found no free core. */
  readonly queuedSeconds: number;
  /** What they have written to files on a disk. Files in memory and pipes do not count. */
  readonly writtenBytes: number;
}

const TICKS_PER_SECOND = 100;
/** Where `utime`, `stime`, `cutime` and `cstime` stand in `/proc/PID/stat`, counted from the field behind the name. */
const TICK_FIELDS = [11, 12, 13, 14];

/** `undefined` if the process has ended, or the system does not tell. */
export function processUsageOf(processId: number): ProcessUsage | undefined {
  const status = textOf(`/proc/${processId}/stat`);
  if (status === "") return undefined;
  const fields = status.slice(status.lastIndexOf(")") + 2).split(" ");
  let computingSeconds = TICK_FIELDS.reduce((sum, i) => sum + Number(fields[i]), 0) / TICKS_PER_SECOND;
  let queuedSeconds = 0;
  let writtenBytes = Number(/^write_bytes: (\d+)/m.exec(textOf(`/proc/${processId}/io`))?.[1] ?? 0);
  for (const thread of threadFoldersOf(processId)) {
    queuedSeconds += Number(textOf(`${thread}/schedstat`).split(" ")[1] ?? 0) / 1e9;
    for (const child of textOf(`${thread}/children`).match(/\d+/g) ?? []) {
      const usage = processUsageOf(Number(child));
      computingSeconds += usage?.computingSeconds ?? 0;
      queuedSeconds += usage?.queuedSeconds ?? 0;
      writtenBytes += usage?.writtenBytes ?? 0;
    }
  }
  return { computingSeconds, queuedSeconds, writtenBytes };
}

function threadFoldersOf(processId: number): string[] {
  const folder = `/proc/${processId}/task`;
  try {
    return readdirSync(folder).map((thread) => `${folder}/${thread}`);
  } catch {
    return [];
  }
}

/** A thread may end at any time, and then its files are gone. */
function textOf(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return "";
  }
}
