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

import { and, atMost, equals, given, greatest, ite, not, or, precedes } from "../logic/formulas.ts";
import type { Loop } from "../logic/loop.ts";
import { exists, type Substitution, solve } from "../logic/quantifiers.ts";
import { dependsOnState } from "../logic/smt-lib.ts";
import { plus } from "../logic/sums.ts";
import { FALSE, freeIn, literal, ONE, type Term, TRUE, ZERO } from "../logic/term.ts";
import { tick } from "../logic/work.ts";
import { execution, type Hazard, noteLoopCounts, refuse, where } from "../values/execution.ts";
import { Journal, type StateTable } from "../values/journal.ts";
import type { List } from "../values/list.ts";
import {
  existsFor,
  firstIn,
  renamed,
  type Segment,
  substituteInSegment,
  variablesOf,
} from "../values/segment.ts";
import { firstOf, NEVER, substituteInValue, termsOf } from "../values/value.ts";
import { findSharedState, joinedWrite, type LoopExit, repeatEffects } from "./effects.ts";
import { type Fold, fold } from "./fold.ts";
import { withSubsetsOf } from "./nested-subsets.ts";
import { type Body, type Exit, generalPass, NO_EXIT, type Pass, replacedPass } from "./pass.ts";
import { Trace } from "./trace.ts";

/** Runs `body` for the items of `list` in order, until it exits. */
export function iterate(list: List, body: Body): Exit {
  const { length } = execution.watchpoints;
  const { exit } = loopOver(list, body);
  // The prover also loops while it builds formulas, where variables have no value that a watchpoint could be asked for.
  if (execution.watchpoints.slice(length).every((one) => one.kind === "loop" && one.watchpoints.length === 0))
    execution.watchpoints.length = length;
  return exit;
}

/** {@link iterate} for a loop that the model has written, which the check of the translation wants to see with several lengths. */
export function iterateAsWritten(list: List, body: Body): Exit {
  const { exit, counts } = withSubsetsOf(list, () => loopOver(list, body));
  noteIterations(list, () => plus(...counts.map((count) => count())));
  return exit;
}

/**
 * Notes the branches of a loop with no iteration, one and several. The first two are left out where only the bounds decide the count, as in
 * a loop over all nodes, since the check tries the least bounds and larger ones anyway.
 */
export function noteIterations(list: List, count: () => Term): void {
  const { segments } = list;
  const isOfState = (): boolean => {
    const terms = segments.flatMap(({ when, guard }) => [when, guard]);
    return freeIn(terms).some((one) => !segments.flatMap(variablesOf).includes(one)) || dependsOnState(terms);
  };
  noteLoopCounts({
    none: () => (isOfState() ? equals(count(), ZERO) : FALSE),
    one: () => (isOfState() ? equals(count(), ONE) : FALSE),
    several: () => atMost(literal(2), count()),
  });
}

function loopOver(list: List, body: Body): { readonly exit: Exit; readonly counts: (() => Term)[] } {
  const [exits, counts] = [[] as Exit[], [] as (() => Term)[]];
  const [{ place }, version] = [execution, list.version];
  for (const segment of list.segments) {
    // A loop over constants makes no term, and a limit must stop it all the same.
    tick();
    const isReached = and(...exits.map(({ when }) => not(when)), segment.when);
    const run = (): Summary =>
      segment.binders.length === 0 ? { exit: body(segment.item) } : summarize(renamed(segment), body);
    const { exit, loop } = where(isReached, run, { exit: NO_EXIT });
    if (exit.when !== FALSE) exits.push({ when: and(segment.when, exit.when), value: exit.value });
    counts.push(() => ite(isReached, loop === undefined ? ONE : iterationsOf(loop), ZERO));
    execution.place = place;
  }
  if (list.hasChangedSince(version))
    refuse("this loop changes what it goes through: go through a copy, such as values()");
  return { exit: { when: or(...exits.map(({ when }) => when)), value: firstOf(exits) }, counts };
}

/** The number of iterations of a summarized loop. The solver only knows whether there are any. */
function iterationsOf(loop: Loop): Term {
  const count = loop.unknown("iterations", "Int", ({ iterations }) => iterations.length);
  return ite(exists(loop.family.binders, loop.family.guard), greatest(count, ONE), ZERO);
}

interface Summary {
  readonly exit: Exit;
  readonly loop?: Loop;
}

const MAX_ATTEMPTS = 24;

/** What earlier attempts to summarize a loop have found. */
interface Findings {
  readonly attempts: number;
  /** The parts of the state that need a trace, and the variables on which the traces depend. */
  readonly tables: readonly StateTable[];
  readonly parameters: readonly Term[];
}

