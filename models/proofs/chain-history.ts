/** What the servers of Chain Replication forget and its proof needs: who held what in each epoch, and since when. */

import {
  array,
  flag,
  type HistoryParts,
  node,
  range,
  record,
  type State,
  sequence,
  set,
} from "../../src/index.ts";
import { type ChainBounds, type ChainState, updatesOf } from "../protocols/chain-replication.ts";

export function pastFields(bounds: ChainBounds) {
  const [server, epoch] = [node(bounds.servers), range(0, bounds.epochs)];
  const longest = bounds.epochs * bounds.updates;
  const seat = record({
    /** The epoch in which the server joined; 0 if it is not in this chain. */
    since: epoch,
    place: range(0, bounds.servers + bounds.epochs),
    predecessor: server,
    /** What it has received in this epoch and in earlier ones, since it joined. */
    log: sequence(updatesOf(bounds).type, longest),
    /** Whether it has joined in this epoch, and has not been handed the log yet. */
    isPending: flag(),
  });
  return {
    seats: array(epoch, array(server, seat)),
    heads: array(epoch, server),
    tails: array(epoch, server),
    /** For each link: where its first update stands in the sender's log, and how many messages end with a `handOff`, if any. */
    windows: array(epoch, array(server, record({ first: range(0, longest), upTo: range(0, longest + 1) }))),
    /** For the server that joined in an epoch, and each earlier epoch: the server of that epoch from which the log came down to it. */
    donors: array(epoch, array(epoch, server)),
    /** The epoch whose tail held what a server knows to be acknowledged. */
    acknowledgedIn: array(server, epoch),
    /** Each update that the tail of an epoch has held. */
    commits: set(record({ update: updatesOf(bounds).type, epoch: range(1, bounds.epochs) })),
  };
}

type PastFields = ReturnType<typeof pastFields>;
export type WithPast = ChainState & State<PastFields>;
type Choice = { readonly at: number };

export const seatOf = (s: WithPast, epoch: number, at: number) => s.seats[epoch]![at]!;

/** The donor in an earlier epoch of a server that is handed the log by `from`. */
export function donorVia(s: WithPast, epoch: number, from: number, earlier: number): number {
  const { since } = seatOf(s, epoch, from);
  return since <= earlier ? from : s.donors[since]!.get(earlier);
}

export function pastUpdates({ servers, epochs }: ChainBounds): HistoryParts<ChainState, PastFields>["after"] {
  const [all, times] = [node(servers).values(), range(1, epochs).values()];
  const noteEnds = (s: WithPast): void => {
    const chain = s.chains.get(s.latest);
    s.heads.set(s.latest, chain[0]!);
    s.tails.set(s.latest, chain[chain.length - 1]!);
  };
  /** Seats the servers of the previous chain in the latest, but for the one in the place `gone`. */
  const reseat = (s: WithPast, gone: number, ahead: number): void => {
    const earlier = all.map((at) => ({ ...seatOf(s, s.latest - 1, at) }));
    for (const at of all) {
      const { since, place, predecessor, log } = earlier[at]!;
      if (since === 0 || place === gone) continue;
      s.seats[s.latest]![at] = {
        since,
        place: place > gone ? place - 1 : place,
        predecessor: place === gone + 1 ? ahead : predecessor,
        log,
        isPending: false,
      };
    }
    noteEnds(s);
  };
  const drop = (s: WithPast, { at }: Choice): void => {
    const { place, predecessor } = seatOf(s, s.latest - 1, at);
    reseat(s, place, predecessor);
  };
  const isTail = (s: WithPast, at: number): boolean =>
    s.tails.get(s.servers[at]!.epoch) === at && !s.servers[at]!.isWaiting;
  const noteCommit = (s: WithPast, { at }: Choice): void => {
    const { epoch, log } = s.servers[at]!;
    if (isTail(s, at)) for (const update of log) s.commits.add({ update, epoch });
  };
  const noteLog = (s: WithPast, { at }: Choice): void => {
    const { epoch, log } = s.servers[at]!;
    for (const later of times) {
      const seat = seatOf(s, later, at);
      if (later >= epoch && seat.since > 0 && seat.since <= epoch) seat.log = log;
    }
    noteCommit(s, { at });
  };
  const noteHandOff = (s: WithPast, epoch: number, at: number): void => {
    const { predecessor } = seatOf(s, epoch, at);
    const donors = Array.from({ length: epochs + 1 }, (_, earlier) =>
      donorVia(s, epoch, predecessor, earlier),
    );
    for (const earlier of times) s.donors[epoch]!.set(earlier, donors[earlier]!);
    seatOf(s, epoch, at).isPending = false;
  };
  return {
    init(s) {
      for (const at of all)
        if (at < s.chains.get(1).length)
          s.seats[1]![at] = {
            since: 1,
            place: at,
            predecessor: Math.max(0, at - 1),
            log: [],
            isPending: false,
          };
      noteEnds(s);
    },
    enterEpoch(s, { at, epoch }) {
      const { log, acknowledged } = s.servers[at]!;
      for (const next of all) {
        const { since, place, predecessor, isPending } = seatOf(s, epoch, next);
        if (since === 0 || place === 0 || predecessor !== at) continue;
        s.windows[epoch]![next] = isPending
          ? { first: 0, upTo: log.length + 1 }
          : { first: acknowledged, upTo: 0 };
      }
      noteCommit(s, { at });
    },
    invoke: noteLog,
    receive(s, { link: { from, to, message } }) {
      const window = s.windows[from]![to]!;
      if (window.upTo > 0) window.upTo--;
      if (message.type === "handOff") noteHandOff(s, from, to);
      else window.first++;
      noteLog(s, { at: to });
    },
    acknowledge(s, { at }) {
      const { epoch } = s.servers[at]!;
      const next = s.chains.get(epoch)[seatOf(s, epoch, at).place + 1]!;
      s.acknowledgedIn.set(at, isTail(s, next) ? epoch : s.acknowledgedIn.get(next));
    },
    read: noteCommit,
    add(s, { at }) {
      const place = s.chains.get(s.latest - 1).length;
      reseat(s, place, 0);
      s.seats[s.latest]![at] = {
        since: s.latest,
        place,
        predecessor: s.tails.get(s.latest - 1),
        log: [],
        isPending: true,
      };
    },
    crash: drop,
    suspect: drop,
  };
}
