import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** Makes a folder that is removed when this thread exits. Its name begins with `prefix`. */
export function temporaryFolder(prefix = "muchado-"): string {
  const made = mkdtempSync(join(tmpdir(), prefix));
  process.on("exit", () => rmSync(made, { recursive: true, force: true }));
  return made;
}
