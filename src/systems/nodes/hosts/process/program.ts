/** Runs nodes in a program of any language, which a command starts. */

import { existsSync, readFileSync, statSync } from "node:fs";
import { basename, isAbsolute, resolve, sep } from "node:path";
import { assumptionText } from "../../../../base/explanations/assumptions.ts";
import { isEditorOrOsJunkFile, portableFilesDigest } from "../../../../base/toolchain/source-digest.ts";
import { builtPathOf, sourcePathOf } from "../../../../base/toolchain/sources.ts";
import { registerLegacyDigests } from "../../../../modelling/model/foreign-code.ts";
import { requireOptions } from "../../../../modelling/schema/arguments.ts";
import { type Host, HostError } from "../host.ts";
import { type BuiltProgram, ChildProcessHost } from "./program-host.ts";
import {
  digestOfBuildInputs,
  oncePerRun,
  requireFolderPath,
  runTool,
  sourceFilesBelow,
} from "./toolchain.ts";

/** The options of `program`. */
export interface ProgramOptions {
  /** The program and its arguments. No shell reads them. */
  readonly command: readonly [string, ...string[]];
  /** Where the commands run; by default the current directory. */
  readonly folder?: string | URL;
  /** A command that runs once before the program starts, such as `["make"]`. */
  readonly build?: readonly [string, ...string[]];
  /** How long a call may take before it counts as endless; 5 unless given. */
  readonly callSeconds?: number;
  /** What "holds" rests on besides the dump, each as a clause. */
  readonly assumptions?: readonly string[];
  /** Source files and folders besides those that the commands name. Checkpoints, certificates and `--watch` notice their changes. */
  readonly files?: readonly (string | URL)[];
}

/** The host for a program that speaks the protocol of `docs/reference/harness-programs.md`. Each thread runs its own copy. */
export function program(options: ProgramOptions): Host {
  requireOptions("program", options, ["command", "folder", "build", "callSeconds", "assumptions", "files"]);
  requireCommand(options.command, "command");
  if (options.build !== undefined) requireCommand(options.build, "build");
  const build = (): BuiltProgram => ({ ...buildProgram(options), needsSocket: true });
  return new ChildProcessHost(() => oncePerRun(["program", options], build), options.callSeconds);
}

/** @throws TypeError unless the option lists a program and its arguments */
export function requireCommand(given: unknown, option: string): void {
  const isWord = (word: unknown): boolean => typeof word === "string" && !word.includes("\0");
  if (!Array.isArray(given) || !given[0] || !given.every(isWord))
    throw new TypeError(`${option} must list a program and its arguments, such as ["python3", "node.py"]`);
}

function buildProgram({ command, build, assumptions = [], ...options }: ProgramOptions): BuiltProgram {
  const words = [...command, ...(build ?? [])];
  const locate = runsJavaScript(command) ? builtPathOf : sourcePathOf;
  const folder = requireFolderPath(options.folder ?? ".", locate);
  const listed = options.files ?? [];
  const changedAt = (file: string): number => statSync(file).mtimeMs;
  const before = new Map(namedFiles(words, folder).map((file) => [file, changedAt(file)]));
  if (build !== undefined) runTool({ command: build, folder });
  const outputs = namedFiles(words, folder).filter((file) => before.get(file) !== changedAt(file));
  const named = namedFiles(words, folder);
  const others = listedFiles(listed, folder, locate).filter((file) => !isEditorOrOsJunkFile(file));
  const sources = [...new Set([...named, ...others])];
  const shortWords = words.map((word) => (isAbsolute(word) ? basename(word) : word));
  // Each machine builds another executable, so the sources that the user has listed stand for it.
  const executable = resolve(folder, command[0]);
  const isRebuilt =
    build !== undefined && listed.length > 0 && named.includes(executable) && isNative(executable);
  const digest = portableFilesDigest(
    folder,
    sources.filter((file) => !isRebuilt || file !== executable),
    shortWords.map((word) => (sep === "/" ? word : word.replaceAll(sep, "/").replace(/\.exe$/, ""))),
  );
  registerLegacyDigests(digest, () => [
    digestOfBuildInputs(
      folder,
      [...new Set([...named, ...listedFiles(listed, folder, builtPathOf)])],
      shortWords,
    ),
  ]);
  const executableDigest = digestOfBuildInputs(folder, sources, shortWords);
  // Watching what the build writes would start it again and again.
  const files = sources.filter((file) => !outputs.includes(file));
  const assumed = [
    assumptionText("whole-dump"),
    assumptionText("current-build"),
    assumptionText("program-globals"),
    assumptionText("program-replies"),
    assumptionText("program-json"),
    ...(build === undefined ? [] : [assumptionText("program-build")]),
    ...assumptions,
  ];
  return { command, folder, digest, executableDigest, files, assumptions: [...new Set(assumed)] };
}

/** Such a command needs the folder into which the model was built, and not that of its sources. */
const runsJavaScript = (command: ProgramOptions["command"]): boolean =>
  command[0] === process.execPath ||
  /^(node|npm|npx|bun|deno)$/.test(command[0]) ||
  command.some((word) => /\.[cm]?js$/.test(word));

/** How the executables of Linux, macOS and Windows begin: ELF, Mach-O for one or several processors, and PE. */
const NATIVE_HEADERS = ["7f454c46", "cffaedfe", "cafebabe", "4d5a"];

function isNative(file: string): boolean {
  const header = readFileSync(file).toString("hex", 0, 4);
  return NATIVE_HEADERS.some((one) => header.startsWith(one));
}

function namedFiles(words: readonly string[], folder: string): string[] {
  const paths = words.filter((word) => word !== process.execPath).map((word) => resolve(folder, word));
  return paths.filter((path) => existsSync(path) && statSync(path).isFile());
}

function listedFiles(
  files: readonly (string | URL)[],
  folder: string,
  locate: typeof sourcePathOf,
): string[] {
  return files.flatMap((file) => {
    const path = String(file).startsWith("file:") ? locate(file) : resolve(folder, String(file));
    if (!existsSync(path)) throw new HostError(`${path} is among the harness's files, and does not exist`);
    return sourceFilesBelow(path);
  });
}
