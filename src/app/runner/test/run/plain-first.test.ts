import { setImmediate } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import type { Progress } from "../../../../search/explore/explore.ts";
import type { Run } from "../../../../verdicts/judge/run.ts";
import { SILENT_PROGRESS_DISPLAY } from "../../run/progress.ts";
import {
  raceSearches,
  SLICES_PER_UNREDUCED_TURN,
  UNREDUCED_HEAD_START_SECONDS,
} from "../../run/race/plain-first.ts";
import { type RunResources, wholeMachineResources } from "../../run/run-context.ts";

const MAX_BYTES = 100;

/** Long enough for whatever follows from something. */
async function settled(): Promise<void> {
  for (let turns = 0; turns < 10; turns++) await setImmediate();
}

/** A search that goes on until it is told how it ends, or until its signal stops it. */
class Search {
  starts = 0;
  resources!: RunResources;
  fail = (_: Error): void => {};
  readonly #target: string;
  #resolve = (_: Run | undefined): void => {};
  #depth = 0;

  constructor(target: string) {
    this.#target = target;
  }

  readonly start = (resources: RunResources): Promise<Run | undefined> =>
    new Promise((resolve, reject) => {
      this.starts++;
      this.resources = resources;
      this.#resolve = resolve;
      this.fail = reject;
      const { signal } = resources;
      const limit = (): Run["limit"] => (signal.reason === "time" ? "time" : "interrupted");
      signal.addEventListener("abort", () => void this.end({ verdict: "inconclusive", limit: limit() }));
    });

  get isStopped(): boolean {
    return this.resources.signal.aborted;
  }

  reach(depth: number, bytes = 0): Promise<void> {
    this.#depth = depth;
    this.resources.line.show({ depth, bytes } as Progress, 0);
    return settled();
  }

