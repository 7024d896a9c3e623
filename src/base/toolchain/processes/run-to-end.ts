/** Runs a compiler or another tool, and waits for its end. */

import { spawnSync } from "node:child_process";
import type { LaunchRequest, ProcessExit } from "./broker-process.ts";
import { RunningProgram } from "./running-program.ts";

export const PROGRAM_NOT_FOUND_MESSAGE = "was not found";

/** After a search, this may work only if the broker was started before it. */
export const runToolToCompletion = (launch: LaunchRequest): ProcessExit =>
  runHere(launch) ?? runByBroker({ ...launch, isTool: true });

/** Ctrl-C reaches a tool that runs here. Returns `undefined` if an earlier search has reserved too much memory to fork. */
function runHere({ command, folder, env }: LaunchRequest): ProcessExit | undefined {
  const { error, status, stdout, stderr } = spawnSync(command[0]!, command.slice(1), {
    cwd: folder,
    env,
    stdio: ["ignore", "pipe", "pipe"],
    encoding: "utf8",
    maxBuffer: 2 ** 28,
    windowsHide: true,
  });
  const code = (error as NodeJS.ErrnoException | undefined)?.code;
  if (code === "ENOMEM") return undefined;
  const how = code === "ENOENT" ? PROGRAM_NOT_FOUND_MESSAGE : code ? `could not be run (${code})` : "failed";
  return { kind: "ended", how, isSuccess: status === 0, stdout: stdout ?? "", stderr: stderr ?? "" };
}

function runByBroker(launch: LaunchRequest): ProcessExit {
  const tool = new RunningProgram(launch);
  const ending = tool.read(Number.POSITIVE_INFINITY) as ProcessExit;
  tool.close();
  return ending;
}
