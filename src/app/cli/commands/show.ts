/** `muchado show`: prints a trace step by step, or exports it. */

import { writeAtomically } from "../../../base/atomic-write.ts";
import { didYouMean } from "../../../base/suggestion.ts";
import { throwIfDiskFull, writeFailureOf } from "../../../base/write-error.ts";
import { jsonTextChunks } from "../../../modelling/schema/plain/json-text.ts";
import { showTraceText } from "../../../reports/runs/show-text.ts";
import { createTerminalStyler } from "../../../reports/text/paint.ts";
import {
  startsWithFieldPath,
  stateFieldPaths,
  type TraceSelection,
} from "../../../reports/traces/trace-selection.ts";
import { toStoredTrace } from "../../../verdicts/trace/stored-trace.ts";
import type { TraceDocument } from "../../../verdicts/trace/trace-document.ts";
import { HtmlTraceFile } from "../../runner/files/page-file.ts";
import { checkWritable } from "../../runner/files/writable.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import type { RawArguments } from "../options/command-line.ts";
import { readWholeNumber } from "../options/option-values.ts";
import { readTraceArgument } from "../options/trace-file.ts";
import { print, printTextChunks, shouldPrintColor, terminalWidth } from "../output/streams.ts";

/** @returns the exit code.  @throws UsageError */
export async function showCommand(typed: RawArguments): Promise<number> {
  const { file, document } = readTraceArgument(typed);
  refuseTogether(typed);
  const selection = selectionOf(typed, document);
  const format = exportFormat(typed);
  if (format !== undefined) {
    const text = (await EXPORTS[format]())(document);
    if (text === undefined)
      throw new UsageError(`${file ?? document.target}: only a trace of black-box nodes has inputs`);
    const out = typed.value("out");
    if (out !== undefined) checkWritable(`--out ${out}`, out);
    if (out === undefined) print(text);
    else await writeForOption(`--out ${out}`, () => writeAtomically(out, text));
    return 0;
  }
  const html = typed.value("html");
  if (html !== undefined) {
    const page = new HtmlTraceFile(html);
    page.add(document);
    await writeForOption(`--html ${html}`, () => page.write());
    return 0;
  }
  if (typed.has("json")) {
    printTextChunks(jsonTextChunks(toStoredTrace(document)));
    return 0;
  }
  const paint = createTerminalStyler(shouldPrintColor(typed.has("no-color")));
  print(showTraceText(document, { file, paint, width: terminalWidth(), ...selection }));
  return 0;
}

const EXPORTS = {
  itf: async () => (await import("../../../reports/exports/export-itf.ts")).itfText,
  "itf-nested": async () => (await import("../../../reports/exports/export-itf.ts")).nestedItfText,
  mermaid: async () => (await import("../../../reports/exports/export-mermaid.ts")).mermaidText,
  svg: async () => (await import("../../../reports/exports/export-svg.ts")).svgText,
  inputs: async () => (await import("../../../reports/exports/export-inputs.ts")).traceInputsJson,
};

function exportFormat(typed: RawArguments): keyof typeof EXPORTS | undefined {
  const format = typed.value("export");
  if (format === undefined) {
    if (typed.value("out") !== undefined)
      throw new UsageError("--out needs --export: what is to be written there?");
    return undefined;
  }
  if (Object.hasOwn(EXPORTS, format)) return format as keyof typeof EXPORTS;
  const known = Object.keys(EXPORTS);
  throw new UsageError(`--export: ${JSON.stringify(format)} is none of ${known.join(", ")}`);
}

const FORMS = ["json", "html", "export"];
const CHOICES = ["verbose", "full", "only", "from", "to"];

/** Refuses options that ask for more than one output format.  @throws UsageError */
function refuseTogether(typed: RawArguments): void {
  const isTyped = (option: string): boolean => typed.has(option) || typed.values(option).length > 0;
  const [first, second] = FORMS.filter(isTyped);
  if (second !== undefined) throw new UsageError(`choose one of --${first} and --${second}`);
  const chosen = CHOICES.find(isTyped);
  if (first !== undefined && chosen !== undefined)
    throw new UsageError(`--${chosen} chooses what is printed as text: leave it out with --${first}`);
}

/** Writes what `option` asks for.  @throws UsageError if it cannot be written. */
async function writeForOption(option: string, write: () => void | Promise<void>): Promise<void> {
  try {
    await write();
  } catch (error) {
    throwIfDiskFull(error);
    throw new UsageError(`${option}: it cannot be written: ${writeFailureOf(error).reason}`);
  }
}

function selectionOf(typed: RawArguments, document: TraceDocument): TraceSelection {
  const last = document.trace.steps.length;
  const selection = {
    isFull: typed.has("full"),
    isVerbose: typed.has("verbose"),
    only: typed.value("only"),
    from: readWholeNumber(typed, "from", { min: 0, max: last }) ?? 0,
    to: readWholeNumber(typed, "to", { min: 0, max: last }) ?? last,
  };
  const { only, from, to } = selection;
  if (from > to) throw new UsageError(`--from ${from} is after --to ${to}`);
  const paths = stateFieldPaths(document);
  if (only === undefined || paths.some((path) => startsWithFieldPath(path, only))) return selection;
  const known = [...new Set(paths.flatMap((path) => [path, path.split(/[.[]/)[0]!]))];
  const suggestion =
    didYouMean(only, known) ??
    `its fields: ${[...new Set(paths.map((path) => path.split(/[.[]/)[0]!))].join(", ")}`;
  throw new UsageError(`the state has no field ${JSON.stringify(only)}; ${suggestion}`);
}
