/** `muchado linearize`: whether recorded histories are what a sequential object could have shown. */

import { Worker } from "node:worker_threads";
import { defaultLimits } from "../../history/linearizability/linearize.ts";
import { type BatchAnswer, historiesDocument, historiesText } from "../../report/histories/histories.ts";
import { printableLines } from "../../report/text/printable.ts";
import { shellWord } from "../../report/text/shell-word.ts";
import { FAULT, gravest, INTERRUPTED, USAGE } from "../../verdict/exit-codes.ts";
import { historyFiles, readStandardInput, STANDARD_INPUT } from "../files/find-histories.ts";
import type { Typed } from "../options/command-line.ts";
import { byteCount, MOST_SECONDS, seconds, wholeNumber } from "../options/option-values.ts";
import { comparisonOf } from "../plan/comparison.ts";
import { watchForInterrupts } from "../process/interrupts.ts";
import { noAnswer } from "../process/no-answer.ts";
import { hasColor, print, remark, terminalWidth } from "../process/streams.ts";
import { faultOfThread } from "../process/thread.ts";
import { readTool } from "../process/tool.ts";
import { ProgramError, UsageError } from "../process/usage-error.ts";
import { ProgressDisplay } from "../run/progress-display.ts";
import type { HistoryReply, HistoryTask } from "./history-worker.ts";

const MILLISECONDS_BETWEEN_PROGRESS = 500;
const MEBIBYTE = 2 ** 20;
const MOST_BYTES = 2 ** 40;
/** What an index of configurations can count. */
const MOST_CONFIGURATIONS = 2 ** 30;

/** @returns the exit code.  @throws UsageError */
export async function linearizeHistory(typed: Typed): Promise<number> {
  const interrupts = watchForInterrupts();
  if (typed.targets.length === 0)
    throw new UsageError("say which history is meant: a file, a folder, or - for standard input");
  const limits = limitsOf(typed);
  const comparison = await comparisonOf(typed);
  const files = historyFiles(typed.targets);
  const input = files.includes(STANDARD_INPUT) ? await readStandardInput(interrupts.signal) : undefined;
  if (interrupts.signal.aborted) return noAnswer(INTERRUPTED, "interrupted before there was an answer");

  const shared = new Int32Array(new SharedArrayBuffer(8));
  interrupts.signal.addEventListener("abort", () => Atomics.store(shared, 0, 1));
  const isJson = typed.has("json");
  const task: HistoryTask = {
    histories: files.map((file) => ({
      file,
      text: file === STANDARD_INPUT ? input : undefined,
      repeat: repeatCommand(file, typed),
    })),
    comparison,
    initial: typed.value("initial"),
    ...limits,
    print: { isJson, width: terminalWidth(), hasColor: hasColor(typed.has("no-color")) },
    tool: readTool(),
    shared,
  };
  const display = new ProgressDisplay(process.stderr, typed.has("quiet"));
  if (files.length === 1) {
    const [reply] = await carriedOut(task, interrupts.signal, display, () => {});
    if (reply === undefined) return noAnswer(INTERRUPTED, "interrupted before there was an answer");
    if (reply.kind !== "judged") return told(reply);
    print(reply.printed);
    return reply.exitCode;
  }
  const replies = await carriedOut(task, interrupts.signal, display, (reply) => {
    if (reply.kind === "judged") {
      if (!isJson) print(reply.printed);
    } else if (reply.isAboutHistory) remark(messageOf(reply));
  });
  const failed = replies.find((reply) => reply.kind !== "judged" && !reply.isAboutHistory);
  if (failed !== undefined && failed.kind !== "judged") return told(failed);
  const isInterrupted = interrupts.signal.aborted;
  const exitCode = isInterrupted ? INTERRUPTED : gravest(replies.map(exitCodeOf));
  const answers = files.map((file, i) => answerOf(file, replies[i]));
  print(isJson ? historiesDocument({ tool: task.tool, exitCode, answers }) : historiesText(answers));
  return exitCode;
}

type Mistake = Exclude<HistoryReply, { readonly kind: "judged" }>;

