/** For tests: searches with the packed steps of a program, compared with those that run the bodies of its actions. */

import fc from "fast-check";
import { expect } from "vitest";
import { explore } from "../../explore/explore.ts";
import { type Instance, instantiate } from "../../model/instance.ts";
import { packedSteps } from "../../model/packed-steps.ts";
import { checkedProgram, formedProgram, program } from "../test-programs.ts";
import { typedProgram } from "../test-typed-program.ts";
import { compileTheorem } from "./compile-theorem.ts";
import { theoremModel } from "./theorem-model.ts";

function outcomeOf(instance: Instance) {
  const { ending, states, fired, told, violations, witnesses } = explore(instance, { maxStates: 10_000 });
  const found = [...violations, ...witnesses].map(({ state, depth }) => [
    depth,
    instance.root.load(state, instance.address),
  ]);
  return { ending, states, fired, told, found };
}

/** Compares the two on random programs.  @returns how the searches ended */
export function comparePackedMoves(numRuns: number): string[] {
  const endings = new Set<string>();
  fc.assert(
    fc.property(fc.oneof(checkedProgram, formedProgram, program), (text) => {
      const typed = typedProgram(text);
      const model = theoremModel(compileTheorem(typed, [...typed.names.theorems.values()][0]!));
      const [packed, plain] = [instantiate(model), instantiate(model)];
      expect(packedSteps.get(packed.transitions)).toBeDefined();
      packedSteps.delete(plain.transitions);
      const outcome = outcomeOf(packed);
      // Where a limit cuts a search short depends on the order of its steps.
      fc.pre(outcome.ending !== "states");
      expect(outcome).toEqual(outcomeOf(plain));
      endings.add(outcome.ending);
    }),
    { numRuns, seed: 22 },
  );
  return [...endings].sort();
}
