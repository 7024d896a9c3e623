/** Finds the file of a target whose mutants are to be generated, and plans the checks of the unchanged target. */

import { fileURLToPath } from "node:url";
import { assignmentsText } from "../../../modelling/model/assignments.ts";
import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { displayPath } from "../../../modelling/model/stack.ts";
import { quoteShellWord } from "../../../reports/text/shell-word.ts";
import { type PlannedRun, planRun, type RunOptions } from "../plan/plan.ts";
import { UsageError } from "../process/usage-error.ts";
import { type CheckTarget, findTargets, modelFileOf } from "../targets/targets.ts";

export interface MutantGenerationPlan {
  readonly target: string;
  /** The checks that a mutant must fail one of. All are of one file. */
  readonly plans: readonly PlannedRun[];
  readonly repeat: string;
}

/** @param folder what a file's path is relative to  @throws UsageError */
export async function planMutantGeneration(
  name: string,
  options: RunOptions,
  loadCatalog: LoadCatalog,
  folder = ".",
): Promise<MutantGenerationPlan> {
  const found = await findTargets(name, loadCatalog, { folder });
  // A mistake in a system that is known to be wrong shows nothing.
  const holding = found.filter(({ model }) => model.expected !== "violated");
  if (holding.length === 0)
    throw new UsageError(`${name} is expected to be violated, and mutants are made of what holds`);
  const isFile = modelFileOf(name) !== undefined;
  const targets = isFile ? holding : [await fromSource(holding[0]!, loadCatalog)];
  const target = isFile && found.length > 1 ? found[0]!.file! : found[0]!.name;
  const { bounds, faults, properties } = options;
  const repeat = [
    `muchado mutants ${quoteShellWord(target)} --generate`,
    ...Object.entries(bounds).map(([bound, value]) => `--bound ${bound}=${value}`),
    ...(Object.keys(faults).length > 0 ? [`--faults ${assignmentsText(faults, ",")}`] : []),
    ...properties.map((property) => `--property ${quoteShellWord(property)}`),
  ].join(" ");
  return { target, plans: targets.map((one) => planRun(one, { ...options, mayReduce: true })), repeat };
}

/** A target of the catalog as its source file has it. */
async function fromSource({ name }: CheckTarget, loadCatalog: LoadCatalog): Promise<CheckTarget> {
  const { source } = (await loadCatalog(name)).find(({ model }) => model.name === name)!;
  const inFile =
    source === undefined ? [] : await findTargets(displayPath(fileURLToPath(source)), loadCatalog);
  const target = inFile.find(({ model }) => model.name === name);
  if (target === undefined)
    throw new UsageError(
      `${name} has no source of its own to plant mistakes in; name the model that it varies`,
    );
  return { ...target, name };
}
