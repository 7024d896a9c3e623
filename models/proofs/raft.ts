/**
 * The inductive invariant of Raft, in four layers: a term has one leader; all logs are branches of one tree; later leaders have
 * what is committed; and that tree is the ADO's. Only two layers count servers, and each hands on a conjunct that does not.
 *
 * A conjunct that rests only on names with a prime is a corollary: it follows from those in any one state. Some corollaries
 * merely name an entry that the solver would not think of.
 */

import {
  type AdoView,
  branch,
  equal,
  type HistoryParts,
  node,
  type Position,
  range,
} from "../../src/index.ts";
import { methodName } from "../protocols/past-rounds.ts";
import type { Log, RaftBounds, RaftState, Server } from "../protocols/raft-core.ts";
import {
  ackedBy,
  baseOf,
  logOf,
  type PastFields,
  pastFields,
  pastUpdates,
  placeOf,
  type WithPast,
} from "./raft-history.ts";

type Proof = HistoryParts<RaftState, PastFields>;
type Layer = Required<Pick<Proof, "invariant" | "restsOn">>;
type View = (s: RaftState) => AdoView;

const termsOf = ({ terms }: RaftBounds): readonly number[] => range(1, terms).values();

const isElected = (s: WithPast, term: number): boolean => s.rounds[term]!.owner !== null;

const isMajority = ({ servers }: RaftBounds, test: (at: number) => boolean): boolean =>
  2 * node(servers).values().filter(test).length > servers;

const everyIn = (s: WithPast, role: Server["role"], test: (server: Server, at: number) => boolean): boolean =>
  s.servers.every((server, at) => server.role !== role || test(server, at));

/** Tests each entry that was ever appended, which its term and its place in a log tell from all others. */
const everyEntry = (s: WithPast, bounds: RaftBounds, test: (term: number, i: number) => boolean): boolean =>
  termsOf(bounds).every((term) => logOf(s, term).every((entry, i) => entry !== term || test(term, i)));

/** A term has at most one leader. */
function elections(bounds: RaftBounds): Layer {
  /** Whether a server can no longer vote in a term. */
  const isSpent = ({ term: own, votedFor }: Server, term: number): boolean =>
    own > term || (own === term && votedFor !== null);
  return {
    invariant: {
      standing: (s) =>
        s.servers.every(({ role, term, votedFor }) => role === "follower" || (term > 0 && votedFor !== null)),
      voted: (s) =>
        everyIn(s, "candidate", ({ term, votes }) => votes.every((at) => isSpent(s.servers[at]!, term))),
      // No vote counts for two candidates.
      once: (s) =>
        everyIn(s, "candidate", (one, at) =>
          everyIn(
            s,
            "candidate",
            ({ term, votes }, other) =>
              other === at || term !== one.term || one.votes.every((voter) => !votes.has(voter)),
          ),
        ),
      // Once a term has a leader, a majority is lost to all its other candidates.
      elected: (s) =>
        termsOf(bounds).every(
          (term) =>
            !isElected(s, term) ||
            isMajority(
              bounds,
              (at) =>
                isSpent(s.servers[at]!, term) &&
                everyIn(s, "candidate", (other) => other.term !== term || !other.votes.has(at)),
            ),
        ),
      // So whoever wins is the first to win that term.
      vacant: (s) =>
        everyIn(s, "candidate", ({ term, votes }) => !isElected(s, term) || 2 * votes.size <= bounds.servers),
      leading: (s) => everyIn(s, "leader", ({ term }, at) => s.rounds[term]!.owner === at),
    },
    restsOn: {
      standing: [],
      voted: [],
      once: ["voted"],
      elected: ["voted", "once"],
      vacant: ["standing'", "elected'"],
      leading: ["standing", "vacant"],
    },
  };
}

/** With these, the log of a term only grows: it is set once, and then only its leader appends to it. */
const GROWTH = ["standing", "vacant", "blank", "own"];

