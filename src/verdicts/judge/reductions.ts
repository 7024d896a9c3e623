/** Names the reductions of a search, what they have merged, and what they have assumed. */

import { assumptionText } from "../../base/explanations/assumptions.ts";
import { ASSUMPTION_PREFIX, foreignCodeAssumptionsIn } from "../../modelling/model/foreign-code.ts";
import { isAdoProgram } from "../../modelling/model/generated-parts.ts";
import { type Instance, propertiesNamed } from "../../modelling/model/instance.ts";
import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import { internedTypesIn, typesIn } from "../../modelling/schema/parts.ts";
import { MutableSetType } from "../../modelling/schema/types/set.ts";
import { SubsetType } from "../../modelling/schema/types/subset.ts";
import { stateBitLayoutOf } from "../../search/explore/dead/state-map.ts";
import type { Exploration } from "../../search/explore/explore.ts";
import { type IdGroup, idNamesOf, instanceStateLeaves } from "../../search/explore/reduce/symmetry.ts";
import { type PropertyResult, REDUCTIONS, type Reduction, type Run } from "./run.ts";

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
export function reductionReportFields(
  instance: Instance,
  reduced: Reduced,
): Pick<Run, "reductions" | "interchangeable" | "roles" | "dead" | "restarts"> {
  const { groups, dead } = reduced;
  const roles = groups.flatMap((group) =>
    group.sites ? { ids: idNamesOf(instance, group), in: group.sites } : [],
  );
  return {
    reductions: reductionsOf(reduced),
    interchangeable: groups.flatMap((group) => (group.sites ? [] : [idNamesOf(instance, group)])),
    ...(roles.length > 0 && { roles }),
    ...(dead?.restarts && { restarts: dead.restarts }),
    ...(dead && {
      dead: [...new Set(dead.rules.map(({ part }) => stateBitLayoutOf(instance).nameOf(part)))],
    }),
  };
}

/**
 * What a verdict rests on that was tested and not proved, in words that a user can check against the model: the assumptions
 * of the reductions and of compiled code, and those among the model's `remarks`. A violation is replayed, so it rests on none.
 */
export function unprovedAssumptionTexts(
  instance: Instance,
  { ending, groups, dead, order }: Exploration,
  results: readonly PropertyResult[],
  remarks: readonly string[],
): string[] {
  if (ending === "violation") return [];
  const properties = results.flatMap(({ name, verdict }) => (verdict === "violated" ? [] : name));
  const stable = propertiesNamed(instance, properties).filter(
    ([, one]) => one.kind === "always" && one.isStable,
  );
  const limited = (dead?.rules ?? []).flatMap(({ part }) => {
    const { type, pattern } = instanceStateLeaves(instance)[part.leaf]!;
    if (!(type instanceof MutableSetType) || type.sparse === undefined) return [];
    return assumptionText("dead-capacity", {
      field: pattern,
      items: part.kind === "messages" ? "messages" : "elements",
    });
  });
  // The compiler of a program has shown these for it.
  const declared = [
    ...groups.map((group) => ofSymmetry(instance, group)),
    ...(order ? stable : []).map(([name]) => assumptionText("stable-invariant", { name })),
    ...(dead?.rules.some(({ part }) => part.kind === "messages") ? [assumptionText("pure-tests")] : []),
    ...ofInternedOrder(instance),
  ];
  return [
    ...(isAdoProgram(instance) ? [] : declared),
    ...(order && instance.account ? [assumptionText("not-vacuous")] : []),
    ...new Set(limited),
    ...foreignCodeAssumptionsIn(instance.root, {
      properties,
      isPermuted: groups.length > 0,
      budgets: instance.budgets,
    }),
    ...remarks.flatMap((remark) =>
      remark.startsWith(ASSUMPTION_PREFIX) ? remark.slice(ASSUMPTION_PREFIX.length) : [],
    ),
  ];
}

/** Such values are listed in the order in which the search has met them, which depends on its workers and on what ran before it. */
function ofInternedOrder(instance: Instance): Set<string> {
  const isSet = (type: AnySchemaType): boolean =>
    type instanceof MutableSetType || type instanceof SubsetType;
  const sets = instanceStateLeaves(instance).filter(({ type }) =>
    typesIn(type).some((part) => isSet(part) && internedTypesIn(part).length > 0),
  );
  return new Set(sets.map(({ pattern }) => assumptionText("interned-order", { field: pattern })));
}

function ofSymmetry(instance: Instance, group: IdGroup): string {
  const particulars = {
    ids: idNamesOf(instance, group).join(", "),
    forgets: instance.root.isVolatile,
    renames: internedTypesIn(instance.root).some(({ ids }) => ids !== undefined),
  };
  return group.sites
    ? assumptionText("roles", { ...particulars, sites: group.sites.join(", ") })
    : assumptionText("symmetry", particulars);
}
