/** A worker thread that judges histories one after another, so that the main one can be interrupted. */

import { createTerminalStyler } from "../../../reports/text/paint.ts";
import {
  parseHistory,
  parseJoinedHistory,
  type RecordedHistory,
} from "../../../specifications/history/formats/history-file.ts";
import type { EventReadingOptions } from "../../../specifications/history/formats/recorded-events.ts";
import { HistoryFileError } from "../../../specifications/history/formats/text-cursor.ts";
import { EXIT_INCONCLUSIVE, EXIT_INTERRUPTED, EXIT_VIOLATED } from "../../../verdicts/judge/exit-codes.ts";
import { readText } from "../files/text-file.ts";
import { serveThreadTask } from "../process/task-thread.ts";
import type { ToolVersion } from "../process/tool-version.ts";
import { ProgramError, UsageError } from "../process/usage-error.ts";
import { STDIN_FILE_NAME } from "./find-histories.ts";
import type { ConsistencyCriterion } from "./history-judge.ts";
import { createHistoryChecker, type HistoryChecker, type JudgedHistory } from "./history-judge.ts";

export interface HistoryCheckTask {
  readonly histories: readonly HistoryToJudge[];
  /** What was read from standard input. */
  readonly input: string | undefined;
  readonly comparison: ConsistencyCriterion;
  /** The initial value of the object or of each key, as typed. */
  readonly initial: string | undefined;
  readonly maxConfigurations: number;
  readonly maxBytes: number;
  readonly maxSeconds: number;
  /** Whether `unknown` exits with 0. */
  readonly isUnknownAccepted: boolean;
  /** How answers are written. */
  readonly print: {
    readonly isJson: boolean;
    readonly width: number | undefined;
    readonly hasColor: boolean;
  };
  readonly tool: ToolVersion;
  /** Element 0 is set to stop the search. Element 1 counts the explored configurations. */
  readonly shared: Int32Array;
}

export interface HistoryToJudge {
  /** Its name in the answer. */
  readonly file: string;
  /** The files that `--join` makes it of. Otherwise it is `file`. */
  readonly joined: readonly string[] | undefined;
  /** The command that judges it again. */
  readonly repeat: string;
}

/**
 * The result for one history: a formatted answer, or an error. The error may lie in the history, in the options or the
 * specification that all histories share, or in the tool.
 */
export type HistoryCheckReply =
  | {
      readonly kind: "judged";
      readonly verdict: JudgedHistory["verdict"];
      readonly exitCode: number;
      readonly printed: string;
      readonly clients: readonly string[];
    }
  | {
      readonly kind: "usage" | "program" | "failed";
      /** Whether the error concerns only this history, so that the others can still be checked. */
      readonly isAboutHistory: boolean;
      readonly message: string;
    };

const EXIT_CODES: { readonly [Verdict in JudgedHistory["verdict"]]: number } = {
  linearizable: 0,
  "not-linearizable": EXIT_VIOLATED,
  satisfied: 0,
  violated: EXIT_VIOLATED,
  unknown: EXIT_INCONCLUSIVE,
};

async function* work(task: HistoryCheckTask): AsyncGenerator<HistoryCheckReply> {
  try {
    const judge = await createHistoryChecker(task.comparison, task.initial);
    for (const [index, history] of task.histories.entries()) {
      // The first history gets a reply even after an interrupt.
      if (index > 0 && Atomics.load(task.shared, 0) !== 0) return;
      Atomics.store(task.shared, 1, 0);
      yield answerTo(history, judge, task);
    }
  } catch (error) {
    yield mistakeOf(error, false);
  }
}

function answerTo(
  { file, joined, repeat }: HistoryToJudge,
  judge: HistoryChecker,
  { shared, input, maxSeconds, print, tool, isUnknownAccepted, ...limits }: HistoryCheckTask,
): HistoryCheckReply {
  const start = performance.now();
  const isInterrupted = (): boolean => Atomics.load(shared, 0) !== 0;
  const keepGoing = (configurations: number): boolean => {
    Atomics.add(shared, 1, configurations);
    return performance.now() < start + maxSeconds * 1000 && !isInterrupted();
  };
  const textOf = (name: string): string => (name === STDIN_FILE_NAME ? input! : readText(name));
  const clients = new Set<string>();
  const parse = (options: EventReadingOptions): RecordedHistory => {
    const texts = joined?.map((name) => ({ file: name, text: textOf(name) }));
    const recorded = texts
      ? parseJoinedHistory(texts, options)
      : parseHistory(textOf(file), { ...options, file });
    for (const { client } of [...recorded.history, ...(recorded.failed ?? [])])
      clients.add(recorded.isAnonymous ? file : client);
    return recorded;
  };
  try {
    const judged = judge(parse, { ...limits, keepGoing });
    const wasInterrupted = judged.wasCut && isInterrupted();
    const isAccepted = isUnknownAccepted && judged.verdict === "unknown";
    const exitCode = wasInterrupted ? EXIT_INTERRUPTED : isAccepted ? 0 : EXIT_CODES[judged.verdict];
    const seconds = (performance.now() - start) / 1000;
    const about = { tool, exitCode, file, seconds, repeat, isInterrupted: wasInterrupted };
    const options = { width: print.width, paint: createTerminalStyler(print.hasColor) };
    const printed = judged.print(about, print.isJson ? undefined : options);
    return { kind: "judged", verdict: judged.verdict, exitCode, printed, clients: [...clients] };
  } catch (error) {
    return mistakeOf(error, true);
  }
}

function mistakeOf(error: unknown, isAboutHistory: boolean): HistoryCheckReply {
  const message = error instanceof Error ? error.message : String(error);
  if (error instanceof ProgramError) return { kind: "program", isAboutHistory, message };
  const isUsage = error instanceof UsageError || error instanceof HistoryFileError;
  return { kind: isUsage ? "usage" : "failed", isAboutHistory, message };
}

void serveThreadTask(work);