function summarize(
  segment: Segment,
  body: Body,
  found: Findings = { attempts: 0, tables: [], parameters: [] },
): Summary {
  const [{ place }, { attempts, tables, parameters }] = [execution, found];
  const again = (more: Partial<Findings> = {}): Summary =>
    attempts < MAX_ATTEMPTS
      ? summarize(segment, body, { ...found, ...more, attempts: attempts + 1 })
      : refuse("the iterations of this loop share too many parts of the state: split it");
  const traces = tables.map((table) => new Trace(table, segment, parameters));
  const general = traces.reduce(
    (code, { table, terms }) =>
      () =>
        table.showing(terms, code),
    () => generalPass(segment, body),
  )();
  execution.place = place;
  if ("hold" in general) return general.hold(again);
  const folded = fold(segment, general);
  const pass = general.carried.length === 0 ? general : replacedPass(general, folded.during);
  const shared = findSharedState(segment, pass, tables);
  if (shared !== undefined)
    return "hold" in shared ? shared.hold(again) : again({ tables: [...tables, shared] });
  const lacking = traces.flatMap((one) =>
    one.define(joinedWrite(pass, one.table) ?? { at: FALSE, values: one.terms }),
  );
  if (lacking.length > 0) return again({ parameters: [...new Set([...parameters, ...lacking])] });
  const ending = search(segment, pass);
  // An overflow excuses the hazards after it, and any other may come first in an earlier iteration.
  const isOverflow = ({ overflows }: Hazard): number => Number(overflows !== undefined);
  for (const hazard of general.hazards.toSorted((a, b) => isOverflow(a) - isOverflow(b)))
    repeatHazard(hazard, segment, folded, ending);
  execution.watchpoints.push({
    kind: "loop",
    when: execution.path,
    loop: folded.loop,
    watchpoints: pass.watchpoints,
  });
  Journal.current?.reads.push(...pass.reads);
  repeatEffects(segment, pass, ending, tables);
  const atExit: Substitution = (term) => ending.at(folded.atExit(term));
  const final = (one: Term): Term => ite(ending.when, atExit(one), folded.atEnd(one));
  for (const { cell, shape, variables } of pass.carried) cell.assign(shape.inflate(variables.map(final)));
  where(ending.when, () => leave(pass, atExit), undefined);
  for (const write of pass.writes) write.finish?.();
  const value = where(ending.when, () => substituteInValue(pass.exit.value, atExit), NEVER);
  return { exit: { when: ending.when, value }, loop: folded.loop };
}

/** Notes the hazard of one iteration for all of them. */
function repeatHazard(hazard: Hazard, segment: Segment, { loop, during }: Fold, ending: LoopExit): void {
  const binders = variablesOf(segment);
  // An iteration after the exit is left out, since the values that carried variables would have there are of no use to the solver.
  const isLate = (): Term => and(ending.when, precedes(segment.order.map(ending.at), segment.order));
  const isCarried = during(hazard.when) !== hazard.when;
  const when = existsFor(binders, and(during(hazard.when), isCarried ? not(isLate()) : TRUE));
  // An item after the exit does no harm.
  const surely = and(existsFor(binders, during(hazard.surely)), not(ending.when));
  const happens = when === surely ? when : and(execution.path, loop.ever(hazard.happens));
  if (when !== FALSE) execution.hazards.push({ ...hazard, happens, when, surely });
}

/** Whether some item exits, and the first that does. */
function search(segment: Segment, pass: Pass): LoopExit {
  const binders = variablesOf(segment);
  const { left, condition, replace } = solve(binders, and(segment.guard, pass.exit.when));
  const isItemUsed =
    pass.carried.length + pass.cells.size + pass.writes.length + pass.pushes.size > 0 ||
    termsOf(pass.exit.value).some((term) => replace(term).mentions(left));
  if (!isItemUsed || condition === FALSE) return { when: existsFor(left, condition), at: replace };
  const order = segment.order.map(replace).filter((term) => term.mentions(left));
  const first = firstIn({
    ...segment,
    binders: left.map((variable) => ({ variable })),
    guard: condition,
    order,
  });
  return { when: first(condition), at: (term) => first(replace(term)) };
}

/** Applies the assignments, writes and pushes of the iteration that exits the loop. */
function leave({ exit, cells, writes, pushes }: Pass, at: Substitution): void {
  const onExit = (when: Term): Term => at(given(when, exit.when));
  for (const [cell, { value }] of cells) cell.assign(substituteInValue(value, at));
  for (const write of writes) {
    const redo = (): void =>
      write.redo(
        at(write.at),
        write.values.map((value) => substituteInValue(value, at)),
      );
    where(onExit(write.when), redo, undefined);
  }
  for (const [end, segments] of pushes) {
    const kept = segments.filter(({ when }) => onExit(when) !== FALSE);
    if (kept.length > 0)
      end.append(kept.map((one) => ({ ...substituteInSegment(one, at), when: onExit(one.when) })));
  }
}
