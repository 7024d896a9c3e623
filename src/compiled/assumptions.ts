/** What a verdict about compiled nodes rests on, each as a clause. */

import type { RunChoice } from "../model/foreign-code.ts";
import { mayBeOfRust } from "./wasm/producers.ts";

const OF_MEMORY =
  "the code reads no unset variable, and uses no memory beyond an array, a block or the length of a sequence; only some such mistakes are found";
const OF_TARGET =
  "the code does the same as you ship it: without assertions, with 64-bit pointers and longs, and with the compiler, C library, macros and `char` of your system";
/** Muchado does not build such a module, and cannot tell from it which of its crates have the checks. */
const OF_RUST =
  "any Rust code was built with overflow checks and debug assertions, or none of them would fail";
const OF_TRAPS =
  "no call traps: a trap ends the run for all nodes, and drops what that call has sent or stored";
const OF_LATE_CRASHES =
  "no property, guard or action tells a message that was never sent from one that never arrives: a call that crashes after its last store still sends all its messages";
const OF_STRUCTS =
  "the function `structs` lists every field: other bytes count as padding, and keep no value";

export const assumptionsOfRust = (module: Uint8Array): string[] => (mayBeOfRust(module) ? [OF_RUST] : []);

interface CompiledFacts {
  readonly module: Uint8Array;
  readonly describesItself: boolean;
  /** The names of the faults that `crash` has made. */
  readonly crashes: readonly string[];
  readonly volatileFields: readonly string[];
  /** Whether a crash is tried after each effect of a call. */
  readonly crashesAnywhere: boolean;
}

export function assumptionsOf(facts: CompiledFacts, { properties, budgets }: RunChoice): string[] {
  const { module, describesItself, crashes, volatileFields, crashesAnywhere } = facts;
  const canCrash = crashes.some((name) => budgets[name] !== 0);
  return [
    OF_MEMORY,
    OF_TARGET,
    ...assumptionsOfRust(module),
    ...(describesItself ? [OF_STRUCTS] : []),
    ...(properties.includes("no-trap") ? [] : [OF_TRAPS]),
    ...(canCrash && !crashesAnywhere ? [OF_LATE_CRASHES] : []),
    ...(canCrash && volatileFields.length > 0
      ? [`a restart gets none of these back, even if the code stores them: ${volatileFields.join(", ")}`]
      : []),
  ];
}
