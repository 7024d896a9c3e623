/** What the methods of the objects and of the specification do in a step, as formulas. */

import type { CallableProcedure } from "../../../../systems/language/abstraction/abstract-program.ts";
import * as tables from "../../../../systems/language/abstraction/tables.ts";
import { instrumentToDetectWrites } from "../../../../systems/language/abstraction/write-probe.ts";
import { writesFields } from "../../../../systems/language/compile/specification.ts";
import { and, ite, not, or } from "../../logic/formulas.ts";
import { FALSE, type Term, TRUE, ZERO } from "../../logic/term.ts";
import type { ProgramHazard } from "./expression.ts";
import {
  executeUntilWaitOrReturn,
  initialCallFrame,
  type SymbolicCodePath,
  type WaitAndReturnPaths,
} from "./run-code.ts";
import {
  hasVariant,
  ifThenElse,
  isTrue,
  type SymbolicValue,
  scalarValue,
  selectByFirstCondition,
  symbolicConstant,
  tupleValue,
  UNUSED_SYMBOLIC_VALUE,
  valuesEqual,
} from "./symbolic.ts";
import type { SymbolicCall, SymbolicOperationOperands, SymbolicState } from "./symbolic-state.ts";

/** The state that a step changes, and the hazards that it has met so far. */
interface StepUnderWay {
  readonly after: SymbolicState;
  readonly hazards: ProgramHazard[];
}

const NO = symbolicConstant(false);

/** Runs the method of an invocation on the committed state.  @returns its answer */
export function applyMethodToCommittedState(
  { after, hazards }: StepUnderWay,
  { place: { ado, operation }, me }: SymbolicCall,
  { object, given, request }: SymbolicOperationOperands,
): SymbolicValue {
  const { setting } = after;
  const answers = setting.groupsOf(ado, object).map(({ group, when, index }) => {
    const code = group.type.methods.get((operation as { method: string }).method)!;
    const fields = tables.objectFieldTableNames(group);
    const frame = initialCallFrame(code, after.getAll(fields, index), given);
    const { returned } = executeUntilWaitOrReturn(
      code,
      0,
      { when, frame },
      { setting, me, request, hazards },
    );
    if (returned) after.setAll(fields, index, returned.frame, when);
    return [when, returned?.value ?? UNUSED_SYMBOLIC_VALUE] as const;
  });
  return selectByFirstCondition(answers);
}

/**
 * Whether the method of an invocation would assign to a field in the state `before` the step.
 * The method itself has each hazard that its probe has.
 */
export function wouldMethodWrite(
  before: SymbolicState,
  { place: { ado, operation }, me }: SymbolicCall,
  { object, given, request }: SymbolicOperationOperands,
): Term {
  const { setting } = before;
  const writes = setting.groupsOf(ado, object).map(({ group, when, index }) => {
    const probe = instrumentToDetectWrites(group.type.methods.get((operation as { method: string }).method)!);
    const frame = initialCallFrame(probe, before.getAll(tables.objectFieldTableNames(group), index), given);
    const { returned } = executeUntilWaitOrReturn(
      probe,
      0,
      { when, frame },
      { setting, me, request, hazards: [] },
    );
    return and(when, isTrue(returned?.value ?? NO));
  });
  return or(...writes);
}

/** Lets a call take effect in the specification, if that is due and `mayBe` holds.  @returns the specification's answer */
export function applyCallToSpecificationIfDue(
  { after, hazards }: StepUnderWay,
  { code, method }: CallableProcedure,
  call: Omit<SymbolicCall, "place">,
  stops: WaitAndReturnPaths,
  mayBe: Term,
): SymbolicValue {
  if (method === undefined) return call.answer;
  const { setting } = after;
  const { returned } = stops;
  const marks = allCodePathsOf(stops).map(({ when, frame }) =>
    and(when, isTrue(frame[setting.program.effectSlot] ?? NO)),
  );
  const succeeds = returned ? and(returned.when, not(hasVariant(returned.value, "FAIL", "aborted"))) : FALSE;
  const isDueAgain = writesFields(method) ? FALSE : or(...marks);
  const when = and(mayBe, ite(hasVariant(call.answer, "unset"), or(...marks, succeeds), isDueAgain));
  const fields = tables.specificationTableNames(setting.program);
  const frame = initialCallFrame(
    method,
    after.getAll(fields, ZERO),
    call.frame.slice(code.owned, code.owned + code.parameters),
  );
  const request = tupleValue([scalarValue(call.me), call.calls]);
  const done = executeUntilWaitOrReturn(
    method,
    0,
    { when, frame },
    { setting, me: call.me, request, hazards },
  ).returned;
  if (done === undefined) return call.answer;
  after.setAll(fields, ZERO, done.frame, when);
  return ifThenElse(when, done.value, call.answer);
}

/** Whether a call may end with `value`, after the specification has given `answer`. */
export function isResultAllowedBySpecification(
  value: SymbolicValue,
  answer: SymbolicValue,
  changesState: boolean,
): Term {
  const hasLeftNoTrace = changesState ? hasVariant(answer, "unset") : TRUE;
  return ite(
    hasVariant(value, "aborted"),
    hasLeftNoTrace,
    or(hasVariant(value, "FAIL"), valuesEqual(value, answer)),
  );
}

export const allCodePathsOf = ({ waiting, returned }: WaitAndReturnPaths): SymbolicCodePath[] => [
  ...waiting.values(),
  ...(returned ? [returned] : []),
];
