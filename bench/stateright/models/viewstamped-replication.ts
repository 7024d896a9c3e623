/**
 * Viewstamped Replication on three replicas: the normal case and the view change (Liskov & Cowling, "Viewstamped Replication
 * Revisited", 2012, sections 4.1 and 4.2). It refines the ADO by a written view, which reads the field `history`.
 */

import {
  type AdoView,
  adoSpecification,
  array,
  flag,
  majority,
  matchesBranch,
  messages,
  model,
  node,
  oneOf,
  type Position,
  type Round,
  range,
  received,
  record,
  type State,
  sequence,
  system,
} from "muchado";

const REPLICAS = 3;
const primaryOf = (view: number): number => view % REPLICAS;

export default model({
  name: "viewstamped-replication",
  about: "Viewstamped Replication, without recovery and state transfer",
  theorem: "Viewstamped Replication refines the atomic distributed object",
  bounds: {
    views: { default: 2, min: 1, max: 4, about: "views, with the first" },
    requests: { default: 2, min: 1, max: 4, about: "requests of clients" },
  },
  system({ views, requests }) {
    const names = ["a", "b", "c", "d"].slice(0, requests);
    const replica = node(REPLICAS, "r");
    const view = range(0, views - 1);
    const op = range(0, requests);
    const entry = oneOf(...names);
    const log = sequence(entry, requests);
    const status = oneOf("normal", "viewChange");
    const sent = messages(
      {
        prepare: { view, op, entry, commit: op },
        prepareOk: { view, from: replica, op },
        startViewChange: { view, from: replica },
        doViewChange: { view, from: replica, lastNormal: view, log, commit: op },
        startView: { view, log, commit: op },
        reply: { view, op, entry },
      },
      { prepare: requests, doViewChange: REPLICAS * views, startView: views },
    );
    const state = {
      replicas: array(replica, record({ view, status, lastNormal: view, log, commit: op })),
      requested: op,
      sent,
      // What the primary of each view did. Actions only write this.
      history: array(view, record({ isStarted: flag(), parentView: view, inherited: op, log })),
    };
    type S = State<typeof state>;

    return system(state, ({ action, always, refines }) => ({
      actions: {
        request: action({ at: replica }, (s, { at }) => {
          const self = s.replicas[at]!;
          if (!isPrimary(s, at) || s.requested === requests) return false;
          const entry = names[s.requested++]!;
          self.log = [...self.log, entry];
          s.sent.prepare.send({ view: self.view, op: self.log.length, entry, commit: self.commit });
          // View 0 has no view change, so it starts with its first request.
          s.history[self.view]!.isStarted = true;
          s.history[self.view]!.log = self.log;
        }),
        onPrepare: action({ at: replica, message: received(sent, "prepare") }, (s, { at, message }) => {
          const self = s.replicas[at]!;
          if (self.status !== "normal" || self.view !== message.view) return false;
          if (message.op !== self.log.length + 1) return false;
          self.log = [...self.log, message.entry];
          self.commit = Math.max(self.commit, message.commit);
          s.sent.prepareOk.send({ view: message.view, from: at, op: message.op });
        }),
        execute: action({ at: replica }, (s, { at }) => {
          const self = s.replicas[at]!;
          if (!isPrimary(s, at) || !isOnQuorum(s, self.view, self.commit + 1)) return false;
          self.commit++;
          s.sent.reply.send({ view: self.view, op: self.commit, entry: self.log[self.commit - 1]! });
        }),
        timeout: action({ at: replica }, (s, { at }) => {
          if (s.replicas[at]!.view === views - 1) return false;
          startViewChange(s, at, s.replicas[at]!.view + 1);
        }),
        onStartViewChange: action(
          { at: replica, message: received(sent, "startViewChange") },
          (s, { at, message }) => {
            if (message.view <= s.replicas[at]!.view) return false;
            startViewChange(s, at, message.view);
          },
        ),
        doViewChange: action({ at: replica }, (s, { at }) => {
          const { view, status, lastNormal, log, commit } = s.replicas[at]!;
          if (status !== "viewChange" || s.sent.doViewChange.match({ view, from: at })) return false;
          if (!s.sent.startViewChange.some((other) => other.view === view && other.from !== at)) return false;
          s.sent.doViewChange.send({ view, from: at, lastNormal, log, commit });
        }),
        startView: action({ at: replica, quorum: majority(replica) }, (s, { at, quorum }) => {
          const { view, status } = s.replicas[at]!;
          if (status !== "viewChange" || primaryOf(view) !== at || !quorum.includes(at)) return false;
          const votes = quorum.flatMap((from) => s.sent.doViewChange.match({ view, from }) ?? []);
          if (votes.length < quorum.length) return false;
          votes.sort((a, b) => b.lastNormal - a.lastNormal || b.log.length - a.log.length);
          const { lastNormal, log } = votes[0]!;
          const commit = Math.max(...votes.map((vote) => vote.commit));
          becomeNormal(s, at, { view, log, commit });
          s.sent.startView.send({ view, log, commit });
          s.history[view] = { isStarted: true, parentView: lastNormal, inherited: log.length, log };
        }),
        onStartView: action({ at: replica, message: received(sent, "startView") }, (s, { at, message }) => {
          const { view, status } = s.replicas[at]!;
          if (message.view < view || (message.view === view && status === "normal")) return false;
          becomeNormal(s, at, message);
          if (message.commit < message.log.length)
            s.sent.prepareOk.send({ view: message.view, from: at, op: message.log.length });
        }),
      },
      properties: {
        "refines-ado": refines(adoSpecification({ result: (methods) => methods.at(-1)! }), adoView),
        "log-match": always((s) => {
          const { rounds } = adoView(s);
          for (const id of replica.values()) {
            const { lastNormal, log } = s.replicas[id]!;
            const held = {
              where: replica.print(id),
              at: positionOf(s, lastNormal, log.length),
              content: log,
            };
            const match = matchesBranch(rounds, held, (methods) => methods);
            if (match !== true) return match;
          }
          return true;
        }),
      },
    }));

    function isPrimary(s: S, at: number): boolean {
      const { view, status } = s.replicas[at]!;
      return status === "normal" && primaryOf(view) === at;
    }

    function startViewChange(s: S, at: number, view: number): void {
      s.replicas[at]!.view = view;
      s.replicas[at]!.status = "viewChange";
      s.sent.startViewChange.send({ view, from: at });
    }

    function becomeNormal(
      s: S,
      at: number,
      start: { view: number; log: readonly string[]; commit: number },
    ): void {
      const { view, log } = start;
      const commit = Math.max(s.replicas[at]!.commit, start.commit);
      s.replicas[at] = { view, status: "normal", lastNormal: view, log, commit };
    }

    /** Whether a backup has acknowledged `op` entries in `view`. With the primary, that is a majority. */
    function isOnQuorum(s: S, view: number, op: number): boolean {
      return s.sent.prepareOk.some((ok) => ok.view === view && ok.op >= op);
    }

    /** Where a log of `length` entries from the primary of `view` ends. Rounds begin at 1, and views at 0. */
    function positionOf(s: S, view: number, length: number): Position {
      if (view === 0 && length === 0) return { round: 0, index: 0 };
      return { round: view + 1, index: length - s.history[view]!.inherited };
    }

    function roundOf(s: S, view: number): Round {
      const { parentView, inherited, log } = s.history[view]!;
      let committed = -1;
      while (isOnQuorum(s, view, inherited + committed + 1)) committed++;
      const parent = positionOf(s, parentView, inherited);
      return { round: view + 1, owner: primaryOf(view), parent, methods: log.slice(inherited), committed };
    }

    function adoView(s: S): AdoView {
      const started = view.values().filter((view) => s.history[view]!.isStarted);
      return {
        rounds: started.map((view) => roundOf(s, view)),
        answers: s.sent.reply.values().map(({ view, op, entry }) => {
          // A primary also answers for entries that it inherited, whose positions are in earlier rounds.
          while (op <= s.history[view]!.inherited) view = s.history[view]!.parentView;
          return { at: positionOf(s, view, op), result: entry };
        }),
      };
    }
  },
});
