/** Keys, numbers and batches that are easy to misread. Each is exact, or named in the verdict. */

import { expect, test } from "vitest";
import { check } from "../../embed/check.ts";
import { type Host, type NodeOptions, nodeModel } from "../nodes.ts";
import { plainHost } from "./fixtures/plain-host.ts";

const modelOf = (host: Host, options: Partial<NodeOptions> = {}) =>
  nodeModel({
    name: "test",
    about: "",
    host,
    nodes: 2,
    timers: { tick: 3 },
    without: ["refines-ado"],
    ...options,
  });

test("a stored key may be named __proto__", async () => {
  const host = plainHost({
    start: ({ stored }) => ({ leads: Object.keys(stored).length > 0 }),
    step: (_, __, effects) => void effects.push({ kind: "store", values: JSON.parse('{"__proto__":1}') }),
    observe: (self) => self,
  });
  const { counterexample } = await check(modelOf(host, { faults: { crash: 2 } }));
  expect(counterexample?.name).toBe("one-leader");
});

test.for([1, 2])(
  "a change of members among %i new entries is named if it may be any of them",
  async (count) => {
    const host = plainHost({
      start: ({ node }) => ({ leads: node === 0, log: [{ term: 1 }], members: { voters: [0] } }),
      step(self) {
        if (!self.leads || self.log.length > 1) return;
        self.log.push(...Array.from({ length: count }, () => ({ term: 1 })));
        self.members.voters.push(1);
      },
      observe: (self) => ({ ...self, committed: 1 }),
    });
    const { remarks } = await check(modelOf(host));
    expect(remarks!.some((one) => one.includes("the change is the first of them"))).toBe(count > 1);
  },
);

test("a setting that JSON cannot write exactly is named", async () => {
  const host = plainHost({ start: () => ({}), step: () => {}, observe: () => ({}) });
  const { remarks } = await check(modelOf(host, { settings: () => ({ a: 2 ** 52, b: 2 ** 62 }) }));
  expect(remarks!.filter((one) => one.includes("settings"))).toEqual([
    "assumed: a number in the settings or requests may be read as 4611686018427388000",
  ]);
});
