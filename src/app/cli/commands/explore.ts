/** `muchado explore`: serves a local page on which the user steps through a model. */

import { spawn } from "node:child_process";
import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { ActionError } from "../../../modelling/model/plain.ts";
import { ExplorerBackend } from "../../../reports/page/explorer.ts";
import type { ExplorerPage } from "../../../reports/page/page-data.ts";
import { pageHtml } from "../../../reports/page/page-html.ts";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import { waitForAbort } from "../../../search/explore/paths/interruptible.ts";
import { EXIT_ERROR, EXIT_INTERRUPTED } from "../../../verdicts/judge/exit-codes.ts";
import { propertyNamed } from "../../../verdicts/trace/document-trace.ts";
import { replayWithFallback } from "../../../verdicts/trace/replay.ts";
import type { TraceDocument } from "../../../verdicts/trace/trace-document.ts";
import { pageAssets } from "../../runner/files/page-assets.ts";
import { type PlannedRun, planRuns } from "../../runner/plan/plan.ts";
import { watchForInterrupts } from "../../runner/process/interrupts.ts";
import { printRemark } from "../../runner/process/notices.ts";
import { readToolVersion } from "../../runner/process/tool-version.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { checkOptions } from "../options/check-options.ts";
import type { RawArguments } from "../options/command-line.ts";
import { readWholeNumber } from "../options/option-values.ts";
import { readTrace } from "../options/trace-file.ts";
import { print } from "../output/streams.ts";
import { type ExplorerServer, serveExplorer } from "../servers/explorer-server.ts";

const LAST_PORT = 65_535;

/** Serves the page until it is interrupted.  @returns the exit code.  @throws UsageError */
export async function exploreCommand(typed: RawArguments, loadCatalog: LoadCatalog): Promise<number> {
  try {
    return await serve(typed, loadCatalog);
  } catch (error) {
    if (!(error instanceof ActionError)) throw error;
    printRemark(`the model is at fault: ${escapeUnprintable(error.message)}`);
    return EXIT_ERROR;
  }
}

async function serve(typed: RawArguments, loadCatalog: LoadCatalog): Promise<number> {
  const interrupts = watchForInterrupts();
  const path = typed.value("trace");
  const trace = path === undefined ? undefined : readTrace(path);
  const { instance: planned, target, repeat } = await planExplored(typed, trace, loadCatalog);
  const isOfModel = trace !== undefined && propertyNamed(planned, trace.property.name) !== undefined;
  const instance = isOfModel ? replayWithFallback(planned, trace).instance : planned;
  const tool = readToolVersion();
  const explorer = new ExplorerBackend(instance, { tool, target, repeat });
  const data: ExplorerPage = {
    tool,
    target,
    about: instance.model.about,
    bounds: instance.bounds,
    faults: instance.budgets,
    properties: explorer.properties,
    watched: typed.value("property") ?? propertyToWatch(trace, explorer) ?? explorer.watchedByDefault,
  };
  const assets = await pageAssets("explorer-page");
  const page = pageHtml(data, { title: `explore ${target}`, asksServer: true, ...assets });
  const port = readWholeNumber(typed, "port", { min: 0, max: LAST_PORT }) ?? 0;
  const server = await listen(explorer, page, port);
  const retraced = trace && explorer.retrace(trace);
  const url = retraced === undefined ? server.url : `${server.url}#way=${retraced.way.join(".")}`;
  print(`${url}\n`);
  if (typeof retraced?.remark === "string") printRemark(escapeUnprintable(retraced.remark));
  printRemark("Ctrl-C ends it");
  if (typed.has("open")) open(url);
  await waitForAbort(interrupts.signal);
  server.close();
  return EXIT_INTERRUPTED;
}

/** Plans the named model, or that of the trace. Bounds default to those of the trace.  @throws UsageError */
async function planExplored(
  typed: RawArguments,
  trace: TraceDocument | undefined,
  loadCatalog: LoadCatalog,
): Promise<PlannedRun> {
  const given = checkOptions(typed);
  const [target, ...more] = given.targets.length > 0 ? given.targets : trace ? [trace.target] : [];
  if (target === undefined || more.length > 0) {
    throw new UsageError("say which model to explore, for instance `muchado explore two-phase-commit`");
  }
  const own = trace?.target === target ? trace : { bounds: {}, faults: {} };
  const bounds = { ...own.bounds, ...given.bounds };
  const faults = { ...own.faults, ...given.faults };
  const [plan, ...others] = await planRuns({ ...given, targets: [target], bounds, faults }, loadCatalog);
  if (others.length === 0) return plan!;
  const names = [plan!, ...others].map((other) => other.target).join(", ");
  throw new UsageError(`${target} has several models; say which: ${names}`);
}

/** The property that a trace is about, if it can be watched. */
function propertyToWatch(
  trace: TraceDocument | undefined,
  { properties }: ExplorerBackend,
): string | undefined {
  return properties.find((name) => name === trace?.property.name);
}

/** @throws UsageError if the port is not available. */
async function listen(explorer: ExplorerBackend, page: string, port: number): Promise<ExplorerServer> {
  try {
    return await serveExplorer(explorer, page, port);
  } catch (error) {
    throw new UsageError(`--port ${port}: ${(error as Error).message}`);
  }
}

/** Opens the page in a browser. If that fails, the user still has the printed address. */
function open(url: string): void {
  const openers: { readonly [platform: string]: readonly string[] } = {
    darwin: ["open"],
    win32: ["cmd", "/c", "start", ""],
  };
  const [command, ...words] = openers[process.platform] ?? ["xdg-open"];
  const child = spawn(command!, [...words, url], { stdio: "ignore", detached: true });
  child.on("error", () => printRemark("no browser could be opened; the address is the first line"));
  child.unref();
}
