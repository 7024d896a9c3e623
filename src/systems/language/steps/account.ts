/** The events that a theorem's steps count, and the remarks and vacuity warnings that a complete run derives from the counts. */

import { verdictRemarkText } from "../../../base/explanations/remarks.ts";
import { formatCount } from "../../../base/format-count.ts";
import type { ModelRunRemarks } from "../../../modelling/model/model.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import {
  type ControlFlowGraph,
  type Instruction,
  successorInstructions,
} from "../compile/control-flow-graph.ts";
import { failValue, isAborted, isFail, unitValue, type Value } from "../compile/values.ts";
import { unchangedVariables } from "./readings.ts";
import { workloadSendsRequests } from "./workload.ts";
import { workloadCoverageNotes } from "./workload-gaps.ts";

/** The name of the event that a call or an invocation ends with this answer. */
export const answerEventName = (what: "call" | "invocation", name: string, answer: Value): string =>
  `${what} of ${name} ${isFail(answer) ? "failed" : "answered"}`;
/** The name of the event that a pull fails because a bound, such as `times` or `ballots`, is used up. */
export const boundExhaustedEventName = (bound: string): string => `${bound} ran out`;
/** The name of the event that an invocation fails because its client has reached the limit of methods for one pull. */
export const methodLimitEventName = (name: string): string => `no room for ${name}`;

/** A bound that pulls use up, by its name in the plural. */
export interface ConsumableBound {
  readonly bound: string;
  readonly value: number;
  readonly max: number;
}

type Told = { readonly [what: string]: number };

/**
 * Summarizes the counted events of a complete run. The run is vacuous if a procedure or method never succeeds, unless the
 * claim is `sometimes`. If a bound was used up, a remark says that a larger one may show more.
 */
export function summarizeTheoremCoverage(
  theorem: CompiledTheorem,
  supplies: readonly ConsumableBound[],
  told: Told,
): ModelRunRemarks {
  const { application, workloads, claim } = theorem;
  const procedures = [...new Set(workloads.flat(2).map(({ procedure }) => procedure))];
  const calls = procedures.map((name) => ({ name, ...countsOf("call", name, told) }));
  const methods = new Map(application.objects.flatMap(({ type }) => [...type.methods]));
  const futile = [...methods.keys()].flatMap((name) => {
    const { answered, failed } = countsOf("invocation", name, told);
    if (answered > 0) return [];
    // A client that reached the limit has pulled, so the advice below would be wrong.
    if (told[methodLimitEventName(name)] !== undefined)
      return [`${name} ever succeeded: its client may invoke no more methods from one pull to the next`];
    return failed > 0 ? [`${name} ever succeeded: its client has to pull first, as ${name}(…)! does`] : [];
  });
  const unanswered = calls
    .filter(({ answered }) => answered === 0)
    .flatMap(({ name }) => {
      const code = application.procedures.get(name)!;
      if (canAnswer(code)) return [`no call of ${name} ever succeeded`];
      // The history omits a procedure that the specification lacks, so that one need not succeed.
      const isCompared = claim.kind === "implements" && claim.specification.methods.has(name);
      return isCompared
        ? [`no call of ${name} ever succeeded: each ends at ${failingEndsOf(code)}, which answers FAIL`]
        : [];
    });
  const undecided = [...methods].filter(
    ([name, code]) => countsOf("invocation", name, told).answered > 0 && isUndecided(code),
  );
  const unchanged = unchangedVariables(theorem, told);
  const short = supplies.filter(({ bound }) => told[boundExhaustedEventName(bound)] !== undefined);
  const ends = calls.map(
    ({ name, answered, failed }) =>
      `${name} ${formatCount(answered)} with an answer and ${formatCount(failed)} with FAIL`,
  );
  return {
    vacuous:
      claim.kind === "sometimes" ? [] : [...unanswered, ...futile.map((what) => `no invocation of ${what}`)],
    remarks: [
      verdictRemarkText("call-ends", { counts: ends.join("; ") }),
      ...workloadCoverageNotes(theorem),
      ...unchanged.map((name) => verdictRemarkText("unchanged", { name })),
      ...short.map((supply) => shortage(supply, told[boundExhaustedEventName(supply.bound)]!)),
      ...undecided.map(
        ([name]) =>
          `${name} answers a value, and nothing where it says \`return;\`: \`return false;\` says no`,
      ),
      ...(theorem.protocol && workloadSendsRequests(theorem)
        ? [verdictRemarkText("late-over-protocol", {})]
        : []),
    ],
    usedUp: short.map(({ bound }) => bound),
    unchanged,
  };
}

function shortage({ bound, value, max }: ConsumableBound, steps: number): string {
  const flag = value < max ? ` (--bound ${bound}=${value + 1})` : "";
  return verdictRemarkText("ran-out", {
    one: bound.replace(/s$/, ""),
    steps: formatCount(steps),
    bound,
    flag,
  });
}

function countsOf(what: "call" | "invocation", name: string, told: Told) {
  const counted = (answer: Value) => told[answerEventName(what, name, answer)] ?? 0;
  return { answered: counted(null), failed: counted(failValue) };
}

/** Whether a procedure can answer anything but FAIL. */
const canAnswer = (code: ControlFlowGraph): boolean =>
  returnsOf(code).some(({ value }) => !(value.kind === "literal" && isFail(value.value)));

/** The statements that end a procedure that never answers. */
function failingEndsOf(code: ControlFlowGraph): string {
  const aborts = returnsOf(code).map(({ value }) => value.kind === "literal" && isAborted(value.value));
  if (!aborts.includes(true)) return "`return;`";
  return aborts.includes(false) ? "`return;` or `abort;`" : "`abort;`";
}

/** Whether a method has both an explicit `return;` and a return with a value. The implicit return at its end does not count. */
function isUndecided(code: ControlFlowGraph): boolean {
  const returns = returnsOf(code);
  const isNothing = ({ value }: (typeof returns)[number]): boolean =>
    value.kind === "literal" && value.value === unitValue;
  const end = code.instructions.at(-1);
  return !returns.every(isNothing) && returns.some((one) => one !== end && isNothing(one));
}

/** The reachable `return` instructions. */
function returnsOf({ instructions }: ControlFlowGraph): (Instruction & { kind: "return" })[] {
  const reachable = new Set([0]);
  for (const at of reachable)
    for (const next of successorInstructions(instructions[at]!, at)) reachable.add(next);
  return [...reachable].map((at) => instructions[at]!).filter((one) => one.kind === "return");
}
