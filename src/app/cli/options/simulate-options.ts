/** Reads and validates the options of `muchado simulate`. Those shared with `check` mean the same. */

import { randomInt } from "node:crypto";
import { didYouMean } from "../../../base/suggestion.ts";
import { MAX_RUNS, MAX_SEED } from "../../../search/simulate/shared.ts";
import { STRATEGIES, type StrategyName } from "../../../search/simulate/strategy.ts";
import { DEFAULT_SIMULATION_RUNS, DEFAULT_SIMULATION_STEPS } from "../../runner/plan/defaults.ts";
import type { SimulationSettings } from "../../runner/plan/settings.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { type CheckCommandOptions, checkOptions } from "./check-options.ts";
import type { RawArguments } from "./command-line.ts";
import { readWholeNumber } from "./option-values.ts";

export interface SimulateOptions extends CheckCommandOptions, SimulationSettings {}

const MAX_STEPS = 1_000_000;

/** @throws UsageError */
export function simulateOptions(typed: RawArguments): SimulateOptions {
  const common = checkOptions(typed);
  const seed = readWholeNumber(typed, "seed", { min: 0, max: MAX_SEED }) ?? randomInt(MAX_SEED);
  const steps = readWholeNumber(typed, "steps", { min: 1, max: MAX_STEPS }) ?? DEFAULT_SIMULATION_STEPS;
  const strategy = strategyNamed(typed.value("strategy"));
  const runs = readWholeNumber(typed, "runs", { min: 1, max: MAX_RUNS });
  const path = readWholeNumber(typed, "path", { min: 0, max: MAX_RUNS - 1 });
  if (path !== undefined && runs !== undefined)
    throw new UsageError("--path names one run, so --runs makes no sense beside it");
  if (path !== undefined && typed.value("seed") === undefined)
    throw new UsageError("--path names a run of a seed: give --seed as well");
  const queue = typed.value("queue");
  const [alone] = ["path", "keep"].filter((option) => typed.value(option) !== undefined);
  if (queue !== undefined && alone !== undefined)
    throw new UsageError(`--queue shares runs with others, and those of --${alone} are done by one process`);
  const time = typed.value("max-seconds");
  const budget = [
    ...(path === undefined ? [] : [`--path ${path}`]),
    ...(runs === undefined && (path ?? time) !== undefined
      ? []
      : [`--runs ${runs ?? DEFAULT_SIMULATION_RUNS}`]),
    ...(time === undefined ? [] : [`--max-seconds ${time}`]),
  ];
  return {
    ...common,
    isSequential: true,
    limits: { ...common.limits, typed: [`--seed ${seed}`, `--steps ${steps}`] },
    workers: path === undefined ? common.workers : 1,
    seed,
    strategy,
    steps,
    from: path ?? 0,
    to: path === undefined ? (runs ?? (time === undefined ? DEFAULT_SIMULATION_RUNS : MAX_RUNS)) : path + 1,
    hasDefaultRuns: (runs ?? path ?? time) === undefined,
    budget: budget.join(" "),
    queue,
  };
}

function strategyNamed(text: string | undefined): StrategyName | undefined {
  if (text === undefined) return undefined;
  const strategy = STRATEGIES.find((name) => name === text);
  if (strategy !== undefined) return strategy;
  const rest = didYouMean(text, STRATEGIES) ?? `the strategies: ${STRATEGIES.join(", ")}`;
  throw new UsageError(`--strategy: there is none called ${JSON.stringify(text)}; ${rest}`);
}
