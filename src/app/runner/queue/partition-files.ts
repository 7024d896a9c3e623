/**
 * The checkpoints of a search on several machines: one file for each partition, in a folder that all of them share. The files of one
 * attempt and one level form a set, and only a whole set can be resumed. They are named `RUN.ATTEMPT.level-7.2-of-3.checkpoint`.
 */

import { existsSync, readdirSync, rmSync } from "node:fs";
import type { PartitionId } from "../../../search/explore/kernel/partition-router.ts";

/** Where the files of a run are, by a path from the project's folder. */
export interface CheckpointLocation {
  readonly folder: string;
  readonly run: string;
  readonly partitions: number;
}

const AFTER_RUN = /^\.([0-9a-f]{8})\.level-(\d+)\.\d+-of-(\d+)\.checkpoint(\.partial)?$/;

/** The path prefix of an attempt's files. */
export const checkpointAttemptPrefix = ({ folder, run }: CheckpointLocation, id: string): string =>
  `${folder}/${run}.${id.slice(0, 8)}`;

/** The path prefix of a set's files. */
export const checkpointSetPrefix = (attempt: string, depth: number): string => `${attempt}.level-${depth}`;

export const partitionCheckpointPath = (set: string, { index, count }: PartitionId): string =>
  `${set}.${index + 1}-of-${count}.checkpoint`;

/** The sets that have all their files, the deepest first. */
export function completeCheckpointSets(location: CheckpointLocation): string[] {
  const files = filesAt(location).filter(({ isPartial }) => !isPartial);
  const sets = new Set(files.toSorted((a, b) => b.depth - a.depth).map(({ set }) => set));
  return [...sets].filter((set) => files.filter((file) => file.set === set).length === location.partitions);
}

/** Removes the files of a run, except those of the set `kept`. */
export function removeCheckpointSets(location: CheckpointLocation, kept?: string): void {
  for (const { path, set } of filesAt(location)) if (set !== kept) rmSync(path, { force: true });
}

function filesAt(
  location: CheckpointLocation,
): { path: string; set: string; depth: number; isPartial: boolean }[] {
  const { folder, run, partitions } = location;
  // A search must outlive the loss of its checkpoints.
  if (!existsSync(folder)) return [];
  return readdirSync(folder).flatMap((name) => {
    const [, id, level, count, partial] =
      (name.startsWith(run) && AFTER_RUN.exec(name.slice(run.length))) || [];
    if (id === undefined || Number(count) !== partitions) return [];
    const depth = Number(level);
    return {
      path: `${folder}/${name}`,
      set: checkpointSetPrefix(checkpointAttemptPrefix(location, id), depth),
      depth,
      isPartial: partial !== undefined,
    };
  });
}
