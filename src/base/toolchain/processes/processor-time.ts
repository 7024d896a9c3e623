/** Reads how much of the processor a process has had. Only Linux tells that of another process without a tool. */

import { readdirSync, readFileSync } from "node:fs";

/** The times of a process and its descendants since they began. */
export interface ProcessorTime {
  readonly computingSeconds: number;
  /** How long their threads were ready to run, and found no free core. */
  readonly queuedSeconds: number;
}

const TICKS_PER_SECOND = 100;
/** Where `utime`, `stime`, `cutime` and `cstime` stand in `/proc/PID/stat`, counted from the field behind the name. */
const TICK_FIELDS = [11, 12, 13, 14];

/** `undefined` if the process has ended, or the system does not tell. */
export function processorTimeOf(processId: number): ProcessorTime | undefined {
  const status = textOf(`/proc/${processId}/stat`);
  if (status === "") return undefined;
  const fields = status.slice(status.lastIndexOf(")") + 2).split(" ");
  let computingSeconds = TICK_FIELDS.reduce((sum, i) => sum + Number(fields[i]), 0) / TICKS_PER_SECOND;
  let queuedSeconds = 0;
  for (const thread of threadFoldersOf(processId)) {
    queuedSeconds += Number(textOf(`${thread}/schedstat`).split(" ")[1] ?? 0) / 1e9;
    for (const child of textOf(`${thread}/children`).match(/\d+/g) ?? []) {
      const time = processorTimeOf(Number(child));
      computingSeconds += time?.computingSeconds ?? 0;
      queuedSeconds += time?.queuedSeconds ?? 0;
    }
  }
  return { computingSeconds, queuedSeconds };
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
