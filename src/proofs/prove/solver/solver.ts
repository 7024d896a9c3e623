/** Runs SMT-LIB scripts on Z3: the package `z3-solver` in worker threads, or a program. */

import { execFile, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { Z3Threads } from "./z3-threads.ts";

export interface Solver {
  /** With its version. Equal names give equal answers. */
  readonly name: string;
  /** @returns what the solver prints.  @throws Error if it breaks, or once `signal` is aborted */
  run(script: string, signal: AbortSignal): Promise<string>;
  close(): Promise<void>;
}

/** A solver that has not started yet. */
export type SolverFactory = (threads: number) => Solver;

export class NoSolver extends Error {
  override readonly name = "NoSolver";
}

/** Z3 writes these to stderr: the name of a quantifier, and how many instances it has had. */
export const Z3_PROFILE_LINE_PATTERN = /^\[quantifier_instances\] +(\S+) : +(\d+).*\r?\n/gm;

const linesOf = (pattern: RegExp, text: string): string => (text.match(pattern) ?? []).join("");

const PACKAGE = "z3-solver";

/** The program of that name; without one, the package, or else `z3` on the PATH.  @throws NoSolver */
export function findSolver(program?: string): SolverFactory {
  const found = program === undefined ? (findPackage() ?? findProgram("z3")) : findProgram(program);
  if (found !== undefined) return found;
  throw new NoSolver(
    program === undefined
      ? `a proof needs the solver Z3: run \`npm install --save-dev ${PACKAGE}\`, or put z3 on the PATH`
      : `${program} cannot be started, or is not Z3`,
  );
}

function findPackage(): SolverFactory | undefined {
  for (const from of [import.meta.url, join(process.cwd(), "package.json")]) {
    try {
      const { resolve } = createRequire(from);
      const manifest = resolve(`${PACKAGE}/package.json`);
      const { version, main } = JSON.parse(readFileSync(manifest, "utf8")) as {
        version: string;
        main: string;
      };
      const module = pathToFileURL(join(dirname(manifest), main)).href;
      return (threads) => inThreads(`${PACKAGE} ${version}`, module, threads);
    } catch {}
  }
  return undefined;
}

function inThreads(name: string, module: string, threads: number): Solver {
  const z3 = new Z3Threads(module, threads);
  return {
    name,
    async run(script, signal) {
      const { stdout, stderr } = await z3.run(script, signal);
      return stdout + linesOf(Z3_PROFILE_LINE_PATTERN, stderr);
    },
    close: () => z3.close(),
  };
}

/** An exit code of Z3. */
const OUT_OF_MEMORY = 101;
const ERROR_LINES = /^\(error .*\r?\n/gm;

function findProgram(program: string): SolverFactory | undefined {
  const { stdout } = spawnSync(program, ["--version"], { encoding: "utf8", timeout: 10_000 });
  const [, version] = /^Z3 version (\S+)/.exec(stdout ?? "") ?? [];
  if (version === undefined) return undefined;
  const run: Solver["run"] = (script, signal) =>
    new Promise((resolve, reject) => {
      const child = execFile(program, ["-in"], { signal, maxBuffer: Infinity }, (error, printed, stderr) => {
        // Z3 exits with 1 after any error message, as when it is asked for values and has none.
        if (error === null || error.code === 1)
          resolve(linesOf(ERROR_LINES, stderr) + printed + linesOf(Z3_PROFILE_LINE_PATTERN, stderr));
        else if (error.code === OUT_OF_MEMORY) resolve('(error "out of memory")\n');
        else reject(error.signal ? new Error(`the solver was killed by ${error.signal}`) : error);
      });
      child.stdin!.on("error", () => {}).end(script);
    });
  return () => ({ name: `z3 ${version}`, run, close: async () => {} });
}
