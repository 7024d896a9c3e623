/** Figure 8 of the paper on Raft, as a script that three black-box nodes follow. */

import { expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import { nodeModel, type Observation } from "../nodes.ts";
import { plainHost } from "./fixtures/plain-host.ts";

type Line = readonly [node: number, observation: Observation];

const log = [{ term: 1, value: "a" }];

/** n1 appends an entry, n2 is elected without it, and n1 is elected again and commits it once `holders` have it too. */
const scriptOf = (holders: readonly number[]): Line[] => [
  [0, { term: 1, leads: true, log }],
  [1, { term: 2, leads: true, log: [] }],
  [0, { term: 3, leads: true, log }],
  ...holders.map((node): Line => [node, { term: 3, log }]),
  [0, { term: 3, leads: true, log, committed: 1 }],
  [2, { term: 3, log, committed: 1 }],
  [2, { term: 4, leads: true, log: [...log, { term: 4 }], committed: 1 }],
];

function follow(script: readonly Line[]) {
  const host = plainHost({
    start: () => ({ line: -1 }),
    step(self, input, effects) {
      if (input.kind === "message") self.line = Number(input.message);
      const message = input.kind === "timer" ? 0 : self.line + 1;
      if (message < script.length) effects.push({ kind: "send", to: script[message]![0], message });
    },
    observe: ({ line }) => script[line]?.[1] ?? {},
  });
  return check(nodeModel({ name: "script", about: "", host, timers: { begin: 1 } }));
}

test("a leader may commit an old entry that all nodes hold", async () => {
  expect((await follow(scriptOf([1, 2]))).holds).toBe(true);
});

test("a leader may not commit an old entry that only a majority holds", async () => {
  const { properties } = await follow(scriptOf([2]));
  expect(properties.find(({ name }) => name === "refines-ado")?.why).toMatch(
    /PushPre: later owner of round 2/,
  );
});
