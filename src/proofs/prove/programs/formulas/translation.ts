/** Translates an abstract program: finds the shapes of its tables, and gives the formulas of its steps and conjuncts. */
import { getOrCreate } from "../../../../base/get-or-create.ts";
import {
  type AbstractProgram,
  assignsToSlot,
  type InvariantConjunct,
} from "../../../../systems/language/abstraction/abstract-program.ts";
import type { ProgramSizeParameters } from "../../../../systems/language/abstraction/sizes.ts";
import { abstractStepsOf, sourceSpanOfStep } from "../../../../systems/language/abstraction/steps.ts";
import type { StateTableName } from "../../../../systems/language/abstraction/tables.ts";
import { and, atMost, equals, implies, not } from "../../logic/formulas.ts";
import { forall } from "../../logic/quantifiers.ts";
import { plusConstant } from "../../logic/sums.ts";
import { FALSE, freshVariable, type Term, TRUE, ZERO } from "../../logic/term.ts";
import { Refusal } from "./expression.ts";
import { conjunctAppliesTo, conjunctHoldsFor } from "./predicate.ts";
import { ProgramFormulaContext } from "./setting.ts";
import {
  EMPTY_SHAPE,
  hasUninhabitedPart,
  shapeContainsMap,
  shapeDepth,
  shapeKey,
  shapesOfParameters,
  shapeUnion,
  type ValueShape,
} from "./shape.ts";
import { SymbolicState } from "./symbolic-state.ts";
import { type SymbolicTransition, symbolicTransitionOf } from "./transition.ts";

/** A value that is nested more deeply is taken to grow without end. */
const MAX_DEPTH = 12;

/** What a step must establish for a conjunct, and for which client or invocation. */
export interface ConjunctGoal {
  readonly formula: Term;
  readonly index: Term;
}

export class ProgramTranslation {
  readonly setting: ProgramFormulaContext;
  readonly first: SymbolicState;
  /** The state before each step. */
  readonly before: SymbolicState;
  readonly transitions: readonly SymbolicTransition[];
  readonly #hypotheses = new Map<InvariantConjunct, Term>();
  readonly #goals = new Map<SymbolicTransition | undefined, Map<InvariantConjunct, ConjunctGoal[]>>();

  /**
   * The shapes begin as those of the first states, and grow by what steps write, until no step adds to them. So they cover every
   * reachable state.
   * @throws Refusal
   */
  constructor(program: AbstractProgram, sizes: ProgramSizeParameters) {
    requirePlainParameters(program);
    this.setting = new ProgramFormulaContext(program, sizes);
    this.first = SymbolicState.first(this.setting);
    const shapes = new Map<StateTableName, ValueShape>(this.first.written);
    const steps = abstractStepsOf(program);
    do {
      const before = SymbolicState.arbitrary(this.setting, new Map(shapes));
      this.before = before;
      this.transitions = steps.flatMap((step) => symbolicTransitionOf(before, step) ?? []);
    } while (this.transitions.filter((one) => widen(shapes, one)).length > 0);
  }

  /** What holds of the state before a step besides the conjuncts, and enables the step. Without a step: of the first states. */
  premiseOf(transition: SymbolicTransition | undefined): Term {
    const { setting, before } = this;
    if (transition === undefined) return setting.premise;
    const { step, isEnabled } = transition;
    // This follows from the rest. It lets the conjuncts of other places be dropped before the solver reads them.
    const own = "place" in step ? step.place : undefined;
    const others =
      step.kind === "commit" || step.kind === "crash"
        ? []
        : [undefined, ...setting.program.places].filter((place) => place !== own);
    const isElsewhere = others.map((place) => not(before.hasPlace("client", setting.me, place)));
    const areOthers = Object.values(this.#actors).map((actor, i) =>
      not(equals(actor, Object.values(setting.bystanders)[i]!)),
    );
    return and(setting.premise, atMost(ZERO, before.count), isEnabled, ...isElsewhere, ...areOthers);
  }

  /** The client that takes a step, and the invocation that it may add. */
  get #actors(): ProgramFormulaContext["bystanders"] {
    return { client: this.setting.me, sent: plusConstant(this.before.count, 1) };
  }

  /** That a conjunct holds before a step.  @throws Refusal */
  hypothesis(conjunct: InvariantConjunct): Term {
    return getOrCreate(this.#hypotheses, conjunct, () => {
      const index = freshVariable("Int");
      return forall([index], formulaFor(conjunct, this.before, index));
    });
  }

  /** What shows that a step keeps a conjunct, or that the first states have it. It leaves out what is evident.  @throws Refusal */
  goals(transition: SymbolicTransition | undefined, conjunct: InvariantConjunct): readonly ConjunctGoal[] {
    const { before, setting } = this;
    const { holder } = conjunct;
    const after = transition?.after ?? this.first;
    const isUnchanged = (index: Term): boolean =>
      transition !== undefined &&
      and(conjunctAppliesTo(conjunct, after, index), not(conjunctAppliesTo(conjunct, before, index))) ===
        FALSE &&
      conjunctHoldsFor(conjunct, after, index) === conjunctHoldsFor(conjunct, before, index);
    return getOrCreate(
      getOrCreate(this.#goals, transition, () => new Map()),
      conjunct,
      () =>
        (holder === undefined ? [ZERO] : [this.#actors[holder], setting.bystanders[holder]])
          .filter((index) => conjunctAppliesTo(conjunct, after, index) !== FALSE && !isUnchanged(index))
          .map((index) => ({ index, formula: formulaFor(conjunct, after, index) }))
          .filter(({ formula }) => formula !== TRUE),
    );
  }
}

function formulaFor(conjunct: InvariantConjunct, state: SymbolicState, index: Term): Term {
  const isConcerned = conjunctAppliesTo(conjunct, state, index);
  return isConcerned === FALSE ? TRUE : implies(isConcerned, conjunctHoldsFor(conjunct, state, index));
}

/** Adds what a step writes to the shapes.  @returns whether they have grown */
function widen(shapes: Map<StateTableName, ValueShape>, { step, after }: SymbolicTransition): boolean {
  const grown = after.written.filter(([table, written]) => {
    const old = shapes.get(table) ?? EMPTY_SHAPE;
    shapes.set(table, shapeUnion([old, written]));
    return shapeKey(shapes.get(table)!) !== shapeKey(old);
  });
  if (grown.some(([, shape]) => shapeDepth(shape) > MAX_DEPTH))
    throw new Refusal(
      sourceSpanOfStep(step)!,
      "a proof cannot follow values that are nested ever more deeply",
      "keep them in a list",
    );
  return grown.length > 0;
}

function requirePlainParameters(program: AbstractProgram): void {
  for (const procedure of program.procedures) {
    const { code, span, parameters, method } = procedure;
    for (const [i, shape] of shapesOfParameters(program, procedure).entries()) {
      const name = `\`${code.slots[code.owned + i]}\``;
      if (hasUninhabitedPart(shape))
        throw new Refusal(
          span,
          `a proof cannot tell which values ${name} takes`,
          "pass it more than None or [] in the workload, and no record that may hold one of its own kind",
        );
      if (parameters[i]!.isFresh && shapeContainsMap(shape))
        throw new Refusal(
          span,
          `${name} has a list or a map, so it cannot be fresh`,
          "pass a fresh number beside it",
        );
      if (method !== undefined && assignsToSlot(code, code.owned + i))
        throw new Refusal(
          span,
          `the specification needs ${name} as it was passed, but ${code.name} assigns to it`,
          "copy it to a local first",
        );
    }
  }
}
