/** Reads what `muchado linearize` checks histories against: a specification or an isolation level. */

import { didYouMean } from "../../../base/suggestion.ts";
import {
  isolationLevelNamed,
  isolationLevels,
  strongerCheckedLevelByName,
} from "../../../specifications/history/isolation/isolation-level.ts";
import type { ConsistencyCriterion } from "../../runner/histories/history-judge.ts";
import { findSpecification } from "../../runner/histories/specification-source.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import type { RawArguments } from "./command-line.ts";

const LINEARIZABLE = "linearizable";

/** @throws UsageError */
export async function readConsistencyCriterion(typed: RawArguments): Promise<ConsistencyCriterion> {
  const name = typed.value("spec");
  const given = typed.value("consistency") ?? LINEARIZABLE;
  // Elle writes :read-committed, and SQL writes READ COMMITTED.
  const consistency = given.toLowerCase().replace(/^:/, "").replace(/[ _]/g, "-");
  if (consistency === LINEARIZABLE)
    return { kind: "object", specification: await findSpecification(name), name: name! };
  const level = isolationLevelNamed(consistency);
  if (level === undefined) {
    const stronger = strongerCheckedLevelByName.get(consistency);
    if (stronger !== undefined)
      throw new UsageError(
        `${consistency} is not checked by itself; a history that passes ${stronger} has it`,
      );
    const known = [LINEARIZABLE, ...isolationLevels];
    const suggestion = didYouMean(consistency, known);
    const hint = suggestion === undefined ? "" : `${suggestion} `;
    throw new UsageError(
      `unknown consistency ${JSON.stringify(given)}; ${hint}there are ${known.join(", ")}`,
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
