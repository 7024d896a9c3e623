import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { dischargeObligation } from "../solver/discharge.ts";
import { QUICK_STRATEGIES } from "../solver/strategies.ts";
import { translateModelForProof } from "../stages/all-sizes.ts";
import { settingOf } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { withQueries } from "./fixtures/solver.ts";

/** Whether the conjuncts imply that at most one value is decided. */
async function isAgreed(state: string, conjuncts: string): Promise<boolean> {
  const parts = `actions: { stay: action({}, () => {}) }, invariant: { ${conjuncts} },
    properties: { agreed: always((s) => s.decided.size <= 1) }`;
  const instance = instantiate(modelFrom(sourceOf({ state: `decided: set(id), ${state}`, parts })));
  const { obligations } = translateModelForProof(instance.model, settingOf(instance));
  const implication = obligations.ofImplication(obligations.properties[0]!).at(-1)!;
  return withQueries(
    async (queries) => (await dischargeObligation(implication, QUICK_STRATEGIES, queries)).isProved,
  );
}

test.for([
  [">", true],
  [">=", false],
] as const)("quorums that only a conjunct mentions intersect, with %s half: %s", async ([sign, isSafe]) => {
  const backed = `backed: (s) => s.decided.every((v) => 2 * s.votes.values().filter((own) => own === v).length ${sign} nodes)`;
  expect(await isAgreed("votes: array(id, option(id))", backed)).toBe(isSafe);
});

test("agreement is proved by applying a conjunct on all ballots and values to another quorum's ballot", async () => {
  const state = "sent: messages({ offer: { ballot: id, v: id }, vote: { ballot: id, from: id, v: id } })";
  const most = (test: string) => `2 * id.values().filter((from) => ${test}).length > nodes`;
  const conjuncts = `
    one: (s) => s.sent.offer.every((p) => s.sent.offer.every((q) => p.ballot !== q.ballot || p.v === q.v)),
    safe: (s) => s.sent.offer.every((p) => id.values().every((ballot) => id.values().every((v) =>
      ballot >= p.ballot || v === p.v || ${most("!s.sent.vote.has({ ballot, from, v })")}))),
    backed: (s) => s.decided.every((v) => s.sent.offer.some((p) =>
      p.v === v && ${most("s.sent.vote.has({ ballot: p.ballot, from, v })")}))`;
  expect(await isAgreed(state, conjuncts)).toBe(true);
});
