/** `muchado list`: prints the models of the catalog, or what can be chosen about some targets. */

import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { jsonText } from "../../../modelling/schema/plain/json-text.ts";
import * as listing from "../../../reports/runs/listing.ts";
import type { RawArguments } from "../options/command-line.ts";
import { print, proseWidth } from "../output/streams.ts";

/** @returns the exit code.  @throws UsageError */
export async function listCommand(typed: RawArguments, loadCatalog: LoadCatalog): Promise<number> {
  const width = proseWidth();
  if (typed.targets.length > 0) {
    const targets = await (await import("../../runner/list.ts")).listTargets(typed.targets, loadCatalog);
    const text = targets.map((target) => listing.targetOptionsText(target, width)).join("\n");
    print(typed.has("json") ? jsonText(listing.targetListDocument(targets)) : text);
    return 0;
  }
  const catalog = await loadCatalog();
  const textOf = typed.has("verbose") ? listing.catalogText : listing.catalogOverviewText;
  print(typed.has("json") ? jsonText(listing.catalogListDocument(catalog)) : textOf(catalog, width));
  return 0;
}
