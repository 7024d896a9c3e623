/** What all iterations of a loop write and collect, from what one does. */

import { and, equals, ite, not, or, simplifyGiven } from "../logic/formulas.ts";
import { eliminateVariables, exists, makeSubstitution, type Substitution } from "../logic/quantifiers.ts";
import { FALSE, freshVariable, literal, type Term, TRUE, ZERO } from "../logic/term.ts";
import { runUnderCondition } from "../values/execution.ts";
import type {
  JournalWrite,
  MutableObjectAccess,
  PromotableLocation,
  SymbolicStateTable,
} from "../values/journal.ts";
import { lastItemSubstitution, segmentItemsBefore } from "../values/portions.ts";
import {
  type ArraySegment,
  binderVariablesOf,
  dropDeterminedBinders,
  singleItemSegment,
  withFreshBinders,
} from "../values/segment.ts";
import { defaultTermOfSort } from "../values/shapes.ts";
import { firstMatchingValue, substituteInValue, termsOfValue, type Value } from "../values/value.ts";
import type { SymbolicIteration } from "./pass.ts";

/** Whether a loop exits, and at which item. */
export interface LoopExit {
  readonly when: Term;
  readonly at: Substitution;
}

/**
 * Something that iterations share, so that they cannot run side by side unless a variable or a trace takes its place.
 * @param pass has no carried variables.  @param traced the tables that have a trace.
 */
export function findLoopCarriedState(
  segment: ArraySegment,
  pass: SymbolicIteration,
  traced: readonly SymbolicStateTable[],
): PromotableLocation | SymbolicStateTable | undefined {
  const binders = binderVariablesOf(segment);
  const { reads, writes, pushes, exit } = pass;
  const isRepeated = ({ when }: { readonly when: Term }): boolean => and(when, not(exit.when)) !== FALSE;
  for (const [{ list }, segments] of pushes)
    if (segments.some(isRepeated) && reads.some(({ target }) => target === list)) return list;
  const clashing = writes.filter((write) => {
    const isClash = (other: MutableObjectAccess): boolean =>
      other.target === write.target && !areApart(write, other, binders);
    const isSame = (other: JournalWrite): boolean =>
      write.values.every(
        (value, i) =>
          value === other.values[i] && !termsOfValue(value).some((term) => term.mentions(binders)),
      );
    if (!isRepeated(write) || traced.includes(write.table!)) return false;
    return reads.some(isClash) || writes.some((other) => other !== write && isClash(other) && !isSame(other));
  });
  if (clashing.length === 0) return undefined;
  // Variables are numbered as they are made, so those of this loop and of the loops within it come last.
  const isFixed = ({ address }: PromotableLocation): boolean =>
    address.every(({ free }) => free.every(({ id }) => id < binders[0]!.id));
  return clashing.flatMap(({ place }) => place ?? []).find(isFixed) ?? clashing[0]!.table!;
}

/** All that an iteration writes to a table, as one write.  @returns `undefined` if it writes nothing there */
export function mergeIterationWrites(
  { writes, exit }: SymbolicIteration,
  table: SymbolicStateTable,
): JournalWrite | undefined {
  const own = writes.filter((write) => write.table === table);
  const places = own.map(({ when, at }) => and(simplifyGiven(when, not(exit.when)), at));
  const latest = (i: number): Value =>
    firstMatchingValue(own.map(({ values }, j) => ({ when: places[j]!, value: values[i] })).toReversed());
  return (
    own[0] && { ...own[0], when: TRUE, at: or(...places), values: own[0].values.map((_, i) => latest(i)) }
  );
}

/** Whether two accesses meet only if the same iteration makes both. */
function areApart(one: MutableObjectAccess, other: MutableObjectAccess, binders: readonly Term[]): boolean {
  const others = binders.map(({ sort }) => freshVariable(sort));
  const { condition, replace } = eliminateVariables(
    [...one.keys, ...others],
    and(one.at, makeSubstitution(binders, others)(other.at)),
  );
  return condition === FALSE || others.every((term, i) => replace(term) === binders[i]);
}

