/** The defects of etcd3 1.1.2 and a trap in its use, as docs/findings.md describes them. */

import { type ClientOptions, type EtcdView, etcd } from "../../../src/systems/clients/clients.ts";
import { NPM_PACKAGES, targetsOf } from "../findings.ts";

/** etcd3 treats both kinds of failure alike, and the second would only multiply the states. */
const common = { packages: NPM_PACKAGES, failures: ["cut"] } satisfies Partial<ClientOptions>;

const counter = {
  ...common,
  code: new URL("./counter.client.ts", import.meta.url),
  services: { etcd: etcd({ keys: { count: "0" } }) },
};

const election = {
  ...common,
  code: new URL("./election.client.ts", import.meta.url),
  services: { etcd: etcd() },
};

const countOf = ({ count }: EtcdView): number => Number(count?.value);

/** The candidate with the oldest key. */
const leaderOf = (keys: EtcdView): string | undefined =>
  Object.values(keys).sort((a, b) => a.createRevision - b.createRevision)[0]?.value;

const commitsTwice = targetsOf(
  {
    ...counter,
    name: "etcd3/commits-twice",
    about: "a transaction whose reply is lost conflicts with its own commit, and runs again",
    workload: [["incrementInTransaction"]],
    invariants: {
      "counted-once": ({ services, clients }) =>
        countOf(services.etcd) <= clients.flatMap(({ calls }) => calls).length || "a call has counted twice",
    },
    sometimes: { "all-counted": ({ services, clients }) => countOf(services.etcd) === clients.length },
  },
  { about: "a receipt for each transaction", workload: [["incrementWithReceipt"]] },
);

const nobodyElected = targetsOf(
  {
    ...election,
    name: "etcd3/nobody-elected",
    about: "a candidate whose reply is lost waits for its own key, and all others wait behind it",
    workload: [["takeTurn"]],
    requests: 40,
    // No read of an election is serializable.
    faults: { late: 0, stale: 0 },
    invariants: {
      "elected-in-time": ({ clients }) =>
        clients.every(({ notes }) => notes.wasElected !== false) ||
        "a candidate has waited for longer than a lease, though each leader resigns at once",
    },
    sometimes: { "all-elected": ({ clients }) => clients.every(({ notes }) => notes.wasElected === true) },
  },
  { about: "candidates that ask who leads", workload: [["takeTurnAndAsk"]] },
);

const electedAfterResign = targetsOf(
  {
    ...election,
    name: "etcd3/elected-after-resign",
    about: "a candidate that resigns while it waits is later told that it is elected",
    workload: [["stayAWhile"]],
    requests: 40,
    faults: { lost: 0, late: 0, stale: 0 },
    invariants: {
      "only-leader-leads": ({ services, clients }) =>
        clients.every(({ id, notes }) => !notes.leads || leaderOf(services.etcd) === `c${id}`) ||
        "a client acts as the leader, but does not have the oldest key",
    },
    sometimes: { led: ({ clients }) => clients.some(({ notes }) => notes.leads === true) },
  },
  { about: "no listener after a resignation", workload: [["stayAndStopListening"]] },
);

const unfencedWrite = targetsOf(
  {
    ...counter,
    name: "etcd3/unfenced-write",
    about: "a client writes after the lease of its lock has expired, and undoes the write of the next holder",
    workload: [["incrementUnderLock"]],
    requests: 40,
    faults: { lost: 0, late: 0, stale: 0, slow: 1 },
    invariants: {
      "no-lost-update": ({ services, clients }) =>
        countOf(services.etcd) >=
          clients.flatMap(({ calls }) => calls).filter((call) => "value" in call).length ||
        "a call has returned, but is not counted",
    },
    sometimes: { "all-counted": ({ services, clients }) => countOf(services.etcd) === clients.length },
  },
  { about: "a fence for each write", workload: [["incrementWithFence"]] },
);

export const findings = [...commitsTwice, ...nobodyElected, ...electedAfterResign, ...unfencedWrite];
