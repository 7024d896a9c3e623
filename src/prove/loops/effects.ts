/** What all iterations of a loop write and collect, from what one does. */

import { and, equals, given, ite, not, or } from "../logic/formulas.ts";
import { exists, type Substitution, solve, substitution } from "../logic/quantifiers.ts";
import { FALSE, literal, type Term, TRUE, variable, ZERO } from "../logic/term.ts";
import { refuse, where } from "../values/execution.ts";
import type { Access, Holdable, Write } from "../values/journal.ts";
import { lastIn, upTo } from "../values/portions.ts";
import { narrowed, renamed, replacedIn, type Segment, single, variablesOf } from "../values/segment.ts";
import { blank } from "../values/shapes.ts";
import { firstOf, replaced, termsOf } from "../values/value.ts";
import type { Pass } from "./pass.ts";

/** Whether a loop exits, and at which item. */
export interface Ending {
  readonly when: Term;
  readonly at: Substitution;
}

const CLASH =
  "one iteration of this loop may write a part of the state that another reads or writes, and which part that is changes: compute the value of each part in a loop of its own";

/**
 * Something that iterations share, so that they cannot run side by side unless a variable takes its place.
 * @param pass has no carried variables.  @throws Unprovable if no variable can
 */
export function sharedIn(segment: Segment, { reads, writes, pushes, exit }: Pass): Holdable | undefined {
  const binders = variablesOf(segment);
  const isRepeated = ({ when }: { readonly when: Term }): boolean => and(when, not(exit.when)) !== FALSE;
  for (const [end, segments] of pushes) {
    const isUsed = ({ target }: Access): boolean => target === end.list;
    if (segments.some(isRepeated) && reads.some(isUsed)) return end.list;
  }
  const clashing = writes.filter(isRepeated).filter((write) => {
    const isClash = (other: Access): boolean =>
      other.target === write.target && !areApart(write, other, binders);
    const isSame = (other: Write): boolean =>
      write.values.every(
        (value, i) => value === other.values[i] && !termsOf(value).some((term) => term.mentions(binders)),
      );
    return reads.some(isClash) || writes.some((other) => other !== write && isClash(other) && !isSame(other));
  });
  if (clashing.length === 0) return undefined;
  // Variables are numbered as they are made, so those of this loop and of the loops within it come last.
  const isFixed = ({ address }: Holdable): boolean =>
    address.every(({ free }) => free.every(({ id }) => id < binders[0]!.id));
  return clashing.flatMap(({ place }) => place ?? []).find(isFixed) ?? refuse(CLASH);
}

/** Whether two accesses meet only if the same iteration makes both. */
function areApart(one: Access, other: Access, binders: readonly Term[]): boolean {
  const others = binders.map(({ sort }) => variable(sort));
  const { condition, replace } = solve(
    [...one.keys, ...others],
    and(one.at, substitution(binders, others)(other.at)),
  );
  return condition === FALSE || others.every((term, i) => replace(term) === binders[i]);
}

/** Makes the writes and pushes of all iterations that do not exit.  @param pass has no carried variables */
export function repeatEffects(segment: Segment, pass: Pass, ending: Ending): void {
  const binders = variablesOf(segment);
  const goesOn = not(pass.exit.when);
  const variants = [{ when: not(ending.when), items: segment }];
  if (ending.when !== FALSE && pass.writes.length + pass.pushes.size > 0)
    variants.push({ when: ending.when, items: upTo(segment, binders.map(ending.at)) });
  for (const write of pass.writes) {
    if (and(write.when, goesOn) === FALSE) continue;
    for (const { when, items } of variants)
      where(
        when,
        () => repeatWrite(write, { ...items, guard: and(items.guard, given(write.when, goesOn)) }),
        undefined,
      );
  }
  for (const [end, all] of pass.pushes) {
    const segments = all
      .map((one) => ({ ...one, when: given(one.when, goesOn) }))
      .filter(({ when }) => when !== FALSE);
    if (segments.length > 0)
      end.append(variants.map(({ when, items }) => narrowed({ ...nested(items, segments), when })));
  }
}

/** Where several items write to one place, the last counts. */
function repeatWrite(write: Write, items: Segment): void {
  const { left, condition, replace } = solve(variablesOf(items), and(items.guard, write.at));
  const values = write.values.map((value) => replaced(value, replace));
  const writers: Segment = {
    ...items,
    binders: left.map((variable) => ({ variable })),
    guard: condition,
    order: items.order.map(replace).filter((term) => term.mentions(left)),
  };
  const isOwn = values.flatMap(termsOf).some((term) => term.mentions(left));
  write.redo(
    exists(left, condition),
    isOwn ? values.map((value) => replaced(value, lastIn(writers))) : values,
  );
}

/**
 * The family of what each item of `outer` appends.
 * @param own the variables that stand for the item in `segments`
 */
export function nested(outer: Segment, segments: readonly Segment[], own = variablesOf(outer)): Segment {
  const inner = replacedIn(asOne(segments), substitution(own, variablesOf(outer)));
  return {
    when: TRUE,
    binders: [...outer.binders, ...inner.binders],
    guard: and(outer.guard, inner.when, inner.guard),
    item: inner.item,
    order: [...outer.order, ...inner.order],
  };
}

/** The pushes of one iteration as one segment. */
function asOne(segments: readonly Segment[]): Segment {
  if (segments.length === 1) return renamed(segments[0]!);
  const isOnlyOne = segments.every((one, i) =>
    segments.slice(0, i).every(({ when }) => and(when, one.when) === FALSE),
  );
  if (isOnlyOne && segments.every(({ binders }) => binders.length === 0))
    return single(
      firstOf(segments.map(({ when, item }) => ({ when, value: item }))),
      or(...segments.map(({ when }) => when)),
    );
  const [place, all] = [variable("Int"), segments.map(renamed)];
  const choices = all.map((one, i) => {
    const unused = all.flatMap((other) => (other === one ? [] : variablesOf(other)));
    const isChosen = and(equals(place, literal(i)), one.when);
    return {
      when: isChosen,
      value: one.item,
      guard: and(one.guard, ...unused.map((own) => equals(own, blank(own.sort)))),
    };
  });
  const span = { low: ZERO, high: literal(segments.length) };
  return {
    when: TRUE,
    binders: [{ variable: place, span }, ...all.flatMap(variablesOf).map((own) => ({ variable: own }))],
    guard: or(...choices.map(({ when, guard }) => and(when, guard))),
    item: firstOf(choices),
    order: [place, ...all.flatMap(({ order }, i) => order.map((term) => ite(choices[i]!.when, term, ZERO)))],
  };
}
