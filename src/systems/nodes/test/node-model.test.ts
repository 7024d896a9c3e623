import { describe, expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import type { CheckResult } from "../../../app/embed/check-result.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { traceInputsJson } from "../../../reports/exports/export-inputs.ts";
import { findingsOf } from "../../../verdicts/judge/run.ts";
import { documentTrace } from "../../../verdicts/trace/document-trace.ts";
import { replay } from "../../../verdicts/trace/replay.ts";
import { nodeModel } from "../node-model.ts";
import type { Effect, Host, Input, NodeOptions } from "../nodes.ts";
import { plainHost } from "./fixtures/plain-host.ts";
import { never, relay } from "./fixtures/relay.ts";
import { type Mistake, raftNode, smallRaft } from "./fixtures/small-raft.ts";

const whyOf = ({ properties }: CheckResult, name: string) => properties.find((one) => one.name === name)?.why;

function documentOf(model: Model, result: CheckResult) {
  const finding = findingsOf(result.properties).find(({ verdict }) => verdict === "violated")!;
  return documentTrace(instantiate(model), finding, {
    tool: { name: "muchado", version: "0" },
    target: "t",
    repeat: "",
  });
}

describe("a small Raft as a black box", () => {
  test("holds, and its verdict names what it assumes", async () => {
    const host = {
      ...plainHost(raftNode()),
      prepare: () => ({ digest: "", files: [], assumptions: ["the dump is whole"] }),
    };
    const result = await check(smallRaft(undefined, { host, symmetric: true }));
    expect(result).toMatchObject({ holds: true, states: 1527 });
    expect(result.remarks).toEqual([
      "assumed: the dump is whole",
      expect.stringMatching(/^assumed: observing, dumping/),
      expect.stringMatching(/^assumed: the network/),
      expect.stringMatching(/^assumed: each store/),
      expect.stringMatching(/^assumed: a node takes each request/),
      expect.stringMatching(/^assumed: the `object` changes nothing/),
      expect.stringMatching(/^assumed: a node applies/),
      expect.stringMatching(/^assumed: the nodes differ only/),
    ]);
  });

  test.for<[Mistake, string, RegExp, number]>([
    ["sends-first", "committed-on-quorum", /is committed, but it is held only by/, 6],
    ["forgets-vote", "one-leader", /both lead term 1/, 7],
    ["any-log", "refines-ado", /PushPre: later owner of round 2 adopted \(0,0\)/, 9],
    ["commits-alone", "committed-on-quorum", /held only by/, 4],
    ["stale-answer", "linearizable", /c1 \[swap, 1\] = 0; c2 \[swap, 2\] = 0/, 7],
    ["term-falls", "term-grows", /falls from 2 to 1/, 4],
    ["throws", "no-trap", /failed: a candidate got entries/, 6],
  ])(
    "has, with the mistake %s, a violation of %s in a trace that replays",
    async ([mistake, property, why, steps]) => {
      const model = smallRaft(mistake, { symmetric: true, request: mistake === "stale-answer" ? 2 : 1 });
      const result = await check(model, { properties: [property] });
      expect(whyOf(result, property)).toMatch(why);
      const replayed = replay(instantiate(model), documentOf(model, result));
      expect(replayed).toMatchObject({ outcome: "fails", step: steps, difference: null });
    },
  );

  test("reports that a node fails, even if that property is not checked", async () => {
    const { remarks } = await check(smallRaft("throws", { faults: {} }), { properties: ["one-leader"] });
    expect(remarks?.[0]).toMatch(/it fails .*: a candidate got entries$/);
  });

  test("has a trace that lists sends and receipts, and whose inputs replay with the same effects", async () => {
    const model = smallRaft("sends-first", { symmetric: true });
    const document = documentOf(model, await check(model, { properties: ["committed-on-quorum"] }));
    const [asked, voted] = document.trace.steps;
    expect(asked).toMatchObject({
      nodes: ["n1"],
      transfers: [
        { kind: "sent", node: "n1" },
        { kind: "sent", node: "n1" },
      ],
    });
    expect(voted!.transfers.map(({ kind }) => kind)).toEqual(["received", "sent"]);
    const { nodes } = JSON.parse(traceInputsJson(document)!) as {
      nodes: { input: Input | { kind: "crash" }; effects: Effect[] }[][];
    };
    expect(nodes.flat().filter(({ input }) => input.kind === "crash")).toHaveLength(1);
    for (const calls of nodes) {
      let history: Input[] = [];
      for (const { input, effects } of calls) {
        history = input.kind === "crash" ? [] : [...history, input];
        if (history.length > 0)
          expect(plainHost(raftNode("sends-first")).run(history)).toMatchObject({
            effects: expect.arrayContaining(effects),
          });
      }
    }
  });
});

describe("the network", () => {
  const upToThree = (got: string[]): boolean => got.length < 3;

  test.for<[NonNullable<NodeOptions["network"]>, object, string, string]>([
    ["bags", {}, "second,first", "violated"],
    ["bags", {}, "first,first", "holds"],
    ["bags", { duplicate: 1 }, "first,first", "violated"],
    ["messages", {}, "first,first,first", "violated"],
    ["channels", {}, "second", "holds"],
    ["channels", { lose: 1 }, "second", "violated"],
    ["channels", { duplicate: 1 }, "first,second,first", "holds"],
  ])(
    'of kind %s with the faults %j gives "never receives %s" the verdict %s',
    async ([network, faults, got, verdict]) => {
      expect((await check(relay(upToThree, { network, faults, ...never(got) }))).verdict).toBe(verdict);
    },
  );

  test("keeps a message that is ignored at first and matters later", async () => {
    const inOrder = (got: string[], message: string): boolean => message === ["first", "second"][got.length];
    const model = relay(inOrder, never("first,second"));
    const result = await check(model);
    expect(result.counterexample?.trace?.steps).toHaveLength(3);
    expect(replay(instantiate(model), documentOf(model, result))).toMatchObject({
      outcome: "fails",
      difference: null,
    });
  });

  test("delivers fairly for liveness, unless a message is lost", async () => {
    const properties: NodeOptions["properties"] = ({ eventually }) => ({
      both: eventually((s) => (s.nodes.get(1) as { got: string }).got.includes(",")),
    });
    expect((await check(relay(upToThree, { properties }))).verdict).toBe("holds");
    // After a loss, another tick than the bound allows might still help.
    expect((await check(relay(upToThree, { properties, faults: { lose: 1 } }))).verdict).toBe("inconclusive");
  });
});

describe("a wrong harness ends the run with a failure", () => {
  const failureOf = async (model: Model) => (await check(model)).failure?.message;
  const seesBoth = (got: string[]) => ({ got: got.length > 1 ? "both" : "" }) as object;

  test("if its dump leaves out state, so that a message looks ignored", async () => {
    const model = relay(() => true, { node: { observe: seesBoth, dump: (got) => String(got.length > 1) } });
    expect(await failureOf(model)).toMatch(
      /the dump leaves out state that matters: n2 has the same dump after \[\] and after/,
    );
  });

  test("if its dump leaves out how often two nodes have answered each other", async () => {
    const step = (got: string[], input: Input, effects: Effect[]): void => {
      if (input.kind === "message" && got.push("retry") > 20) throw new Error("too many retries");
      const [to, last] = input.kind === "message" ? [input.from, Number(input.message)] : [1, 0];
      effects.push({ kind: "send", to, message: (last + 1) % 4 });
    };
    const dump = (got: string[]): string => String(got.length % 2);
    const model = relay(() => true, { node: { step, observe: () => ({}), dump } });
    expect(await failureOf(model)).toMatch(/the dump leaves out state that matters: .*too many retries/);
  });

  test.for([
    ["the network has kept a message", { network: "messages" }],
    ["a message was duplicated", { faults: { duplicate: 7 } }],
    ["a job has followed a job", { queues: ["disk"] }],
  ] as const)("if its dump leaves out how often %s", async ([, options]) => {
    const step = (got: string[], input: Input, effects: Effect[]): void => {
      if (input.kind === "timer") effects.push({ kind: "send", to: 1, message: "try" });
      else if (got.push("try") > 7) throw new Error("too many tries");
      else if ("queues" in options) effects.push({ kind: "job", queue: "disk", job: got.length % 2 });
    };
    const dump = (got: string[]): string => String("queues" in options && got.length % 2);
    const model = relay(() => true, { ...options, node: { step, observe: () => ({}), dump } });
    expect(await failureOf(model)).toMatch(/the dump leaves out state that matters: .*too many tries/);
  });

  test("if its dump merges histories, even when that shows a false violation", async () => {
    const observe = (got: string[]) => ({ got: got.length > 1 ? got.join() : "" }) as object;
    const node = { observe, dump: (got: string[]) => String(got.length) };
    expect(await failureOf(relay(() => true, { node }))).toMatch(/the dump leaves out state/);
    const either: NodeOptions["properties"] = ({ always }) => ({
      differ: always((s) => !/^(\w+),\1$/.test((s.nodes.get(1) as { got: string }).got)),
    });
    const result = await check(relay(() => true, { node, properties: either }));
    expect([result.verdict, result.failure?.message]).toEqual([
      "inconclusive",
      expect.stringMatching(/the dump leaves out state/),
    ]);
  });

  test("if a message has an id from a counter that all nodes share, and the id is named", async () => {
    let id = 0;
    const step = (_: string[], input: Input, effects: Effect[]): void => {
      if (input.kind === "timer") effects.push({ kind: "send", to: 1, message: { id: id++ } });
    };
    expect(await failureOf(relay(() => true, { node: { step } }))).toMatch(
      /effects\[0\].message.id is \d+ one time and \d+ the other/,
    );
  });

  test("if a node behaves differently on the same inputs", async () => {
    let calls = 0;
    expect(await failureOf(relay(() => true, { node: { dump: () => String(calls++) } }))).toMatch(
      /does not do the same twice as it starts: only its dump differs, so have the harness log/,
    );
  });

  test.for<[object, RegExp]>([
    [
      { effects: [{ kind: "send", to: 2, message: 1 }] },
      /sends to node 2, but the nodes are numbered from 0 to 1/,
    ],
    [{ effects: [{ kind: "write" }] }, /is no effect/],
    [{ effects: [{ kind: "store", values: 3 }] }, /stores 3/],
    [{ observed: { term: -1 } }, /observed term is -1/],
    [{ dump: 7 }, /dump is 7/],
  ])("if the harness answers %j", async ([outcome, message]) => {
    await expect(check(relay(() => true, { host: { run: () => outcome } as Host }))).rejects.toThrow(message);
  });
});

test("building a host for given bounds does not count against the system's time limit", () => {
  const built: number[] = [];
  const host = ({ nodes }: { readonly [name: string]: number }) => ({
    run: () => ({ effects: [], observed: {} }),
    prepare: () => ({ digest: String(built.push(nodes!)), files: [], assumptions: [] }),
  });
  nodeModel({ name: "test", about: "", host }).prepare!({ nodes: 2 });
  expect(built).toEqual([2]);
});

test("a failed build of the host is reported when the system is created, without building again", () => {
  let builds = 0;
  const host = () => ({
    run: () => ({ effects: [], observed: {} }),
    prepare(): never {
      throw new Error(`build ${++builds} has failed`);
    },
  });
  const model = nodeModel({ name: "test", about: "", host });
  model.prepare!({ nodes: 2 });
  expect(() => model.system({ nodes: 2 })).toThrow("build 1 has failed");
  expect(() => model.system({ nodes: 3 })).toThrow("build 2 has failed");
});

test("a node without a dump is identified by its inputs", async () => {
  const [byDump, byInputs] = await Promise.all(
    [{}, { dump: () => undefined }].map((node) => check(relay(() => false, { node }))),
  );
  expect([byDump!.states, byInputs!.states]).toEqual([2, 11]);
  expect(byInputs!.warnings).toEqual([expect.stringContaining("has no dump")]);
});

test.for<[object, RegExp]>([
  [{ timer: {} }, /timer is not a field of the options of nodeModel/],
  [{ host: undefined }, /it needs a host/],
  [{ timers: ["tick"] }, /timers is a list/],
  [{ timers: { crash: 1 } }, /the name of the timer crash is taken/],
  [{ timers: { tick: true } }, /tick is true: write a whole number/],
  [{ faults: { crashes: 1 } }, /crashes is not a field of faults/],
  [{ requests: 1 }, /requests must be a function.*the number of requests is `request`/],
  [{ requests: () => [1] }, /no client makes a request/],
  [{ network: "tcp" }, /network is "tcp"/],
  [{ without: ["refines"] }, /refines is not a field of the built-in properties/],
])("nodeModel refuses the options %j", ([options, message]) => {
  expect(() => relay(() => true, options)).toThrow(message);
});

test.for(["properties", "settings"])("%s must return a plain object", (option) => {
  const builtWith = (make: unknown) => () => instantiate(relay(() => true, { [option]: make }));
  const forgetful = (given: object) => {
    Object.keys(given);
  };
  for (const make of [forgetful, async () => ({}), () => new Map()])
    expect(builtWith(make)).toThrow(`${option} must return a plain object`);
  expect(builtWith((given: object) => ("rare" in given ? { size: 2 } : undefined))).not.toThrow();
});
