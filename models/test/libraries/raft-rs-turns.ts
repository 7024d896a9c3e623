/** When the tests of raft-rs run. Its two harnesses each take minutes to build, so a seed builds at most one. */

import { lacksCargo } from "../../../src/nodes/test/fixtures/cargo.ts";
import { isLong, TEST_SEED } from "../../../src/test/fixtures/length.ts";

const SEEDS = 8;
const TURNS = { small: 2, deployed: 6 };

export const isTested = (harness: keyof typeof TURNS): boolean =>
  !lacksCargo && (isLong || TEST_SEED % SEEDS === TURNS[harness]);

/** The next few cases of each turn. `sliceOf` would never reach those that fall to other seeds. */
export function dueOf<T>(cases: readonly T[], few: number): readonly T[] {
  const slices = Math.ceil(cases.length / few);
  return cases.filter((_, i) => isLong || i % slices === Math.floor(TEST_SEED / SEEDS) % slices);
}
