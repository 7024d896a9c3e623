/** For tests: a search whose partitions all run in this process, with inboxes in its memory. */

import { EventEmitter, on } from "node:events";
import type { Exploration } from "../explore/explore.ts";
import { type Instance, instantiate } from "../model/instance.ts";
import type { ModelReference } from "../model/load.ts";
import { type CoordinatorOptions, coordinate } from "./coordinator.ts";
import type { Order, PartitionLink } from "./messages.ts";
import { keepPartition } from "./partition.ts";

export interface Machines extends Partial<CoordinatorOptions> {
  /** The threads of each machine. */
  readonly threads: readonly number[];
  readonly properties: readonly string[];
  readonly maxBytes?: number;
  /** Carries a piece, by calling `deliver` or not. */
  readonly carry?: (deliver: () => void) => Promise<void>;
}

export async function exploreOnMachines(
  instance: Instance,
  reference: ModelReference,
  machines: Machines,
): Promise<Exploration> {
  const {
    threads,
    properties,
    groups = [],
    maxBytes = 2 ** 27,
    carry = async (deliver) => deliver(),
  } = machines;
  const network = new EventEmitter();
  const receiverOf = (name: string) => {
    const inbox = on(network, name);
    return async () => (await inbox.next()).value[0];
  };
  const over = new AbortController();
  const { signal } = over;
  const link = {
    receive: receiverOf("reports"),
    async order(order: Order) {
      for (const index of threads.keys()) network.emit(`${index}`, order);
    },
  };
  const partitions = threads.map((workers, index) => {
    const own = instantiate(instance.model, instance.bounds, instance.budgets);
    Object.assign(own.habits, instance.habits);
    const link: PartitionLink = {
      receive: receiverOf(`${index}`),
      send: (to, piece) => carry(() => network.emit(`${to}`, piece)),
      report: async (report) => void network.emit("reports", { from: index, report }),
    };
    const seat = { index, count: threads.length };
    return keepPartition(own, { seat, link, signal, workers, reference, properties, groups, maxBytes });
  });
  const options = {
    link,
    signal,
    patience: signal,
    partitions: threads.length,
    onProgress() {},
    ...machines,
  };
  const exploration = await coordinate(instance, options).finally(() => {
    over.abort();
    return Promise.all(partitions);
  });
  return exploration ?? exploreOnMachines(instance, reference, machines);
}
