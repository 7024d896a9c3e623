/**
 * Analyses a client that does not own the latest time, since it was pre-empted or came late. All its pushes fail until it
 * pulls again. The analysis follows its code as long as known answers decide each branch.
 */

import { type Code, failTest, isOperation, type Operation, successorsOf, type Term } from "./code.ts";
import { liveSlots } from "./liveness.ts";
import { type Use, usesOf } from "./ownership.ts";
import { isAborted, isFail } from "./values.ts";

/** What is known of a slot that was set on the way: its value if that is a literal, that it is not FAIL, or nothing. */
type Known = "failed" | "aborted" | "succeeded" | "unknown" | `literal ${string}`;

type Slots = ReadonlyMap<number, Known>;

/** Where a way stands, and what it has set until then. */
interface Stand {
  readonly at: number;
  readonly set: Slots;
}

/** Steps after which nobody waits for a way to come round. */
const MAX_STEPS = 1000;

/**
 * Whether no client can tell that it pulled late, at a time before the latest, in these procedures, which are all that clients do
 * with `objects`. What it invokes then is pruned by the next push, or could as well have been invoked at a later time. So it is all the same
 * if what follows a late pull comes to what follows one that fails, or goes round for ever. Both ways meet at an instruction if all that
 * they have set by then is the same, or not read any more.
 */
export function hidesLatePulls(procedures: Iterable<Code>, objects: number): boolean {
  return [...procedures].every((code) => {
    const uses = usesOf(code, objects);
    const live = liveSlots(code.instructions);
    return (
      uses[0]!.every(isNone) &&
      code.instructions.every((one, at) => one.kind !== "pull" || isHidden(code, at, one, uses, live))
    );
  });
}

/**
 * Whether no client can tell if it still has a place in the tree once it was pre-empted. Then it needs none: what it invokes without
 * looking at the answer, and right after it has pulled, it could as well have invoked just before it was pre-empted. That is not so
 * after a push that failed: where failures are counted, the push may fail only because the client was pre-empted.
 */
export function hidesLateInvocations(procedures: Iterable<Code>): boolean {
  return [...procedures].every((code) => {
    if (operationsFrom(code, 0).some(({ kind }) => kind === "invoke")) return false;
    const live = liveSlots(code.instructions);
    return code.instructions.every((one, at) => {
      if (!isOperation(one)) return true;
      const invoked = operationsFrom(code, at + 1).filter(({ kind }) => kind === "invoke");
      if (one.object.kind !== "literal") return invoked.length === 0 && one.kind !== "invoke";
      const object = one.object.value as number;
      return (
        invoked.every((next) => isOn(next, object)) &&
        (one.kind !== "push" || !invokesAfterFailure(code, at + 1, one)) &&
        (one.kind !== "invoke" || isUnread(code, at + 1, one, object, live))
      );
    });
  });
}

/** Whether the next operation may be an invocation if this one fails. */
function invokesAfterFailure(code: Code, at: number, { result }: Operation): boolean {
  const way = follow(code, { at, set: new Map([[result, "failed"]]) });
  return way !== "round" && operationsFrom(code, way.at(-1)!.at).some(({ kind }) => kind === "invoke");
}

/** Whether nothing comes of what an invocation answers, if all pushes fail after it. */
function isUnread(
  code: Code,
  at: number,
  { result }: Operation,
  object: number,
  live: readonly ReadonlySet<number>[],
): boolean {
  const way = follow(code, { at, set: new Map([[result, "unknown"]]) }, object);
  return (
    way === "round" ||
    way.some(({ at, set }) => [...set].every(([slot, known]) => known !== "unknown" || !live[at]!.has(slot)))
  );
}

/** The operations that control may come to next. */
function operationsFrom(code: Code, start: number): Operation[] {
  const seen = new Set<number>();
  const found: Operation[] = [];
  const look = (at: number): void => {
    if (seen.has(at)) return;
    seen.add(at);
    const instruction = code.instructions[at]!;
    if (isOperation(instruction)) found.push(instruction);
    else for (const next of successorsOf(instruction, at)) look(next);
  };
  look(start);
  return found;
}

