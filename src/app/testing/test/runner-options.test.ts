import { setTimeout as sleep } from "node:timers/promises";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type RunnerOptions, runnerParameters } from "../runner-options.ts";

const assert = (law: (value: number) => void | Promise<void>, options: RunnerOptions, most = 1e9) =>
  fc.assert<unknown>(fc.property(fc.nat(most), law), runnerParameters({ seed: 1, ...options }));

async function valuesWith(options: RunnerOptions, most?: number): Promise<number[]> {
  const values: number[] = [];
  await assert((value) => void values.push(value), options, most);
  return values;
}

const fail = (): never => {
  throw new Error("the trace");
};

test("a report has the message of the failure, unless includeErrorInReport is false", async () => {
  await expect(assert(fail, {})).rejects.toThrow("the trace");
  await expect(assert(fail, { includeErrorInReport: false })).rejects.toMatchObject({
    message: expect.not.stringContaining("the trace"),
    cause: { message: "the trace" },
  });
});

test.for(["reporter", "asyncReporter"])("a %s takes the place of the report", async (name) => {
  const failed: boolean[] = [];
  await assert(fail, { [name]: async (details: fc.RunDetails<unknown>) => void failed.push(details.failed) });
  expect(failed).toEqual([true]);
});

test.for([
  [{ timeout: 1 }, /timeout/],
  [{ interruptAfterTimeLimit: 1, markInterruptAsFailure: true }, /interrupted/],
  [{ skipAllAfterTimeLimit: 0 }, /too many pre-condition failures/],
] as const)("a slow system fails with %j", async ([options, message]) => {
  await expect(assert(() => sleep(50), { ...options, endOnFailure: true })).rejects.toThrow(message);
});

test("equal values are ignored, or skipped", async () => {
  expect((await valuesWith({ ignoreEqualValues: true }, 1)).sort()).toEqual([0, 1]);
  await expect(valuesWith({ skipEqualValues: true }, 1)).rejects.toThrow("too many pre-condition failures");
});

test("unbiased draws have no small values", async () => {
  expect(Math.min(...(await valuesWith({})))).toBeLessThan(100);
  expect(Math.min(...(await valuesWith({ unbiased: true })))).toBeGreaterThan(100);
});

test("a generator can be chosen by its name", async () => {
  const usual = await valuesWith({});
  expect(await valuesWith({ randomType: "xorshift128plus" })).toEqual(usual);
  expect(await valuesWith({ randomType: "mersenne" })).not.toEqual(usual);
});
