/** Views, which reach a specification as plain data; see `modelling/schema/plain/json.ts`. */

import { Term, TRUE } from "../logic/term.ts";
import { SymbolicCollection } from "./collection.ts";
import { noteHazard } from "./execution.ts";
import { SymbolicArray } from "./list.ts";
import { SymbolicRecord } from "./record.ts";
import { describeValueKind, mapUnionCases, UNREACHABLE_VALUE, type Value } from "./value.ts";

interface Copying {
  /** Whether records and sequences that were read from the state stay the objects that they are. */
  readonly keepsStored: boolean;
  readonly isInState?: boolean;
}

/** A copy in which the sets and lists of the state are arrays. It is a hazard if a part is no JSON value. */
export function symbolicJsonCopy(value: Value, copying: Copying): Value {
  return mapUnionCases(value, (one) => {
    const inner = (part: Value): Value => symbolicJsonCopy(part, copying);
    if (one === null || one instanceof Term) return one;
    if (one === undefined && copying.isInState) return null;
    // A part of the state is copied with all that is in it.
    if (one?.isDraft) return symbolicJsonCopy(one.contents(), { keepsStored: false, isInState: true });
    if (
      (one instanceof SymbolicArray || one instanceof SymbolicRecord) &&
      one.isStored &&
      copying.keepsStored
    )
      return one;
    if (one instanceof SymbolicArray || one instanceof SymbolicCollection) return one.items().changed(inner);
    if (one instanceof SymbolicRecord) {
      const field = (part: Value): Value =>
        mapUnionCases(part, (own) => (own === undefined ? own : inner(own)));
      return new SymbolicRecord(one.entries().map(([name, part]) => [name, field(part)])).frozen();
    }
    noteHazard(
      "limit",
      TRUE,
      `this has ${describeValueKind(one)} in it, and a proof needs numbers, names, lists and plain objects`,
    );
    return UNREACHABLE_VALUE;
  });
}
