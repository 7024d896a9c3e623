/** The order of values that no term can compare, such as sequences. The solver only knows that each has some position. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { type ConcreteDatum, compareNumberTuples } from "../logic/data.ts";
import { FunctionSymbol, type Sort, type Term, type TermEvaluator } from "../logic/term.ts";
import { TooMuchWork } from "../logic/work.ts";

/** Leaves room for values that are met later. */
const GAP = 2 ** 36;

const strays = new Map<ConcreteDatum, number>();

/** A negative number of its own for each name. After an error a set may have a name outside its type, and no two elements may tie. */
export const rankOfOutOfTypeName = (name: ConcreteDatum): number =>
  getOrCreate(strays, name, () => -1 - strays.size);

export const OUT_OF_TYPE_RANK_SYMBOL = new FunctionSymbol("stray", ["Name"], "Int", (_, name) =>
  rankOfOutOfTypeName(name),
);

/** @param rankOf gives numbers whose lexicographic order is that of the values */
export function uninterpretedRankFunction(
  sort: Sort,
  rankOf: (world: TermEvaluator, value: ConcreteDatum) => readonly number[],
): (value: Term) => Term {
  const symbol: FunctionSymbol = new FunctionSymbol("position", [sort], "Int", (world, value) => {
    const met = world.remember(symbol, [], () => [] as { rank: readonly number[]; position: number }[]);
    const rank = rankOf(world, value);
    const at = met.findLastIndex((other) => compareNumberTuples(other.rank, rank) <= 0);
    const [before, after] = [met[at], met[at + 1]];
    if (before !== undefined && compareNumberTuples(before.rank, rank) === 0) return before.position;
    const position =
      before && after
        ? (before.position + after.position) / 2
        : (before?.position ?? after?.position ?? 0) + (before ? GAP : -GAP);
    if (!Number.isInteger(position)) throw new TooMuchWork();
    met.splice(at + 1, 0, { rank, position });
    return position;
  });
  return (value) => symbol.of(value);
}
