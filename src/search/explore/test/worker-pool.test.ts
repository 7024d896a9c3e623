import { setTimeout } from "node:timers/promises";
import { expect, test } from "vitest";
import { workerPool } from "../threads/worker-pool.ts";

const module = new URL("./fixtures/answering-worker.js", import.meta.url);

/** Blocks this thread, so that an answer has to wait for it. */
const block = (): unknown => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);

test("a pool of workers drops the answer to a task that was cancelled meanwhile", async () => {
  const pool = await workerPool({ module, threads: 1 });
  await pool.run(null);
  const cancel = new AbortController();
  const cancelled = pool.run(null, { signal: cancel.signal });
  block();
  cancel.abort();
  await expect(cancelled).rejects.toThrow("aborted");
  await setTimeout(10);
  expect(await pool.run(null)).toBe("answer");
  await pool.destroy();
});

test("a pool of workers does not hide an error of a thread that cannot start", async () => {
  const pool = await workerPool({ module, threads: 1 });
  expect(() => pool.emit("error", new Error("a thread cannot start"))).toThrow("a thread cannot start");
  await pool.destroy();
});
