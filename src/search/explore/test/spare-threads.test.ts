import { expect, test } from "vitest";
import { type Instance, instantiate } from "../../../modelling/model/instance.ts";
import { model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { flag } from "../../../modelling/schema/schema.ts";
import { SpareThreads } from "../threads/spare-threads.ts";
import { SEARCH_WORKER_URL } from "../threads/worker-group.ts";

const withBody = (body: (s: { on: boolean }) => boolean): Instance =>
  instantiate(
    model({
      name: "m",
      about: "",
      bounds: {},
      system: () => system({ on: flag() }, ({ action }) => ({ actions: { step: action({}, body) } })),
    }),
  );

test("idle threads are reused only for different model code, and end after a large search or shutdown", async () => {
  const [one, other] = [withBody((s) => s.on), withBody((s) => !s.on)];
  const spare = new SpareThreads();
  const lease = async (instance: Instance) => {
    const leased = await spare.lease({ module: SEARCH_WORKER_URL, threads: 1 }, instance);
    // A thread that has refused a task is sure to have loaded.
    await expect(leased.pool.run({})).rejects.toThrow();
    return leased;
  };
  const first = await lease(one);
  await first.release(0);
  const [same, different] = [await lease(one), await lease(other)];
  expect([same.pool === first.pool, different.pool === first.pool]).toEqual([false, true]);
  await different.release(2 ** 30);
  await spare.end();
  await same.release(0);
  expect([same.pool.threads, different.pool.threads]).toEqual([[], []]);
});
