/** Runs that the network, the clients and crashes must make possible, or must not. */

import { describe, expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import { type Model, withConjuncts } from "../../../index.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { type Effect, type NodeOptions, type NodeState, nodeModel } from "../nodes.ts";
import { type PlainNode, plainHost } from "./fixtures/plain-host.ts";
import { never, relay } from "./fixtures/relay.ts";

function single<S>(node: Partial<PlainNode<S>>, options: Partial<NodeOptions>) {
  const host = plainHost({ start: () => ({}) as S, step() {}, observe: () => ({}), ...node });
  return nodeModel({ name: "single", about: "", host, nodes: 1, ...options });
}

const store = (key: string): Effect => ({ kind: "store", values: { [key]: true } });

test("a crash can interrupt the first start", async () => {
  const start: PlainNode<object>["start"] = ({ stored }, effects) => {
    if (stored.meta && !stored.log) throw new Error("there is no log");
    effects.push(store("meta"), store("log"));
    return {};
  };
  const model = single({ start }, { without: ["refines-ado"] });
  expect((await check(model)).verdict).toBe("holds");
  expect((await check(model, { faults: { crash: 1 } })).counterexample?.why).toBe(
    "n1 failed: there is no log",
  );
});

test("a request that a node ignores does not block the next request", async () => {
  const step: PlainNode<object>["step"] = (_, input) => {
    if (input.kind === "request" && input.id === 2) throw new Error("a read");
  };
  expect((await check(single({ step }, { request: 2 }))).counterexample?.why).toBe("n1 failed: a read");
});

test("an answer to a request that nobody has made is a failure of the node", async () => {
  const model = single(
    { step: (_, __, effects) => void effects.push({ kind: "answer", id: 2, result: 0 }) },
    { request: 1 },
  );
  expect((await check(model)).counterexample?.why).toBe("n1 answers a request that no client has made");
  for (const options of [{ properties: ["one-leader"] }, { all: true }])
    expect((await check(model, options)).assumptions).toContainEqual(
      expect.stringMatching(/^every answer has the id of a request/),
    );
});

test.for([0, 2])("node %i fails if it answers a request while it first starts", async (early) => {
  const start: PlainNode<object>["start"] = ({ node }, effects) => {
    if (node === early) effects.push({ kind: "answer", id: 1, result: 0 });
    return {};
  };
  const { counterexample } = await check(single({ start }, { nodes: 3 }));
  expect(counterexample?.why).toBe(`n${early + 1} answers a request that no client has made`);
});

test.for([0, 1])(
  "an answer to an unknown request hides no real request or answer: %i deviations",
  async (deviations) => {
    const answers = [9, 1].map((id): Effect => ({ kind: "answer", id, result: 0 }));
    const model = single(
      { step: (_, __, effects) => void effects.push(...answers) },
      { request: 1, properties: ({ always }) => ({ open: always((s) => !s.requests[0]?.results.length) }) },
    );
    expect((await check(model, { bounds: { deviations }, properties: ["open"] })).verdict).toBe("violated");
  },
);

test("an entry that a permanent leader crashes before storing does not count as committed", async () => {
  const primary: Partial<PlainNode<{ log: { term: number; value: number }[] }>> = {
    start: ({ stored }) => ({ log: (stored.log ?? []) as never }),
    step({ log }, input, effects) {
      if (input.kind !== "request") return;
      log.push({ term: 1, value: input.id });
      effects.push({ kind: "store", values: { log } });
    },
    observe: ({ log }) => ({ leads: true, log, committed: log.length }),
  };
  expect(
    (await check(single(primary, { request: 2, network: "channels", faults: { crash: 1 } }))).verdict,
  ).toBe("holds");
});

describe("a prepared start", () => {
  /** A node leads after its first tick or request, and tells the other, which may answer. */
  function prepared(options: Partial<NodeOptions>, answers = false) {
    const node: PlainNode<{ node: number; leads: boolean }> = {
      start: ({ node }) => ({ node, leads: false }),
      step(self, { kind }, effects) {
        if (kind === "message" ? !answers : self.leads) return;
        self.leads ||= kind !== "message";
        effects.push({ kind: "send", to: 1 - self.node, message: "hello" });
      },
      observe: ({ leads }) => ({ leads }),
    };
    const model = single(node, { nodes: 2, timers: { tick: 3 }, ...options });
    return check(model, { bounds: { prepared: 1 }, properties: ["one-leader"] });
  }

  test("goes on after an input that its node ignores", async () => {
    const tick = ["tick", 0] as const;
    expect((await prepared({ script: [tick, tick] })).verdict).toBe("violated");
  });

  test("is vacuous if the nodes never get quiet", async () => {
    const isUnprepared = async (answers: boolean) =>
      (await prepared({ timers: { tick: 1 } }, answers)).vacuous.some((why) => why.includes("script"));
    expect([await isUnprepared(true), await isUnprepared(false)]).toEqual([true, false]);
  });

  test("finishes on a network that keeps all messages, even if a property counts steps", async () => {
    const properties: NodeOptions["properties"] = ({ always }) => ({
      few: always((s) => Object(s).used.tick < 9),
    });
    expect((await prepared({ network: "messages", properties })).verdict).toBe("violated");
  });

  test("that gives a request to one node still finds a violation under `symmetric: true`", async () => {
    const options = { timers: { tick: 1 }, request: 1, symmetric: true };
    expect((await prepared({ ...options, script: [["request", 0]] })).verdict).toBe("violated");
  });
});

describe("a node that needs a send to fail", () => {
  const retrying = (properties: NodeOptions["properties"] = () => ({})) =>
    single<{ term: number }>(
      {
        start: () => ({ term: 0 }),
        step(self, { kind }, effects) {
          if (kind === "request") effects.push({ kind: "send", to: 0, message: "ask", canFail: true });
          if (kind === "sendFailed") self.term = 1;
        },
        observe: ({ term }) => ({ term }),
      },
      { request: 1, sendFailed: 1, without: ["refines-ado"], properties },
    );
  const hasRetried = (s: NodeState): boolean => s.nodes.get(0).term === 1;

  test("does not satisfy a liveness property that holds only if the send fails", async () => {
    const model = retrying(({ eventually }) => ({ retries: eventually(hasRetried) }));
    expect((await check(model, { bounds: { sendFailed: 2 } })).verdict).not.toBe("holds");
  });

  test("cannot have an `atEnd` property", () => {
    const model = retrying(({ atEnd }) => ({ retries: atEnd(hasRetried) }));
    expect(() => instantiate(model)).toThrow("atEnd would miss the runs");
    expect(() => instantiate(model, { sendFailed: 0 })).not.toThrow();
  });

  test("gets a remark in the verdict that only its latest send can fail", async () => {
    expect((await check(retrying())).remarks?.join()).toContain("only that its latest send");
  });
});

describe("a message that is ignored until another has come", () => {
  const inOrder = (got: string[], message: string): boolean => message === ["first", "second"][got.length];
  const hasBoth = (s: { nodes: { get(at: number): object } }): boolean =>
    (s.nodes.get(1) as { got: string }).got.includes(",");

  test("is not dropped by a search to some depth", async () => {
    const model = relay(inOrder, { ...never("first,second"), request: 9, requests: () => [1, 2] });
    expect((await check(model, { maxDepth: 3 })).verdict).toBe("violated");
  });

  test("is lost if it comes too early, for liveness properties", async () => {
    const atEnd = await check(relay(inOrder, { properties: ({ atEnd }) => ({ both: atEnd(hasBoth) }) }));
    expect(atEnd.counterexample?.trace?.steps.map(({ label }) => label).slice(1)).toEqual([
      "receive(message: n1→n2 second)",
      "receive(message: n1→n2 first)",
    ]);
    const live = await check(
      relay(inOrder, { properties: ({ eventually }) => ({ both: eventually(hasBoth) }) }),
    );
    expect(live.verdict).not.toBe("holds");
  });
});

test.for([
  [["write"], [expect.stringMatching(/no answer to them: read$/)]],
  [["read", "write"], []],
])(
  "the verdict lists the methods that are never answered, if only %j are answered",
  async ([answered, named]) => {
    const step: PlainNode<{ open?: number }>["step"] = (node, input, effects) => {
      if (input.kind === "request") node.open = answered!.includes(String(input.request)) ? input.id : 0;
      else if (node.open) effects.push({ kind: "answer", id: node.open, result: null });
    };
    const { verdict, remarks } = await check(
      single(
        { step },
        {
          timers: { flush: 1 },
          request: 1,
          requests: () => [["read"], ["write"]],
          object: { initial: "", apply: (held) => [held, null], key: String },
          without: ["refines-ado"],
        },
      ),
    );
    expect([verdict, remarks!.filter((one) => one.includes("no answer to them"))]).toEqual(["holds", named]);
  },
);

test("a `settings` function may copy the bounds, but reading a misspelt bound is an error", () => {
  const build = (settings: NonNullable<NodeOptions["settings"]>) => () =>
    instantiate(single({}, { timers: { checkQuorum: 1 }, settings }));
  expect(build((at) => ({ at, copy: structuredClone(at), window: at.window ?? 0 }))).not.toThrow();
  expect(build((at) => ({ isOn: at.check_quorum === 1 }))).toThrow("did you mean checkQuorum?");
});

test("a `settings` function that mutates its argument does not change the bounds", async () => {
  const statesWith = async (settings: NonNullable<NodeOptions["settings"]>): Promise<number> =>
    (await check(relay(() => true, { timers: { tick: 2 }, settings }))).states;
  expect(await statesWith((at) => Object.assign(at, { tick: 1 }))).toBe(
    await statesWith(() => ({ tick: 1 })),
  );
});

describe("a verdict mentions the runs that are left out because of", () => {
  const base = relay(() => true);

  test("a wrapper that does not pass the budgets on", async () => {
    const wrapped: Model = { ...base, system: (bounds) => base.system(bounds) };
    const options = { faults: { crash: 1 } };
    expect(String(await check(wrapped, options))).toContain("system(bounds, budgets)");
    expect(String(await check(base, options))).not.toContain("system(bounds, budgets)");
  });

  test("a property that is added from outside", async () => {
    const wrapped = withConjuncts(base, () => ({ added: () => true }));
    expect(String(await check(wrapped, { properties: ["added"] }))).toContain("wrapper-runs");
    expect(String(await check(base))).not.toContain("wrapper-runs");
  });

  test("a client that has no request to choose from", async () => {
    const model = single({}, { request: 3, requests: (id) => (id === 2 ? [] : [id]) });
    expect((await check(model)).remarks!.join()).toContain("without the requests from 2 on");
  });
});

test.for([
  [null, true],
  ["v", false],
] as const)(
  "without clients, entries of the value %s are assumed to be no-ops: %s",
  async ([value, isSaid]) => {
    const { remarks } = await check(
      single({ observe: () => ({ log: [{ term: 1, value }] }) }, { without: ["refines-ado", "log-match"] }),
    );
    expect(remarks!.join().includes("entries are no-ops")).toBe(isSaid);
  },
);

test("the option `timers` cannot be a function", () => {
  expect(() => single({}, { timers: (() => ({ tick: 1 })) as never })).toThrow("timers is a function");
});
