/** Gives the system of a program its generated parts, and among them the theorem that `theorem-of.ts` finds. */

import {
  type GeneratedSystemHooks,
  setGeneratedSystemHooks,
} from "../../../modelling/model/generated-parts.ts";
import type { System } from "../../../modelling/model/model.ts";
import { abstractProgram } from "../abstraction/abstract-program.ts";
import { symbolicSizeNames } from "../abstraction/sizes.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import type { GeneratedProgramParts } from "./theorem-of.ts";

export function attachGeneratedProgramParts(
  system: System<unknown>,
  compiled: CompiledTheorem,
  parts: GeneratedSystemHooks,
): void {
  const all: GeneratedProgramParts = {
    ...parts,
    theorem: {
      compiled,
      sizes: () => symbolicSizeNames(compiled),
      invariants: () => [...new Set(abstractProgram(compiled.sources()).invariants.map(({ name }) => name))],
    },
  };
  setGeneratedSystemHooks(system, all);
}
