/** `muchado validate`: checks whether the log of a real system is a run of a model. */

import { writeAtomically } from "../../../base/atomic-write.ts";
import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { ActionError } from "../../../modelling/model/plain.ts";
import { userCodeLocation } from "../../../modelling/model/stack.ts";
import { StateMisuse } from "../../../modelling/schema/drafts/errors.ts";
import { jsonText } from "../../../modelling/schema/plain/json-text.ts";
import {
  type LogValidationReportContext,
  logBatchSummaryText,
  logValidationDocument,
  logValidationText,
} from "../../../reports/runs/validation.ts";
import { createTerminalStyler } from "../../../reports/text/paint.ts";
import { printableLines } from "../../../reports/text/printable.ts";
import { Interrupted } from "../../../search/explore/paths/interruptible.ts";
import {
  EXIT_ERROR,
  EXIT_INCONCLUSIVE,
  EXIT_INTERRUPTED,
  EXIT_USAGE,
  EXIT_VACUOUS,
  EXIT_VIOLATED,
  gravestExitCode,
} from "../../../verdicts/judge/exit-codes.ts";
import { traceDocumentOfRun } from "../../../verdicts/trace/run-document.ts";
import { encodeTrace } from "../../../verdicts/trace/trace-bytes.ts";
import { defaultValidationLimits, type ValidationLimits } from "../../../verdicts/validate/limits.ts";
import type { Validation } from "../../../verdicts/validate/validate.ts";
import { extensionOf } from "../../runner/files/extension.ts";
import { isFolder } from "../../runner/files/folder-files.ts";
import { checkWritable } from "../../runner/files/writable.ts";
import { type LogValidationPlan, planLogValidations } from "../../runner/logs/planned-logs.ts";
import { nameOfLog, validateLogFiles } from "../../runner/logs/validate-files.ts";
import { watchForInterrupts } from "../../runner/process/interrupts.ts";
import { printRemark, reportNoAnswer } from "../../runner/process/notices.ts";
import { readToolVersion } from "../../runner/process/tool-version.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import type { RawArguments } from "../options/command-line.ts";
import { readNamedNumbersOption, readSeconds, readWholeNumber } from "../options/option-values.ts";
import { print, shouldPrintColor } from "../output/streams.ts";
import { TerminalProgress } from "../output/terminal-progress.ts";

/** @returns the exit code.  @throws UsageError */
export async function validateCommand(typed: RawArguments, loadCatalog: LoadCatalog): Promise<number> {
  const { signal } = watchForInterrupts();
  const plans = await planTyped(typed, loadCatalog);
  const out = typed.value("out");
  if (out !== undefined && plans.length > 1)
    throw new UsageError("--out writes the run of one log; name that file");
  if (out !== undefined) checkWritable(`--out ${out}`, out);
  if (typed.targets.some(isFolder)) return validateEach(plans, typed, signal);
  const answer = await answerTo(plans[0]!, typed, signal);
  if ("message" in answer) return reportNoAnswer(answer.exitCode, answer.message);
  print(typed.has("json") ? jsonText(answer.document()) : answer.text());
  return answer.exitCode;
}

/** A log that cannot be read does not stop the others. */
async function validateEach(
  plans: readonly LogValidationPlan[],
  typed: RawArguments,
  signal: AbortSignal,
): Promise<number> {
  const isJson = typed.has("json");
  const documents: object[] = [];
  const exitCodes: number[] = [];
  for (const plan of plans) {
    const answer = signal.aborted
      ? { exitCode: EXIT_INTERRUPTED, message: "interrupted before its turn" }
      : await answerTo(plan, typed, signal).catch((error: unknown) => {
          if (error instanceof UsageError) return { exitCode: EXIT_USAGE, message: error.message };
          throw error;
        });
    exitCodes.push(answer.exitCode);
    const log = nameOfLog(plan.files);
    if (isJson) documents.push("message" in answer ? { log, ...answer } : answer.document());
    else if (!("message" in answer)) print(answer.text());
    else if (!signal.aborted)
      printRemark(answer.message.startsWith(log) ? answer.message : `${log}: ${answer.message}`);
  }
  const exitCode = signal.aborted ? EXIT_INTERRUPTED : gravestExitCode(exitCodes);
  print(
    isJson
      ? jsonText({ tool: readToolVersion(), exitCode, logs: documents })
      : logBatchSummaryText(exitCodes),
  );
  return exitCode;
}

