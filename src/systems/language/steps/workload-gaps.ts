/** Finds what a theorem's workload leaves out: the procedures that nobody calls, and the pairs of calls that never overlap. */

import { verdictRemarkText } from "../../../base/explanations/remarks.ts";
import { getOrCreate } from "../../../base/get-or-create.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import { expressionsIn } from "../syntax/visit.ts";

/** The procedures that the clients call, in the order of their declarations. */
export function calledProcedures({ application, workloads }: CompiledTheorem): string[] {
  const called = new Set(workloads.flat(2).map(({ procedure }) => procedure));
  return [...application.procedures.keys()].filter((name) => called.has(name));
}

/**
 * The procedures that a client could call and none does. A procedure that another one calls is a part of that one, and is
 * not listed.
 */
export function uncalledProcedures(theorem: CompiledTheorem): string[] {
  const { application, claim } = theorem;
  const declared = theorem.sources().typed.names.dapps.get(application.name)?.procedures ?? [];
  const parts = declared.flatMap(({ body }) =>
    expressionsIn(body).flatMap((one) => (one.kind === "apply" ? one.name.text : [])),
  );
  const isSpecified = (name: string): boolean =>
    claim.kind === "implements" && claim.specification.methods.has(name);
  const called = calledProcedures(theorem);
  return [...application.procedures.keys()].filter(
    (name) => !called.includes(name) && (!parts.includes(name) || isSpecified(name)),
  );
}

/** Returns a test of whether two different clients call two procedures, which may be the same one. */
export function concurrentCallPredicate({
  workloads,
}: CompiledTheorem): (one: string, other: string) => boolean {
  const callers = new Map<string, Set<number>>();
  for (const [client, calls] of workloads.entries())
    for (const { procedure } of calls.flat()) getOrCreate(callers, procedure, () => new Set()).add(client);
  return (one, other) => {
    const [ofOne, ofOther] = [callers.get(one), callers.get(other)];
    return ofOne !== undefined && ofOther !== undefined && new Set([...ofOne, ...ofOther]).size > 1;
  };
}

/** The remarks of a pass on what its workload leaves out. */
export function workloadCoverageNotes(theorem: CompiledTheorem): string[] {
  const uncalled = uncalledProcedures(theorem);
  const apart = theorem.bounds.clients > 1 ? pairsApart(theorem) : [];
  const rest = apart.length > MAX_PAIRS ? ` and ${apart.length - MAX_PAIRS} more` : "";
  return [
    ...(uncalled.length > 0 ? [verdictRemarkText("uncalled", { names: uncalled.join(", ") })] : []),
    ...(apart.length > 0
      ? [verdictRemarkText("never-overlap", { pairs: apart.slice(0, MAX_PAIRS).join(", ") + rest })]
      : []),
  ];
}

/** The pairs grow with the square of the procedures. */
const MAX_PAIRS = 100;

function pairsApart(theorem: CompiledTheorem): string[] {
  const called = calledProcedures(theorem);
  const canOverlap = concurrentCallPredicate(theorem);
  return called.flatMap((one, i) =>
    called
      .slice(i)
      .filter((other) => !canOverlap(one, other))
      .map((other) => `${one} with ${other === one ? "itself" : other}`),
  );
}
