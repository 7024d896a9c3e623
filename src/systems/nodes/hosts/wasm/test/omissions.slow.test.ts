import { expect, test } from "vitest";
import { sourcePathOf } from "../../../../../base/toolchain/sources.ts";
import type { Host, Input } from "../../host.ts";
import { loadWasmCode } from "../load-code.ts";
import { webassembly } from "../webassembly.ts";

const files = ["harness.c", "library.c"].map((name) =>
  sourcePathOf(new URL(`fixtures/omitted/${name}`, import.meta.url)),
);
const { module: code } = loadWasmCode({ files });

const START: Input = { kind: "start", node: 0, nodes: 3, stored: {}, settings: {} };
const after = (...timers: string[]): Input[] => [
  START,
  ...timers.map((name): Input => ({ kind: "timer", name })),
];
const DEEDS = [
  "role",
  "ticks",
  "totals",
  "item",
  "link",
  "next",
  "reused",
  "hidden",
  "wakes",
  "term",
  "polls",
];

test.for([
  ["server.ticks", ["ticks"]],
  ["server_t.ticks", ["ticks"]],
  ["statistics", ["totals"]],
  ["server.totals", ["totals"]],
  ["peer.seen", ["link"]],
  ["peer[].seen", ["item", "link"]],
  ["wakes", ["wakes"]],
  ["own.polls", ["polls"]],
] as const)(
  "omitting %s removes only that data from the dump, and is listed as an assumption",
  ([omission, unseen]) => {
    const host = webassembly({ code, omit: [omission] });
    const dumpAfter = (...timers: string[]): string => Object(host.run(after(...timers))).dump;
    expect(DEEDS.filter((deed) => dumpAfter(deed) === dumpAfter())).toEqual(unseen);
    expect(host.prepare!().assumptions).toContain(`the omitted fields hold no state of a node: ${omission}`);
  },
);

test.for(["server_t", "struct server"])(
  "omitting %s does not remove a variable named `server` from the dump",
  (omission) => {
    const host = webassembly({ code, omit: [omission] });
    const dumpAfter = (...timers: string[]): string => Object(host.run(after(...timers))).dump;
    expect(dumpAfter("role")).toBe(dumpAfter());
    expect(dumpAfter("serve")).not.toBe(dumpAfter());
  },
);

test("omitting a field does not hide new data that reuses the memory of a freed struct", () => {
  const host = webassembly({ code, omit: ["peer.seen"] });
  const dumpAfter = (...timers: string[]): string => Object(host.run(after("allocate", ...timers))).dump;
  expect(dumpAfter("free", "take its place", "count there")).not.toBe(dumpAfter("free", "take its place"));
  expect(dumpAfter("free", "allocate", "see")).toBe(dumpAfter());
  expect(dumpAfter("renew", "see")).toBe(dumpAfter());
});

test("omitting a field does not hide the next heap block when a pointer points past a block's end", () => {
  const host = webassembly({ code, omit: ["queue.seen"] });
  const dumpAfter = (...timers: string[]): string =>
    Object(host.run(after("mark end", "put behind", ...timers))).dump;
  expect(dumpAfter("count behind")).not.toBe(dumpAfter());
});

test("omitting a field works through a pointer table that shares a block with its items", () => {
  const host = webassembly({ code, omit: ["client.seen"] });
  const dumpAfter = (...timers: string[]): string => Object(host.run(after("make table", ...timers))).dump;
  expect(dumpAfter("see client")).toBe(dumpAfter());
  expect(dumpAfter("retry")).not.toBe(dumpAfter());
});

test.for([
  ["an empty slice", "make slice"],
  ["a pointer to an array", "make pair"],
] as const)("omitting a field of the items of %s does not hide the data after them", ([, deed]) => {
  const host = webassembly({ code, omit: ["client.seen"] });
  const dumpAfter = (...timers: string[]): string => Object(host.run(after(deed, ...timers))).dump;
  expect(dumpAfter("count behind")).not.toBe(dumpAfter());
});

test("the omission of a field that a base class also has is refused", () => {
  const files = [new URL("fixtures/omitted/derived.cpp", import.meta.url)];
  expect(webassembly({ code: { files }, omit: ["Server.retries"] }).prepare).toThrow(/a base class/);
});

test("a field that is omitted from the dump keeps its value in the running node", () => {
  const host = webassembly({ code, omit: ["wakes"] });
  expect(host.run(after("wakes", "wakes", "tell"))).toMatchObject({ effects: [{ result: 2 }] });
});

test.for([
  ["server.tick", /matches no field: server has role, ticks/],
  ["sever.ticks", /matches nothing/],
  ["", /matches nothing/],
  ["hidden.count", /cannot be reached: keep a pointer of that type/],
] as const)("the omission %j is refused", ([omission, message]) => {
  expect(webassembly({ code, omit: [omission] }).prepare).toThrow(message);
});

test("a node is described by its fields, and by addresses where no type is known", () => {
  const host = webassembly({ code, omit: ["server.ticks"] }) as Host & {
    describe(inputs: Input[], part?: "node"): string;
  };
  const before = host.describe(after()).split("\n");
  const lines = host.describe(after("role", "ticks", "item", "term", "hidden")).split("\n");
  expect(lines.filter((line) => !before.includes(line)).sort()).toEqual([
    expect.stringMatching(/^\(memory\)\[\d+\] = 77$/),
    "node.peers[1].seen = 1",
    "node.role = LEADER",
    "own.term = 1",
  ]);
  expect(host.describe(after("ticks"), "node")).toContain("node.ticks = 1");
});

test("overflow checks are listed as an assumption for a module compiled from Rust", () => {
  const section = [...Buffer.from("\tproducers\x01\x08language\x01\x04Rust\x00")];
  const assumed = (module: Uint8Array): string => webassembly({ code: module }).prepare!().assumptions.join();
  expect(assumed(Uint8Array.from([...code, 0, section.length, ...section]))).toContain("overflow checks");
  expect(assumed(code)).not.toContain("overflow checks");
});
