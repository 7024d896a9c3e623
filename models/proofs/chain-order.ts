/** The first layer of the proof of Chain Replication: the chains that the master hands out, and which a server is in. */

import { range } from "../../src/index.ts";
import type { ChainBounds } from "../protocols/chain-replication.ts";
import { seatOf, type WithPast } from "./chain-history.ts";
import { atTail, hasLeft, type Layer, quantifiers } from "./chain-words.ts";

export function order(bounds: ChainBounds): Layer {
  const { times, everyIn, everyPair, everySeat } = quantifiers(bounds);
  const withZero = range(0, bounds.epochs).values();
  const isPast = (s: WithPast, epoch: number): boolean => epoch >= 1 && epoch <= s.latest;
  return {
    invariant: {
      unused: (s) =>
        withZero.every(
          (epoch) => s.chains.get(epoch).length <= (isPast(s, epoch) ? bounds.servers + epoch : 0),
        ),
      vacant: (s) =>
        everyPair(0, (epoch, at) => {
          const { since, log } = seatOf(s, epoch, at);
          return since === 0 ? log.length === 0 : since <= epoch && epoch <= s.latest;
        }),
      placed: (s) => everySeat(s, ({ place }, epoch, at) => s.chains.get(epoch)[place] === at),
      listed: (s) =>
        times.every((epoch) =>
          s.chains
            .get(epoch)
            .every((at, i) => seatOf(s, epoch, at).since > 0 && seatOf(s, epoch, at).place === i),
        ),
      unique: (s) =>
        everySeat(s, ({ place }, epoch, at) =>
          everyIn(s, epoch, (seat, other) => other === at || seat.place !== place),
        ),
      ends: (s) =>
        times.every((epoch) => {
          const [head, tail] = [seatOf(s, epoch, s.heads.get(epoch)), atTail(s, epoch)];
          const last = s.chains.get(epoch).length - 1;
          return (
            epoch > s.latest || (head.since > 0 && head.place === 0 && tail.since > 0 && tail.place === last)
          );
        }),
      linked: (s) =>
        everySeat(s, ({ place, predecessor }, epoch) => {
          const other = seatOf(s, epoch, predecessor);
          return place === 0 || (other.since > 0 && other.place === place - 1);
        }),
      joined: (s) =>
        everySeat(
          s,
          ({ since, place }, epoch, at) =>
            epoch === 1 ||
            since < epoch ||
            (place > 0 && s.tails.get(epoch) === at && seatOf(s, epoch - 1, at).since === 0),
        ),
      stays: (s) =>
        everySeat(s, ({ since }, epoch, at) =>
          times.every(
            (earlier) => earlier < since || earlier > epoch || seatOf(s, earlier, at).since === since,
          ),
        ),
      newcomer: (s) =>
        everySeat(s, ({ since }, epoch, at) => {
          const isListed = s.chains.get(epoch - 1).includes(at);
          return seatOf(s, epoch - 1, at).since > 0
            ? isListed && since < epoch
            : !isListed && since === epoch;
        }),
      heading: (s) =>
        times.every(
          (epoch) =>
            epoch === 1 ||
            epoch > s.latest ||
            seatOf(s, epoch - 1, s.heads.get(epoch)).since === seatOf(s, epoch, s.heads.get(epoch)).since,
        ),
      // Who is before a server was before it ever since that joined.
      ordered: (s) =>
        everySeat(s, (seat, epoch, at) =>
          everyIn(s, epoch, ({ since, place }, other) => {
            const wasBefore = (earlier: number): boolean =>
              earlier < seat.since ||
              earlier > epoch ||
              seatOf(s, earlier, other).place < seatOf(s, earlier, at).place;
            return place >= seat.place || (since <= seat.since && times.every(wasBefore));
          }),
        ),
      entered: (s) =>
        s.servers.every(({ isDown, epoch, log, acknowledged, isWaiting }, at) => {
          if (epoch === 0) return !isWaiting && log.length === 0 && acknowledged === 0;
          return !isDown && seatOf(s, epoch, at).since > 0 && isWaiting === seatOf(s, epoch, at).isPending;
        }),
      // The master keeps no server that still waits.
      kept: (s) =>
        everySeat(s, ({ since, isPending }, epoch, at) =>
          isPending
            ? since === epoch && since > 1
            : since === 1 || (hasLeft(s, at, since - 1) && !seatOf(s, since, at).isPending),
        ),
    },
    restsOn: {
      unused: [],
      vacant: [],
      placed: ["vacant", "listed"],
      listed: [],
      unique: ["placed'"],
      ends: ["listed"],
      linked: ["vacant", "placed", "listed", "ends"],
      joined: ["vacant", "placed", "ends"],
      stays: ["vacant"],
      newcomer: ["unused'", "vacant'", "placed'", "listed'", "joined'", "stays'"],
      heading: ["vacant'", "ends'", "joined'", "stays'"],
      ordered: ["vacant", "placed"],
      entered: ["vacant"],
      "enterEpoch keeps entered": ["listed", "newcomer", "stays", "kept"],
      kept: ["vacant", "placed", "listed", "unique", "ends", "joined", "entered"],
    },
  };
}
