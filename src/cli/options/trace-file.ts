/** Reads the trace file that a command is given. */

import { readFileSync } from "node:fs";
import { requireFile } from "../../runner/files/text-file.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { decodeTrace, UnreadableTrace } from "../../trace/trace-bytes.ts";
import type { TraceDocument } from "../../trace/trace-document.ts";

/** Reads the only positional argument as a trace file.  @throws UsageError */
export function readTraceFile({ targets }: { readonly targets: readonly string[] }): {
  file: string;
  document: TraceDocument;
} {
  const [file, ...more] = targets;
  if (file === undefined || more.length > 0) throw new UsageError("name one trace file");
  return { file, document: readTrace(file) };
}

/** @throws UsageError */
export function readTrace(file: string): TraceDocument {
  requireFile(file);
  try {
    return decodeTrace(readFileSync(file));
  } catch (error) {
    if (error instanceof UnreadableTrace) throw new UsageError(`${file}: ${error.message}`);
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    throw new UsageError(`${file}: ${message}`);
  }
}
