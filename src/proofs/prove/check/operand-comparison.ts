/**
 * Compares the operands of operators, calls and arrays. The answer of `equal(plan, [1, 2, 3])` is false in nearly all states, whether `plan`
 * is read right or not. So answers alone would hide a misreading, which the operands show at once. They also show code that runs
 * although the formulas leave it out, such as the body of a loop over an array that is misread as empty.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { iterableToArray } from "../../../modelling/schema/drafts/collection.ts";
import type { Interpretation } from "../evaluate/interpretation.ts";
import { runWithinWorkBudget } from "../logic/work.ts";
import { UNKNOWN_CONCRETE_VALUE } from "../values/concrete.ts";
import type { CodeLocation, TranslationWatchpoint } from "../values/execution.ts";
import type { TranslationCheckContext } from "./comparison-context.ts";
import { type ConcreteClaimTests, concreteClaimTests } from "./plain-claims.ts";
import { ConcreteStepRunner, tryModelCode } from "./plain-steps.ts";
import type { ModelTranslation } from "./translation.ts";
import { OperandTracingFunctions, type WatchedOperand } from "./watched-code.ts";

/** The steps for going through all iterations of some code, and through a sample of them. Later operands are not compared. */
const MAX_STEPS = { all: 10_000, sample: 200_000 };

type Thinning = <T>(iterations: readonly T[]) => readonly T[];

const ALL: Thinning = (iterations) => iterations;
/** Keeps the first iteration, the last, and one that changes with `run`. */
const sampleFor =
  (run: number): Thinning =>
  (iterations) =>
    iterations.filter((_, i, { length }) => i === 0 || i === length - 1 || i === (run * run) % length);

/** The plain implementation, with copies of the model's functions. */
interface Watched {
  readonly steps: ConcreteStepRunner;
  readonly claims: ConcreteClaimTests;
}

/** The values of one operand, as texts. */
interface Sides {
  readonly place: CodeLocation;
  readonly symbolic: Set<string>;
  readonly real: Set<string>;
  /** Whether the formulas must have all real values. Otherwise they need only have no other in the place of one. */
  readonly isStrict: boolean;
  hasUnknown: boolean;
}

interface Mismatch {
  readonly place: CodeLocation;
  readonly what: string;
}

/** Compares the operands in the states of one size. */
export class OperandTranslationCheck {
  readonly #scene: TranslationCheckContext;
  readonly #operands = new OperandCollector();
  readonly #watched: Watched;
  /** How often each piece of code has run at this size. */
  readonly #runs = new Map<readonly TranslationWatchpoint[], number>();

  constructor({ scope }: ModelTranslation, scene: TranslationCheckContext) {
    const instance = this.#operands.code.of(scene.instance);
    this.#scene = scene;
    this.#watched = { steps: new ConcreteStepRunner(instance), claims: concreteClaimTests(instance, scope) };
  }

  /**
   * Compares the operands of some code that has just run without an error: on a rare branch, and otherwise ever less often.
   * @param run runs that code
   * @throws Difference
   */
  compare(
    watchpoints: readonly TranslationWatchpoint[],
    run: (watched: Watched) => unknown,
    repeat?: Run["repeat"],
  ): void {
    const { world, isRare } = this.#scene;
    const runs = (this.#runs.get(watchpoints) ?? 0) + 1;
    this.#runs.set(watchpoints, runs);
    if (!isRare && !Number.isInteger(Math.log2(runs))) return;
    // A branch may need a large size, where a loop would use up the steps for all code after it.
    const sample = isRare ? sampleFor(runs) : undefined;
    const mismatch = this.#operands.mismatchIn({
      world,
      watchpoints,
      real: () => run(this.#watched),
      repeat,
      sample,
    });
    if (mismatch !== undefined) this.#scene.differ(mismatch.place, mismatch.what);
  }
}

/** One piece of code, as formulas and as it really runs. */
interface Run {
  readonly world: Interpretation;
  readonly watchpoints: readonly TranslationWatchpoint[];
  /** Calls the copies. */
  real(): unknown;
  /** Calls its argument for each call that `real` makes of that code. */
  readonly repeat?: ((evaluate: () => void) => void) | undefined;
  /** Chooses iterations, if all take too long. */
  readonly sample?: Thinning | undefined;
}

