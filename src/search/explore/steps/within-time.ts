/** Stops code on the calling thread that takes too long, wherever it is. No `finally` within it runs then. */

import { runInThisContext, Script } from "node:vm";
import { pendingModelCodeReports } from "../../../modelling/schema/drafts/alarm.ts";

export class TimedOut extends Error {
  override readonly name = "TimedOut";
  /** The processor time that the process has had meanwhile. On a busy machine it is far below the limit. */
  readonly busyMilliseconds: number;

  constructor(busyMilliseconds: number) {
    super("it did not end in time");
    this.busyMilliseconds = busyMilliseconds;
  }
}

// Taken before the guards replace it.
const { cpuUsage } = process;

const TASK = Symbol.for("muchado:timed");
const call = new Script(`globalThis[Symbol.for("muchado:timed")]()`);
/** The global object that {@link call} sees. Under jest, this module has another. */
const scope = runInThisContext("globalThis") as { [TASK]?: () => unknown };
/** The longest time limit that Node takes for a script. */
const MAX_MILLISECONDS = 2 ** 32 - 1;

/** Calls `task`. A limit costs a tenth of a millisecond.  @throws TimedOut */
export function withinTime<T>(milliseconds: number, task: () => T): T {
  if (milliseconds > MAX_MILLISECONDS) return task();
  const before = { ...pendingModelCodeReports };
  const usage = cpuUsage();
  scope[TASK] = task;
  try {
    return call.runInThisContext({ timeout: Math.ceil(milliseconds), displayErrors: false }) as T;
  } catch (error) {
    if (Object(error).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
    Object.assign(pendingModelCodeReports, before);
    throw new TimedOut(cpuUsage(usage).user / 1000);
  } finally {
    delete scope[TASK];
  }
}
