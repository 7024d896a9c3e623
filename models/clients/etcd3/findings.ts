/** The defects of etcd3 1.1.2 and a trap in its use, as docs/findings.md describes them. */

import { type ClientOptions, type EtcdView, etcd } from "../../../src/systems/clients/clients.ts";
import { NPM_PACKAGES, targetsOf } from "../findings.ts";

/** etcd3 treats both kinds of failure alike, and the second would only multiply the states. */
const common = { packages: NPM_PACKAGES, failures: ["cut"] } satisfies Partial<ClientOptions>;

const election = {
  ...common,
  code: new URL("./election.client.ts", import.meta.url),
  services: { etcd: etcd() },
};

/**
 * The second client makes one plain request, and all others run the operation. The renewals of a lease can fall between any two
 * replies, so a further client with a lease makes the search far larger.
 */
function withRival(operation: string, rival: string): ClientOptions["workload"] {
  return ({ client }) => [[client === 2 ? rival : operation]];
}

const countOf = ({ count }: EtcdView): number => Number(count?.value);

/** The candidate with the oldest key. */
const leaderOf = (keys: EtcdView): string | undefined =>
  Object.values(keys).sort((a, b) => a.createRevision - b.createRevision)[0]?.value;

const commitsTwice = targetsOf(
  {
    ...common,
    name: "etcd3/commits-twice",
    about: "a transaction whose reply is lost conflicts with its own commit, and runs again",
    code: new URL("./counter.client.ts", import.meta.url),
    services: { etcd: etcd({ keys: { count: "0" } }) },
    workload: [["incrementInTransaction"]],
    faults: { late: 0, stale: 0 },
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
    about: "a candidate whose reply is lost waits for its own key, and keeps that alive",
    workload: withRival("takeTurn", "writeElsewhere"),
    requests: 40,
    // No read of an election is serializable.
    faults: { late: 0, stale: 0 },
    without: ["calls-end"],
    invariants: {
      "elected-in-time": ({ clients }) =>
        clients.every(({ notes }) => notes.wasElected !== false) ||
        "a candidate is still not elected after 5 seconds",
    },
    sometimes: { elected: ({ clients }) => clients.some(({ notes }) => notes.wasElected === true) },
  },
  { about: "candidates that ask who leads", workload: withRival("takeTurnAndAsk", "writeElsewhere") },
);

const electedAfterResign = targetsOf(
  {
    ...election,
    name: "etcd3/elected-after-resign",
    about: "a candidate that resigns while it waits is later told that it is elected",
    setup: [["becomeLeader"]],
    workload: [["stayAWhile"]],
    clients: 1,
    requests: 40,
    faults: { late: 0, stale: 0 },
    invariants: {
      "only-leader-leads": ({ services, clients }) =>
        clients.every(({ id, notes }) => !notes.leads || leaderOf(services.etcd) === `c${id}`) ||
        "a client acts as the leader, but does not have the oldest key",
    },
    sometimes: { led: ({ clients }) => clients.some(({ notes }) => notes.leads === true) },
  },
  { about: "no listener after a resignation", workload: [["stayAndStopListening"]] },
);

const missedEvent = targetsOf(
  {
    ...common,
    name: "etcd3/missed-event",
    about: "a watch that loses its connection while it catches up skips the events that it has not had",
    code: new URL("./watch.client.ts", import.meta.url),
    services: { etcd: etcd() },
    workload: withRival("awaitReady", "setReady"),
    faults: { late: 0, stale: 0 },
  },
  { about: "a read after each connection", workload: withRival("awaitReadyAndReread", "setReady") },
);

const unfencedWrite = targetsOf(
  {
    ...common,
    name: "etcd3/unfenced-write",
    about: "a client writes after the lease of its lock has expired, while another holds the lock",
    code: new URL("./lock.client.ts", import.meta.url),
    services: { etcd: etcd() },
    workload: withRival("write", "takeLockForGood"),
    faults: { lost: 0, late: 0, stale: 0, slow: 1 },
    invariants: {
      "only-holder-writes"({ services }) {
        const { lock, writer } = services.etcd;
        if (!lock || !writer || writer.modRevision < lock.createRevision) return true;
        return writer.value === lock.lease || "a client has written while another holds the lock";
      },
    },
    sometimes: { written: ({ services }) => services.etcd.writer !== undefined },
  },
  { about: "a fence for each write", workload: withRival("writeWithFence", "takeLockForGood") },
);

export const findings = [
  ...commitsTwice,
  ...nobodyElected,
  ...electedAfterResign,
  ...missedEvent,
  ...unfencedWrite,
];
