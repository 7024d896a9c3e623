/** `reduce` over a sequence, as a function that is defined by recursion: replaying a log is the usual case. */

import { define } from "../logic/definitions.ts";
import { allEqual, and, not } from "../logic/formulas.ts";
import { forall, substitution } from "../logic/quantifiers.ts";
import { theoryOf } from "../logic/sequences.ts";
import { type Term, TRUE, variable } from "../logic/term.ts";
import { execution } from "../values/execution.ts";
import { Cell, Journal } from "../values/journal.ts";
import type { List } from "../values/list.ts";
import { existsFor, renamed, variablesOf } from "../values/segment.ts";
import { replaced, type Value } from "../values/value.ts";
import { generalPass, NO_EXIT } from "./pass.ts";

/** @returns `undefined` unless `list` is a whole sequence and `step` a function of its arguments alone */
export function reduceSequence(
  list: List,
  step: (total: Value, item: Value) => Value,
  initial: Value,
): { readonly value: Value } | undefined {
  const [first, ...more] = list.segments;
  if (first?.whole === undefined || first.whole.sort === "Set" || first.when !== TRUE || more.length > 0)
    return undefined;
  const [segment, whole] = [renamed(first), first.whole];
  const [theory, binders] = [theoryOf(whole), variablesOf(segment)];
  // The function is stated for all items, and not just for those of this sequence.
  const parts = theory.at(whole, binders[0]!);
  const items = parts.map(({ sort }) => variable(sort));
  const item = replaced(segment.item, (term) => generalized(term, parts, items));
  const total = new Cell(initial);
  const pass = generalPass({ ...segment, guard: TRUE, item }, (one) => {
    total.assign(step(total.value, one));
    return NO_EXIT;
  });
  const [carried, ...others] = pass.carried;
  if (
    carried === undefined ||
    others.length > 0 ||
    pass.cells.size > 1 ||
    pass.writes.length + pass.pushes.size > 0
  )
    return undefined;
  const { shape, variables } = carried;
  const [start, next] = [shape.flatten(initial), shape.flatten(pass.cells.get(total)!.value)];
  if (next.some((term) => term.mentions(binders))) return undefined;
  for (const hazard of pass.hazards) {
    const when = and(segment.guard, substitution(items, parts)(hazard.when));
    execution.hazards.push({ ...hazard, when: existsFor([...binders, ...variables], when) });
  }
  Journal.current?.reads.push(...pass.reads);
  const symbols = define(
    { name: `reduce ${theory.sort}`, terms: [...start, ...next], own: [...variables, ...items] },
    (declare, parameters) => {
      const made = shape.sorts.map((sort) => declare(sort, theory.sort));
      const sequence = variable(theory.sort);
      const of = (argument: Term): Term[] => made.map((one) => one.of(argument));
      const [ofNone, ofLonger] = [of(theory.empty), of(theory.append(sequence, items))];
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
function generalized(term: Term, parts: readonly Term[], variables: readonly Term[]): Term {
  if (parts.includes(term)) return variables[parts.indexOf(term)]!;
  const operands = term.operands.map((operand) => generalized(operand, parts, variables));
  return term.operator === "not" ? not(operands[0]!) : term.operator === "and" ? and(...operands) : term;
}
