/**
 * Loops over symbolic arrays; every loop and array method comes here. Single items are taken one by one. A family has any
 * number of items, so the body runs once for an arbitrary one, and the loop is summarized:
 *
 * - An early exit is a *search* for the first item that takes it.
 * - A `push` *collects* a new family.
 * - Writes to the state happen *in parallel*, if no iteration touches what another writes.
 * - Variables that iterations hand on are a *fold*; see `fold.ts`.
 */

import { keyOf } from "../logic/data.ts";
import { and, atMost, equals, given, greatest, ite, not, or } from "../logic/formulas.ts";
import { Loop } from "../logic/loop.ts";
import { exists, type Substitution, solve, substitution } from "../logic/quantifiers.ts";
import { dependsOnState } from "../logic/smt-lib.ts";
import { plus } from "../logic/sums.ts";
import { FALSE, freeIn, literal, ONE, type Term, TRUE, variable, ZERO } from "../logic/term.ts";
import { execution, probeLoop, refuse, where } from "../values/execution.ts";
import { type Access, Journal, READS_WHAT_IT_FILLS, type Write } from "../values/journal.ts";
import type { List } from "../values/list.ts";
import {
  asFamily,
  existsFor,
  firstIn,
  narrowed,
  renamed,
  replacedIn,
  type Segment,
  single,
  variablesOf,
} from "../values/segment.ts";
import { firstOf, NEVER, replaced, termsOf } from "../values/value.ts";
import { type Fold, fold } from "./fold.ts";
import { type Body, type Exit, generalPass, NO_EXIT, type Pass } from "./pass.ts";

/** Runs `body` for the items of `list` in order, until it exits. */
export function iterate(list: List, body: Body): Exit {
  const { length } = execution.probes;
  const { exit } = loopOver(list, body);
  // The prover also loops while it builds formulas, where variables have no value that a probe could be asked for.
  if (execution.probes.slice(length).every((one) => one.kind === "loop" && one.probes.length === 0))
    execution.probes.length = length;
  return exit;
}

/** {@link iterate} for a loop that the model has written, which the check of the translation wants to see with several lengths. */
export function iterateAsWritten(list: List, body: Body): Exit {
  const { exit, counts } = loopOver(list, body);
  noteIterations(list, () => plus(...counts.map((count) => count())));
  return exit;
}

/** Only the bounds decide how often a loop over all nodes runs, and the check tries the least and larger ones anyway. */
export function noteIterations(list: List, count: () => Term): void {
  const { segments } = list;
  const isOfState = (): boolean => {
    const terms = segments.flatMap(({ when, guard }) => [when, guard]);
    return freeIn(terms).some((one) => !segments.flatMap(variablesOf).includes(one)) || dependsOnState(terms);
  };
  probeLoop({
    none: () => (isOfState() ? equals(count(), ZERO) : FALSE),
    one: () => (isOfState() ? equals(count(), ONE) : FALSE),
    several: () => atMost(literal(2), count()),
  });
}