/** Logs that have the same entry agree on all before it. */
function logs(bounds: RaftBounds): Layer {
  const [terms, { entries }] = [termsOf(bounds), bounds];
  /** Whether a log is, up to each entry, that of the leader who appended the entry. */
  const isRooted = (s: WithPast, log: Log): boolean =>
    log.every((term, i) => log.every((earlier, j) => j > i || logOf(s, term)[j] === earlier));
  return {
    invariant: {
      blank: (s) =>
        terms.every((term) => {
          const { invoked, committed } = s.rounds[term]!;
          return isElected(s, term) || (logOf(s, term).length === 0 && invoked === 0 && committed === -1);
        }),
      own: (s) => everyIn(s, "leader", ({ term, log }) => equal(log, logOf(s, term))),
      sent: (s) =>
        s.sent.append.every(({ term, from, before, last, entry }) => {
          const log = logOf(s, term);
          return s.rounds[term]!.owner === from && log[before] === entry && (log[before - 1] ?? 0) === last;
        }),
      current: (s) =>
        s.servers.every(({ role, term, log }) =>
          log.every((entry) => entry < term || (entry === term && role !== "candidate")),
        ),
      // A leader's log has entries of earlier terms, and then its own.
      appended: (s) =>
        terms.every((term) => {
          const [log, base] = [logOf(s, term), baseOf(s, term)];
          return (
            log.length === base + s.rounds[term]!.invoked &&
            log.every((entry, i) => (i < base ? entry < term : entry === term))
          );
        }),
      rooted: (s) => s.servers.every(({ log }) => isRooted(s, log)),
      tree: (s) => terms.every((term) => isRooted(s, logOf(s, term))),
      // The model finds positions by the first entry of a term, and the history by its base.
      begun: (s) => s.servers.every(({ log }) => log.every((term) => log[baseOf(s, term)] === term)),
      indexed: (s) =>
        s.servers.every(({ log }) => log.every((term) => log.indexOf(term) === baseOf(s, term))),
      parents: (s) =>
        terms.every((term) => equal(s.rounds[term]!.parent, placeOf(s, logOf(s, term), baseOf(s, term)))),
      // No length leaves its range.
      short: (s) => terms.every((term) => baseOf(s, term) + entries <= term * entries),
      fits: (s) => s.servers.every(({ log }) => log.length === 0 || log.length <= log.at(-1)! * entries),
    },
    restsOn: {
      blank: ["leading"],
      own: ["standing", "vacant", "leading", "sent"],
      sent: [...GROWTH, "leading"],
      current: ["sent", "appended"],
      appended: [...GROWTH, "current"],
      rooted: [...GROWTH, "tree", "sent"],
      tree: [...GROWTH, "rooted"],
      begun: ["rooted'", "appended'"],
      indexed: ["begun'", "rooted'", "appended'"],
      parents: [...GROWTH, "indexed", "rooted", "tree"],
      short: ["current", "fits"],
      fits: ["short'", "rooted'", "appended'"],
      becomeLeader: ["standing", "fits", "rooted", "appended"],
      invoke: ["standing", "own", "short", "appended"],
      store: ["own", "appended"],
    },
  };
}

/** A leader has all that earlier ones have committed, or ever will. */
function commits(bounds: RaftBounds): Layer {
  const [terms, servers] = [termsOf(bounds), node(bounds.servers).values()];
  const has = (s: WithPast, at: number, term: number, i: number): boolean => ackedBy(s, at, term) > i;
  const isChosen = (s: WithPast, term: number, i: number): boolean =>
    isMajority(bounds, (at) => has(s, at, term, i));
  /** Whether all later leaders so far have an entry. */
  const isAlive = (s: WithPast, term: number, i: number): boolean =>
    terms.every((later) => later <= term || !isElected(s, later) || logOf(s, later)[i] === logOf(s, term)[i]);
  return {
    invariant: {
      acked: (s) =>
        terms.every((term) => servers.every((at) => ackedBy(s, at, term) <= logOf(s, term).length)),
      heard: (s) =>
        s.servers.every(({ term }, at) =>
          terms.every((later) => later <= term || ackedBy(s, at, later) === 0),
        ),
      // A leader counts no more than was acknowledged.
      counted: (s) =>
        everyIn(
          s,
          "leader",
          ({ term, log, stored }, at) =>
            (s.rounds[term]!.invoked === 0 || ackedBy(s, at, term) === log.length) &&
            servers.every((other) => stored.get(other) <= ackedBy(s, other, term)),
        ),
      // While an entry is alive, no leader overwrites it,
      kept: (s) =>
        everyEntry(
          s,
          bounds,
          (term, i) =>
            !isAlive(s, term, i) ||
            servers.every((at) => !has(s, at, term, i) || s.servers[at]!.log[i] === term),
        ),
      // and those who have acknowledged it vote only for candidates that have it.
      demanded: (s) =>
        everyEntry(
          s,
          bounds,
          (term, i) =>
            !isAlive(s, term, i) ||
            everyIn(
              s,
              "candidate",
              ({ term: own, log, votes }) =>
                own <= term || log[i] === term || votes.every((at) => !has(s, at, term, i)),
            ),
        ),
      // So the first leader without it was elected by a majority that will never acknowledge it.
      lost: (s) =>
        everyEntry(
          s,
          bounds,
          (term, i) =>
            isAlive(s, term, i) ||
            isMajority(bounds, (at) => s.servers[at]!.term > term && !has(s, at, term, i)),
        ),
      // Two majorities meet. This is Raft's leader completeness.
      complete: (s) => everyEntry(s, bounds, (term, i) => !isChosen(s, term, i) || isAlive(s, term, i)),
      // A leader commits only up to an entry of its own, and only what is chosen.
      invoked: (s) =>
        terms.every((term) => {
          const { committed } = s.rounds[term]!;
          return (
            committed === -1 || (committed > 0 && logOf(s, term)[baseOf(s, term) + committed - 1] === term)
          );
        }),
      committed: (s) =>
        everyEntry(
          s,
          bounds,
          (term, i) => i >= baseOf(s, term) + s.rounds[term]!.committed || isChosen(s, term, i),
        ),
    },
    restsOn: {
      acked: [...GROWTH, "sent"],
      heard: [],
      counted: [...GROWTH, "leading", "acked", "sent"],
      kept: [...GROWTH, "rooted", "tree", "sent", "acked", "heard"],
      demanded: [...GROWTH, "voted", "rooted", "appended", "acked", "kept"],
      lost: [...GROWTH, "voted", "elected", "acked", "demanded"],
      complete: ["lost'"],
      invoked: [...GROWTH, "appended"],
      committed: ["own", "current", "appended", "counted", "invoked"],
    },
  };
}

