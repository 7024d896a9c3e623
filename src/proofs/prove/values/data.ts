/** Views, which reach a specification as plain data; see `modelling/schema/plain/json.ts`. */

import { Term, TRUE } from "../logic/term.ts";
import { Collection } from "./collection.ts";
import { hazard } from "./execution.ts";
import { List } from "./list.ts";
import { Fields } from "./record.ts";
import { distribute, NEVER, nounOf, type Value } from "./value.ts";

interface Copying {
  /** Whether records and sequences that were read from the state stay the objects that they are. */
  readonly keepsStored: boolean;
  readonly isInState?: boolean;
}

/** A copy in which the sets and lists of the state are arrays. It is a hazard if a part is no JSON value. */
export function dataOf(value: Value, copying: Copying): Value {
  return distribute(value, (one) => {
    const inner = (part: Value): Value => dataOf(part, copying);
    if (one === null || one instanceof Term) return one;
    if (one === undefined && copying.isInState) return null;
    // A part of the state is copied with all that is in it.
    if (one?.isDraft) return dataOf(one.contents(), { keepsStored: false, isInState: true });
    if ((one instanceof List || one instanceof Fields) && one.isStored && copying.keepsStored) return one;
    if (one instanceof List || one instanceof Collection) return one.items().changed(inner);
    if (one instanceof Fields) {
      const field = (part: Value): Value => distribute(part, (own) => (own === undefined ? own : inner(own)));
      return new Fields(one.entries().map(([name, part]) => [name, field(part)])).frozen();
    }
    hazard(
      "limit",
      TRUE,
      `this has ${nounOf(one)} in it, and a proof needs numbers, names, lists and plain objects`,
    );
    return NEVER;
  });
}
