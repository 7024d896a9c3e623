/**
 * Summarizes the variables that a loop carries from one iteration to the next.
 *
 * A *counter* adds a constant for some items, so it ends as the size of a set. Any other variable must *absorb*: once an item
 * changes nothing, it never would again, as with a maximum or `||=`. The solver proves that of each loop. Then the final value
 * is one that no item changes, and it is either the initial value or the result of some item.
 */

import { blankDatum, type Datum, keyOf } from "../logic/data.ts";
import { type Declare, define } from "../logic/definitions.ts";
import { allEqual, and, atMost, equals, implies, ite, not, or } from "../logic/formulas.ts";
import { type Handed, Loop } from "../logic/loop.ts";
import { exists, forall, type Substitution, substitution } from "../logic/quantifiers.ts";
import { linear, minus, plus, times, valuesOf } from "../logic/sums.ts";
import { FALSE, type Term, TRUE, variable, type World, ZERO } from "../logic/term.ts";
import { execution, Unprovable } from "../values/execution.ts";
import { asFamily, countOf, narrowed, type Segment, variablesOf } from "../values/segment.ts";
import type { Pass } from "./pass.ts";

/** One term of a carried variable. */
interface Part extends Handed {
  /** Equals `before` wherever that is a term of a value: the terms that a value does not use are blank. */
  readonly normal: Term;
  /** Parts of one variable have the same owner. */
  readonly owner: object;
}

export interface Fold {
  readonly loop: Loop;
  /** Replaces the carried variables with their values at the end, or before the iteration that exits. */
  readonly atEnd: Substitution;
  /** What is known of the carried variables before any iteration. */
  readonly during: Term;
  /** Unless the loop only counts: whether it exits, and at which item. */
  readonly exit?: { readonly when: Term; readonly at: Substitution };
}

/** @param exits whether the loop exits, for a loop that only counts */
export function fold(segment: Segment, pass: Pass, exits: () => Term): Fold {
  const all = pass.carried.flatMap(({ cell, shape, variables }) => {
    const [initial, normal] = [shape.flatten(cell.value), shape.flatten(shape.inflate(variables))];
    const after = pass.cells.has(cell) ? shape.flatten(pass.cells.get(cell)!.value) : variables;
    return variables.map(
      (before, i): Part => ({
        before,
        normal: normal[i]!,
        after: after[i]!,
        initial: initial[i]!,
        owner: cell,
      }),
    );
  });
  const variables = all.map(({ before }) => before);
  const exit = pass.exit.when;
  const counters = all.flatMap((part) => {
    const isRead = [exit, ...all.filter((other) => other !== part).map(({ after }) => after)].some((term) =>
      term.mentions([part.before]),
    );
    return (!isRead && counterOf(part, segment, variables)) || [];
  });
  const rest = all.filter((part) => !counters.some((counter) => counter.part === part));
  const absorbed = rest.length === 0 ? undefined : absorbing(segment, rest, exit);
  const hasExited = exit === FALSE ? FALSE : (absorbed?.hasExited ?? exits());
  const loop = new Loop(asFamily(segment), exit, all);
  const finals = all.map((part, i) => {
    const total = counters.find((counter) => counter.part === part)?.total;
    if (total === undefined) return absorbed!.finals[rest.indexOf(part)]!;
    return ite(
      hasExited,
      loop.unknown("partial", "Int", (run) => run.finals[i]!),
      total,
    );
  });
  return {
    loop,
    atEnd: substitution(variables, finals),
    during: and(absorbed?.during ?? TRUE, ...counters.map(({ during }) => during)),
    ...(absorbed !== undefined &&
      exit !== FALSE && { exit: { when: absorbed.hasExited, at: absorbed.exitAt } }),
  };
}

function counterOf(part: Part, segment: Segment, carried: readonly Term[]) {
  const change = part.before.sort === "Int" ? changeOf(part.after, part.before) : undefined;
  const steps = change?.mentions(carried)
    ? undefined
    : change && valuesOf(change)?.filter((value) => value !== ZERO);
  if (steps?.length !== 1) return undefined;
  const [counts, step] = [equals(change!, steps[0]!), steps[0]!.literal as number];
  const count = countOf(narrowed({ ...segment, when: TRUE, guard: and(segment.guard, counts) }));
  const total = plus(part.initial, times(count, step));
  const ordered = step > 0 ? atMost : (a: Term, b: Term): Term => atMost(b, a);
  return {
    part,
    total,
    during: and(ordered(part.initial, part.before), ordered(plus(part.before, change!), total)),
  };
}

/** `after - before`, with the subtraction moved into the branches. */
function changeOf(after: Term, before: Term): Term {
  const [condition, yes, no] = after.operands;
  if (after.operator === "ite" && after.mentions([before]))
    return ite(condition!, changeOf(yes!, before), changeOf(no!, before));
  const inner = [...linear(after).parts].find(
    ([part, factor]) => part.operator === "ite" && factor === 1 && part.mentions([before]),
  )?.[0];
  return inner === undefined ? minus(after, before) : plus(minus(after, inner), changeOf(inner, before));
}

