/** Each fault finds the mistake that it is about, and the same code passes without it. */

import { describe, expect, test } from "vitest";
import { check } from "../../../index.ts";
import { httpService, methodService } from "../clients.ts";
import { checkCode, modelOfCode, store, verdictOf } from "./fixtures/client-checks.ts";

describe("a fault of a request", () => {
  test("a retry adds twice if a reply is lost, and not if the request only fails", async () => {
    const model = modelOfCode("export const run = () => store.add().catch(() => store.add());", {
      clients: 1,
      invariants: { once: ({ services }) => services.store.value < 2 },
    });
    expect(verdictOf(await check(model, { faults: { fails: 1 } }))).toBe("holds");
    expect(String(await check(model, { faults: { lost: 1 } }))).toContain(
      [
        "  1  c1             calls run()",
        "  2  c1  code.js:1  store.add()   1, but the reply is lost (connection cut); value = 1",
        "  3  c1  code.js:1  store.add() ✗ 2; value = 2; run returns 2",
      ].join("\n"),
    );
  });

  test("an undo is overtaken only by a late request", async () => {
    const model = modelOfCode(
      "export const run = () => store.put(1).catch(() => store.put(0).then(() => ABORTED));",
      {
        clients: 1,
        atEnd: {
          undone: ({ clients, services }) =>
            clients[0]!.calls[0]!.value !== "ABORTED" || services.store.value === 0,
        },
      },
    );
    expect(verdictOf(await check(model, { faults: { lost: 1, fails: 1 } }))).toBe("holds");
    const result = await check(model, { faults: { late: 1 } });
    expect(result.counterexample?.trace?.steps.at(-1)?.summary?.cause).toBe("late store.put(1) arrives");
  });

  test("an outage outlasts three attempts, and one failure does not", async () => {
    const code =
      "export async function run() { for (let i = 0; i < 3; i++) try { return await store.get(); } catch {} throw new Error('down'); }";
    const model = modelOfCode(code, {
      clients: 1,
      invariants: { answered: ({ clients }) => !clients[0]!.calls[0]?.error },
    });
    expect(verdictOf(await check(model, { faults: { fails: 2 } }))).toBe("holds");
    expect((await check(model, { faults: { outage: 1 } })).counterexample?.name).toBe("answered");
  });

  test("a client that crashes with a lock keeps the other from ever ending", async () => {
    const model = modelOfCode(
      "export async function run() { while (!(await store.lock(client.id))) await sleep(100); await store.unlock(client.id); }",
    );
    expect(verdictOf(await check(model))).toBe("holds");
    expect(verdictOf(await check(model, { faults: { crash: 1 } }))).toMatch(
      /^calls-end: c\d's run\(\) can never end/,
    );
  });

  test("a stale read is not linearizable", async () => {
    const eventual = { ...store, mayBeStale: ({ method }: { method: string }) => method === "get" };
    const model = modelOfCode(
      "export const write = (value) => store.put(value); export const read = () => store.get();",
      {
        services: { store: eventual },
        workload: [["write", 1], ["read"]],
        object: {
          initial: 0,
          apply: (state, method, [value]) => (method === "write" ? [value, null] : [state, state as number]),
          key: String,
        },
      },
    );
    expect(verdictOf(await check(model))).toBe("holds");
    expect(verdictOf(await check(model, { faults: { stale: 1 } }))).toMatch(
      /^linearizable: c\d's read returned 0; expected 1/,
    );
  });
});

describe("the clock", () => {
  const leases = methodService({
    initial: { until: 0 },
    methods: {
      take(state) {
        if (this.now() < state.until) return false;
        state.until = this.now() + 10_000;
        return true;
      },
      work: () => null,
    },
  });

  test("a lease ends during a request only by the fault slow", async () => {
    const code = `export async function run() {
      const leases = client.service("leases");
      if (!(await leases.take())) return;
      client.notes.holds = true;
      await leases.work();
      client.notes.holds = false;
    }`;
    const model = modelOfCode(code, {
      services: { leases },
      invariants: { alone: ({ clients }) => !clients.every(({ notes }) => notes.holds) },
    });
    expect(verdictOf(await check(model))).toBe("holds");
    expect((await check(model, { faults: { slow: 1 } })).counterexample?.name).toBe("alone");
  });

  test("a short sleep can end while another client's request is on its way, and a long one cannot", async () => {
    const code = `
      export async function write() { await store.put(1); await store.put(2); }
      export async function read(ms) { const first = await store.get(); await sleep(ms); return first + (await store.get()); }`;
    const readsOneTwice = async (ms: number): Promise<boolean> => {
      const result = await checkCode(code, {
        workload: ({ client }) => [client === 1 ? ["write"] : ["read", ms]],
        invariants: {
          other: ({ clients, services }) => clients[1]!.calls[0]?.value !== 2 || services.store.value === 2,
        },
      });
      return result.counterexample !== undefined;
    };
    expect([await readsOneTwice(100), await readsOneTwice(5000)]).toEqual([true, false]);
  });

  test("all clients read the time that has passed", async () => {
    const code =
      "export async function run() { const start = Date.now(); await sleep(1500 * client.id); await store.get(); return Date.now() - start; }";
    const result = await checkCode(code, {
      atEnd: { slept: ({ clients }) => clients.every(({ id, calls }) => calls[0]!.value === 1500 * id) },
    });
    expect(verdictOf(result)).toBe("holds");
  });

  test("a request that its client gives up can still arrive", async () => {
    const api = httpService({
      url: "https://api.test",
      initial: { count: 0 },
      respond: (state) => ({ json: ++state.count }),
    });
    const code = `export const run = () =>
      fetch("https://api.test", { method: "POST", signal: AbortSignal.timeout(2000) }).then(({ ok }) => ok, (error) => error.name);`;
    const model = modelOfCode(code, {
      services: { api },
      clients: 1,
      atEnd: {
        none: ({ clients, services }) =>
          clients[0]!.calls[0]!.value !== "TimeoutError" || services.api.count === 0,
      },
    });
    expect(verdictOf(await check(model))).toBe("holds");
    expect((await check(model, { faults: { slow: 1 } })).counterexample?.name).toBe("none");
  });
});
