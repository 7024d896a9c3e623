/** A process that plants one fault, and prints what the check of the translation does about it. Its argument is a `Job`. */

import type { Instance } from "../../src/modelling/model/instance.ts";
import { type Fault, plant } from "./faults.ts";

export interface Job {
  readonly fault: Fault;
  /** The samples whose translation runs the faulty code, each with the digest of its right formulas. */
  readonly samples: readonly (readonly [name: string, digest: string])[];
}

/**
 * The first sample in which the fault shows decides between "stopped" and "missed". "Refused" says that the check ended in
 * another way than with a difference, on each sample that the fault changed. That ends a proof too.
 */
export type Finding = "stopped" | "missed" | "refused" | "no difference found" | "same formulas";

/** How many changed samples are checked, and with how many times the effort a miss is sought. */
const MAX_CHANGED = 5;
const LARGE_SHARE = 8;

const { fault, samples }: Job = JSON.parse(process.argv[2]!);
plant(fault);
const { digestOf, instanceOf } = await import("./samples.ts");
const { Difference } = await import("../../src/proofs/prove/check/translation.ts");
const { checked } = await import("../../src/proofs/prove/test/fixtures/checked.ts");

/** As in a proof, but without the solver's states for the branches that are left. */
async function outcomeOf(instance: Instance, share: number): Promise<"differs" | "agrees" | "fails"> {
  try {
    const check = await checked(instance, { share });
    check.varyWitnesses();
    return check.uncompared.length > 0 ? "fails" : "agrees";
  } catch (error) {
    return error instanceof Difference ? "differs" : "fails";
  }
}

async function tried(): Promise<[Finding, samples: readonly string[]]> {
  const [changed, failed]: [string[], string[]] = [[], []];
  for (const [name, digest] of samples) {
    const instance = await instanceOf(name);
    if ((digestOf(instance) ?? digest) === digest) continue;
    const outcome = await outcomeOf(instance, 1);
    if (outcome === "fails") {
      failed.push(name);
      continue;
    }
    if (outcome === "differs") return ["stopped", [name]];
    if ((await outcomeOf(instance, LARGE_SHARE)) === "differs") return ["missed", [name]];
    if (changed.push(name) === MAX_CHANGED) break;
  }
  if (changed.length > 0) return ["no difference found", changed];
  return [failed.length > 0 ? "refused" : "same formulas", failed];
}

console.log(JSON.stringify(await tried()));
