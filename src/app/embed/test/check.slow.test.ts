import { join } from "node:path";
import { pathToFileURL } from "node:url";
import vm from "node:vm";
import { expect, onTestFinished, test, vi } from "vitest";
import { model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { range } from "../../../modelling/schema/schema.ts";
import { isLong } from "../../../test/fixtures/tiers.ts";
import { counting, folder } from "../../cli/test/fixtures/command.ts";
import { check } from "../check.ts";

test("an infinite bound or budget of a named model is refused, and an infinite time is no limit", async () => {
  const bounds = { participants: 3 };
  await expect(check("two-phase-commit", { bounds: { participants: Infinity } })).rejects.toThrow(
    "participants",
  );
  await expect(check("single-paxos", { faults: { crash: Infinity } })).rejects.toThrow("crash");
  expect(await check("two-phase-commit", { bounds, maxSeconds: Infinity })).toMatchObject({ states: 288 });
});

test("a long counterexample of a model file keeps its loop", async () => {
  const cwd = folder({
    "ring.ts": `import { model, range, system } from "muchado";
      export default model({ name: "ring", about: "counts round", bounds: {},
        system: () => system({ n: range(0, 1100) }, ({ action, eventually }) => ({
          actions: { next: action({}, (s) => { s.n = (s.n + 1) % 1100; }, { fair: "weak" }) },
          properties: { arrives: eventually((s) => s.n === 1100) },
        })),
      });`,
  });
  const { trace } = (await check(pathToFileURL(join(cwd, "ring.ts")))).counterexample!;
  expect(trace!.steps).toHaveLength(1100);
  expect(trace!.loop).toBeDefined();
});

/** Until the test ends, scripts get a tenth of a time limit of many seconds. */
function shortenTimeouts(): void {
  const { runInThisContext } = vm.Script.prototype;
  const run = vi.spyOn(vm.Script.prototype, "runInThisContext");
  run.mockImplementation(function (this: vm.Script, options = {}) {
    const { timeout = 0 } = options;
    return runInThisContext.call(this, timeout > 5000 ? { timeout: Math.ceil(timeout / 10) } : options);
  });
  onTestFinished(() => run.mockRestore());
}

test("maxSeconds stops an endless step of a model object, and the check is inconclusive", async () => {
  const endless = model({
    name: "endless",
    about: "never gets past its first step",
    bounds: {},
    system: () =>
      system({ n: range(0, 1) }, ({ action }) => ({
        actions: {
          sleep: action({}, () => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)),
        },
        properties: {},
      })),
  });
  // The clock stands still, so the search reaches its first step however slow the machine is.
  const clock = vi.spyOn(performance, "now").mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  if (!isLong) shortenTimeouts();
  const { verdict, failure } = await check(endless, { maxSeconds: 5 });
  expect([verdict, failure?.message]).toEqual(["inconclusive", expect.stringContaining("did not stop")]);
});

test("hundreds of small checks in one process keep little memory", async () => {
  const tiny = model({
    name: "tiny",
    about: "has two states",
    bounds: {},
    system: () =>
      system({ n: range(0, 1) }, ({ action }) => ({
        actions: {
          set: action({}, (s) => {
            s.n = 1;
          }),
        },
        properties: {},
      })),
  });
  const before = process.memoryUsage.rss();
  for (let i = 0; i < 400; i++) expect((await check(tiny)).states).toBe(2);
  expect(process.memoryUsage.rss() - before).toBeLessThan(2 ** 29);
});

test("a model file can be checked after many model objects, which reserve much memory", async () => {
  const idle = model({
    name: "idle",
    about: "",
    bounds: {},
    system: () => system({ n: range(0, 1) }, () => ({ actions: {} })),
  });
  for (let i = 0; i < 20; i++) await check(idle);
  expect(await check("two-phase-commit", { bounds: { participants: 3 } })).toMatchObject({ states: 288 });
});

test("what a model file prints does not spoil its result", async () => {
  const cwd = folder({ "loud.ts": counting({ first: 'console.log("loading {");' }) });
  expect(await check(pathToFileURL(join(cwd, "loud.ts")))).toMatchObject({ verdict: "holds", states: 16 });
});
