/** Declares the commands and their options as data, for the parser and the help. */

import { STEP_SECONDS } from "../../explore/threads/watchdog.ts";
import { count } from "../../report/text/figures.ts";
import { STRATEGIES } from "../../simulate/strategy.ts";
import { defaultLimits } from "../../validate/limits.ts";
import { optionWords } from "../process/option-words.ts";
import {
  CHECKPOINT_SECONDS,
  DEFAULT_RUNS,
  DEFAULT_STEPS,
  ESTIMATE_SECONDS,
  MACHINES,
  MEMORY_PERCENT,
  STANDARD_PARTS,
} from "./defaults.ts";

export interface Option {
  readonly about: string;
  /** The name of its value in the help. A flag has none. */
  readonly value?: string;
  /** Its default value. */
  readonly standard?: string;
}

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

const text = (value: string, about: string, standard?: string): Option => ({
  value,
  about,
  ...(standard !== undefined && { standard }),
});
const flag = (about: string): Option => ({ about });

const targets = (about: string): Operand => ({ name: "target", isMany: true, about });

const traceFile: Operand = {
  name: "trace",
  isMany: false,
  about: "a file that `muchado check --out DIR` wrote",
};

const output = {
  json: flag("print one JSON document and nothing else"),
  "no-color": flag("print no colours (also NO_COLOR)"),
};

const search = {
  workers: text("N", "worker threads; by default one for each core"),
  "max-states": text("N", "stop after this many states"),
  "max-depth": text("N", "stop after this many steps from the first states"),
  "max-seconds": text("N", "stop each run after this time, in seconds"),
  "max-memory": text(
    "SIZE",
    `stop when states take this much, for instance 4G; by default ${MEMORY_PERCENT} % of what is free`,
  ),
  "step-seconds": text(
    "N",
    `a step, or any other call of the model's code, that takes longer than this is a fault; by default ${STEP_SECONDS}`,
  ),
  quiet: flag("print no progress"),
};

const bounds = {
  bound: text("NAME=N", "a bound of the model (repeatable)"),
  faults: text("NAME=N,…", "how often each fault can happen (repeatable)"),
};

const runs = {
  property: text("NAME", "check this property only (repeatable)"),
  inconclusive: text("HOW", "warn or fail: what a run that was stopped does to the exit code", "fail"),
  out: text(
    "FOLDER",
    "write each run to a JSON file in this folder, and each trace to a file for `muchado show`",
  ),
  html: text("FILE", "write a page with the traces to this file; it opens in any browser"),
  "trace-format": text("FORMAT", "msgpack or json: how traces are written, by default msgpack"),
  coverage: flag("print how often each action, fault and event happened"),
  "no-types": flag("do not check the types of a model file, where TypeScript is installed"),
  verbose: flag("print the theorem, the figures and the witnesses of each of several runs"),
};

