/** What the layers of the proof of Chain Replication share. */

import { type HistoryParts, node, range } from "../../src/index.ts";
import type { ChainBounds } from "../protocols/chain-replication.ts";
import { seatOf, type WithPast } from "./chain-history.ts";

export type Layer = Required<Pick<HistoryParts<WithPast>, "invariant" | "restsOn">>;
export type Log = readonly string[];
export type Seat = ReturnType<typeof seatOf>;

export const isPrefix = (start: Log, whole: Log): boolean =>
  start.length <= whole.length && start.every((update, i) => update === whole[i]);

/** Whether a server will never again receive anything in an epoch. */
export const hasLeft = (s: WithPast, at: number, epoch: number): boolean =>
  s.servers[at]!.isDown || s.servers[at]!.epoch > epoch;

export const atTail = (s: WithPast, epoch: number): Seat => seatOf(s, epoch, s.tails.get(epoch));

export const linkOf = (s: WithPast, epoch: number, at: number) => {
  const [seat, { first, upTo }] = [seatOf(s, epoch, at), s.windows[epoch]![at]!];
  return {
    seat,
    first,
    upTo,
    messages: s.links[epoch]![at]!.values(),
    source: seatOf(s, epoch, seat.predecessor).log,
  };
};

export type Link = ReturnType<typeof linkOf>;

/** For each update that a server can receive now. */
export const everyArrival = (s: WithPast, test: (link: Link, update: string, log: Log) => boolean): boolean =>
  s.servers.every(({ epoch, log }, at) => {
    if (epoch === 0 || s.links[epoch]![at]!.length === 0) return true;
    const link = linkOf(s, epoch, at);
    const message = link.messages[0]!;
    return message.type === "handOff" || test(link, message.update, log);
  });

export function quantifiers({ servers, epochs }: ChainBounds) {
  const [all, times] = [node(servers).values(), range(1, epochs).values()];
  type OfSeat = (seat: Seat, at: number) => boolean;
  const everyIn = (s: WithPast, epoch: number, test: OfSeat): boolean =>
    all.every((at) => seatOf(s, epoch, at).since === 0 || test(seatOf(s, epoch, at), at));
  /** One loop over pairs gives the solver one quantifier, which it instantiates sooner than two. */
  const everyPair = (first: number, test: (epoch: number, at: number) => boolean): boolean =>
    range(first, epochs)
      .values()
      .flatMap((epoch) => all.map((at) => ({ epoch, at })))
      .every(({ epoch, at }) => test(epoch, at));
  return {
    times,
    everyIn,
    everyPair,
    everySeat: (s: WithPast, test: (seat: Seat, epoch: number, at: number) => boolean): boolean =>
      everyPair(1, (epoch, at) => seatOf(s, epoch, at).since === 0 || test(seatOf(s, epoch, at), epoch, at)),
  };
}

/** The steps of the master. They begin an epoch in which nothing has happened yet, so they keep most conjuncts for simple reasons. */
export const MASTER = ["add", "crash", "suspect"];
/** The conjuncts that tie a server to its seat. */
export const OWN = ["vacant", "entered", "current"];

/** Entries of `restsOn` for some conjuncts in the steps of some actions. */
export const restingOn = (
  actions: readonly string[],
  conjuncts: readonly string[],
  others: readonly string[],
): Layer["restsOn"] =>
  Object.fromEntries(
    actions.flatMap((action) => conjuncts.map((conjunct) => [`${action} keeps ${conjunct}`, others])),
  );
