/** One pass through the body of a loop, for an arbitrary item. The pass is undone, and what it did is returned. */

import { and, ite, not, or, simplifyGiven } from "../logic/formulas.ts";
import type { Substitution } from "../logic/quantifiers.ts";
import { FALSE, freshVariable, type Term } from "../logic/term.ts";
import type { ArrayAppendTarget } from "../values/changing-items.ts";
import {
  captureHazardsAndWatchpoints,
  type ExecutionHazard,
  refuseToProve,
  runUnderCondition,
  symbolicExecution,
  type TranslationWatchpoint,
} from "../values/execution.ts";
import {
  type JournalWrite,
  LoopEffectJournal,
  type MutableCell,
  type MutableObjectAccess,
  type PromotableLocation,
  Shared,
} from "../values/journal.ts";
import { type ArraySegment, substituteInSegment } from "../values/segment.ts";
import { commonShapeOf, type TermTupleShape } from "../values/shapes.ts";
import { substituteInValue, UNREACHABLE_VALUE, type Value } from "../values/value.ts";

/** The condition under which a loop ends early, and the value with which it does. */
export interface EarlyExit {
  readonly when: Term;
  readonly value: Value;
}

export const NO_EXIT: EarlyExit = { when: FALSE, value: UNREACHABLE_VALUE };

export type LoopBody = (item: Value) => EarlyExit;

/** A variable that one iteration can leave changed for the next. */
export interface LoopCarriedVariable {
  readonly cell: MutableCell;
  readonly shape: TermTupleShape;
  /** Stand for its value before the pass. */
  readonly variables: readonly Term[];
}

/** Its conditions hold given the path at the loop and the guard of the item; those of hazards and watchpoints stand alone. */
export interface SymbolicIteration {
  readonly exit: EarlyExit;
  readonly carried: readonly LoopCarriedVariable[];
  /** For each of those, its terms after the pass. */
  readonly after: readonly (readonly Term[])[];
  /** The variables that were assigned, with their values after the pass. */
  readonly cells: ReadonlyMap<MutableCell, { readonly when: Term; readonly value: Value }>;
  readonly reads: readonly MutableObjectAccess[];
  readonly writes: readonly JournalWrite[];
  readonly pushes: ReadonlyMap<ArrayAppendTarget, readonly ArraySegment[]>;
  readonly hazards: readonly ExecutionHazard[];
  readonly watchpoints: readonly TranslationWatchpoint[];
}

const MAX_PASSES = 8;

/** Repeats the pass until it has a variable for everything that iterations hand on.  @returns the pass, or what must be held for it */
export function runArbitraryIteration(
  segment: ArraySegment,
  body: LoopBody,
): SymbolicIteration | PromotableLocation {
  const samples = new Map<MutableCell, Value[]>();
  let carried: LoopCarriedVariable[] = [];
  for (let i = 0; i < MAX_PASSES; i++) {
    const pass = onePass(segment, body, carried);
    if ("hold" in pass) return pass;
    for (const [cell, { when, value }] of pass.cells)
      if (and(when, not(pass.exit.when)) !== FALSE)
        samples.set(cell, [...(samples.get(cell) ?? [cell.value]), value]);
    const wider = [...samples].map(([cell, values]) => {
      // The variable gets copies of these values, so none of them may change later.
      for (const value of values) substituteInValue(value, (term) => term);
      const shape = commonShapeOf(values);
      return { cell, shape, variables: shape.sorts.map(freshVariable) };
    });
    if (wider.every(({ shape }, j) => shape.key === carried[j]?.shape.key)) return pass;
    carried = wider;
  }
  return refuseToProve(
    "a variable of this loop takes ever new forms: collect its items with push, map or filter",
  );
}

function onePass(
  { guard, item }: ArraySegment,
  body: LoopBody,
  carried: readonly LoopCarriedVariable[],
): SymbolicIteration | PromotableLocation {
  const start = and(symbolicExecution.path, guard);
  const before = carried.map(({ cell }) => cell.value);
  for (const { cell, shape, variables } of carried) cell.value = shape.inflate(variables);
  const journal = new LoopEffectJournal(start);
  const run = (): EarlyExit => runUnderCondition(guard, () => body(item), NO_EXIT);
  const inLoop = <T extends { readonly when: Term }>(one: T): T => ({
    ...one,
    when: simplifyGiven(one.when, start),
  });
  const termsAfter = ({ cell, shape, variables }: LoopCarriedVariable): readonly Term[] =>
    (journal.cells.get(cell)?.assignments ?? [])
      .map(inLoop)
      .reduce(
        (old, { when, value }) => shape.flatten(value).map((term, i) => ite(when, term, old[i]!)),
        variables,
      );
  const whenOf = (assignments: readonly EarlyExit[]): Term => or(...assignments.map(({ when }) => when));
  try {
    const { result: exit, hazards, watchpoints } = captureHazardsAndWatchpoints(() => journal.record(run));
    return {
      exit: inLoop(exit),
      carried,
      after: carried.map(termsAfter),
      cells: new Map(
        [...journal.cells].map(([cell, { assignments }]) => [
          cell,
          inLoop({ when: whenOf(assignments), value: cell.value }),
        ]),
      ),
      reads: journal.reads,
      writes: journal.writes.map(inLoop),
      pushes: new Map(
        [...journal.pushes].map(([end, segments]) => [
          end as ArrayAppendTarget,
          (segments as ArraySegment[]).map(inLoop),
        ]),
      ),
      hazards,
      watchpoints,
    };
  } catch (error) {
    if (error instanceof Shared && error.journal === journal) return error.thing;
    throw error;
  } finally {
    for (const [cell, { old }] of journal.cells) cell.value = old;
    for (const [i, { cell }] of carried.entries()) cell.value = before[i];
    for (const write of journal.writes.toReversed()) write.undo();
  }
}

/** The pass with other terms in the condition of its exit, and in its reads, writes and pushes. */
export function substituteInIteration(pass: SymbolicIteration, replace: Substitution): SymbolicIteration {
  const { exit, reads, writes, pushes } = pass;
  return {
    ...pass,
    exit: { ...exit, when: replace(exit.when) },
    reads: reads.map((read) => ({ ...read, at: replace(read.at) })),
    writes: writes.map((write) => ({
      ...write,
      when: replace(write.when),
      at: replace(write.at),
      values: write.values.map((value) => substituteInValue(value, replace)),
    })),
    pushes: new Map(
      [...pushes].map(([end, segments]) => [end, segments.map((one) => substituteInSegment(one, replace))]),
    ),
  };
}
