/** Starts build tools on Windows, where `mvn` and `gradlew` are batch files that only `cmd.exe` can run. */

import { statSync } from "node:fs";
import { win32 } from "node:path";
import { HostError } from "../host.ts";

export interface CommandInvocation {
  readonly command: readonly string[];
  readonly folder: string;
  /** Added to Muchado's own environment. */
  readonly env?: NodeJS.ProcessEnv;
}

/** What decides how a command is started. */
export interface CommandPlatform {
  readonly platform: string;
  readonly env: NodeJS.ProcessEnv;
  isFile(path: string): boolean;
}

const THIS_MACHINE: CommandPlatform = {
  platform: process.platform,
  env: process.env,
  isFile: (path) => statSync(path, { throwIfNoEntry: false })?.isFile() ?? false,
};

/**
 * The call that runs a tool on this machine: the same one, unless the tool is a batch file.
 *
 * The command line reaches `cmd.exe` in a variable. Node would quote it in a way that `cmd.exe` does not read, and `cmd.exe` expands
 * no `%name%` within the value of a variable. `/v:off` does the same for `!name!`, and quotes protect all other signs.
 * @throws HostError for an argument with a line break, which `cmd.exe` cannot pass on
 */
export function wrapBatchFileInShell(call: CommandInvocation, machine = THIS_MACHINE): CommandInvocation {
  const [program, ...words] = call.command;
  const batchFile = machine.platform === "win32" ? batchFileOf(program!, call.folder, machine) : undefined;
  if (batchFile === undefined) return call;
  if (words.some((word) => /[\r\n]/.test(word)))
    throw new HostError(`${batchFile} is a batch file, so its arguments cannot contain a line break`);
  return {
    ...call,
    command: [variableOf(machine, "COMSPEC") ?? "cmd.exe", "/d", "/v:off", "/c", "%MUCHADO_COMMAND%"],
    env: { ...call.env, MUCHADO_COMMAND: [batchFile, ...words].map(quote).join(" ") },
  };
}

/** The batch file that a name stands for. An executable of that name comes first, since Node starts it without a shell. */
function batchFileOf(program: string, folder: string, machine: CommandPlatform): string | undefined {
  const searched = /[\\/]/.test(program) ? [] : (variableOf(machine, "PATH") ?? "").split(win32.delimiter);
  const paths = ["", ...searched].map((place) => win32.resolve(folder, place.replaceAll('"', ""), program));
  const find = (...endings: string[]): string | undefined =>
    paths.flatMap((path) => endings.map((ending) => path + ending)).find(machine.isFile);
  if (/\.(bat|cmd)$/i.test(program)) return find("");
  return find(".com", ".exe") === undefined ? find(".bat", ".cmd") : undefined;
}

/** Windows ignores the case of a variable's name, but the environment of a worker thread does not. */
const variableOf = ({ env }: CommandPlatform, name: string): string | undefined =>
  Object.entries(env).find(([key]) => key.toUpperCase() === name)?.[1];

/** A quote is doubled, since `cmd.exe` would take `\"` for the end. Programs halve the backslashes before a quote. */
function quote(word: string): string {
  if (/^[\w.:/\\-]+$/.test(word)) return word;
  return `"${word.replaceAll(/\\+(?="|$)/g, "$&$&").replaceAll('"', '""')}"`;
}
