/** Gives the checks of linearizability and of transaction isolation one interface. */

import { stringifyHistoryDocument } from "../../../reports/histories/histories.ts";
import { type HistoryCheckResult, historyDocument } from "../../../reports/histories/history-document.ts";
import { type HistoryTextOptions, historyReportText } from "../../../reports/histories/history-text.ts";
import { isolationDocument } from "../../../reports/histories/isolation-document.ts";
import { isolationReportText } from "../../../reports/histories/isolation-text.ts";
import type { RecordedHistory } from "../../../specifications/history/formats/history-file.ts";
import type { EventReadingOptions } from "../../../specifications/history/formats/recorded-events.ts";
import { parseJsonEdnOrText } from "../../../specifications/history/formats/value-text.ts";
import {
  type IsolationLevel,
  requirementsByIsolationLevel,
} from "../../../specifications/history/isolation/isolation-level.ts";
import { transactionLogFormat } from "../../../specifications/history/isolation/transaction.ts";
import { CONFIGURATIONS_PER_POLL } from "../../../specifications/history/linearizability/search.ts";
import { withInitialValue } from "../../../specifications/history/objects/specifications.ts";
import type { Value } from "../../../specifications/history/operations/value.ts";
import { type HistoryJudgement, judgeHistory } from "../../../verdicts/judge/judge-history.ts";
import { type IsolationJudgement, judgeIsolation } from "../../../verdicts/judge/judge-isolation.ts";
import { UsageError } from "../process/usage-error.ts";
import type { SpecificationSource } from "./specification-source.ts";
import { loadSpecification } from "./specification-source.ts";

/** What histories are checked against: a sequential object, or an isolation level. */
export type ConsistencyCriterion =
  | {
      readonly kind: "object";
      readonly specification: SpecificationSource;
      /** Its name on the command line. */
      readonly name: string;
    }
  | { readonly kind: "isolation"; readonly level: IsolationLevel };

/** Parses and checks a history.  @throws HistoryFileError */
export type HistoryChecker = (
  parse: (options: EventReadingOptions) => RecordedHistory,
  limits: JudgingLimits,
) => JudgedHistory;

interface JudgingLimits {
  readonly maxConfigurations: number;
  readonly maxBytes: number;
  /** Called with the number of configurations since the last call. Returns whether to go on. */
  readonly keepGoing: (configurations: number) => boolean;
}

export interface JudgedHistory {
  readonly verdict: (HistoryJudgement | IsolationJudgement)["verdict"];
  /** Whether a limit or an interrupt came before the verdict. */
  readonly wasCut: boolean;
  /** Formats the answer as text if `options` are given, and as JSON otherwise. */
  readonly print: (about: CommonHistoryResultFields, options: HistoryTextOptions | undefined) => string;
}

/** The fields that answers of both kinds share. */
export type CommonHistoryResultFields = Pick<
  HistoryCheckResult,
  "tool" | "exitCode" | "file" | "seconds" | "repeat"
> & {
  readonly isInterrupted: boolean;
};

/** @param initial the initial value of the object or of each key, as typed.  @throws UsageError */
export async function createHistoryChecker(
  comparison: ConsistencyCriterion,
  initial: string | undefined,
): Promise<HistoryChecker> {
  const value = initial === undefined ? undefined : withUsageErrors(() => parseJsonEdnOrText(initial));
  return comparison.kind === "isolation"
    ? isolationJudge(comparison.level, value ?? null)
    : await objectJudge(comparison, value);
}

async function objectJudge(
  { specification: source, name }: Extract<ConsistencyCriterion, { kind: "object" }>,
  initial: Value | undefined,
): Promise<HistoryChecker> {
  const loaded = await loadSpecification(source);
  const specification =
    initial === undefined ? loaded : withUsageErrors(() => withInitialValue(loaded, initial));
  return (parse, { keepGoing, ...limits }) => {
    const recorded = parse({ recording: specification.recording });
    const judgement = judgeHistory(recorded, specification, {
      ...limits,
      keepGoing: () => keepGoing(CONFIGURATIONS_PER_POLL),
    });
    return {
      verdict: judgement.verdict,
      wasCut: judgement.limit !== null,
      print({ isInterrupted, ...about }, options) {
        const limit = isInterrupted ? "interrupted" : judgement.limit;
        const answer = { ...about, specification: name, judgement, limit } as const;
        return options === undefined
          ? stringifyHistoryDocument(historyDocument(answer))
          : historyReportText(answer, options);
      },
    };
  };
}

function isolationJudge(level: IsolationLevel, initial: Value): HistoryChecker {
  return (parse, { maxConfigurations: maxSteps, keepGoing }) => {
    const { keepsTime, keepsSessions } = requirementsByIsolationLevel[level];
    const needs = { endsAreEnough: !keepsTime, needsProcesses: keepsSessions };
    const recorded = parse({ recording: transactionLogFormat, ...needs });
    const judgement = judgeIsolation(recorded, { level, initial, maxSteps, keepGoing: () => keepGoing(1) });
    return {
      verdict: judgement.verdict,
      wasCut: judgement.limit !== null,
      print({ isInterrupted, ...about }, options) {
        const limit = isInterrupted ? "interrupted" : judgement.limit;
        const answer = { ...about, judgement, limit } as const;
        return options === undefined
          ? stringifyHistoryDocument(isolationDocument(answer))
          : isolationReportText(answer, options);
      },
    };
  };
}

/** Turns the error for a malformed or unsuitable `--initial` into a `UsageError`. */
function withUsageErrors<Result>(run: () => Result): Result {
  try {
    return run();
  } catch (error) {
    if (error instanceof RangeError) throw new UsageError(`--initial: ${error.message}`);
    throw error;
  }
}
