/** Names the reductions of a search, and what they have merged. */

import { stateMapOf } from "../explore/dead/state-map.ts";
import type { Exploration } from "../explore/explore.ts";
import { namesOf } from "../explore/reduce/symmetry.ts";
import type { Instance } from "../model/instance.ts";
import { REDUCTIONS, type Reduction, type Run } from "./run.ts";

type Reduced = Pick<Exploration, "groups" | "dead" | "order">;

export function reductionsOf({ groups, dead, order }: Reduced): Reduction[] {
  const isApplied = {
    symmetry: groups.some(({ sites }) => sites === undefined),
    roles: groups.some(({ sites }) => sites !== undefined),
    dead: dead !== undefined,
    order: order !== undefined,
  };
  return REDUCTIONS.filter((reduction) => isApplied[reduction]);
}

/** The fields of a run that describe its reductions. */
export function describeReductions(
  instance: Instance,
  reduced: Reduced,
): Pick<Run, "reductions" | "interchangeable" | "roles" | "dead" | "restarts"> {
  const { groups, dead } = reduced;
  const roles = groups.flatMap((group) =>
    group.sites ? { ids: namesOf(instance, group), in: group.sites } : [],
  );
  return {
    reductions: reductionsOf(reduced),
    interchangeable: groups.flatMap((group) => (group.sites ? [] : [namesOf(instance, group)])),
    ...(roles.length > 0 && { roles }),
    ...(dead?.restarts && { restarts: dead.restarts }),
    ...(dead && { dead: [...new Set(dead.rules.map(({ part }) => stateMapOf(instance).nameOf(part)))] }),
  };
}