/** Says why there is no answer.  @returns the exit code.  @throws UsageError for what the user can mend */
function told(mistake: Mistake): number {
  switch (mistake.kind) {
    case "usage":
      throw new UsageError(mistake.message);
    case "program":
      throw new ProgramError(mistake.message);
    case "failed":
      return noAnswer(FAULT, messageOf(mistake));
  }
}

function messageOf({ kind, message }: Mistake): string {
  if (kind !== "failed") return message;
  return `the specification or the tool is at fault: ${printableLines(message).join("\n")}`;
}

function exitCodeOf(reply: HistoryReply): number {
  if (reply.kind === "judged") return reply.exitCode;
  return reply.kind === "failed" ? FAULT : USAGE;
}

function answerOf(file: string, reply: HistoryReply | undefined): BatchAnswer {
  if (reply === undefined)
    return { kind: "not looked at", file, exitCode: INTERRUPTED, message: "interrupted before its turn" };
  if (reply.kind === "judged") return { kind: reply.verdict, file, printed: reply.printed };
  return { kind: "unreadable", file, exitCode: exitCodeOf(reply), message: messageOf(reply) };
}

/** With a limit of time, there is none of configurations unless it is given too. */
function limitsOf(typed: Typed): Pick<HistoryTask, "maxConfigurations" | "maxBytes" | "maxSeconds"> {
  const configurations = typed.value("max-configurations");
  const time = typed.value("max-seconds");
  const memory = typed.value("max-memory");
  const standard = time === undefined ? defaultLimits.maxConfigurations : MOST_CONFIGURATIONS;
  return {
    maxConfigurations:
      configurations === undefined
        ? standard
        : wholeNumber("max-configurations", configurations, { min: 1, max: MOST_CONFIGURATIONS }),
    maxSeconds:
      time === undefined ? Number.POSITIVE_INFINITY : seconds("max-seconds", time, { max: MOST_SECONDS }),
    maxBytes:
      memory === undefined
        ? defaultLimits.maxBytes
        : byteCount("--max-memory", memory, { min: MEBIBYTE, max: MOST_BYTES }),
  };
}

/** Runs the task in a thread of its own. Each reply is told when it is there.  @returns all of them, one for each history unless
 *  they were interrupted or the specification is at fault */
async function carriedOut(
  task: HistoryTask,
  signal: AbortSignal,
  display: ProgressDisplay,
  hear: (reply: HistoryReply) => void,
): Promise<HistoryReply[]> {
  const replies: HistoryReply[] = [];
  const start = performance.now();
  const line = display.begin(task.histories.length === 1 ? task.histories[0]!.file : "histories");
  const timer = setInterval(() => {
    line.showCount(Atomics.load(task.shared, 1), "configuration", (performance.now() - start) / 1000);
  }, MILLISECONDS_BETWEEN_PROGRESS);
  try {
    await new Promise<void>((resolve, reject) => {
      const worker = new Worker(new URL("./history-worker.js", import.meta.url), {
        workerData: task,
        // What is read mostly stays, and to move it about while it is young is a fifth of the work on a long history.
        resourceLimits: { maxYoungGenerationSizeMb: 192 },
      });
      let isDone = false;
      worker.on("message", (reply: HistoryReply | "done") => {
        if (reply === "done") {
          isDone = true;
          resolve();
          return;
        }
        replies.push(reply);
        hear(reply);
      });
      faultOfThread(worker, signal).then((message) => {
        if (!isDone && !signal.aborted) replies.push({ kind: "failed", isAboutHistory: false, message });
        resolve();
      }, reject);
    });
    return replies;
  } finally {
    clearInterval(timer);
    line.end();
  }
}

function repeatCommand(file: string, typed: Typed): string {
  const options = [
    "spec",
    "consistency",
    "initial",
    "max-configurations",
    "max-seconds",
    "max-memory",
  ].flatMap((option) => typed.values(option).map((value) => `--${option} ${shellWord(value)}`));
  return ["muchado linearize", shellWord(file), ...options].join(" ");
}
