/** For tests: programs from which what no client can tell is left out, compared with searches of everything. */

import fc from "fast-check";
import { expect } from "vitest";
import { explore } from "../../explore/explore.ts";
import { instantiate } from "../../model/instance.ts";
import { checkedProgram, formedProgram, program } from "../test-programs.ts";
import { typedProgram } from "../test-typed-program.ts";
import { type CompiledTheorem, compileTheorem } from "./compile-theorem.ts";
import { theoremModel } from "./theorem-model.ts";

const MOST_STATES = 20_000;

/** How soon the claim is refuted or seen; `undefined` if there are too many states. */
function answerOf(theorem: CompiledTheorem): { states: number; length: number | "never" } | undefined {
  const found = explore(instantiate(theoremModel(theorem)), { maxStates: MOST_STATES });
  expect(found.fault?.message).toBeUndefined();
  const [first] = theorem.claim.kind === "sometimes" ? found.witnesses : found.violations;
  if (first === undefined && found.ending !== "complete") return undefined;
  return { states: found.states, length: first?.depth ?? "never" };
}

const randomPrograms = fc.oneof(checkedProgram, formedProgram, checkedProgram, program);

/** One more client that does what the others do, where they all do the same. */
const withThreeClients = (text: string): string =>
  text.replace("clients = 2, each p() | q()", "clients = 3, each p() | q()");

/**
 * Decides random programs with and without what no client can tell.
 * @returns how many had fewer states without it, and how many claims were refuted or seen, and how many never
 */
export function compareAnswers(numRuns: number): { fewer: number; never: number; found: number } {
  const seen = { fewer: 0, never: 0, found: 0 };
  fc.assert(
    fc.property(randomPrograms, fc.boolean(), (text, isThree) => {
      const typed = typedProgram(isThree ? withThreeClients(text) : text);
      const theorem = compileTheorem(typed, [...typed.names.theorems.values()][0]!);
      if (theorem.skipsTimes && theorem.spendsTimes && !theorem.invokesAsOwner) return;
      const all = answerOf({ ...theorem, skipsTimes: true, spendsTimes: true, invokesAsOwner: false });
      if (all === undefined) return;
      const some = answerOf(theorem)!;
      expect(some.length).toBe(all.length);
      if (some.states < all.states) seen.fewer++;
      seen[all.length === "never" ? "never" : "found"]++;
    }),
    { numRuns, seed: 7 },
  );
  return seen;
}
