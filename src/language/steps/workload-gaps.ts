/** Finds what a theorem's workload leaves out: the procedures that nobody calls, and the pairs of calls that never overlap. */

import { remarkOn } from "../../explain/remarks.ts";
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

/** Whether two different clients call these procedures, which may be the same one. */
export function canOverlap({ workloads }: CompiledTheorem, one: string, other: string): boolean {
  const callersOf = (name: string): number[] =>
    workloads.flatMap((calls, client) =>
      calls.flat().some(({ procedure }) => procedure === name) ? client : [],
    );
  return callersOf(one).some((client) => callersOf(other).some((rival) => rival !== client));
}

/** The remarks of a pass on what its workload leaves out. */
export function workloadRemarks(theorem: CompiledTheorem): string[] {
  const uncalled = uncalledProcedures(theorem);
  const called = calledProcedures(theorem);
  const apart = called.flatMap((one, i) =>
    called
      .slice(i)
      .filter((other) => !canOverlap(theorem, one, other))
      .map((other) => `${one} with ${other === one ? "itself" : other}`),
  );
  return [
    ...(uncalled.length > 0 ? [remarkOn("uncalled", { names: uncalled.join(", ") })] : []),
    ...(apart.length > 0 && theorem.bounds.clients > 1
      ? [remarkOn("never-overlap", { pairs: apart.join(", ") })]
      : []),
  ];
}
