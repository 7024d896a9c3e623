/** What a node says reaches the others and the properties unchanged, or the verdict names what does not. */

import { expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import { assumptionText } from "../../../base/explanations/assumptions.ts";
import { sha256Of } from "../calls/checked-run.ts";
import { differenceText } from "../calls/difference.ts";
import { jsonParsingLosses, parseJsonExactly, printJsonExactly } from "../hosts/exact-json.ts";
import { WireCodec } from "../hosts/javascript/wire.ts";
import { decodeTextLosslessly, ValueHandles } from "../hosts/wasm/value-handles.ts";
import { type Effect, type Host, type NodeOptions, nodeModel } from "../nodes.ts";
import { type PlainNode, plainHost } from "./fixtures/plain-host.ts";

const hostOf = (node: Partial<PlainNode<{ count: number }>>): Host =>
  plainHost({
    start: ({ stored }) => ({ count: Number(stored.count ?? 0) }),
    step: (self) => void self.count++,
    observe: () => ({}),
    ...node,
  });

const run = (host: Host, options: Partial<NodeOptions> = {}) =>
  check(
    nodeModel({ name: "t", about: "", host, nodes: 1, request: 1, without: ["refines-ado"], ...options }),
  );

test("reading JSON keeps the digits of 64-bit integers, and reads all else as usual", () => {
  const text = '[1152921504606846977,{"a":-9007199254740993},"\\" 9007199254740993",0.12345678901234568]';
  expect(printJsonExactly(parseJsonExactly(text))).toBe(text);
  expect(parseJsonExactly("[9007199254740992]")).toEqual([2 ** 53]);
});

test.for<[string, string[]]>([
  ['{"2": 5, "1": 7}', ["the order of keys that are numbers"]],
  ['[{"a": 5, "1": 7}]', ["the order of keys that are numbers"]],
  ['{"$integer":"5"}', ["the key $integer, whose digits become a number"]],
  ["[1.0]", ["that a whole number is a float"]],
  ["[1700000000.500000001]", ["the last digits of long fractions"]],
  ["[1700000000.1234567,1700000000.1234568]", ["the last digits of long fractions"]],
  ["[0.10000000000000001,1700000000.1234567,-0.5,1.5e-7]", []],
  ["[-0]", ["the sign of zero"]],
  [String(Buffer.from('["\xffkey"]', "latin1")), ["bytes that are not UTF-8, which all become U+FFFD"]],
  ['{"1": "1.0", "2": 1.05, "\\u00e9": 1e+300}', []],
])("parsing the JSON %s reports any data that is lost", ([text, lost]) => {
  expect(jsonParsingLosses(text)).toEqual(lost);
});

test("dumps that differ in a lone surrogate have different digests", () => {
  expect(sha256Of("\udcff")).not.toBe(sha256Of("\udcfe"));
});

test("two long texts are shown at the place where they differ", () => {
  const start = "x".repeat(200);
  expect(differenceText("id", `${start}1`, `${start}2`)).toMatch(
    /^id is …x{20}1 one time and …x{20}2 the other$/,
  );
});

test("the verdict names a field that a property has misspelt", async () => {
  const { remarks } = await run(hostOf({ observe: () => ({ term: 1, status: { role: "leader" } }) }), {
    properties: ({ always }) => ({
      calm: always((s) => s.nodes.values().every((one) => Object(one).status?.Role !== "leader")),
      early: always((s) => (s.nodes.values() as { trem?: number }[]).every(({ trem }) => trem !== 1)),
    }),
  });
  expect(remarks?.filter((remark) => remark.includes("no observation has"))).toEqual([
    "the model's own properties read `Role`, which no observation has: did you mean `role`?",
    "the model's own properties read `trem`, which no observation has: did you mean `term`?",
  ]);
});

test("a string from C keeps bytes that are not UTF-8", () => {
  const values = new ValueHandles();
  for (const bytes of [Buffer.of(97, 200), Buffer.of(201), Buffer.from("é💀")])
    expect(values.bytes(values.add(decodeTextLosslessly(bytes)))).toEqual(bytes);
});

test("encoding a message reports dropped getters, array properties, causes and undefined fields", () => {
  class Status {
    get applied(): number {
      return 1;
    }
  }
  const wire = new WireCodec();
  wire.display(new Status(), "it");
  wire.encode([Object.assign([1], { first: 5 }), new Error("a", { cause: 1 }), Buffer.of(1)], "it");
  wire.encode({ vote: undefined }, "it");
  expect([...wire.lost]).toEqual([
    "Status.applied",
    "Array.first",
    "Error.cause",
    "Object.vote if undefined",
  ]);
});

test("encoding an instance of an uninstrumented class reports its private fields as lost", () => {
  class Put {
    readonly #amount = 1;
    add(other: number): number {
      return other + this.#amount;
    }
  }
  const wire = new WireCodec();
  wire.display(new Put(), "it");
  expect([...wire.lost]).toEqual(["Put.(private fields)"]);
});

test("encoding an Error reports its class as lost if another listed class is also named Error", () => {
  const wire = new WireCodec([{ name: "Error", prototype: {} }]);
  wire.encode(new Error("no"), "it");
  expect([...wire.lost]).toEqual(["the class Error"]);
});

test("the verdict has remarks on fields lost in JSON, on a dump absent at start, and on snapshots", async () => {
  const plain = hostOf({
    dump: ({ count }) => (count > 0 ? "up" : undefined),
    observe: ({ count }) => ({ compacted: count }),
  });
  const host: Host = {
    ...plain,
    run: (inputs) => ({ ...plain.run(inputs), lost: ["vote.term"] }),
    prepare: () => ({ digest: "", files: [], assumptions: [assumptionText("whole-dump")] }),
  };
  const { remarks } = await run(host, {
    without: ["refines-ado", "agreement", "committed-on-quorum", "log-match"],
  });
  expect(remarks?.join("\n")).toMatch(/dump shows the whole.*\n(.*\n)*.*JSON.*vote\.term\n(.*\n)*.*snapshot/);
});

test("the verdict says that a property has replaced a built-in one", async () => {
  const { remarks } = await run(hostOf({}), {
    properties: ({ always }) => ({ agreement: always((s) => s.nodes.values().length > 0) }),
  });
  expect(remarks?.[0]).toMatch(/^the built-in property agreement is not checked/);
});

test("the verdict says that requests keep their order", async () => {
  expect((await run(hostOf({}), { request: 2 })).remarks?.join()).toMatch(/none is overtaken/);
});

test.for<[Partial<NodeOptions>, RegExp]>([
  [
    { network: "messages" },
    /^assumed: observing, dumping or describing a node and its messages changes nothing.*within one call\nassumed: a node takes each request/,
  ],
  [{}, /repeats no message/],
  [{ network: "channels" }, /keep their order.*even in a crash.*right behind/],
  [{ faults: { crash: 1 } }, /each store is atomic.*a stored null/],
  [{ reaccepts: true }, /accepts a leader's adopted entries anew/],
  [{ queues: ["disk"] }, /one queue finish in the order/],
  [{ properties: ({ always }) => ({ own: always((s) => !s.nodes.get(0).leads) }) }, /only term and value/],
  [{ properties: ({ always }) => ({ own: always((s) => s.requests.length < 2) }) }, /twice is listed once/],
])("the verdict says what never happens with the options %j", async ([options, assumption]) => {
  expect((await run(hostOf({}), options)).remarks?.join("\n")).toMatch(assumption);
});

test("the verdict warns if `applied` is observed as a count, and not if it is a list of values", async () => {
  const remarksWith = async (applied: (count: number) => number | number[]) =>
    (await run(hostOf({ observe: ({ count }) => ({ applied: applied(count) }) }))).remarks?.join();
  expect(await remarksWith((count) => count)).toContain("a node applies");
  expect(await remarksWith((count) => (count ? [7] : []))).not.toContain("a node applies");
});

test.for([
  { shown: "applied", order: "answer store", network: "bags", isNamed: true },
  { shown: "applied", order: "store answer", network: "bags", isNamed: false },
  { shown: "applied", order: "answer send", network: "bags", isNamed: false },
  { shown: "applied", order: "answer send", network: "channels", isNamed: true },
  { shown: "leads", order: "answer store", network: "bags", isNamed: true },
  { shown: "leads", order: "send store", network: "bags", isNamed: false },
] as const)(
  "the verdict says whether a node reveals something before it stores it: %j",
  async ({ shown, order, network, isNamed }) => {
    const host = hostOf({
      step(self, { kind }, effects) {
        if (kind !== "request") return;
        const all: { [kind: string]: Effect } = {
          store: { kind: "store", values: { count: ++self.count } },
          answer: { kind: "answer", id: 1, result: 0 },
          send: { kind: "send", to: 0, message: "done" },
        };
        effects.push(...order.split(" ").map((name) => all[name]!));
      },
      observe: ({ count }) => (shown === "leads" ? { leads: count > 0 } : { applied: count }),
    });
    const { remarks } = await run(host, { network, faults: { crash: 1 } });
    expect(remarks?.join().includes("a crash in between undoes nothing")).toBe(isNamed);
  },
);

test("the verdict lists values, such as Sets, that custom properties see only in encoded form", async () => {
  const host = hostOf({
    step: (_, __, effects) =>
      void effects.push({ kind: "answer", id: 1, result: parseJsonExactly("[9007199254740993]") }),
    observe: () => new WireCodec().display({ holders: new Set([1, 2]) }, "it") as object,
  });
  const { remarks } = await run(host, {
    properties: ({ always }) => ({ some: always((s) => s.nodes.values().length > 0) }),
  });
  expect(remarks?.at(-1)).toMatch(/: \$Set in holders, \$integer in results$/);
  expect((await run(host)).remarks?.join()).not.toContain("$Set");
});

test("a property that looks into the network sees ignored messages, or the verdict says that it may not", async () => {
  const host = hostOf({
    step: (_, { kind }, effects) =>
      void (kind === "request" && effects.push({ kind: "send", to: 0, message: 1 })),
    dump: () => "",
  });
  // Only JavaScript can, since the type of a state has no network.
  const isQuiet = ({ network }: { network?: { get(node: number): unknown[] } }) =>
    network!.get(0).length === 0;
  const seeing = await run(host, { properties: ({ always }) => ({ quiet: always(isQuiet as never) }) });
  expect(seeing.verdict).toBe("violated");
  const { remarks } = await run(host, {
    properties: ({ always }) => ({ quiet: always((s) => isQuiet(s as never)) }),
  });
  expect(remarks?.join()).toMatch(/do not look into the network/);
});

type Counts = { readonly [field in "used" | "spent"]: { readonly [name: string]: number } };

test.for<[string, (s: Counts) => boolean]>([
  ["timers", (s) => s.used.tick! < 2],
  ["crashes", (s) => s.spent.crash === 0],
])(
  "a property that counts %s sees those that change nothing, or the verdict says that it may not",
  async ([, isLow]) => {
    const runWith = (test: (s: never) => boolean) =>
      run(hostOf({ step() {} }), {
        timers: { tick: 2 },
        faults: { crash: 1 },
        properties: ({ always }) => ({ low: always(test as never) }),
      });
    expect((await runWith(isLow)).verdict).toBe("violated");
    expect((await runWith((s) => isLow(s))).remarks?.join()).toMatch(/read neither `used` nor `spent`/);
  },
);

test("a property may read the counter of a timer or fault whose budget is 0", async () => {
  const isIdle = (s: Counts) => s.used.tick === 0 && s.spent.crash === 0;
  const { verdict } = await run(hostOf({ step() {} }), {
    timers: { tick: 0, tock: 1 },
    properties: ({ always }) => ({ busy: always((s) => !isIdle(s as never)) }),
  });
  expect(verdict).toBe("violated");
});

const ANSWERED: Partial<NodeOptions> = {
  properties: ({ always }) => ({
    prompt: always((s) => s.requests.every(({ results }) => results.length > 0)),
  }),
};

test("a property sees a last request that its node ignores", async () => {
  expect((await run(hostOf({ step() {} }), ANSWERED)).verdict).toBe("violated");
});

test("a property sees a crash between a store and an answer", async () => {
  const host = hostOf({
    step: (self, _, effects) =>
      void effects.push(
        { kind: "store", values: { count: ++self.count } },
        { kind: "answer", id: 1, result: 0 },
      ),
  });
  expect((await run(host, { ...ANSWERED, faults: { crash: 1 } })).verdict).toBe("violated");
});

test("a follower's commit is valid under a membership that the leader then loses in a crash", async () => {
  const log = [{ term: 1 }];
  const host = plainHost({
    start: ({ node, stored }) => ({
      node,
      leads: node === 0 && !stored.hasLed,
      committed: 0,
      voters: [0, 1, 2, 3],
    }),
    step(self, { kind }, effects) {
      if (kind === "message") self.committed = 1;
      if (!self.leads) return;
      [self.committed, self.voters] = [1, [0, 1, 2]];
      effects.push(
        { kind: "store", values: { hasLed: true } },
        { kind: "send", to: 1, message: "commit" },
        { kind: "store", values: { committed: 1 } },
      );
    },
    observe: ({ node, voters, ...seen }) => ({ ...seen, log: node < 2 ? log : [], members: { voters } }),
  });
  const { holds } = await run(host, { nodes: 4, request: 0, timers: { remove: 1 }, faults: { crash: 1 } });
  expect(holds).toBe(true);
});

test("the verdict says that no send fails, unless a bound tells how many do", async () => {
  const host = hostOf({
    step: (_, { kind }, effects) =>
      kind === "request" && effects.push({ kind: "send", to: 0, message: 1, canFail: true }),
  });
  expect((await run(host)).remarks?.join()).toContain("no send or call");
  expect((await run(host, { sendFailed: 0 })).remarks?.join()).not.toContain("no send or call");
});

test("the verdict says that observations lack a log if a leader takes requests and shows none", async () => {
  const { remarks } = await run(hostOf({ observe: () => ({ term: 1, leads: true }) }));
  expect(remarks?.at(-1)).toMatch(/observations lack.*: log$/);
});

test("two equal requests are distinct objects, and the verdict advises comparing with `equal`", async () => {
  const properties: NodeOptions["properties"] = ({ always }) => ({
    apart: always((s) => new Set(s.requests).size === s.requests.length),
  });
  const { verdict, assumptions } = await run(hostOf({}), {
    request: 2,
    requests: () => ["next"],
    properties,
  });
  expect([verdict, assumptions!.join()]).toEqual(["holds", expect.stringContaining("with `equal`")]);
});
