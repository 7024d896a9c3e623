/** The stage of a program's proof that runs it at random: at the size of its search, and at others. */
import { entry } from "../../../base/entry.ts";
import { Random } from "../../../base/random.ts";
import { programAt, type Sizes } from "../../../systems/language/abstraction/sizes.ts";
import { keyOf } from "../../../systems/language/abstraction/steps.ts";
import { tick } from "../logic/work.ts";
import type { Pace } from "../stages/pace.ts";
import { Comparison } from "./comparison.ts";
import { type FailingRun, upToMistake } from "./failing-run.ts";
import type { Translation } from "./formulas/translation.ts";
import { Guesser } from "./guesses/guesses.ts";
import { type RandomRun, RandomRuns } from "./random-runs.ts";

const RUNS = 120;

/** The steps of a run for each of its clients, and for each place of the program. */
const LENGTH = { client: 8, place: 2 };

/** The numbers of clients, which the runs take in turn. */
const CLIENTS = [2, 1, 3, 2, 6, 2, 4];

/** How often each step is compared with its formulas at each size, both where a state allows it and where not. */
const COMPARISONS = 4;

export class Sampling {
  readonly guesser: Guesser;
  readonly comparison: Comparison;
  readonly #translation: Translation;
  readonly #sizes: Sizes;
  readonly #random: Random;
  readonly #runs = new Map<string, RandomRuns>();
  readonly #compared = new Map<string, number>();
  /** The sizes that have been tried. */
  readonly tried = new Set<string>();

  constructor(translation: Translation, sizes: Sizes, seed: number) {
    this.#translation = translation;
    this.#sizes = sizes;
    this.#random = new Random(seed);
    this.guesser = new Guesser(translation.setting.program, this.#random);
    this.comparison = new Comparison(translation);
  }

  /** @returns a run that goes wrong, if it meets one and `mayFail`.  @throws Misreading */
  async run(pace: Pace, mayFail: boolean): Promise<FailingRun | undefined> {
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
    const runs = entry(
      this.#runs,
      [...constants].join(),
      () => new RandomRuns(constants.size === 0 ? program : programAt(program, constants), this.#random),
    );
    const run = runs.run(clients, LENGTH.client * clients + LENGTH.place * program.places.length);
    const failing = upToMistake(run.first, run.steps);
    this.#compare(
      failing ? { ...run, steps: failing.steps, refused: [] } : run,
      `${clients} ${[...constants]}`,
    );
    if (constants.size === 0 && !failing)
      for (const state of [run.first, ...run.steps.map(({ outcome }) => outcome.state)])
        this.guesser.note(state);
    return failing;
  }

  #compare({ first, steps, refused }: RandomRun, size: string): void {
    if (!this.tried.has(size)) this.comparison.compareFirst(first);
    this.tried.add(size);
    // Late states have most in them.
    for (const { before, move, outcome } of [
      ...refused.map((one) => ({ ...one, outcome: undefined })),
      ...steps,
    ].reverse()) {
      const key = `${size} ${keyOf(move.step)} ${outcome === undefined} ${outcome?.ended === undefined}`;
      this.#compared.set(key, (this.#compared.get(key) ?? 0) + 1);
      if (this.#compared.get(key)! <= COMPARISONS) this.comparison.compareStep(before, move, outcome);
      tick();
    }
  }
}