/** Makes the writes and pushes of all iterations that do not exit.  @param pass has no carried variables */
export function applyAllIterationEffects(
  segment: ArraySegment,
  pass: SymbolicIteration,
  ending: LoopExit,
  traced: readonly SymbolicStateTable[],
): void {
  const binders = binderVariablesOf(segment);
  const goesOn = not(pass.exit.when);
  const variants = [{ when: not(ending.when), items: segment }];
  if (ending.when !== FALSE && pass.writes.length + pass.pushes.size > 0)
    variants.push({ when: ending.when, items: segmentItemsBefore(segment, binders.map(ending.at)) });
  const joined = traced.flatMap((table) => mergeIterationWrites(pass, table) ?? []);
  for (const write of [...pass.writes.filter(({ table }) => !traced.includes(table!)), ...joined]) {
    if (and(write.when, goesOn) === FALSE) continue;
    const redo = (items: ArraySegment): void => {
      const { at, values } = lastWriteAcrossIterations(write, {
        ...items,
        guard: and(items.guard, simplifyGiven(write.when, goesOn)),
      });
      write.redo(at, values);
    };
    for (const { when, items } of variants) runUnderCondition(when, () => redo(items), undefined);
  }
  for (const [end, all] of pass.pushes) {
    const segments = all
      .map((one) => ({ ...one, when: simplifyGiven(one.when, goesOn) }))
      .filter(({ when }) => when !== FALSE);
    // This refuses a function or a type that belongs to one iteration.
    for (const { item } of segments) termsOfValue(item);
    if (segments.length > 0)
      end.append(
        variants.map(({ when, items }) =>
          dropDeterminedBinders({ ...flatMapArraySegment(items, segments), when }),
        ),
      );
  }
}

type Writing = Pick<JournalWrite, "at" | "values">;

/** What some items write together. Where several write to one place, the last counts. */
export function lastWriteAcrossIterations(write: Writing, items: ArraySegment): Writing {
  const { left, condition, replace } = eliminateVariables(
    binderVariablesOf(items),
    and(items.guard, write.at),
  );
  const values = write.values.map((value) => substituteInValue(value, replace));
  const writers: ArraySegment = {
    ...items,
    binders: left.map((variable) => ({ variable })),
    guard: condition,
    order: items.order.map(replace).filter((term) => term.mentions(left)),
  };
  const isOwn = values.flatMap(termsOfValue).some((term) => term.mentions(left));
  return {
    at: exists(left, condition),
    values: isOwn ? values.map((value) => substituteInValue(value, lastItemSubstitution(writers))) : values,
  };
}

/** The family of what each item of `outer` appends. */
export function flatMapArraySegment(outer: ArraySegment, segments: readonly ArraySegment[]): ArraySegment {
  const inner = mergeSegments(segments);
  return {
    when: TRUE,
    binders: [...outer.binders, ...inner.binders],
    guard: and(outer.guard, inner.when, inner.guard),
    item: inner.item,
    order: [...outer.order, ...inner.order],
  };
}

/** The items of some segments as one segment. */
export function mergeSegments(segments: readonly ArraySegment[]): ArraySegment {
  if (segments.length === 1) return withFreshBinders(segments[0]!);
  const isOnlyOne = segments.every((one, i) =>
    segments.slice(0, i).every(({ when }) => and(when, one.when) === FALSE),
  );
  if (isOnlyOne && segments.every(({ binders }) => binders.length === 0))
    return singleItemSegment(
      firstMatchingValue(segments.map(({ when, item }) => ({ when, value: item }))),
      or(...segments.map(({ when }) => when)),
    );
  const place = freshVariable("Int");
  const all = segments.map(withFreshBinders);
  const choices = all.map((one, i) => {
    const unused = all.flatMap((other) => (other === one ? [] : binderVariablesOf(other)));
    const isChosen = and(equals(place, literal(i)), one.when);
    return {
      when: isChosen,
      value: one.item,
      guard: and(one.guard, ...unused.map((own) => equals(own, defaultTermOfSort(own.sort)))),
    };
  });
  const span = { low: ZERO, high: literal(segments.length) };
  return {
    when: TRUE,
    binders: [{ variable: place, span }, ...all.flatMap(binderVariablesOf).map((own) => ({ variable: own }))],
    guard: or(...choices.map(({ when, guard }) => and(when, guard))),
    item: firstMatchingValue(choices),
    order: [place, ...all.flatMap(({ order }, i) => order.map((term) => ite(choices[i]!.when, term, ZERO)))],
  };
}
