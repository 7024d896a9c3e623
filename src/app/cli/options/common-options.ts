/** Declares the options that several commands share. */

import { STEP_SECONDS } from "../../../search/explore/threads/watchdog.ts";
import { STANDARD_KNOWN } from "../../../verdicts/gate/known-violations.ts";
import { MEMORY_PERCENT } from "../../runner/plan/defaults.ts";

export interface Option {
  readonly about: string;
  /** The name of its value in the help. A flag has none. */
  readonly value?: string;
  /** Its default value. */
  readonly standard?: string;
}

export const text = (value: string, about: string, standard?: string): Option => ({
  value,
  about,
  ...(standard !== undefined && { standard }),
});
export const flag = (about: string): Option => ({ about });

export const queue = (work: string): Option =>
  text(
    "URL",
    `distribute ${work} among \`muchado worker --queue URL\` processes, through the Redis server at this address, such as redis://127.0.0.1:6379`,
  );

export const output = {
  json: flag("print one JSON document and nothing else"),
  "no-color": flag("print no colours (also NO_COLOR)"),
};

export const search = {
  workers: text("N", "worker threads; by default one for each core"),
  "max-states": text("N", "stop after this many states"),
  "max-depth": text("N", "stop at this depth, in steps from the first states"),
  "max-seconds": text("N", "stop each run after this time, in seconds"),
  "max-memory": text(
    "SIZE",
    `stop when states take this much memory, for instance 4G; by default ${MEMORY_PERCENT} % of what is free`,
  ),
  "step-seconds": text(
    "N",
    `fail if a step, or any other call of the model's code, takes more seconds than this; by default ${STEP_SECONDS}`,
  ),
  quiet: flag("print no progress, and a pass in one line"),
};

export const bounds = {
  bound: text("NAME=N", "set a bound of the model (repeatable)"),
  faults: text("NAME=N,…", "how often each fault can happen (repeatable)"),
};

export const known = {
  known: text("FILE", `the violations that pass; by default those in ${STANDARD_KNOWN}, if there is one`),
  accept: flag("add all violations that are found to that file, and remove those that are gone"),
  forget: text("ID", "first remove this violation from that file (repeatable)"),
  "ignore-known": flag("do not read that file, so that known violations are shown with their traces"),
};

export const runs = {
  property: text("NAME", "check this property only (repeatable)"),
  skip: text("NAME", "leave this property out (repeatable)"),
  inconclusive: text("HOW", "warn or fail: how a run that was stopped early affects the exit code", "fail"),
  out: text(
    "FOLDER",
    "write each run to a JSON file in this folder, and each trace to a file for `muchado show`",
  ),
  html: text("FILE", "write a page with the traces to this file; it opens in any browser"),
  "trace-format": text("FORMAT", "msgpack or json: how traces are written, by default msgpack"),
  coverage: flag("print how often each action, fault and event happened"),
  "no-types": flag("do not type-check a model file, even if TypeScript is installed"),
  verbose: flag("print a report of each run, with every assumption and every field of a trace"),
};
