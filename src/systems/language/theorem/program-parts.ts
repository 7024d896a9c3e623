/** Gives the system of a program its generated parts, and among them the theorem that `theorem-of.ts` finds. */

import { type GeneratedParts, setGeneratedParts } from "../../../modelling/model/generated-parts.ts";
import type { System } from "../../../modelling/model/model.ts";
import { abstractProgram } from "../abstraction/abstract-program.ts";
import { openSizes } from "../abstraction/sizes.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import type { ProgramParts } from "./theorem-of.ts";

export function setProgramParts(
  system: System<unknown>,
  compiled: CompiledTheorem,
  parts: GeneratedParts,
): void {
  const all: ProgramParts = {
    ...parts,
    theorem: {
      compiled,
      sizes: () => openSizes(compiled),
      invariants: () => [...new Set(abstractProgram(compiled.sources()).invariants.map(({ name }) => name))],
    },
  };
  setGeneratedParts(system, all);
}
