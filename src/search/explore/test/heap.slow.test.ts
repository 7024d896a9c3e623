import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { loadModel, type ModelReference } from "../../../modelling/model/load.ts";
import { type Exploration, exploreParallel } from "../explore.ts";

const module = new URL("./fixtures/heap.js", import.meta.url).href;

async function run(reference: ModelReference, maxBytes = 2 ** 26): Promise<Exploration> {
  return exploreParallel(instantiate(await loadModel(reference)), { workers: 2, reference, maxBytes });
}

describe("a worker whose heap is small", () => {
  test("completes the search by evicting cached views", async () => {
    const { ending, states } = await run({ module, export: "views" });
    expect({ ending, states }).toEqual({ ending: "complete", states: 61 * 61 });
  });

  test("stops at the limit of memory if the model keeps all that it allocates", async () => {
    const { ending } = await run({ module, export: "hoarder" });
    expect(ending).toBe("memory");
  });

  test("ends the run with the reason if one step takes the whole heap", async () => {
    await expect(run({ module, export: "glutton" })).rejects.toThrow(/memory/);
  });

  test("holds as many interned values as there is memory for, and no more", async () => {
    const few = await run({ module, export: "texts" }, 2 ** 24);
    expect(few.ending).toBe("memory");
    expect(few.bytes).toBeLessThan(2 ** 24 + 2 ** 20);
    const all = await run({ module, export: "texts" }, 2 ** 28);
    expect([all.ending, all.states]).toEqual(["complete", 2 ** 17 - 1]);
  });
});
