/** The second layer of the proof of Chain Replication: how updates flow down a chain, and on to later ones. */

import { equal } from "../../src/index.ts";
import type { ChainBounds } from "../protocols/chain-replication.ts";
import { donorVia, seatOf, type WithPast } from "./chain-history.ts";
import {
  atTail,
  everyArrival,
  hasLeft,
  isPrefix,
  type Layer,
  type Link,
  type Log,
  linkOf,
  MASTER,
  OWN,
  quantifiers,
  restingOn,
  type Seat,
} from "./chain-words.ts";

/** The conjuncts by which a server's successor is the one that has it as its predecessor. */
const SUCCESSOR = ["placed", "listed", "unique", "linked"];
/** The conjuncts that say, after a step, what is under way on each link. */
const FLOWING = [
  "vacant'",
  "entered'",
  "linked'",
  "sent'",
  "current'",
  "gapless'",
  "handing'",
  "forwarded'",
  "flows'",
];

export function flow(bounds: ChainBounds): Layer {
  const { times, everyIn, everyPair, everySeat } = quantifiers(bounds);
  /** For each link that has messages, or whose sender may add some. */
  const everyUsed = (s: WithPast, test: (link: Link, epoch: number) => boolean): boolean =>
    everySeat(s, ({ place, predecessor }, epoch, at) => {
      const isUsed = s.links[epoch]![at]!.length > 0 || s.servers[predecessor]!.epoch === epoch;
      return place === 0 || !isUsed || test(linkOf(s, epoch, at), epoch);
    });
  const everyHandOff = (s: WithPast, test: (seat: Seat, epoch: number) => boolean): boolean =>
    s.servers.every(
      ({ epoch }, at) =>
        epoch === 0 ||
        s.links[epoch]![at]!.values()[0]?.type !== "handOff" ||
        test(seatOf(s, epoch, at), epoch),
    );
  /** Whether a log has all that some server held in each earlier epoch. That server has left it, so it gets no more there. */
  const hasDonors = (s: WithPast, epoch: number, log: Log, donorOf: (earlier: number) => number): boolean =>
    times.every((earlier) => {
      if (earlier >= epoch || atTail(s, earlier).since === 0) return true;
      const donor = seatOf(s, earlier, donorOf(earlier));
      return donor.since > 0 && hasLeft(s, donorOf(earlier), earlier) && isPrefix(donor.log, log);
    });
  return {
    invariant: {
      sent: (s) =>
        everyPair(1, (epoch, at) => {
          const { since, place, predecessor } = seatOf(s, epoch, at);
          return (
            s.links[epoch]![at]!.length === 0 ||
            (since > 0 && place > 0 && hasLeft(s, predecessor, epoch - 1))
          );
        }),
      awaited: (s) =>
        everySeat(
          s,
          ({ since, isPending, predecessor }, epoch) =>
            epoch === 1 || since < epoch || isPending || hasLeft(s, predecessor, epoch - 1),
        ),
      current: (s) =>
        everySeat(s, (seat, epoch, at) => {
          const own = s.servers[at]!;
          return (
            hasLeft(s, at, epoch) ||
            (seat.since <= own.epoch ? equal(seat.log, own.log) : seat.log.length === 0)
          );
        }),
      grows: (s) =>
        everySeat(s, ({ since, log }, epoch, at) =>
          times.every(
            (earlier) => earlier < since || earlier > epoch || isPrefix(seatOf(s, earlier, at).log, log),
          ),
        ),
      // A link has the end of its sender's log, and a handOff if its receiver waits for one.
      spanned: (s) =>
        everyUsed(
          s,
          ({ seat, first, upTo, messages, source }) =>
            seat.isPending === upTo > 0 && first + messages.length === source.length + (upTo > 0 ? 1 : 0),
        ),
      handing: (s) =>
        everyPair(1, (epoch, at) => {
          const { upTo, messages } = linkOf(s, epoch, at);
          return (
            upTo <= messages.length &&
            messages.every(({ type }, i) => (type === "handOff") === (i + 1 === upTo))
          );
        }),
      forwarded: (s) =>
        everyPair(1, (epoch, at) => {
          const { first, upTo, messages, source } = linkOf(s, epoch, at);
          return messages.every(
            (message, i) =>
              message.type === "handOff" ||
              message.update === source[upTo > 0 && i >= upTo ? first + i - 1 : first + i],
          );
        }),
      gapless: (s) => everyUsed(s, ({ seat, first }) => first <= seat.log.length),
      // All that the sender held before the epoch comes before the handOff.
      whole: (s) =>
        everyUsed(
          s,
          ({ seat, first, upTo }, epoch) =>
            upTo === 0 || seatOf(s, epoch - 1, seat.predecessor).log.length < first + upTo,
        ),
      flows: (s) =>
        everySeat(s, ({ place, log }, epoch) =>
          everyIn(s, epoch, (other) => other.place >= place || isPrefix(log, other.log)),
        ),
      // An update that is new to a server is the next in the log of its predecessor.
      next: (s) =>
        everyArrival(
          s,
          ({ source }, update, log) =>
            log.includes(update) || (source[log.length] === update && isPrefix(log, source)),
        ),
      again: (s) => everyArrival(s, ({ first }, update, log) => first < log.length || !log.includes(update)),
      // A server that gets the handOff holds all that its predecessor did before.
      caughtUp: (s) =>
        everyHandOff(s, (seat, epoch) => {
          const { since } = seatOf(s, epoch, seat.predecessor);
          const before = seatOf(s, epoch - 1, seat.predecessor).log;
          return (
            seat.isPending &&
            seat.since === epoch &&
            since > 0 &&
            since < epoch &&
            hasLeft(s, seat.predecessor, epoch - 1) &&
            isPrefix(before, seat.log)
          );
        }),
      relayed: (s) =>
        everyHandOff(s, ({ log, predecessor }, epoch) =>
          hasDonors(s, epoch, log, (earlier) => donorVia(s, epoch, predecessor, earlier)),
        ),
      donated: (s) =>
        everySeat(
          s,
          ({ since, isPending, log }, epoch) =>
            since < epoch ||
            isPending ||
            hasDonors(s, epoch, log, (earlier) => s.donors[epoch]!.get(earlier)),
        ),
      least: (s) =>
        everySeat(s, ({ since, log }, epoch, at) =>
          times.every(
            (earlier) =>
              earlier > epoch ||
              seatOf(s, earlier, at).since !== since ||
              isPrefix(atTail(s, earlier).log, log),
          ),
        ),
      descended: (s) =>
        everySeat(
          s,
          ({ since, isPending, log }, epoch) =>
            since < epoch ||
            isPending ||
            times.every((earlier) => earlier >= epoch || isPrefix(atTail(s, earlier).log, log)),
        ),
      inherited: (s) =>
        everySeat(s, (seat, epoch) =>
          times.every(
            (earlier) =>
              earlier > epoch ||
              (earlier < seat.since && seat.isPending) ||
              isPrefix(atTail(s, earlier).log, seat.log),
          ),
        ),
      acknowledged: (s) =>
        s.servers.every(({ epoch, acknowledged }, at) => {
          const by = s.acknowledgedIn.get(at);
          return acknowledged === 0 || (by >= 1 && by <= epoch && acknowledged <= atTail(s, by).log.length);
        }),
      covered: (s) =>
        s.servers.every(({ epoch: own, acknowledged }) =>
          everySeat(s, ({ isPending, log }, epoch) => epoch < own || isPending || acknowledged <= log.length),
        ),
      // What a server finds when it enters an epoch in which it has a successor.
      opening: (s) =>
        everySeat(s, ({ place, predecessor, isPending }, epoch, at) => {
          if (place === 0 || hasLeft(s, predecessor, epoch - 1)) return true;
          const [{ upTo, messages, source }, { log, acknowledged }] = [
            linkOf(s, epoch, at),
            s.servers[predecessor]!,
          ];
          const isOld = (server: number): boolean => epoch === 1 || s.chains.get(epoch - 1).includes(server);
          return (
            messages.length === 0 &&
            upTo === 0 &&
            isOld(predecessor) &&
            isOld(at) !== isPending &&
            equal(source, log) &&
            acknowledged <= log.length
          );
        }),
    },
    restsOn: {
      opening: [
        "vacant'",
        "linked'",
        "joined'",
        "newcomer'",
        "ends'",
        "placed'",
        "entered'",
        "kept'",
        "sent'",
        "awaited'",
        "current'",
        "handing'",
        "covered'",
      ],
      sent: [...SUCCESSOR],
      awaited: ["sent"],
      current: ["listed", "newcomer", "stays", "kept", "entered"],
      grows: ["entered", "stays", "current"],
      spanned: [...SUCCESSOR, ...OWN, "sent", "handing"],
      handing: [],
      forwarded: [...SUCCESSOR, ...OWN, "sent", "spanned", "handing"],
      gapless: [...SUCCESSOR, ...OWN, "again", "covered"],
      whole: ["entered", "sent", "handing"],
      flows: ["linked", "listed", "unique", "entered", "current", "stays", "ordered", "grows", "next"],
      next: FLOWING,
      again: [...FLOWING, "sorted'"],
      caughtUp: [
        "vacant'",
        "entered'",
        "linked'",
        "joined'",
        "kept'",
        "sent'",
        "handing'",
        "spanned'",
        "whole'",
        "gapless'",
        "flows'",
        "grows'",
      ],
      relayed: ["vacant'", "entered'", "stays'", "kept'", "grows'", "donated'", "caughtUp'"],
      donated: ["entered", "current"],
      least: ["vacant'", "placed'", "ends'", "grows'", "flows'"],
      descended: ["vacant'", "ends'", "donated'", "least'"],
      inherited: ["stays'", "kept'", "grows'", "least'", "descended'"],
      acknowledged: [...OWN, "placed", "listed", "ends"],
      covered: ["acknowledged'", "inherited'"],
      ...restingOn(["enterEpoch"], ["spanned", "handing", "forwarded"], [...SUCCESSOR, "opening"]),
      "enterEpoch keeps whole": ["vacant", "listed", "current", "newcomer", "handing"],
      "invoke keeps flows": ["listed", "entered", "current", "ordered"],
      "receive keeps donated": [...OWN, "joined", "caughtUp", "relayed"],
      ...restingOn(
        MASTER,
        ["sent", "awaited", "current", "grows", "forwarded", "donated", "acknowledged"],
        ["vacant", "entered"],
      ),
      ...restingOn(MASTER, ["spanned", "gapless", "whole"], ["vacant", "entered", "sent", "handing"]),
      ...restingOn(MASTER, ["flows"], ["vacant", "placed"]),
    },
  };
}
