/** Clients that wait do not make a search endless. */

import { expect, test } from "vitest";
import { methodService } from "../clients.ts";
import { checkCode, verdictOf } from "./fixtures/client-checks.ts";

const spinLock = (pause: string): string => `
  async function persistently(request) { for (;;) try { return await request(); } catch { ${pause} } }
  export async function run() {
    while (!(await persistently(() => store.lock(client.id)))) { ${pause} }
    client.notes.holds = true;
    await persistently(() => store.get());
    client.notes.holds = false;
    await persistently(() => store.unlock(client.id));
  }`;

test.for(["", "await sleep(100);"])(
  "a spin lock that pauses by `%s` is searched to its end, with a lost reply and a late request",
  async (pause) => {
    const result = await checkCode(spinLock(pause), {
      faults: { lost: 1, late: 1 },
      without: ["calls-end"],
      invariants: { alone: ({ clients }) => !clients.every(({ notes }) => notes.holds) },
    });
    expect([verdictOf(result), result.remarks ?? []]).toEqual(["holds", []]);
  },
);

test("a late request takes a spin lock for a client that has left, so the other waits for ever", async () => {
  const result = await checkCode(spinLock(""), { faults: { late: 1 } });
  expect(verdictOf(result)).toMatch(/^calls-end: c\d's run\(\) can never end/);
});

test("a spin lock is cut off if its loops are not closed", async () => {
  const result = await checkCode(spinLock(""), { closesLoops: false });
  expect(result.remarks?.[0]).toContain("cut off: run at code.js:4");
});

test("a client waits for ever if the late request that would release the lock never arrives", async () => {
  const code = `export const release = () => store.release();
    export async function wait() { while (await store.isHeld()); }`;
  const store = methodService({
    initial: { isHeld: true },
    methods: {
      isHeld: (state) => state.isHeld,
      release(state) {
        state.isHeld = false;
      },
    },
  });
  const result = await checkCode(code, {
    services: { store },
    workload: ({ client }) => [[client === 1 ? "release" : "wait"]],
    faults: { late: 1 },
  });
  expect(verdictOf(result)).toMatch(/^calls-end: c2's wait\(\) can never end/);
});

test("a client that polls without a pause can end its call once a lease has run out", async () => {
  const store = methodService({
    initial: { until: 0 },
    methods: {
      lease(state) {
        if (this.now() < state.until) return false;
        state.until = this.now() + 10_000;
        return true;
      },
    },
  });
  const code = "export async function run() { while (!(await store.lease())); }";
  expect(verdictOf(await checkCode(code, { services: { store } }))).toBe("holds");
});

test.for([
  { holder: "an object of a shared package", name: "counting", count: "counter.count" },
  { holder: "the input of an SDK's command", name: "@aws-sdk/counting", count: "counter.input.count" },
])("a loop that counts its turns in $holder is not closed", async ({ name, count }) => {
  const code = `import { Counter } from "${name}";
    export async function run() { const counter = new Counter(); while (++${count} < 8) await store.get(); }`;
  const files = {
    [`node_modules/${name}/index.js`]: "exports.Counter = class { count = 0; input = { count: 0 }; };",
  };
  expect(verdictOf(await checkCode(code, { files, shared: [name], clients: 1 }))).toBe("holds");
});
