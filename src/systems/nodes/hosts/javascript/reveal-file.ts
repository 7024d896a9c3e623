/** Rewrites each file of a package once for all processes of a run. */

import { createHash } from "node:crypto";
import { appendFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { insertIntrospection } from "./graph/insert-introspection.ts";
import type { HarnessProcessSetup } from "./setup.ts";

export interface InstrumentationSetup extends Pick<HarnessProcessSetup, "harness" | "folder"> {
  /** Only the process that builds the harness has the folder to itself. */
  readonly mayWrite: boolean;
}

/** Dumps must not depend on the folder of the project. */
export const harnessRelativePath = (file: string, { harness }: InstrumentationSetup): string =>
  relative(dirname(harness), file);

export function instrumentFile(code: string, name: string, files: InstrumentationSetup): string {
  const id = idOf(code, name, files);
  const kept = join(files.folder, id);
  if (existsSync(kept)) return readFileSync(kept, "utf8");
  const revealed = insertIntrospection({ code, mappings: "" }, id).code;
  if (files.mayWrite) writeFileSync(kept, revealed);
  return revealed;
}

/** Files with equal code have variables of their own. Checkpoints know a file by its code, if the harness loads no other with it. */
function idOf(code: string, name: string, { folder, mayWrite }: InstrumentationSetup): string {
  const id = hashOf(code);
  const line = `${name}\n`;
  const names = join(folder, `${id}.names`);
  if (mayWrite) appendFileSync(names, line);
  return existsSync(names) && readFileSync(names, "utf8") === line ? id : hashOf(line + code);
}

const hashOf = (text: string): string => createHash("sha1").update(text).digest("hex").slice(0, 16);
