/**
 * Loops over symbolic arrays; every loop and array method comes here. Single items are taken one by one. A family has any
 * number of items, so the body runs once for an arbitrary one, and the loop is summarized:
 *
 * - Variables that iterations hand on become terms of the item; see `fold.ts`.
 * - An early exit is a *search* for the first item that takes it.
 * - A `push` *collects* a new family, and writes happen *in parallel*; see `effects.ts`.
 * - Where iterations would touch what others write, a variable *holds* that array or part of the state during the loop.
 * - If they write at different keys, the part has a *trace* instead; see `trace.ts`.
 */

import {
  and,
  atMost,
  equals,
  ite,
  lexicographicallyLess,
  maxTerm,
  not,
  or,
  simplifyGiven,
} from "../logic/formulas.ts";
import type { SymbolicLoop } from "../logic/loop.ts";
import { eliminateVariables, exists, type Substitution } from "../logic/quantifiers.ts";
import { dependsOnState } from "../logic/smt-lib.ts";
import { plus } from "../logic/sums.ts";
import { FALSE, freeVariablesIn, literal, ONE, type Term, TRUE, ZERO } from "../logic/term.ts";
import { spendOneWorkStep } from "../logic/work.ts";
import {
  type ExecutionHazard,
  noteLoopCounts,
  refuseToProve,
  runUnderCondition,
  symbolicExecution,
} from "../values/execution.ts";
import { LoopEffectJournal, type SymbolicStateTable } from "../values/journal.ts";
import type { SymbolicArray } from "../values/list.ts";
import {
  type ArraySegment,
  binderVariablesOf,
  existsSatisfyingValues,
  firstItemSubstitution,
  substituteInSegment,
  withFreshBinders,
} from "../values/segment.ts";
import { firstMatchingValue, substituteInValue, termsOfValue, UNREACHABLE_VALUE } from "../values/value.ts";
import {
  applyAllIterationEffects,
  findLoopCarriedState,
  type LoopExit,
  mergeIterationWrites,
} from "./effects.ts";
import { type LoopSummary, summarizeLoop } from "./fold.ts";
import { runWithSubsetNestingLimit } from "./nested-subsets.ts";
import {
  type EarlyExit,
  type LoopBody,
  NO_EXIT,
  runArbitraryIteration,
  type SymbolicIteration,
  substituteInIteration,
} from "./pass.ts";
import { LoopCarriedStateRecurrence } from "./trace.ts";

/** Runs `body` for the items of `list` in order, until it exits. */
export function iterateSymbolicArray(list: SymbolicArray, body: LoopBody): EarlyExit {
  const { length } = symbolicExecution.watchpoints;
  const { exit } = loopOver(list, body);
  // The prover also loops while it builds formulas, where variables have no value that a watchpoint could be asked for.
  if (
    symbolicExecution.watchpoints
      .slice(length)
      .every((one) => one.kind === "loop" && one.watchpoints.length === 0)
  )
    symbolicExecution.watchpoints.length = length;
  return exit;
}

/** {@link iterateSymbolicArray} for a loop that the model has written, which the check of the translation wants to see with several lengths. */
export function iterateModelLoop(list: SymbolicArray, body: LoopBody): EarlyExit {
  const { exit, counts } = runWithSubsetNestingLimit(list, () => loopOver(list, body));
  noteIterationBranches(list, () => plus(...counts.map((count) => count())));
  return exit;
}

/**
 * Notes the branches of a loop with no iteration, one and several. The first two are left out where only the bounds decide the count, as in
 * a loop over all nodes, since the check tries the least bounds and larger ones anyway.
 */
