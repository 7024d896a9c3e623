/**
 * Raft whose servers change while it runs (Ongaro's dissertation, chapter 4): one at a time, or any of them by joint
 * consensus. A configuration is an entry of the log, and a server goes by the latest one that it has, committed or not.
 */

import { type Model, model, node, type State, subset, system } from "../../src/index.ts";
import {
  changeFields,
  configurationAt,
  differInOne,
  isQuorum,
  isSettled,
  nameWithChanges,
} from "./memberships.ts";
import {
  leaderSteps,
  positionOf,
  type RaftRules,
  type RaftState,
  raftBounds,
  raftFields,
  raftParts,
  raftRules,
  withLongLogs,
} from "./raft-core.ts";

type ReconfigurationState = RaftState & State<{ changes: ReturnType<typeof changeFields> }>;

export interface ReconfigurationRules extends RaftRules {
  /** Whether a leader of a term may change one server, seeing that all changes it knows of are committed. */
  mayChange(s: RaftState, term: number): boolean;
}

/** Raft with reconfiguration by the rules that `vary` makes of the proper ones. */
export function raftReconfiguration(
  name: string,
  about: string,
  vary = (rules: ReconfigurationRules): ReconfigurationRules => rules,
): Model {
  return withLongLogs((longest) =>
    model({
      name,
      about,
      theorem: "Raft refines the atomic distributed object while its servers change",
      bounds: {
        ...raftBounds,
        // Of an even number, two leaders can each remove one, and have majorities that do not meet.
        servers: { ...raftBounds.servers, simulated: 4 },
        entries: {
          ...raftBounds.entries,
          default: 2,
          about: `${raftBounds.entries.about}, changes included`,
        },
        joint: { default: 0, min: 0, max: 1, about: "0: one server changes at a time; 1: joint consensus" },
      },
      system({ joint, ...given }) {
        const bounds = { ...given, longest };
        const server = node(bounds.servers);
        const all = server.values();
        const fields = {
          ...raftFields(bounds),
          changes: changeFields(server, bounds.terms, bounds.entries),
        };
        const configurationOf = (s: ReconfigurationState, log: readonly number[]) =>
          configurationAt(s, positionOf(log), all);
        const rules = vary({
          ...raftRules(bounds),
          isQuorum: (s, log, some) => isQuorum(configurationOf(s as ReconfigurationState, log), some),
          mayChange: (s, term) => s.rounds[term]!.committed > 0,
        });
        const leader = leaderSteps(bounds, rules);
        return system(fields, (words) => {
          const method = (s: RaftState, term: number, index: number) =>
            nameWithChanges((s as ReconfigurationState).changes, term, index);
          const core = raftParts(words, fields, { bounds, rules, method });

          /** Appends a change to some servers, who decide alone or together with those before. */
          const change = (
            s: ReconfigurationState,
            at: number,
            how: "joint" | "alone",
            to: readonly number[],
          ): void => {
            const { term } = s.servers[at]!;
            s.changes[term]!.servers = to;
            s.changes[term]![how] = s.rounds[term]!.invoked + 1;
            leader.append(s, at);
          };
          const reconfigure = words.action(
            { at: server, to: subset(server, { atLeast: 1 }) },
            (s, { at, to }) => {
              if (!leader.canAppend(s, at)) return false;
              const { term, log } = s.servers[at]!;
              const [now, next] = configurationOf(s, log);
              if (next !== undefined || s.changes[term]!.servers.length > 0) return false;
              if (!isSettled(s, positionOf(log))) return false;
              if (joint === 1) {
                if (to.join() === now!.join()) return false;
                change(s, at, "joint", to);
              } else {
                if (!differInOne(now!, to) || !rules.mayChange(s, term)) return false;
                change(s, at, "alone", to);
              }
            },
          );
          const complete = words.action({ at: server }, (s, { at }) => {
            if (!leader.canAppend(s, at)) return false;
            const { log } = s.servers[at]!;
            const [, next] = configurationOf(s, log);
            if (next === undefined || !isSettled(s, positionOf(log))) return false;
            change(s, at, "alone", next);
          });
          return { ...core, actions: { ...core.actions, reconfigure, ...(joint === 1 && { complete }) } };
        });
      },
    }),
  );
}

export default raftReconfiguration(
  "raft-reconfiguration",
  "Raft whose servers change, one at a time or by joint consensus",
);
