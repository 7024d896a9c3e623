import { describe, expect, test } from "vitest";
import { check } from "../../../../app/embed/check.ts";
import { sampleOf } from "../../../../test/fixtures/tiers.ts";
import { type Input, nodeModel } from "../../nodes.ts";
import { harnessOf, inNode, shared } from "./fixtures/counters.ts";
import { hostOf } from "./fixtures/host-of.ts";
import { timer } from "./fixtures/inputs.ts";

const settingsOf = (place: string) => ({ place, list: [0] });

describe("a counter in a node changes its dump, or leaves it without one:", () => {
  const host = hostOf({ "harness.js": harnessOf(inNode) });

  test("the fixture keeps a counter in at least 60 places", () => {
    expect(Object.keys(inNode).length).toBeGreaterThanOrEqual(60);
  });

  test.for(Object.keys(inNode))("%s", (place) => {
    const start: Input = { kind: "start", node: 1, nodes: 2, stored: {}, settings: settingsOf(place) };
    const outcome = (ticks: number) => host.run([start, ...Array(ticks).fill(timer("tick"))]);
    const [one, two] = [outcome(1), outcome(2)];
    expect([two, outcome(4)]).toMatchObject([{ observed: { leads: false } }, { observed: { leads: true } }]);
    if ("dump" in two) expect(one).not.toEqual(two);
    expect(outcome(2)).toEqual(two);
  });
});

describe("a counter that nodes share ends the check with an error:", () => {
  const host = hostOf({ "harness.js": harnessOf(shared) });

  test.for(sampleOf(Object.keys(shared), 2))("%s", async (place) => {
    const options = { name: place, about: "", host, nodes: 2, timers: { tick: 3 } };
    const model = nodeModel({ ...options, settings: () => settingsOf(place), without: ["refines-ado"] });
    const said = await check(model).then(({ failure }) => failure?.message, String);
    expect(said).toMatch(/the dump leaves out state that matters|changes an object in the module-level/);
  });
});
