/** The identity of a search, which a checkpoint must share with the run that resumes it. */

import { createHash } from "node:crypto";
import type { Assignments } from "../../../modelling/model/assignments.ts";
import { assignmentsText } from "../../../modelling/model/assignments.ts";
import { executableDigestsByCode, foreignCodeDigestsIn } from "../../../modelling/model/foreign-code.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import type { PartitionId } from "../../../search/explore/kernel/partition-router.ts";
import { idNamesOf } from "../../../search/explore/reduce/symmetry.ts";
import type { SearchIdentity } from "../files/checkpoint-format.ts";
import { changedExternalInputs } from "../files/input.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { readToolVersion } from "../process/tool-version.ts";
import { UsageError } from "../process/usage-error.ts";
import { modelDigest } from "../targets/model-digest.ts";
import { externalInputsOf } from "./model-inputs.ts";

/** @throws UsageError, which names the differences, unless both identities are the same */
export function requireSameIdentity(path: string, then: SearchIdentity, now: SearchIdentity): void {
  const differences = compare(then, now);
  if (differences.length > 0)
    throw new UsageError(`${path}: this run cannot go on from there: ${differences.join("; ")}`);
}

/** The identity of a run's search, or of one `partition` of it. */
export async function searchIdentityOf(plan: PlannedRun, partition?: PartitionId): Promise<SearchIdentity> {
  const { instance, origin, properties, groups, dead } = plan;
  const inputs = await externalInputsOf(plan);
  const { model, bounds, budgets: faults } = instance;
  const sites = groups.flatMap((group) => group.sites ?? []);
  const executables = foreignCodeDigestsIn(instance.root).flatMap(
    (code) => executableDigestsByCode.get(code) ?? [],
  );
  return {
    version: readToolVersion().version,
    model: model.name,
    code: await modelDigest(origin, instance),
    ...(executables.length > 0 && { executables }),
    ...(inputs && { inputs }),
    layout: layoutDigest(instance),
    bounds,
    faults,
    properties,
    interchangeable: groups.map((group) => idNamesOf(instance, group)),
    ...(sites.length > 0 && { sites }),
    ...(dead && { resetsDead: true }),
    ...(model.whole && { leavesOut: true }),
    ...(partition && { partition: `${partition.index + 1} of ${partition.count}` }),
  };
}

/** A digest of where each part of a state lies in its packed words. */
export function layoutDigest({ address, words, isTiny }: Instance): string {
  return createHash("sha256")
    .update(JSON.stringify([address, words, isTiny]))
    .digest("hex");
}

/** Describes the differences between two searches. */
function compare(then: SearchIdentity, now: SearchIdentity): string[] {
  const differ = <T>(what: string, was: T, is: T, show: (value: T) => string): string[] =>
    JSON.stringify(was) === JSON.stringify(is) ? [] : [`${what} ${show(was)} there and ${show(is)} here`];
  const list = (values: Assignments): string => assignmentsText(values) || "none";
  const isOther = then.model !== now.model;
  return [
    ...differ("the model is", then.model, now.model, String),
    ...(isOther || then.code === now.code
      ? []
      : ["the model's code has changed since, or it is another model of that name"]),
    ...(then.code === now.code && then.executables && then.executables.join() !== now.executables?.join()
      ? ["the harness's executable has changed since: by a library, a setting, its folder or the toolchain"]
      : []),
    ...(then.code === now.code && then.inputs && now.inputs
      ? changedExternalInputs(then.inputs, now.inputs)
      : []
    ).map((name) => `the model reads ${name}, which has changed since`),
    ...(isOther || then.code !== now.code || then.layout === now.layout
      ? []
      : ["states are laid out in another way"]),
    ...differ("the states are", then.partition, now.partition, (part) =>
      part ? `partition ${part}` : "all",
    ),
    ...differ("bounds are", then.bounds, now.bounds, list),
    ...differ("faults are", then.faults, now.faults, list),
    ...differ(
      "the interchangeable ids are",
      then.interchangeable,
      now.interchangeable,
      (groups) => groups.map((names) => names.join(", ")).join("; ") || "none",
    ),
    ...differ("ids are exchanged", then.sites, now.sites, (sites) =>
      sites ? `in ${sites.join(", ")}` : "everywhere",
    ),
    ...differ("dead values are", then.resetsDead, now.resetsDead, (are) =>
      are ? "reset (--reduce dead or all)" : "kept",
    ),
    ...differ("properties are", then.properties, now.properties, (names) => names.join(", ") || "none"),
  ];
}
