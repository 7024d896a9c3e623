/** Live-variable analysis over control-flow graphs. */

import {
  directSubterms,
  type Instruction,
  isAdoInstruction,
  successorInstructions,
  type Term,
  termsOfInstruction,
} from "./control-flow-graph.ts";

/**
 * Fills in the `live` slots of each operation: those that may be read before they are set again, its own operands included. The
 * owner's slots are always live, and not listed. The interpreter unsets dead locals, so that clients which differ only in those are
 * in the same state.
 */
export function annotateLiveSlots(instructions: readonly Instruction[], owned: number): Instruction[] {
  const liveBefore = liveSlots(instructions);
  return instructions.map((instruction, at) => {
    if (!isAdoInstruction(instruction)) return instruction;
    const live = [...liveBefore[at]!].filter((slot) => slot >= owned).sort((a, b) => a - b);
    return { ...instruction, live };
  });
}

/** For each instruction, the slots that may be read from there on before they are set again. */
export function liveSlots(instructions: readonly Instruction[]): readonly ReadonlySet<number>[] {
  const liveBefore = instructions.map(() => new Set<number>());
  let isGrowing = true;
  while (isGrowing) {
    isGrowing = false;
    for (let at = instructions.length - 1; at >= 0; at--) {
      const before = liveBefore[at]!;
      const size = before.size;
      addLive(instructions[at]!, at, liveBefore, before);
      if (before.size > size) isGrowing = true;
    }
  }
  return liveBefore;
}

function addLive(
  instruction: Instruction,
  at: number,
  liveBefore: readonly Set<number>[],
  before: Set<number>,
): void {
  for (const next of successorInstructions(instruction, at)) {
    for (const slot of liveBefore[next] ?? []) if (slot !== overwrittenSlot(instruction)) before.add(slot);
  }
  for (const term of termsOfInstruction(instruction)) addSlots(term, before);
  if (instruction.kind === "set" && instruction.path.length > 0) before.add(instruction.slot);
}

/** The slot whose whole value the instruction replaces. */
function overwrittenSlot(instruction: Instruction): number | undefined {
  if (instruction.kind === "set") return instruction.path.length === 0 ? instruction.slot : undefined;
  return "result" in instruction ? instruction.result : undefined;
}

function addSlots(term: Term, found: Set<number>): void {
  if (term.kind === "slot") found.add(term.slot);
  for (const part of directSubterms(term)) addSlots(part, found);
}
