import { describe, expect, test } from "vitest";
import multiPaxos from "../../../../../models/protocols/multi-paxos.ts";
import paxos from "../../../../../models/protocols/paxos.ts";
import raft from "../../../../../models/protocols/raft.ts";
import { type Instance, instantiate } from "../../../../modelling/model/instance.ts";
import { model, type Parts, type State } from "../../../../modelling/model/model.ts";
import { system } from "../../../../modelling/model/vocabulary.ts";
import { received } from "../../../../modelling/schema/received.ts";
import { array, bags, node, oneOf, option, range, record, set } from "../../../../modelling/schema/schema.ts";
import type { Run } from "../../../../verdicts/judge/run.ts";
import { findDeadValues, NoDeadValues } from "../../dead/find-dead-values.ts";
import { isSideEffectFree } from "../../dead/watched-call.ts";
import { explore } from "../../explore.ts";
import { findSymmetry } from "../../reduce/interchangeable.ts";
import { compareOnRandomModels, essence } from "../fixtures/dead.ts";
import { runOf } from "../fixtures/symmetry.ts";

const server = node(3);
const state = {
  nodes: array(server, record({ role: oneOf("follower", "candidate", "leader"), votes: set(server) })),
  post: bags({ vote: { to: server, from: server } }, 3),
  voted: set(server),
  clock: range(0, 300),
};
type Election = State<typeof state>;

interface Variation {
  readonly dead?: Parts<Election>["dead"];
  /** When the clock has run out, a leader stands again with the votes that it has kept, or counts them. */
  readonly late?: "stands" | "counts" | "shows";
}

/** One election. The leader keeps the votes that elected it, and drops those that come later. */
function election({ dead, late }: Variation = {}): Instance {
  const parts = system(state, ({ action, always }) => ({
    actions: {
      stand: action({ at: server }, (s, { at }) => {
        if (s.nodes.some(({ role }) => role !== "follower")) return false;
        s.nodes[at]!.role = "candidate";
        s.nodes[at]!.votes.clear();
      }),
      vote: action({ from: server, to: server }, (s, { from, to }) => {
        if (s.voted.has(from) || s.nodes[to]!.role === "follower") return false;
        s.voted.add(from);
        s.post.vote.send({ to, from });
      }),
      count: action({ vote: received(state.post, "vote") }, (s, { vote }) => {
        const self = s.nodes[vote.to]!;
        s.post.vote.take(vote);
        if (self.role !== "candidate") return;
        self.votes.add(vote.from);
        if (self.votes.size === 2) self.role = "leader";
      }),
      ...(late && {
        tick: action({}, (s) => {
          if (s.clock === 300 || s.nodes.every(({ role }) => role !== "leader")) return false;
          s.clock++;
        }),
        late: action({ at: server }, (s, { at }) => {
          const self = s.nodes[at]!;
          if (s.clock < 300 || self.role !== "leader") return false;
          if (late === "stands") self.role = "candidate";
          if (late === "counts" && self.votes.has(at)) s.clock = 0;
        }),
      }),
    },
    properties: {
      few: always((s) => s.nodes.every(({ role, votes }) => role !== "candidate" || votes.size < 2)),
      late: always((s) => late !== "shows" || s.clock < 300 || s.nodes.every(({ votes }) => votes.size < 3)),
    },
    ...(dead && { dead }),
  }));
  return instantiate(model({ name: "election", about: "", bounds: {}, system: () => parts }));
}

const reduced = (instance: Instance, sample?: number): Run =>
  runOf(instance, explore(instance, { dead: findDeadValues(instance, undefined, [], sample), auditWork: 0 }));
const full = (instance: Instance): Run => runOf(instance, explore(instance, { auditWork: 0 }));