export function noteIterationBranches(list: SymbolicArray, count: () => Term): void {
  const { segments } = list;
  const isOfState = (): boolean => {
    const terms = segments.flatMap(({ when, guard }) => [when, guard]);
    return (
      freeVariablesIn(terms).some((one) => !segments.flatMap(binderVariablesOf).includes(one)) ||
      dependsOnState(terms)
    );
  };
  noteLoopCounts({
    none: () => (isOfState() ? equals(count(), ZERO) : FALSE),
    one: () => (isOfState() ? equals(count(), ONE) : FALSE),
    several: () => atMost(literal(2), count()),
  });
}

function loopOver(
  list: SymbolicArray,
  body: LoopBody,
): { readonly exit: EarlyExit; readonly counts: (() => Term)[] } {
  const exits = [] as EarlyExit[];
  const counts = [] as (() => Term)[];
  const { place } = symbolicExecution;
  const version = list.version;
  for (const segment of list.segments) {
    // A loop over constants makes no term, and a limit must stop it all the same.
    spendOneWorkStep();
    const isReached = and(...exits.map(({ when }) => not(when)), segment.when);
    const run = (): Summary =>
      segment.binders.length === 0
        ? { exit: body(segment.item) }
        : summarize(withFreshBinders(segment), body);
    const { exit, loop } = runUnderCondition(isReached, run, { exit: NO_EXIT });
    if (exit.when !== FALSE) exits.push({ when: and(segment.when, exit.when), value: exit.value });
    counts.push(() => ite(isReached, loop === undefined ? ONE : iterationsOf(loop), ZERO));
    symbolicExecution.place = place;
  }
  if (list.hasChangedSince(version))
    refuseToProve("this loop changes what it goes through: go through a copy, such as values()");
  return { exit: { when: or(...exits.map(({ when }) => when)), value: firstMatchingValue(exits) }, counts };
}

/** The number of iterations of a summarized loop. The solver only knows whether there are any. */
function iterationsOf(loop: SymbolicLoop): Term {
  const count = loop.unknown("iterations", "Int", ({ iterations }) => iterations.length);
  return ite(exists(loop.family.binders, loop.family.guard), maxTerm(count, ONE), ZERO);
}

interface Summary {
  readonly exit: EarlyExit;
  readonly loop?: SymbolicLoop;
}

const MAX_ATTEMPTS = 24;

/** What earlier attempts to summarize a loop have found. */
interface Findings {
  readonly attempts: number;
  /** The parts of the state that need a trace, and the variables on which the traces depend. */
  readonly tables: readonly SymbolicStateTable[];
  readonly parameters: readonly Term[];
}

function summarize(
  segment: ArraySegment,
  body: LoopBody,
  found: Findings = { attempts: 0, tables: [], parameters: [] },
): Summary {
  const { place } = symbolicExecution;
  const { attempts, tables, parameters } = found;
  const again = (more: Partial<Findings> = {}): Summary =>
    attempts < MAX_ATTEMPTS
      ? summarize(segment, body, { ...found, ...more, attempts: attempts + 1 })
      : refuseToProve("the iterations of this loop share too many parts of the state: split it");
  const traces = tables.map((table) => new LoopCarriedStateRecurrence(table, segment, parameters));
  const general = traces.reduce(
    (code, { table, terms }) =>
      () =>
        table.showing(terms, code),
    () => runArbitraryIteration(segment, body),
  )();
  symbolicExecution.place = place;
  if ("hold" in general) return general.hold(again);
  const folded = summarizeLoop(segment, general);
  const pass = general.carried.length === 0 ? general : substituteInIteration(general, folded.during);
  const shared = findLoopCarriedState(segment, pass, tables);
  if (shared !== undefined)
    return "hold" in shared ? shared.hold(again) : again({ tables: [...tables, shared] });
  const lacking = traces.flatMap((one) =>
    one.define(mergeIterationWrites(pass, one.table) ?? { at: FALSE, values: one.terms }),
  );
  if (lacking.length > 0) return again({ parameters: [...new Set([...parameters, ...lacking])] });
  const ending = search(segment, pass);
  // An overflow excuses the hazards after it, and any other may come first in an earlier iteration.
  const isOverflow = ({ overflows }: ExecutionHazard): number => Number(overflows !== undefined);
  for (const hazard of general.hazards.toSorted((a, b) => isOverflow(a) - isOverflow(b)))
    repeatHazard(hazard, segment, folded, ending);
  symbolicExecution.watchpoints.push({
    kind: "loop",
    when: symbolicExecution.path,
    loop: folded.loop,
    watchpoints: pass.watchpoints,
  });
  LoopEffectJournal.current?.reads.push(...pass.reads);
  applyAllIterationEffects(segment, pass, ending, tables);
  const atExit: Substitution = (term) => ending.at(folded.atExit(term));
  const final = (one: Term): Term => ite(ending.when, atExit(one), folded.atEnd(one));
  for (const { cell, shape, variables } of pass.carried) cell.assign(shape.inflate(variables.map(final)));
  runUnderCondition(ending.when, () => leave(pass, atExit), undefined);
  for (const write of pass.writes) write.finish?.();
  const value = runUnderCondition(
    ending.when,
    () => substituteInValue(pass.exit.value, atExit),
    UNREACHABLE_VALUE,
  );
  return { exit: { when: ending.when, value }, loop: folded.loop };
}

