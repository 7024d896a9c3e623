import { describe, expect, it } from "vitest";
import type { Method } from "../ado-r.ts";
import {
  type CondensedAdo,
  initialCondensedAdo,
  latestAdoOwner,
  type RemainingClientRights,
} from "../condensed.ts";
import { InternedAdoOperations } from "../shared-objects.ts";
import { condense, invokes, preempted, pulls, pushes, stateForNext } from "./fixtures/plain-operations.ts";

const claims: readonly RemainingClientRights[] = ["gone", "none", "push", "invoke"];
/** Effects of methods: two write, one changes nothing. */
const effects = (state: Method): [state: Method, answer: Method][] => [
  [[1], state],
  [[2], state],
  [state, 0],
];

/** What operations and claims of a client make of an object, by the plain rules and by the shared ones. */
function outcomes(shared: InternedAdoOperations, object: CondensedAdo, client: number) {
  const state = stateForNext(object, client);
  const plain = [
    { what: "nothing", after: object },
    ...pulls(object, client).map(({ after, ...what }) => ({ what, owner: latestAdoOwner(after), after })),
    ...preempted(object).map((after) => ({ what: "preempted", after })),
    ...pushes(object, client).map(({ after, ...what }) => ({ what, after })),
    ...(state === undefined ? [] : effects(state)).flatMap(([next, answer]) =>
      [true, false].map((isCounted) => ({
        what: answer,
        after: invokes(object, client, next, answer, isCounted),
      })),
    ),
  ].map(({ after, ...rest }) => [rest, claims.map((claim) => condense(after, client, claim))]);
  const quick = [
    { what: "nothing", after: (claim: RemainingClientRights) => shared.condense(object, client, claim) },
    ...shared.pulls(object, client).map(({ after, owner, ...what }) => ({ what, owner, after })),
    ...shared.preempted(object, client).map((after) => ({ what: "preempted", after })),
    ...shared.pushes(object, client).map(({ after, ...what }) => ({ what, after })),
    ...(state === undefined ? [] : effects(state)).flatMap(([next, answer]) =>
      [true, false].map((isCounted) => ({
        what: answer,
        after: shared.invokes(object, client, next, answer, isCounted),
      })),
    ),
  ].map(({ after, ...rest }) => [rest, claims.map((claim) => after(claim))]);
  return { plain, quick };
}

describe("shared objects", () => {
  it.each([
    { clients: 2, times: 2, most: 60 },
    { clients: 3, times: 3, most: 40 },
    { clients: 2, times: 4, most: 30 },
  ])("behave like plain objects, with $clients clients and $times times", ({ clients, times, most }) => {
    const shared = new InternedAdoOperations();
    const first = initialCondensedAdo([0], times);
    const seen = new Map([[JSON.stringify(first), first]]);
    for (const object of seen.values()) {
      for (let client = 1; client <= clients; client++) {
        const { plain, quick } = outcomes(shared, object, client);
        expect(JSON.stringify(quick)).toBe(JSON.stringify(plain));
        for (const after of quick.flatMap(([, all]) => all as CondensedAdo[]))
          if (seen.size < most) seen.set(JSON.stringify(after), after);
      }
    }
    expect(seen.size).toBe(most);
  });

  it("are the same object where they are equal, until all are forgotten", () => {
    const shared = new InternedAdoOperations();
    const [one, other] = [initialCondensedAdo([0], 1), initialCondensedAdo([0], 1)].map((object) =>
      shared.condense(object, 1, "none"),
    );
    expect(one).toBe(other);
    shared.forget();
    expect(shared.condense(initialCondensedAdo([0], 1), 1, "none")).not.toBe(one);
    expect(shared.condense(one!, 1, "none")).toEqual(one);
  });
});
