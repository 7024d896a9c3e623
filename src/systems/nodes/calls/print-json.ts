/** Prints the JSON of a harness for people. This also runs in the browser. */

import { adoMethodText } from "../../../specifications/ado/ado-r.ts";
import type { Json } from "../hosts/host.ts";

/** JSON without quotes. An object with a `type` prints like a message of a model: `vote{term: 1}`. */
export function printJson(value: Json): string {
  if (Array.isArray(value)) return `[${value.map(printJson).join(", ")}]`;
  if (typeof value !== "object" || value === null) return value === "" ? '""' : adoMethodText(value);
  const { type, ...rest } = value as { readonly [field: string]: Json };
  const [name, fields] = typeof type === "string" ? [type, rest] : ["", value];
  return `${name}{${Object.entries(fields)
    .map(([field, part]) => `${field}: ${printJson(part)}`)
    .join(", ")}}`;
}
