/** Formats the kill matrix as text and as JSON: which mutants are caught, at which bounds, and by which property. */

import {
  type MutantWithRuns,
  mutantResultOf,
  showBounds,
  unexpectedMutantRunMessages,
} from "../../verdicts/gate/mutants.ts";
import type { Run } from "../../verdicts/judge/run.ts";
import { formatCount } from "../text/figures.ts";
import type { TerminalStyler } from "../text/paint.ts";
import { escapeUnprintable } from "../text/printable.ts";

/** The violated property with the shortest counterexample, and its length. */
function caught({ properties }: Run): { by: string; why: string | null; length: number } | undefined {
  const violated = properties.filter(({ verdict }) => verdict === "violated");
  const [first] = violated.sort((a, b) => (a.trace?.steps.length ?? 0) - (b.trace?.steps.length ?? 0));
  return first && { by: first.name, why: first.why, length: first.trace?.steps.length ?? 0 };
}

/** The lines for one mutant. */
export function killMatrixRowText(tried: MutantWithRuns, paint: TerminalStyler): string {
  const { mutant, runs } = tried;
  const lines = runs.map(({ at, run }) => {
    const found = caught(run);
    const how =
      found === undefined ? "" : ` by ${found.by} in ${found.length} steps: ${found.why?.split("\n")[0]}`;
    return `  ${mutantResultOf(run)} at ${showBounds(at)}${how} (${formatCount(run.states)} states)`;
  });
  const wrong = unexpectedMutantRunMessages(tried).map((message) =>
    paint.bad(escapeUnprintable(`  UNEXPECTED: ${message}`)),
  );
  const survives = mutant.survives === undefined ? [] : [`  expected to survive: ${mutant.survives}`];
  const title = `${mutant.model.name}: ${mutant.model.about}`;
  return `${[...[title, ...lines, ...survives].map(escapeUnprintable), ...wrong].join("\n")}\n`;
}

/** One JSON document. */
export const killMatrixDocument = (tried: readonly MutantWithRuns[]) => ({ mutants: killMatrixRows(tried) });

/** How one mutant has fared. */
export interface MutantJson extends ReturnType<typeof matrixRow> {}

export const killMatrixRows = (tried: readonly MutantWithRuns[]): MutantJson[] => tried.map(matrixRow);

function matrixRow({ mutant, runs }: MutantWithRuns) {
  const found = caught(runs[0]!.run);
  return {
    name: mutant.model.name,
    /** The model that it varies. */
    of: mutant.of,
    /** Where it has to be caught. The next five fields tell of that run. */
    leastBound: { bounds: runs[0]!.run.bounds, faults: runs[0]!.run.faults },
    /** A property. */
    caughtBy: found?.by ?? null,
    why: found?.why ?? null,
    /** The steps of the counterexample. */
    length: found?.length ?? null,
    expected: mutant.survives === undefined ? ("killed" as const) : ("survives" as const),
    verdict: mutantResultOf(runs[0]!.run),
    /** The run at the least bound, and then those at smaller bounds, where it should survive. */
    runs: runs.map(({ run }) => ({
      bounds: run.bounds,
      faults: run.faults,
      verdict: mutantResultOf(run),
      states: run.states,
      seconds: run.seconds,
    })),
  };
}
