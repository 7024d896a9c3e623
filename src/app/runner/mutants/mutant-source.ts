/** Finds the code of a target that its mutants are made of: that of its clients, its program, or its scripts. */

import { runsClientCode } from "../../../modelling/model/generated-parts.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { isTheoremLoadArguments } from "../targets/model-digest.ts";
import { listClientMutants, listProgramMutants, listScriptMutants, type MutantList } from "./list-mutants.ts";
import type { FunctionCoverage } from "./measure-coverage.ts";
import { type ModelScripts, readModelScripts } from "./model-scripts.ts";

export interface MutantSource {
  readonly isClientCode: boolean;
  /** Set if the mutants are made of the model's scripts. Only then does their list depend on the coverage. */
  readonly files?: ModelScripts;
  list(coverage: FunctionCoverage): MutantList;
}

export function readMutantSource(plans: readonly PlannedRun[]): MutantSource {
  // In a file that has both, the models of clients are left to a command that names one of them.
  if (plans.every(({ instance }) => runsClientCode(instance)))
    return { isClientCode: true, list: () => listClientMutants(plans) };
  const theorems = plans.map(({ reference }) => reference.argument).filter(isTheoremLoadArguments);
  if (theorems.length > 0) return { isClientCode: false, list: () => listProgramMutants(theorems) };
  const files = readModelScripts(plans[0]!.file!);
  return { isClientCode: false, files, list: (coverage) => listScriptMutants(plans, files, coverage) };
}
