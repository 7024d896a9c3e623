/** Tells the thread that leads a run from its workers. */

import { isMainThread, workerData } from "node:worker_threads";

/** Whether this is the main thread, or the one on which the supervisor runs a command. */
export const isMainOrCommandThread = isMainThread || workerData?.["muchado:command"] !== undefined;
