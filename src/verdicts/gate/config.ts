/** The configuration of `muchado ci`: the runs, their expected results, and the reporters. */

import type { ReductionOptionValue } from "../judge/run.ts";
import type { SweepRanges } from "../sweep/summary.ts";

/** The content of `muchado.config.ts`, `.js` or `.json`. It is validated against `config.schema.json`. */
export interface Config {
  /** The JSON schema, for editors. Muchado ignores it. */
  readonly $schema?: string;
  /** The runs to check, in order. Without `runs`, `proofs`, `sweeps`, `logs` and generated mutants, the bundled models are checked. @minItems 1 */
  readonly runs?: readonly ConfiguredRun[];
  /** The models to prove for all sizes, after the runs. @minItems 1 */
  readonly proofs?: readonly ConfiguredProof[];
  /** The models to sweep, after the proofs. @minItems 1 */
  readonly sweeps?: readonly ConfiguredSweep[];
  /** Logs of real systems, each with the model that must explain it. @minItems 1 */
  readonly logs?: readonly ConfiguredLog[];
  /**
   * Models with a known defect that must be found: by name, by their parent's name, by file, or `true` for all built-in
   * ones.
   * @minItems 1
   * @title true, or a list of mutants
   */
  readonly mutants?: true | readonly (string | ConfiguredMutant)[];
  /** The limits for the whole suite. */
  readonly budget?: Budget;
  /** The limits for each run that has no `budget` of its own. */
  readonly runBudget?: Budget;
  /** How often each action, fault and event has to happen in each complete run. */
  readonly coverage?: number;
  /** The folder of the certificates, relative to the configuration; `false` keeps none. @title a folder, or false */
  readonly certificates?: string | false;
  /** The file of known violations, relative to the configuration; by default `muchado.known.json`, if there is one. */
  readonly known?: string;
  /** As with `--reporter`: `junit=report.xml`. Files are relative to the configuration. */
  readonly reporters?: readonly string[];
  /** The number of worker threads; by default one for each core. @minimum 1 @maximum 256 */
  readonly workers?: number;
}

/** One model at given bounds, with the expected result. */
export interface ConfiguredRun {
  /** A name from `muchado list`, or a model file relative to the configuration. */
  readonly target: string;
  readonly bounds?: { readonly [name: string]: number };
  readonly faults?: { readonly [name: string]: number };
  /** The names of the properties to check; by default the model's default properties. @minItems 1 */
  readonly properties?: readonly string[];
  /** The names of properties to leave out. @minItems 1 */
  readonly skip?: readonly string[];
  /** As with `--reduce`; by default `"none"`. */
  readonly reduce?: ReductionOptionValue;
  /** The expected verdict; by default the one that the model declares. */
  readonly expected?: "holds" | "violated";
  /**
   * The violation that is expected, or several: each an id as `check --all` prints it, or a property. Any other fails the run.
   * @minItems 1
   * @title an id or a property, or a list of them
   */
  readonly violation?: string | readonly string[];
  /** Figures that a complete run has to have. */
  readonly counts?: StateSpaceCounts;
  /** How often these actions, faults and events must happen. It overrides the suite's `coverage`. */
  readonly coverage?: { readonly [name: string]: number };
  /** Actions, faults, events and witnesses that cannot occur at these bounds, so that the run is not vacuous without them. */
  readonly absent?: readonly string[];
  readonly budget?: Budget;
}

/** A model to prove, as with `muchado prove`: a bound that is given is fixed, and a fault with 0 is left out. */
export interface ConfiguredProof
  extends Pick<ConfiguredRun, "target" | "bounds" | "faults" | "properties" | "expected" | "absent"> {
  /** Whether to assume that no step gives a field a value outside its type. */
  readonly assumeInRange?: boolean;
  readonly budget?: Pick<Budget, "seconds">;
}

/** A model to sweep, as with `muchado sweep`. It passes if it finds no new violation, and completes some check. */
export interface ConfiguredSweep extends Pick<ConfiguredRun, "target" | "properties" | "skip" | "reduce"> {
  /** A number fixes a bound, and `{ min, max }` limits it. */
  readonly bounds?: SweepRanges;
  readonly faults?: SweepRanges;
  /** The folder in which results are kept for the next sweep, relative to the configuration. */
  readonly results?: string;
  /** With one worker, it fixes the order of the searches. Without it, each sweep tries other choices. @minimum 0 */
  readonly seed?: number;
  /** It takes five minutes unless `seconds` says otherwise. */
  readonly budget?: Pick<Budget, "seconds" | "memory">;
}

/** A log that a model must explain, as with `muchado validate`. Its files are relative to the configuration. */
export interface ConfiguredLog {
  /** A file of JSON lines, several that belong together, or a folder of independent logs. @minItems 1 */
  readonly log: string | readonly string[];
  readonly target: string;
  /** The file that maps events to the model's actions. */
  readonly mapping: string;
  readonly bounds?: { readonly [name: string]: number };
  readonly faults?: { readonly [name: string]: number };
  /** @minItems 1 */
  readonly properties?: readonly string[];
  /** `fill`, `back` and `skew` are the flags of `muchado validate`. */
  readonly fill?: number;
  readonly back?: number;
  readonly skew?: number;
  /** Here `states` limits the states that are searched for one event. */
  readonly budget?: Pick<Budget, "seconds" | "states">;
}

/** A mutant, or any model with a known defect, in which a violation must be found. */
export interface ConfiguredMutant {
  readonly target: string;
  /** Whether the target is correct, and its mutants are generated. It then fails if only larger bounds catch one. */
  readonly generate?: boolean;
  /** Bounds at which it has to be caught. */
  readonly bounds?: { readonly [name: string]: number };
  readonly faults?: { readonly [name: string]: number };
}

export interface StateSpaceCounts {
  readonly states?: number;
  readonly transitions?: number;
  readonly depth?: number;
}

/** The limits of a run. A run that reaches one is inconclusive. */
export interface Budget {
  /** @exclusiveMinimum 0 @maximum 2000000 */
  readonly seconds?: number;
  /** @minimum 1 */
  readonly states?: number;
  /**
   * Bytes, or an amount such as `500M`.
   * @minimum 1
   * @pattern ^[0-9]+([.][0-9]+)?([kKmMgGtT]?)(i?[bB])?$
   * @title an amount of memory such as 500M
   */
  readonly memory?: number | string;
}

/** Declares a configuration. Returns its argument, and gives editors its type. */
export const defineConfig = (config: Config): Config => config;