export const commands = {
  check: {
    about: "check models exhaustively; without a target, the pinned suite",
    operand: targets(
      "a name from `muchado list`, or a file (.ts, .js, .mjs, .ado), perhaps with :export or :theorem",
    ),
    options: {
      ...bounds,
      reduce: text(
        "HOW",
        "symmetry, order, symmetry,order, or none: what need not be told apart is not; auto: the clients of a program, from three on",
        "auto",
      ),
      watch: flag("stay, and check again whenever a model file is saved"),
      all: flag("go on after a violation, until every property is decided"),
      ...search,
      seed: text(
        "N",
        "accepted, and changes nothing: a search that visits every state draws nothing at random",
      ),
      disk: text("FOLDER", "keep the states in a file in this folder, and only the latest of them in memory"),
      "max-disk": text("SIZE", "fail when that file takes this much; by default a quarter of what is free"),
      checkpoint: text(
        "PATH",
        "leave what a run that is stopped needs to go on in this file, or in this folder",
      ),
      "checkpoint-every": text(
        "N",
        `also write it now and then, with so many seconds between; by default ${CHECKPOINT_SECONDS}`,
      ),
      resume: text("PATH", "go on from the checkpoint in this file, or from those in this folder"),
      queue: text(
        "URL",
        "split the states with those who do `muchado worker --queue URL`; the address of a Redis server",
      ),
      machines: text("N", `how many processes split them, this one included; by default ${MACHINES}`),
      ...runs,
      ...output,
    },
  },
  simulate: {
    about:
      "walk at random beyond what can be checked; a violation is shrunk, and finding none proves nothing",
    operand: targets("a name from `muchado list`, or a model file (.ts, .js, .mjs, .ado)"),
    options: {
      ...bounds,
      runs: text("N", `stop after this many random runs; ${DEFAULT_RUNS} unless a time is given`),
      "max-seconds": search["max-seconds"],
      steps: text("N", `the most steps of a run; ${DEFAULT_STEPS} unless given`),
      keep: text(
        "WHICH",
        "all or covering: write runs to --out, as JSON and ITF, for tests; covering keeps those with an action, or two in a row, that none before had",
      ),
      strategy: text("NAME", `how steps are chosen: ${STRATEGIES.join(", ")}`),
      seed: text("N", "repeat the runs of this seed"),
      path: text("PATH", "of the seed's runs, repeat this one only"),
      queue: text(
        "URL",
        "share the runs with all who do `muchado worker --queue URL`; the address of a Redis server, such as redis://127.0.0.1:6379",
      ),
      "step-seconds": search["step-seconds"],
      workers: search.workers,
      quiet: search.quiet,
      ...runs,
      ...output,
    },
  },
  worker: {
    about:
      "take part in every `simulate --queue` and `check --queue` on the same server, until it is interrupted",
    options: {
      queue: text("URL", "the address of a Redis server, such as redis://127.0.0.1:6379"),
      workers: search.workers,
      "max-memory": search["max-memory"],
      quiet: flag("do not tell in what it takes part"),
    },
  },
  mutants: {
    about: "show which known defects the checker catches, and at which bounds",
    operand: targets("a mutant, or a model whose mutants are meant"),
    options: { ...search, ...output },
  },
  show: {
    about: "show a trace file step by step",
    operand: traceFile,
    options: {
      full: flag("print whole states, and not just what changed"),
      only: text("FIELD", "print only what changes in this field, and the steps that change it"),
      from: text("N", "begin at this step; 0 is the first state"),
      to: text("N", "end at this step"),
      html: text("FILE", "write a page with the trace to this file instead; it opens in any browser"),
      export: text("FORMAT", "itf, mermaid or svg: print the trace in that format instead"),
      out: text("FILE", "write what is exported to this file"),
      ...output,
    },
  },
  replay: {
    about: "run a trace file again, on its model as it is now",
    operand: traceFile,
    options: {
      target: text("TARGET", "another model to run the trace on, such as a repaired one"),
      "step-seconds": search["step-seconds"],
      ...output,
    },
  },
  linearize: {
    about: "decide whether recorded histories are linearizable",
    operand: {
      name: "history",
      isMany: true,
      about: "a file of JSON lines, EDN, CSV or what Jepsen prints, or a folder of such; - is standard input",
    },
    options: {
      spec: text(
        "SPEC",
        "what a history is compared with: register, kv, lock, set, queue, counter, bank, list-append, FILE.ado:Name, or FILE.ts:export",
      ),
      consistency: text(
        "LEVEL",
        "linearizable, which is the default, or for transactions strict-serializable, serializable, snapshot or read-committed",
      ),
      initial: text(
        "VALUE",
        "what the object begins with, for instance 0; for kv, what an absent key reads as",
      ),
      "max-configurations": text(
        "N",
        "stop after this many configurations; 4,000,000 unless there is a time limit",
      ),
      "max-seconds": search["max-seconds"],
      "max-memory": text("SIZE", "stop when configurations take this much; by default 1G"),
      "step-seconds": search["step-seconds"],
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
        "a file of JSON lines, one event each, perhaps packed by gzip; several are read side by side; - is standard input",
    },
    options: {
      target: text("TARGET", "the model: a name from `muchado list`, or a file"),
      mapping: text(
        "FILE",
        "what events are to the model: a file (.ts, .js) that exports a mapping, perhaps with :export",
      ),
      bound: text(
        "NAME=N",
        "a bound of the model, where the mapping does not take it from the log (repeatable)",
      ),
      faults: text(
        "NAME=N,…",
        "how often each fault can happen; by default any number of times (repeatable)",
      ),
      property: text("NAME", "look at this property only (repeatable)"),
      fill: text(
        "N",
        "the most steps that are filled in to explain one more event",
        String(defaultLimits.fill),
      ),
      back: text("N", "how many events back other ways are looked for", String(defaultLimits.back)),
      skew: text("MS", "by how many milliseconds the clocks of nodes disagree", String(defaultLimits.skew)),
      "max-states": text(
        "N",
        `look at this many states for one event at the most; by default ${count(defaultLimits.places)}`,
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
    about: "tell how many states a check has at least, and guess its cost from smaller bounds",
    operand: targets("as for `check`"),
    options: {
      ...bounds,
      property: text("NAME", "as if only this property were checked (repeatable)"),
      reduce: text("HOW", "symmetry, order: as if the check were reduced by them", "none"),
      "max-seconds": text("N", `how long to look at smaller bounds; by default ${ESTIMATE_SECONDS}`),
      "step-seconds": search["step-seconds"],
      quiet: search.quiet,
      ...output,
    },
  },
  ci: {
    about: "run a suite with gates, for a pipeline; without a configuration, the pinned suite",
    options: {
      config: text("FILE", "the configuration; by default muchado.config.ts, .js or .json in this folder"),
      reporter: text(
        "NAME",
        "text, json, junit, sarif, markdown or github, with =FILE where it is not to be printed; or html=FOLDER (repeatable)",
      ),
      certify: flag("write the certificates that are missing or no longer stand"),
      shard: text("I/N", "run one of N parts of the suite only, and write what it came to"),
      parts: text("DIR", `where --shard writes it; by default ${STANDARD_PARTS}`),
      merge: text("DIR", "run nothing: judge the parts in this folder together"),
      fresh: flag("search again what is certified and has not changed"),
      "step-seconds": search["step-seconds"],
      workers: search.workers,
      quiet: search.quiet,
      ...output,
    },
  },
  list: { about: "list the models that can be checked by name", options: output },
  mcp: {
    about: "serve assistants on standard input and output: the Model Context Protocol",
    options: {},
  },
  format: {
    about: "lay out programs in .ado; their files are written anew, comments included",
    operand: { name: "program", isMany: true, about: "a file that ends in .ado" },
    options: { check: flag("write nothing, and exit with 1 if a file would change") },
  },
  "language-server": {
    about: "serve editors on standard input and output: the Language Server Protocol, for .ado",
    options: {},
  },
  completion: {
    about: "print the script with which a shell completes commands, options and names of models",
    options: {},
  },
  explore: {
    about: "walk through a model on a local page, step by step",
    operand: targets("as for `check`; one model"),
    options: {
      ...bounds,
      property: text("NAME", "watch this property at first"),
      trace: text("FILE", "begin where this trace ends"),
      port: text("N", "listen on this port; by default on any that is free"),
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