/** Collects the operands of a run from both sides. */
export class OperandCollector {
  readonly code = new OperandTracingFunctions((operand, value, isWhole) => {
    if (isWhole || Object(value) !== value) this.#sidesOf(operand, isWhole).real.add(textOf(value));
  });
  readonly #operands = new Map<string, Sides>();
  /** The ranges of the operations whose operands the formulas do not tell. */
  readonly #unwatched = new Set<string>();

  mismatchIn({
    world,
    watchpoints,
    real,
    sample,
    repeat = (evaluate) => evaluate(),
  }: Run): Mismatch | undefined {
    this.#operands.clear();
    const evaluateAll = (): boolean => {
      repeat(() => this.#evaluate(world, watchpoints, ALL));
      return true;
    };
    const isComplete = runWithinWorkBudget(MAX_STEPS.all, evaluateAll) ?? false;
    if (!isComplete && sample)
      runWithinWorkBudget(MAX_STEPS.sample, () => this.#evaluate(world, watchpoints, sample));
    tryModelCode(real);
    const mismatch = this.#mismatch(isComplete);
    if (mismatch === undefined || isComplete) return mismatch;
    // The real value may be among those that took too many steps.
    evaluateAll();
    return this.#mismatch(true);
  }

  #sidesOf({ place, side }: WatchedOperand, isWhole: boolean): Sides {
    const blank = (): Sides => ({
      place,
      symbolic: new Set(),
      real: new Set(),
      isStrict: !isWhole && place.isOfModel(),
      hasUnknown: false,
    });
    return getOrCreate(this.#operands, `${place.range()} ${side} ${isWhole}`, blank);
  }

  /** @param isComplete whether all values of the formulas are at hand */
  #mismatch(isComplete: boolean): Mismatch | undefined {
    for (const { place, symbolic, real, isStrict, hasUnknown } of this.#operands.values()) {
      if (hasUnknown || this.#unwatched.has(place.range())) continue;
      // The formulas may have more values, since not every real function has a copy.
      const theirs = [...real].find((text) => !symbolic.has(text));
      if (theirs === undefined) continue;
      const ours = [...symbolic].find((text) => !real.has(text));
      if (ours !== undefined) return { place, what: `this uses ${theirs}, and in the formulas ${ours}` };
      if (isStrict && isComplete)
        return { place, what: `this uses ${theirs}, and the formulas leave that out` };
    }
    return undefined;
  }

  #evaluate(world: Interpretation, watchpoints: readonly TranslationWatchpoint[], thinned: Thinning): void {
    for (const watchpoint of watchpoints) {
      if (watchpoint.kind === "loop" && world.holds(watchpoint.when))
        for (const data of thinned(watchpoint.loop.run(world).iterations))
          world.with(watchpoint.loop.variables, data, () =>
            this.#evaluate(world, watchpoint.watchpoints, thinned),
          );
      if (watchpoint.kind === "unwatched")
        for (const { range } of watchpoint.places) this.#unwatched.add(range());
      if (watchpoint.kind !== "operands" || !world.holds(watchpoint.when)) continue;
      const { place } = watchpoint;
      for (const [side, data] of watchpoint.valuesIn(world).entries()) {
        const sides = this.#sidesOf({ place, side }, watchpoint.isWhole);
        if (isKnown(data)) sides.symbolic.add(textOf(data));
        else sides.hasUnknown = true;
      }
    }
  }
}

const isKnown = (data: unknown): boolean =>
  typeof data === "object" && data !== null
    ? Object.values(data).every(isKnown)
    : data !== UNKNOWN_CONCRETE_VALUE;

/** The same for a draft and its contents, and for any order of fields. */
function textOf(value: unknown): string {
  if (typeof value !== "object" || value === null)
    return typeof value === "string" ? JSON.stringify(value) : String(value);
  if (Symbol.iterator in value)
    return `[${iterableToArray(value as Iterable<unknown>)
      .map(textOf)
      .join(", ")}]`;
  const fields = Object.keys(value)
    .sort()
    .map((name) => `${name}: ${textOf(Reflect.get(value, name))}`);
  return `{${fields.join(", ")}}`;
}
