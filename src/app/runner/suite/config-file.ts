/** Reads and validates the configuration of `muchado ci`. */

import { existsSync } from "node:fs";
import { dirname } from "node:path";
import {
  offsetOfJsonPath,
  readJsonValue,
  skipJsonSpace,
} from "../../../specifications/history/formats/json-reader.ts";
import { HistoryFileError, TextCursor } from "../../../specifications/history/formats/text-cursor.ts";
import type { Config } from "../../../verdicts/gate/config.ts";
import { findConfigProblem, jsonPathText } from "../../../verdicts/gate/validate.ts";
import { extensionOf } from "../files/extension.ts";
import { readText, requireFile } from "../files/text-file.ts";
import { UsageError } from "../process/usage-error.ts";
import { loadModuleExports, runWithLocatedErrors } from "../targets/model-file.ts";

export interface ConfigFile {
  readonly config: Config;
  /** Its path, or a default one if there is no file. */
  readonly path: string;
  /** The folder that its paths are relative to. */
  readonly folder: string;
  /** The position of a field, for messages: `muchado.config.json:4:15: runs[2].target`. */
  place(path: readonly (string | number)[]): string;
}

export const CONFIG_FILE_NAMES = ["ts", "mts", "js", "mjs", "json"].map(
  (extension) => `muchado.config.${extension}`,
);

/** The value in a file, and a way to locate its fields. */
interface Source {
  readonly value: unknown;
  locate(path: readonly string[]): string;
}

/**
 * Reads `given`, or the configuration in the working directory; without either, nothing is configured.
 * @throws UsageError with the place of what is wrong.
 */
export async function readConfig(given?: string): Promise<ConfigFile> {
  const path = given ?? findStandard();
  if (path === undefined) {
    const place = (parts: readonly (string | number)[]): string => jsonPathText(parts.map(String));
    return { config: {}, path: "muchado.config.json", folder: ".", place };
  }
  requireFile(path, `--config ${path}`);
  const { value, locate } = await readSource(path);
  const place = (parts: readonly (string | number)[]): string => {
    const names = parts.map(String);
    return names.length === 0 ? locate(names) : `${locate(names)}: ${jsonPathText(names)}`;
  };
  const problem = findConfigProblem(value);
  if (problem !== undefined) throw new UsageError(`${place(problem.path)}: ${problem.message}`);
  return { config: value as Config, path, folder: dirname(path), place };
}

function findStandard(): string | undefined {
  const found = CONFIG_FILE_NAMES.filter((name) => existsSync(name));
  if (found.length > 1)
    throw new UsageError(`${found.join(" and ")}: name the one that is meant, with --config`);
  return found[0];
}

async function readSource(path: string): Promise<Source> {
  switch (extensionOf(path)) {
    case ".json":
      return readJson(path);
    case ".ts":
    case ".mts":
    case ".js":
    case ".mjs": {
      const exported = Object.fromEntries((await loadModuleExports(path)).exports);
      if (!("default" in exported)) {
        throw new UsageError(`${path}: nothing is exported; write \`export default defineConfig({ … })\``);
      }
      return { value: await runWithLocatedErrors(path, () => plain(exported.default)), locate: () => path };
    }
    default:
      throw new UsageError(`--config ${path}: a configuration ends in .ts, .mts, .js, .mjs or .json`);
  }
}

const DEEPEST = 20;

/** A deep copy without `undefined` fields.  @throws RangeError if it is cyclic or too deep */
function plain(value: unknown, depth = 0): unknown {
  if (depth > DEEPEST) throw new RangeError(`nested deeper than ${DEEPEST}; does it contain itself?`);
  if (Array.isArray(value)) return value.map((item) => plain(item, depth + 1));
  if (typeof value !== "object" || value === null || Object.getPrototypeOf(value) !== Object.prototype)
    return value;
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return Object.fromEntries(fields.map(([name, field]) => [name, plain(field, depth + 1)]));
}

function readJson(path: string): Source {
  const text = readText(path);
  try {
    const cursor = new TextCursor(text, path);
    skipJsonSpace(cursor);
    const start = cursor.at;
    if (cursor.isAtEnd) throw new UsageError(`${path}: it is empty`);
    const value = readJsonValue(cursor);
    skipJsonSpace(cursor);
    if (!cursor.isAtEnd) throw new UsageError(`${placeOf(text, path, cursor.at)}: something after the end`);
    return { value, locate: (names) => placeOf(text, path, offsetOfJsonPath(cursor, start, names)) };
  } catch (error) {
    if (!(error instanceof HistoryFileError)) throw error;
    throw new UsageError(`${path}:${error.line}:${error.column}: ${error.problem}`);
  }
}

function placeOf(text: string, path: string, at: number): string {
  const before = text.slice(0, at);
  return `${path}:${before.split("\n").length}:${at - before.lastIndexOf("\n")}`;
}
