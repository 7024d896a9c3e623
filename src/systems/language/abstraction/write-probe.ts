/** Tells whether one run of a method assigns to a field, in a way that the interpreter and the formulas can both follow. */
import type { ControlFlowGraph, Instruction } from "../compile/control-flow-graph.ts";

/** The method, changed so that it returns true at its first assignment to a field, and false if it ends without one. */
export function instrumentToDetectWrites(method: ControlFlowGraph): ControlFlowGraph {
  const instructions = method.instructions.map((one): Instruction => {
    const isWrite = one.kind === "set" && one.slot < method.owned;
    if (!isWrite && one.kind !== "return") return one;
    return { kind: "return", value: { kind: "literal", value: isWrite, span: one.span }, span: one.span };
  });
  return { ...method, instructions };
}
