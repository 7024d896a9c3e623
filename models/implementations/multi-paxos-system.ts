/** Servers that run `multi-paxos.c`: their structs, their messages, and how both are seen as the ADO. */

import {
  type AdoView,
  adoSpecification,
  array,
  matchesBranch,
  messages,
  node,
  oneOf,
  type Position,
  type Round,
  range,
  record,
  sequence,
  subset,
  volatile,
} from "../../src/index.ts";
import { compiledSystem, type Replacement } from "../../src/systems/compiled/compiled-system.ts";

export interface Entry {
  readonly ballot: number;
  /** 0 for an entry that is nobody's. */
  readonly request: number;
  readonly client: number;
}
export type Log = readonly Entry[];

export interface ServerBounds {
  readonly nodes: number;
  readonly ballots: number;
  readonly clients: number;
  /** Of each client. */
  readonly requests: number;
  /** Entries in a log. */
  readonly capacity: number;
}

export type ServerSystem = ReturnType<typeof multiPaxosSystem>;

/** The code as it stands, or with some of its text replaced. */
export function multiPaxosSystem(
  { nodes, ballots, clients, requests, capacity }: ServerBounds,
  replace: readonly Replacement[] = [],
) {
  const server = node(nodes);
  const client = node(clients, "c");
  const ballot = range(1, ballots);
  const [request, command] = [range(1, requests), range(0, 0)];
  const log = sequence(record({ ballot, request: range(0, requests), command, client }), capacity);
  const length = range(0, capacity);
  const network = messages(
    {
      request: { client, request, command },
      prepare: { ballot, from: server },
      promise: { ballot, to: server, from: server, log },
      accept: { ballot, from: server, log },
      accepted: { ballot, to: server, from: server, length },
      answer: { ballot, length, client, request },
    },
    { promise: nodes * ballots, accept: ballots * (capacity + 1) },
  );
  return compiledSystem(
    {
      code: {
        files: [new URL("multi-paxos.c", import.meta.url)],
        defines: { NODES: nodes, BALLOT_MAX: ballots, LOG_CAPACITY: capacity },
        replace,
      },
      nodes: server,
      state: {
        promised: range(0, ballots),
        log,
        role: volatile(oneOf("FOLLOWER", "CANDIDATE", "LEADER")),
        votes: volatile(subset(server)),
        committed: volatile(length),
        stored: volatile(array(nodes, length)),
      },
      fixed: { id: (at) => at },
      network,
    },
    ({ action, always, alwaysEach, called, crash, receives, refines }) => ({
      // All requests are on their way from the beginning: each may arrive at any time.
      init: action({}, (s) => {
        for (let client = 0; client < clients; client++)
          for (let request = 1; request <= requests; request++)
            s.network.request.send({ client, request, command: 0 });
      }),
      actions: {
        on_election_timeout: called(),
        on_heartbeat_timeout: called(),
        on_request: receives("request"),
        on_prepare: receives("prepare"),
        on_promise: receives("promise"),
        on_accept: receives("accept"),
        on_accepted: receives("accepted"),
      },
      faults: { crash: crash("on_restart") },
      properties: {
        "refines-ado": refines(
          adoSpecification({
            leastPush: 1,
            result: (methods) => methods.at(-1)!,
            events: ballots > 1 && nodes > 2 ? ["LatePull", "LatePush"] : [],
          }),
          (s): AdoView => viewOf(s.network, nodes, ballots),
        ),
        "log-match": alwaysEach(nodes, (s, at) => {
          const { log } = s.nodes[at]!;
          const held = {
            where: server.print(at),
            at: positionOf(log, log.length),
            content: log.map(methodOf),
          };
          return matchesBranch(viewOf(s.network, nodes, ballots).rounds, held, (methods) => methods);
        }),
        "takes-effect-once": always((s) => {
          const asked = committedLog(s.network, nodes, ballots).filter(({ request }) => request > 0);
          const methods = asked.map(methodOf);
          const twice = methods.find((method, i) => methods.indexOf(method) < i);
          return twice === undefined || `${twice} is committed twice`;
        }),
      },
    }),
  );
}

const methodOf = ({ client, request }: Omit<Entry, "ballot">): string =>
  request === 0 ? "nothing" : `c${client + 1}.${request}`;

/** What the view needs of a network. */
interface Sent {
  readonly accept: Messages<{ readonly ballot: number; readonly log: Log }>;
  readonly accepted: Messages<{ readonly ballot: number; readonly from: number; readonly length: number }>;
  readonly answer: Messages<{ readonly ballot: number; readonly length: number } & Omit<Entry, "ballot">>;
}
interface Messages<M> {
  values(): readonly M[];
}

/** Who leads says so with the log that it continues, and says each entry that it appends: the longest log of each ballot. */
function logsOf({ accept }: Sent, ballots: number): readonly (Log | undefined)[] {
  const logs = Array.from({ length: ballots + 1 }, (): Log | undefined => undefined);
  for (const { ballot, log } of accept.values())
    if (log.length >= (logs[ballot]?.length ?? 0)) logs[ballot] = log;
  return logs;
}

/** How much of the log of a ballot a majority has, the leader among them. */
function storedByMost({ accepted }: Sent, nodes: number, ballot: number): number {
  const lengths = Array(nodes).fill(0) as number[];
  for (const { ballot: at, from, length } of accepted.values())
    if (at === ballot) lengths[from] = Math.max(lengths[from]!, length);
  return lengths.sort((a, b) => b - a)[Math.floor(nodes / 2) - 1]!;
}

/** The entries that are committed: what a majority has of the log of the latest ballot of which it has something. */
export function committedLog(sent: Sent, nodes: number, ballots: number): Log {
  const logs = logsOf(sent, ballots);
  for (let ballot = ballots; ballot > 0; ballot--) {
    const log = logs[ballot];
    const most = log === undefined ? 0 : storedByMost(sent, nodes, ballot);
    if (most > 0) return log!.slice(0, most);
  }
  return [];
}

/** The rounds that messages tell of, and what clients were answered. */
function viewOf(sent: Sent, nodes: number, ballots: number): AdoView {
  const logs = logsOf(sent, ballots);
  const rounds = logs.flatMap((log, ballot): Round[] => {
    if (log === undefined) return [];
    const own = log.filter((entry) => entry.ballot === ballot);
    const base = log.length - own.length;
    const most = storedByMost(sent, nodes, ballot);
    return [
      {
        round: ballot,
        owner: (ballot - 1) % nodes,
        parent: positionOf(log, base),
        methods: own.map(methodOf),
        committed: most > base ? most - base : -1,
      },
    ];
  });
  const answers = sent.answer.values().map((answer) => ({
    at: positionOf(logs[answer.ballot] ?? [], answer.length),
    result: methodOf(answer),
  }));
  return { rounds, answers };
}

/** Where the first entries of a log end in the tree. */
function positionOf(log: Log, length: number): Position {
  const last = log[length - 1];
  if (last === undefined) return { round: 0, index: 0 };
  const index = log.slice(0, length).filter(({ ballot }) => ballot === last.ballot).length;
  return { round: last.ballot, index };
}
