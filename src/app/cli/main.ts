/**
 * The entry of the command line. `options` parses the arguments, a file in `commands` does the work, mostly by calling `runner`, and
 * `output` prints the result. Only the command that was asked for is loaded. It returns an exit code, and `main` flushes the output
 * before it ends the process with that code.
 */

import type { LoadCatalog } from "../../modelling/model/catalog.ts";
import { FAULT, INTERRUPTED } from "../../verdicts/judge/exit-codes.ts";
import { limitCalls } from "../runner/process/call-limit.ts";
import { joinSupervisor, wasSignalled } from "../runner/process/command-thread.ts";
import { end, reportUnexpectedExit } from "../runner/process/exit.ts";
import { reportInterrupt, runPreparation } from "../runner/process/interrupts.ts";
import { explain, remark } from "../runner/process/notices.ts";
import { readTool } from "../runner/process/tool.ts";
import type { Typed } from "./options/command-line.ts";
import type { Command } from "./options/flags.ts";
import { helpAsked, helpText } from "./options/help.ts";
import { seconds } from "./options/option-values.ts";
import { optionWords } from "./options/option-words.ts";
import { showNotices } from "./output/notices.ts";
import { flush, guardStreams, print, proseWidth } from "./output/streams.ts";

/** Runs the command in `words`, and ends the process. */
export async function main(words: readonly string[], loadCatalog: LoadCatalog): Promise<never> {
  joinSupervisor();
  reportUnexpectedExit();
  guardStreams(({ code, message }) => {
    remark(`the output cannot be written (${code ?? message})`);
    end(FAULT);
  });
  const exitCode = await answer(words, loadCatalog);
  await flush();
  end(exitCode);
}

/** Runs the command in `words`, and reports its errors.  @returns the exit code */
export async function answer(words: readonly string[], loadCatalog: LoadCatalog): Promise<number> {
  showNotices(words);
  // Ctrl-C also ends child processes, so a failure after it is no news.
  return dispatch(words, loadCatalog).then(
    async (exitCode) => ((await wasSignalled()) ? INTERRUPTED : exitCode),
    async (error) => ((await wasSignalled()) ? reportInterrupt() : explain(error)),
  );
}

/** Runs a command with its options, and returns the exit code. */
type Handler = (typed: Typed, loadCatalog: LoadCatalog) => number | Promise<number>;

const COMMANDS: { readonly [C in Command]: () => Promise<Handler> } = {
  init: async () => (await import("./commands/init.ts")).init,
  check: async () => (await import("./commands/check.ts")).check,
  sweep: async () => (await import("./commands/sweep.ts")).sweep,
  prove: async () => (await import("./commands/prove.ts")).prove,
  simulate: async () => (await import("./commands/simulate.ts")).simulate,
  worker: async () => (await import("./commands/worker.ts")).worker,
  mutants: async () => (await import("./commands/mutants.ts")).mutants,
  explore: async () => (await import("./commands/explore.ts")).explore,
  linearize: async () => (await import("./commands/linearize.ts")).linearizeHistory,
  show: async () => (await import("./commands/show.ts")).show,
  validate: async () => (await import("./commands/validate.ts")).validateLog,
  replay: async () => (await import("./commands/replay.ts")).replay,
  estimate: async () => (await import("./commands/estimate.ts")).estimate,
  ci: async () => (await import("./commands/ci.ts")).ci,
  list: async () => (await import("./commands/list.ts")).list,
  explain: async () => (await import("./commands/explain.ts")).explain,
  mcp: async () => (await import("./commands/mcp.ts")).mcp,
  format: async () => (await import("./commands/format.ts")).format,
  "language-server": async () => (await import("./commands/language-server.ts")).languageServer,
  completion: async () => (await import("./commands/completion.ts")).completion,
};

async function dispatch(words: readonly string[], loadCatalog: LoadCatalog): Promise<number> {
  if (words[0] === "--get-yargs-completions") {
    const { completions } = await import("./options/completions.ts");
    // The words after it begin with the program's own name.
    print((await completions(words.slice(2), loadCatalog)).map((word) => `${word}\n`).join(""));
    return 0;
  }
  if (optionWords(words).includes("--version")) {
    print(`${readTool().version}\n`);
    return 0;
  }
  const asked = helpAsked(words);
  if (asked !== undefined) {
    print(helpText(asked, proseWidth()));
    return 0;
  }
  const carryOut = await runPreparation(() => loadCommand(words, loadCatalog));
  return carryOut();
}

/** Parses `words` and loads their command.  @returns a function that runs it.  @throws UsageError */
async function loadCommand(
  words: readonly string[],
  loadCatalog: LoadCatalog,
): Promise<() => number | Promise<number>> {
  const { readCommandLine } = await import("./options/command-line.ts");
  const { kind, typed } = readCommandLine(words);
  limitCalls(seconds(typed, "step-seconds"));
  const command = await COMMANDS[kind]();
  return () => command(typed, loadCatalog);
}