/** The same in the words of the ADO. */
function refinement(bounds: RaftBounds, view: View): Layer {
  const terms = termsOf(bounds);
  /** Whether the branch to a position has the methods of the first `length` entries of a log. */
  const isBranch = (s: WithPast, at: Position, log: Log, length: number): boolean => {
    const methods = branch(view(s).rounds, at);
    return (
      methods.length === length &&
      log.every((term, i) => i >= length || methods[i] === methodName(term, i + 1 - baseOf(s, term)))
    );
  };
  return {
    invariant: {
      // No round continues before an earlier commit.
      safe: (s) =>
        terms.every((term) => {
          const { committed } = s.rounds[term]!;
          const continues = ({ round, index }: Position) =>
            round > term || (round === term && index >= committed);
          return (
            committed < 1 ||
            terms.every(
              (later) => later <= term || !isElected(s, later) || continues(s.rounds[later]!.parent),
            )
          );
        }),
      // A leader's log ends where its round does.
      tip: (s) =>
        everyIn(s, "leader", ({ term, log }) => {
          const { parent, invoked } = s.rounds[term]!;
          return equal(placeOf(s, log), invoked === 0 ? parent : { round: term, index: invoked });
        }),
      named: (s) =>
        everyEntry(s, bounds, (round, i) =>
          isBranch(s, { round, index: i + 1 - baseOf(s, round) }, logOf(s, round), i + 1),
        ),
      held: (s) => s.servers.every(({ log }) => isBranch(s, placeOf(s, log), log, log.length)),
    },
    restsOn: {
      safe: ["complete'", "invoked'", "committed'", "parents'", "appended'", "tree'"],
      tip: ["standing'", "own'", "parents'", "appended'"],
      // `branch` is defined only on a tree, which the ADO's rules keep.
      named: ["refines-ado/tree", ...GROWTH, "leading", "current", "appended", "tree", "tip", "held"],
      held: ["refines-ado/tree", "named'", "rooted'"],
      "log-match": ["refines-ado/tree", "held", "indexed"],
      "refines-ado/rounds": ["invoked'", "appended'"],
      "refines-ado/history": ["vacant"],
      "refines-ado/pull": ["safe'", "rooted", "appended", "blank", "current", "invoked"],
      "refines-ado/push": ["safe'", "invoked'"],
    },
  };
}

export function raftProof(bounds: RaftBounds, view: View): Proof {
  const layers = [elections(bounds), logs(bounds), commits(bounds), refinement(bounds, view)];
  return {
    fields: pastFields(bounds),
    after: pastUpdates,
    invariant: Object.assign({}, ...layers.map(({ invariant }) => invariant)),
    restsOn: Object.assign({}, ...layers.map(({ restsOn }) => restsOn)),
  };
}
