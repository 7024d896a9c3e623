/** `reduce` over a sequence, as a function that is defined by recursion: replaying a log is the usual case. */

import type { ConcreteDatum, ConcreteSequence } from "../logic/data.ts";
import { defineSymbols } from "../logic/definitions.ts";
import { and, not, tuplesEqual } from "../logic/formulas.ts";
import { SymbolicLoop } from "../logic/loop.ts";
import { forall, makeSubstitution } from "../logic/quantifiers.ts";
import { sequenceTheoryOfTerm } from "../logic/sequences.ts";
import { FALSE, freshVariable, type Term, type TermEvaluator, TRUE } from "../logic/term.ts";
import { symbolicExecution } from "../values/execution.ts";
import { LoopEffectJournal, MutableCell } from "../values/journal.ts";
import type { SymbolicArray } from "../values/list.ts";
import { binderVariablesOf, existsSatisfyingValues, withFreshBinders } from "../values/segment.ts";
import { substituteInValue, type Value } from "../values/value.ts";
import { noteIterationBranches } from "./iterate.ts";
import { NO_EXIT, runArbitraryIteration } from "./pass.ts";

/** @returns `undefined` unless `list` is a whole sequence and `step` a function of its arguments alone */
export function reduceSequence(
  list: SymbolicArray,
  step: (total: Value, item: Value) => Value,
  initial: Value,
): { readonly value: Value } | undefined {
  const [first, ...more] = list.segments;
  if (first?.whole === undefined || first.whole.sort === "Set" || first.when !== TRUE || more.length > 0)
    return undefined;
  const segment = withFreshBinders(first);
  const whole = first.whole;
  const theory = sequenceTheoryOfTerm(whole);
  const binders = binderVariablesOf(segment);
  // The function is stated for all items, and not just for those of this sequence.
  const parts = theory.at(whole, binders[0]!);
  const items = parts.map(({ sort }) => freshVariable(sort));
  const item = substituteInValue(segment.item, (term) => generalizeOverItem(term, parts, items));
  const total = new MutableCell(initial);
  const { place } = symbolicExecution;
  const pass = runArbitraryIteration({ ...segment, guard: TRUE, item }, (one) => {
    total.assign(step(total.value, one));
    return NO_EXIT;
  });
  symbolicExecution.place = place;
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
      guard: and(segment.guard, tuplesEqual(items, parts)),
      order: segment.order,
    },
    FALSE,
    variables.map((before, i) => ({ before, after: next[i]!, initial: start[i]! })),
  );
  const forSome = (term: Term): Term =>
    existsSatisfyingValues(
      [...binders, ...variables],
      and(segment.guard, makeSubstitution(items, parts)(term)),
    );
  for (const hazard of pass.hazards) {
    const when = forSome(hazard.when);
    const surely = hazard.surely.mentions(variables) ? FALSE : forSome(hazard.surely);
    const happens = when === surely ? when : and(symbolicExecution.path, loop.ever(hazard.happens));
    symbolicExecution.hazards.push({ ...hazard, happens, when, surely });
  }
  symbolicExecution.watchpoints.push({
    kind: "loop",
    when: symbolicExecution.path,
    loop,
    watchpoints: pass.watchpoints,
  });
  noteIterationBranches(list, () => theory.length(whole));
  const replay = (world: TermEvaluator, sequence: ConcreteDatum): ConcreteDatum[] => {
    const valuesOf = (terms: readonly Term[]): ConcreteDatum[] => terms.map((term) => world.value(term));
    let data = valuesOf(start);
    for (const own of (sequence as ConcreteSequence).items)
      data = world.with([...variables, ...items], [...data, ...own], () => valuesOf(next));
    return data;
  };
  LoopEffectJournal.current?.reads.push(...pass.reads);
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
          tuplesEqual(ofNone, start),
          ofNone.map((term) => [term]),
        ),
        forall(
          [...parameters, sequence, ...items],
          tuplesEqual(ofLonger, next.map(makeSubstitution(variables, of(sequence)))),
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
