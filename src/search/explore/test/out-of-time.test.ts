import { describe, expect, test, vi } from "vitest";
import { throwIfAbandoned } from "../../../modelling/model/abandoned.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { type Model, model } from "../../../modelling/model/model.ts";
import { markInvariantCostly } from "../../../modelling/model/property.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { range } from "../../../modelling/schema/schema.ts";
import { SearchWorker } from "../breadth-first/search.ts";
import { explore } from "../explore.ts";
import { reserveSearchMemory, SearchControlIndex, StopReason, stopSearch } from "../kernel/search-memory.ts";

/** One step leads to each of a hundred states. */
function fan(test: (n: number) => boolean, isCostly = false): Model {
  const build = () =>
    system({ n: range(0, 100) }, ({ action, always }) => {
      const fine = always((s) => s.n === 0 || test(s.n));
      const leap = action({ to: range(1, 100) }, (s, { to }) => {
        if (s.n > 0) return false;
        s.n = to;
      });
      return { actions: { leap }, properties: { fine: isCostly ? markInvariantCostly(fine) : fine } };
    });
  return model({ name: "fan", about: "a hundred successors", bounds: {}, system: build });
}

/** Searches the fan. Time runs out in the call of the property for the tenth successor, which then goes on with `rest`. */
function searchUntilTenth(rest: () => boolean, onPause?: () => void) {
  const asked = new Set<number>();
  const instance = instantiate(
    fan((n) => {
      asked.add(n);
      if (n !== 10) return n !== 5;
      stopSearch(memory, StopReason.time);
      return rest();
    }),
  );
  const memory = reserveSearchMemory({ ...instance, resetsDead: false }, 2 ** 22, 1);
  const limits = { maxStates: Infinity, maxDepth: Infinity, maxBytes: 2 ** 22, pastViolations: false };
  const options = {
    memory,
    limits,
    properties: ["fine"],
    worker: 0,
    groups: [],
    dead: undefined,
    order: undefined,
  };
  // The audit is left out, since it asks the property about states of its own choice.
  const search = new SearchWorker({ ...instance, isPure: true }, { ...options, ...(onPause && { onPause }) });
  const { findings, fault } = search.run();
  const violated = findings.violations.map(({ state }) => instance.root.load(state, instance.address));
  return { asked: asked.size, violated, fault, stop: memory.control[SearchControlIndex.stop] };
}

describe("a search that runs out of time", () => {
  const cut = { asked: 10, violated: [{ n: 5 }], fault: undefined, stop: StopReason.time };
  const polling = (): boolean => {
    throwIfAbandoned();
    return true;
  };

  test("checks no further state, and keeps the violation that it has found", () => {
    expect(searchUntilTenth(() => true)).toEqual(cut);
  });

  test("interrupts a running property that polls for cancellation", () => {
    const after = vi.fn(() => true);
    expect(searchUntilTenth(() => polling() && after())).toEqual(cut);
    expect(after).not.toHaveBeenCalled();
    expect(polling()).toBe(true);
  });

  test("reports no model error if a property catches the cancellation and throws its own error", () => {
    const wrapping = (): boolean => {
      try {
        return polling();
      } catch {
        throw new Error("my own");
      }
    };
    expect(searchUntilTenth(wrapping)).toEqual(cut);
  });

  test("still checks all states that it has stored if it can be resumed", () => {
    expect(searchUntilTenth(polling, () => {})).toEqual({ ...cut, asked: 100 });
  });
});

test("A costly invariant is not asked about states that come after its least violation", () => {
  const violationOf = (isCostly: boolean) => {
    const asked = new Set<number>();
    const instance = instantiate(fan((n) => asked.add(n) && n < 5, isCostly));
    const { violations } = explore({ ...instance, isPure: true }, { maxBytes: 2 ** 22 });
    return { violations, asked: asked.size };
  };
  const { violations, asked } = violationOf(false);
  expect(asked).toBe(100);
  expect(violationOf(true)).toEqual({ violations, asked: 5 });
});
