/** A check of a model in hand, on the thread that asks for it. */

import { inspect } from "node:util";
import { runInNewContext } from "node:vm";
import { explore } from "../explore/explore.ts";
import { exploreKeeping } from "../explore/explore-briefly.ts";
import { findIndependence } from "../explore/order.ts";
import { findSymmetry } from "../explore/reduce/interchangeable.ts";
import { guarded, WHOLE_WORK_WITHOUT_PROBES } from "../model/audit/audit.ts";
import { chosenProperties, unknownPropertyError } from "../model/chosen-properties.ts";
import { type Instance, instantiate } from "../model/instance.ts";
import type { Model } from "../model/model.ts";
import { type Circumstances, withTheorem } from "../verdict/blank-run.ts";
import { brokenRun } from "../verdict/broken-run.ts";
import { withPlace } from "../verdict/failure-place.ts";
import { judge } from "../verdict/judge.ts";
import { REDUCTIONS, type Run } from "../verdict/run.ts";
import type { CheckOptions } from "./check.ts";

/** @throws BoundsError, RangeError, NoSymmetry or NoOrder for what the model cannot have */
export function checkHere(model: Model, options: CheckOptions): Run {
  const { bounds, faults, properties: asked = [], reduce = "none", all = false, maxSeconds } = options;
  const { maxStates, maxDepth, maxBytes } = options;
  const start = performance.now();
  const instance = instantiate(model, defined(bounds), defined(faults));
  const stray = unknownPropertyError(instance, asked);
  if (stray !== undefined) throw new RangeError(`${model.name} ${stray}`);
  const properties = chosenProperties(instance, asked);
  const reductions = reduce.split(",");
  const unknown = reductions.find((name) => name !== "none" && !REDUCTIONS.some((known) => known === name));
  if (unknown !== undefined)
    throw new RangeError(`${JSON.stringify(unknown)} is no reduction; there are ${REDUCTIONS.join(" and ")}`);
  const circumstances = (): Circumstances => ({
    ...{ target: model.name, workers: 1, properties },
    seconds: (performance.now() - start) / 1000,
    repeat: repeat(instance, options),
  });
  const search = (): Run => {
    const groups = reductions.includes("symmetry") ? findSymmetry(instance, properties) : [];
    const exploration =
      exploreKeeping(instance)?.exploration ??
      explore(instance, {
        ...{ properties, groups, pastViolations: all, auditWork: WHOLE_WORK_WITHOUT_PROBES },
        ...(reductions.includes("order") && { order: findIndependence(instance, properties, groups) }),
        ...(maxStates !== undefined && { maxStates }),
        ...(maxDepth !== undefined && { maxDepth }),
        ...(maxBytes !== undefined && { maxBytes }),
        ...(maxSeconds !== undefined && { until: start + maxSeconds * 1000 }),
      });
    return withPlace(judge(instance, exploration, circumstances()), { instance, properties });
  };
  const run =
    maxSeconds === undefined
      ? search()
      : unlessLate(search, maxSeconds + Math.max(LEAST_GRACE_SECONDS, maxSeconds));
  return withTheorem(run ?? brokenRun(instance, LATE, undefined, circumstances()), instance, properties);
}

/** How long a check may go on after `maxSeconds`, to end its step and to rebuild traces. */
const LEAST_GRACE_SECONDS = 10;
/** The longest time limit that Node takes for a script. */
const MOST_MILLISECONDS = 2 ** 32 - 1;
const LATE =
  "the model's code did not stop at maxSeconds; does it loop for ever? Check the model by the URL of its file to learn where";

/** Calls `search` and breaks it off after `seconds`, wherever it is. Returns `undefined` in that case. */
function unlessLate(search: () => Run, seconds: number): Run | undefined {
  const timeout = Math.min(Math.ceil(1000 * seconds), MOST_MILLISECONDS);
  try {
    return guarded(() => runInNewContext("search()", { search }, { timeout }) as Run);
  } catch (error) {
    if (Object(error).code === "ERR_SCRIPT_EXECUTION_TIMEOUT") return undefined;
    throw error;
  }
}

/** Without what is there in name only: `{ nodes: undefined }` asks for nothing. */
function defined(values: { readonly [name: string]: number | undefined } = {}): { [name: string]: number } {
  return Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
  );
}

/** The call that repeats the run. Bounds and budgets are spelt out, so that it means the same when the defaults change. */
function repeat({ bounds, budgets }: Instance, { bounds: _, faults: __, ...others }: CheckOptions): string {
  const all = Object.entries({ bounds, faults: budgets, ...others });
  const told = all.filter(([, value]) => value !== undefined && inspect(value) !== "{}");
  const text = inspect(Object.fromEntries(told), { breakLength: Infinity, depth: Infinity });
  return `check(model, ${text})`;
}
