/** Decides which sizes of a program a proof leaves open: the number of clients, and the constants that only theorems give. */

import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import { termAndSubterms, termsOfInstruction } from "../compile/control-flow-graph.ts";
import type { BoundOrConstantSetting, Theorem } from "../syntax/ast.ts";
import { printTheoremLine } from "../syntax/print.ts";
import { expressionsIn } from "../syntax/visit.ts";
import { isBoundName } from "../types/check-theorem.ts";
import type { TypedProgram } from "../types/typed.ts";
import { type AbstractProgram, abstractProgram } from "./abstract-program.ts";

export interface ProgramSizeParameters {
  /** The open sizes, each with its least value. */
  readonly least: ReadonlyMap<string, number>;
  /** Those of the search. */
  readonly clients: number;
}

/** A size from which the theorem computes another constant keeps its value. No initial value can depend on a size. */
export function symbolicSizeNames({ sources }: CompiledTheorem): string[] {
  const { typed, theorem } = sources();
  const used = expressionsIn(theoremConstantSettings(theorem, typed).map(({ value }) => value)).flatMap(
    (one) => (one.kind === "name" ? one.name : []),
  );
  const constants = [...(typed.dapps.get(theorem.claim.subject.text)?.constants ?? [])];
  return ["clients", ...constants.filter((name) => !typed.names.constants.has(name) && !used.includes(name))];
}

export const theoremConstantSettings = (theorem: Theorem, typed: TypedProgram): BoundOrConstantSetting[] =>
  theorem.given.filter(
    (item): item is BoundOrConstantSetting =>
      item.kind === "setting" && !isBoundName(item.name.text, typed.names.constants),
  );

/** A size begins at 1, or at the last member of its family that the program names. */
export function programSizeParametersOf(
  program: AbstractProgram,
  open: readonly string[],
  clients: number,
): ProgramSizeParameters {
  const { procedures, claim, invariants, groups, sources } = program;
  const least = new Map(
    open.map((name) => [name, Math.min(1, (sources.constants.get(name) as number | undefined) ?? 1)]),
  );
  const terms = [
    ...procedures.flatMap(({ code }) => code.instructions.flatMap(termsOfInstruction)),
    ...[...invariants, ...(claim ? [claim] : [])].map(({ term }) => term),
  ];
  for (const term of terms.flatMap(termAndSubterms)) {
    if (term.kind !== "literal" || term.origin?.kind !== "object") continue;
    const { name, member } = term.origin;
    const count = groups.find((group) => group.name === name)?.count ?? "";
    if (least.has(count) && member !== "last") least.set(count, Math.max(least.get(count)!, member));
  }
  return { least, clients };
}

/** The same program with other values for its open constants. */
export function programWithConstants(
  { sources, hasLateRequests }: AbstractProgram,
  values: ReadonlyMap<string, number>,
): AbstractProgram {
  const constants = new Map([...sources.constants, ...[...values].filter(([name]) => name !== "clients")]);
  return abstractProgram({ ...sources, constants }, { hasLateRequests });
}

/** The theorem as a proof has it: without its workload, its bounds and its open constants, but with the sizes that begin above 1. */
export function provedTheoremText(program: AbstractProgram, open: readonly string[]): string {
  const { theorem, typed } = program.sources;
  const given = theoremConstantSettings(theorem, typed).filter(({ name }) => !open.includes(name.text));
  const raised = [...programSizeParametersOf(program, open, 1).least].filter(([, least]) => least > 1);
  return [
    printTheoremLine({ ...theorem, given }),
    ...raised.map(([name, least]) => `for ${name} >= ${least}`),
  ].join(", ");
}
