/**
 * The entry of the command line. `options` parses the arguments, a file in `commands` does the work, mostly by calling `runner`, and
 * `output` prints the result. Only the command that was asked for is loaded. It returns an exit code, and `main` flushes the output
 * before it ends the process with that code.
 */

import type { LoadCatalog } from "../../modelling/model/catalog.ts";
import { EXIT_ERROR, EXIT_INTERRUPTED } from "../../verdicts/judge/exit-codes.ts";
import { setModelCallTimeout } from "../runner/process/call-limit.ts";
import { connectToSupervisor, wasSignalled } from "../runner/process/command-thread.ts";
import { exitProcess, reportUnexpectedExit } from "../runner/process/exit.ts";
import { reportInterrupt, runExitingOnInterrupt } from "../runner/process/interrupts.ts";
import { printRemark, reportCommandError } from "../runner/process/notices.ts";
import { readToolVersion } from "../runner/process/tool-version.ts";
import type { RawArguments } from "./options/command-line.ts";
import type { CommandName } from "./options/flags.ts";
import { helpText, requestedHelp } from "./options/help.ts";
import { readSeconds } from "./options/option-values.ts";
import { argumentsBeforeDoubleDash } from "./options/option-words.ts";
import { installNoticePrinter } from "./output/notices.ts";
import { flushStdout, print, proseWidth, watchOutputErrors } from "./output/streams.ts";

/** Runs the command in `words`, and ends the process. */
export async function main(words: readonly string[], loadCatalog: LoadCatalog): Promise<never> {
  connectToSupervisor();
  reportUnexpectedExit();
  watchOutputErrors(({ code, message }) => {
    printRemark(`the output cannot be written (${code ?? message})`);
    exitProcess(EXIT_ERROR);
  });
  const exitCode = await runCommandLine(words, loadCatalog);
  await flushStdout();
  exitProcess(exitCode);
}

/** Runs the command in `words`, and reports its errors.  @returns the exit code */
export async function runCommandLine(words: readonly string[], loadCatalog: LoadCatalog): Promise<number> {
  installNoticePrinter(words);
  // Ctrl-C also ends child processes, so a failure after it is no news.
  return dispatch(words, loadCatalog).then(
    async (exitCode) => ((await wasSignalled()) ? EXIT_INTERRUPTED : exitCode),
    async (error) => ((await wasSignalled()) ? reportInterrupt() : reportCommandError(error)),
  );
}

/** Runs a command with its options, and returns the exit code. */
type Handler = (typed: RawArguments, loadCatalog: LoadCatalog) => number | Promise<number>;

const COMMANDS: { readonly [C in CommandName]: () => Promise<Handler> } = {
  init: async () => (await import("./commands/init.ts")).initCommand,
  check: async () => (await import("./commands/check.ts")).checkCommand,
  sweep: async () => (await import("./commands/sweep.ts")).sweepCommand,
  prove: async () => (await import("./commands/prove.ts")).proveCommand,
  simulate: async () => (await import("./commands/simulate.ts")).simulateCommand,
  worker: async () => (await import("./commands/worker.ts")).workerCommand,
  mutants: async () => (await import("./commands/mutants.ts")).mutantsCommand,
  explore: async () => (await import("./commands/explore.ts")).exploreCommand,
  linearize: async () => (await import("./commands/linearize.ts")).linearizeCommand,
  show: async () => (await import("./commands/show.ts")).showCommand,
  validate: async () => (await import("./commands/validate.ts")).validateCommand,
  replay: async () => (await import("./commands/replay.ts")).replayCommand,
  estimate: async () => (await import("./commands/estimate.ts")).estimateCommand,
  ci: async () => (await import("./commands/ci.ts")).ciCommand,
  list: async () => (await import("./commands/list.ts")).listCommand,
  explain: async () => (await import("./commands/explain.ts")).explainCommand,
  mcp: async () => (await import("./commands/mcp.ts")).mcpCommand,
  format: async () => (await import("./commands/format.ts")).formatCommand,
  "language-server": async () => (await import("./commands/language-server.ts")).languageServerCommand,
  completion: async () => (await import("./commands/completion.ts")).completionCommand,
};

async function dispatch(words: readonly string[], loadCatalog: LoadCatalog): Promise<number> {
  if (words[0] === "--get-yargs-completions") {
    const { shellCompletions } = await import("./options/completions.ts");
    // The words after it begin with the program's own name.
    print((await shellCompletions(words.slice(2), loadCatalog)).map((word) => `${word}\n`).join(""));
    return 0;
  }
  if (argumentsBeforeDoubleDash(words).includes("--version")) {
    print(`${readToolVersion().version}\n`);
    return 0;
  }
  const asked = requestedHelp(words);
  if (asked !== undefined) {
    print(helpText(asked, proseWidth()));
    return 0;
  }
  const carryOut = await runExitingOnInterrupt(() => loadCommand(words, loadCatalog));
  return carryOut();
}

/** Parses `words` and loads their command.  @returns a function that runs it.  @throws UsageError */
async function loadCommand(
  words: readonly string[],
  loadCatalog: LoadCatalog,
): Promise<() => number | Promise<number>> {
  const { readCommandLine } = await import("./options/command-line.ts");
  const { kind, typed } = readCommandLine(words);
  setModelCallTimeout(readSeconds(typed, "step-seconds"));
  const command = await COMMANDS[kind]();
  return () => command(typed, loadCatalog);
}
