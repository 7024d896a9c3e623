/** The coordinator's view of the checkpoints of a search on several machines: which set is the latest, and which can go. */

import { statSync } from "node:fs";
import { resolve } from "node:path";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import { quoteShellWord } from "../../../reports/text/shell-word.ts";
import type { CoordinatorOptions } from "../../../search/distribute/coordinator.ts";
import type { IdGroup } from "../../../search/explore/reduce/symmetry.ts";
import { openCheckpoint } from "../checkpoints/checkpoints.ts";
import { searchIdentityOf } from "../checkpoints/identity.ts";
import { uncomparedInputsWarning } from "../checkpoints/model-inputs.ts";
import { makeFolder } from "../files/make-folder.ts";
import { runFileStem } from "../files/run-name.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { CheckpointSettings } from "../plan/settings.ts";
import { printRemark } from "../process/notices.ts";
import { UsageError } from "../process/usage-error.ts";
import { pathFromWorkingDirectory } from "./announcement.ts";
import {
  type CheckpointLocation,
  checkpointAttemptPrefix,
  checkpointSetPrefix,
  completeCheckpointSets,
  partitionCheckpointPath,
  removeCheckpointSets,
} from "./partition-files.ts";

export class SharedCheckpoints {
  /** The set that the next attempt goes on from. */
  latest: string | undefined;
  readonly #plan: PlannedRun;
  readonly #partitions: number;
  readonly #location: CheckpointLocation | undefined;
  readonly #everySeconds: number;

  /** @throws UsageError for a folder that cannot be used */
  constructor(
    plan: PlannedRun,
    { checkpoint, checkpointSeconds, resume }: CheckpointSettings,
    partitions: number,
  ) {
    const { target, instance } = plan;
    const run = runFileStem({ target, bounds: instance.bounds, faults: instance.budgets });
    this.#plan = plan;
    this.#partitions = partitions;
    this.#everySeconds = checkpointSeconds;
    if (checkpoint !== undefined)
      this.#location = { folder: folderFor("checkpoint", checkpoint), run, partitions };
    if (resume === undefined) return;
    [this.latest] = completeCheckpointSets({ folder: folderFor("resume", resume), run, partitions });
    if (this.latest === undefined)
      printRemark(
        escapeUnprintable(
          `${resume} has no checkpoint of this run on ${partitions} machines: ${target} begins anew`,
        ),
      );
  }

  /** @throws UsageError if the set to resume belongs to another search */
  async verify(groups: readonly IdGroup[]): Promise<void> {
    if (this.latest === undefined) return;
    let warning: string | undefined;
    for (let index = 0; index < this.#partitions; index++) {
      const partitionId = { index, count: this.#partitions };
      const now = await searchIdentityOf({ ...this.#plan, groups }, partitionId);
      const { identity } = await openCheckpoint(
        partitionCheckpointPath(this.latest, partitionId),
        this.#plan,
        now,
      );
      warning ??= await uncomparedInputsWarning(this.#plan, identity.inputs);
    }
    if (warning !== undefined) printRemark(escapeUnprintable(warning));
  }

  /** The checkpoint options of an attempt; `undefined` if it writes none. */
  savingFor(id: string): (CoordinatorOptions["checkpoints"] & { readonly to: string }) | undefined {
    const location = this.#location;
    if (location === undefined) return undefined;
    const to = checkpointAttemptPrefix(location, id);
    const onSaved = (depth: number): void => {
      if (completeCheckpointSets(location).includes(checkpointSetPrefix(to, depth)))
        this.latest = checkpointSetPrefix(to, depth);
      else
        printRemark(
          escapeUnprintable(
            `the checkpoint of level ${depth} lacks files: can all machines write to the same ${location.folder}?`,
          ),
        );
      removeCheckpointSets(location, this.latest);
    };
    return { to, everySeconds: this.#everySeconds, onSaved };
  }

  /** Called when the search is finished, or its states have turned out wrong. */
  discard(): void {
    this.latest = undefined;
    if (this.#location !== undefined) removeCheckpointSets(this.#location);
  }

  /** Tells the user how to go on, if a set was written. */
  mention(): void {
    if (this.#location === undefined || !this.latest?.startsWith(`${this.#location.folder}/`)) return;
    printRemark(
      escapeUnprintable(
        `left the checkpoint ${this.latest}; --resume ${quoteShellWord(this.#location.folder)} goes on from there`,
      ),
    );
  }
}

function folderFor(option: "checkpoint" | "resume", path: string): string {
  if (path === "") throw new UsageError(`--${option} needs the name of a folder`);
  const folder = resolve(path) === process.cwd() ? "." : pathFromWorkingDirectory(path);
  try {
    if (option === "checkpoint") makeFolder(folder);
    if (!statSync(folder).isDirectory()) throw new Error("it is a file");
  } catch (error) {
    throw new UsageError(
      `--${option} ${path}: with --queue, it names a folder that all machines share (${(error as Error).message})`,
    );
  }
  return folder;
}
