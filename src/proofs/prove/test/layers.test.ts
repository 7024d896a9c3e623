import { describe, expect, test } from "vitest";
import { withInvariant } from "../../../../models/proofs/with-invariant.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import type { Model, System } from "../../../modelling/model/model.ts";
import { findCircularReasoning } from "../check/circles.ts";
import { translateModelForProof } from "../stages/all-sizes.ts";
import type { Obligation } from "../system/obligations.ts";
import { settingOf } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";

const counters = modelFrom(
  sourceOf({
    state: "a: id, b: id, c: id",
    parts: `actions: { move: action({ to: id }, (s, { to }) => { s.c = s.b; s.b = s.a; s.a = to; }) },
      properties: { shifts: step((was, now) => now.b === was.a) },
      invariant: { a: (s) => s.a < 9, b: (s) => s.b < 9, c: (s) => s.c < 9 }`,
  }),
);

function chainOf(
  model: Model,
  action: string,
  restsOn: NonNullable<System<unknown>["restsOn"]>,
  implied: readonly string[] = [],
): Obligation[] {
  const layered: Model = { ...model, system: (bounds) => ({ ...model.system(bounds), restsOn }) };
  const { obligations } = translateModelForProof(layered, settingOf(instantiate(layered)));
  return obligations.ofStep(
    action,
    obligations.derivable.filter(({ name }) => implied.includes(name)),
  );
}

const orderOf = (chain: readonly Obligation[]): string[] =>
  [...new Set(chain.map(({ claim }) => claim))].slice(1);

function hypothesesOf(chain: readonly Obligation[], claim: string) {
  const all = chain.findLast((one) => one.claim === claim)!.hypotheses.filter(({ isMinor }) => !isMinor);
  const offered = all.filter(({ isAside }) => !isAside);
  return {
    always: offered.filter(({ isAhead }) => !isAhead).map(({ name }) => name),
    ahead: offered.filter(({ isAhead }) => isAhead).map(({ name }) => name),
  };
}

describe("the order of a proof's obligations", () => {
  test("lets a step property assume all next-state conjuncts, and a conjunct only the earlier ones", () => {
    const chain = chainOf(counters, "move", {});
    expect(hypothesesOf(chain, "shifts")).toEqual({ always: ["a", "b", "c"], ahead: ["a'", "b'", "c'"] });
    expect(hypothesesOf(chain, "b").ahead).toEqual(["a'"]);
  });

  test("gives a claim only the hypotheses in its `restsOn`, and proves those about the next state first", () => {
    const chain = chainOf(counters, "move", { a: ["c'"], b: ["a"] });
    expect(orderOf(chain)).toEqual(["c", "a", "b", "shifts"]);
    expect(hypothesesOf(chain, "a")).toEqual({ always: ["a", "c'"], ahead: [] });
    expect(hypothesesOf(chain, "b")).toEqual({ always: ["a", "b"], ahead: ["a'"] });
  });

  test("proves a conjunct that the ADO's rules assume first, without assuming their consequences", () => {
    const chain = chainOf(withInvariant("single-paxos"), "accept", { "refines-ado/push": ["voted'"] });
    expect(orderOf(chain).slice(0, 2)).toEqual(["voted", "refines-ado/view"]);
    expect(hypothesesOf(chain, "voted").always.filter((name) => name.endsWith("'"))).toEqual([]);
    expect(hypothesesOf(chain, "refines-ado/push").always).toContain("voted'");
    const rules = ["refines-ado/push"];
    expect(findCircularReasoning(chain, rules)).toBeUndefined();
    const isPush = ({ claim }: Obligation): number => Number(claim === rules[0]);
    expect(
      findCircularReasoning(chain.toSorted((a, b) => isPush(a) - isPush(b)).concat(chain.at(-1)!), rules),
    ).toContain("assumes refines-ado/push before it is shown");
  });

  test("lets restsOn for a single obligation override restsOn for its claim", () => {
    const chain = chainOf(counters, "move", { a: ["b"], "move keeps a": ["c'"] });
    expect(hypothesesOf(chain, "a").always).toEqual(["a", "c'"]);
  });

  test("checks the body of an action under only the conjuncts in that action's restsOn", () => {
    expect(hypothesesOf(chainOf(counters, "move", { move: ["b"] }), "").always).toEqual(["b"]);
  });

  test("assumes a corollary once its premises are shown", () => {
    const chain = chainOf(counters, "move", { a: ["c'"], b: ["a'", "c"] }, ["a", "b"]);
    expect(orderOf(chain)).toEqual(["c", "b", "shifts"]);
    expect(hypothesesOf(chain, "b").always).toEqual(["b", "c", "a'"]);
    expect(findCircularReasoning(chain, [])).toBeUndefined();
    expect(
      findCircularReasoning(
        chain.filter(({ claim }) => claim === "b"),
        [],
      ),
    ).toContain("assumes c before it is shown");
  });

  test("proves a corollary of the ADO's theorems in each step, if the ADO's rules assume it", () => {
    const restsOn = {
      voted: ["refines-ado/tree"],
      stored: ["refines-ado/tree"],
      "refines-ado/push": ["voted'"],
    };
    const order = orderOf(chainOf(withInvariant("single-paxos"), "accept", restsOn, ["voted", "stored"]));
    expect([order[0], order.includes("stored")]).toEqual(["voted", false]);
  });

  test("is found to be circular if its order is reversed", () => {
    expect(findCircularReasoning(chainOf(counters, "move", {}).toReversed(), [])).toContain(
      "assumes a before it is shown",
    );
  });

  test.for([
    [{ a: ["b'"], b: ["a'"] }, "goes in a circle through a', b'"],
    [{ a: ["a'"] }, "goes in a circle through a'"],
    [{ a: ["shift"] }, "names shift, which is neither a conjunct nor a property"],
    [{ d: [] }, "names d, which"],
    [{ a: ["shifts'"] }, "only a conjunct in a list can have a prime"],
    [{ a: ["shifts/pull"] }, "names shifts/pull, but there are only shifts"],
    [{ "move keeps d": [] }, "names d, which"],
    [{ "mov keeps a": [] }, "names mov keeps a, which"],
    [{ a: "b" }, "is no list of names"],
  ] as const)("is refused for %j", ([restsOn, message]) => {
    expect(() => chainOf(counters, "move", restsOn as never)).toThrow(message);
  });
});
