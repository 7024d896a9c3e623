import { expect, test } from "vitest";
import type { BlackBoxNodes } from "../../../../modelling/model/black-box.ts";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { explore } from "../../../../search/explore/explore.ts";
import { type Interruptible, runToCompletion } from "../../../../search/explore/paths/interruptible.ts";
import { counters } from "../../../../search/explore/test/fixtures/counters.ts";
import { judge } from "../../../../verdicts/judge/judge.ts";
import { SILENT_PROGRESS_DISPLAY } from "../../run/progress.ts";
import type { RunContext } from "../../run/run-context.ts";
import { searchBlackBoxNodes } from "../../run/search-nodes.ts";

test("A restarted search that hits a limit warns how many states its first attempt had reached", async () => {
  const instance = instantiate(counters());
  const context = {
    plan: { instance },
    resources: { line: SILENT_PROGRESS_DISPLAY.begin("") },
    finish: async (work: Interruptible<unknown>) => runToCompletion(work),
  };
  const refuting = {
    *verify(): Interruptible<boolean> {
      yield;
      return false;
    },
  };
  const { exploration } = await searchBlackBoxNodes(
    context as unknown as RunContext,
    [refuting as unknown as BlackBoxNodes],
    async (isRepeated) => ({
      instance,
      exploration: explore(instance, { maxBytes: 2 ** 24, ...(isRepeated && { maxStates: 100 }) }),
    }),
  );
  const run = judge(instance, exploration, {
    target: "",
    repeat: "",
    properties: [],
    workers: 1,
    seconds: 0,
  });
  expect(run.states).toBeLessThan(1000);
  expect(run.warnings).toEqual([
    expect.stringContaining("had reached 90,000 states when it had to begin again"),
  ]);
});
