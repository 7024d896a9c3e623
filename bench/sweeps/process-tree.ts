/** Takes the CPU time of a command with all its descendants. A harness is killed and not waited for, so `times` would leave it out. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { text } from "node:stream/consumers";

/** A process loses what it uses after the last look. */
const LOOK_MILLISECONDS = 50;
const TICKS_PER_SECOND = 100;

/** It needs Linux.  @throws Error if the command exits with none of `exitCodes` */
export async function measureTree(
  [program, ...words]: readonly [string, ...string[]],
  exitCodes: readonly number[],
): Promise<{ readonly cpuSeconds: number; readonly output: string }> {
  const child = spawn(program, words, { stdio: ["ignore", "pipe", "pipe"] });
  const ticks = new Map<string, number>();
  const looking = setInterval(() => noteTicks(String(child.pid), ticks), LOOK_MILLISECONDS);
  const [output, complaints, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, "close"),
  ]);
  clearInterval(looking);
  if (!exitCodes.includes(code))
    throw new Error(`${words.join(" ")}\nfailed with exit code ${code}: ${complaints}`);
  return { cpuSeconds: [...ticks.values()].reduce((sum, one) => sum + one, 0) / TICKS_PER_SECOND, output };
}

function noteTicks(pid: string, ticks: Map<string, number>): void {
  try {
    // The fields after the name begin with the third. The 14th is the user time, and the 15th the system time.
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8")
      .replace(/^.*\) /s, "")
      .split(" ");
    ticks.set(pid, Number(fields[11]) + Number(fields[12]));
    for (const thread of readdirSync(`/proc/${pid}/task`))
      for (const child of readFileSync(`/proc/${pid}/task/${thread}/children`, "utf8").match(/\d+/g) ?? [])
        noteTicks(child, ticks);
  } catch {
    // The process has ended meanwhile.
  }
}
