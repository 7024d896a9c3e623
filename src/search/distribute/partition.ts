/**
 * Runs one machine's partition of a search: an ordinary search on its own threads, which follows the coordinator's
 * orders.
 */

import type { Instance } from "../../modelling/model/instance.ts";
import type { SearchSnapshot } from "../explore/checkpoints/snapshot.ts";
import { type ParallelOptions, runSearchAttempt } from "../explore/explore.ts";
import type { PartitionId } from "../explore/kernel/partition-router.ts";
import {
  countStates,
  hasNextLevel,
  SearchControlIndex,
  StopReason,
  stopSearch,
} from "../explore/kernel/search-memory.ts";
import type { RunningSearch } from "../explore/options.ts";
import { BackwardPathFinder } from "../explore/paths/backward-path-finder.ts";
import { runUntilAborted, waitForAbort } from "../explore/paths/interruptible.ts";
import { PartitionNetworkGateway } from "./gateway.ts";
import type {
  CoordinatorCommand,
  LevelFinishedReport,
  PartitionLink,
  StateBatchMessage,
} from "./messages.ts";

type SearchOption = "workers" | "reference" | "properties" | "groups" | "maxBytes" | "stepSeconds" | "resume";

export interface PartitionOptions extends Pick<ParallelOptions, SearchOption> {
  readonly partitionId: PartitionId;
  readonly link: PartitionLink;
  /** Writes a checkpoint, if the search has any. */
  readonly keep?: (snapshot: SearchSnapshot) => Promise<unknown>;
  /** Its abort makes this machine leave without telling the coordinator. */
  readonly signal: AbortSignal;
}

/** Takes part until `signal` is aborted. Whatever goes wrong is reported to the coordinator. */
export function servePartition(instance: Instance, options: PartitionOptions): Promise<void> {
  return new Partition(instance, options).run();
}

class Partition {
  readonly #instance: Instance;
  readonly #options: PartitionOptions;
  readonly #gateway: PartitionNetworkGateway;
  readonly #cut = new AbortController();
  #searched: Promise<void> | undefined;
  #pathsBack: BackwardPathFinder | undefined;

  constructor(instance: Instance, options: PartitionOptions) {
    const { partitionId, workers, link } = options;
    this.#instance = instance;
    this.#options = options;
    this.#gateway = new PartitionNetworkGateway(partitionId, workers, ({ to, piece }) =>
      this.#guard(link.send(to, { kind: "piece", piece })),
    );
  }

  async run(): Promise<void> {
    const { signal } = this.#options;
    this.#searched = this.#guard(this.#search());
    await this.#searched;
    await waitForAbort(signal);
  }

  async #search(): Promise<void> {
    const { partitionId: _, link, keep, signal, ...options } = this.#options;
    const explored = await runSearchAttempt(this.#instance, {
      ...options,
      signal: AbortSignal.any([signal, this.#cut.signal]),
      onProgress: (progress) => void this.#guard(link.report({ kind: "progress", progress })),
      partition: {
        routers: this.#gateway.routers,
        canPause: keep !== undefined,
        onStart: (search) => void this.#guard(this.#followOrders(search)),
      },
    }).finally(() => this.#gateway.close());
    if (signal.aborted) return;
    if (!("ending" in explored))
      return link.report({ kind: "ended", outcome: undefined, accessPatterns: explored.accessPatterns });
    const { memory, snapshot, groups, order, ...outcome } = explored;
    this.#pathsBack = new BackwardPathFinder(this.#instance, { memory, groups }, []);
    await link.report({ kind: "ended", outcome, accessPatterns: this.#instance.accessPatterns });
  }

  async #followOrders(search: RunningSearch): Promise<void> {
    const { link, signal } = this.#options;
    void this.#guard(this.#reportExpanded());
    while (!signal.aborted) await this.#follow(await link.receive(), search);
  }

  async #follow(message: CoordinatorCommand | StateBatchMessage, search: RunningSearch): Promise<void> {
    const { link, signal } = this.#options;
    const gateway = this.#gateway;
    switch (message.kind) {
      case "piece":
        return gateway.deliver(message.piece);
      case "advance":
        for (const [i, bits] of message.stateMask.entries()) Atomics.or(search.memory.stateMask, i, bits);
        await gateway.advance();
        // Meanwhile, the pieces of the others have to be received.
        return void this.#guard(this.#reportExpanded());
      case "settle":
        if (await gateway.settled()) await link.report(this.#status(search));
        return;
      case "save":
        return void this.#guard(this.#save(search));
      case "stop":
        if (message.ending === "complete" || message.ending === "violation")
          stopSearch(search.memory, StopReason[message.ending]);
        else this.#cut.abort();
        return gateway.wakeWorkers();
      case "retrace": {
        // A machine that comes late finds this order right behind `stop`.
        await this.#searched;
        const least = await runUntilAborted(
          this.#pathsBack!.predecessors(message.depth, message.targets),
          signal,
        );
        return link.report({
          kind: "retraced",
          predecessors: [...least].map(([i, { state }]) => [i, state]),
        });
      }
    }
  }

  async #reportExpanded(): Promise<void> {
    if (await this.#gateway.expanded()) await this.#options.link.report({ kind: "expanded" });
  }

  #status({ memory }: RunningSearch): LevelFinishedReport {
    const { control, stateMask } = memory;
    return {
      kind: "settled",
      depth: control[SearchControlIndex.depth]!,
      states: countStates(memory),
      hasNewStates: hasNextLevel(memory),
      isViolated: control[SearchControlIndex.violated] === 1,
      stateMask: stateMask.slice(),
      balance: this.#gateway.balance,
    };
  }

  async #save(search: RunningSearch): Promise<void> {
    const { keep, link } = this.#options;
    const taken = search.snapshot();
    this.#gateway.wakeWorkers();
    await keep!(await taken);
    await link.report({ kind: "saved" });
  }

  async #guard(task: Promise<void>): Promise<void> {
    const { link, signal } = this.#options;
    try {
      await task;
    } catch (error) {
      // If the link is broken too, the coordinator notices that this machine is gone.
      if (!signal.aborted)
        await link.report({ kind: "failed", why: (error as Error).message }).catch(() => {});
    }
  }
}