const isNone = ({ mayInvoke, mayPush }: Use): boolean => !(mayInvoke || mayPush);

function isHidden(
  code: Code,
  at: number,
  pull: Operation,
  uses: readonly (readonly Use[])[],
  live: readonly ReadonlySet<number>[],
): boolean {
  if (pull.object.kind !== "literal") return false;
  const object = pull.object.value as number;
  const late = follow(code, { at: at + 1, set: new Map([[pull.result, "succeeded"]]) }, object);
  if (late === "round") return true;
  const failed = follow(code, { at: at + 1, set: new Map([[pull.result, "failed"]]) });
  if (failed === "round") return false;
  const isDead = (place: number, slot: number): boolean => !live[place]!.has(slot);
  const areSame = (one: Stand, other: Stand): boolean => {
    const [answer, otherAnswer] = [one, other].map((stand) => answerAt(code, stand));
    if (answer !== undefined && answer === otherAnswer) return true;
    if (one.at !== other.at || !isNone(uses[one.at]![object]!)) return false;
    return [...one.set.keys(), ...other.set.keys()].every((slot) => {
      const known = one.set.get(slot);
      return isDead(one.at, slot) || (known !== "unknown" && known === other.set.get(slot));
    });
  };
  return late.some((one) => failed.some((other) => areSame(one, other)));
}

/** What the call answers, if it ends there with something known. */
function answerAt(code: Code, { at, set }: Stand): Known | undefined {
  const instruction = code.instructions[at]!;
  if (instruction.kind !== "return") return undefined;
  const known = knownOf(instruction.value, set);
  return known === "unknown" || known === "succeeded" ? undefined : known;
}

/** Where control goes from `start`, as far as that is known; with an `object`, past its invocations and pushes. */
function follow(code: Code, start: Stand, object?: number): readonly Stand[] | "round" {
  const way: Stand[] = [];
  const seen = new Set<string>();
  for (let stand: Stand | undefined = start; stand !== undefined; stand = after(code, stand, object)) {
    const text = JSON.stringify([stand.at, ...[...stand.set].sort(([a], [b]) => a - b)]);
    if (seen.has(text)) return "round";
    if (seen.size === MAX_STEPS) break;
    seen.add(text);
    way.push(stand);
  }
  return way;
}

function after(code: Code, { at, set }: Stand, object: number | undefined): Stand | undefined {
  const instruction = code.instructions[at]!;
  const having = (slot: number, known: Known) => ({ at: at + 1, set: new Map([...set, [slot, known]]) });
  switch (instruction.kind) {
    case "jump":
      return { at: instruction.to, set };
    case "branch": {
      const holds = decided(instruction.condition, set);
      return holds === undefined ? undefined : { at: holds ? at + 1 : instruction.otherwise, set };
    }
    case "set": {
      const { slot, path, value } = instruction;
      // Which number a request has does not matter, only that no other has it.
      if (code.slots[slot] === "#requests") return { at: at + 1, set };
      return slot < code.owned || path.length > 0 ? undefined : having(slot, knownOf(value, set));
    }
    case "invoke":
    case "push": {
      if (object === undefined || !isOn(instruction, object) || isOwned(code, instruction)) return undefined;
      return having(instruction.result, instruction.kind === "push" ? "failed" : "unknown");
    }
    default:
      return undefined;
  }
}

const isOn = ({ object }: Operation, number: number): boolean =>
  object.kind === "literal" && object.value === number;

const isOwned = ({ owned }: Code, { result }: Operation): boolean => result >= 0 && result < owned;

function knownOf(value: Term, set: Slots): Known {
  if (value.kind === "slot") return set.get(value.slot) ?? "unknown";
  if (value.kind !== "literal") return "unknown";
  if (isAborted(value.value)) return "aborted";
  return isFail(value.value) ? "failed" : `literal ${JSON.stringify(value.value)}`;
}

/** Whether the condition holds, where it only asks if a known answer is FAIL. */
function decided(condition: Term, set: Slots): boolean | undefined {
  for (const [slot, known] of set) {
    const test = failTest(condition, slot);
    if (test !== undefined && known !== "unknown") return (test === "==") === (known === "failed");
  }
  return undefined;
}
