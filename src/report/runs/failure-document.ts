/** Formats the JSON document of a command that ends with an error; see `failure.schema.json`. */

import { jsonText } from "../../schema/plain/json-text.ts";

/** Matches `file:line:column: ` or `file: ` at the start of a message. */
const PLACE = /^(?:([^\n]+?):(\d+):(\d+)|(?!-)(\S+\.\w+)): /;

export interface FailedCommand {
  readonly tool: { readonly name: string; readonly version: string };
  readonly exitCode: number;
  /** The error message, as it is printed. */
  readonly message: string;
}

/** The document as text, with a final newline. */
export function failureDocument({ tool, exitCode, message }: FailedCommand): string {
  const [, placed, line, column, file = placed] = PLACE.exec(message) ?? [];
  const error = {
    message,
    file: file ?? null,
    line: line === undefined ? null : Number(line),
    column: column === undefined ? null : Number(column),
  };
  return jsonText({ tool, verdict: null, exitCode, runs: [], error });
}
