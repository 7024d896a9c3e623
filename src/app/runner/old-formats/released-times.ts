/** Rebuilds the bundled theorems that stated `times` in all releases up to 3383f2e, and do without now. */

import { realpathSync } from "node:fs";
import { dirname } from "node:path";
import { instantiate } from "../../../modelling/model/instance.ts";
import type { ModelReference } from "../../../modelling/model/load.ts";
import type { BoundOrConstantSetting } from "../../../systems/language/syntax/ast.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { isTheoremLoadArguments } from "../targets/model-digest.ts";

/** For each theorem, its times and their position among what was given. A digest covers both. */
const RELEASED = new Map([
  ["KV_abort", { times: 3, position: 3 }],
  ["KV_abort_returns", { times: 3, position: 2 }],
  ["KV_free_correct", { times: 3, position: 3 }],
  ["KV_free_no_dangling_index", { times: 3, position: 2 }],
  ["KV_retry", { times: 3, position: 4 }],
  ["KV_retry_returns", { times: 3, position: 3 }],
  ["KV_correct", { times: 3, position: 3 }],
  ["KV_correct_for_three", { times: 3, position: 2 }],
  ["KV_consistent", { times: 3, position: 2 }],
  ["KV_lock_outlives_its_holder", { times: 3, position: 3 }],
  ["KV_direct", { times: 4, position: 3 }],
  ["KV_remembering", { times: 5, position: 3 }],
  ["mutex", { times: 4, position: 2 }],
  ["mutex_for_three", { times: 3, position: 2 }],
  ["holder_is_owner", { times: 4, position: 2 }],
  ["Speculator_shows_what_lasts", { times: 3, position: 3 }],
  ["Speculator_goes_back", { times: 3, position: 3 }],
]);

const BUNDLED = new URL("../../../../../models/applications", import.meta.url);

/** The run of the released theorem. Times that the user has chosen stay. */
export function planWithLegacyTimeBound(plan: PlannedRun): PlannedRun | undefined {
  const { origin, file, instance } = plan;
  const released = isTheoremLoadArguments(origin.argument) ? RELEASED.get(origin.argument.name) : undefined;
  if (released === undefined || (plan.proof ?? plan.sweep) !== undefined) return undefined;
  if (file !== undefined && realpathSync(dirname(file)) !== realpathSync(BUNDLED)) return undefined;
  const { model, budgets } = instance;
  const { times, ...others } = instance.bounds;
  const old = { ...plan, origin: modelWithLegacyTimeBound(origin) };
  if (times !== instantiate(model, others, budgets).bounds.times) return old;
  return {
    ...old,
    instance: instantiate(model, { ...others, times: released.times }, budgets),
    repeat: `${plan.repeat.replace(/ --bound times=\d+/, "")} --bound times=${released.times}`,
  };
}

/** A bundled model as the releases knew it. */
export function modelWithLegacyTimeBound(origin: ModelReference): ModelReference {
  const { argument } = origin;
  if (!isTheoremLoadArguments(argument)) return origin;
  const declarations = argument.program.declarations.map((one) => {
    const released = RELEASED.get(one.name.text);
    if (one.kind !== "theorem" || released === undefined) return one;
    // The mutants have theorems of the same names, which still state their times.
    if (one.given.some((item) => item.kind === "setting" && item.name.text === "times")) return one;
    const { span } = one.name;
    const value = { kind: "integer", value: released.times, span } as const;
    const setting: BoundOrConstantSetting = { kind: "setting", name: { text: "times", span }, value, span };
    return { ...one, given: one.given.toSpliced(released.position, 0, setting) };
  });
  return { ...origin, argument: { ...argument, program: { ...argument.program, declarations } } };
}