  end(result: Partial<Run> = {}): Promise<void> {
    const usual = { target: this.#target, verdict: "holds", limit: null, failure: null, depth: this.#depth };
    this.#resolve({ ...usual, ...result } as Run);
    return settled();
  }

  findNoReduction(): Promise<void> {
    this.#resolve(undefined);
    return settled();
  }
}

function startRace() {
  const plain = new Search("plain");
  const reduced = new Search("reduced");
  const clock = { seconds: 0 };
  const ending = new AbortController();
  const shownDepths: number[] = [];
  const result = raceSearches({
    searchPlainly: (resources) => plain.start(resources) as Promise<Run>,
    searchReduced: reduced.start,
    resources: wholeMachineResources(ending.signal, SILENT_PROGRESS_DISPLAY.begin("")),
    maxBytes: MAX_BYTES,
    spentSeconds: () => clock.seconds,
    onProgress: ({ depth }) => shownDepths.push(depth),
  });
  /** In how many time slices of a turn the plain search works. */
  const plainSlices = (): number =>
    Array.from({ length: SLICES_PER_UNREDUCED_TURN }).filter(() => !plain.resources.isHeld!()).length;
  return { plain, reduced, clock, ending, shownDepths, result, plainSlices };
}

/** A race in which both sides have had the time of the head start. The plain search is at depth 10. */
async function evenRace() {
  const race = startRace();
  race.clock.seconds = 2 * UNREDUCED_HEAD_START_SECONDS;
  await race.plain.reach(10);
  return race;
}

describe("in the race of a plain and a reduced search, the time", () => {
  test("goes to the plain search alone until its head start is over", async () => {
    const { plain, reduced, clock, result, plainSlices } = startRace();
    clock.seconds = UNREDUCED_HEAD_START_SECONDS - 0.1;
    await plain.reach(5);
    expect(plainSlices()).toBe(SLICES_PER_UNREDUCED_TURN);
    await plain.end();
    expect(await result).toMatchObject({
      target: "plain",
      reductionAdvice: "not reduced: that would take longer than this search",
    });
    expect(reduced.starts).toBe(0);
  });

  test("goes to the reduced search alone for as long as the plain search's head start, and then to both", async () => {
    const { plain, reduced, clock, plainSlices } = startRace();
    clock.seconds = UNREDUCED_HEAD_START_SECONDS;
    await plain.reach(5);
    expect([reduced.starts, plainSlices()]).toEqual([1, 1]);
    clock.seconds = 2 * UNREDUCED_HEAD_START_SECONDS;
    await plain.reach(6);
    expect([plain.starts, reduced.starts, plain.isStopped, plainSlices()]).toEqual([
      1,
      1,
      false,
      SLICES_PER_UNREDUCED_TURN,
    ]);
  });

  test("goes to the reduced search while it is deeper, as does the progress line", async () => {
    const { plain, reduced, plainSlices, shownDepths } = await evenRace();
    await reduced.reach(10);
    expect(plainSlices()).toBe(SLICES_PER_UNREDUCED_TURN);
    await reduced.reach(11);
    await plain.reach(10);
    expect(plainSlices()).toBe(1);
    // It has begun again with other rules.
    await reduced.reach(2);
    await plain.reach(12);
    expect(plainSlices()).toBe(SLICES_PER_UNREDUCED_TURN);
    expect(shownDepths).toEqual([10, 11, 12]);
  });

  test("goes back to the plain search at once if no reduction suits the run", async () => {
    const { plain, reduced, clock, result, plainSlices } = startRace();
    clock.seconds = UNREDUCED_HEAD_START_SECONDS;
    await plain.reach(5);
    await reduced.findNoReduction();
    expect(plainSlices()).toBe(SLICES_PER_UNREDUCED_TURN);
    await plain.end();
    expect((await result).reductionAdvice).toBe("not reduced: no reduction suits this run");
  });
});

describe("the result of the race of a plain and a reduced search", () => {
  test.each([
    ["plain", "reduced"],
    ["reduced", "plain"],
  ] as const)(
    "is that of the %s search if it ends first, and the %s one is stopped",
    async (first, other) => {
      const race = await evenRace();
      await race[first].end();
      expect([(await race.result).target, race[other].isStopped]).toEqual([first, true]);
    },
  );

  test.each(["states", "memory"] as const)(
    "comes from the other search if one search hits its limit of %s",
    async (limit) => {
      const early = startRace();
      await early.plain.end({ verdict: "inconclusive", limit });
      await expect.poll(() => early.reduced.starts).toBe(1);
      await early.reduced.end();
      expect(await early.result).toMatchObject({ target: "reduced", verdict: "holds" });

      const late = await evenRace();
      await late.reduced.reach(11);
      await late.reduced.end({ verdict: "inconclusive", limit });
      expect(late.plainSlices()).toBe(SLICES_PER_UNREDUCED_TURN);
      await late.plain.end();
      expect(await late.result).toMatchObject({ target: "plain", verdict: "holds" });
    },
  );

  test.each([
    ["time", 9, "plain"],
    ["time", 11, "reduced"],
    ["interrupted", 11, "reduced"],
  ])(
    "comes from the deeper search if both are stopped (%s): depth %i against 10",
    async (limit, depth, target) => {
      const { reduced, ending, result } = await evenRace();
      await reduced.reach(depth);
      ending.abort(limit);
      expect(await result).toMatchObject({ target, limit });
    },
  );

  test("keeps a violation that a search has found before its limit", async () => {
    const { plain, reduced, ending, result } = await evenRace();
    await reduced.reach(11);
    await plain.end({ verdict: "violated", limit: "states" });
    ending.abort("time");
    expect(await result).toMatchObject({ target: "plain", verdict: "violated" });
  });

  test("comes from the reduced search if the plain search was stopped to free memory", async () => {
    const { plain, reduced, result } = await evenRace();
    await plain.reach(10, MAX_BYTES - 20);
    await reduced.reach(3, 20);
    expect(plain.isStopped).toBe(false);
    await reduced.reach(4, 21);
    expect([plain.isStopped, reduced.isStopped]).toEqual([true, false]);
    await reduced.end({ verdict: "inconclusive", limit: "memory" });
    expect(await result).toMatchObject({ target: "reduced", limit: "memory" });
  });

  test("is the error of the reduced search if that fails, and the plain search is stopped", async () => {
    const { plain, reduced, result } = await evenRace();
    reduced.fail(new Error("the thread ran out of memory"));
    await expect(result).rejects.toThrow("the thread ran out of memory");
    expect(plain.isStopped).toBe(true);
  });
});
