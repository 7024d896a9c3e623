/**
 * The context of a symbolic execution. It follows all branches of the code at once and merges their values. The *path* says
 * in which states the current line runs, and a value need only be right where the path holds.
 */

import { and, ite, not, or, simplifyGiven } from "../logic/formulas.ts";
import type { SymbolicLoop } from "../logic/loop.ts";
import { InexactNumber, UNSAFE_INTEGER_MESSAGE } from "../logic/sums.ts";
import { FALSE, type FunctionSymbol, type Term, type TermEvaluator, TRUE, ZERO } from "../logic/term.ts";

/** A piece of code. */
export interface CodeLocation {
  /** The same in every translation of that code. */
  readonly key: string;
  /** Its range in its script, which is the same whichever function around it was read. */
  range(): string;
  /** Whether it is the model's, and not the engine's. */
  isOfModel(): boolean;
  /** Finds its `file:line:column`. That is slow, so it waits until a message needs it. Code of the engine has none. */
  locate(): string | undefined;
  /** The code as it runs, so without types. */
  text?(): string;
}

export const NO_CODE_LOCATION: CodeLocation = {
  key: "",
  range: () => "",
  isOfModel: () => false,
  locate: () => undefined,
};

/** A message that begins with its place. */
export const messageWithLocation = (place: CodeLocation, message: string): string =>
  [place.locate(), message].filter(Boolean).join(": ");

/** Code outside the subset that can be proved. The message begins with its place. */
export class Unprovable extends Error {
  override readonly name = "Unprovable";
  readonly hasPlace: boolean;

  constructor(place: CodeLocation, message: string) {
    super(messageWithLocation(place, message));
    this.hasPlace = this.message !== message;
  }
}

/**
 * Something that must never happen: the code `throws`, a list has no `room`, or the code passes a `limit` of this translation.
 * Values mean nothing after a hazard, so a proof must exclude each of them.
 */
export interface ExecutionHazard {
  readonly kind: "throws" | "room" | "limit";
  /** The exact condition under which it happens. After a loop, the solver knows nothing of this term. */
  readonly happens: Term;
  /** Holds wherever it happens, and after a loop perhaps in more states. So a proof may show its negation, but not assume it. */
  readonly when: Term;
  /** Holds only where it happens. */
  readonly surely: Term;
  readonly message: string;
  readonly place: CodeLocation;
  /** Whether the real code may never return after it. */
  readonly mayBeEndless?: boolean;
  /** Set for a limit that the real values alone decide, so that every translation of the code has it. */
  readonly isOfValues?: boolean;
  /** The part of the state, if it gets a value of the right kind outside its type. The user may assume that it never does. */
  readonly overflows?: string | undefined;
}

/** The same hazard, with `change` of each of its conditions. */
export const mapHazard = (one: ExecutionHazard, change: (condition: Term) => Term): ExecutionHazard => ({
  ...one,
  happens: change(one.happens),
  when: change(one.when),
  surely: change(one.surely),
});

/** That no hazard happens, as a goal. */
export const noHazardGoal = (hazards: readonly ExecutionHazard[]): Term =>
  not(or(...hazards.map(({ when }) => when)));

/** What follows if no hazard happens, as a hypothesis. */
export const noHazardHypothesis = (hazards: readonly ExecutionHazard[]): Term =>
  not(or(...hazards.map(({ surely }) => surely)));

/**
 * A note that tells the check of the translation which way the code goes in a state, and with which values. No obligation depends on a
 * watchpoint.
 */
export type TranslationWatchpoint =
  BranchWatchpoint | OperandsWatchpoint | UnwatchedOperations | LoopWatchpoints | WorkSizeWatchpoint;

/** One side of a condition, a threshold or a truth value that is used as data, one number of iterations, or an error. */
export interface BranchWatchpoint {
  readonly kind: "branch";
  readonly place: CodeLocation;
  /** What happens there, to end a sentence: "the condition is false". */
  readonly outcome: string;
  readonly of: "condition" | "threshold" | "value" | "loop" | "error";
  when(): Term;
}

/** Both sides of an operator, the arguments of a call, the items of an array, or what a branch tests. */
export interface OperandsWatchpoint {
  readonly kind: "operands";
  readonly place: CodeLocation;
  readonly when: Term;
  /** Whether they are the contents that `equal` compares. */
  readonly isWhole: boolean;
  /** The operands in one concrete state, as plain data. */
  valuesIn(world: TermEvaluator): unknown[];
}

/** Operations that the formulas follow without telling their operands. */
export interface UnwatchedOperations {
  readonly kind: "unwatched";
  readonly places: readonly CodeLocation[];
}

/** The watchpoints of a loop's body, which have the variables of the loop. */
export interface LoopWatchpoints {
  readonly kind: "loop";
  readonly when: Term;
  readonly loop: SymbolicLoop;
  readonly watchpoints: readonly TranslationWatchpoint[];
}

/** A number that measures how long the real code takes for a type or an array. The check leaves out states in which it exceeds `most`. */
export interface WorkSizeWatchpoint {
  readonly kind: "extent";
  readonly amount: Term;
  readonly most: number;
  /** Set if the formulas are wrong beyond `most`, and the code is not just slow: the error for a state that gets there. */
  readonly refusal?: () => Unprovable;
}

