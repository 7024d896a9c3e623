/** Leads from a model back to the theorem that it was built from. It loads nothing of the compiler, so any run may ask. */
import {
  type GeneratedSystemHooks,
  generatedSystemHooksOf,
} from "../../../modelling/model/generated-parts.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";

/** A theorem at the bounds of a run, with what the plan of its proof must know. */
export interface InstantiatedTheorem {
  readonly compiled: CompiledTheorem;
  /** The sizes that a proof can leave open. */
  sizes(): string[];
  /** The names of the invariants that the user has written. */
  invariants(): string[];
}

/** What the system of a program hands to the engine. */
export interface GeneratedProgramParts extends GeneratedSystemHooks {
  readonly theorem?: InstantiatedTheorem;
}

/** `undefined` if the model is no program. */
export const theoremOfInstance = (instance: Instance): InstantiatedTheorem | undefined =>
  (generatedSystemHooksOf(instance) as GeneratedProgramParts).theorem;

/** Why a proof cannot cover a theorem; `undefined` if it can. */
export function unprovableReason({ claim, protocol, expected }: CompiledTheorem): string | undefined {
  if (protocol !== undefined)
    return `it runs over ${protocol.name}: prove the theorem without \`over\`, and name ${protocol.name} beside it`;
  if (expected === "violated") return "it is a counterexample, which check finds";
  return ["implements", "always", "never"].includes(claim.kind)
    ? undefined
    : "a proof covers implements, always and never";
}
