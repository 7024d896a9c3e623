/** Loads one theorem as a model. Worker threads build the model from the syntax tree, so that none has to load the parser. */

import type { AdoImplementation } from "../../../modelling/model/implementation.ts";
import type { ModelReference } from "../../../modelling/model/load.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { type CompiledTheorem, compileTheorem } from "../compile/compile-theorem.ts";
import type { Program } from "../syntax/ast.ts";
import { typeCheckProgram } from "../types/check.ts";
import type { TypedProgram } from "../types/typed.ts";
import { theoremModel } from "./theorem-model.ts";

/** What it takes to build a theorem's model again. */
export interface TheoremLoadArguments {
  /** A program without errors. */
  readonly program: Program;
  /** The name of the theorem. */
  readonly name: string;
  /** A reference to the protocol that the theorem runs over, if any. */
  readonly over?: ModelReference;
}

/** The reference by which another thread loads the model of a theorem. */
export function theoremModelReference(argument: TheoremLoadArguments): ModelReference {
  return { module: import.meta.url, export: "loadTheorem", argument };
}

/** The model of one theorem.  @throws Error if the program has none with that name */
export async function loadTheorem({ program, name, over }: TheoremLoadArguments): Promise<Model> {
  const compiled = compileNamedTheorem(typeCheckProgram(program).typed, name);
  if (over === undefined) return theoremModel(compiled);
  const module = (await import(over.module)) as { readonly [name: string]: AdoImplementation };
  return theoremModel(compiled, {
    kind: "implementation",
    implementation: module[over.export]!,
    reference: over,
  });
}

/** Compiles one theorem of a program without errors.  @throws Error if it has none with that name */
export function compileNamedTheorem(typed: TypedProgram, name: string): CompiledTheorem {
  const theorem = typed.names.theorems.get(name);
  if (theorem === undefined) throw new Error(`there is no theorem called ${name}`);
  return compileTheorem(typed, theorem);
}
