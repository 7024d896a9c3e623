/**
 * The context of a symbolic execution. It follows all branches of the code at once and merges their values. The *path* says
 * in which states the current line runs, and a value need only be right where the path holds.
 */

import { and, given, ite, not, or } from "../logic/formulas.ts";
import type { Loop } from "../logic/loop.ts";
import { INEXACT, InexactNumber } from "../logic/sums.ts";
import { FALSE, type Term, type TermValues, TRUE, ZERO } from "../logic/term.ts";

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
}

export const NOWHERE: CodeLocation = {
  key: "",
  range: () => "",
  isOfModel: () => false,
  locate: () => undefined,
};

/** A message that begins with its place. */
export const placed = (place: CodeLocation, message: string): string =>
  [place.locate(), message].filter(Boolean).join(": ");

/** Code outside the subset that can be proved. The message begins with its place. */
export class Unprovable extends Error {
  override readonly name = "Unprovable";
  readonly hasPlace: boolean;

  constructor(place: CodeLocation, message: string) {
    super(placed(place, message));
    this.hasPlace = this.message !== message;
  }
}

/**
 * Something that must never happen: the code `throws`, a list has no `room`, or the code passes a `limit` of this translation.
 * Values mean nothing after a hazard, so a proof must exclude each of them.
 */
export interface Hazard {
  readonly kind: "throws" | "room" | "limit";
  /** Exactly where it happens. After a loop, the solver knows nothing of this term. */
  readonly happens: Term;
  /** Holds there, and after a loop perhaps in more states. So a proof may show its negation, but not assume it. */
  readonly when: Term;
  /** Holds only where it happens. */
  readonly surely: Term;
  readonly message: string;
  readonly place: CodeLocation;
  /** Whether the real code may never return after it. */
  readonly mayBeEndless?: boolean;
  /** Of a limit: whether the real values alone decide it, so that every translation of the code has it. */
  readonly isOfValues?: boolean;
  /** The part of the state, if it gets a value of the right kind outside its type. The user may assume that it never does. */
  readonly overflows?: string | undefined;
}

/** The same hazard, with `change` of each of its conditions. */
export const changed = (one: Hazard, change: (condition: Term) => Term): Hazard => ({
  ...one,
  happens: change(one.happens),
  when: change(one.when),
  surely: change(one.surely),
});

/** That no hazard happens, as a goal. */
export const isDefined = (hazards: readonly Hazard[]): Term => not(or(...hazards.map(({ when }) => when)));

/** What follows if no hazard happens, as a hypothesis. */
export const seemsDefined = (hazards: readonly Hazard[]): Term =>
  not(or(...hazards.map(({ surely }) => surely)));

/** Tells the check of the translation which way the code goes in a state, and with what. No obligation depends on it. */
export type Probe = Branch | Operands | Unwatched | InLoop | Extent;

/** One side of a condition, a threshold or a truth value that is used as data, one number of iterations, or an error. */
export interface Branch {
  readonly kind: "branch";
  readonly place: CodeLocation;
  /** What happens there, to end a sentence: "the condition is false". */
  readonly outcome: string;
  readonly of: "condition" | "threshold" | "value" | "loop" | "error";
  when(): Term;
}

/** Both sides of an operator, the arguments of a call, the items of an array, or what a branch tests. */
export interface Operands {
  readonly kind: "operands";
  readonly place: CodeLocation;
  readonly when: Term;
  /** Whether they are the contents that `equal` compares. */
  readonly isWhole: boolean;
  /** As plain data. */
  valuesIn(world: TermValues): unknown[];
}

/** Operations that the formulas follow without telling their operands. */
export interface Unwatched {
  readonly kind: "unwatched";
  readonly places: readonly CodeLocation[];
}

/** The probes of a loop's body, which have the variables of the loop. */
export interface InLoop {
  readonly kind: "loop";
  readonly when: Term;
  readonly loop: Loop;
  readonly probes: readonly Probe[];
}

/** A number that says how long the real code takes for a type or an array, and the most that is quick. */
export interface Extent {
  readonly kind: "extent";
  readonly amount: Term;
  readonly most: number;
  /** If it is no matter of time, but the formulas are wrong beyond `most`: the error for a state that gets there. */
  readonly refusal?: () => Unprovable;
}

let clock = 0;

/** When and where something mutable was made. */
export interface Birth {
  readonly time: number;
  readonly path: Term;
}

/** A sign of a mistake that a search would report, and that the formulas do not exclude; see `check/mistakes.ts`. */
export type Doubt =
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
export interface Absence {
  /** `undefined` if it is computed, and so may be there. */
  readonly name: string | undefined;
  /** Whether the object surely comes from the state. */
  readonly isStored: boolean;
  readonly fields: readonly string[];
  readonly place: CodeLocation;
}

/** What an execution leaves besides its result. */
export interface Remains {
  readonly hazards: readonly Hazard[];
  readonly probes: readonly Probe[];
  /** The numbers that the code has mentioned, and its arrays of several. */
  readonly constants: ReadonlySet<number | readonly number[]>;
  /** The first few functions that it has entered. */
  readonly entered: readonly CodeLocation[];
  /** Where it depends on the order of an object's fields. */
  readonly listings: readonly CodeLocation[];
  readonly doubts: ReadonlySet<Doubt>;
  readonly absences: readonly Absence[];
}

const noRemains = () => ({
  hazards: [] as Hazard[],
  probes: [] as Probe[],
  constants: new Set<number | readonly number[]>(),
  entered: [] as CodeLocation[],
  listings: [] as CodeLocation[],
  doubts: new Set<Doubt>(),
  absences: [] as Absence[],
  /** The terms in which thresholds have been sought. */
  scanned: new Set<Term>(),
});

