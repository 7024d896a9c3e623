/** Joins a distributed search: claims a free partition, and serves it until the search is over. */

import { type PartitionOptions, servePartition } from "../../../search/distribute/partition.ts";
import type { PartitionId } from "../../../search/explore/kernel/partition-router.ts";
import { checkpointRestorer, openCheckpoint, tryToWriteCheckpoint } from "../checkpoints/checkpoints.ts";
import { searchIdentityOf } from "../checkpoints/identity.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { releaseMemory } from "../process/release-memory.ts";
import type { SearchAnnouncement } from "./announcement.ts";
import { RedisExchange } from "./exchange.ts";
import { checkpointSetPrefix, partitionCheckpointPath } from "./partition-files.ts";
import type { QueueServer } from "./server.ts";

export interface JoinSearchOptions {
  readonly workers: number;
  readonly maxBytes: number;
  /** Aborting it makes this process leave. */
  readonly signal: AbortSignal;
  /** Called with the partition that it got, if one was free. */
  readonly onPartition: (partitionId: PartitionId | undefined) => void;
}

/** Resolves when this process has no part in the search any more.  @throws Error if the server does not let it join */
export async function joinSearch(
  server: QueueServer,
  announcement: SearchAnnouncement,
  plan: PlannedRun,
  { workers, maxBytes, signal, onPartition }: JoinSearchOptions,
): Promise<void> {
  const { id, partitions, groups, habits, stepSeconds } = announcement;
  const { instance, reference, properties } = plan;
  const exchange = new RedisExchange(server, id, partitions);
  try {
    const taken = await exchange.claimPartition();
    if (taken === undefined) return onPartition(undefined);
    const partitionId = { index: taken.index, count: partitions };
    onPartition(partitionId);
    const over = new AbortController();
    const end = (): void => over.abort();
    exchange.coordinatorGone().then(end, end);
    Object.assign(instance.accessPatterns, habits);
    await servePartition(instance, {
      partitionId,
      reference,
      properties,
      groups,
      workers,
      maxBytes,
      stepSeconds,
      ...(await checkpointsOf(announcement, { ...plan, groups }, partitionId)),
      link: taken.link,
      signal: AbortSignal.any([signal, over.signal]),
    });
  } finally {
    await exchange.leave();
    await releaseMemory();
  }
}

async function checkpointsOf(
  { saveTo, resumeFrom }: SearchAnnouncement,
  plan: PlannedRun,
  partitionId: PartitionId,
): Promise<Pick<PartitionOptions, "keep" | "resume">> {
  const identity = await searchIdentityOf(plan, partitionId);
  const from = resumeFrom && partitionCheckpointPath(resumeFrom, partitionId);
  return {
    ...(saveTo && {
      keep: (snapshot) =>
        tryToWriteCheckpoint(
          partitionCheckpointPath(checkpointSetPrefix(saveTo, snapshot.header.depth), partitionId),
          identity,
          snapshot,
        ),
    }),
    ...(from && { resume: checkpointRestorer(from, await openCheckpoint(from, plan, identity)) }),
  };
}
