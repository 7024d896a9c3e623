/** The stage of a check that tests the invariants of a program in `.ado`. A search on the ADO cannot, since they speak of what only a proof keeps. */

import { formatCount } from "../../../base/format-count.ts";
import { abstractStateLines, concreteStepText } from "../../../systems/language/abstraction/describe.ts";
import { exploreInvariants } from "../../../systems/language/abstraction/explore.ts";
import type { CompiledTheorem } from "../../../systems/language/compile/compile-theorem.ts";
import { errorAt, formatError } from "../../../systems/language/syntax/errors.ts";
import { failureFromMessage, type Run } from "../../../verdicts/judge/run.ts";

/** A false invariant is an error of the program, as a false assertion is. */
export function testProgramInvariants(run: Run, theorem: CompiledTheorem): Run {
  const found = exploreInvariants(theorem, { hasLateRequests: (run.faults.late ?? 0) > 0 });
  if (found === undefined || found.isComplete) return run;
  if (found.broken === undefined) {
    const remark = `the invariants were tested in only ${formatCount(found.states)} states: muchado prove proves them`;
    return { ...run, remarks: [...(run.remarks ?? []), remark] };
  }
  const { mistake, state, steps } = found.broken;
  const programError = formatError(errorAt(theorem.application.source, mistake.span, mistake.message));
  const way = steps.map(({ before, move, outcome }) => concreteStepText(before, move, outcome));
  return {
    ...run,
    verdict: "inconclusive",
    failure: { ...failureFromMessage(programError), programError, fields: abstractStateLines(state), way },
  };
}
