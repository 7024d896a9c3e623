/** Declares the commands and their options as data, for the parser and the help. */

import { count } from "../../../reports/text/figures.ts";
import { STRATEGIES } from "../../../search/simulate/strategy.ts";
import { defaultLimits } from "../../../verdicts/validate/limits.ts";
import {
  CHECKPOINT_SECONDS,
  DEFAULT_RUNS,
  DEFAULT_STEPS,
  ESTIMATE_SECONDS,
  MACHINES,
  PROOF_STATES,
  STANDARD_PARTS,
  SWEEP_SECONDS,
} from "../../runner/plan/defaults.ts";
import { bounds, flag, known, type Option, output, queue, runs, search, text } from "./common-options.ts";
import { optionWords } from "./option-words.ts";

/** The positional arguments of a command: any number, or at most one. */
interface Operand {
  readonly name: string;
  readonly isMany: boolean;
  readonly about: string;
}

export interface CommandInfo {
  readonly about: string;
  readonly operand?: Operand;
  readonly options: { readonly [option: string]: Option };
}

const targets = (about: string): Operand => ({ name: "target", isMany: true, about });

const traceFile: Operand = {
  name: "trace",
  isMany: false,
  about: "a file that `muchado check --out DIR` wrote; by default the last violation found in this folder",
};