function loopOver(list: List, body: Body): { readonly exit: Exit; readonly counts: (() => Term)[] } {
  const [exits, counts] = [[] as Exit[], [] as (() => Term)[]];
  const [{ place }, version] = [execution, list.version];
  for (const segment of list.segments) {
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

/** The solver only knows whether there are any. */
function iterationsOf(loop: Loop): Term {
  const count = loop.unknown("iterations", "Int", ({ iterations }) => iterations.length);
  return ite(exists(loop.family.binders, loop.family.guard), greatest(count, ONE), ZERO);
}

interface Summary {
  readonly exit: Exit;
  readonly loop?: Loop;
}

function summarize(segment: Segment, body: Body): Summary {
  const { place } = execution;
  const pass = generalPass(segment, body);
  execution.place = place;
  const binders = variablesOf(segment);
  const carried = pass.carried.flatMap(({ variables }) => variables);
  const folded = carried.length === 0 ? undefined : fold(segment, pass, () => search(segment, pass).when);
  const exit = folded?.exit ?? search(segment, pass);
  const loop = folded?.loop ?? new Loop(asFamily(segment), pass.exit.when);
  for (const hazard of pass.hazards) {
    const during = hazard.when.mentions(carried) ? folded!.during : TRUE;
    const when = existsFor([...binders, ...carried], and(hazard.when, during));
    // An item after the exit does no harm.
    const surely = hazard.surely.mentions(carried)
      ? FALSE
      : and(existsFor(binders, hazard.surely), not(exit.when));
    const happens = when === surely ? when : and(execution.path, loop.ever(hazard.happens));
    if (when !== FALSE) execution.hazards.push({ ...hazard, happens, when, surely });
  }
  execution.probes.push({ kind: "loop", when: execution.path, loop, probes: pass.probes });
  Journal.current?.reads.push(...pass.reads);
  repeatEffects(segment, pass, { loop, exits: exit.when });
  for (const { cell, shape, variables } of pass.carried)
    cell.assign(shape.inflate(variables.map((one) => folded!.atEnd(one))));
  const value = where(exit.when, () => leave(pass, exit.at, folded), NEVER);
  return { exit: { when: exit.when, value }, loop };
}

/** Whether some item exits, and the first that does. */
function search(segment: Segment, pass: Pass): NonNullable<Fold["exit"]> {
  const binders = variablesOf(segment);
  const { left, condition, replace } = solve(binders, and(segment.guard, pass.exit.when));
  const isItemUsed =
    pass.cells.size + pass.writes.length + pass.pushes.size > 0 ||
    termsOf(pass.exit.value).some((term) => replace(term).mentions(left));
  if (!isItemUsed) return { when: existsFor(left, condition), at: replace };
  const order = segment.order.map(replace).filter((term) => term.mentions(left));
  const first = firstIn({
    ...segment,
    binders: left.map((variable) => ({ variable })),
    guard: condition,
    order,
  });
  return { when: first(condition), at: (term) => first(replace(term)) };
}

/** Does what the iteration does that exits.  @returns the value of the exit */
function leave(
  { exit, cells, writes, pushes }: Pass,
  at: Substitution,
  folded: Fold | undefined,
): Exit["value"] {
  const replace: Substitution = (term) => at(folded?.atEnd(term) ?? term);
  const onExit = (when: Term): Term => replace(given(when, exit.when));
  for (const [cell, { value }] of cells) cell.assign(replaced(value, replace));
  for (const write of writes)
    where(onExit(write.when), () => write.redo(replace(write.at), write.values.map(replace)), undefined);
  for (const [list, segments] of pushes) {
    const kept = segments.filter(({ when }) => onExit(when) !== FALSE);
    if (kept.length > 0)
      list.append(kept.map((one) => ({ ...replacedIn(one, replace), when: onExit(one.when) })));
  }
  return replaced(exit.value, replace);
}

/** Makes the writes and pushes of all iterations that do not exit. */
function repeatEffects(segment: Segment, pass: Pass, { loop, exits }: { loop: Loop; exits: Term }): void {
  const binders = variablesOf(segment);
  const goesOn = not(pass.exit.when);
  const writes = pass.writes.filter(({ when }) => and(when, goesOn) !== FALSE);
  const pushes = [...pass.pushes].filter(([, segments]) =>
    segments.some(({ when }) => and(when, goesOn) !== FALSE),
  );
  const terms = [
    ...writes.flatMap(({ when, at, values }) => [when, at, ...values]),
    ...pushes.flatMap(([, segments]) =>
      segments.flatMap(({ when, guard, item }) => [when, guard, ...termsOf(item)]),
    ),
  ];
  const carried = pass.carried.flatMap(({ variables }) => variables);
  if (terms.some((term) => term.mentions(carried)))
    refuse(
      "what this loop writes or collects depends on a variable that it changes: compute that in a loop of its own",
    );
  const variants = (when: Term): [Term, Segment][] => {
    const guard = and(segment.guard, given(when, goesOn));
    if (exits === FALSE) return [[TRUE, { ...segment, guard }]];
    // Which items come before the exit is left open.
    const isReached = loop.unknown(
      "reached",
      "Bool",
      ({ iterations }, world) => {
        const own = keyOf(binders.map((one) => world.value(one)));
        return iterations.slice(0, -1).some((data) => keyOf(data.slice(0, binders.length)) === own);
      },
      binders,
    );
    return [
      [not(exits), { ...segment, guard }],
      [exits, { ...segment, guard: and(guard, isReached) }],
    ];
  };
  for (const write of writes) {
    const isClash = (other: Access): boolean =>
      other.target === write.target && !areApart(write, other, binders);
    const isSame = (other: Write): boolean =>
      write.values.every((term, i) => term === other.values[i] && !term.mentions(binders));
    if (pass.reads.some(isClash) || pass.writes.some((other) => isClash(other) && !isSame(other)))
      refuse(CLASH);
    for (const [when, { guard }] of variants(write.when)) {
      const { left, condition, replace } = solve(binders, and(guard, write.at));
      const values = write.values.map(replace);
      if (values.some((term) => term.mentions(left))) refuse(CLASH);
      where(when, () => write.redo(exists(left, condition), values), undefined);
    }
  }
  for (const [list, segments] of pushes) {
    if (pass.reads.some(({ target }) => target === list)) refuse(READS_WHAT_IT_FILLS);
    const inner = asOne(segments);
    list.append(
      variants(inner.when).map(([when, { binders, guard, order }]) =>
        narrowed({
          when,
          binders: [...binders, ...inner.binders],
          guard: and(guard, inner.guard),
          item: inner.item,
          order: [...order, ...inner.order],
        }),
      ),
    );
  }
}

const CLASH =
  "one iteration of this loop may write a part of the state that another reads or writes: keep the value in a variable, and assign it after the loop";

/** Whether two accesses meet only if the same iteration makes both. */
function areApart(one: Access, other: Access, binders: readonly Term[]): boolean {
  const others = binders.map(({ sort }) => variable(sort));
  const { condition, replace } = solve(
    [...one.keys, ...others],
    and(one.at, substitution(binders, others)(other.at)),
  );
  return condition === FALSE || others.every((term, i) => replace(term) === binders[i]);
}

/** The pushes of one iteration as one segment. */
function asOne(segments: readonly Segment[]): Segment {
  if (segments.length === 1) return renamed(segments[0]!);
  if (segments.some(({ binders }) => binders.length > 0))
    refuse("this loop appends several arrays to one in each iteration: use one loop for each");
  const isOnlyOne = segments.every((one, i) =>
    segments.slice(0, i).every(({ when }) => and(when, one.when) === FALSE),
  );
  const place = variable("Int");
  const choices = segments.map(({ when, item }, i) => ({
    when: isOnlyOne ? when : and(equals(place, literal(i)), when),
    value: item,
  }));
  const [guard, item] = [or(...choices.map(({ when }) => when)), firstOf(choices)];
  if (isOnlyOne) return single(item, guard);
  const span = { low: ZERO, high: literal(segments.length) };
  return { when: TRUE, binders: [{ variable: place, span }], guard, item, order: [place] };
}