export const execution = {
  path: TRUE,
  place: NOWHERE,
  /** What was made before this time lies outside the state, and cannot change. */
  start: 0,
  /** Whether all bounds are fixed and small, so that formulas need no quantifiers. */
  isFinite: false,
  ...noRemains(),
};

export const birth = (): Birth => ({ time: ++clock, path: execution.path });

/** Runs a body, a property or another entry into the code of a model. */
export function execute<T>(isSmall: boolean, code: () => T): { readonly result: T } & Remains {
  const before = { ...execution };
  Object.assign(execution, { path: TRUE, start: ++clock, isFinite: isSmall }, noRemains());
  try {
    const result = code();
    const { hazards, probes, constants, entered, listings, doubts, absences } = execution;
    return { result, hazards, probes, constants, entered, listings, doubts, absences };
  } catch (error) {
    if (error instanceof InexactNumber) refuse(INEXACT);
    if (error instanceof RangeError && error.message.includes("call stack"))
      refuse("a proof cannot follow an object that contains itself, or code that nests this deeply");
    throw error;
  } finally {
    Object.assign(execution, before);
  }
}

/** Runs code that belongs to no obligation, such as the getter of a budget.  @throws Unprovable if it may fail */
export function executeSafely<T>(isSmall: boolean, code: () => T): T {
  const { result, hazards } = execute(isSmall, code);
  if (hazards.length > 0) throw new Unprovable(hazards[0]!.place, hazards[0]!.message);
  return result;
}

/** From here on, all that the code has made so far counts as outside the state. */
export function seal(): void {
  execution.start = ++clock;
}

/** Runs `code`, which may change nothing that was made before it. */
export function sealed<T>(code: () => T): T {
  const { start } = execution;
  seal();
  try {
    return code();
  } finally {
    execution.start = start;
  }
}

/** Runs `code`, and returns its hazards and probes instead of noting them. */
export function apart<T>(code: () => T): { readonly result: T } & Pick<Remains, "hazards" | "probes"> {
  const outer = { hazards: execution.hazards, probes: execution.probes, scanned: execution.scanned };
  Object.assign(execution, { hazards: [], probes: [], scanned: new Set(outer.scanned) });
  try {
    return { result: code(), hazards: execution.hazards, probes: execution.probes };
  } finally {
    Object.assign(execution, outer);
  }
}

export function refuse(message: string): never {
  throw new Unprovable(execution.place, message);
}

export function hazard(
  kind: Hazard["kind"],
  condition: Term,
  message: string,
  more: Pick<Hazard, "mayBeEndless" | "isOfValues" | "overflows"> = {},
): void {
  const when = and(execution.path, condition);
  if (when === FALSE) return;
  // Outside an execution, no obligation would exclude it.
  if (execution.start === 0) refuse(message);
  const { place } = execution;
  execution.hazards.push({ kind, happens: when, when, surely: when, message, place, ...more });
  if (kind === "throws") probe(message, () => condition, place, "error");
}

export function probe(
  outcome: string,
  condition: () => Term,
  place = execution.place,
  of: Branch["of"] = "condition",
): void {
  const { path } = execution;
  execution.probes.push({ kind: "branch", place, outcome, of, when: () => and(path, condition()) });
}

/** Notes under which conditions a loop has no iteration, one, and several. */
export function probeLoop(conditions: { readonly [count in "none" | "one" | "several"]: () => Term }): void {
  const { place } = execution;
  probe("the loop does not run", conditions.none, place, "loop");
  probe("the loop runs once", conditions.one, place, "loop");
  probe("the loop runs several times", conditions.several, place, "loop");
}

/** The check of the translation leaves out sizes and states with longer arrays. */
const MAX_ITEMS_TRIED = 30_000;

export function noteExtent(amount: Term, most = MAX_ITEMS_TRIED): void {
  // The search has got past what every size does.
  if (amount.literal !== undefined && execution.path === TRUE) return;
  execution.probes.push({ kind: "extent", amount, most });
}

/** Has the check of the translation refuse the model if it meets a state in which `amount` is above `most`. */
export function noteLimit(amount: Term, most: number, message: string): void {
  const { path, place } = execution;
  const refusal = () => new Unprovable(place, message);
  execution.probes.push({ kind: "extent", amount: ite(path, amount, ZERO), most, refusal });
}

/** Notes both sides of a condition.  @returns the condition */
export function forked(condition: Term, what = "the condition", place = execution.place): Term {
  probe(`${what} is true`, () => condition, place);
  probe(`${what} is false`, () => not(condition), place);
  return condition;
}

/** Notes both sides of a truth value on which the code does not branch, as in `Number(a === b)`. Either may be as rare as a branch. */
export function noteTruthValue(value: Term, place: CodeLocation): void {
  probe("the value is true", () => value, place, "value");
  probe("the value is false", () => not(value), place, "value");
}

/** Runs `code` where `condition` holds too.  @returns `otherwise` if that is nowhere */
export function where<T>(condition: Term, code: () => T, otherwise: T): T {
  const path = and(execution.path, condition);
  return path === FALSE ? otherwise : along(path, code);
}

/** Runs `code` on another path. */
export function along<T>(path: Term, code: () => T): T {
  const outer = execution.path;
  execution.path = path;
  try {
    return code();
  } finally {
    execution.path = outer;
  }
}

export const CHANGES_OUTSIDE =
  "this changes a variable or an object outside the state: keep what changes in the state";

/** The condition under which the current line runs, given that something was made.  @throws Unprovable if that cannot change */
export function pathSince({ time, path }: Birth): Term {
  if (time < execution.start) refuse(CHANGES_OUTSIDE);
  return given(execution.path, path);
}
