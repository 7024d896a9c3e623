/** Rejects procedures that are recursive or too large to inline. */

import type { DappDeclaration, Procedure } from "../syntax/ast.ts";
import { expressionsIn, statementsIn } from "../syntax/visit.ts";
import type { TypeCheckerState } from "./checker-state.ts";

/** How many statements a procedure may have with those of all procedures that it calls, and how deep such calls may go. */
const MAX_STATEMENTS = 10_000;
const MAX_CALLS_DEEP = 100;

/** The size of a procedure once its calls are inlined. */
interface Expanded {
  readonly statements: number;
  readonly depth: number;
}

/** Procedures are expanded where they are called: none may lead back to itself, nor grow beyond measure.  */
export function checkProcedureInlining(checking: TypeCheckerState, dapp: DappDeclaration): void {
  const byName = new Map(dapp.procedures.map((procedure) => [procedure.name.text, procedure]));
  const callsOf = new Map(
    dapp.procedures.map((procedure) => {
      const applied = expressionsIn(procedure.body).flatMap((one) =>
        one.kind === "apply" ? [one.name.text] : [],
      );
      return [procedure, applied.flatMap((name) => byName.get(name) ?? [])] as const;
    }),
  );
  const expanded = new Map<Procedure, Expanded>();
  for (const procedure of calleesFirst(callsOf)) {
    const calls = callsOf.get(procedure)!.map((callee) => expanded.get(callee)!);
    const own = statementsIn(procedure.body).length;
    const statements = calls.reduce((sum, call) => sum + call.statements, own);
    const depth = calls.reduce((most, call) => Math.max(most, call.depth + 1), 0);
    const isLarge = statements > MAX_STATEMENTS || depth > MAX_CALLS_DEEP;
    if (isLarge) reportSize(checking, procedure, statements > MAX_STATEMENTS);
    // Report a large procedure once, and not again for every caller.
    expanded.set(procedure, isLarge ? { statements: own, depth: 0 } : { statements, depth });
  }
  for (const procedure of dapp.procedures) {
    if (expanded.has(procedure) || !reaches(callsOf, expanded, procedure)) continue;
    const hint = "procedures are expanded where they are called; use a loop";
    checking.error(procedure.name.span, `\`${procedure.name.text}\` calls itself`, hint);
  }
}

type Calls = ReadonlyMap<Procedure, readonly Procedure[]>;

/** The procedures that lead back to none, each behind those that it calls. */
function calleesFirst(callsOf: Calls): Procedure[] {
  const callers = new Map<Procedure, Procedure[]>([...callsOf.keys()].map((procedure) => [procedure, []]));
  const waitsFor = new Map([...callsOf].map(([procedure, calls]) => [procedure, calls.length]));
  for (const [procedure, calls] of callsOf) for (const callee of calls) callers.get(callee)!.push(procedure);
  const ordered = [...callsOf.keys()].filter((procedure) => waitsFor.get(procedure) === 0);
  for (const callee of ordered) {
    for (const caller of callers.get(callee)!) {
      const left = waitsFor.get(caller)! - 1;
      waitsFor.set(caller, left);
      if (left === 0) ordered.push(caller);
    }
  }
  return ordered;
}

/** Whether a procedure leads back to itself, over others that are not `settled`. */
function reaches(callsOf: Calls, settled: ReadonlyMap<Procedure, Expanded>, procedure: Procedure): boolean {
  const reached = new Set<Procedure>();
  const waiting = [...callsOf.get(procedure)!];
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    if (next === procedure) return true;
    if (settled.has(next) || reached.has(next)) continue;
    reached.add(next);
    for (const callee of callsOf.get(next)!) waiting.push(callee);
  }
  return false;
}

function reportSize(checking: TypeCheckerState, { name }: Procedure, isLong: boolean): void {
  const message = isLong
    ? `\`${name.text}\` has more than ${MAX_STATEMENTS} statements, those of the procedures it calls included`
    : `\`${name.text}\` begins a row of more than ${MAX_CALLS_DEEP} procedures that call one another`;
  checking.error(name.span, message, "procedures are expanded where they are called; use loops");
}
