/**
 * Adore (Honoré et al., PLDI 2022): between the ADO and the protocols that are reconfigured. Pulls, invocations and pushes
 * are atomic as in the ADO, but who takes part in them is told, and quorums are those of the configuration at the place in
 * the tree. No more nodes take part than are needed, since who does so in vain can only do less afterwards. That two owners cannot pass one another is no guard here: it follows, and the refinement of the ADO says so.
 */

import { consequencesOfAdo } from "../../properties/consequences-of-ado.ts";
import {
  type AdoView,
  adoSpecification,
  array,
  type Model,
  model,
  node,
  option,
  type Position,
  range,
  record,
  type State,
  subset,
  system,
} from "../../src/index.ts";
import {
  type Configuration,
  changeFields,
  configurationAt,
  differInOne,
  isLeastQuorum,
  isSettled,
  nameWithChanges,
} from "../protocols/memberships.ts";
import { historyFields, roundOf } from "../protocols/past-rounds.ts";

/** The decisions of the model, one by one. */
const properRules = {
  /** Whether an owner that has committed so many of its methods may change the configuration. */
  mayChange: (committed: number) => committed > 0,
  /** Whether one configuration may follow another. */
  mayFollow: differInOne,
};
export type AdoreRules = typeof properRules;

function adoreSystem(
  { nodes, rounds, methods }: { readonly [bound in "nodes" | "rounds" | "methods"]: number },
  rules: AdoreRules,
) {
  const server = node(nodes);
  const round = range(1, rounds);
  const position = record({ round: range(0, rounds), index: range(0, methods) });
  const fields = {
    /** The latest round that each takes part in, and the latest place in the tree that it supports. */
    nodes: array(server, record({ round: range(0, rounds), supports: position })),
    rounds: array(round, record({ owner: option(server), ...historyFields(rounds, methods) })),
    changes: changeFields(server, rounds, methods),
  };
  type S = State<typeof fields>;

  const configuration = (s: S, at: Position): Configuration => configurationAt(s, at, server.values());
  /** Whether the owner of a round has heard of no later one, and has room for a method. */
  const canInvoke = (s: S, round: number): boolean => {
    const { owner, invoked } = s.rounds[round]!;
    return owner !== null && s.nodes[owner]!.round === round && invoked < methods;
  };
  const canSupport = (s: S, at: number, place: Position): boolean =>
    s.nodes[at]!.round <= place.round && !isAfter(s.nodes[at]!.supports, place);
  const support = (s: S, at: number, place: Position): void => {
    s.nodes[at]!.round = place.round;
    s.nodes[at]!.supports = place;
  };
  const invoke = (s: S, round: number): void => {
    const { owner } = s.rounds[round]!;
    s.nodes[owner!]!.supports = { round, index: ++s.rounds[round]!.invoked };
  };
  const view = (s: S): AdoView => ({
    rounds: round.values().flatMap((at) => {
      const { owner } = s.rounds[at]!;
      const method = (round: number, index: number) => nameWithChanges(s.changes, round, index);
      return owner === null ? [] : [roundOf(s.rounds[at]!, { round: at, owner }, method)];
    }),
    answers: [],
  });

  return system(fields, ({ action, refines, where }) => {
    const free = where(round, (s, at) => s.rounds[at]!.owner === null);
    const owned = where(round, canInvoke);
    const led = where(round, (s, at) => {
      const { owner, invoked, committed } = s.rounds[at]!;
      return owner !== null && s.nodes[owner]!.round === at && invoked > Math.max(0, committed);
    });
    return {
      actions: {
        pull: action(
          { round: free, owner: server, others: subset(server) },
          (s, { round, owner, others }) => {
            const voters = [owner, ...others];
            if (others.includes(owner) || voters.some((at) => s.nodes[at]!.round >= round)) return false;
            const reports = voters.map((at) => s.nodes[at]!.supports);
            const latest = reports.reduce((best, report) => (isAfter(report, best) ? report : best));
            const parent = { round: latest.round, index: latest.index };
            if (!isLeastQuorum(configuration(s, parent), voters)) return false;
            for (const at of voters) s.nodes[at]!.round = round;
            s.nodes[owner]!.supports = parent;
            s.rounds[round]!.owner = owner;
            s.rounds[round]!.parent = parent;
          },
        ),
        invoke: action({ round: owned }, (s, { round }) => invoke(s, round)),
        reconfigure: action({ round: owned, to: subset(server, { atLeast: 1 }) }, (s, { round, to }) => {
          const { invoked, committed } = s.rounds[round]!;
          const [now] = configuration(s, { round, index: invoked });
          if (s.changes[round]!.alone > 0 || !isSettled(s, { round, index: invoked })) return false;
          if (!rules.mayChange(committed) || !rules.mayFollow(now!, to)) return false;
          s.changes[round]!.servers = to;
          s.changes[round]!.alone = invoked + 1;
          invoke(s, round);
        }),
        push: action(
          { round: led, index: range(1, methods), others: subset(server) },
          (s, { round, index, others }) => {
            const { owner, invoked, committed } = s.rounds[round]!;
            const voters = [owner!, ...others];
            if (index > invoked || index <= committed || others.includes(owner!)) return false;
            if (!isLeastQuorum(configuration(s, { round, index }), voters)) return false;
            if (others.some((at) => !canSupport(s, at, { round, index }))) return false;
            for (const at of others) support(s, at, { round, index });
            s.rounds[round]!.committed = index;
          },
        ),
        /** A push that does not come to a quorum: one node supports what is not committed. */
        pushFails: action({ round: led, index: range(1, methods), at: server }, (s, { round, index, at }) => {
          const { owner, invoked } = s.rounds[round]!;
          if (index > invoked || at === owner || !canSupport(s, at, { round, index })) return false;
          support(s, at, { round, index });
        }),
      },
      properties: { "refines-ado": refines(adoSpecification({ leastPush: 1, isAbstract: true }), view) },
      extraProperties: consequencesOfAdo(refines, view),
    };
  });
}

const isAfter = (a: Position, b: Position): boolean =>
  a.round > b.round || (a.round === b.round && a.index > b.index);

/** Adore by the proper rules but for those that `vary` replaces. */
export function adore(name: string, about: string, vary: Partial<AdoreRules> = {}): Model {
  return model({
    name,
    about,
    theorem: "quorums of configurations that overlap are enough for the atomic distributed object",
    bounds: {
      nodes: { default: 3, min: 2, max: 6, about: "nodes, all in the first configuration" },
      rounds: { default: 2, min: 2, max: 5, about: "rounds" },
      methods: { default: 2, min: 1, max: 3, about: "methods that the owner of a round invokes" },
    },
    system: (bounds) => adoreSystem(bounds, { ...properRules, ...vary }),
  });
}

export default adore("adore", "Adore: the ADO with voters, whose configuration is a method of the log");
