/** `muchado replay`: replays a trace file on the current version of a model. */

import { existsSync } from "node:fs";
import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import {
  type Instance,
  instantiateBoundless,
  needsBoundlessInstance,
} from "../../../modelling/model/instance.ts";
import { ActionError } from "../../../modelling/model/plain.ts";
import { StateMisuse } from "../../../modelling/schema/drafts/errors.ts";
import { jsonText } from "../../../modelling/schema/plain/json-text.ts";
import { replayDocument, replayText } from "../../../reports/runs/replay-text.ts";
import { createTerminalStyler } from "../../../reports/text/paint.ts";
import { printableLines } from "../../../reports/text/printable.ts";
import { EXIT_ERROR, EXIT_VACUOUS, EXIT_VIOLATED } from "../../../verdicts/judge/exit-codes.ts";
import { propertyNamed } from "../../../verdicts/trace/document-trace.ts";
import {
  boundsForReplay,
  faultBudgetsForReplay,
  type Replay,
  replay as run,
} from "../../../verdicts/trace/replay.ts";
import { isPlainRunTrace, type TraceDocument } from "../../../verdicts/trace/trace-document.ts";
import { buildTargetInstance } from "../../runner/plan/plan.ts";
import { reportNoAnswer } from "../../runner/process/notices.ts";
import { readToolVersion } from "../../runner/process/tool-version.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { type CheckTarget, findTargets, modelFileOf, withInvariant } from "../../runner/targets/targets.ts";
import type { RawArguments } from "../options/command-line.ts";
import { readTraceArgument } from "../options/trace-file.ts";
import { print, shouldPrintColor, terminalWidth } from "../output/streams.ts";

/** The exit code of a trace that cannot be followed, or that is no longer a witness. */
const DIVERGED = EXIT_VACUOUS;

/** @returns the exit code: 1 if the trace still fails, 0 if it no longer does.  @throws UsageError */
export async function replayCommand(typed: RawArguments, loadCatalog: LoadCatalog): Promise<number> {
  const { document } = readTraceArgument(typed);
  const target = typed.value("target") ?? targetOf(document);
  const instance = await open(target, document, loadCatalog);
  let answer: Replay;
  try {
    answer = run(instance, document);
  } catch (error) {
    if (!(error instanceof ActionError || error instanceof StateMisuse)) throw error;
    return reportNoAnswer(EXIT_ERROR, `the model is at fault: ${printableLines(error.message).join("\n")}`);
  }
  const exitCode = exitCodeOf(answer, document);
  if (typed.has("json")) {
    print(jsonText(replayDocument(answer, document, { tool: readToolVersion(), target, exitCode })));
  } else {
    const paint = createTerminalStyler(shouldPrintColor(typed.has("no-color")));
    const style = { paint, width: terminalWidth(), isVerbose: typed.has("verbose") };
    print(replayText(answer, document, { target, ...style }));
  }
  return exitCode;
}

/** The target that the trace file names.  @throws UsageError if its model file no longer exists */
function targetOf({ target }: TraceDocument): string {
  const file = modelFileOf(target);
  if (file === undefined || existsSync(file)) return target;
  throw new UsageError(`there is no ${file}, which the trace is of: say where it is with --target`);
}

async function open(name: string, document: TraceDocument, loadCatalog: LoadCatalog): Promise<Instance> {
  const [target, ...more] = await findTargets(name, loadCatalog);
  if (more.length > 0) {
    throw new UsageError(
      `${name}: it has several models; say which with --target, for instance ${target!.name}`,
    );
  }
  const { property } = document;
  // An invariant adds conjuncts, and may add fields that the trace of a check lacks.
  const plain = target!.proof && !document.trace.first.isAssumed ? instanceFor(target!, document) : undefined;
  if (plain !== undefined && fits(plain, document)) return plain;
  const instance = instanceFor(await withInvariant(target!), document);
  if (propertyNamed(instance, property.name) === undefined) {
    const known = instance.properties.map(([known]) => known).join(", ") || "none";
    throw new UsageError(
      `${name} has no property ${JSON.stringify(property.name)}; its properties: ${known}`,
    );
  }
  return instance;
}

function instanceFor(target: CheckTarget, document: TraceDocument): Instance {
  const bounds = boundsForReplay(target.model, document);
  const isOfLog = document.trace.first.isLogged ?? needsBoundlessInstance(target.model, document);
  return isOfLog
    ? instantiateBoundless(target.model, bounds, document.trace.first.isAssumed && document.faults)
    : buildTargetInstance(target, {
        bounds,
        faults: faultBudgetsForReplay(buildTargetInstance(target, { bounds, faults: {} }), document),
      });
}

/** Whether an instance has the property of a trace, and all its fields. */
const fits = (instance: Instance, { property, trace }: TraceDocument): boolean =>
  propertyNamed(instance, property.name) !== undefined &&
  Object.keys(trace.first.state).every((field) => instance.root.names.includes(field));

function exitCodeOf({ outcome }: Replay, { property }: TraceDocument): number {
  if (outcome === "diverges") return DIVERGED;
  const isWitness = property.verdict === "holds" && !isPlainRunTrace({ property });
  if (outcome === "fails") return isWitness ? 0 : EXIT_VIOLATED;
  return isWitness ? DIVERGED : 0;
}
