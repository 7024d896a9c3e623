/** Formats the message for a call of model code that does not return. */

import { fileURLToPath } from "node:url";
import { displayPath } from "../../../modelling/model/stack.ts";
import type { EndlessCall } from "./follow-call.ts";
import { originalSourcePosition } from "./source-position.ts";

/** For instance `lease.ts:12:5: print did not end within 30 s; does it loop for ever?` */
export function endlessCallText(call: EndlessCall): string {
  const { name, excess } = call;
  const what = excess === "memory" ? "takes ever more memory" : `did not end within ${excess} s`;
  return `${endlessCallLocation(call)}: ${name || "the model's code"} ${what}; does it loop for ever?`;
}

/** The `file:line:column` in the author's source. */
export function endlessCallLocation({ url, line, column }: EndlessCall): string {
  if (!url.startsWith("file:")) return "compiled code";
  const inScript = { file: fileURLToPath(url), line, column };
  const at = originalSourcePosition(inScript) ?? inScript;
  return `${displayPath(at.file)}:${at.line + 1}:${at.column + 1}`;
}
