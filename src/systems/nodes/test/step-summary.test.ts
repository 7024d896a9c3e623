import { expect, test } from "vitest";
import type { NodeHostingSetup } from "../calls/node-calls.ts";
import type { LocalState } from "../calls/values.ts";
import type { NodeMove } from "../steps/node-moves.ts";
import { summarizeNodeStep } from "../steps/step-summary.ts";

const crash = { parts: [undefined] } as unknown as NodeMove;
const node = (observed: object): LocalState => ({
  term: 2,
  ...observed,
  _host: { node: 0, stored: {}, identity: "up" },
});
const a = { term: 1, value: "a" };
const b = { term: 1, value: ["write", 2] };
const c = { term: 2, value: "c" };

test.each([
  ["is cut back", { log: [a, b] }, { log: [a] }, ["drops write(2) of term 1 at index 2"]],
  [
    "is overwritten",
    { log: [a, b] },
    { log: [a, c] },
    ["drops write(2) of term 1 at index 2", "appends c at index 2"],
  ],
  [
    "grows behind a snapshot",
    { compacted: 4, log: [] },
    { compacted: 4, log: [c, c] },
    ["appends c, c at index 5–6"],
  ],
  ["is compacted", { log: [a, b, c] }, { compacted: 2, log: [c] }, ["has a snapshot up to index 2"]],
  ["is replaced by a snapshot", { log: [a] }, { compacted: 3, log: [] }, ["has a snapshot up to index 3"]],
  [
    "loses its snapshot",
    { compacted: 2, log: [c] },
    { log: [] },
    ["loses its snapshot up to index 2", "drops c at index 3"],
  ],
])("the summary of a step tells that a log %s", (_, before, after, effects) => {
  const moved = { at: 0, move: crash, before: node(before), after: node(after) };
  expect(summarizeNodeStep({} as NodeHostingSetup, moved, true)).toEqual({
    actor: "n1",
    cause: "crash",
    effects,
  });
});
