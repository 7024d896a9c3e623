/** Loads the targets that `muchado list` is asked about. */

import type { LoadCatalog } from "../../modelling/model/catalog.ts";
import type { ListedTarget } from "../../reports/runs/listing.ts";
import { buildTargetInstance } from "./plan/plan.ts";
import { findTargets, modelFileOf } from "./targets/targets.ts";

/** @throws UsageError for a target that is unknown, or cannot be built at its default bounds */
export async function listTargets(
  names: readonly string[],
  loadCatalog: LoadCatalog,
): Promise<ListedTarget[]> {
  const listed: ListedTarget[] = [];
  for (const asked of names) {
    const catalog = modelFileOf(asked) === undefined ? await loadCatalog() : [];
    for (const target of await findTargets(asked, loadCatalog)) {
      const { name } = target;
      listed.push({
        name,
        instance: buildTargetInstance(target, { bounds: {}, faults: {} }),
        entry: catalog.find(({ model }) => model.name === name),
        variants: catalog.flatMap(({ model, mutant }) =>
          mutant?.of === name || model.name.startsWith(`${name}/`) ? model.name : [],
        ),
      });
    }
  }
  return listed;
}
