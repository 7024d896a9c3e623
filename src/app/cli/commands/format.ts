/** `muchado format`: formats `.ado` programs in place, and keeps their comments. */

import { readFileSync } from "node:fs";
import { writeAtomically } from "../../../base/atomic-write.ts";
import { formatProgram } from "../../../systems/language/syntax/format.ts";
import { EXIT_VIOLATED } from "../../../verdicts/judge/exit-codes.ts";
import { extensionOf } from "../../runner/files/extension.ts";
import { readText } from "../../runner/files/text-file.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import type { RawArguments } from "../options/command-line.ts";
import { print } from "../output/streams.ts";

const BYTE_ORDER_MARK = "\uFEFF";

/** Names each file that it changes, or would change.  @returns the exit code.  @throws UsageError */
export function formatCommand(typed: RawArguments): number {
  if (typed.targets.length === 0)
    throw new UsageError("format needs a program, such as `muchado format lock.ado`");
  const changed = typed.targets.flatMap((file) => {
    if (extensionOf(file) !== ".ado") throw new UsageError(`${file}: only programs in .ado are formatted`);
    const formatted = formatProgram(readText(file));
    if (formatted === undefined)
      throw new UsageError(`${file}: it has invalid characters; \`muchado check ${file}\` names them`);
    const old = readFileSync(file, "utf8");
    const marked = old.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK + formatted : formatted;
    return marked === old ? [] : [{ file, formatted: marked }];
  });
  const isOnlyAsked = typed.has("check");
  if (!isOnlyAsked) for (const { file, formatted } of changed) writeAtomically(file, formatted);
  print(changed.map(({ file }) => `${file}\n`).join(""));
  return isOnlyAsked && changed.length > 0 ? EXIT_VIOLATED : 0;
}
