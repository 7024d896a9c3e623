/** Reads the properties that a proof does not cover. A search runs them between steps, so they could change what actions do. */

import type { Model } from "../../../modelling/model/model.ts";
import type { ProofScope } from "../../../verdicts/judge/proof.ts";
import { readNamedMember } from "../code/members.ts";
import { runWithinWorkBudget } from "../logic/work.ts";
import { SymbolicSystem } from "../system/symbolic-system.ts";
import { callSymbolicFunction } from "../values/callable.ts";
import { executeSymbolically, NON_STATE_MUTATION_MESSAGE, Unprovable } from "../values/execution.ts";
import { requireConstantString } from "../values/value.ts";

const MAX_STEPS = 300_000;

/**
 * The properties outside the proof whose code cannot be followed to its end.
 * @throws Unprovable if one changes something outside the state
 */
export function untranslatableProperties(model: Model, { fixed, uncovered }: ProofScope): string[] {
  if (uncovered.length === 0) return [];
  const system = new SymbolicSystem(model, { fixed });
  return uncovered.filter((name) => !["from", "test"].every((test) => isRead(system, name, test)));
}

function isRead(system: SymbolicSystem, name: string, test: string): boolean {
  const run = (): void => {
    const property = system.find(name, "properties", "extraProperties");
    // At another size it must not be of a kind with other functions.
    requireConstantString(readNamedMember(property, "kind"));
    const code = readNamedMember(property, test);
    if (code !== undefined) callSymbolicFunction(code, system.draftOfModel(system.arbitrary.copy()));
  };
  try {
    const hazards = runWithinWorkBudget(MAX_STEPS, () => executeSymbolically(false, run))?.hazards;
    // Beyond a limit of the translation, the real code may go a way that was not followed.
    return hazards?.every(({ kind }) => kind !== "limit") ?? false;
  } catch (error) {
    if (error instanceof Unprovable && !error.message.endsWith(NON_STATE_MUTATION_MESSAGE)) return false;
    throw error;
  }
}