export const commands = {
  init: {
    about: "write a small working project into this folder; without a kind, list the kinds",
    operand: {
      name: "kind",
      isMany: false,
      about: "protocol, application, javascript, go, rust, java or python",
    },
    options: {},
  },
  check: {
    about: "check models exhaustively; without a target, a quick tour of the bundled ones",
    operand: targets(
      "a name from `muchado list`, or a file (.ts, .js, .mjs, .ado), optionally with :export or :theorem",
    ),
    options: {
      ...bounds,
      reduce: text(
        "HOW",
        "all (whatever suits the run), none, or some of symmetry, roles, dead (values) and order (partial order); auto uses symmetry for a program with three or more clients",
        "auto",
      ),
      watch: flag("keep running, and check again whenever a model file is saved"),
      all: flag("go on after a violation, until every property is decided, and report each distinct one"),
      ...known,
      ...search,
      seed: text("N", "ignored: an exhaustive search makes no random choices"),
      disk: text("FOLDER", "keep the states in a file in this folder, and only the latest of them in memory"),
      "max-disk": text("SIZE", "fail when that file reaches this size; by default a quarter of what is free"),
      checkpoint: text("PATH", "when a run is stopped, write a checkpoint to this file or folder"),
      "checkpoint-every": text(
        "N",
        `also write the checkpoint every N seconds; by default ${CHECKPOINT_SECONDS}`,
      ),
      resume: text("PATH", "continue from the checkpoint in this file, or from those in this folder"),
      queue: queue("the states"),
      machines: text("N", `how many processes share the states, including this one; by default ${MACHINES}`),
      ...runs,
      ...output,
    },
  },
  sweep: {
    about: "check one choice of bounds and faults after another, until one is violated",
    operand: targets("at least one, as for `check`"),
    options: {
      "max-seconds": text("N", "how long to sweep each target", String(SWEEP_SECONDS)),
      bound: text("NAME=N", "fix a bound, or limit it as in nodes=3..5 or request=..2 (repeatable)"),
      faults: text("NAME=N,…", "fix or limit how often each fault can happen (repeatable)"),
      results: text("FOLDER", "keep the results in this folder, and go on from those that it has"),
      seed: text("N", "with --workers 1, repeat the searches of this seed in the same order"),
      queue: queue("the searches and random runs"),
      all: flag("go on after a violation until the time is up, and report each distinct one"),
      ...known,
      skip: runs.skip,
      reduce: text("HOW", "check with these reductions, as `check` takes them", "auto"),
      workers: search.workers,
      "max-memory": search["max-memory"],
      "step-seconds": search["step-seconds"],
      quiet: search.quiet,
      property: runs.property,
      out: runs.out,
      html: runs.html,
      "trace-format": runs["trace-format"],
      "no-types": runs["no-types"],
      verbose: runs.verbose,
      ...output,
    },
  },
  prove: {
    about: "prove models and programs for all sizes by induction; without a target, the bundled protocols",
    operand: targets("a name from `muchado list`, or a model file (.ts, .js, .mjs), optionally with :export"),
    options: {
      bound: text("NAME=N", "fix a bound, which is otherwise free (repeatable)"),
      faults: text("NAME=N,…", "0 leaves a fault out; any other may happen any number of times (repeatable)"),
      property: text("NAME", "prove this property only, with all conjuncts (repeatable)"),
      infer: flag("look for the conjuncts that are missing, and prove the model with them"),
      seed: text("N", "sample other states for --infer"),
      watch: flag("keep running, and prove again whenever a model file is saved"),
      solver: text("PROGRAM", "the Z3 to run; by default the package z3-solver, or else z3 on the PATH"),
      "assume-in-range": flag(
        "assume that no step gives a field a value outside its type; the verdict says so",
      ),
      fresh: flag("ask the solver again, even about obligations that have not changed"),
      workers: search.workers,
      "max-states": text(
        "N",
        `search this many states before the induction; by default ${count(PROOF_STATES)}`,
      ),
      "max-seconds": search["max-seconds"],
      "step-seconds": search["step-seconds"],
      quiet: search.quiet,
      inconclusive: text("HOW", "warn or fail: how not inductive and unknown affect the exit code", "fail"),
      out: text(
        "FOLDER",
        "write the result as JSON, inferred conjuncts, the obligations as SMT-LIB, and each trace to this folder",
      ),
      html: runs.html,
      "trace-format": runs["trace-format"],
      "no-types": runs["no-types"],
      verbose: runs.verbose,
      ...output,
    },
  },
  simulate: {
    about:
      "run random walks at bounds too large to check; a violation is shrunk, and finding none proves nothing",
    operand: targets("a name from `muchado list`, or a model file (.ts, .js, .mjs, .ado)"),
    options: {
      ...bounds,
      runs: text("N", `stop after this many random runs; ${DEFAULT_RUNS} unless a time is given`),
      "max-seconds": search["max-seconds"],
      steps: text("N", `the maximum length of a run; by default ${DEFAULT_STEPS}`),
      keep: text(
        "WHICH",
        "all or covering: write runs to --out, as JSON and ITF, for tests; covering keeps those with a new action or a new pair of consecutive actions",
      ),
      strategy: text("NAME", `how steps are chosen: ${STRATEGIES.join(", ")}`),
      seed: text("N", "repeat the runs of this seed"),
      path: text("PATH", "repeat only this run of the seed"),
      queue: queue("the runs"),
      "step-seconds": search["step-seconds"],
      workers: search.workers,
      quiet: search.quiet,
      ...runs,
      ...output,
    },
  },
  worker: {
    about: "work on every `simulate --queue` and `check --queue` of the same server, until interrupted",
    options: {
      queue: text("URL", "the address of a Redis server, such as redis://127.0.0.1:6379"),
      workers: search.workers,
      "max-memory": search["max-memory"],
      quiet: flag("do not print which jobs it joins"),
    },
  },
  mutants: {
    about:
      "show which defects a check catches: known ones, or with --generate those that it plants in a target",
    operand: targets("a mutant, or a model to run all of its mutants; with --generate, as for `check`"),
    options: {
      generate: flag("plant one small mistake at a time, and report those that the check passes"),
      bound: text("NAME=N", "with --generate, set a bound of the target (repeatable)"),
      faults: text("NAME=N,…", "with --generate, how often each fault can happen (repeatable)"),
      property: text("NAME", "with --generate, check this property only (repeatable)"),
      ...search,
      "max-states": text("N", "stop each search after this many states"),
      "max-seconds": text("N", "stop each run after this time, in seconds; with --generate, each target"),
      ...output,
    },
  },
  show: {
    about: "show the last violation, or a trace file, step by step",
    operand: traceFile,
    options: {
      verbose: flag("print every field that a step changes"),
      full: flag("print whole states, and not just what changed"),
      only: text("FIELD", "print only what changes in this field, and the steps that change it"),
      from: text("N", "begin at this step; 0 is the first state"),
      to: text("N", "end at this step"),
      html: text("FILE", "write a page with the trace to this file instead; it opens in any browser"),
      export: text(
        "FORMAT",
        "itf, itf-nested, mermaid, svg or inputs: print the trace in that format instead",
      ),
      out: text("FILE", "write the export to this file"),
      ...output,
    },
  },
  replay: {
    about: "run the last violation, or a trace file, on the current version of its model",
    operand: traceFile,
    options: {
      target: text("TARGET", "another model to run the trace on, such as a repaired one"),
      verbose: flag("print every field that a step changes"),
      "step-seconds": search["step-seconds"],
      ...output,
    },
  },
  linearize: {
    about: "decide whether recorded histories are linearizable",
    operand: {
      name: "history",
      isMany: true,
      about:
        "a file of JSON lines, EDN, CSV or Jepsen's console output, or a folder of such files; - is standard input",
    },
    options: {
      spec: text(
        "SPEC",
        "the specification: register, kv, lock, set, queue, stack, counter, bank, list-append, FILE.ado:Name, or FILE.ts:export",
      ),
      consistency: text(
        "LEVEL",
        "linearizable, which is the default, or for transactions a level by its name in Elle, such as serializable, strong-session-snapshot-isolation or read-committed",
      ),
      join: flag("read all files as one history, such as one file for each client"),
      initial: text(
        "VALUE",
        "the object's initial value, for instance 0; for kv, the value of an absent key",
      ),
      "max-configurations": text(
        "N",
        "stop after this many configurations; 4,000,000 unless there is a time limit",
      ),
      "max-seconds": search["max-seconds"],
      "max-memory": text("SIZE", "stop when configurations take this much memory; by default 1G"),
      "step-seconds": search["step-seconds"],
      inconclusive: runs.inconclusive,
      quiet: search.quiet,
      ...output,
    },
  },
  validate: {
    about: "decide whether the log of a real system is a run of a model",
    operand: {
      name: "log",
      isMany: true,
      about:
        "a file of JSON lines, one event each, optionally gzipped; several files are read as one log; in a folder, each file is a log of its own; - is standard input",
    },
    options: {
      target: text("TARGET", "the model: a name from `muchado list`, or a file"),
      mapping: text(
        "FILE",
        "a file (.ts, .js) that exports the mapping from events to actions, optionally with :export",
      ),
      bound: text(
        "NAME=N",
        "set a bound of the model, unless the mapping takes it from the log (repeatable)",
      ),
      faults: text(
        "NAME=N,…",
        "how often each fault can happen; by default any number of times (repeatable)",
      ),
      property: text("NAME", "check this property only (repeatable)"),
      fill: text(
        "N",
        "the maximum number of unlogged steps to fill in for one event",
        String(defaultLimits.fill),
      ),
      back: text("N", "how many events the search may backtrack", String(defaultLimits.back)),
      skew: text(
        "MS",
        "the maximum difference between the nodes' clocks, in milliseconds",
        String(defaultLimits.skew),
      ),
      "max-states": text(
        "N",
        `search at most this many states for one event; by default ${count(defaultLimits.places)}`,
      ),
      "max-seconds": search["max-seconds"],
      "step-seconds": search["step-seconds"],
      inconclusive: runs.inconclusive,
      out: text("FILE", "write the run to this file, for `muchado show` and `muchado replay`"),
      quiet: search.quiet,
      ...output,
    },
  },
  estimate: {
    about: "give a lower bound on the states of a check, and estimate its cost from smaller bounds",
    operand: targets("as for `check`"),
    options: {
      ...bounds,
      property: text("NAME", "estimate a check of this property only (repeatable)"),
      reduce: text("HOW", "estimate a check with these reductions, as `check` takes them", "none"),
      "max-seconds": text("N", `how many seconds to measure for; by default ${ESTIMATE_SECONDS}`),
      "step-seconds": search["step-seconds"],
      quiet: search.quiet,
      ...output,
    },
  },
  ci: {
    about: "run a suite with gates, for a pipeline; without a configuration, that of the bundled models",
    options: {
      config: text("FILE", "the configuration; by default muchado.config.ts, .js or .json in this folder"),
      reporter: text(
        "NAME",
        "text, json, junit, sarif, markdown or github, with =FILE to write it to a file; or html=FOLDER (repeatable)",
      ),
      certify: flag("write the certificates that are missing or out of date"),
      accept: flag("add all new violations to the file of known ones, and remove those that are gone"),
      shard: text("I/N", "run only part I of N of the suite, and save its results"),
      parts: text("DIR", `the folder for the results of --shard; by default ${STANDARD_PARTS}`),
      merge: text("DIR", "run nothing, and combine the results of the shards in this folder"),
      fresh: flag("repeat the searches of certified models, even if they have not changed"),
      verbose: runs.verbose,
      "step-seconds": search["step-seconds"],
      workers: search.workers,
      quiet: search.quiet,
      ...output,
    },
  },
  list: {
    about: "list the bundled models, or the bounds, faults and properties of a target",
    operand: targets("as for `check`"),
    options: { verbose: flag("without a target, describe every model and mutant"), ...output },
  },
  explain: {
    about: "explain an assumption, a built-in property or a rule of the ADO; without an id, list them",
    operand: {
      name: "id",
      isMany: true,
      about: "as a report names it, such as javascript, refines-ado or PullPre",
    },
    options: { "no-color": output["no-color"] },
  },
  mcp: {
    about: "run a Model Context Protocol server for assistants, on standard input and output",
    options: {},
  },
  format: {
    about: "format .ado programs in place, keeping their comments",
    operand: { name: "program", isMany: true, about: "a file that ends in .ado" },
    options: { check: flag("write nothing, and exit with 1 if a file would change") },
  },
  "language-server": {
    about: "run a Language Server Protocol server for .ado, on standard input and output",
    options: {
      stdio: flag("accepted, since editors pass it; it changes nothing"),
      clientProcessId: text("PID", "accepted, since editors pass it; the server ends with its input"),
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
      ...bounds,
      property: text("NAME", "the property to watch at the start"),
      trace: text("FILE", "begin where this trace ends"),
      port: text("N", "listen on this port; by default any free port"),
      open: flag("open the page in a browser"),
      "step-seconds": search["step-seconds"],
    },
  },
} satisfies { readonly [command: string]: CommandInfo };

export type Command = keyof typeof commands;

/** A command with its operand, as the parser and the help write it. */
export function commandForm(name: string, { operand }: CommandInfo): string {
  return operand === undefined ? name : `${name} [${operand.name}${operand.isMany ? ".." : ""}]`;
}

/** The first word that is not an option. It should name a command. */
export function commandWord(words: readonly string[]): string | undefined {
  return optionWords(words).find((word) => !word.startsWith("-"));
}

export function isCommand(word: string | undefined): word is Command {
  return word !== undefined && Object.hasOwn(commands, word);
}
