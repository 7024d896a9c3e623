import { describe, expect, it } from "vitest";
import { initialCondensedAdo } from "../condensed.ts";
import { expectIndistinguishable } from "./fixtures/condensed.ts";
import { condense, invokes, pulls, pushes } from "./fixtures/plain-operations.ts";

describe("a condensed object", () => {
  it.each([
    { clients: 1, times: 2, methods: 2 },
    { clients: 2, times: 2, methods: 1 },
  ])(
    "cannot be told from the whole one by $clients clients at $times times with $methods methods",
    expectIndistinguishable,
  );

  it("is the same after a pull, invoke and push as an initial object with that value", () => {
    const [first] = pulls(initialCondensedAdo(0, 3), 1);
    const owned = condense(first!.after, 1, "invoke");
    const written = condense(invokes(owned, 1, 1, 0, false), 1, "push");
    const [pushed] = pushes(written, 1);
    expect(condense(pushed!.after, 1, "push")).toEqual(initialCondensedAdo(1, 2));
  });
});
