/** Defaults and limits of settings. The help shows them, so this file imports nothing. */

export const CHECKPOINT_SECONDS = 300;
/** The default memory limit, as a percentage of the free memory. */
export const DEFAULT_MEMORY_PERCENT = 60;
export const DEFAULT_SIMULATION_RUNS = 10_000;
/** The default for black-box nodes, where most steps of a random run cost a real call. */
export const DEFAULT_BLACK_BOX_RUNS = 256;
export const DEFAULT_SIMULATION_STEPS = 100;
/** The states that a proof searches before it turns to the solver. */
export const PRE_PROOF_SEARCH_STATES = 30_000;
export const SWEEP_SECONDS = 300;
export const ESTIMATE_SECONDS = 20;
export const DEFAULT_SHARDS_FOLDER = "muchado-parts";

/** The default and the largest number of processes that share a search. */
export const DEFAULT_MACHINES = 2;
export const MAX_MACHINES = 256;

/** The longest that a timer can wait. */
export const MAX_TIMER_SECONDS = 2_000_000;

export const INFERENCE_SEED = 1;

/** How many states are searched for a violation before inference ends without a proof. */
export const POST_INFERENCE_SEARCH_STATES = 3_000_000;

/** How long one step of a generated mutant may take. Mutants loop for ever far more often than models do. */
export const MUTANT_STEP_SECONDS = 5;
