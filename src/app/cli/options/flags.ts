/** Declares the commands and their options as data, for the parser and the help. */

import { formatCount } from "../../../reports/text/figures.ts";
import { STRATEGIES } from "../../../search/simulate/strategy.ts";
import {
  CHECKPOINT_SECONDS,
  DEFAULT_MACHINES,
  DEFAULT_SHARDS_FOLDER,
  DEFAULT_SIMULATION_RUNS,
  DEFAULT_SIMULATION_STEPS,
  ESTIMATE_SECONDS,
  PRE_PROOF_SEARCH_STATES,
  SWEEP_SECONDS,
} from "../../runner/plan/defaults.ts";
import type { CommandDeclaration, CommandOperand } from "./command-declaration.ts";
import {
  boundsOptionDeclarations,
  flagOption,
  knownFileOptionDeclarations,
  outputOptionDeclarations,
  queueOption,
  runOptionDeclarations,
  searchOptionDeclarations,
  textOption,
} from "./common-options.ts";
import { fileCommandDeclarations } from "./file-commands.ts";
import { argumentsBeforeDoubleDash } from "./option-words.ts";

const targets = (about: string): CommandOperand => ({ name: "target", isMany: true, about });

export const commandDeclarations = {
  init: {
    about: "write a small working project into this folder; without a kind, list the kinds",
    operand: {
      name: "kind",
      isMany: false,
      about: "protocol, application, client, javascript, go, rust, java or python",
    },
    options: {},
  },
  check: {
    about: "check models exhaustively; without a target, a quick tour of the bundled ones",
    operand: targets(
      "a name from `muchado list`, or a file (.ts, .js, .mjs, .ado), optionally with :export or :theorem",
    ),
    options: {
      ...boundsOptionDeclarations,
      reduce: textOption(
        "HOW",
        "all (whatever suits the run), none, or some of symmetry, roles, dead (values) and order (partial order); auto uses symmetry for a program with three or more clients",
        "auto",
      ),
      watch: flagOption("keep running, and check again whenever a model file is saved"),
      all: flagOption(
        "go on after a violation, until every property is decided, and report each distinct one",
      ),
      ...knownFileOptionDeclarations,
      ...searchOptionDeclarations,
      seed: textOption("N", "ignored: an exhaustive search makes no random choices"),
      disk: textOption(
        "FOLDER",
        "keep the states in a file in this folder, and only the latest of them in memory",
      ),
      "max-disk": textOption(
        "SIZE",
        "fail when that file reaches this size; by default a quarter of what is free",
      ),
      checkpoint: textOption("PATH", "when a run is stopped, write a checkpoint to this file or folder"),
      "checkpoint-every": textOption(
        "N",
        `also write the checkpoint every N seconds; by default ${CHECKPOINT_SECONDS}`,
      ),
      resume: textOption("PATH", "continue from the checkpoint in this file, or from those in this folder"),
      queue: queueOption("the states"),
      machines: textOption(
        "N",
        `how many processes share the states, including this one; by default ${DEFAULT_MACHINES}`,
      ),
      ...runOptionDeclarations,
      ...outputOptionDeclarations,
    },
  },
  sweep: {
    about: "check one choice of bounds and faults after another, until one is violated",
    operand: targets("at least one, as for `check`"),
    options: {
      "max-seconds": textOption("N", "how long to sweep each target", String(SWEEP_SECONDS)),
      bound: textOption("NAME=N", "fix a bound, or limit it as in nodes=3..5 or request=..2 (repeatable)"),
      faults: textOption("NAME=N,…", "fix or limit how often each fault can happen (repeatable)"),
      results: textOption("FOLDER", "keep the results in this folder, and go on from those that it has"),
      seed: textOption("N", "with --workers 1, repeat the searches of this seed in the same order"),
      queue: queueOption("the searches and random runs"),
      all: flagOption("go on after a violation until the time is up, and report each distinct one"),
      ...knownFileOptionDeclarations,
      skip: runOptionDeclarations.skip,
      reduce: textOption("HOW", "check with these reductions, as `check` takes them", "auto"),
      workers: searchOptionDeclarations.workers,
      "max-memory": searchOptionDeclarations["max-memory"],
      "step-seconds": searchOptionDeclarations["step-seconds"],
      quiet: searchOptionDeclarations.quiet,
      property: runOptionDeclarations.property,
      out: runOptionDeclarations.out,
      html: runOptionDeclarations.html,
      "trace-format": runOptionDeclarations["trace-format"],
      "no-types": runOptionDeclarations["no-types"],
      verbose: runOptionDeclarations.verbose,
      ...outputOptionDeclarations,
    },
  },
  prove: {
    about: "prove models and programs for all sizes by induction; without a target, the bundled protocols",
    operand: targets("a name from `muchado list`, or a model file (.ts, .js, .mjs), optionally with :export"),
    options: {
      bound: textOption("NAME=N", "fix a bound, which is otherwise free (repeatable)"),
      faults: textOption(
        "NAME=N,…",
        "0 leaves a fault out; any other may happen any number of times (repeatable)",
      ),
      property: textOption("NAME", "prove this property only, with all conjuncts (repeatable)"),
      infer: flagOption("look for the conjuncts that are missing, and prove the model with them"),
      seed: textOption("N", "sample other states for --infer"),
      watch: flagOption("keep running, and prove again whenever a model file is saved"),
      solver: textOption(
        "PROGRAM",
        "the Z3 to run; by default the package z3-solver, or else z3 on the PATH",
      ),
      "assume-in-range": flagOption(
        "assume that no step gives a field a value outside its type; the verdict says so",
      ),
      fresh: flagOption("ask the solver again, even about obligations that have not changed"),
      workers: searchOptionDeclarations.workers,
      "max-states": textOption(
        "N",
        `search this many states before the induction; by default ${formatCount(PRE_PROOF_SEARCH_STATES)}`,
      ),
      "max-seconds": searchOptionDeclarations["max-seconds"],
      "step-seconds": searchOptionDeclarations["step-seconds"],
      quiet: searchOptionDeclarations.quiet,
      inconclusive: textOption(
        "HOW",
        "warn or fail: how not inductive and unknown affect the exit code",
        "fail",
      ),
      out: textOption(
        "FOLDER",
        "write the result as JSON, inferred conjuncts, the obligations as SMT-LIB, and each trace to this folder",
      ),
      html: runOptionDeclarations.html,
      "trace-format": runOptionDeclarations["trace-format"],
      "no-types": runOptionDeclarations["no-types"],
      verbose: runOptionDeclarations.verbose,
      ...outputOptionDeclarations,
    },
  },
  simulate: {
    about:
      "run random walks at bounds too large to check; a violation is shrunk, and finding none proves nothing",
    operand: targets("a name from `muchado list`, or a model file (.ts, .js, .mjs, .ado)"),
    options: {
      ...boundsOptionDeclarations,
      runs: textOption(
        "N",
        `stop after this many random runs; ${DEFAULT_SIMULATION_RUNS} unless a time is given`,
      ),
      "max-seconds": searchOptionDeclarations["max-seconds"],
      steps: textOption("N", `the maximum length of a run; by default ${DEFAULT_SIMULATION_STEPS}`),
      keep: textOption(
        "WHICH",
        "all or covering: write runs to --out, as JSON and ITF, for tests; covering keeps those with a new action or a new pair of consecutive actions",
      ),
      strategy: textOption("NAME", `how steps are chosen: ${STRATEGIES.join(", ")}`),
      seed: textOption("N", "repeat the runs of this seed"),
      path: textOption("PATH", "repeat only this run of the seed"),
      queue: queueOption("the runs"),
      "step-seconds": searchOptionDeclarations["step-seconds"],
      workers: searchOptionDeclarations.workers,
      quiet: searchOptionDeclarations.quiet,
      ...runOptionDeclarations,
      ...outputOptionDeclarations,
    },
  },
  worker: {
    about: "work for every command with the same `--queue`, until interrupted",
    options: {
      queue: textOption("URL", "the address of a Redis server, such as redis://127.0.0.1:6379"),
      workers: searchOptionDeclarations.workers,
      "max-memory": searchOptionDeclarations["max-memory"],
      quiet: flagOption("do not print which runs it joins"),
    },
  },
  mutants: {
    about:
      "show which defects a check catches: known ones, or with --generate those that it plants in a target",
    operand: targets("a mutant, or a model to run all of its mutants; with --generate, as for `check`"),
    options: {
      generate: flagOption("plant one small mistake at a time, and report those that the check passes"),
      bound: textOption("NAME=N", "with --generate, set a bound of the target (repeatable)"),
      faults: textOption("NAME=N,…", "with --generate, how often each fault can happen (repeatable)"),
      property: textOption("NAME", "with --generate, check this property only (repeatable)"),
      queue: queueOption("the mutants of --generate"),
      ...searchOptionDeclarations,
      "max-states": textOption("N", "stop each search after this many states"),
      "max-seconds": textOption(
        "N",
        "stop each run after this time, in seconds; with --generate, each target",
      ),
      ...outputOptionDeclarations,
    },
  },
  ...fileCommandDeclarations,
  estimate: {
    about: "give a lower bound on the states of a check, and estimate its cost from smaller bounds",
    operand: targets("as for `check`"),
    options: {
      ...boundsOptionDeclarations,
      property: textOption("NAME", "estimate a check of this property only (repeatable)"),
      reduce: textOption("HOW", "estimate a check with these reductions, as `check` takes them", "none"),
      "max-seconds": textOption("N", `how many seconds to measure for; by default ${ESTIMATE_SECONDS}`),
      "step-seconds": searchOptionDeclarations["step-seconds"],
      quiet: searchOptionDeclarations.quiet,
      ...outputOptionDeclarations,
    },
  },
  ci: {
    about: "run a suite with gates, for a pipeline; without a configuration, that of the bundled models",
    options: {
      config: textOption(
        "FILE",
        "the configuration; by default muchado.config.ts, .js or .json in this folder",
      ),
      reporter: textOption(
        "NAME",
        "text, json, junit, sarif, markdown or github, with =FILE to write it to a file; or html=FOLDER (repeatable)",
      ),
      certify: flagOption("write the certificates that are missing or out of date"),
      accept: flagOption("add all new violations to the file of known ones, and remove those that are gone"),
      shard: textOption("I/N", "run only part I of N of the suite, and save its results"),
      parts: textOption("DIR", `the folder for the results of --shard; by default ${DEFAULT_SHARDS_FOLDER}`),
      merge: textOption("DIR", "run nothing, and combine the results of the shards in this folder"),
      fresh: flagOption("repeat the searches of certified models, even if they have not changed"),
      verbose: runOptionDeclarations.verbose,
      "step-seconds": searchOptionDeclarations["step-seconds"],
      workers: searchOptionDeclarations.workers,
      quiet: searchOptionDeclarations.quiet,
      ...outputOptionDeclarations,
    },
  },
  list: {
    about: "list the bundled models, or the bounds, faults and properties of a target",
    operand: targets("as for `check`"),
    options: {
      verbose: flagOption("without a target, describe every model and mutant"),
      ...outputOptionDeclarations,
    },
  },
  explain: {
    about: "explain an assumption, a built-in property or a rule of the ADO; without an id, list them",
    operand: {
      name: "id",
      isMany: true,
      about: "as a report names it, such as javascript, refines-ado or PullPre",
    },
    options: { "no-color": outputOptionDeclarations["no-color"] },
  },
  mcp: {
    about: "run a Model Context Protocol server for assistants, on standard input and output",
    options: {},
  },
  format: {
    about: "format .ado programs in place, keeping their comments",
    operand: { name: "program", isMany: true, about: "a file that ends in .ado" },
    options: { check: flagOption("write nothing, and exit with 1 if a file would change") },
  },
  "language-server": {
    about: "run a Language Server Protocol server for .ado, on standard input and output",
    options: {
      stdio: flagOption("accepted, since editors pass it; it changes nothing"),
      clientProcessId: textOption("PID", "accepted, since editors pass it; the server ends with its input"),
    },
  },
  completion: {
    about: "print a shell completion script for commands, options and model names",
    options: {},
  },
  explore: {
    about: "walk through a model on a local page, step by step",
    operand: targets("as for `check`; one model"),
    options: {
      ...boundsOptionDeclarations,
      property: textOption("NAME", "the property to watch at the start"),
      trace: textOption("FILE", "begin where this trace ends"),
      port: textOption("N", "listen on this port; by default any free port"),
      open: flagOption("open the page in a browser"),
      "step-seconds": searchOptionDeclarations["step-seconds"],
    },
  },
} satisfies { readonly [command: string]: CommandDeclaration };

export type CommandName = keyof typeof commandDeclarations;

/** A command with its operand, as the parser and the help write it. */
export function commandSynopsis(name: string, { operand }: CommandDeclaration): string {
  return operand === undefined ? name : `${name} [${operand.name}${operand.isMany ? ".." : ""}]`;
}

/** The first word that is not an option. It should name a command. */
export function commandWord(words: readonly string[]): string | undefined {
  return argumentsBeforeDoubleDash(words).find((word) => !word.startsWith("-"));
}

export function isCommand(word: string | undefined): word is CommandName {
  return word !== undefined && Object.hasOwn(commandDeclarations, word);
}
