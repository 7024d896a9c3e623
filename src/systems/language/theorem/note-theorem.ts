/** Lets `theorem-of.ts` find the theorem of a system. */
import { abstractProgram } from "../abstraction/abstract-program.ts";
import { openSizes } from "../abstraction/sizes.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import { theorems } from "./theorem-of.ts";

export function noteTheorem<System extends object>(system: System, compiled: CompiledTheorem): System {
  theorems.set(system, {
    compiled,
    sizes: () => openSizes(compiled),
    invariants: () => [...new Set(abstractProgram(compiled.sources()).invariants.map(({ name }) => name))],
  });
  return system;
}
