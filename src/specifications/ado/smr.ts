/** State machine replication: the view of an ADO that shows only its committed methods. */

import type { Explanation, Specification } from "../../modelling/model/property.ts";
import { isSameJsonValue } from "../../modelling/schema/plain/same.ts";
import type { Method } from "./ado-r.ts";

/** The specification of a replicated log: a step appends one or more methods, and never removes any. */
export const smrSpecification: Specification<readonly Method[]> = {
  initial: (log) => (log.length === 0 ? undefined : "the log is not empty at first"),
  explain: (before, after) => explainAppends(before, after),
  events: ["Append"],
  print: (log) => [`log: ${JSON.stringify(log)}`],
};

function explainAppends(before: readonly Method[], after: readonly Method[]): Explanation {
  const isPrefix = isSameJsonValue(before, after.slice(0, before.length));
  if (!isPrefix) return { why: `the log ${JSON.stringify(before)} is no prefix of ${JSON.stringify(after)}` };
  return { events: after.slice(before.length).map(() => "Append") };
}
