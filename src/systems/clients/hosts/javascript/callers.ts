/** Looks at the stack to tell whose code calls a replaced global. */

import { fileURLToPath } from "node:url";
import { isEngineFile } from "../../../../modelling/model/stack.ts";
import { SDK_FILE } from "./setup.ts";

/** The innermost frames of the stack. */
export function currentCallSites(most: number): NodeJS.CallSite[] {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const holder = {} as { stack: NodeJS.CallSite[] };
  Error.prepareStackTrace = (_, sites) => sites;
  Error.stackTraceLimit = most;
  Error.captureStackTrace(holder, currentCallSites);
  const { stack } = holder;
  Error.prepareStackTrace = prepareStackTrace;
  Error.stackTraceLimit = stackTraceLimit;
  return stack;
}

/** The replacement of a global is never more frames deep than this. */
const FRAMES_OF_HOST = 8;

/** The innermost file on the stack that is neither Node's nor Muchado's. */
export function callingFile(): string {
  for (const site of currentCallSites(FRAMES_OF_HOST)) {
    const name = site.getFileName();
    const file = name?.startsWith("file:") ? fileURLToPath(name) : name;
    if (file && !file.startsWith("node:") && !isEngineFile(file)) return file;
  }
  return "";
}

export const isCalledBySdk = (): boolean => SDK_FILE.test(callingFile());