describe("without a declaration, the reduction by dead values", () => {
  test.each([
    { model: multiPaxos, dead: "sent.promise", states: 2437 },
    { model: paxos, dead: "sent.promise", states: 1240 },
    { model: raft, dead: "servers[*].votedFor (unless null)", states: 6678 },
  ])("finds $dead in $model.name", ({ model, dead, states }) => {
    const run = reduced(instantiate(model));
    expect(run.dead).toContain(dead);
    expect({ verdict: run.verdict, vacuous: run.vacuous, states: run.states }).toEqual({
      verdict: "holds",
      vacuous: [],
      states,
    });
  });

  test("finds a field that is dead in one role, and messages that are only thrown away", () => {
    const run = reduced(election());
    expect(run.dead?.toSorted()).toEqual(["nodes[*].votes", "post.vote"]);
    expect(essence(run)).toEqual(essence(full(election())));
    expect(run.states).toBeLessThan(full(election()).states);
  });

  test.each(["stands", "counts", "shows"] as const)("begins again if a late step or property %s", (late) => {
    const instance = election({ late });
    const exploration = explore(instance, {
      dead: findDeadValues(instance, undefined, [], 60),
      auditWork: 0,
    });
    expect(exploration.dead!.restarts).toBeGreaterThan(0);
    expect(essence(runOf(instance, exploration))).toEqual(essence(full(instance)));
  });

  test("gives a trace with the values that the model has written", () => {
    const [violated] = reduced(election({ late: "stands" }), 60).properties;
    const [expected] = full(election({ late: "stands" })).properties;
    expect(violated!.why).toBe(expected!.why);
    expect(violated!.trace!.steps).toHaveLength(expected!.trace!.steps.length);
    const changes = JSON.stringify(violated!.trace!.steps.slice(0, 5));
    expect(changes.match(/\.votes/g)).toHaveLength(2);
  });

  test("combines with symmetry if only some optional ids in an array are ever read", () => {
    const client = node(3, "c");
    const parts = system(
      { locks: array(2, option(client)), turns: array(client, range(0, 1)) },
      ({ action }) => ({
        actions: {
          take: action({ lock: range(0, 1), by: client }, (s, { lock, by }) => {
            if (s.locks.get(lock) !== null) return false;
            s.locks.set(lock, by);
          }),
          use: action({}, (s) => {
            const holder = s.locks.get(0);
            if (holder === null) return false;
            s.turns.set(holder, 1 - s.turns.get(holder));
          }),
        },
      }),
    );
    const instance = instantiate(model({ name: "locks", about: "", bounds: {}, system: () => parts }));
    const groups = findSymmetry(instance);
    const { states, dead } = explore(instance, { groups, dead: findDeadValues(instance, undefined, groups) });
    expect(dead!.rules.filter(({ part }) => part.kind === "content")).toHaveLength(1);
    // The first lock is free, held or used. If the second is held, it names c1, who holds the first or does not.
    expect(states).toBe(3 + 5);
  });

  test("decides a few random models as the full search does", async () => {
    expect((await compareOnRandomModels(4)).smaller).toBeGreaterThan(0);
  });
});

describe("a declaration of dead values", () => {
  const dead = { "nodes[*].votes": (s: Election, at: number) => s.nodes[at]!.role === "leader" };

  test("is applied even if sampling would not have discovered the rule", () => {
    const declared = {
      ...dead,
      "post.vote": (s: Election, { to }: { to: number }) => s.nodes[to]!.role === "leader",
    };
    const instance = election({ dead: declared });
    expect(reduced(election(), 1).dead).toEqual([]);
    expect(reduced(instance, 1)).toMatchObject({ verdict: "holds", dead: ["nodes[*].votes", "post.vote"] });
    expect(reduced(instance).states).toBe(reduced(election()).states);
  });

  test.each([
    ["stands", /^late\(at: n\d\) makes nodes\[n\d\].votes live without overwriting it/],
    ["counts", /^late\(at: n\d\) reads nodes\[n\d\].votes/],
    ["shows", /^property late reads nodes\[n\d\].votes/],
  ] as const)("is an error with a trace if a late step or property %s", (late, message) => {
    const { failure } = reduced(election({ dead, late }));
    expect(failure!.message).toMatch(message);
    expect(failure!.way).toHaveLength(305);
  });

  test("is an error if an action does something with a dead message", () => {
    const { failure } = reduced(election({ dead: { "post.vote": () => true } }));
    expect(failure!.message).toMatch(/^count\(.*\) receives post.vote/);
  });

  test.each([
    [{ "nodes[*].vote": () => true }, "did you mean `nodes[*].votes`?"],
    [{ "nodes[*].votes": () => 1 }, "it must answer true or false"],
    [{ "nodes[*].votes": (s: Election) => s.nodes[7]!.role === "leader" }, "it threw TypeError"],
    [{ "nodes[*].votes": true }, "it must be a function"],
    [
      { "nodes[*].votes": (s: Election) => s.post.vote.size === 0 },
      "it reads post.vote, which has too many values",
    ],
    [
      { ...dead, "nodes[*].role": (s: Election) => s.clock === 300 },
      "it reads nodes[*].role, which can be dead itself",
    ],
  ])("is refused if it is no rule: %#", (wrong, message) => {
    const find = (): unknown => findDeadValues(election({ dead: wrong as never }));
    expect(find).toThrow(NoDeadValues);
    expect(find).toThrow(message);
  });
});

test("a query's predicate is tried on dead messages only if its source shows that it is pure", () => {
  let sum = 0;
  const some = [1];
  type Message = { readonly to: number };
  const harmless = [(one: Message) => one.to >= sum && some.includes(one.to), ({ to }: Message) => to !== 1];
  const others = [
    (one: Message) => (sum += one.to),
    () => sum++,
    (one: Message) => some.push(one.to),
    (one: Message) => (sum >>= one.to),
    ((one: Message) => one.to).bind(null),
  ];
  expect([...harmless, ...others].map(isSideEffectFree)).toEqual([
    true,
    true,
    false,
    false,
    false,
    false,
    false,
  ]);
});
