import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { AdoR, Round } from "../../ado/ado-r.ts";
import type { AdoView, Answered } from "../ado-view.ts";
import { keepsCommitsSpecification } from "../keeps-commits.ts";
import { adoSpecification, matchesBranch } from "../refines-ado.ts";

const root = { round: 0, index: 0 };
const first: Round = { round: 1, owner: 0, parent: root, methods: ["a", "b"], committed: 1 };
const heir: Round = { round: 2, owner: 1, parent: { round: 1, index: 1 }, methods: [], committed: 0 };
const idle: Round = { ...heir, committed: -1 };

const specification = adoSpecification({ leastPush: 0, result: (methods) => methods.join("") });
const wrongWith = (rounds: AdoR, ...answers: Answered[]): string | undefined =>
  specification.invariant!({ rounds, answers });

describe("an answer to a client", () => {
  test.each<[string, AdoR, Answered]>([
    ["a method that is committed", [first], { at: { round: 1, index: 1 }, result: "a" }],
    ["what a round adopted, once it pushed that", [first, heir], { at: { round: 2, index: 0 }, result: "a" }],
  ])("is right if it is about %s", (_, rounds, answer) => {
    expect(wrongWith(rounds, answer)).toBeUndefined();
  });

  test.each<[string, AdoR, Answered, string]>([
    [
      "a method that is not committed",
      [first],
      { at: { round: 1, index: 2 } },
      "(1,2) is committed, and it is not",
    ],
    [
      "a round that pushed nothing",
      [first, idle],
      { at: { round: 2, index: 0 } },
      "(2,0) is committed, and it is not",
    ],
    [
      "a round that there is not",
      [first],
      { at: { round: 9, index: 0 } },
      "(9,0) is committed, and it is not",
    ],
    ["another result", [first], { at: { round: 1, index: 1 }, result: "ab" }, 'was told "ab" instead of "a"'],
  ])("is wrong if it is about %s", (_, rounds, answer, why) => {
    expect(wrongWith(rounds, answer)).toContain(why);
  });
});

describe("a step of a refinement of the ADO", () => {
  const explain = (before: AdoR, after: AdoR) =>
    specification.explain({ rounds: before, answers: [] }, { rounds: after, answers: [] });

  test("is late if a later round exists already", () => {
    const earlier: Round = { round: 1, owner: 0, parent: root, methods: [], committed: -1 };
    const later: Round = { round: 2, owner: 1, parent: root, methods: [], committed: -1 };
    expect(explain([later], [earlier, later])).toEqual({ events: ["PullOk", "LatePull"] });
  });

  test("may append, elect a leader that adopts the new entry, and commit it", () => {
    const opened: Round = { ...first, methods: [], committed: -1 };
    expect(explain([opened], [{ ...first, methods: ["a"], committed: -1 }, heir])).toEqual({
      events: ["InvokeOk", "PullOk", "PushOk"],
    });
  });

  test("may not commit an entry and elect a leader without it", () => {
    const opened: Round = { ...first, methods: [], committed: -1 };
    const later: Round = { ...idle, parent: { round: 1, index: 0 } };
    expect(explain([opened], [first, later])).toEqual({ why: expect.stringMatching(/^PushPre: /) });
  });

  test("is refused with the guard if it commits what a later round did not adopt", () => {
    const later: Round = { round: 2, owner: 1, parent: root, methods: [], committed: -1 };
    const before = [{ ...first, committed: -1 }, later];
    expect(explain(before, [first, later])).toEqual({ why: expect.stringMatching(/^PushPre: /) });
  });
});

describe("a view", () => {
  const whole: AdoView = { rounds: [first, heir], answers: [{ at: { round: 1, index: 1 } }] };

  test.each<[string, (view: { [part: string]: unknown }) => object]>([
    ["answers is undefined, and not a list", ({ rounds }) => ({ rounds })],
    [
      "rounds[0].parent.round is undefined",
      (view) => ({ ...view, rounds: [{ ...first, parent: undefined }] }),
    ],
    [
      "rounds[0].methods is null, and not a list",
      (view) => ({ ...view, rounds: [{ ...first, methods: null }] }),
    ],
    ['rounds[0].committed is "1"', (view) => ({ ...view, rounds: [{ ...first, committed: "1" }] })],
    [
      "rounds[0].owner is -1, and not a whole number from 0",
      (view) => ({ ...view, rounds: [{ ...first, owner: -1 }] }),
    ],
    ["rounds[1] is round 1, after a later one", (view) => ({ ...view, rounds: [heir, first] })],
    ["answers[0].at.index is undefined", (view) => ({ ...view, answers: [{ at: { round: 1 } }] })],
  ])("is refused with the name of what is wrong: %s", (message, spoil) => {
    const wrong = spoil({ ...whole }) as AdoView;
    const why = expect.stringContaining(`the view's ${message}`);
    expect(specification.initial(wrong)).toEqual(why);
    expect(specification.invariant!(wrong)).toEqual(why);
    expect(specification.explain(whole, wrong)).toEqual({ why });
    expect(specification.explain(wrong, whole)).toEqual({ why });
    expect(specification.print(wrong)).toEqual([why]);
    expect(specification.tree!(wrong).caches).toEqual([]);
  });

  test("gives a reason and no exception, whatever its positions are", async () => {
    const small = fc.integer({ min: -1, max: 3 });
    const position = fc.record({ round: small, index: small });
    const rest = fc.record({ parent: position, methods: fc.subarray(["a", "b"]), committed: small });
    const view = fc.record({
      rounds: fc
        .array(rest, { maxLength: 3 })
        .map((all) => all.map((one, i) => ({ round: i + 1, owner: 0, ...one }))),
      answers: fc.array(fc.record({ at: position, result: fc.constant("a") }), { maxLength: 1 }),
    });
    await fc.assert(
      fc.property(view, view, position, (before, after, at) => {
        for (const one of [specification, keepsCommitsSpecification(specification)]) {
          one.initial(after);
          one.invariant?.(after);
          one.explain(before, after);
          one.explain({ ...after, rounds: after.rounds.slice(0, -1) }, after);
          one.print(after);
          one.tree!(after);
        }
        matchesBranch(after.rounds, { where: "r1", at, content: [] }, (methods) => methods);
      }),
      { numRuns: 3000 },
    );
  });

  test.each<[string, unknown, unknown]>([
    ["round 1 is its own ancestor", [{ ...first, parent: { round: 1, index: 0 } }], { round: 1, index: 0 }],
    ["the parent (1,1) of round 2 is not in the tree", [heir], { round: 2, index: 0 }],
    ["the view's rounds is undefined, and not a list", undefined, { round: 1, index: 0 }],
    ["the view's position of r1.round is undefined, and not a whole number from 0", [first], undefined],
  ])("makes matchesBranch answer: %s", (why, rounds, at) => {
    const held = { where: "r1", at: at as Round["parent"], content: [] };
    expect(matchesBranch(rounds as AdoR, held, (methods) => methods)).toBe(why);
  });

  test("violates the invariant if it commits more methods than exist, and can still be printed", () => {
    const view: AdoView = { rounds: [{ ...first, committed: 3 }], answers: [] };
    expect(specification.invariant!(view)).toBe("(1,3) is committed, and round 1 has 2 methods");
    expect(specification.print(view).at(-1)).toBe("committed: [(1,3) is not in the tree]");
    expect(specification.tree!(view).log).toEqual(["(1,3) is not in the tree"]);
  });
});