function absorbing(segment: Segment, parts: readonly Part[], exit: Term) {
  const [binders, before] = [variablesOf(segment), parts.map((part) => part.before)];
  const [after, initial] = [parts.map((part) => part.after), parts.map((part) => part.initial)];
  const own = [...binders, ...before];
  const goesOn = and(segment.guard, not(exit));
  const isStable = implies(segment.guard, and(not(exit), allEqual(after, before)));
  const { place } = execution;
  const loop = new Loop(asFamily(segment), exit, parts);

  /** That `values` are the initial ones, or what some iteration made of other ones, as far as the `chosen` parts go. */
  const origin = (values: readonly Term[], chosen: readonly Part[], witnesses: readonly Term[]): Term => {
    const pick = (terms: readonly Term[]): Term[] => terms.filter((_, i) => chosen.includes(parts[i]!));
    const at = substitution(own, witnesses);
    const isMade = and(
      at(and(goesOn, ...parts.map((part) => equals(part.before, part.normal)))),
      allEqual(pick(values), pick(after).map(at)),
      not(allEqual(pick(values), pick(before).map(at))),
    );
    return or(allEqual(pick(values), pick(initial)), isMade);
  };

  const introduce = (declare: Declare, parameters: readonly Term[]) => {
    const made = [
      declare("Bool", (world) => loop.run(world).hasExited),
      ...binders.map(({ sort }, i) =>
        declare(sort, (world) => loop.run(world).iterations.at(-1)?.[i] ?? blankDatum(sort)),
      ),
      ...before.map(({ sort }, i) => declare(sort, (world) => loop.run(world).finals[i]!)),
    ];
    const [hasExited, ...values] = made.map((one) => one.of());
    const finals = values.slice(binders.length);
    const always = (fact: Term): Term =>
      forall(
        parameters,
        fact,
        [hasExited!, ...finals].map((term) => [term]),
      );
    const variables = [...new Set(parts.map(({ owner }) => owner))].map((owner) =>
      parts.filter((part) => part.owner === owner),
    );
    const origins = [parts, ...(variables.length > 1 ? variables : [])].map((chosen) =>
      origin(
        finals,
        chosen,
        own.map(({ sort }, i) =>
          declare(sort, (world) => lastChange(loop, chosen, world)?.[i] ?? blankDatum(sort)).of(),
        ),
      ),
    );
    const facts = always(
      and(...origins, implies(hasExited!, substitution(own, values)(and(segment.guard, exit)))),
    );
    const others = binders.map(({ sort }) => variable(sort));
    const stays = substitution(binders, others)(isStable);
    const next = substitution(before, after);
    const absorbs = implies(
      goesOn,
      and(substitution(own, [...binders, ...after])(isStable), implies(stays, next(stays))),
    );
    const lemmas = [
      {
        goal: forall([...parameters, ...own, ...others], absorbs),
        fact: always(or(hasExited!, forall(binders, substitution(before, finals)(isStable)))),
        refusal: () => new Unprovable(place, NOT_ABSORBING),
      },
      ...parts.flatMap((part, i) =>
        (part.before.sort === "Int" ? [atMost, (a: Term, b: Term) => atMost(b, a)] : []).map((ordered) => ({
          goal: forall([...parameters, ...own], implies(goesOn, ordered(part.before, part.after))),
          fact: always(ordered(part.initial, finals[i]!)),
        })),
      ),
    ];
    // One symbol has all facts and lemmas, and the others lead to it.
    const [main, ...rest] = made;
    main!.symbol.state(facts);
    main!.symbol.lemmas.push(...lemmas);
    for (const { symbol } of rest) symbol.state(facts);
    return made;
  };

  const [hasExited, ...values] = define(loop.subject("fold"), introduce).map((one) => one.of());
  const earlier = own.map(({ sort }) => variable(sort));
  return {
    hasExited: hasExited!,
    exitAt: substitution(binders, values.slice(0, binders.length)),
    finals: values.slice(binders.length),
    during: exists(earlier, origin(before, parts, earlier)),
  };
}

/** The last iteration that has changed one of some parts. */
function lastChange(loop: Loop, parts: readonly Part[], world: World): readonly Datum[] | undefined {
  const { iterations, hasExited } = loop.run(world);
  const keyAt = (when: "before" | "after"): string => keyOf(parts.map((part) => world.value(part[when])));
  return (hasExited ? iterations.slice(0, -1) : iterations).findLast((data) =>
    world.with(loop.variables, data, () => keyAt("before") !== keyAt("after")),
  );
}

const NOT_ABSORBING =
  "a proof cannot summarize this loop: it may search, count, collect, or keep a maximum, a minimum or a flag, but its result must not depend on how often it meets an item";
