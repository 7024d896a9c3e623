/** Declares the options that several commands share. */

import { DEFAULT_STEP_TIMEOUT_SECONDS } from "../../../search/explore/threads/watchdog.ts";
import { DEFAULT_KNOWN_VIOLATIONS_FILE } from "../../../verdicts/gate/known-violations.ts";
import { DEFAULT_MEMORY_PERCENT } from "../../runner/plan/defaults.ts";

export interface OptionDeclaration {
  readonly about: string;
  /** The name of its value in the help. A flag has none. */
  readonly value?: string;
  /** Its default value. */
  readonly standard?: string;
}

export const textOption = (value: string, about: string, standard?: string): OptionDeclaration => ({
  value,
  about,
  ...(standard !== undefined && { standard }),
});
export const flagOption = (about: string): OptionDeclaration => ({ about });

export const queueOption = (work: string): OptionDeclaration =>
  textOption(
    "URL",
    `distribute ${work} among \`muchado worker --queue URL\` processes, through the Redis server at this address, such as redis://127.0.0.1:6379`,
  );

export const outputOptionDeclarations = {
  json: flagOption("print one JSON document and nothing else"),
  "no-color": flagOption("print no colours (also NO_COLOR)"),
};

export const searchOptionDeclarations = {
  workers: textOption("N", "worker threads; by default one for each core"),
  "max-states": textOption("N", "stop after this many states"),
  "max-depth": textOption("N", "stop at this depth, in steps from the first states"),
  "max-seconds": textOption("N", "stop each run after this time, in seconds"),
  "max-memory": textOption(
    "SIZE",
    `stop when states take this much memory, for instance 4G; by default ${DEFAULT_MEMORY_PERCENT} % of what is free`,
  ),
  "step-seconds": textOption(
    "N",
    `fail if a step, or any other call of the model's code, takes more seconds than this; by default ${DEFAULT_STEP_TIMEOUT_SECONDS}`,
  ),
  quiet: flagOption("print no progress, and a pass in one line"),
};

export const boundsOptionDeclarations = {
  bound: textOption("NAME=N", "set a bound of the model (repeatable)"),
  faults: textOption("NAME=N,…", "how often each fault can happen (repeatable)"),
};

export const knownFileOptionDeclarations = {
  known: textOption(
    "FILE",
    `the violations that pass; by default those in ${DEFAULT_KNOWN_VIOLATIONS_FILE}, if there is one`,
  ),
  accept: flagOption("add all violations that are found to that file, and remove those that are gone"),
  forget: textOption("ID", "first remove this violation from that file (repeatable)"),
  "ignore-known": flagOption("do not read that file, so that known violations are shown with their traces"),
};

export const runOptionDeclarations = {
  property: textOption("NAME", "check this property only (repeatable)"),
  skip: textOption("NAME", "leave this property out (repeatable)"),
  inconclusive: textOption(
    "HOW",
    "warn or fail: how a run that was stopped early affects the exit code",
    "fail",
  ),
  out: textOption(
    "FOLDER",
    "write each run to a JSON file in this folder, and each trace to a file for `muchado show`",
  ),
  html: textOption("FILE", "write a page with the traces to this file; it opens in any browser"),
  "trace-format": textOption("FORMAT", "msgpack or json: how traces are written, by default msgpack"),
  coverage: flagOption("print how often each action, fault and event happened"),
  "no-types": flagOption("do not type-check a model file, even if TypeScript is installed"),
  verbose: flagOption("print a report of each run, with every assumption and every field of a trace"),
};
