/** The first release compiled loops without `skipKnownLoopTests`. Its clients therefore kept some dead locals, and had more states. */

import { isDeepStrictEqual } from "node:util";
import type { CompiledTheorem } from "../../../systems/language/compile/compile-theorem.ts";
import {
  type ControlFlowGraph,
  isAdoInstruction,
} from "../../../systems/language/compile/control-flow-graph.ts";
import { annotateLiveSlots } from "../../../systems/language/compile/liveness.ts";

/** The theorem with the locals that the release kept; `undefined` if they are the same. */
export function theoremWithDeadLocals(theorem: CompiledTheorem): CompiledTheorem | undefined {
  const { application } = theorem;
  const procedures = new Map([...application.procedures].map(([name, code]) => [name, withPlainEnds(code)]));
  const isSame = isDeepStrictEqual(liveIn(procedures.values()), liveIn(application.procedures.values()));
  return isSame ? undefined : { ...theorem, application: { ...application, procedures } };
}

const liveIn = (codes: Iterable<ControlFlowGraph>): (readonly number[])[] =>
  [...codes].flatMap(({ instructions }) => instructions.filter(isAdoInstruction).map(({ live }) => live));

/** Has each counted loop exit to the instruction after its backward jump. Its test and its increment have the span of its counter. */
function withPlainEnds(code: ControlFlowGraph): ControlFlowGraph {
  const all = [...code.instructions];
  for (const [at, jump] of all.entries()) {
    if (jump.kind !== "jump" || jump.to >= at) continue;
    const test = all[jump.to]!;
    const increment = all[at - 1]!;
    if (test.kind === "branch" && increment.kind === "set" && increment.span === test.span)
      all[jump.to] = { ...test, otherwise: at + 1 };
  }
  return { ...code, instructions: annotateLiveSlots(all, code.owned) };
}
