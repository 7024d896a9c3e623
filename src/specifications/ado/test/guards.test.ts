import { describe, expect, test } from "vitest";
import { type AdoEvent, type AdoR, refusal } from "../ado-r.ts";
import { explainAdoGuard } from "../guards.ts";

const root = { round: 0, index: 0 };
const rounds: AdoR = [{ round: 1, owner: 0, parent: root, methods: ["a"], committed: 1 }];
const refused: readonly AdoEvent[] = [
  { kind: "pull", round: 2, owner: 1, parent: root },
  { kind: "invoke", round: 2, method: "b" },
  { kind: "push", round: 1, index: 1 },
];

describe("guards in words", () => {
  test.each(refused)("say which rule a refused event has broken: $kind", (event) => {
    expect(explainAdoGuard(refusal(rounds, event, { leastPush: 1 })!)).toMatch(/^[A-Z].+\.$/);
  });

  test("are undefined for a message that names no guard of the ADO", () => {
    expect(explainAdoGuard("two clients hold the lock: c1, c2")).toBeUndefined();
    expect(explainAdoGuard("toString: no")).toBeUndefined();
  });
});
