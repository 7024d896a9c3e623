/** Rewrites each file of a package once for all processes of a run. */

import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { reveal } from "./graph/reveal.ts";

export function revealFile(code: string, { folder, mayWrite }: RevealedFiles): string {
  const id = createHash("sha1").update(code).digest("hex").slice(0, 16);
  const kept = join(folder, id);
  if (existsSync(kept)) return readFileSync(kept, "utf8");
  const revealed = reveal({ code, mappings: "" }, id).code;
  if (mayWrite) writeFileSync(kept, revealed);
  return revealed;
}

/** Dumps must not depend on the folder of the project. */
export const portableName = (file: string): string => /node_modules.*/.exec(file)?.[0] ?? basename(file);

export interface RevealedFiles {
  readonly folder: string;
  /** Only the process that builds the harness has the folder to itself. */
  readonly mayWrite: boolean;
}