type Answer = { readonly exitCode: number } & (
  | { readonly message: string }
  | { readonly text: () => string; readonly document: () => object }
);

async function answerTo(plan: LogValidationPlan, typed: RawArguments, signal: AbortSignal): Promise<Answer> {
  const start = performance.now();
  let validation: Validation;
  try {
    validation = await validateLogFiles(plan, {
      signal,
      display: new TerminalProgress(process.stderr, typed.has("quiet")),
    });
  } catch (error) {
    if (error instanceof Interrupted)
      return error.limit === "time"
        ? {
            exitCode: EXIT_INCONCLUSIVE,
            message: "stopped at the limit of time while the log was read for the first time",
          }
        : { exitCode: EXIT_INTERRUPTED, message: "interrupted before there was an answer" };
    if (!(error instanceof ActionError || error instanceof StateMisuse)) throw error;
    const place = userCodeLocation(error.cause);
    const what = printableLines(place === undefined ? error.message : `${error.message} (${place})`);
    return { exitCode: EXIT_ERROR, message: `the model is at fault: ${what.join("\n")}` };
  }
  const origin = { tool: readToolVersion(), target: plan.target.name, repeat: plan.repeat };
  const file = typed.value("out");
  if (file !== undefined) {
    const document = traceDocumentOfRun(
      validation.instance,
      validation.run,
      origin,
      validation.violations[0],
    );
    writeAtomically(file, encodeTrace(document, extensionOf(file) === ".json" ? "json" : "msgpack"));
  }
  const exitCode = exitCodeOf(validation, typed.value("inconclusive") === "warn");
  const seconds = (performance.now() - start) / 1000;
  const context: LogValidationReportContext = {
    ...origin,
    log: nameOfLog(plan.files),
    seconds,
    exitCode,
    file,
  };
  return {
    exitCode,
    text: () =>
      logValidationText(validation, context, createTerminalStyler(shouldPrintColor(typed.has("no-color")))),
    document: () => logValidationDocument(validation, context),
  };
}

function exitCodeOf({ verdict, limit, events, violations }: Validation, isWarned: boolean): number {
  if (limit === "interrupted") return EXIT_INTERRUPTED;
  if (verdict === "not explained" || violations.length > 0) return EXIT_VIOLATED;
  if (verdict === "explained" && events === 0) return EXIT_VACUOUS;
  return verdict === "inconclusive" && !isWarned ? EXIT_INCONCLUSIVE : 0;
}

async function planTyped(typed: RawArguments, loadCatalog: LoadCatalog): Promise<LogValidationPlan[]> {
  if (typed.targets.length === 0)
    throw new UsageError(
      "say which log is meant: files of JSON lines, a folder of logs, or - for standard input",
    );
  const options = {
    ...limitsOf(typed),
    bounds: readNamedNumbersOption(typed, "bound"),
    faults: readNamedNumbersOption(typed, "faults"),
    ...(typed.values("property").length > 0 && { properties: typed.values("property") }),
  };
  const target = typed.value("target");
  if (target === undefined)
    throw new UsageError("say which model explains the log: --target multi-paxos, or a file");
  const mapping = typed.value("mapping");
  if (mapping === undefined)
    throw new UsageError(
      "say how events map to actions of the model: --mapping FILE.ts, as docs/reference/validation.md shows",
    );
  return planLogValidations(
    { files: typed.targets, target, mapping },
    { options, seconds: readSeconds(typed, "max-seconds") },
    { loadCatalog },
  );
}

function limitsOf(typed: RawArguments): ValidationLimits {
  const limit = (option: string, standard: number, min = 0): number =>
    readWholeNumber(typed, option, { min, max: 2 ** 30 }) ?? standard;
  return {
    fill: limit("fill", defaultValidationLimits.fill),
    back: limit("back", defaultValidationLimits.back),
    skew: limit("skew", defaultValidationLimits.skew),
    places: limit("max-states", defaultValidationLimits.places, 1),
  };
}
