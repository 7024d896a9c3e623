/** Finds a workload that passes the same value twice to parameters that are `fresh`. A search warns of it, and a proof refuses it. */
import type { Theorem } from "../syntax/ast.ts";
import { errorAt, type LanguageError } from "../syntax/errors.ts";
import type { TypedProgram } from "../types/typed.ts";
import { printValue, type Value } from "./values.ts";

interface Call {
  readonly procedure: string;
  readonly arguments: readonly Value[];
}

export function freshArgumentReuseErrors(
  { names, program }: TypedProgram,
  { claim, name }: Theorem,
  workloads: readonly (readonly (readonly Call[])[])[],
): LanguageError[] {
  const procedures = names.dapps.get(claim.subject.text)?.procedures ?? [];
  const isFresh = (procedure: string, i: number): boolean =>
    procedures.find((one) => one.name.text === procedure)?.parameters[i]?.isFresh === true;
  const freshIn = (call: Call): string[] =>
    call.arguments.filter((_, i) => isFresh(call.procedure, i)).map(printValue);
  // A client makes only one of a step's calls.
  const bySteps = workloads.flat().flatMap((calls) => [...new Set(calls.flatMap(freshIn))]);
  const [repeated] = [bySteps, ...workloads.flat(2).map(freshIn)].flatMap((passed) =>
    passed.filter((value, i) => passed.indexOf(value) < i),
  );
  if (repeated === undefined) return [];
  const message = `this workload passes ${repeated} twice as a fresh argument, which a proof assumes never happens`;
  return [
    errorAt(
      program,
      name.span,
      message,
      "make the values differ, for example with `me`, or remove `fresh` where a value is used again",
    ),
  ];
}
