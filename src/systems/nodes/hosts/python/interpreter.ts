/** Finds the user's Python, and runs it. */

import { existsSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { sourcePathOf } from "../../../../base/toolchain/sources.ts";
import { HostError } from "../host.ts";
import { runTool } from "../process/toolchain.ts";

/** Texts hash alike in every process, assertions are on, and the time zone and the encoding are the same on every machine. */
export const DETERMINISTIC_PYTHON_ENV = {
  PYTHONHASHSEED: "0",
  PYTHONOPTIMIZE: "",
  PYTHONSAFEPATH: "",
  PYTHONUTF8: "1",
  TZ: "UTC",
};

const IS_WINDOWS = process.platform === "win32";
const ADVICE = "install Python 3.14 or later from https://www.python.org, or give the option interpreter";
const ASK = "import json, sys; print(json.dumps([sys.executable, sys.version]))";

export class PythonInterpreter {
  /** Its release and its build. */
  readonly version: string;
  /** Where it runs. */
  readonly folder: string;
  readonly executable: string;

  /** @param chosen a command, or the path of an executable or a virtual environment from `folder` */
  constructor(folder: string, chosen?: string | URL) {
    this.folder = folder;
    // A command may be the slow script of a version manager. With -I, no file of the user can stand in for `json`.
    const command = [commandOf(folder, chosen), "-I", "-c", ASK];
    const told = runTool({ command, folder, advice: ADVICE }).trim().split("\n").at(-1)!;
    if (!told.startsWith('["')) throw new HostError(`\`${command[0]}\` is no Python: ${ADVICE}`);
    [this.executable, this.version] = JSON.parse(told) as [string, string];
  }

  /** It writes no bytecode beside the user's files. */
  commandFor(...words: readonly string[]): string[] {
    return [this.executable, "-B", ...words];
  }

  /** Returns its stdout.  @throws HostError if it fails */
  run(words: readonly string[], env: NodeJS.ProcessEnv = {}): string {
    return runTool({
      command: this.commandFor(...words),
      folder: this.folder,
      env: { ...DETERMINISTIC_PYTHON_ENV, ...env },
    });
  }
}

function commandOf(folder: string, given: string | URL | undefined): string {
  if (given !== undefined) {
    const chosen = String(given).startsWith("file:") ? sourcePathOf(given) : String(given);
    const path = resolve(folder, chosen);
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) return pythonIn(path);
    return /[\\/]/.test(chosen) ? path : chosen;
  }
  const environment = process.env.VIRTUAL_ENV || nearestEnvironment(folder);
  if (environment !== undefined) return pythonIn(resolve(environment));
  return IS_WINDOWS ? "python" : "python3";
}

function pythonIn(environment: string): string {
  const path = IS_WINDOWS ? join(environment, "Scripts", "python.exe") : join(environment, "bin", "python");
  if (!existsSync(path)) throw new HostError(`${environment} is no virtual environment: it lacks ${path}`);
  return path;
}

/** The `.venv` or `venv` in a folder or above it, up to the root of its repository. That of another user does not count. */
function nearestEnvironment(folder: string): string | undefined {
  const owners = [process.geteuid?.() ?? 0, statSync(folder).uid];
  const found = [".venv", "venv"]
    .map((name) => join(folder, name))
    .find((path) => existsSync(join(path, "pyvenv.cfg")) && owners.includes(statSync(path).uid));
  const isTop = existsSync(join(folder, ".git")) || dirname(folder) === folder;
  return found ?? (isTop ? undefined : nearestEnvironment(dirname(folder)));
}
