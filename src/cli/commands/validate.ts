/** `muchado validate`: checks whether the log of a real system is a run of a model. */

import { Interrupted } from "../../explore/paths/interruptible.ts";
import type { LoadCatalog } from "../../model/catalog.ts";
import { ActionError } from "../../model/plain.ts";
import { type ValidationContext, validationDocument, validationText } from "../../report/runs/validation.ts";
import { painter } from "../../report/text/paint.ts";
import { printableLines } from "../../report/text/printable.ts";
import { writeAtomically } from "../../runner/files/atomic-write.ts";
import { checkWritable } from "../../runner/files/writable.ts";
import { type PlannedLog, planLog } from "../../runner/logs/planned-logs.ts";
import { nameOfLog, validateFiles } from "../../runner/logs/validate-files.ts";
import { MOST_SECONDS } from "../../runner/plan/defaults.ts";
import { watchForInterrupts } from "../../runner/process/interrupts.ts";
import { noAnswer } from "../../runner/process/notices.ts";
import { readTool } from "../../runner/process/tool.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { Misread } from "../../schema/drafts/errors.ts";
import { jsonText } from "../../schema/plain/json-text.ts";
import { documentRun } from "../../trace/run-document.ts";
import { encodeTrace } from "../../trace/trace-bytes.ts";
import { defaultLimits, type SearchLimits } from "../../validate/limits.ts";
import type { Validation } from "../../validate/validate.ts";
import { FAULT, INCONCLUSIVE, INTERRUPTED, VIOLATED } from "../../verdict/exit-codes.ts";
import type { Typed } from "../options/command-line.ts";
import { assignments, seconds, wholeNumber } from "../options/option-values.ts";
import { hasColor, print } from "../output/streams.ts";
import { TerminalProgress } from "../output/terminal-progress.ts";

/** @returns the exit code.  @throws UsageError */
export async function validateLog(typed: Typed, loadCatalog: LoadCatalog): Promise<number> {
  const interrupts = watchForInterrupts();
  const plan = await planTyped(typed, loadCatalog);
  const { target, repeat } = plan;
  const out = typed.value("out");
  if (out !== undefined) checkWritable(`--out ${out}`, out);
  const start = performance.now();
  let validation: Validation;
  try {
    validation = await validateFiles(plan, {
      signal: interrupts.signal,
      display: new TerminalProgress(process.stderr, typed.has("quiet")),
    });
  } catch (error) {
    if (error instanceof Interrupted)
      return error.limit === "time"
        ? noAnswer(INCONCLUSIVE, "stopped at the limit of time while the log was read for the first time")
        : noAnswer(INTERRUPTED, "interrupted before there was an answer");
    if (!(error instanceof ActionError || error instanceof Misread)) throw error;
    return noAnswer(FAULT, `the model is at fault: ${printableLines(error.message).join("\n")}`);
  }
  const tool = readTool();
  const document =
    out === undefined
      ? undefined
      : documentRun(
          validation.instance,
          validation.run,
          { tool, target: target.name, repeat },
          validation.violations[0],
        );
  if (document !== undefined)
    writeAtomically(out!, encodeTrace(document, /\.json$/i.test(out!) ? "json" : "msgpack"));
  const circumstances: ValidationContext = {
    ...{ tool, repeat, log: nameOfLog(plan.files), target: target.name },
    seconds: (performance.now() - start) / 1000,
    exitCode: exitCodeOf(validation, typed.value("inconclusive") === "warn"),
    file: document && out,
  };
  print(
    typed.has("json")
      ? jsonText(validationDocument(validation, circumstances))
      : validationText(validation, circumstances, painter(hasColor(typed.has("no-color")))),
  );
  return circumstances.exitCode;
}

function exitCodeOf({ verdict, limit, violations }: Validation, isWarned: boolean): number {
  if (limit === "interrupted") return INTERRUPTED;
  if (verdict === "not explained" || violations.length > 0) return VIOLATED;
  return verdict === "inconclusive" && !isWarned ? INCONCLUSIVE : 0;
}

async function planTyped(typed: Typed, loadCatalog: LoadCatalog): Promise<PlannedLog> {
  if (typed.targets.length === 0)
    throw new UsageError("say which log is meant: files of JSON lines, or - for standard input");
  const options = {
    ...limitsOf(typed),
    bounds: assignments("bound", typed.values("bound")),
    faults: assignments("faults", typed.values("faults")),
    ...(typed.values("property").length > 0 && { properties: typed.values("property") }),
  };
  const target = typed.value("target");
  if (target === undefined)
    throw new UsageError("say which model explains the log: --target multi-paxos, or a file");
  const mapping = typed.value("mapping");
  if (mapping === undefined)
    throw new UsageError(
      "say how events map to actions of the model: --mapping FILE.ts, as docs/validation.md shows",
    );
  const time = typed.value("max-seconds");
  return planLog(
    { files: typed.targets, target, mapping },
    {
      options,
      seconds: time === undefined ? undefined : seconds("max-seconds", time, { max: MOST_SECONDS }),
    },
    { loadCatalog },
  );
}

function limitsOf(typed: Typed): SearchLimits {
  const limit = (option: string, standard: number, min = 0): number => {
    const text = typed.value(option);
    return text === undefined ? standard : wholeNumber(option, text, { min, max: 2 ** 30 });
  };
  return {
    fill: limit("fill", defaultLimits.fill),
    back: limit("back", defaultLimits.back),
    skew: limit("skew", defaultLimits.skew),
    places: limit("max-states", defaultLimits.places, 1),
  };
}