let clock = 0;

/** When and where something mutable was made. */
export interface AllocationPoint {
  readonly time: number;
  readonly path: Term;
}

/** A sign of a mistake that a search would report, and that the formulas do not exclude; see `check/mistakes.ts`. */
export type SuspectedModelMistakeKind =
  | "identity"
  | "same row"
  | "replacement"
  | "chosen function"
  | "chosen object"
  | "lost change"
  | "next state"
  | "declaration"
  | "unset"
  | "print";

/** A read of a field that an object lacks. */
export interface AbsentFieldRead {
  /** `undefined` if it is computed, and so may be there. */
  readonly name: string | undefined;
  /** Whether the object surely comes from the state. */
  readonly isStored: boolean;
  readonly fields: readonly string[];
  readonly place: CodeLocation;
}

/** An expression of which the solver knows only part. It serves the advice for an open obligation. */
export interface SolverDifficulty {
  readonly kind: "product" | "remainder" | "loop" | "sort" | "count";
  /** What stands for it in the formulas, if one symbol does. */
  readonly symbol: FunctionSymbol | undefined;
  readonly place: CodeLocation;
}

/** What an execution leaves besides its result. */
export interface HazardsAndWatchpoints {
  readonly hazards: readonly ExecutionHazard[];
  readonly watchpoints: readonly TranslationWatchpoint[];
  /** The numbers that the code has mentioned, and its arrays of several. */
  readonly constants: ReadonlySet<number | readonly number[]>;
  /** The first few functions that it has entered. */
  readonly entered: readonly CodeLocation[];
  /** The places where the code depends on the order of an object's fields. */
  readonly listings: readonly CodeLocation[];
  readonly doubts: ReadonlySet<SuspectedModelMistakeKind>;
  readonly absences: readonly AbsentFieldRead[];
  readonly difficulties: readonly SolverDifficulty[];
}

const noNotes = () => ({
  hazards: [] as ExecutionHazard[],
  watchpoints: [] as TranslationWatchpoint[],
  constants: new Set<number | readonly number[]>(),
  entered: [] as CodeLocation[],
  listings: [] as CodeLocation[],
  doubts: new Set<SuspectedModelMistakeKind>(),
  absences: [] as AbsentFieldRead[],
  difficulties: [] as SolverDifficulty[],
  /** The terms in which thresholds have been sought. */
  scanned: new Set<Term>(),
});

export const symbolicExecution = {
  path: TRUE,
  place: NO_CODE_LOCATION,
  /** What was made before this time lies outside the state, and cannot change. */
  start: 0,
  /** Whether all bounds are fixed and small, so that formulas need no quantifiers. */
  isFinite: false,
  ...noNotes(),
};

export const currentAllocationPoint = (): AllocationPoint => ({
  time: ++clock,
  path: symbolicExecution.path,
});

/** Runs a body, a property or another entry into the code of a model. */
export function executeSymbolically<T>(
  isSmall: boolean,
  code: () => T,
): { readonly result: T } & HazardsAndWatchpoints {
  const before = { ...symbolicExecution };
  Object.assign(symbolicExecution, { path: TRUE, start: ++clock, isFinite: isSmall }, noNotes());
  try {
    const result = code();
    const { hazards, watchpoints, constants, entered, listings, doubts, absences, difficulties } =
      symbolicExecution;
    return { result, hazards, watchpoints, constants, entered, listings, doubts, absences, difficulties };
  } catch (error) {
    if (error instanceof InexactNumber) refuseToProve(UNSAFE_INTEGER_MESSAGE);
    if (error instanceof RangeError && error.message.includes("call stack"))
      refuseToProve("a proof cannot follow an object that contains itself, or code that nests this deeply");
    throw error;
  } finally {
    Object.assign(symbolicExecution, before);
  }
}

/** Runs code that belongs to no obligation, such as the getter of a budget.  @throws Unprovable if it may fail */
export function executeHazardFree<T>(isSmall: boolean, code: () => T): T {
  const { result, hazards } = executeSymbolically(isSmall, code);
  if (hazards.length > 0) throw new Unprovable(hazards[0]!.place, hazards[0]!.message);
  return result;
}

/** From here on, all that the code has made so far counts as outside the state. */
export function freezeEarlierAllocations(): void {
  symbolicExecution.start = ++clock;
}

/** Runs `code`, which may change nothing that was made before it. */
export function runWithEarlierObjectsFrozen<T>(code: () => T): T {
  const { start } = symbolicExecution;
  freezeEarlierAllocations();
  try {
    return code();
  } finally {
    symbolicExecution.start = start;
  }
}

