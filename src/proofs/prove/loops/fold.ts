/** Finds the values of the variables that a loop carries from one iteration to the next, as terms of its item. */

import { SymbolicLoop } from "../logic/loop.ts";
import { makeSubstitution, type Substitution } from "../logic/quantifiers.ts";
import { type Term, TRUE } from "../logic/term.ts";
import { type ArraySegment, iterationSpaceOf } from "../values/segment.ts";
import {
  blindWriteClosedForm,
  type ClosedForm,
  type ClosedFormContext,
  counterClosedForm,
} from "./closed-forms.ts";
import type { SymbolicIteration } from "./pass.ts";
import { type CarriedVariableTerm, defineRecurrence } from "./recurrence.ts";

export interface LoopSummary {
  readonly loop: SymbolicLoop;
  /** Replaces the carried variables with their values before the item that the binders stand for, if the loop gets there. */
  readonly during: Substitution;
  /** Replaces them with their values after the last item, if the loop does not exit. */
  readonly atEnd: Substitution;
  /** Like `during`, if that item is the one that exits. */
  readonly atExit: Substitution;
}

/** Some parts have their course, and the others no longer mention those. */
interface Progress {
  readonly known: ReadonlyMap<Term, ClosedForm>;
  readonly open: readonly CarriedVariableTerm[];
  readonly exit: Term;
}

export function summarizeLoop(items: ArraySegment, pass: SymbolicIteration): LoopSummary {
  const segment = { ...items, when: TRUE, item: undefined, whole: undefined };
  const all = pass.carried.flatMap(({ cell, shape, variables }, at) => {
    const initial = shape.flatten(cell.value);
    const normal = shape.flatten(shape.inflate(variables));
    return variables.map(
      (before, i): CarriedVariableTerm => ({
        before,
        normal: normal[i]!,
        after: pass.after[at]![i]!,
        initial: initial[i]!,
        owner: cell,
      }),
    );
  });
  const start = { known: new Map(), open: all, exit: pass.exit.when };
  const counted = solveParts(start, segment, counterClosedForm);
  const { known, open, exit } = closedForms(counted, segment);
  const rest = open.length === 0 ? [] : defineRecurrence(segment, open, exit);
  const courses = all.map(
    (part) => known.get(part.before) ?? rest[open.findIndex(({ before }) => before === part.before)]!,
  );
  const by = (pick: (course: ClosedForm) => Term): Substitution =>
    makeSubstitution(
      all.map(({ before }) => before),
      courses.map(pick),
    );
  return {
    loop: new SymbolicLoop(iterationSpaceOf(segment), pass.exit.when, all),
    during: by(({ during }) => during),
    atEnd: by(({ atEnd }) => atEnd),
    atExit: by(({ atExit, during }) => atExit ?? during),
  };
}

/** A variable that a recurrence reads stays a part of it: `found` and `best` absorb only together. */
function closedForms(start: Progress, segment: ArraySegment): Progress {
  const anyForm = (part: CarriedVariableTerm, context: ClosedFormContext) =>
    counterClosedForm(part, context) ?? blindWriteClosedForm(part, context);
  const most = solveParts(start, segment, anyForm);
  const tied = new Set(most.open.map(({ owner }) => owner));
  for (const owner of tied) {
    const steps = start.open.filter((part) => part.owner === owner).map(({ after }) => after);
    for (const part of start.open)
      if (steps.some((step) => step.mentions([part.before]))) tied.add(part.owner);
  }
  if (tied.size === 0) return most;
  return solveParts(start, segment, (part, context) =>
    tied.has(part.owner) ? undefined : anyForm(part, context),
  );
}

/** Gives parts their course, one after another, as long as `find` knows one. */
function solveParts(
  progress: Progress,
  segment: ArraySegment,
  find: (part: CarriedVariableTerm, context: ClosedFormContext) => ClosedForm | undefined,
): Progress {
  const { known, open, exit } = progress;
  for (const part of open) {
    const course = find(part, { segment, exit, open: open.map(({ before }) => before) });
    if (course === undefined) continue;
    const during = makeSubstitution([part.before], [course.during]);
    const others = open.flatMap((other) =>
      other === part ? [] : [{ ...other, after: during(other.after), normal: during(other.normal) }],
    );
    return solveParts(
      { known: new Map(known).set(part.before, course), open: others, exit: during(exit) },
      segment,
      find,
    );
  }
  return progress;
}
