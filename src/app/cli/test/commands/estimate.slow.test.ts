import { describe, expect, test } from "vitest";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import { counting, folder, interruptAt, muchado, telling } from "../fixtures/command.ts";
import { estimated } from "../fixtures/estimates.ts";

/** Neither reduction is possible with one hand, and no search comes to its end. */
const refusing = `
import { array, model, node, range, system } from "muchado";

export default model({
  name: "few",
  about: "hands and a counter that goes far",
  bounds: { hands: { default: 3, min: 1, max: 3, about: "hands" } },
  system({ hands }: { hands: number }) {
    const hand = node(hands, "h");
    const state = { hands: array(hand, range(0, 1)), count: range(0, 2000000000) };
    return system(state, ({ action, always, step }) => ({
      actions: {
        move: action({ hand }, (s, { hand }) => { s.hands.set(hand, 1 - s.hands.get(hand)); }),
        count: action({}, (s) => { s.count++; }),
      },
      properties: { fine: hands === 1 ? step(() => true) : always(() => true) },
    }));
  },
});
`;

describe.concurrent("muchado estimate", () => {
  test("counts the states of a check that ends in time", async () => {
    const words = ["two-phase-commit", "--bound", "participants=5", "--max-seconds", "600"];
    expect(await estimated(words, folder())).toMatchObject({ isExact: true, states: { value: 8832 } });
  });

  test.for([
    ["two-phase-commit --bound participants=8", 1_745_408],
    ["single-paxos --bound ballots=4", 23_040_225],
    ["multi-paxos --bound nodes=3 --bound ballots=3 --bound entries=2", 138_968_393],
  ] as const)("gives a range that contains the true count, in any time: %s", async ([words, truth]) => {
    for (const seconds of ["0.05", isLong ? "3" : "1"]) {
      const { atLeast, states } = await estimated([...words.split(" "), "--max-seconds", seconds], folder());
      expect(atLeast).toBeLessThanOrEqual(truth);
      expect(states?.low ?? atLeast).toBe(atLeast);
      expect(states?.high ?? Infinity).toBeGreaterThanOrEqual(truth);
    }
  });

  test("skips smaller bounds at which the model refuses the reductions", async () => {
    const words = ["few.ts", "--max-seconds", "1", "--reduce", "symmetry,order"];
    expect(await estimated(words, folder({ "few.ts": refusing }))).toMatchObject({ states: null });
  });

  test("ends when it is interrupted", async () => {
    const words = ["estimate", "model.ts", "--max-seconds", "600", "--json"];
    const { exitCode, stdout } = await muchado(words, {
      cwd: folder({ "model.ts": counting({ top: 100_000, properties: telling }) }),
      meanwhile: interruptAt("searching"),
    });
    expect(exitCode).toBe(130);
    expect(JSON.parse(stdout).error.message).toBe("interrupted before there was an answer");
  });
});
