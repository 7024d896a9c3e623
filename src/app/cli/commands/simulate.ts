/** `muchado simulate`: makes random runs of the targets, at bounds too large for an exhaustive search. */

import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { ActionError } from "../../../modelling/model/plain.ts";
import { StateMisuse } from "../../../modelling/schema/drafts/errors.ts";
import { printableLines } from "../../../reports/text/printable.ts";
import { EXIT_ERROR } from "../../../verdicts/judge/exit-codes.ts";
import { reportNoAnswer } from "../../runner/process/notices.ts";
import { simulateTargets } from "../../runner/simulate.ts";
import type { RawArguments } from "../options/command-line.ts";
import { simulateOptions } from "../options/simulate-options.ts";
import { printRuns } from "../output/print-runs.ts";

/** @returns the exit code.  @throws UsageError */
export async function simulateCommand(typed: RawArguments, loadCatalog: LoadCatalog): Promise<number> {
  const options = simulateOptions(typed);
  const keep = typed.value("keep");
  if (keep !== undefined) {
    const { saveSimulatedRuns } = await import("./keep-runs.ts");
    try {
      return await saveSimulatedRuns(
        options,
        { keep, hasRuns: typed.value("runs") !== undefined },
        loadCatalog,
      );
    } catch (error) {
      if (!(error instanceof ActionError || error instanceof StateMisuse)) throw error;
      return reportNoAnswer(EXIT_ERROR, `the model is at fault: ${printableLines(error.message).join("\n")}`);
    }
  }
  return printRuns(options, (listener) => simulateTargets(options, loadCatalog, listener));
}
