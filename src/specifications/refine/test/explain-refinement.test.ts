import { describe, expect, test } from "vitest";
import { checkAbstractStep, checkInitialAbstractView } from "../../../modelling/model/violation.ts";
import { type AdoEvent, type AdoR, type Round, refusal } from "../../ado/ado-r.ts";
import type { Answered } from "../ado-view.ts";
import { explainRefinementFailure } from "../explain-refinement.ts";
import { adoSpecification, matchesBranch } from "../refines-ado.ts";

const at = (round: number, index: number) => ({ round, index });
const round = (number: number, rest: Partial<Round> = {}): Round => ({
  round: number,
  owner: 0,
  parent: at(0, 0),
  methods: [],
  committed: -1,
  ...rest,
});
const appended = round(1, { methods: ["a"] });
const committed = { ...appended, committed: 1 };

function explained(before: AdoR, after: AdoR, answers: Answered[] = [], leastPush: 0 | 1 = 0): string[] {
  const ado = adoSpecification({ leastPush, result: (methods) => methods.length });
  const step = checkAbstractStep(ado, { rounds: before, answers: [] }, { rounds: after, answers });
  return explainRefinementFailure((step as { why: string }).why, { before, after })!;
}

describe("a step that the ADO refuses", () => {
  test("is explained with its values, and then the rule", () => {
    expect(explained([committed], [committed, round(2)])).toEqual([
      "Round 2 starts from the empty log, but round 1 has committed [a].",
      "A new leader must keep every committed entry (PullPre).",
    ]);
  });

  test.for<[string, AdoR, AdoR, Answered[]?]>([
    [
      "Round 1 starts from the log of the later round 2.",
      [round(2)],
      [round(1, { parent: at(2, 0) }), round(2)],
    ],
    ["Round 1 starts from its own log.", [], [round(1, { parent: at(1, 0) })]],
    ["Round 2 starts from entry 1 of round 1, which does not exist.", [], [round(2, { parent: at(1, 1) })]],
    [
      "Round 2 starts from entry 2 of round 1, but that round has appended one entry.",
      [appended],
      [appended, round(2, { parent: at(1, 2) })],
    ],
    [
      "Round 3 starts from [a] (at entry 1 of round 1), but round 2 has committed [a] (at entry 1 of round 2).",
      [appended, { ...committed, round: 2 }],
      [appended, { ...committed, round: 2 }, round(3, { parent: at(1, 1) })],
    ],
    [
      "Round 1 commits [a], but round 2 has already started from the empty log.",
      [appended, round(2)],
      [committed, round(2)],
    ],
    ["Round 1 was in the view before this step, and is gone after it.", [appended], []],
    ["n2 leads round 1, which n1 has won before.", [round(1)], [round(1, { owner: 1 })]],
    [
      "Round 2 had started from the empty log (before any round), and now starts from [a] (at entry 1 of round 1).",
      [appended, round(2)],
      [appended, round(2, { parent: at(1, 1) })],
    ],
    ["Entry 1 of round 1 was a, and is now b.", [appended], [round(1, { methods: ["b"] })]],
    ["Entry 1 of round 1 was a, and is gone.", [appended], [round(1)]],
    ["Round 1 had committed [a], and now has committed nothing.", [committed], [appended]],
    [
      "Round 1 has committed 2 entries, but has appended one entry.",
      [appended],
      [{ ...appended, committed: 2 }],
    ],
    [
      "A client was told that entry 1 of round 1 (a) is committed, but it is not.",
      [appended],
      [appended],
      [{ at: at(1, 1) }],
    ],
    [
      "The client of entry 1 of round 1 (a) was told 7; expected 1.",
      [committed],
      [committed],
      [{ at: at(1, 1), result: 7 }],
    ],
  ])("is explained as: %s", ([happened, before, after, answers]) => {
    expect(explained(before, after, answers)).toEqual([
      happened,
      expect.stringMatching(/^[A-Z].* \([\w-]+\)\.$/),
    ]);
  });

  test.for<AdoEvent>([
    { kind: "pull", round: 1, owner: 1, parent: at(0, 0) },
    { kind: "invoke", round: 2, method: "b" },
    { kind: "push", round: 2, index: 0 },
    { kind: "push", round: 1, index: 1 },
    { kind: "push", round: 1, index: 2 },
  ])("is explained for a guard that no pair of views breaks: %j", (event) => {
    const rounds = [committed];
    const lines = explainRefinementFailure(refusal(rounds, event, {})!, { before: rounds, after: rounds });
    expect(lines).toEqual([expect.stringMatching(/^Round \d /), expect.stringMatching(/Pre\)\.$/)]);
  });

  test("is explained for a first state, and for a log that does not match", () => {
    const rounds = [appended];
    const reasons = [
      checkInitialAbstractView(adoSpecification(), { rounds, answers: [] }),
      matchesBranch(rounds, { where: "n2", at: at(1, 2), content: [] }, (methods) => methods),
      matchesBranch(rounds, { where: "n2", at: at(1, 1), content: ["b"] }, (methods) => methods),
    ];
    expect(
      reasons.map((why) => explainRefinementFailure(why as string, { before: rounds, after: rounds })![0]),
    ).toEqual([
      "The view of the first state has round 1 already.",
      "The log of n2 ends at entry 2 of round 1, but that round has appended one entry.",
      'n2 holds ["b"] as the log up to entry 1 of round 1, but the leaders\' entries give ["a"].',
    ]);
  });

  test("gets a hint if the view writes 0 for a round that has committed nothing", () => {
    const [first, second] = [round(1, { committed: 0 }), round(2, { committed: 0 })];
    const hint = /For nothing, write -1\.$/;
    expect(explained([first], [first, second])[2]).toMatch(hint);
    expect(explained([second], [first, second])[2]).toMatch(hint);
    expect(explained([], [first], [], 1)[2]).toMatch(hint);
    expect(explained([first], [first, round(2)])).toHaveLength(2);
  });

  test("gets no added explanation if the reason is the model's own message", () => {
    expect(explainRefinementFailure("two clients hold the lock", { before: [], after: [] })).toBeUndefined();
  });
});
