/** For tests: files for searches on disk. */

import { closeSync, mkdtempSync, openSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import type { DiskOptions } from "./kernel/disk.ts";

/** A file that lasts as long as the test, for one search after another. Each holds `maxHeld` states in memory. */
export function diskHolding(maxHeld: number, maxBytes = 2 ** 24): DiskOptions {
  const folder = mkdtempSync(join(tmpdir(), "muchado-disk-"));
  const file = openSync(join(folder, "states"), "w+");
  onTestFinished(() => {
    closeSync(file);
    rmSync(folder, { recursive: true });
  });
  return { file, maxBytes, maxHeld };
}
