/**
 * The inductive invariant of Chain Replication, in layers. Servers keep their order from chain to chain. In each epoch, a server
 * holds a prefix of what those before it hold. So whoever acts in a later epoch holds all that the tail of an earlier one did.
 */

import { type AdoView, equal, matchesBranch, type Position } from "../../src/index.ts";
import { type ChainBounds, type ChainState, ROOT, updatesOf } from "../protocols/chain-replication.ts";
import { flow } from "./chain-flow.ts";
import { pastFields, pastUpdates, seatOf, type WithPast } from "./chain-history.ts";
import { order } from "./chain-order.ts";
import {
  atTail,
  everyArrival,
  hasLeft,
  isPrefix,
  type Layer,
  type Log,
  MASTER,
  OWN,
  quantifiers,
  restingOn,
} from "./chain-words.ts";

const isBefore = (a: Position, b: Position): boolean =>
  a.round < b.round || (a.round === b.round && a.index < b.index);

/** What the head of an epoch held before that. */
const adopted = (s: WithPast, epoch: number): Log => seatOf(s, epoch - 1, s.heads.get(epoch)).log;

const lastOf = (log: Log): string => (log.length === 0 ? ROOT : log[log.length - 1]!);

/** The conjuncts by which the first and the last of a chain are its head and its tail. */
const HEAD = ["vacant", "listed", "unique", "ends"];
/** Those by which a server that receives an update then holds a prefix of its predecessor's log. */
const COPIED = ["linked", "entered", "sent", "current", "next"];

