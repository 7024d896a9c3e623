/** Formats the JSON document of a command that ends with an error; see `failure.schema.json`. */

/** Matches `file:line:column: ` or `file: ` at the start of a message. */
const PLACE = /^(?:([^\n]+?):(\d+):(\d+)|(?!-)(\S+\.\w+)): /;

export interface FailedCommand {
  readonly tool: { readonly name: string; readonly version: string };
  readonly exitCode: number;
  /** The error message, as it is printed. */
  readonly message: string;
}

export function failureDocument({ tool, exitCode, message }: FailedCommand) {
  const [, placed, line, column, file = placed] = PLACE.exec(message) ?? [];
  const error = {
    /** What stands on stderr too. */
    message,
    /** Where something is wrong, as far as that is known. Lines and columns count from 1. */
    file: file ?? null,
    line: line === undefined ? null : Number(line),
    column: column === undefined ? null : Number(column),
  };
  return { tool, verdict: null, exitCode, runs: [], error };
}
