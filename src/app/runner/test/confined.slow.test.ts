import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, test, vi } from "vitest";
import { check, model, range, system } from "../../../index.ts";
import { packageFolder } from "../../../modelling/model/stack.ts";
import { folder, launcher } from "../../cli/test/fixtures/command.ts";

test.runIf(process.platform === "linux").each([
  [["paxos", "two-phase-commit", "--max-memory", "7G"], /^2 of 2 passed/m],
  [["paxos", "--disk", "states"], /^holds/],
  [[`${packageFolder}models/applications/kv-lock.ado`], /^11 of 11 passed/m],
])("under ulimit -v, a check reserves what is allowed: %j", async (words, answer) => {
  const script = 'ulimit -v 8000000 && exec "$@"';
  const command = ["-c", script, "sh", process.execPath, launcher, "check", ...words];
  expect((await promisify(execFile)("sh", command, { cwd: folder() })).stdout).toMatch(answer);
});

/** Each of its states takes a while. */
const slow = (onStep: () => void) =>
  model({
    name: "slow",
    about: "two counters",
    bounds: {},
    system: () =>
      system({ a: range(0, 40), b: range(0, 40) }, ({ action, always }) => ({
        actions: {
          a: action({}, (s) => s.a < 40 && void s.a++),
          b: action({}, (s) => s.b < 40 && void s.b++),
        },
        properties: {
          fine: always((s) => {
            onStep();
            return s.a + s.b >= 0;
          }),
        },
      })),
  });

test("check(model) lets the event loop run while it searches, also with fake timers", async () => {
  const lock = new Int32Array(new SharedArrayBuffer(4));
  let ticks = 0;
  const seen = new Set<number>();
  const timer = setInterval(() => ticks++, 5);
  const waiting = slow(() => {
    seen.add(ticks);
    Atomics.wait(lock, 0, 0, 0.3);
  });
  vi.useFakeTimers();
  const results = await Promise.all([check(waiting), check(slow(() => {}))]).finally(() =>
    vi.useRealTimers(),
  );
  clearInterval(timer);
  expect(results.map(({ states, transitions }) => [states, transitions])).toEqual(
    [results[1], results[1]].map(({ transitions }) => [1681, transitions]),
  );
  expect(seen.size).toBeGreaterThan(3);
});
