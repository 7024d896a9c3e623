/**
 * `muchado check --queue`: this process coordinates a search and keeps its first partition. When a machine is lost, it announces
 * another attempt, in which all go on from the last checkpoint. Each attempt has its own inboxes, so no old message reaches it.
 */

import { randomUUID } from "node:crypto";
import { setTimeout as wait } from "node:timers/promises";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import { coordinateSearch, whyNotDistributable } from "../../../search/distribute/coordinator.ts";
import type { Exploration } from "../../../search/explore/explore.ts";
import { waitForAbort } from "../../../search/explore/paths/interruptible.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { CheckSettings } from "../plan/settings.ts";
import { printRemark } from "../process/notices.ts";
import { UsageError } from "../process/usage-error.ts";
import type { DistributedSearchRunner } from "../run/run-context.ts";
import { mayReadExternalInputs } from "../targets/model-reach.ts";
import {
  announceRunPeriodically,
  describeRunPortably,
  instanceDigest,
  type PortableRunDescription,
  type SearchAnnouncement,
} from "./announcement.ts";
import { RedisExchange } from "./exchange.ts";
import { joinSearch } from "./join-search.ts";
import { WorkerRecruiter } from "./recruiter.ts";
import { QueueServer } from "./server.ts";
import { SharedCheckpoints } from "./shared-checkpoints.ts";

/** After losing this many workers, the search itself is the likely cause. */
const MAX_LOSSES = 10;
/** How long machines may take to stop, beyond the time for one step. */
const STOPPING_SECONDS = 10;

interface Setting {
  readonly server: QueueServer;
  readonly plan: PlannedRun;
  readonly named: PortableRunDescription;
  readonly partitions: number;
  readonly options: CheckSettings;
  readonly checkpoints: SharedCheckpoints;
}

type Asked = Parameters<DistributedSearchRunner>[0];

/**
 * Prepares a search on `partitions` machines for each plan.
 * @throws UsageError if one cannot be split, or there is no server
 */
export async function planDistributedSearches(
  plans: readonly PlannedRun[],
  options: CheckSettings,
  url: string,
  partitions: number,
): Promise<DistributedSearchRunner[]> {
  const settings: Omit<Setting, "server">[] = [];
  for (const plan of plans) {
    const obstacle = whyNotDistributable(plan.instance, plan.properties);
    if (obstacle !== undefined) throw new UsageError(`--queue: ${plan.target} cannot be split: ${obstacle}`);
    if (plan.file !== undefined && (await mayReadExternalInputs(plan.origin)))
      printRemark(
        escapeUnprintable(
          `${plan.target} may read files or the environment: the verdict is right only if they are the same on all machines`,
        ),
      );
    const named = await describeRunPortably(plan, options.stepSeconds);
    settings.push({
      plan,
      named,
      partitions,
      options,
      checkpoints: new SharedCheckpoints(plan, options, partitions),
    });
  }
  const server = await QueueServer.connect("--queue", url);
  if (await server.evictsKeys())
    throw new UsageError(
      `--queue: ${server.name} may evict states that are in transit: set its maxmemory-policy to noeviction`,
    );
  return settings.map((setting) => (asked) => lead({ ...setting, server }, asked));
}

async function lead(setting: Setting, asked: Asked): Promise<Exploration> {
  const { server, partitions, checkpoints } = setting;
  const recruiting = new WorkerRecruiter(server, randomUUID(), partitions);
  await checkpoints.verify(asked.groups);
  try {
    for (let losses = 0; losses < MAX_LOSSES;) {
      const result = await attempt(setting, asked, recruiting);
      if (result === undefined) checkpoints.discard();
      else if (result === "gave way") printRemark("another search waits for workers too, and goes first");
      else if (result === "lost") {
        losses++;
        printRemark(
          `a worker is gone: the search goes on from ${checkpoints.latest ? "its last checkpoint" : "the first states"}`,
        );
      } else {
        if (result.ending === "complete" || result.ending === "violation") checkpoints.discard();
        return result;
      }
    }
    throw new Error(`it lost a worker ${MAX_LOSSES} times`);
  } finally {
    checkpoints.mention();
  }
}

/** @returns `undefined` if the search has to begin again from the first states */
async function attempt(
  setting: Setting,
  asked: Asked,
  recruiting: WorkerRecruiter,
): Promise<Exploration | "lost" | "gave way" | undefined> {
  const { server, plan, named, partitions, options, checkpoints } = setting;
  const id = randomUUID();
  const saving = checkpoints.savingFor(id);
  const announcement: SearchAnnouncement = {
    ...named,
    id,
    partitions,
    shape: instanceDigest(plan.instance),
    groups: asked.groups,
    habits: { ...plan.instance.accessPatterns },
    saveTo: saving?.to,
    resumeFrom: checkpoints.latest,
  };
  const exchange = new RedisExchange(server, id, partitions);
  const over = new AbortController();
  let own: Promise<void> | undefined;
  try {
    const link = await exchange.coordinate();
    await new Promise((onPartition, reject) => {
      const { workers, limits } = options;
      own = joinSearch(server, announcement, plan, {
        workers,
        onPartition,
        maxBytes: limits.maxBytes,
        signal: over.signal,
      }).catch(reject);
    });
    await announceRunPeriodically(server, announcement, over.signal);
    return await Promise.race([
      coordinateSearch(plan.instance, {
        ...asked,
        link,
        partitions,
        checkpoints: saving,
        onSilence: mentionSilence,
      }),
      recruiting.mustGiveWay(over.signal).then(() => "gave way" as const),
      exchange.partitionLost((missing) => recruiting.note(missing)).then(() => "lost" as const),
      failToStop(asked.signal, options.stepSeconds + STOPPING_SECONDS),
    ]);
  } catch (error) {
    const explained = server.explained(error);
    throw explained === error && (exchange.isClosed || server.lost.aborted) ? server.goneError : explained;
  } finally {
    over.abort();
    await own;
    await exchange.leave();
  }
}

function mentionSilence(index: number): void {
  printRemark(
    `the worker with partition ${index + 1} does not answer: the search waits until it does, or until you end that worker`,
  );
}

/** A machine that hangs must not keep a run from ending at its limit. */
async function failToStop(signal: AbortSignal, seconds: number): Promise<never> {
  await waitForAbort(signal);
  await wait(1000 * seconds, undefined, { ref: false });
  throw new Error(`a worker did not stop within ${seconds} s`);
}
