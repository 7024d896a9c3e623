/** `muchado list`: prints the models of the catalog. */

import type { LoadCatalog } from "../../model/catalog.ts";
import { listDocument, listText } from "../../report/runs/listing.ts";
import { jsonText } from "../../schema/plain/json-text.ts";
import type { Typed } from "../options/command-line.ts";
import { print, terminalWidth } from "../output/streams.ts";

/** @returns the exit code. */
export async function list(typed: Typed, loadCatalog: LoadCatalog): Promise<number> {
  const catalog = await loadCatalog();
  print(typed.has("json") ? jsonText(listDocument(catalog)) : listText(catalog, terminalWidth()));
  return 0;
}
