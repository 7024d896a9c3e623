/** The stage of a program's proof that runs it at random: at the size of its search, and at others. */
import { getOrCreate } from "../../../base/get-or-create.ts";
import { Random } from "../../../base/random.ts";
import {
  type ProgramSizeParameters,
  programWithConstants,
} from "../../../systems/language/abstraction/sizes.ts";
import { stepKeyOf } from "../../../systems/language/abstraction/steps.ts";
import { spendOneWorkStep } from "../logic/work.ts";
import type { InterruptibleRunner } from "../stages/pace.ts";
import { InterpreterComparison } from "./comparison.ts";
import { type FailingRun, runPrefixToFirstFailure } from "./failing-run.ts";
import type { ProgramTranslation } from "./formulas/translation.ts";
import { InvariantGuesser } from "./guesses/guesses.ts";
import { type RandomProgramRun, RandomRunGenerator } from "./random-runs.ts";

const RUNS = 120;

/** The steps of a run for each of its clients, and for each place of the program. */
const LENGTH = { client: 8, place: 2 };

/** The numbers of clients, which the runs take in turn. */
const CLIENTS = [2, 1, 3, 2, 6, 2, 4];

/** How often each step is compared with its formulas at each size, both where a state allows it and where not. */
const COMPARISONS = 4;

export class ProgramSampler {
  readonly guesser: InvariantGuesser;
  readonly comparison: InterpreterComparison;
  readonly #translation: ProgramTranslation;
  readonly #sizes: ProgramSizeParameters;
  readonly #random: Random;
  readonly #runs = new Map<string, RandomRunGenerator>();
  readonly #compared = new Map<string, number>();
  /** The sizes that have been tried. */
  readonly tried = new Set<string>();

  constructor(translation: ProgramTranslation, sizes: ProgramSizeParameters, seed: number) {
    this.#translation = translation;
    this.#sizes = sizes;
    this.#random = new Random(seed);
    this.guesser = new InvariantGuesser(translation.setting.program, this.#random);
    this.comparison = new InterpreterComparison(translation);
  }

  /** @returns a run that goes wrong, if it meets one and `mayFail`.  @throws Misreading */
  async run(pace: InterruptibleRunner, mayFail: boolean): Promise<FailingRun | undefined> {
    for (let i = 0; i < RUNS; i++) {
      const failing = await pace.run(() => this.#runOnce(i));
      if (failing !== undefined && mayFail) return failing;
    }
    return undefined;
  }

  /** Guesses name the constants of the search by their values, so only the runs with those values are samples for them. */
  #runOnce(number: number): FailingRun | undefined {
    const { program } = this.#translation.setting;
    const { least } = this.#sizes;
    const clients = least.has("clients") ? CLIENTS[number % CLIENTS.length]! : this.#sizes.clients;
    const others = number % 4 === 3 ? [...least].filter(([name]) => name !== "clients") : [];
    const constants = new Map(others.map(([name, value]) => [name, value + this.#random.below(3)]));
    const runs = getOrCreate(
      this.#runs,
      [...constants].join(),
      () =>
        new RandomRunGenerator(
          constants.size === 0 ? program : programWithConstants(program, constants),
          this.#random,
        ),
    );
    const run = runs.run(clients, LENGTH.client * clients + LENGTH.place * program.places.length);
    const failing = runPrefixToFirstFailure(run.first, run.steps);
    this.#compare(
      failing ? { ...run, steps: failing.steps, refused: [] } : run,
      `${clients} ${[...constants]}`,
    );
    if (constants.size === 0 && !failing)
      for (const state of [run.first, ...run.steps.map(({ outcome }) => outcome.state)])
        this.guesser.note(state);
    return failing;
  }

  #compare({ first, steps, refused }: RandomProgramRun, size: string): void {
    if (!this.tried.has(size)) this.comparison.compareFirst(first);
    this.tried.add(size);
    // Late states have most in them.
    for (const { before, move, outcome } of [
      ...refused.map((one) => ({ ...one, outcome: undefined })),
      ...steps,
    ].reverse()) {
      const key = `${size} ${stepKeyOf(move.step)} ${outcome === undefined} ${outcome?.ended === undefined}`;
      this.#compared.set(key, (this.#compared.get(key) ?? 0) + 1);
      if (this.#compared.get(key)! <= COMPARISONS) this.comparison.compareStep(before, move, outcome);
      spendOneWorkStep();
    }
  }
}
