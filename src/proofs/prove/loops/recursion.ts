/** `reduce` over a sequence, as a function that is defined by recursion: replaying a log is the usual case. */

import type { Datum, Sequence } from "../logic/data.ts";
import { defineSymbols } from "../logic/definitions.ts";
import { allEqual, and, not } from "../logic/formulas.ts";
import { SymbolicLoop } from "../logic/loop.ts";
import { forall, substitution } from "../logic/quantifiers.ts";
import { theoryOf } from "../logic/sequences.ts";
import { FALSE, freshVariable, type Term, type TermValues, TRUE } from "../logic/term.ts";
import { execution } from "../values/execution.ts";
import { Journal, MutableCell } from "../values/journal.ts";
import type { SymbolicArray } from "../values/list.ts";
import { existsFor, renamed, variablesOf } from "../values/segment.ts";
import { substituteInValue, type Value } from "../values/value.ts";
import { noteIterations } from "./iterate.ts";
import { generalPass, NO_EXIT } from "./pass.ts";

/** @returns `undefined` unless `list` is a whole sequence and `step` a function of its arguments alone */
export function reduceSequence(
  list: SymbolicArray,
  step: (total: Value, item: Value) => Value,
  initial: Value,
): { readonly value: Value } | undefined {
  const [first, ...more] = list.segments;
  if (first?.whole === undefined || first.whole.sort === "Set" || first.when !== TRUE || more.length > 0)
    return undefined;
  const segment = renamed(first);
  const whole = first.whole;
  const theory = theoryOf(whole);
  const binders = variablesOf(segment);
  // The function is stated for all items, and not just for those of this sequence.
  const parts = theory.at(whole, binders[0]!);
  const items = parts.map(({ sort }) => freshVariable(sort));
  const item = substituteInValue(segment.item, (term) => generalizeOverItem(term, parts, items));
  const total = new MutableCell(initial);
  const { place } = execution;
  const pass = generalPass({ ...segment, guard: TRUE, item }, (one) => {
    total.assign(step(total.value, one));
    return NO_EXIT;
  });
  execution.place = place;
  if ("hold" in pass) return undefined;
  const [carried, ...others] = pass.carried;
  if (
    carried === undefined ||
    others.length > 0 ||
    pass.cells.size > 1 ||
    pass.writes.length + pass.pushes.size > 0
  )
    return undefined;
  const { shape, variables } = carried;
  const start = shape.flatten(initial);
  const next = shape.flatten(pass.cells.get(total)!.value);
  if (next.some((term) => term.mentions(binders))) return undefined;
  const loop = new SymbolicLoop(
    {
      binders: [...binders, ...items],
      guard: and(segment.guard, allEqual(items, parts)),
      order: segment.order,
    },
    FALSE,
    variables.map((before, i) => ({ before, after: next[i]!, initial: start[i]! })),
  );
  const forSome = (term: Term): Term =>
    existsFor([...binders, ...variables], and(segment.guard, substitution(items, parts)(term)));
  for (const hazard of pass.hazards) {
    const when = forSome(hazard.when);
    const surely = hazard.surely.mentions(variables) ? FALSE : forSome(hazard.surely);
    const happens = when === surely ? when : and(execution.path, loop.ever(hazard.happens));
    execution.hazards.push({ ...hazard, happens, when, surely });
  }
  execution.watchpoints.push({ kind: "loop", when: execution.path, loop, watchpoints: pass.watchpoints });
  noteIterations(list, () => theory.length(whole));
  const replay = (world: TermValues, sequence: Datum): Datum[] => {
    const valuesOf = (terms: readonly Term[]): Datum[] => terms.map((term) => world.value(term));
    let data = valuesOf(start);
    for (const own of (sequence as Sequence).items)
      data = world.with([...variables, ...items], [...data, ...own], () => valuesOf(next));
    return data;
  };
  Journal.current?.reads.push(...pass.reads);
  const symbols = defineSymbols(
    { name: `reduce ${theory.sort}`, terms: [...start, ...next], own: [...variables, ...items] },
    (declare, parameters) => {
      const made = shape.sorts.map((sort, i) =>
        declare(sort, (world, given) => replay(world, given)[i]!, [theory.sort]),
      );
      const sequence = freshVariable(theory.sort);
      const of = (argument: Term): Term[] => made.map((one) => one.of(argument));
      const ofNone = of(theory.empty);
      const ofLonger = of(theory.append(sequence, items));
      const facts = and(
        forall(
          parameters,
          allEqual(ofNone, start),
          ofNone.map((term) => [term]),
        ),
        forall(
          [...parameters, sequence, ...items],
          allEqual(ofLonger, next.map(substitution(variables, of(sequence)))),
          ofLonger.map((term) => [term]),
        ),
      );
      for (const { symbol } of made) symbol.state(facts);
      return made;
    },
  );
  return { value: shape.inflate(symbols.map((one) => one.of(whole))) };
}

/** `term` with variables for the parts of an item. Only negations and conjunctions of flags stand around them. */
function generalizeOverItem(term: Term, parts: readonly Term[], variables: readonly Term[]): Term {
  if (parts.includes(term)) return variables[parts.indexOf(term)]!;
  const operands = term.operands.map((operand) => generalizeOverItem(operand, parts, variables));
  return term.operator === "not" ? not(operands[0]!) : term.operator === "and" ? and(...operands) : term;
}