/** Runs `code`, and returns its hazards and watchpoints instead of noting them. */
export function captureHazardsAndWatchpoints<T>(
  code: () => T,
): { readonly result: T } & Pick<HazardsAndWatchpoints, "hazards" | "watchpoints"> {
  const outer = {
    hazards: symbolicExecution.hazards,
    watchpoints: symbolicExecution.watchpoints,
    scanned: symbolicExecution.scanned,
  };
  Object.assign(symbolicExecution, { hazards: [], watchpoints: [], scanned: new Set(outer.scanned) });
  try {
    return { result: code(), hazards: symbolicExecution.hazards, watchpoints: symbolicExecution.watchpoints };
  } finally {
    Object.assign(symbolicExecution, outer);
  }
}

export function refuseToProve(message: string): never {
  throw new Unprovable(symbolicExecution.place, message);
}

export function noteHazard(
  kind: ExecutionHazard["kind"],
  condition: Term,
  message: string,
  more: Pick<ExecutionHazard, "mayBeEndless" | "isOfValues" | "overflows"> = {},
): void {
  const when = and(symbolicExecution.path, condition);
  if (when === FALSE) return;
  // Outside an execution, no obligation would exclude it.
  if (symbolicExecution.start === 0) refuseToProve(message);
  const { place } = symbolicExecution;
  symbolicExecution.hazards.push({ kind, happens: when, when, surely: when, message, place, ...more });
  if (kind === "throws") noteBranchWatchpoint(message, () => condition, place, "error");
}

/** Notes a branch that the check of the translation should cover. The code takes it where the path and `condition` hold. */
export function noteBranchWatchpoint(
  outcome: string,
  condition: () => Term,
  place = symbolicExecution.place,
  of: BranchWatchpoint["of"] = "condition",
): void {
  const { path } = symbolicExecution;
  symbolicExecution.watchpoints.push({
    kind: "branch",
    place,
    outcome,
    of,
    when: () => and(path, condition()),
  });
}

/** Notes under which conditions a loop has no iteration, one, and several. */
export function noteLoopCounts(
  conditions: { readonly [count in "none" | "one" | "several"]: () => Term },
): void {
  const { place } = symbolicExecution;
  noteBranchWatchpoint("the loop does not run", conditions.none, place, "loop");
  noteBranchWatchpoint("the loop runs once", conditions.one, place, "loop");
  noteBranchWatchpoint("the loop runs several times", conditions.several, place, "loop");
}

/** The check of the translation leaves out sizes and states with longer arrays. */
const MAX_ITEMS_TRIED = 30_000;

export function noteWorkSizeWatchpoint(amount: Term, most = MAX_ITEMS_TRIED): void {
  // A constant amount on every path is the same at all sizes, and the search has already coped with it.
  if (amount.literal !== undefined && symbolicExecution.path === TRUE) return;
  symbolicExecution.watchpoints.push({ kind: "extent", amount, most });
}

/** Has the check of the translation refuse the model if it meets a state in which `amount` is above `most`. */
export function noteTranslationLimit(amount: Term, most: number, message: string): void {
  const { path, place } = symbolicExecution;
  const refusal = () => new Unprovable(place, message);
  symbolicExecution.watchpoints.push({ kind: "extent", amount: ite(path, amount, ZERO), most, refusal });
}

/** @param term stands for the current expression */
export function noteSolverDifficulty(kind: SolverDifficulty["kind"], term?: Term): void {
  const { start, isFinite: isSmall, place, difficulties } = symbolicExecution;
  if (start > 0 && !isSmall && place.isOfModel())
    difficulties.push({ kind, symbol: term?.details.symbol, place });
}

/** Notes both sides of a condition.  @returns the condition */
export function noteConditionBranches(
  condition: Term,
  what = "the condition",
  place = symbolicExecution.place,
): Term {
  noteBranchWatchpoint(`${what} is true`, () => condition, place);
  noteBranchWatchpoint(`${what} is false`, () => not(condition), place);
  return condition;
}

/** Notes both sides of a truth value on which the code does not branch, as in `Number(a === b)`. Either may be as rare as a branch. */
export function noteBooleanValueBranches(value: Term, place: CodeLocation): void {
  noteBranchWatchpoint("the value is true", () => value, place, "value");
  noteBranchWatchpoint("the value is false", () => not(value), place, "value");
}

/** Runs `code` where `condition` holds too.  @returns `otherwise` if that is nowhere */
export function runUnderCondition<T>(condition: Term, code: () => T, otherwise: T): T {
  const path = and(symbolicExecution.path, condition);
  return path === FALSE ? otherwise : runWithPathCondition(path, code);
}

/** Runs `code` on another path. */
export function runWithPathCondition<T>(path: Term, code: () => T): T {
  const outer = symbolicExecution.path;
  symbolicExecution.path = path;
  try {
    return code();
  } finally {
    symbolicExecution.path = outer;
  }
}

export const NON_STATE_MUTATION_MESSAGE =
  "this changes a variable or an object outside the state: keep what changes in the state";

/**
 * The condition under which the current line runs, given the path on which some object was made.
 * @throws Unprovable if the object lies outside the state, and so must not change
 */
export function pathConditionSince({ time, path }: AllocationPoint): Term {
  if (time < symbolicExecution.start) refuseToProve(NON_STATE_MUTATION_MESSAGE);
  return simplifyGiven(symbolicExecution.path, path);
}
