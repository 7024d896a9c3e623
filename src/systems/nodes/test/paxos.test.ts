/** Libraries that report as Paxos, from their harness to the verdict. */

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import { asObservation } from "../../../specifications/refine/observation.ts";
import { INITIAL_OBSERVER_STATE, type Observed } from "../../../specifications/refine/observed.ts";
import { checkCommitQuorum } from "../../../specifications/refine/observed-commits.ts";
import { advanceObserver } from "../../../specifications/refine/observer.ts";
import { type Effect, type Input, nodeModel } from "../nodes.ts";
import { plainHost } from "./fixtures/plain-host.ts";
import { type Defect, type KINDS, smallPaxos } from "./fixtures/small-paxos.ts";

type Kind = keyof typeof KINDS;

/** The observer after a run of three nodes, in which each choice picks an election, a request or one of the latest messages. */
function observerAfter(kind: Kind, choices: readonly number[]): Observed {
  const library = smallPaxos(kind);
  const nodes = [0, 1, 2].map((node) =>
    library.start({ kind: "start", node, nodes: 3, stored: {}, settings: {} }, []),
  );
  const seen = nodes.map((node) => asObservation(library.observe(node), 3));
  const network: [number, Exclude<Input, { kind: "start" }>][] = [];
  let observed = INITIAL_OBSERVER_STATE;
  for (const choice of choices) {
    const what = choice % 16;
    const which = choice >> 4;
    const outside =
      what < 2
        ? ({ kind: "timer", name: "" } as const)
        : ({ kind: "request", id: 1, request: which % 2 } as const);
    const among = what < 12 ? Math.min(4, network.length) : network.length;
    const [at, input] =
      what < 4 || among === 0 ? [which % 3, outside] : network.splice(-1 - (which % among), 1)[0]!;
    const effects: Effect[] = [];
    library.step(nodes[at]!, input, effects);
    for (const one of effects)
      if (one.kind === "send") network.push([one.to, { kind: "message", from: at, message: one.message }]);
    seen[at] = asObservation(library.observe(nodes[at]!), 3);
    observed = checkCommitQuorum(advanceObserver(observed, { nodes: [[at, seen[at]]] }), seen, () => 2);
    if (Object.keys(observed.wrong).length > 0) break;
  }
  return observed;
}

describe.each(["sequence", "slots"] as const)("Paxos with %s", (kind) => {
  const checked = (defect?: Defect, properties?: string[]) =>
    check(
      nodeModel({
        name: "paxos",
        about: "",
        host: plainHost(smallPaxos(kind, defect)),
        timers: { election: 2 },
        request: 1,
      }),
      properties ? { properties } : {},
    );

  test("refines the ADO, though requests are buffered and forwarded", async () => {
    expect((await checked()).holds).toBe(true);
  });

  test.for([
    ["keeps-own-log", "refines-ado", /PullPre|PushPre/],
    [
      "breaks-promise",
      "refines-ado",
      /commits \[r1\], but n\d was elected for term \d+ without the entry r1/,
    ],
    ["decides-alone", "committed-on-quorum", /\[r1\] is committed, but it is held only by n\d$/],
    ["drops-buffer-into-log", "log-match", /holds .*r1.* as accepted in term/],
  ] as const)("has, with the defect %s, a violation of %s", async ([defect, property, why]) => {
    const { properties } = await checked(defect, [property]);
    expect(properties.find(({ name }) => name === property)?.why).toMatch(why);
  });

  test("raises no false alarm in long runs with many ballots and equal values", async () => {
    const choices = fc.array(fc.noBias(fc.nat(16 * 840 - 1)), { minLength: 80, maxLength: 80 });
    const runs = (await fc.sample(choices, { numRuns: 400, seed: 1 })).map((one) => observerAfter(kind, one));
    expect(runs.flatMap(({ wrong }) => Object.values(wrong))).toEqual([]);
    expect(
      runs.filter(({ rounds }) => rounds.filter(({ committed }) => committed >= 0).length > 1).length,
    ).toBeGreaterThan(20);
    // Only classic Multi-Paxos commits a part of what a leader has adopted.
    expect(runs.some(({ waiting }) => waiting)).toBe(kind === "slots");
  });
});

test("`log-match` holds for a separate proposer that crashes while its acceptor has a higher promise", async () => {
  const host = plainHost({
    start: () => ({ leads: false, slots: [] as { ballot: number; value: string }[] }),
    step(self, input, effects) {
      if (input.kind === "message") self.slots = [{ ballot: 1, value: "a" }];
      else {
        self.leads = true;
        effects.push({ kind: "send", to: 1, message: "accept" }, { kind: "store", values: { led: 1 } });
      }
    },
    observe: ({ leads, slots }) => ({
      paxos: { promise: 2, leads, slots, decided: 0, proposer: { ballot: 1, log: ["a"] } },
    }),
  });
  const model = nodeModel({ name: "roles", about: "", host, timers: { election: 1 }, faults: { crash: 1 } });
  expect((await check(model, { properties: ["log-match"] })).verdict).toBe("holds");
});

test("a property that reads `decided` from a Paxos node gets an error that points to `committed`", async () => {
  const model = nodeModel({
    name: "paxos",
    about: "",
    host: plainHost(smallPaxos("sequence")),
    timers: { election: 1 },
    properties: ({ always }) => ({
      few: always((s) => s.nodes.values().every((node) => !Object(node).decided)),
    }),
  });
  expect(JSON.stringify(await check(model))).toContain(
    "which no observation has: `paxos.decided` becomes `committed`",
  );
});

describe("a proposal that is buffered, and appended under the next ballot", () => {
  const checked = (append: (log: string[], buffer: string[]) => string[]) => {
    const host = plainHost({
      start: () => ({ ballot: 1, buffer: [] as string[], log: [] as string[] }),
      step(self, input) {
        if (input.kind === "timer" && input.name === "propose") self.buffer.push("x");
        else Object.assign(self, { ballot: self.ballot + 1, log: append(self.log, self.buffer), buffer: [] });
      },
      observe: ({ ballot, log }) => ({
        paxos: { promise: ballot, accepted: ballot, leads: true, log, decided: log.length },
      }),
    });
    return check(
      nodeModel({ name: "buffered", about: "", host, nodes: 1, timers: { election: 2, propose: 2 } }),
    );
  };

  test("is no violation", async () => {
    expect((await checked((log, buffer) => [...log, ...buffer])).holds).toBe(true);
  });

  test("is a violation if the buffer replaces the log", async () => {
    const { properties } = await checked((_, buffer) => buffer);
    expect(properties.find(({ name }) => name === "refines-ado")?.why).toMatch(
      "n1 leads term 3 with the log [], but it lacks the entry x at index 1, which is committed",
    );
  });
});
