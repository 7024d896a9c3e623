/** Keys, numbers and batches that are easy to misread. Each is exact, or named in the verdict. */

import { expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import { type Host, type NodeOptions, type NodeState, nodeModel } from "../nodes.ts";
import { failingHost, plainHost } from "./fixtures/plain-host.ts";

const modelOf = (host: Host, options: Partial<NodeOptions> = {}) =>
  nodeModel({
    name: "test",
    about: "",
    host,
    nodes: 2,
    timers: { tick: 3 },
    without: ["refines-ado"],
    ...options,
  });

test("a stored key may be named __proto__", async () => {
  const host = plainHost({
    start: ({ stored }) => ({ leads: Object.keys(stored).length > 0 }),
    step: (_, __, effects) => void effects.push({ kind: "store", values: JSON.parse('{"__proto__":1}') }),
    observe: (self) => self,
  });
  const { counterexample } = await check(modelOf(host, { faults: { crash: 2 } }));
  expect(counterexample?.name).toBe("one-leader");
});

test.for([
  { appended: 1, committed: 1, isNamed: false },
  { appended: 0, committed: 1, isNamed: true },
  { appended: 2, committed: 1, isNamed: true },
  { appended: 1, committed: 2, isNamed: true },
])(
  "a membership change that Adore's rules cannot check is listed as an assumption: %j",
  async ({ appended, committed, isNamed }) => {
    const host = plainHost({
      start: ({ node }) => ({
        leads: node === 0,
        log: [{ term: 1 }],
        committed: 1,
        members: { voters: [0] },
      }),
      step(self) {
        if (!self.leads || self.members.voters.length > 1) return;
        self.log.push(...Array.from({ length: appended }, () => ({ term: 1 })));
        self.members.voters.push(1);
        self.committed = committed;
      },
      observe: (self) => self,
    });
    const { remarks } = await check(modelOf(host));
    expect(remarks!.some((one) => one.includes("leaders keep Adore's rules"))).toBe(isNamed);
  },
);

test("a membership change is checked against Adore's rules even if a crash interrupts the call", async () => {
  const host = plainHost({
    start: ({ node, stored }) => ({ node, added: 0, isPending: false, ...stored }),
    step(self, _, effects) {
      if (self.node !== 0 || self.isPending) return;
      const stores = [{ added: self.added + 1 }, { isPending: true }] as const;
      Object.assign(self, ...stores);
      for (const values of stores) effects.push({ kind: "store", values });
    },
    observe: ({ node, added }) => ({
      leads: node === 0,
      log: Array.from({ length: added + 1 }, () => ({ term: 1 })),
      committed: 1,
      members: { voters: [0, 1, 2].slice(0, added + 1) },
    }),
  });
  const model = modelOf(host, { nodes: 3, without: [], faults: { crash: 1 } });
  expect(JSON.stringify((await check(model)).counterexample)).toContain("Adore's R2");
});

test("a node's answer null is linearizable where the specification returns undefined", async () => {
  const host = plainHost({
    start: () => ({}),
    step(_, input, effects) {
      if (input.kind === "request") effects.push({ kind: "answer", id: input.id, result: null });
    },
    observe: () => ({}),
  });
  const object = { initial: 0, apply: () => [0] as never, key: String };
  const model = modelOf(host, { timers: {}, nodes: 1, request: 1, requests: () => [["put"]], object });
  expect((await check(model, { properties: ["linearizable"] })).verdict).toBe("holds");
});

test("a check is not vacuous just because a node stores everything and crashes change nothing", async () => {
  const host = plainHost({
    start: ({ node, stored }) => ({ leads: node === 0, ticks: 0, ...stored }),
    step: (self, _, effects) => void effects.push({ kind: "store", values: { ticks: ++self.ticks } }),
    observe: (self) => self,
  });
  expect((await check(modelOf(host, { nodes: 1, faults: { crash: 1 } }))).vacuous).toEqual([]);
});

test.for([1, 2])(
  "a deposed leader's membership change gets a remark only if 2 entries are committed (here %i)",
  async (count) => {
    const host = plainHost({
      start: ({ node }) => ({
        term: node + 1,
        leads: node === 0,
        log: [{ term: 1 }],
        committed: 1,
        members: { voters: [0] },
      }),
      step(self) {
        if (self.log.length > 1) return;
        self.log.push({ term: self.term });
        if (self.leads) self.members.voters.push(1);
        else Object.assign(self, { leads: true, committed: count });
      },
      observe: (self) => self,
    });
    const { remarks } = await check(modelOf(host), { properties: ["one-leader"] });
    expect(remarks!.some((one) => one.includes("a deposed leader keeps"))).toBe(count === 2);
  },
);

test.for([
  { settings: undefined, said: /since the option `settings` is missing$/ },
  { settings: () => ({ preVote: 1 }), said: /read by exactly these names: preVote$/ },
])(
  "the assumptions say whether and how a custom bound is passed to the nodes: $said",
  async ({ settings, said }) => {
    const host = plainHost({ start: () => ({}), step: () => {}, observe: () => ({}) });
    const bounds = { preVote: { default: 1, min: 0, max: 1, about: "1 for a pre-vote" } };
    const { assumptions } = await check(modelOf(host, { bounds, ...(settings && { settings }) }));
    expect(assumptions).toContainEqual(expect.stringMatching(said));
  },
);

test("a setting that JSON cannot write exactly is named", async () => {
  const host = plainHost({ start: () => ({}), step: () => {}, observe: () => ({}) });
  const { remarks } = await check(modelOf(host, { settings: () => ({ a: 2 ** 52, b: 2 ** 62 }) }));
  expect(remarks!.filter((one) => one.includes("settings"))).toEqual([
    "assumed: a number in the settings or requests may be read as 4611686018427388000",
  ]);
});

test("what JSON leaves out of settings and requests is named", async () => {
  const host = plainHost({ start: () => ({}), step: () => {}, observe: () => ({}) });
  const odd = { settings: () => ({ limit: undefined }), request: 1, requests: () => [-0] };
  const { remarks } = await check(modelOf(host, odd as never));
  expect(remarks!.filter((one) => one.includes("settings"))).toEqual([
    "assumed: it does not matter that JSON leaves the undefined field limit out of the settings and requests",
    "assumed: it does not matter that JSON leaves the sign of zero out of the settings and requests",
  ]);
});

test.for([
  { message: { voters: { $Set: [0] } }, named: "$Set" },
  { message: { $call: 1, body: {} }, named: "$call" },
])(
  "the verdict warns of the encoded value $named in a message if a property reads the network",
  async ({ message, named }) => {
    const host = plainHost({
      start: () => ({}),
      step: (_, { kind }, effects) => {
        if (kind === "timer") effects.push({ kind: "send", to: 1, message });
      },
      observe: () => ({}),
    });
    const properties: NodeOptions["properties"] = ({ always }) => ({
      read: always((s) => "network" in s),
    });
    const { remarks } = await check(modelOf(host, { properties }));
    expect(remarks!.join()).toContain(`do not work: ${named} in messages`);
  },
);

type Counting = NodeState & { readonly spent: { readonly crash: number } };

test("a node may crash before the first store of its start if a property counts crashes", async () => {
  const host = plainHost({
    start({ stored }, effects) {
      const term = Number(stored.term ?? 0) + 1;
      effects.push({ kind: "store", values: { term } });
      return { term };
    },
    step: () => {},
    observe: (self) => self,
  });
  const properties: NodeOptions["properties"] = ({ always }) => ({
    counts: always((s) => (s.nodes.get(0).term ?? 9) > (s as Counting).spent.crash),
  });
  const { counterexample } = await check(modelOf(host, { nodes: 1, faults: { crash: 1 }, properties }));
  expect(counterexample?.name).toBe("counts");
});

test("the verdict warns of an encoded Set in an answer if answers are checked against an object", async () => {
  const host = plainHost({
    start: () => ({}),
    step: (_, { kind }, effects) => {
      if (kind === "request") effects.push({ kind: "answer", id: 1, result: { $Set: [0] } });
    },
    observe: () => ({}),
  });
  const object = { initial: 0, apply: () => [0, { $Set: [0] }], key: String };
  const { remarks } = await check(modelOf(host, { request: 1, requests: () => [["read"]], object } as never));
  expect(remarks!.join()).toContain("do not work: $Set in results");
});

test("the verdict remarks on a leader that answers in a new term before it stores the term", async () => {
  const host = plainHost({
    start: ({ node }) => ({ term: 1, leads: node === 0 }),
    step(self, { kind }, effects) {
      if (kind !== "request" || !self.leads) return;
      self.term = 2;
      effects.push({ kind: "answer", id: 1, result: 2 }, { kind: "store", values: { term: 2 } });
    },
    observe: (self) => self,
  });
  const { remarks } = await check(modelOf(host, { request: 1, faults: { crash: 1 } }));
  expect(remarks!.join()).toContain("where a node commits or takes the lead");
});

test("the verdict remarks on a leader that changes its members and its term as it steps down", async () => {
  const host = plainHost({
    start: ({ node }) => ({ term: 1, leads: node === 0, committed: 0, members: { voters: [0] } }),
    step(self) {
      if (self.leads) Object.assign(self, { term: 2, leads: false, members: { voters: [1] } });
    },
    observe: (self) => self,
  });
  expect((await check(modelOf(host))).remarks!.join()).toContain("starts or deposes it");
});

test("a failure whose text contains the current time violates no-trap", async () => {
  const host = failingHost();
  const { counterexample } = await check(modelOf({ ...host, isDeterministic: false }));
  expect(counterexample?.name).toBe("no-trap");
});

test("the verdict remarks on a quorum that is no majority of the observed voters", async () => {
  const host = plainHost({
    start: () => ({}),
    step: () => {},
    observe: () => ({ committed: 0, members: { voters: [0, 1] } }),
  });
  const { remarks } = await check(modelOf(host, { nodes: 3, quorum: (nodes) => Math.ceil(nodes / 2) }));
  expect(remarks).toContain("assumed: it is enough that 1 of 2 nodes hold a committed entry");
});

test("the option `faults` cannot be a function", () => {
  const host = plainHost({ start: () => ({}), step: () => {}, observe: () => ({}) });
  expect(() => modelOf(host, { faults: (() => ({ crash: 1 })) as never })).toThrow(
    "faults must be an object",
  );
});

test.for([
  ["log", { applied: ["v"] }],
  ["committed", { log: [{ term: 1 }], applied: [] }],
] as const)(
  "observing `applied` does not silence the remark that observations lack %s",
  async ([field, seen]) => {
    const host = plainHost({
      start: ({ node }) => ({ term: 1, leads: node === 0, ...seen }),
      step: () => {},
      observe: (self) => self,
    });
    expect((await check(modelOf(host))).remarks!.join("\n")).toMatch(
      new RegExp(`observations lack.*: .*${field}`),
    );
  },
);

test("a node that applies values and shows no commits is asked to observe `committed`", async () => {
  const observe = () => ({ log: [{ term: 1, value: "v" }], applied: ["v"] });
  const result = await check(modelOf(plainHost({ start: () => ({}), step: () => {}, observe })));
  expect(String(result)).toContain("observe `committed` too");
});
