/** The properties of clients, and the passes that mean nothing. */

import { describe, expect, test } from "vitest";
import { check } from "../../../index.ts";
import { type ClientOptions, clientModel } from "../clients.ts";
import { checkCode, modelOfCode, store, verdictOf } from "./fixtures/client-checks.ts";

const counter = { initial: 0, apply: (n: unknown) => [Number(n) + 1, Number(n) + 1] as const, key: Number };

describe("a violation", () => {
  test("a counter that reads and then writes is not linearizable, and one that swaps is", async () => {
    const code = `
      export async function blind() { const n = await store.get(); await store.put(n + 1); return n + 1; }
      export async function careful() { const n = await store.get(); return (await store.swap(n, n + 1)) ? n + 1 : ABORTED; }`;
    const verdictFor = async (operation: string) =>
      verdictOf(
        await checkCode(code, {
          workload: [[operation]],
          object: counter,
          faults: { lost: 1, late: 1, crash: 1 },
        }),
      );
    expect(await verdictFor("blind")).toMatch(/^linearizable: c\d's blind returned 1; expected 2/);
    expect(await verdictFor("careful")).toBe("holds");
  });

  test("a rejection that nobody handles violates no-trap, with its line", async () => {
    const result = await checkCode(
      "\nexport function run() { store.get().then(() => { throw new Error('oops'); }); }",
      { clients: 1 },
    );
    expect(verdictOf(result)).toBe("no-trap: c1 failed: unhandled rejection: Error: oops at code.js:2");
  });

  test("a failed assertion violates no-trap, although an operation may throw", async () => {
    const result = await checkCode(
      'import assert from "node:assert"; export const run = async () => assert.equal(await store.add(), 1);',
    );
    expect(result.counterexample?.name).toBe("no-trap");
  });

  test("a test of the end runs the real code, after the set-up and the workload", async () => {
    const code =
      "export const put = (n) => store.put(n); export const run = () => store.add(); export const fail = () => store.get().then(JSON.parse('{'));";
    const model = modelOfCode(code, {
      setup: [["put", 10]],
      atEnd: {
        sum: ({ run }) => run("run") === 13 && run("run") === 14,
        throws: ({ run }) => run("fail") === null,
      },
    });
    expect(verdictOf(await check(model, { properties: ["sum"] }))).toBe("holds");
    expect(verdictOf(await check(model))).toMatch(/^throws: a later fail\(\) fails: SyntaxError/);
  });
});

describe("a pass", () => {
  test("a run in which every call throws is vacuous, and names the error", async () => {
    const result = await checkCode("export async function run() { (await store.get()).missing(); }", {
      object: counter,
    });
    expect(result.holds).toBe(false);
    expect(String(result)).toMatch(
      /no call of run succeeds; most often it throws TypeError: .*missing is not a function/,
    );
  });

  test("an operation that never succeeds is named, if others do", async () => {
    const result = await checkCode(
      "export const run = () => store.get(); export const bad = () => ABORTED;",
      { workload: [["run"], ["bad"]] },
    );
    expect([result.holds, result.remarks]).toEqual([true, ["no call of bad succeeds"]]);
  });

  test("a test of the end is vacuous if no run ends", async () => {
    const result = await checkCode("export async function run() { setInterval(() => store.get(), 5000); }", {
      clients: 1,
      atEnd: { never: () => false },
    });
    expect([result.holds, result.vacuous]).toEqual([false, ["ends was never witnessed"]]);
  });

  test("a retry loop that is cut off is named with its line", async () => {
    const code =
      "export async function run() {\n for (let tries = 0; !(await store.lock(client.id)); tries++); }";
    expect(String(await checkCode(code))).toContain(
      "only runs with at most 20 requests in a call; cut off: run at code.js:2",
    );
  });
});

describe("a mistake in the model", () => {
  const valid: ClientOptions = { name: "m", code: "code.js", services: { store }, workload: [["run"]] };

  test.for<[object, string]>([
    [{ invariant: {} }, "invariant is no option of clientModel"],
    [{ services: {} }, "`services` names what the clients talk to"],
    [{ services: { db: {} } }, "services.db is no service"],
    [{ workload: ["run"] }, "workload is a list of calls"],
    [{ faults: { loss: 1 } }, "loss is no option of faults"],
    [{ clients: 1.5 }, "clients is 1.5"],
    [{ atEnd: () => true }, "atEnd has a name for each test"],
    [{ invariants: { succeeds: () => true } }, "the name of the property succeeds is taken"],
  ])("the options %j are refused", ([options, message]) => {
    expect(() => clientModel({ ...valid, ...options })).toThrow(message);
  });

  test.for([
    ["export const rum = () => 1;", "code.js exports no function `run`; did you mean `rum`?"],
    [
      "throw new Error('no table'); export const run = 1;",
      "code.js could not be loaded: Error: no table at code.js:1",
    ],
    ['import "left-pad-9";', "code.js needs the package left-pad-9"],
    ["export const run = () => store.gett();", "store: a client calls gett, but the methods are"],
    [
      'export const run = () => fetch("https://elsewhere.test/a");',
      "a client sends GET https://elsewhere.test/a, which none of the services takes",
    ],
  ])("the code `%s` is refused with its cause", async ([code, message]) => {
    await expect(checkCode(code!)).rejects.toThrow(message);
  });

  test("a test that returns nothing is an error, and no violation", async () => {
    const result = await checkCode("export const run = () => store.get();", {
      invariants: { forgetful: (() => {}) as never },
    });
    expect(result.failure?.message).toContain("a test must return true, false or a message");
  });
});
