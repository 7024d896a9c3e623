/**
 * The `.ado` language: turns each theorem of a program into a model that the checker can search. This file is the entry point
 * `muchado/language`.
 *
 * `syntax` and `parser` turn the text into a syntax tree, and `types` checks it. `compile` lowers procedures and methods to
 * control-flow graphs, and interprets them. `steps` computes what each client can do next, and `theorem` assembles clients, objects
 * and claim into a model. `editor` answers an editor's queries, and the other files in this folder run a program outside a search.
 *
 * Only a program without errors is compiled. A client rests only between calls or before a pull, an invocation or a push, and its
 * local computation is deterministic. So a search interleaves those operations and the starts of calls, and never single
 * statements.
 */

import type { ModelReference } from "../../modelling/model/load.ts";
import type { Model } from "../../modelling/model/model.ts";
import { EvaluationError } from "./compile/evaluate.ts";
import type { ReadFile } from "./parser/join-imports.ts";
import { parseAndCheckProgram } from "./read-program.ts";
import type { LogEntry, ReplicatedLog } from "./replicated-object.ts";
import { type ProgramCall, type ProgramClient, RunnableProgram } from "./runnable-program.ts";
import { errorAt, formatError, formatErrors, type LanguageError } from "./syntax/errors.ts";
import { compileNamedTheorem, theoremModelReference } from "./theorem/load-theorem.ts";
import { theoremModel } from "./theorem/theorem-model.ts";
import { type FindProtocol, theoremProtocolErrors } from "./types/check-protocol.ts";

/** A theorem as a model that can be checked. */
export interface TheoremEntry {
  readonly kind: "theorem";
  readonly name: string;
  readonly model: Model;
  readonly reference: ModelReference;
  /** A reference to the same model that does not depend on the path of the program, so its error messages name no file. */
  readonly origin: ModelReference;
  /** The theorem's application, for running its clients against real replicated logs instead of the model's objects. */
  readonly program: RunnableProgram;
}

/** The protocols that the theorems of a program run over, each once; none for a program with errors. */
export function protocolsOf(source: string, file = "", read?: ReadFile): string[] {
  const checked = parseAndCheckProgram(source, file, read);
  if (!("typed" in checked)) return [];
  const theorems = [...checked.typed.names.theorems.values()];
  return [
    ...new Set(theorems.flatMap(({ protocol }) => (protocol === undefined ? [] : [protocol.name.text]))),
  ];
}

/**
 * All theorems of a program in the order of the file, or its errors. `file` appears in messages, and imports are relative to it. If
 * `known` lists the protocols that exist, an unknown protocol is an error of the program. Otherwise it is reported only when the
 * system of its theorem is built.
 */
export function theoremsOf(
  file: string,
  source: string,
  findProtocol: FindProtocol = () => undefined,
  known?: readonly string[],
  read?: ReadFile,
): { readonly errors: readonly LanguageError[] } | { readonly entries: readonly TheoremEntry[] } {
  const checked = parseAndCheckProgram(source, file, read);
  if (!("typed" in checked) || checked.errors.length > 0) return { errors: checked.errors };
  const { typed } = checked;
  const errors = known === undefined ? [] : theoremProtocolErrors(typed, findProtocol, known);
  if (errors.length > 0) return { errors };
  const { program } = typed;
  const entryOf = (name: string): TheoremEntry => {
    const compiled = compileNamedTheorem(typed, name);
    const over = compiled.protocol && findProtocol(compiled.protocol.name);
    const found = { program, name, ...(over?.kind === "implementation" && { over: over.reference }) };
    const reference = theoremModelReference(found);
    const origin = theoremModelReference({ ...found, program: { ...program, file: "" } });
    const model = theoremModel(compiled, over);
    const runnable = new RunnableProgram(typed, compiled);
    return { kind: "theorem", name, model, reference, origin, program: runnable };
  };
  try {
    return { entries: [...typed.names.theorems.keys()].map(entryOf) };
  } catch (error) {
    // Compiling evaluates constants and initial values, so an error in one of them appears only here.
    if (!(error instanceof EvaluationError)) throw error;
    return { errors: [errorAt(program, error.span, error.message, error.hint)] };
  }
}

export {
  type FindProtocol,
  formatError,
  formatErrors,
  type LanguageError,
  type LogEntry,
  type ProgramCall,
  type ProgramClient,
  type ReadFile,
  type ReplicatedLog,
  type RunnableProgram,
};
