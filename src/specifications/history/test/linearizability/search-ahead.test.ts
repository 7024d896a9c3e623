import * as fc from "fast-check";
import { expect, test } from "vitest";
import { linearize } from "../../linearizability/linearize.ts";
import { keyValueStore } from "../../objects/key-value-store.ts";
import type { History } from "../../operations/history.ts";
import { HistoryRecorder } from "../../operations/history-recorder.ts";

const store = keyValueStore("");
const { growth: _, ...plainStore } = store;

/** Each letter of a round is appended at the same time, a capital one put; then somebody reads `answer`. */
function historyOf(rounds: readonly string[], answer: string): History {
  const recorder = new HistoryRecorder();
  for (const round of rounds) {
    for (const letter of round)
      recorder.invoke({ client: letter, method: letter < "a" ? "put" : "append", args: ["k", letter] });
    for (const letter of round) recorder.complete(letter, null);
  }
  recorder.invoke({ client: "reader", method: "get", args: ["k"] });
  recorder.complete("reader", answer);
  return recorder.history();
}

test("a later read tells the order of twenty concurrent appends", () => {
  const letters = "abcdefghijklmnopqrst";
  const history = historyOf([letters], [...letters].reverse().join(""));
  expect(linearize(history, store)).toMatchObject({ kind: "linearizable", configurations: 20 });
  expect(linearize(history, plainStore, { maxConfigurations: 5000 }).kind).toBe("unknown");
});

test("looking ahead changes no answer", async () => {
  const round = fc.shuffledSubarray([..."abcdeP"], { minLength: 2, maxLength: 2 });
  const kinds = new Set<string>();
  await fc.assert(
    fc.property(
      fc.array(round, { minLength: 6, maxLength: 8 }),
      fc.constantFrom("", "a"),
      (rounds, stray) => {
        const answer = rounds.flat().join("").replace(/.*P/, "P") + stray;
        const history = historyOf(
          rounds.map((letters) => letters.toSorted().join("")),
          answer,
        );
        const [ahead, plain] = [store, plainStore].map((object) => ({
          ...linearize(history, object),
          configurations: 0,
        }));
        expect(ahead).toEqual(plain);
        kinds.add(plain!.kind);
      },
    ),
  );
  expect(kinds).toEqual(new Set(["linearizable", "not-linearizable"]));
});
