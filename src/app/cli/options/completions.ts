/** Computes the shell completions for a partly typed command line. */

import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import type { CommandDeclaration } from "./command-declaration.ts";
import { commandDeclarations, commandWord, isCommand } from "./flags.ts";

/** Returns nothing where a file or a free value is expected: the shell completes files itself. */
export async function shellCompletions(
  words: readonly string[],
  loadCatalog: LoadCatalog,
): Promise<readonly string[]> {
  const before = words.slice(0, -1);
  const command = commandWord(before);
  if (!isCommand(command)) return Object.keys(commandDeclarations);
  const { options, operand }: CommandDeclaration = commandDeclarations[command];
  if ((words.at(-1) ?? "").startsWith("-")) return Object.keys(options).map((option) => `--${option}`);
  const last = before.at(-1) ?? "";
  if (last.startsWith("--") && options[last.slice(2)]?.value !== undefined) return [];
  if (command === "init") return Object.keys((await import("../../runner/init.ts")).PROJECT_TEMPLATES);
  return operand?.name === "target" ? (await loadCatalog()).map(({ model }) => model.name) : [];
}
