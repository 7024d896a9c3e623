/** `muchado mutants --generate`: plants mistakes in a target, and shows those that its check passes. */

import { type GeneratedMutants, generatedCode } from "../../gate/generated-mutants.ts";
import type { LoadCatalog } from "../../model/catalog.ts";
import { generatedDocument, generatedText } from "../../report/runs/generated-mutants-text.ts";
import { painter } from "../../report/text/paint.ts";
import { type Generation, planGeneration } from "../../runner/mutants/plan-generation.ts";
import { tryGenerated } from "../../runner/mutants/try-generated.ts";
import { preparing, watchForInterrupts } from "../../runner/process/interrupts.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { jsonText } from "../../schema/plain/json-text.ts";
import { checkOptions } from "../options/check-options.ts";
import type { Typed } from "../options/command-line.ts";
import { seconds } from "../options/option-values.ts";
import { hasColor, print, terminalWidth } from "../output/streams.ts";
import { TerminalProgress } from "../output/terminal-progress.ts";

/** @returns the exit code: 1 if only larger bounds catch a mutant.  @throws UsageError */
export async function generateMutants(typed: Typed, loadCatalog: LoadCatalog): Promise<number> {
  const options = checkOptions(typed);
  if (options.targets.length === 0)
    throw new UsageError("--generate needs a target: a model file, a program, or a name from `muchado list`");
  const planned: Generation[] = [];
  for (const name of new Set(options.targets))
    planned.push(await preparing(() => planGeneration(name, options, loadCatalog)));
  const { signal } = watchForInterrupts();
  const display = new TerminalProgress(process.stderr, options.isQuiet);
  const text = { width: terminalWidth(), paint: painter(hasColor(options.isPlain)), hasCoverage: false };
  const mutantStepSeconds = seconds(typed, "step-seconds");
  const all: GeneratedMutants[] = [];
  for (const generation of planned) {
    all.push(await tryGenerated(generation, { ...options, mutantStepSeconds, display, signal }));
    if (!options.isJson) print((all.length > 1 ? "\n" : "") + generatedText(all.at(-1)!, text));
    if (signal.aborted) break;
  }
  if (options.isJson) print(jsonText(generatedDocument(all)));
  return generatedCode(all);
}
