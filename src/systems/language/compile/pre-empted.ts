/**
 * Analyses a client that does not own the latest time, since it was pre-empted or came late. All its pushes fail until it
 * pulls again. The analysis follows its code as long as known answers decide each branch.
 */

import {
  type AdoInstruction,
  type ControlFlowGraph,
  failComparisonOperator,
  isAdoInstruction,
  successorInstructions,
  type Term,
} from "./control-flow-graph.ts";
import { liveSlots } from "./liveness.ts";
import { analyzeObjectUses, type ObjectUseBeforeNextPull } from "./ownership.ts";
import { isAborted, isFail } from "./values.ts";

/** The abstract value of a slot that a path has set: a literal, FAIL, an abort, anything but FAIL (`succeeded`), or unknown. */
type Known = "failed" | "aborted" | "succeeded" | "unknown" | `literal ${string}`;

type Slots = ReadonlyMap<number, Known>;

/** A point on a path through the code: the index of its instruction, and the slots that the path has set so far. */
interface PathPoint {
  readonly at: number;
  readonly set: Slots;
}

/** The most instructions that the analysis follows on one path while it looks for a cycle. */
const MAX_STEPS = 1000;

/**
 * Whether no client can tell that it pulled late, at a time before the latest. `procedures` is all the code that clients run, and
 * `objects` is the number of objects.
 *
 * What a client invokes after a late pull is pruned by the next push, or could as well have been invoked at a later time. So a late
 * pull is invisible if the path after it loops for ever, or joins the path after a failed pull. Two paths join at an instruction if
 * each slot that they have set is equal in both, or dead.
 */
export function areLatePullsUnobservable(procedures: Iterable<ControlFlowGraph>, objects: number): boolean {
  return [...procedures].every((code) => {
    const uses = analyzeObjectUses(code, objects);
    const live = liveSlots(code.instructions);
    return (
      uses[0]!.every(isUnused) &&
      code.instructions.every((one, at) => one.kind !== "pull" || isLatePullHidden(code, at, one, uses, live))
    );
  });
}

/**
 * Whether no client can tell if it still has a position in the ADO's tree after it was pre-empted, so that the position can be
 * dropped. A method that it invokes right after its pull, and whose answer it ignores, could as well have been invoked just before
 * it was pre-empted. This does not hold after a failed push: if failures are counted, the pre-emption may be the only possible
 * cause of that failure.
 */
export function areLateInvokesUnobservable(procedures: Iterable<ControlFlowGraph>): boolean {
  return [...procedures].every((code) => {
    if (operationsFrom(code, 0).some(({ kind }) => kind === "invoke")) return false;
    const live = liveSlots(code.instructions);
    return code.instructions.every((one, at) => {
      if (!isAdoInstruction(one)) return true;
      const invoked = operationsFrom(code, at + 1).filter(({ kind }) => kind === "invoke");
      if (one.object.kind !== "literal") return invoked.length === 0 && one.kind !== "invoke";
      const object = one.object.value as number;
      return (
        invoked.every((next) => isOnObject(next, object)) &&
        (one.kind !== "push" || !invokesAfterFailure(code, at + 1, one)) &&
        (one.kind !== "invoke" || isAnswerIgnored(code, at + 1, one, object, live))
      );
    });
  });
}

/** Whether the next operation may be an invocation if this one fails. */
function invokesAfterFailure(code: ControlFlowGraph, at: number, { result }: AdoInstruction): boolean {
  const way = followPath(code, { at, set: new Map([[result, "failed"]]) });
  return way !== "round" && operationsFrom(code, way.at(-1)!.at).some(({ kind }) => kind === "invoke");
}

/** Whether an invocation's answer has no effect, given that all later pushes fail. */
function isAnswerIgnored(
  code: ControlFlowGraph,
  at: number,
  { result }: AdoInstruction,
  object: number,
  live: readonly ReadonlySet<number>[],
): boolean {
  const way = followPath(code, { at, set: new Map([[result, "unknown"]]) }, object);
  return (
    way === "round" ||
    way.some(({ at, set }) => [...set].every(([slot, known]) => known !== "unknown" || !live[at]!.has(slot)))
  );
}

/** The operations that control may come to next. */
function operationsFrom(code: ControlFlowGraph, start: number): AdoInstruction[] {
  const seen = new Set<number>();
  const found: AdoInstruction[] = [];
  const visit = (at: number): void => {
    if (seen.has(at)) return;
    seen.add(at);
    const instruction = code.instructions[at]!;
    if (isAdoInstruction(instruction)) found.push(instruction);
    else for (const next of successorInstructions(instruction, at)) visit(next);
  };
  visit(start);
  return found;
}

