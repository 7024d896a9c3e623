/** Declares the commands that read a trace, a history or a log, with their flags. */

import { formatCount } from "../../../reports/text/figures.ts";
import { defaultValidationLimits } from "../../../verdicts/validate/limits.ts";
import type { CommandDeclaration, CommandOperand } from "./command-declaration.ts";
import {
  flagOption,
  outputOptionDeclarations,
  runOptionDeclarations,
  searchOptionDeclarations,
  textOption,
} from "./common-options.ts";

const traceFile: CommandOperand = {
  name: "trace",
  isMany: false,
  about: "a file that `muchado check --out DIR` wrote; by default the last violation found in this folder",
};

export const fileCommandDeclarations = {
  show: {
    about: "show the last violation, or a trace file, step by step",
    operand: traceFile,
    options: {
      verbose: flagOption("print every field that a step changes"),
      full: flagOption("print whole states, and not just what changed"),
      only: textOption("FIELD", "print only what changes in this field, and the steps that change it"),
      from: textOption("N", "begin at this step; 0 is the first state"),
      to: textOption("N", "end at this step"),
      html: textOption("FILE", "write a page with the trace to this file instead; it opens in any browser"),
      export: textOption(
        "FORMAT",
        "itf, itf-nested, mermaid, svg or inputs: print the trace in that format instead",
      ),
      out: textOption("FILE", "write the export to this file"),
      ...outputOptionDeclarations,
    },
  },
  replay: {
    about: "run the last violation, or a trace file, on the current version of its model",
    operand: traceFile,
    options: {
      target: textOption("TARGET", "another model to run the trace on, such as a repaired one"),
      verbose: flagOption("print every field that a step changes"),
      "step-seconds": searchOptionDeclarations["step-seconds"],
      ...outputOptionDeclarations,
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
      spec: textOption(
        "SPEC",
        "the specification: register, kv, lock, set, queue, stack, counter, bank, list-append, FILE.ado:Name, or FILE.ts:export",
      ),
      consistency: textOption(
        "LEVEL",
        "linearizable, which is the default, or for transactions a level by its name in Elle, such as serializable, strong-session-snapshot-isolation or read-committed",
      ),
      join: flagOption("read all files as one history, such as one file for each client"),
      initial: textOption(
        "VALUE",
        "the object's initial value, for instance 0; for kv, the value of an absent key",
      ),
      "max-configurations": textOption(
        "N",
        "stop after this many configurations; 4,000,000 unless there is a time limit",
      ),
      "max-seconds": searchOptionDeclarations["max-seconds"],
      "max-memory": textOption("SIZE", "stop when configurations take this much memory; by default 1G"),
      "step-seconds": searchOptionDeclarations["step-seconds"],
      inconclusive: runOptionDeclarations.inconclusive,
      quiet: searchOptionDeclarations.quiet,
      ...outputOptionDeclarations,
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
      target: textOption("TARGET", "the model: a name from `muchado list`, or a file"),
      mapping: textOption(
        "FILE",
        "a file (.ts, .js) that exports the mapping from events to actions, optionally with :export",
      ),
      bound: textOption(
        "NAME=N",
        "set a bound of the model, unless the mapping takes it from the log (repeatable)",
      ),
      faults: textOption(
        "NAME=N,…",
        "how often each fault can happen; by default any number of times (repeatable)",
      ),
      property: textOption("NAME", "check this property only (repeatable)"),
      fill: textOption(
        "N",
        "the maximum number of unlogged steps to fill in for one event",
        String(defaultValidationLimits.fill),
      ),
      back: textOption("N", "how many events the search may backtrack", String(defaultValidationLimits.back)),
      skew: textOption(
        "MS",
        "the maximum difference between the nodes' clocks, in milliseconds",
        String(defaultValidationLimits.skew),
      ),
      "max-states": textOption(
        "N",
        `search at most this many states for one event; by default ${formatCount(defaultValidationLimits.places)}`,
      ),
      "max-seconds": searchOptionDeclarations["max-seconds"],
      "step-seconds": searchOptionDeclarations["step-seconds"],
      inconclusive: runOptionDeclarations.inconclusive,
      out: textOption("FILE", "write the run to this file, for `muchado show` and `muchado replay`"),
      quiet: searchOptionDeclarations.quiet,
      ...outputOptionDeclarations,
    },
  },
} satisfies { readonly [command: string]: CommandDeclaration };
