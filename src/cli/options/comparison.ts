/** Reads what `muchado linearize` checks histories against: a specification or an isolation level. */

import { isolationLevels } from "../../history/isolation/isolation-level.ts";
import type { Comparison } from "../../runner/histories/history-judge.ts";
import { findSpecification } from "../../runner/histories/specification-source.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { didYouMean } from "../../schema/plain/suggestion.ts";
import type { Typed } from "./command-line.ts";

const LINEARIZABLE = "linearizable";

/** @throws UsageError */
export async function comparisonOf(typed: Typed): Promise<Comparison> {
  const [name, consistency] = [typed.value("spec"), typed.value("consistency") ?? LINEARIZABLE];
  if (consistency === LINEARIZABLE)
    return { kind: "object", specification: await findSpecification(name), name: name! };
  const level = isolationLevels.find((known) => known === consistency);
  if (level === undefined) {
    const known = [LINEARIZABLE, ...isolationLevels];
    const suggestion = didYouMean(consistency, known);
    const hint = suggestion === undefined ? "" : `${suggestion} `;
    throw new UsageError(
      `unknown consistency ${JSON.stringify(consistency)}; ${hint}there are ${known.join(", ")}`,
    );
  }
  // Transaction histories may be about Elle's lists, but about no other object.
  if (name !== undefined && name !== "list-append")
    throw new UsageError(
      `--spec ${name} goes with --consistency linearizable; leave it out for transactions`,
    );
  if (typed.value("max-memory") !== undefined)
    throw new UsageError(
      "--max-memory goes with --consistency linearizable; the memory for transactions depends only on the size of their file",
    );
  return { kind: "isolation", level };
}
