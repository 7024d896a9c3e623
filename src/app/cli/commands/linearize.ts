/** `muchado linearize`: checks recorded histories for linearizability or transaction isolation. */

import {
  type HistoryBatchEntry,
  historyBatchJson,
  historyBatchSummaryText,
  splitHistoryWarning,
} from "../../../reports/histories/histories.ts";
import { printableLines } from "../../../reports/text/printable.ts";
import { quoteShellWord } from "../../../reports/text/shell-word.ts";
import { defaultLinearizeLimits } from "../../../specifications/history/linearizability/linearize.ts";
import {
  EXIT_ERROR,
  EXIT_INTERRUPTED,
  EXIT_USAGE,
  gravestExitCode,
} from "../../../verdicts/judge/exit-codes.ts";
import {
  findSplitHistoryFiles,
  historyFiles,
  readStandardInput,
  STDIN_FILE_NAME,
} from "../../runner/histories/find-histories.ts";
import type { HistoryCheckReply, HistoryCheckTask } from "../../runner/histories/history-worker.ts";
import { judgeHistories } from "../../runner/histories/judge-histories.ts";
import { watchForInterrupts } from "../../runner/process/interrupts.ts";
import { printRemark, reportNoAnswer } from "../../runner/process/notices.ts";
import { readToolVersion } from "../../runner/process/tool-version.ts";
import { ProgramError, UsageError } from "../../runner/process/usage-error.ts";
import type { RawArguments } from "../options/command-line.ts";
import { readConsistencyCriterion } from "../options/criterion.ts";
import {
  givenOptionsAsArguments,
  readByteCount,
  readSeconds,
  readWholeNumber,
} from "../options/option-values.ts";
import { print, shouldPrintColor, terminalWidth } from "../output/streams.ts";
import { TerminalProgress } from "../output/terminal-progress.ts";

const MAX_BYTES = 2 ** 40;
/** The capacity of an index of configurations. */
const MAX_CONFIGURATIONS = 2 ** 30;

/** @returns the exit code.  @throws UsageError */
export async function linearizeCommand(typed: RawArguments): Promise<number> {
  const interrupts = watchForInterrupts();
  if (typed.targets.length === 0)
    throw new UsageError("say which history is meant: a file, a folder, or - for standard input");
  const limits = limitsOf(typed);
  const comparison = await readConsistencyCriterion(typed);
  const files = historyFiles(typed.targets);
  const input = files.includes(STDIN_FILE_NAME) ? await readStandardInput(interrupts.signal) : undefined;
  if (interrupts.signal.aborted)
    return reportNoAnswer(EXIT_INTERRUPTED, "interrupted before there was an answer");

  const shared = new Int32Array(new SharedArrayBuffer(8));
  interrupts.signal.addEventListener("abort", () => Atomics.store(shared, 0, 1));
  const isJson = typed.has("json");
  const task: HistoryCheckTask = {
    histories: typed.has("join")
      ? [{ file: typed.targets.join(" "), joined: files, repeat: repeatCommand(typed.targets, typed) }]
      : files.map((file) => ({ file, joined: undefined, repeat: repeatCommand([file], typed) })),
    input,
    comparison,
    initial: typed.value("initial"),
    ...limits,
    isUnknownAccepted: typed.value("inconclusive") === "warn",
    print: { isJson, width: terminalWidth(), hasColor: shouldPrintColor(typed.has("no-color")) },
    tool: readToolVersion(),
    shared,
  };
  const display = new TerminalProgress(process.stderr, typed.has("quiet"));
  if (task.histories.length === 1) {
    const [reply] = await judgeHistories(task, interrupts.signal, display, () => {});
    if (reply === undefined)
      return reportNoAnswer(EXIT_INTERRUPTED, "interrupted before there was an answer");
    if (reply.kind !== "judged") return reportMistake(reply);
    print(reply.printed);
    return reply.exitCode;
  }
  const replies = await judgeHistories(task, interrupts.signal, display, (reply) => {
    if (reply.kind === "judged") {
      if (!isJson) print(reply.printed);
    } else if (reply.isAboutHistory) printRemark(messageOf(reply));
  });
  const failed = replies.find((reply) => reply.kind !== "judged" && !reply.isAboutHistory);
  if (failed !== undefined && failed.kind !== "judged") return reportMistake(failed);
  const isInterrupted = interrupts.signal.aborted;
  const exitCode = isInterrupted ? EXIT_INTERRUPTED : gravestExitCode(replies.map(exitCodeOf));
  const answers = files.map((file, i) => answerOf(file, replies[i]));
  print(isJson ? historyBatchJson({ tool: task.tool, exitCode, answers }) : historyBatchSummaryText(answers));
  const run = findSplitHistoryFiles(
    replies.flatMap((reply, i) =>
      reply.kind === "judged" ? [{ file: files[i]!, clients: reply.clients }] : [],
    ),
  );
  if (run !== undefined) printRemark(splitHistoryWarning(run));
  return exitCode;
}

type Mistake = Exclude<HistoryCheckReply, { readonly kind: "judged" }>;

/** Reports why there is no answer.  @returns the exit code.  @throws UsageError for a mistake of the user */
function reportMistake(mistake: Mistake): number {
  switch (mistake.kind) {
    case "usage":
      throw new UsageError(mistake.message);
    case "program":
      throw new ProgramError(mistake.message);
    case "failed":
      return reportNoAnswer(EXIT_ERROR, messageOf(mistake));
  }
}

function messageOf({ kind, message }: Mistake): string {
  if (kind !== "failed") return message;
  return `the specification or the tool is at fault: ${printableLines(message).join("\n")}`;
}

function exitCodeOf(reply: HistoryCheckReply): number {
  if (reply.kind === "judged") return reply.exitCode;
  return reply.kind === "failed" ? EXIT_ERROR : EXIT_USAGE;
}

function answerOf(file: string, reply: HistoryCheckReply | undefined): HistoryBatchEntry {
  if (reply === undefined)
    return {
      kind: "not looked at",
      file,
      exitCode: EXIT_INTERRUPTED,
      message: "interrupted before its turn",
    };
  if (reply.kind === "judged") return { kind: reply.verdict, file, printed: reply.printed };
  return { kind: "unreadable", file, exitCode: exitCodeOf(reply), message: messageOf(reply) };
}

/** A time limit lifts the default limit on configurations. */
function limitsOf(
  typed: RawArguments,
): Pick<HistoryCheckTask, "maxConfigurations" | "maxBytes" | "maxSeconds"> {
  const configurations = readWholeNumber(typed, "max-configurations", { min: 1, max: MAX_CONFIGURATIONS });
  const time = readSeconds(typed, "max-seconds");
  const standard = time === undefined ? defaultLinearizeLimits.maxConfigurations : MAX_CONFIGURATIONS;
  return {
    maxConfigurations: configurations ?? standard,
    maxSeconds: time ?? Number.POSITIVE_INFINITY,
    maxBytes: readByteCount(typed, "max-memory", MAX_BYTES) ?? defaultLinearizeLimits.maxBytes,
  };
}

function repeatCommand(files: readonly string[], typed: RawArguments): string {
  const options = ["spec", "consistency", "initial", "max-configurations", "max-seconds", "max-memory"];
  return [
    "muchado linearize",
    ...files.map((file) => quoteShellWord(file)),
    ...(typed.has("join") ? ["--join"] : []),
    ...givenOptionsAsArguments(typed, options),
  ].join(" ");
}