/** The same in the words of the ADO. */
function refinement(bounds: ChainBounds, view: (s: ChainState) => AdoView): Layer {
  const { times, everySeat } = quantifiers(bounds);
  const { positionOf, lastIn } = updatesOf(bounds);
  /** Its number among all updates, from 1. */
  const rankOf = (update: string): number =>
    positionOf(update).round * bounds.updates - bounds.updates + positionOf(update).index;
  const follows = (s: WithPast, earlier: string, update: string): boolean => {
    const { round, index } = positionOf(update);
    return index === 1
      ? s.parents.get(round) === earlier
      : equal(positionOf(earlier), { round, index: index - 1 });
  };
  return {
    invariant: {
      rooted: (s) =>
        times.every((epoch) => {
          const parent = s.parents.get(epoch);
          return (
            parent === null ||
            (epoch <= s.latest &&
              hasLeft(s, s.heads.get(epoch), epoch - 1) &&
              parent === lastOf(adopted(s, epoch)))
          );
        }),
      owned: (s) => s.invoked.every((update) => s.parents.get(positionOf(update).round) !== null),
      known: (s) =>
        everySeat(s, ({ log }, epoch) =>
          log.every((update) => s.invoked.has(update) && positionOf(update).round <= epoch),
        ),
      // A head's log ends with the last update of its epoch.
      tip: (s) =>
        s.servers.every(({ epoch, log }, at) => {
          if (epoch === 0 || s.heads.get(epoch) !== at) return true;
          const last = positionOf(lastOf(log));
          return (
            (last.round === epoch ? s.parents.get(epoch) !== null : s.parents.get(epoch) === lastOf(log)) &&
            s.invoked.every(
              (update) => positionOf(update).round !== epoch || !isBefore(last, positionOf(update)),
            )
          );
        }),
      continuing: (s) =>
        s.servers.every(({ epoch, log }, at) => {
          if (s.chains.get(epoch)[0] !== at) return true;
          const [parent, index] = [s.parents.get(epoch), lastIn(s.invoked, epoch)];
          return index === 0
            ? parent === lastOf(log)
            : parent !== null && equal(positionOf(lastOf(log)), { round: epoch, index });
        }),
      sorted: (s) =>
        everySeat(s, ({ log }) =>
          log.every((a, i) => log.every((b, j) => i >= j || isBefore(positionOf(a), positionOf(b)))),
        ),
      dense: (s) =>
        everySeat(s, ({ log }) =>
          log.every(
            (b, j) =>
              (j > 0 || follows(s, ROOT, b)) && log.every((a, i) => i >= j || i + 1 < j || follows(s, a, b)),
          ),
        ),
      fitting: (s) =>
        everyArrival(
          s,
          (_, update, log) =>
            log.includes(update) || (follows(s, lastOf(log), update) && s.invoked.has(update)),
        ),
      short: (s) => everySeat(s, ({ log }) => log.every((update, i) => i < rankOf(update))),
      fits: (s) =>
        everySeat(
          s,
          ({ log }) =>
            log.length === 0 ||
            (log.length <= rankOf(lastOf(log)) && rankOf(lastOf(log)) <= bounds.epochs * bounds.updates),
        ),
      // The head of a later epoch is the server itself, or stands before it.
      ahead: (s) =>
        everySeat(s, ({ since }, epoch, at) => {
          const own = s.servers[at]!.epoch;
          const { place, predecessor } = seatOf(s, own, at);
          return times.every(
            (round) =>
              own < since ||
              round <= own ||
              seatOf(s, round, at).since !== since ||
              round > epoch ||
              (s.heads.get(round) === at
                ? seatOf(s, round - 1, at).since === since
                : place > 0 && isPrefix(seatOf(s, own, predecessor).log, adopted(s, round))),
          );
        }),
      // An update of an earlier epoch cannot pass the head of a later one.
      passed: (s) =>
        everySeat(s, ({ log }, epoch) =>
          times.every(
            (round) =>
              round > epoch ||
              log.every((update, i) => positionOf(update).round >= round || adopted(s, round)[i] === update),
          ),
        ),
      acted: (s) =>
        s.commits.every(({ update, epoch }) => {
          const { since, log } = atTail(s, epoch);
          return epoch <= s.latest && (since === 0 || log.includes(update));
        }),
      committed: (s) => s.committed.every((update) => s.commits.some((one) => one.update === update)),
      real: (s) => s.committed.every((update) => s.invoked.has(update)),
      adopts: (s) =>
        times.every((epoch) =>
          times.every(
            (round) =>
              epoch > s.latest ||
              round > s.latest ||
              atTail(s, epoch).since === 0 ||
              seatOf(s, round, s.heads.get(round)).since === 0 ||
              atTail(s, epoch).log.every(
                (update, i) => positionOf(update).round >= round || adopted(s, round)[i] === update,
              ),
          ),
        ),
      safe: (s) =>
        s.committed.every((update) =>
          times.every((round) => {
            const [parent, own] = [s.parents.get(round), positionOf(update)];
            return parent === null || round <= own.round || !isBefore(positionOf(parent), own);
          }),
        ),
      answered: (s) => s.answered.every((update) => s.committed.has(update)),
      fresh: (s) => s.stale === null,
      matched: (s) =>
        s.servers.every(
          ({ log }) =>
            matchesBranch(
              view(s).rounds,
              { where: "", at: positionOf(log.at(-1)), content: log },
              (methods) => methods,
            ) === true,
        ),
    },
    restsOn: {
      rooted: ["entered"],
      owned: [...HEAD, "tip"],
      known: [...COPIED],
      tip: [...HEAD, "sent"],
      continuing: [
        "unused'",
        "vacant'",
        "listed'",
        "unique'",
        "ends'",
        "entered'",
        "current'",
        "known'",
        "tip'",
      ],
      sorted: [...COPIED],
      dense: [...COPIED],
      fitting: ["entered'", "linked'", "sent'", "next'", "dense'", "known'"],
      short: [...COPIED],
      fits: ["short'"],
      ahead: ["vacant'", "heading'", "ends'", "unique'", "linked'", "stays'", "ordered'", "flows'", "grows'"],
      passed: [...COPIED, "vacant", "listed", "stays", "ahead"],
      acted: [...OWN],
      committed: [...HEAD, "entered"],
      real: ["committed'", "acted'", "known'", "ends'"],
      adopts: ["vacant'", "ends'", "joined'", "stays'", "heading'", "kept'", "inherited'", "passed'"],
      safe: ["vacant'", "ends'", "committed'", "acted'", "adopts'", "rooted'", "sorted'"],
      answered: [],
      fresh: [...OWN, "ends", "listed", "acted", "committed", "inherited"],
      matched: ["matched", "refines-ado/tree"],
      ...restingOn(["enterEpoch"], ["rooted"], [...HEAD, "entered", "current", "newcomer", "stays", "kept"]),
      ...restingOn(["enterEpoch"], ["tip", "dense"], [...HEAD, "rooted", "owned"]),
      "enterEpoch keeps acted": [...OWN, "listed", "newcomer", "kept"],
      ...restingOn(["invoke"], ["sorted", "dense", "short"], [...OWN, "known", "continuing"]),
      "invoke keeps matched": ["continuing", "refines-ado/tree"],
      "receive keeps matched": ["entered", "fitting", "owned", "refines-ado/tree"],
      ...restingOn(MASTER, ["known", "sorted", "dense", "short"], []),
      ...restingOn(MASTER, ["tip", "acted"], ["vacant", "entered"]),
      ...restingOn(MASTER, ["passed"], [...HEAD, "flows"]),
      enterEpoch: [...OWN, "placed", "listed", "fits"],
      invoke: ["entered"],
      receive: ["vacant", "entered", "linked", "sent", "spanned", "handing", "fits"],
      acknowledge: [...OWN, "placed", "listed", "fits"],
      read: ["entered"],
      add: ["unused", "vacant", "placed", "listed", "ends"],
      crash: ["unused", "vacant", "placed", "listed", "ends"],
      suspect: ["unused", "vacant", "placed", "listed", "ends"],
      "log-match": ["matched", "refines-ado/tree"],
      "update-propagation": [...OWN, "placed", "listed", "flows"],
      "never-stale-reads": ["fresh"],
      "refines-ado/answers": ["answered", "real", "owned"],
      "refines-ado/view": ["rooted'", "ends'", "placed'"],
      "refines-ado/rounds": ["real'", "rooted'", "ends'", "placed'"],
      "refines-ado/history": ["unused", ...HEAD, "placed", "rooted"],
      "refines-ado/pull": ["safe'", "rooted'", "known'", "owned", "vacant'"],
      "refines-ado/push": ["safe'"],
    },
  };
}

export function chainProof(bounds: ChainBounds, view: (s: ChainState) => AdoView) {
  const layers = [order(bounds), flow(bounds), refinement(bounds, view)];
  return {
    fields: pastFields(bounds),
    after: pastUpdates(bounds),
    invariant: Object.assign({}, ...layers.map(({ invariant }) => invariant)),
    restsOn: Object.assign({}, ...layers.map(({ restsOn }) => restsOn)),
  };
}
