/** A debugger looks at drafts while model code runs: a person's, or the one that follows a thread which seems stuck. */

import { Session } from "node:inspector";
import { expect, test } from "vitest";
import { explore } from "../../../../search/explore/explore.ts";
import { array, list, range, record, set } from "../../../schema/schema.ts";
import { instantiate } from "../../instance.ts";
import { model, type State } from "../../model.ts";
import { system } from "../../vocabulary.ts";

const digit = range(0, 3);
const state = {
  log: list(digit, 2),
  seen: set(digit),
  few: set(range(0, 2000), { capacity: 2 }),
  rows: array(2, record({ count: digit })),
  signed: array(range(-1, 1), digit),
};
type Draft = State<typeof state>;

function search(body: (s: Draft) => void) {
  const looking = model({
    name: "looking",
    about: "runs one body",
    bounds: {},
    system: () =>
      system(state, ({ action }) => ({ actions: { look: action({}, (s) => body(s)) }, properties: {} })),
  });
  return explore(instantiate(looking));
}

function pauseIn(this: unknown): void {
  // biome-ignore lint/suspicious/noDebugger: the debugger describes `this` at each pause
  debugger;
}

test("A debugger's pause in a method of any part of the state is no mistake of the model", () => {
  const session = new Session();
  let pauses = 0;
  session.connect();
  session.on("Debugger.paused", () => pauses++);
  session.post("Debugger.enable");
  try {
    const { ending, fault } = search((s) => {
      for (const part of [s, s.log, s.seen, s.few, s.rows, s.rows[0], s.signed]) pauseIn.call(part);
    });
    expect([ending, fault?.message]).toEqual(["complete", undefined]);
    expect(pauses).toBeGreaterThan(0);
  } finally {
    session.disconnect();
  }
});

test("Calling splice on a list is reported even if the model catches the error", () => {
  const { fault } = search((s) => {
    try {
      (s.log as unknown as number[]).splice(0, 1);
    } catch {}
  });
  expect(fault?.message).toContain("splice is not a field of log; it has length, at, values");
});
