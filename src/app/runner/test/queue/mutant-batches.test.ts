import { expect, test } from "vitest";
import { type MutantBatchPool, runTrialsInBatches } from "../../mutants/mutant-batches.ts";

test.for([
  [0, []],
  [3, [1, 1, 1]],
  [36, [8, 8, 8, 8, 4]],
] as const)("%i mutants are shared among two threads in batches of %j", async ([count, expected]) => {
  const sizes: number[] = [];
  const pool: MutantBatchPool = {
    threads: 2,
    async ask({ trials }) {
      sizes.push(trials.length);
      return trials.map(({ mutant }) => ({ kind: "caught", search: 0, by: `${mutant}` }));
    },
    async close() {},
  };
  const trials = Array.from({ length: count }, (_, mutant) => ({ mutant, searches: [] }));
  const options = { signal: new AbortController().signal, stepSeconds: 1, onProgress() {} };
  expect(await runTrialsInBatches(pool, trials, options)).toMatchObject(
    trials.map(({ mutant }) => ({ by: `${mutant}` })),
  );
  expect(sizes).toEqual(expected);
});
