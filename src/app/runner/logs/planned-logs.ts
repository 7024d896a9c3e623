/** Plans log validations for `muchado validate` and for suites: loads the model and the mapping of each log. */

import { resolve } from "node:path";
import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { displayPath } from "../../../modelling/model/stack.ts";
import { shellWord } from "../../../reports/text/shell-word.ts";
import type { Budget, ConfiguredLog } from "../../../verdicts/gate/config.ts";
import { defaultValidationLimits } from "../../../verdicts/validate/limits.ts";
import type { Mapping } from "../../../verdicts/validate/mapping.ts";
import type { ValidateOptions } from "../../../verdicts/validate/validate.ts";
import { pathAndExport } from "../files/extension.ts";
import { isFolder, recordingsAt } from "../files/folder-files.ts";
import { requireFile } from "../files/text-file.ts";
import { UsageError } from "../process/usage-error.ts";
import { openExports } from "../targets/model-file.ts";
import { findTargets, type Target } from "../targets/targets.ts";

export interface PlannedLog {
  readonly files: readonly string[];
  readonly target: Target;
  readonly mapping: Mapping;
  readonly options: Omit<ValidateOptions, "onProgress">;
  /** The time limit, if any. */
  readonly seconds: number | undefined;
  /** The command that repeats it. */
  readonly repeat: string;
}

/** The names of a log's files, its model and its mapping. */
export interface LogNames {
  readonly files: readonly string[];
  readonly target: string;
  readonly mapping: string;
}

const ENDINGS = /\.(jsonl|ndjson|json|log|txt)(\.gz)?$/i;

/** The files of each log. Files belong together, unless a folder is among them: then each file is a log of its own. */
function logsIn(paths: readonly string[]): (readonly string[])[] {
  if (!paths.some(isFolder)) return [paths];
  const files = recordingsAt(paths, {
    choose: (names) => names.filter((name) => ENDINGS.test(name)),
    lack: "no log is in this folder; they end in .jsonl, .ndjson, .json, .log or .txt",
  });
  return files.map((file) => [file]);
}

/** @throws UsageError for a model, a mapping or a file that does not exist */
export async function planLogs(
  { files, ...names }: LogNames,
  { options, seconds }: Pick<PlannedLog, "options" | "seconds">,
  { folder = ".", loadCatalog }: { readonly folder?: string; readonly loadCatalog: LoadCatalog },
): Promise<PlannedLog[]> {
  const found = (file: string): string => (folder === "." ? file : displayPath(resolve(folder, file)));
  const [target, ...more] = await findTargets(names.target, loadCatalog, { folder });
  if (more.length > 0)
    throw new UsageError(`${names.target}: it has several models; say which, for instance ${target!.name}`);
  const mappingFile = found(names.mapping);
  const mapping = await readMapping(mappingFile);
  return logsIn(files.map((file) => (file === "-" ? file : found(file)))).map((own) => {
    const known = { files: own, target: target!, options, seconds };
    return { ...known, mapping, repeat: repeatOf(known, mappingFile) };
  });
}

/** Plans an entry of the `logs` of a configuration.  @throws UsageError */
export function planConfiguredLogs(
  { log, target, mapping, budget, ...options }: ConfiguredLog,
  surroundings: { readonly folder: string; readonly loadCatalog: LoadCatalog; readonly runBudget: Budget },
): Promise<PlannedLog[]> {
  const files = typeof log === "string" ? [log] : log;
  const { seconds, states: places } = { ...surroundings.runBudget, ...budget };
  for (const path of files.map((file) => displayPath(resolve(surroundings.folder, file))))
    if (!isFolder(path)) requireFile(path);
  return planLogs(
    { files, target, mapping },
    { options: { ...options, ...(places !== undefined && { places }) }, seconds },
    surroundings,
  );
}

async function readMapping(name: string): Promise<Mapping> {
  const { path, wanted } = pathAndExport(name);
  requireFile(path);
  const { exports } = await openExports(path);
  const found = exports.find(
    ([other, value]) => isMapping(value) && (wanted === undefined || other === wanted),
  );
  if (found !== undefined) return found[1] as Mapping;
  throw new UsageError(
    `${name}: no mapping is exported; write \`export default { event: … } satisfies Mapping\``,
  );
}

const isMapping = (value: unknown): boolean =>
  typeof value === "object" && value !== null && "event" in value && typeof value.event === "function";

function repeatOf(
  { files, target, options, seconds }: Omit<PlannedLog, "mapping" | "repeat">,
  mapping: string,
): string {
  const { bounds = {}, faults = {}, properties = [], places, ...limits } = options;
  const assigned = (name: string, values: { readonly [name: string]: number }): string[] =>
    Object.entries(values).map(([key, value]) => `--${name} ${shellWord(`${key}=${value}`)}`);
  const changed = (["fill", "back", "skew"] as const).flatMap((name) =>
    (limits[name] ?? defaultValidationLimits[name]) === defaultValidationLimits[name]
      ? []
      : [`--${name} ${limits[name]}`],
  );
  return [
    "muchado validate",
    ...files.map(shellWord),
    `--target ${shellWord(target.name)}`,
    `--mapping ${shellWord(mapping)}`,
    ...assigned("bound", bounds),
    ...assigned("faults", faults),
    ...properties.map((name) => `--property ${shellWord(name)}`),
    ...changed,
    ...(places === undefined || places === defaultValidationLimits.places ? [] : [`--max-states ${places}`]),
    ...(seconds === undefined ? [] : [`--max-seconds ${seconds}`]),
  ].join(" ");
}
