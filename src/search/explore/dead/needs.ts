/** Collects the evidence about one part: where it is needed, and which cells may be its guards. */

import { bitsIntersect } from "../../../modelling/schema/drafts/bits.ts";
import type { GuardBitField } from "./cells.ts";
import type { ResettableStatePart } from "./rules.ts";
import { areFieldValuesCompatible, type StateBitLayout } from "./state-map.ts";
import type { SampledAccessEvidence } from "./walks.ts";

export interface ReadDependencySummary {
  /** The numbers of the sampled states in which a step or a property needs the part. */
  readonly needed: ReadonlySet<number>;
  /** Those in which a step does. */
  readonly inSteps: readonly number[];
  /** The cells that were most often read with it. */
  readonly cells: readonly GuardBitField[];
}

/** How many cells can be guards. Their valuations must be exact numbers. */
const MAX_CELLS = 7;
/** The most values that such a cell may have. */
const MAX_CODES = 128;
const MAX_LOOKS_WEIGHED = 64;

export function summarizeReadDependencies(
  map: StateBitLayout,
  { needs, looks }: SampledAccessEvidence,
  part: ResettableStatePart,
): ReadDependencySummary {
  const needed = new Set<number>();
  const weights = new Map<number, number>();
  const weigh = (cell: number, weight: number): void =>
    void weights.set(cell, (weights.get(cell) ?? 0) + weight);
  for (const { states, beside } of needs.filter((need) => doStatePartsOverlap(need.part, part))) {
    for (const state of states) needed.add(state);
    for (const [cell, times] of beside) weigh(cell, times);
  }
  const inSteps = [...needed];
  const bits = map.bitsOf(part);
  const read = looks.filter(({ touched }) => bitsIntersect(bits, touched));
  for (const { states } of read) for (const state of states) needed.add(state);
  for (const { touched, states } of read.slice(0, MAX_LOOKS_WEIGHED)) {
    const cells = [...map.cells.keys()].filter(
      (cell) => (touched[map.cells[cell]!.word]! & map.cells[cell]!.mask) !== 0,
    );
    // A property reads the fields of all nodes, and most of them are no guards of this part.
    for (const cell of cells) weigh(cell, states.length / cells.length);
  }
  const { pattern } = map.leaves[part.leaf]!;
  const cells = [...weights]
    .sort(([, a], [, b]) => b - a)
    .map(([cell]) => map.cells[cell]!)
    .filter(({ leaf, size }) => leaf.pattern !== pattern && size <= MAX_CODES);
  return { needed, inSteps, cells: cells.slice(0, MAX_CELLS) };
}

/** Whether a need for one part is a need for some of the other. */
export function doStatePartsOverlap(one: ResettableStatePart, other: ResettableStatePart): boolean {
  if (one.leaf !== other.leaf || one.kind !== other.kind) return false;
  return (
    one.kind !== "messages" || other.kind !== "messages" || areFieldValuesCompatible(one.fields, other.fields)
  );
}
