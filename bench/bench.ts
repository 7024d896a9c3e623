/** `npm run bench -- NAME [argument…]` runs one benchmark. Without a name, it lists them. */

const USAGE_EXIT_CODE = 64;

/** Each module runs its benchmark when it is imported. */
const BENCHMARKS: readonly (readonly [usage: string, about: string, run: () => Promise<unknown>])[] = [
  ["spin [--quick] [--large] [--rounds N]", "searches, beside C and SPIN", () => import("./spin.ts")],
  [
    "stateright [--quick] [--rows WORDS] [--rounds N]",
    "refinement, beside Stateright",
    () => import("./stateright/measure-stateright.ts"),
  ],
  ["histories", "linearizability, beside Porcupine", () => import("./histories.ts")],
  ["response [--rounds N]", "the time to a small verdict", () => import("./response.ts")],
  ["programs", "programs in .ado", () => import("./programs/measure-programs.ts")],
  ["machines REDIS_URL", "one search in two processes", () => import("./machines.ts")],
  ["implementations", "compiled C, beside its model", () => import("./implementations.ts")],
  ["libraries", "etcd's raft, beside a model", () => import("./libraries.ts")],
  ["reductions", "what each reduction saves", () => import("./reductions.ts")],
  ["race", "--reduce all, beside no reduction", () => import("./race.ts")],
  ["simulations", "how soon random runs find a defect", () => import("./simulations.ts")],
  [
    "sweeps [--held-out] [--against COMMIT] [--simulate]",
    "how soon a sweep finds a defect",
    () => import("./sweeps/measure-sweeps.ts"),
  ],
  ["liveness [PARTICIPANTS…]", "what a liveness property costs", () => import("./liveness.ts")],
  ["composition", "programs on the ADO and over protocols", () => import("./composition.ts")],
  ["effort", "lines and times of models and proofs", () => import("./effort.ts")],
  [
    "proofs [repeat|drop|mutants|infer] [MODEL…]",
    "the bundled proofs, and inferred ones",
    () => import("./proofs.ts"),
  ],
  [
    "planted [SEED [FAULTS]]",
    "how many faults of the prover its own check stops",
    () => import("./planted/measure-faults.ts"),
  ],
  [
    "against COMMIT [--rows WORDS] [--pairs N]",
    "this build's speed, beside a commit's",
    () => import("./against.ts"),
  ],
  [
    "verdicts [COMMIT]",
    "this build's verdicts, beside a commit's",
    () => import("./programs/same-verdicts.ts"),
  ],
];

// Removed, so that a benchmark reads its arguments as if Node had started it.
const [name] = process.argv.splice(2, 1);
const chosen = BENCHMARKS.find(([usage]) => usage.split(" ")[0] === name);
if (chosen !== undefined) {
  const [, , run] = chosen;
  await run();
} else if (name === undefined || name === "--help") {
  process.stdout.write(listing());
} else {
  process.stderr.write(`there is no benchmark "${name}"\n${listing()}`);
  process.exitCode = USAGE_EXIT_CODE;
}

function listing(): string {
  const width = Math.max(...BENCHMARKS.map(([usage]) => usage.length));
  const lines = BENCHMARKS.map(([usage, about]) => `  ${usage.padEnd(width)}  ${about}\n`);
  return `npm run bench -- NAME, where NAME is one of\n${lines.join("")}`;
}
