/** Finds the variables that each function and class of a file captures. */

import type { AnyNode, Program } from "acorn";
import { getOrCreate } from "../../../../../base/get-or-create.ts";
import {
  closuresCapturingReference,
  resolveNames,
  type Variable,
} from "../../../../../base/javascript/scopes.ts";

/** A declared name, `this`, `arguments` or `new.target`. */
export interface CapturedVariable {
  readonly name: string;
  readonly isAssigned: boolean;
}

export interface CapturedVariableAnalysis {
  /** What each function or class uses of the scopes around it, without the file's top level. */
  readonly byClosure: ReadonlyMap<AnyNode, ReadonlySet<CapturedVariable>>;
  /** The variables of the top level that a function or class uses. */
  readonly topLevel: ReadonlySet<CapturedVariable>;
}

/** The order of the variables is that of their first uses. Dumps, and so checkpoints, depend on it. */
export function analyzeCapturedVariables(program: Program): CapturedVariableAnalysis {
  const byClosure = new Map<AnyNode, Set<CapturedVariable>>();
  const topLevel = new Set<CapturedVariable>();
  const known = new Map<Variable, CapturedVariable>();
  for (const use of resolveNames(program).uses.values())
    for (const variable of use.candidates) {
      const closures = closuresCapturingReference(use, variable);
      if (closures.length === 0) continue;
      const captured = getOrCreate(known, variable, () => ({
        name: variable.name,
        isAssigned: variable.uses.some(({ isAssignment }) => isAssignment),
      }));
      if (variable.scope.outer === undefined) topLevel.add(captured);
      else for (const closure of closures) getOrCreate(byClosure, closure, () => new Set()).add(captured);
    }
  return { byClosure, topLevel };
}
