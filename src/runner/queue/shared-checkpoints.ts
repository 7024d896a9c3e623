/** The coordinator's view of the checkpoints of a search on several machines: which set is the latest, and which can go. */

import { statSync } from "node:fs";
import { resolve } from "node:path";
import type { CoordinatorOptions } from "../../distribute/coordinator.ts";
import type { IdGroup } from "../../explore/reduce/symmetry.ts";
import { printable } from "../../report/text/printable.ts";
import { shellWord } from "../../report/text/shell-word.ts";
import { openCheckpoint } from "../checkpoints/checkpoints.ts";
import { identityOf } from "../checkpoints/identity.ts";
import { inputsWarning } from "../checkpoints/model-inputs.ts";
import { makeFolder } from "../files/make-folder.ts";
import { stemOf } from "../files/run-name.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { CheckpointSettings } from "../plan/settings.ts";
import { remark } from "../process/notices.ts";
import { UsageError } from "../process/usage-error.ts";
import { pathFromHere } from "./announcement.ts";
import { attemptOn, fileOf, removeSets, type Shelf, setOf, wholeSets } from "./partition-files.ts";

export class SharedCheckpoints {
  /** The set that the next attempt goes on from. */
  latest: string | undefined;
  readonly #plan: PlannedRun;
  readonly #partitions: number;
  readonly #shelf: Shelf | undefined;
  readonly #everySeconds: number;

  /** @throws UsageError for a folder that cannot be used */
  constructor(
    plan: PlannedRun,
    { checkpoint, checkpointSeconds, resume }: CheckpointSettings,
    partitions: number,
  ) {
    const { target, instance } = plan;
    const run = stemOf({ target, bounds: instance.bounds, faults: instance.budgets });
    this.#plan = plan;
    this.#partitions = partitions;
    this.#everySeconds = checkpointSeconds;
    if (checkpoint !== undefined)
      this.#shelf = { folder: folderFor("checkpoint", checkpoint), run, partitions };
    if (resume === undefined) return;
    [this.latest] = wholeSets({ folder: folderFor("resume", resume), run, partitions });
    if (this.latest === undefined)
      remark(
        printable(`${resume} has no checkpoint of this run on ${partitions} machines: ${target} begins anew`),
      );
  }

  /** @throws UsageError if the set to go on from is of another search */
  async verify(groups: readonly IdGroup[]): Promise<void> {
    if (this.latest === undefined) return;
    let warning: string | undefined;
    for (let index = 0; index < this.#partitions; index++) {
      const seat = { index, count: this.#partitions };
      const now = await identityOf({ ...this.#plan, groups }, seat);
      const { identity } = openCheckpoint(fileOf(this.latest, seat), now);
      warning ??= await inputsWarning(this.#plan, identity.inputs);
    }
    if (warning !== undefined) remark(printable(warning));
  }

  /** Where an attempt writes, if anywhere, and what follows when it has. */
  savingFor(id: string): (CoordinatorOptions["checkpoints"] & { readonly to: string }) | undefined {
    const shelf = this.#shelf;
    if (shelf === undefined) return undefined;
    const to = attemptOn(shelf, id);
    const onSaved = (depth: number): void => {
      if (wholeSets(shelf).includes(setOf(to, depth))) this.latest = setOf(to, depth);
      else
        remark(
          printable(
            `the checkpoint of level ${depth} lacks files: can all machines write to the same ${shelf.folder}?`,
          ),
        );
      removeSets(shelf, this.latest);
    };
    return { to, everySeconds: this.#everySeconds, onSaved };
  }

  /** Called when the search is finished, or its states have turned out wrong. */
  discard(): void {
    this.latest = undefined;
    if (this.#shelf !== undefined) removeSets(this.#shelf);
  }

  /** Tells the user how to go on, if a set was written. */
  mention(): void {
    if (this.#shelf === undefined || !this.latest?.startsWith(`${this.#shelf.folder}/`)) return;
    remark(
      printable(
        `left the checkpoint ${this.latest}; --resume ${shellWord(this.#shelf.folder)} goes on from there`,
      ),
    );
  }
}

function folderFor(option: "checkpoint" | "resume", path: string): string {
  if (path === "") throw new UsageError(`--${option} needs the name of a folder`);
  const folder = resolve(path) === process.cwd() ? "." : pathFromHere(path);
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
