/** Reads the trace file that a command is given, or else the last violation. */

import { readFileSync } from "node:fs";
import { roughDurationText } from "../../../reports/text/figures.ts";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import { decodeTrace, UnreadableTrace } from "../../../verdicts/trace/trace-bytes.ts";
import type { TraceDocument } from "../../../verdicts/trace/trace-document.ts";
import { requireFile } from "../../runner/files/text-file.ts";
import { printRemark } from "../../runner/process/notices.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { lastViolation } from "../../runner/run/last-violation.ts";

/** Reads the only positional argument as a trace file. Without one, it says which violation it takes.  @throws UsageError */
export function readTraceArgument({ targets }: { readonly targets: readonly string[] }): {
  file: string | undefined;
  document: TraceDocument;
} {
  const [file, ...more] = targets;
  if (more.length > 0) throw new UsageError("name one trace file");
  if (file !== undefined) return { file, document: readTrace(file) };
  const { document, ageSeconds } = lastViolation();
  printRemark(
    `the last violation here, found ${roughDurationText(ageSeconds)} ago by: ${escapeUnprintable(document.repeat)}`,
  );
  return { file, document };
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
