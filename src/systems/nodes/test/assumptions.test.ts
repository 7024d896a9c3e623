/** Each assumption of a verdict on black-box nodes, with nodes that break it. */

import { describe, expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { findingsOf } from "../../../verdicts/judge/run.ts";
import { documentTrace } from "../../../verdicts/trace/document-trace.ts";
import { replay } from "../../../verdicts/trace/replay.ts";
import type { Effect, Host, Json, NodeOptions, Observation } from "../nodes.ts";
import { type PlainNode, plainHost } from "./fixtures/plain-host.ts";
import { modelOf, TICKS } from "./fixtures/two-nodes.ts";

describe("a primary that always sends its first command", () => {
  type Logged = { term: number; command: Json };
  type Sent = { index: number; entry?: Logged };

  function backup(show: (command: Json) => object, options: Partial<NodeOptions> = {}, isMended = false) {
    const host = plainHost({
      start: ({ node }) => ({ node, log: [] as Logged[], committed: 0 }),
      step(self, input, effects) {
        const send = (message: Sent) => effects.push({ kind: "send", to: 1 - self.node, message });
        if (input.kind === "request" && self.node === 0) {
          const index = self.log.push({ term: 1, command: input.request });
          send({ index, entry: self.log.at(isMended ? -1 : 0)! });
        }
        if (input.kind !== "message") return;
        const { index, entry } = input.message as Sent;
        if (entry === undefined) self.committed = Math.max(self.committed, index);
        else if (index === self.log.length + 1) {
          self.committed = self.log.push(entry);
          send({ index });
        }
      },
      observe: ({ node, log, committed }) => ({
        leads: node === 0,
        log: log.map(({ term, command }) => ({ term, ...show(command) })),
        committed,
      }),
    });
    return check(modelOf(host, { request: 2, ...options }));
  }

  test("is caught if its entries show their commands as values", async () => {
    expect((await backup((value) => ({ value }))).verdict).toBe("violated");
  });

  test.for<[string, (command: Json) => object, RegExp]>([
    ["in another field", (command) => ({ command }), /a log entry has command and no value/],
    ["as JSON", (command) => ({ data: JSON.stringify({ command }) }), /has data and no value/],
    ["encoded", (command) => ({ data: btoa(String(command)) }), /r1 and r2 differ in data and not in value/],
    ["beside a value", (key) => ({ key, value: "put" }), /differ in key and not in value/],
  ])("is refused if its entries show their commands %s", async ([, show, message]) => {
    expect((await backup(show)).failure?.message).toMatch(message);
  });

  test.for<object>([{}, { value: {} }, { value: "entry" }])(
    "gives a vacuous check if its entries show %j",
    async (shown) => {
      const { holds, vacuous } = await backup(() => shown);
      expect([holds, vacuous]).toEqual([
        false,
        [expect.stringMatching(/^no request's value is ever observed/)],
      ]);
    },
  );

  test("holds once the bug is fixed, and the verdict lists the entry fields that are not compared", async () => {
    const { holds, remarks } = await backup((value) => ({ value, size: 1 }), {}, true);
    expect([holds, remarks]).toEqual([
      true,
      expect.arrayContaining([expect.stringMatching(/^assumed: .* whatever their size$/)]),
    ]);
  });

  test("may report entries in any format if no property compares entries", async () => {
    const without = ["agreement", "log-match", "committed-on-quorum", "refines-ado"] as const;
    expect((await backup((command) => ({ command }), { without })).holds).toBe(true);
  });
});

test("a run is vacuous if nodes without a log take requests and never list one as applied", async () => {
  const host = plainHost({
    start: () => ({ requests: 0 }),
    step: (self) => self.requests++,
    observe: () => ({ applied: [] }),
  });
  const { vacuous } = await check(modelOf(host, { nodes: 1, request: 1, without: ["refines-ado"] }));
  expect(vacuous).toEqual([expect.stringMatching(/^no node is ever observed to apply/)]);
});

describe("the verdict names what observations lack", () => {
  const leader = { term: 1, leads: true, log: [{ term: 1, value: "a" }] };

  test.for<[string, object[], string | undefined]>([
    [
      "if no quorum can be seen to hold the applied values",
      [{}, { term: 1, leads: true, applied: ["a"], size: 1 }],
      "log",
    ],
    ["if they have other names", [{}, { epoch: 1, role: "leader", decided: "a" }], "term, leads, log"],
    [
      "if they stay blank beside others",
      [{}, { term: 0, leads: false, log: [], role: "leader" }],
      "term, leads, log",
    ],
    ["if members have another shape", [{}, { ...leader, committed: 1, members: [0] }], "members.voters"],
    ["if they are empty", [{}, {}], "term, leads, log"],
    ["if no leader is shown", [{}, { term: 1 }], "leads, log"],
    ["if a term vanishes", [{ term: 1, leads: true }, {}], "term"],
    [
      "if an empty log is null",
      [
        { ...leader, committed: 0 },
        { term: 1, log: null, committed: 1 },
      ],
      "log",
    ],
    ["if no commit is shown", [{}, leader], "committed"],
    [
      "if only a leader shows its commits",
      [
        { ...leader, committed: 1 },
        { ...leader, leads: false },
      ],
      "committed",
    ],
    ["if a leader commits without a request or a log", [{}, { term: 1, leads: true, committed: 1 }], "log"],
    ["if nothing is applied", [{}, { ...leader, committed: 1, applied: [] }], "the applied values"],
    ["but not for a mere election", [{}, { leads: true }], undefined],
  ])("%s", async ([, shown, names]) => {
    const host = plainHost({
      start: () => ({ ticks: 0 }),
      step: (self) => self.ticks++,
      observe: ({ ticks }) => shown[ticks]!,
    });
    const { verdict, remarks } = await check(modelOf(host, { ...TICKS, nodes: 1, timers: { tick: 1 } }));
    const said = remarks?.find((remark) => remark.includes("observations lack"));
    expect([verdict, said?.split(": ").at(-1)]).toEqual(["holds", names]);
  });
});

describe("`symmetric: true`", () => {
  const SYMMETRIC: Partial<NodeOptions> = { ...TICKS, nodes: 3, timers: { tick: 2 }, symmetric: true };

  const ballots: PlainNode<{ node: number; round: number; promised: number }> = {
    start: ({ node }) => ({ node, round: 0, promised: 0 }),
    step(self, input, effects) {
      if (input.kind === "message") self.promised = Math.max(self.promised, Number(input.message));
      if (input.kind !== "timer") return;
      self.promised = ++self.round * 3 + self.node;
      for (const to of [0, 1, 2])
        if (to !== self.node) effects.push({ kind: "send", to, message: self.promised });
    },
    observe: ({ promised }) => ({ term: promised }),
  };

  test("does not hide a defect of ballots that hold the node's number, and the trace replays", async () => {
    const model = modelOf(plainHost(ballots), SYMMETRIC);
    const finding = findingsOf((await check(model)).properties).find(
      ({ verdict }) => verdict === "violated",
    )!;
    const about = { tool: { name: "muchado", version: "0" }, target: "t", repeat: "" };
    const document = documentTrace(instantiate(model), finding, about);
    expect(document.property.name).toBe("term-grows");
    expect(replay(instantiate(model), document)).toMatchObject({ outcome: "fails", step: 3 });
  });

  /** The first tick starts a token, which goes round until it has made twelve hops. */
  function ring(isWrong: (node: number, hops: number) => boolean, options: Partial<NodeOptions> = {}) {
    const host = plainHost({
      start: ({ node }) => ({ node, hops: 0, from: node }),
      step(self, input, effects) {
        if (input.kind === "message") [self.hops, self.from] = [Number(input.message), input.from];
        if (isWrong(self.node, self.hops)) throw new Error("wrong");
        if (self.hops < 12) effects.push({ kind: "send", to: (self.node + 1) % 3, message: self.hops + 1 });
      },
      observe: ({ hops, from }) => ({ term: hops, from }) as Observation,
    });
    return check(modelOf(host, { ...SYMMETRIC, timers: { tick: 1 }, ...options }));
  }

  test("does not hide a defect of one node after many steps", async () => {
    expect((await ring((node, hops) => node === 2 && hops === 12)).verdict).toBe("violated");
  });

  test("does not hide the violation of a property that names a node", async () => {
    const properties: NodeOptions["properties"] = ({ always }) => ({
      second: always((s) => s.nodes.get(1).term !== 12),
    });
    expect((await ring(() => false, { properties })).verdict).toBe("violated");
  });

  test("does not hide the violation of a property of steps that names a node", async () => {
    const properties: NodeOptions["properties"] = ({ step }) => ({
      second: step((was, now) => was.nodes.get(1).term !== 9 || now.nodes.get(1).term !== 12),
    });
    expect((await ring(() => false, { properties })).verdict).toBe("violated");
  });

  test("does not hide that a tie by the nodes' numbers orders two requests", async () => {
    const host = plainHost({
      start: ({ node }) => ({ node, taken: [] as Json[], applied: [] as Json[] }),
      step(self, input, effects) {
        if (input.kind === "request") self.taken.push(input.request);
        else if (input.kind === "message") {
          const batch = input.message as Json[];
          self.applied = input.from < self.node ? batch : batch.toReversed();
        } else {
          self.applied = [...self.taken];
          effects.push({ kind: "send", to: (self.node + 1) % 3, message: self.taken });
        }
      },
      observe: ({ applied }) => ({ applied }),
    });
    const { counterexample } = await check(modelOf(host, { ...SYMMETRIC, timers: { tick: 1 }, request: 2 }));
    expect(counterexample?.name).toBe("agreement");
  });

  test("does not hide a crash within a broadcast that goes by the nodes' numbers", async () => {
    const broadcast = (from: number, message: string): Effect[] =>
      [0, 1, 2].flatMap((to) => (to === from ? [] : { kind: "send", to, message }));
    const host = plainHost({
      start({ node, stored }, effects) {
        if (stored.hasSent) effects.push(...broadcast(node, "back"));
        return { node, first: null as Json };
      },
      step(self, input, effects) {
        if (input.kind === "timer")
          effects.push({ kind: "store", values: { hasSent: true } }, ...broadcast(self.node, "entry"));
        if (input.kind !== "message") return;
        self.first ??= input.message;
        const previous = (self.node + 2) % 3;
        if (input.message === "entry" && input.from !== previous)
          effects.push({ kind: "send", to: previous, message: "got it" });
        if (input.message === "got it" && self.first === "back") throw new Error("a gap in the chain");
      },
      observe: () => ({}),
    });
    const model = modelOf(host, {
      ...SYMMETRIC,
      timers: { tick: 1 },
      network: "channels",
      faults: { crash: 1 },
    });
    expect((await check(model)).verdict).toBe("violated");
  });

  test("is listed as an assumption if the test of symmetry finds no difference", async () => {
    const properties: NodeOptions["properties"] = ({ always }) => ({
      all: always((s) => s.nodes.values().every(({ term = 0 }) => term <= 12)),
    });
    expect((await ring(() => false, { properties })).remarks?.at(-1)).toMatch(
      /^assumed: the nodes differ only/,
    );
  });

  test("is reported as wrong for asymmetric nodes, even if all properties hold", async () => {
    const { holds, remarks } = await check(
      modelOf(plainHost(ballots), { ...SYMMETRIC, timers: { tick: 1 } }),
    );
    expect([holds, remarks?.filter((remark) => /symmetric|differ only/.test(remark))]).toEqual([
      true,
      [
        "searched without `symmetric`, which seems false: n1 gets [tick], and n2 gets [tick], but their term is 3 and 4",
      ],
    ]);
  });
});

describe("a liveness property, with a host that needs every history to begin with a start,", () => {
  function verdictOf(isGreeting: boolean, ticks: number) {
    const host: Host = {
      isDeterministic: true,
      run([start, ...inputs]) {
        if (start?.kind !== "start") throw new Error("the first input is no start");
        const greeted = inputs.filter(({ kind }) => kind === "message").length;
        const sends = isGreeting && start.node === 0 && inputs.at(-1)?.kind === "timer";
        const effects: Effect[] = sends ? [{ kind: "send", to: 1, message: "hello" }] : [];
        return { effects, observed: { term: greeted }, dump: `${greeted} ${inputs.length > greeted}` };
      },
    };
    const properties: NodeOptions["properties"] = ({ eventually }) => ({
      greeted: eventually((s) => s.nodes.get(1).term === 2),
    });
    return check(modelOf(host, { ...TICKS, timers: { tick: ticks }, properties }));
  }

  test("assumes that every message arrives", async () => {
    expect((await verdictOf(true, 2)).remarks?.join()).toContain("every message arrives");
  });

  test("is inconclusive if a bound runs out before the goal is reached", async () => {
    expect(await verdictOf(true, 1)).toMatchObject({ verdict: "inconclusive", failure: null });
  });

  test("is violated if firing more timers would change nothing", async () => {
    expect(await verdictOf(false, 2)).toMatchObject({ verdict: "violated", failure: null });
  });
});

describe("a check of nodes that only count their ticks", () => {
  const checkWith = (options: Partial<NodeOptions>) => {
    const host = plainHost({
      start: () => ({ ticks: 0 }),
      step: (self) => self.ticks++,
      observe: () => ({}),
    });
    return check(modelOf(host, { ...TICKS, ...options }));
  };

  test.for<[string, Partial<NodeOptions>]>([
    ["enough that 1 of 2 nodes", { quorum: () => 1 }],
    [
      "repeats every message for ever",
      { network: "messages", properties: ({ atEnd }) => ({ end: atEnd(() => true) }) },
    ],
  ])("gets the remark %s", async ([text, options]) => {
    expect((await checkWith(options)).remarks).toContainEqual(expect.stringContaining(text));
  });

  test("refuses a quorum that is not a number", async () => {
    await expect(checkWith({ quorum: () => true as never })).rejects.toThrow("quorum(2) is true");
  });
});