/** Notes the hazard of one iteration for all of them. */
function repeatHazard(
  hazard: ExecutionHazard,
  segment: ArraySegment,
  { loop, during }: LoopSummary,
  ending: LoopExit,
): void {
  const binders = binderVariablesOf(segment);
  // An iteration after the exit is left out, since the values that carried variables would have there are of no use to the solver.
  const isLate = (): Term =>
    and(ending.when, lexicographicallyLess(segment.order.map(ending.at), segment.order));
  const isCarried = during(hazard.when) !== hazard.when;
  const when = existsSatisfyingValues(binders, and(during(hazard.when), isCarried ? not(isLate()) : TRUE));
  // An item after the exit does no harm.
  const surely = and(existsSatisfyingValues(binders, during(hazard.surely)), not(ending.when));
  const happens = when === surely ? when : and(symbolicExecution.path, loop.ever(hazard.happens));
  if (when !== FALSE) symbolicExecution.hazards.push({ ...hazard, happens, when, surely });
}

/** Whether some item exits, and the first that does. */
function search(segment: ArraySegment, pass: SymbolicIteration): LoopExit {
  const binders = binderVariablesOf(segment);
  const { left, condition, replace } = eliminateVariables(binders, and(segment.guard, pass.exit.when));
  const isItemUsed =
    pass.carried.length + pass.cells.size + pass.writes.length + pass.pushes.size > 0 ||
    termsOfValue(pass.exit.value).some((term) => replace(term).mentions(left));
  if (!isItemUsed || condition === FALSE)
    return { when: existsSatisfyingValues(left, condition), at: replace };
  const order = segment.order.map(replace).filter((term) => term.mentions(left));
  const first = firstItemSubstitution({
    ...segment,
    binders: left.map((variable) => ({ variable })),
    guard: condition,
    order,
  });
  return { when: first(condition), at: (term) => first(replace(term)) };
}

/** Applies the assignments, writes and pushes of the iteration that exits the loop. */
function leave({ exit, cells, writes, pushes }: SymbolicIteration, at: Substitution): void {
  const onExit = (when: Term): Term => at(simplifyGiven(when, exit.when));
  for (const [cell, { value }] of cells) cell.assign(substituteInValue(value, at));
  for (const write of writes) {
    const redo = (): void =>
      write.redo(
        at(write.at),
        write.values.map((value) => substituteInValue(value, at)),
      );
    runUnderCondition(onExit(write.when), redo, undefined);
  }
  for (const [end, segments] of pushes) {
    const kept = segments.filter(({ when }) => onExit(when) !== FALSE);
    if (kept.length > 0)
      end.append(kept.map((one) => ({ ...substituteInSegment(one, at), when: onExit(one.when) })));
  }
}
