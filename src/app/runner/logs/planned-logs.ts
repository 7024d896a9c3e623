/** Plans log validations for `muchado validate` and for suites: loads the model and the mapping of each log. */

import { resolve } from "node:path";
import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { displayPath } from "../../../modelling/model/stack.ts";
import { quoteShellWord } from "../../../reports/text/shell-word.ts";
import type { Budget, ConfiguredLog } from "../../../verdicts/gate/config.ts";
import { defaultValidationLimits } from "../../../verdicts/validate/limits.ts";
import type { Mapping } from "../../../verdicts/validate/mapping.ts";
import type { ValidateOptions } from "../../../verdicts/validate/validate.ts";
import { splitPathAndExport } from "../files/extension.ts";
import { isFolder, listRecordingFiles } from "../files/folder-files.ts";
import { requireFile } from "../files/text-file.ts";
import { UsageError } from "../process/usage-error.ts";
import { loadModuleExports } from "../targets/model-file.ts";
import { type CheckTarget, findTargets } from "../targets/targets.ts";

export interface LogValidationPlan {
  readonly files: readonly string[];
  readonly target: CheckTarget;
  readonly mapping: Mapping;
  readonly options: Omit<ValidateOptions, "onProgress">;
  /** The time limit, if any. */
  readonly seconds: number | undefined;
  /** The command that repeats it. */
  readonly repeat: string;
}

/** The names of a log's files, its model and its mapping. */
export interface LogValidationInputs {
  readonly files: readonly string[];
  readonly target: string;
  readonly mapping: string;
}

const ENDINGS = /\.(jsonl|ndjson|json|log|txt)(\.gz)?$/i;

/** The files of each log. Files belong together, unless a folder is among them: then each file is a log of its own. */
function logsIn(paths: readonly string[]): (readonly string[])[] {
  if (!paths.some(isFolder)) return [paths];
  const files = listRecordingFiles(paths, {
    choose: (names) => names.filter((name) => ENDINGS.test(name)),
    lack: "no log is in this folder; they end in .jsonl, .ndjson, .json, .log or .txt",
  });
  return files.map((file) => [file]);
}

/** @throws UsageError for a model, a mapping or a file that does not exist */
export async function planLogValidations(
  { files, ...names }: LogValidationInputs,
  { options, seconds }: Pick<LogValidationPlan, "options" | "seconds">,
  { folder = ".", loadCatalog }: { readonly folder?: string; readonly loadCatalog: LoadCatalog },
): Promise<LogValidationPlan[]> {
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
): Promise<LogValidationPlan[]> {
  const files = typeof log === "string" ? [log] : log;
  const { seconds, states: places } = { ...surroundings.runBudget, ...budget };
  for (const path of files.map((file) => displayPath(resolve(surroundings.folder, file))))
    if (!isFolder(path)) requireFile(path);
  return planLogValidations(
    { files, target, mapping },
    { options: { ...options, ...(places !== undefined && { places }) }, seconds },
    surroundings,
  );
}

async function readMapping(name: string): Promise<Mapping> {
  const { path, wanted } = splitPathAndExport(name);
  requireFile(path);
  const { exports } = await loadModuleExports(path);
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
  { files, target, options, seconds }: Omit<LogValidationPlan, "mapping" | "repeat">,
  mapping: string,
): string {
  const { bounds = {}, faults = {}, properties = [], places, ...limits } = options;
  const assigned = (name: string, values: { readonly [name: string]: number }): string[] =>
    Object.entries(values).map(([key, value]) => `--${name} ${quoteShellWord(`${key}=${value}`)}`);
  const changed = (["fill", "back", "skew"] as const).flatMap((name) =>
    (limits[name] ?? defaultValidationLimits[name]) === defaultValidationLimits[name]
      ? []
      : [`--${name} ${limits[name]}`],
  );
  return [
    "muchado validate",
    ...files.map(quoteShellWord),
    `--target ${quoteShellWord(target.name)}`,
    `--mapping ${quoteShellWord(mapping)}`,
    ...assigned("bound", bounds),
    ...assigned("faults", faults),
    ...properties.map((name) => `--property ${quoteShellWord(name)}`),
    ...changed,
    ...(places === undefined || places === defaultValidationLimits.places ? [] : [`--max-states ${places}`]),
    ...(seconds === undefined ? [] : [`--max-seconds ${seconds}`]),
  ].join(" ");
}
