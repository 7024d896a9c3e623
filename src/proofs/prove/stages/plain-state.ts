/** Reads plain data out of the solver's answer. */

import type { Instance } from "../../../modelling/model/instance.ts";
import { Interpretation } from "../evaluate/interpretation.ts";
import type { Literal } from "../logic/data.ts";
import { literal, type Term } from "../logic/term.ts";
import { concretizeValue } from "../values/concrete.ts";
import { executeSymbolically, refuseToProve } from "../values/execution.ts";
import { substituteInValue, termsOfValue, type Value } from "../values/value.ts";

export interface SolverValueReader {
  /** The terms whose values make up the data. */
  readonly watched: readonly Term[];
  read(literals: readonly Literal[]): unknown[];
}

/** @param values of a small size, and without drafts.  @throws Unprovable if one is too large to be written out */
export function solverValueReaderFor(values: readonly Value[]): SolverValueReader {
  const watched = [...new Set(values.flatMap(termsOfValue))].filter((term) => term.literal === undefined);
  if (watched.some(({ free, sort }) => free.length > 0 || !["Bool", "Int", "Name"].includes(sort)))
    refuseToProve("this size is too large to be written out");
  return {
    watched,
    read(literals) {
      const known = new Map(watched.map((term, i) => [term, literal(literals[i]!)]));
      const read = (value: Value): unknown =>
        concretizeValue(
          new Interpretation(),
          substituteInValue(value, (term) => known.get(term) ?? term),
        );
      return executeSymbolically(true, () => values.map(read)).result;
    },
  };
}

/** `undefined` if `data` is not of the type, as when a sum has overflowed. */
export function tryConvertToState(root: Instance["root"], data: unknown): object | undefined {
  try {
    // The initial state has the counters of faults.
    return root.from({ ...root.initial, ...(data as object) }, "");
  } catch {
    return undefined;
  }
}
