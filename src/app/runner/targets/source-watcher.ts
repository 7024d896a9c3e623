/** Watches the files that targets are made of, for `--watch`. */

import { existsSync, type FSWatcher, watch as watchFolder } from "node:fs";
import { dirname, join } from "node:path";

export class SourceWatcher {
  /** The targets that have not been checked since their files last changed. */
  readonly due: Set<string>;
  readonly #targets: readonly string[];
  readonly #filesOf: (target: string) => readonly string[];
  readonly #folders = new Map<string, FSWatcher>();
  #saved = new AbortController();

  constructor(targets: readonly string[], filesOf: (target: string) => readonly string[]) {
    this.due = new Set(targets);
    this.#targets = targets;
    this.#filesOf = filesOf;
    this.update();
  }

  /** Aborted when a file is saved from now on. */
  next(): AbortSignal {
    this.#saved = new AbortController();
    return this.#saved.signal;
  }

  /** Starts to watch newly known files: a target's imports are known only after it is loaded. */
  update(): void {
    for (const folder of this.#targets.flatMap(this.#filesOf).map(dirname)) {
      if (this.#folders.has(folder) || !existsSync(folder)) continue;
      this.#folders.set(
        folder,
        watchFolder(folder, (_, name) => this.#hear(join(folder, name ?? ""))),
      );
    }
  }

  #hear(path: string): void {
    for (const target of this.#targets.filter((one) => this.#filesOf(one).includes(path))) {
      this.due.add(target);
      this.#saved.abort();
    }
  }

  close(): void {
    for (const watcher of this.#folders.values()) watcher.close();
  }
}
