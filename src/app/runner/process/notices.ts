/** Tells the user what is not part of a result: remarks, and the reason why a process has no answer. */

import { isAddressSpaceLimited } from "../../../base/address-space.ts";
import { sendCacheNoticesTo } from "../../../base/toolchain/cache.ts";
import { WriteError, writeFailureOf } from "../../../base/write-error.ts";
import { thrownText } from "../../../modelling/model/thrown.ts";
import { escapeUnprintable, printableLines } from "../../../reports/text/printable.ts";
import { EXIT_ERROR, EXIT_USAGE } from "../../../verdicts/judge/exit-codes.ts";
import { ProgramError, ServiceError, UsageError } from "./usage-error.ts";

/** Shows notices. The command line and the child process of a check each have their own. */
export interface NoticeSink {
  remark(text: string): void;
  /** Must write synchronously, because the process may end right afterwards. */
  noAnswer(exitCode: number, message: string): void;
}

/** A notice as it is written to stderr. */
export const noticeLine = (text: string): string => `muchado: ${text}\n`;

let sink: NoticeSink = {
  remark: (text) => process.stderr.write(noticeLine(text)),
  noAnswer: (_, message) => printRemark(message),
};

export function sendNoticesTo(receiver: Partial<NoticeSink>): void {
  sink = { ...sink, ...receiver };
}

/** Says something about the command, rather than about a model: one line, or a passage of a file with it. */
export function printRemark(text: string): void {
  sink.remark(text);
}

sendCacheNoticesTo((text) => printRemark(escapeUnprintable(text)));

const WASM_ADVICE =
  "WebAssembly reserves 10 GiB of address space for each instance, which ulimit -v does not allow";

/** Says why there is no answer.  @returns the exit code */
export function reportNoAnswer(exitCode: number, message: string): number {
  const lacksRoom = message.includes("Cannot allocate Wasm memory") && isAddressSpaceLimited();
  sink.noAnswer(exitCode, lacksRoom ? `${message}; ${WASM_ADVICE}` : message);
  return exitCode;
}

/** Reports an error that ends a command: a user's mistake or a failed write in one line, anything else with its stack.  @returns the exit code */
export function reportCommandError(error: unknown): number {
  if (error instanceof ProgramError)
    return reportNoAnswer(EXIT_USAGE, printableLines(error.message).map(shortenLine).join("\n"));
  if (error instanceof UsageError)
    return reportNoAnswer(
      EXIT_USAGE,
      shortenLine(escapeUnprintable(error.message.replaceAll(/\s*\n\s*/g, " "))),
    );
  if (error instanceof ServiceError) return reportNoAnswer(EXIT_ERROR, escapeUnprintable(error.message));
  const failure = writeFailureOf(error);
  if (error instanceof WriteError || failure.isDiskFull)
    return reportNoAnswer(EXIT_ERROR, escapeUnprintable(new WriteError(failure).message));
  const account = error instanceof Error ? (error.stack ?? error.message) : thrownText(error);
  return reportNoAnswer(EXIT_ERROR, `a defect of the tool, please report it: ${account}`);
}

const MAX_CHARACTERS = 1500;
const LAST_CHARACTERS = 300;

/** A message may quote input of any length. */
function shortenLine(line: string): string {
  if (line.length <= MAX_CHARACTERS) return line;
  return `${line.slice(0, MAX_CHARACTERS - LAST_CHARACTERS)} … ${line.slice(-LAST_CHARACTERS)}`;
}
