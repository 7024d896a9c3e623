/** The file in which a run with `--disk` keeps its states. */

import { randomUUID } from "node:crypto";
import { closeSync, openSync, statfsSync, unlinkSync } from "node:fs";
import { join } from "node:path";
import type { SearchMemory } from "../../../search/explore/kernel/search-memory.ts";
import { type SpillFileOptions, whySpillFileIsFull } from "../../../search/explore/kernel/spill-file.ts";
import { UsageError } from "../process/usage-error.ts";
import { makeFolder } from "./make-folder.ts";

/** The values of `--disk` and `--max-disk`. */
export interface DiskLimits {
  readonly folder: string;
  readonly maxBytes: number | undefined;
}

/** The part of the free space that the file takes by default. A checkpoint and the one that replaces it each take as much again. */
const DEFAULT_PART = 0.25;

export class StateSpillFile implements SpillFileOptions {
  readonly file: number;
  readonly maxBytes: number;
  readonly #folder: string;

  /** @throws UsageError if no file can be created in the folder */
  constructor({ folder, maxBytes }: DiskLimits) {
    this.#folder = folder;
    try {
      makeFolder(folder);
      const { bavail, bsize } = statfsSync(folder);
      this.maxBytes = maxBytes ?? Math.floor(DEFAULT_PART * bavail * bsize);
      const path = join(folder, `muchado-${randomUUID()}.states`);
      this.file = openSync(path, "wx+", 0o600);
      // The system frees an unlinked file when the process ends, even if it is killed.
      unlinkSync(path);
    } catch (error) {
      throw new UsageError(`--disk ${folder}: it cannot be written (${(error as Error).message})`);
    }
  }

  /** An error message if the file could take no more states. */
  failureOf({ disk }: SearchMemory): string | undefined {
    const why = disk && whySpillFileIsFull(disk);
    if (why === undefined) return undefined;
    const limit = `they have filled the ${Math.round(this.maxBytes / 2 ** 20)} MiB that --max-disk allows`;
    return `--disk ${this.#folder} takes no more states: ${why === "limit" ? limit : why.error}`;
  }

  close(): void {
    closeSync(this.file);
  }
}
