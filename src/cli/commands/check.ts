/** `muchado check`: every state that the targets can reach within their bounds, and what is to be said of it. */

import type { LoadCatalog } from "../../model/catalog.ts";
import { checkOptions } from "../options/check-options.ts";
import type { Typed } from "../options/command-line.ts";
import { wholeNumber } from "../options/option-values.ts";
import { MOST_SEED } from "../options/simulate-options.ts";
import { planRuns } from "../plan/plan.ts";
import { wholePlan } from "../plan/whole-plan.ts";
import { remark } from "../process/streams.ts";
import { UsageError } from "../process/usage-error.ts";
import { answer } from "../run/answer.ts";
import { planCheckpoints } from "../run/checkpoints.ts";
import { carryOut } from "../run/one-run.ts";

/** @returns the exit code.  @throws UsageError */
export async function check(typed: Typed, loadCatalog: LoadCatalog): Promise<number> {
  const options = checkOptions(typed);
  const seed = typed.value("seed");
  if (seed !== undefined) {
    wholeNumber("seed", seed, { min: 0, max: MOST_SEED });
    remark("--seed changes nothing: a search that visits every state draws nothing at random");
  }
  if (typed.has("watch")) {
    const other = ["json", "out", "html", "checkpoint", "resume"].find(
      (option) => typed.has(option) || typed.value(option) !== undefined,
    );
    if (other !== undefined)
      throw new UsageError(`--watch prints one answer after another: leave out --${other}`);
    const { watch } = await import("../run/watch.ts");
    return watch(options, loadCatalog);
  }
  return answer(options, async () => {
    const plans = await planRuns(options, loadCatalog);
    const checkpoints = await planCheckpoints(plans, options);
    return plans.map((planned, i) => {
      const plan = (checkpoints[i]?.isWhole && wholePlan(planned)) || planned;
      return { plan, carryOut: (turn) => carryOut(plan, options, turn, checkpoints[i]) };
    });
  });
}
