/** A check of a model that is named: `muchado check` carries it out, in a process of its own. */

import { relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { fromPatches, type PatchedTrace } from "../trace/patched-trace.ts";
import type { Document } from "../verdict/document.ts";
import type { Run } from "../verdict/run.ts";
import type { CheckFileOptions } from "./check.ts";
import { launch } from "./launch.ts";

/** @throws Error with what `muchado check` says where it cannot check that, or the reason of `signal` */
export async function checkFile(model: URL | string, options: CheckFileOptions): Promise<Run> {
  const target = typeof model === "string" ? model : targetOf(model);
  const command = ["check", "--json", "--quiet", ...optionsTyped(options), "--", target];
  const { stdout, stderr } = await launch(command, options.signal);
  const { runs } = readAnswer(stdout, stderr);
  if (runs.length === 1) return whole(runs[0]!);
  throw new Error(
    `${target} has several models: say which, as ${runs.map((run) => run.target).join(" or ")}`,
  );
}

/** As the command line takes it: `lease.ts`, or `models.ts:lease` for `models.ts#lease`. */
function targetOf(url: URL): string {
  const name = decodeURIComponent(url.hash.slice(1));
  const file = fileURLToPath(new URL(url.pathname, url));
  const near = relative(process.cwd(), file);
  return `${near.startsWith(`..${sep}`) ? file : near}${name === "" ? "" : `:${name}`}`;
}

/** Options as they are typed. */
export function optionsTyped(options: CheckFileOptions): string[] {
  const { bounds = {}, faults = {}, properties = [], reduce, all = false } = options;
  const assigned = (option: string, values: { readonly [name: string]: number | undefined }): string[] =>
    Object.entries(values).flatMap(([name, value]) =>
      value === undefined ? [] : [`--${option}=${name}=${value}`],
    );
  const given = {
    "max-states": options.maxStates,
    "max-depth": options.maxDepth,
    "max-seconds": options.maxSeconds,
    "max-memory": options.maxBytes,
    reduce,
    workers: options.workers,
  };
  return [
    ...assigned("bound", bounds),
    ...assigned("faults", faults),
    ...properties.map((name) => `--property=${name}`),
    ...Object.entries(given).flatMap(([option, value]) =>
      value === undefined ? [] : [`--${option}=${value}`],
    ),
    ...(all ? ["--all"] : []),
  ];
}

interface Answer extends Partial<Document> {
  /** Where there is no answer. */
  readonly error?: { readonly message: string };
}

function readAnswer(answer: string, remarks: string): Pick<Document, "runs"> {
  let read: Answer;
  try {
    read = JSON.parse(answer) as Answer;
  } catch {
    throw new Error(remarks.trim() || "the check ended without an answer");
  }
  if (read.error !== undefined) throw new Error(read.error.message);
  return { runs: read.runs ?? [] };
}

/** The run with all states of its traces: the document of a long one has differences. */
function whole(run: Run): Run {
  const properties = run.properties.map((result) => {
    if (!result.trace?.steps.some((step) => "patch" in step)) return result;
    const { first, steps } = result.trace as unknown as Long;
    return { ...result, trace: { ...result.trace, steps: fromPatches({ first, steps }, ["state", "view"]) } };
  });
  return { ...run, properties };
}
type Trace = NonNullable<Run["properties"][number]["trace"]>;
type Long = PatchedTrace<Trace["first"], Trace["steps"][number], "state" | "view">;