const isUnused = ({ mayInvoke, mayPush }: ObjectUseBeforeNextPull): boolean => !(mayInvoke || mayPush);

function isLatePullHidden(
  code: ControlFlowGraph,
  at: number,
  pull: AdoInstruction,
  uses: readonly (readonly ObjectUseBeforeNextPull[])[],
  live: readonly ReadonlySet<number>[],
): boolean {
  if (pull.object.kind !== "literal") return false;
  const object = pull.object.value as number;
  const late = followPath(code, { at: at + 1, set: new Map([[pull.result, "succeeded"]]) }, object);
  if (late === "round") return true;
  const failed = followPath(code, { at: at + 1, set: new Map([[pull.result, "failed"]]) });
  if (failed === "round") return false;
  const isDead = (place: number, slot: number): boolean => !live[place]!.has(slot);
  const areSame = (one: PathPoint, other: PathPoint): boolean => {
    const [answer, otherAnswer] = [one, other].map((point) => answerAt(code, point));
    if (answer !== undefined && answer === otherAnswer) return true;
    if (one.at !== other.at || !isUnused(uses[one.at]![object]!)) return false;
    return [...one.set.keys(), ...other.set.keys()].every((slot) => {
      const known = one.set.get(slot);
      return isDead(one.at, slot) || (known !== "unknown" && known === other.set.get(slot));
    });
  };
  return late.some((one) => failed.some((other) => areSame(one, other)));
}

/** The result of the call, if this point is a `return` of a known value. */
function answerAt(code: ControlFlowGraph, { at, set }: PathPoint): Known | undefined {
  const instruction = code.instructions[at]!;
  if (instruction.kind !== "return") return undefined;
  const known = abstractValueOf(instruction.value, set);
  return known === "unknown" || known === "succeeded" ? undefined : known;
}

/**
 * The path from `start` for as long as the known values decide it, or "round" if it runs into a cycle. With an `object`, the path
 * also goes past invocations on that object and past its pushes, which fail.
 */
function followPath(
  code: ControlFlowGraph,
  start: PathPoint,
  object?: number,
): readonly PathPoint[] | "round" {
  const way: PathPoint[] = [];
  const seen = new Set<string>();
  for (
    let point: PathPoint | undefined = start;
    point !== undefined;
    point = nextPoint(code, point, object)
  ) {
    const text = JSON.stringify([point.at, ...[...point.set].sort(([a], [b]) => a - b)]);
    if (seen.has(text)) return "round";
    if (seen.size === MAX_STEPS) break;
    seen.add(text);
    way.push(point);
  }
  return way;
}

function nextPoint(
  code: ControlFlowGraph,
  { at, set }: PathPoint,
  object: number | undefined,
): PathPoint | undefined {
  const instruction = code.instructions[at]!;
  const advanceSetting = (slot: number, known: Known) => ({
    at: at + 1,
    set: new Map([...set, [slot, known]]),
  });
  switch (instruction.kind) {
    case "jump":
      return { at: instruction.to, set };
    case "branch": {
      const holds = decideCondition(instruction.condition, set);
      return holds === undefined ? undefined : { at: holds ? at + 1 : instruction.otherwise, set };
    }
    case "set": {
      const { slot, path, value } = instruction;
      // The counter of requests can be ignored: their numbers must only be distinct.
      if (code.slots[slot] === "#requests") return { at: at + 1, set };
      return slot < code.owned || path.length > 0
        ? undefined
        : advanceSetting(slot, abstractValueOf(value, set));
    }
    case "invoke":
    case "push": {
      if (object === undefined || !isOnObject(instruction, object) || setsClientVariable(code, instruction))
        return undefined;
      return advanceSetting(instruction.result, instruction.kind === "push" ? "failed" : "unknown");
    }
    default:
      return undefined;
  }
}

const isOnObject = ({ object }: AdoInstruction, number: number): boolean =>
  object.kind === "literal" && object.value === number;

const setsClientVariable = ({ owned }: ControlFlowGraph, { result }: AdoInstruction): boolean =>
  result >= 0 && result < owned;

function abstractValueOf(value: Term, set: Slots): Known {
  if (value.kind === "slot") return set.get(value.slot) ?? "unknown";
  if (value.kind !== "literal") return "unknown";
  if (isAborted(value.value)) return "aborted";
  return isFail(value.value) ? "failed" : `literal ${JSON.stringify(value.value)}`;
}

/** The value of a condition that only compares a known slot with FAIL; `undefined` for any other condition. */
function decideCondition(condition: Term, set: Slots): boolean | undefined {
  for (const [slot, known] of set) {
    const test = failComparisonOperator(condition, slot);
    if (test !== undefined && known !== "unknown") return (test === "==") === (known === "failed");
  }
  return undefined;
}
