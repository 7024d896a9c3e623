/** Formats the message for a call of model code that does not return. */

import { findSourceMap, type SourceMapping } from "node:module";
import { relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import type { EndlessCall } from "./follow-call.ts";

/** For instance `lease.ts:12:5: print did not end within 30 s; does it loop for ever?` */
export function callText(call: EndlessCall): string {
  const { name, excess } = call;
  const what = excess === "memory" ? "takes ever more memory" : `did not end within ${excess} s`;
  return `${placeOfCall(call)}: ${name || "the model's code"} ${what}; does it loop for ever?`;
}

/** The `file:line:column` in the author's source. This thread has the source map, because it loaded the model first. */
export function placeOfCall({ url, line, column }: EndlessCall): string {
  if (!url.startsWith("file:")) return "compiled code";
  const entry: Partial<SourceMapping> = findSourceMap(url)?.findEntry(line, column) ?? {};
  const { originalSource: source = url, originalLine: row = line, originalColumn: offset = column } = entry;
  const file = source.startsWith("file:") ? fileURLToPath(source) : source;
  const near = relative(process.cwd(), file);
  return `${near.split(sep)[0] === ".." ? file : near}:${row + 1}:${offset + 1}`;
}
