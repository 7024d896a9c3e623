import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { model, type State } from "../../../modelling/model/model.ts";
import { plainDraftOf } from "../../../modelling/model/plain.ts";
import { abstractViewAsJson, type Refines, type Specification } from "../../../modelling/model/property.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { equal } from "../../../modelling/schema/equal.ts";
import { array, flag, list, node, range, record, set } from "../../../modelling/schema/schema.ts";
import { explore } from "../../../search/explore/explore.ts";
import { findSymmetry } from "../../../search/explore/reduce/interchangeable.ts";
import { PackedStateView } from "../../../search/explore/steps/packed-view.ts";
import { smrSpecification } from "../../../specifications/ado/smr.ts";
import { matchesBranch } from "../../../specifications/refine/refines-ado.ts";
import { replay } from "../replay.ts";
import { documentsOf } from "./fixtures/documents.ts";

const fields = {
  acks: set(range(0, 1)),
  order: list(range(0, 1), 2),
  rounds: array(range(1, 2), record({ isOpen: flag() })),
  grid: array(range(1, 1), array(range(1, 1), set(node(2)))),
  isDone: flag(),
};
type Draft = State<typeof fields>;

const viewed = <A>(view: (s: Draft) => A, parts: Partial<Specification<A>> = {}) =>
  model({
    name: "viewed",
    about: "one step, seen through a view",
    bounds: {},
    system: () =>
      system(fields, ({ action, refines }) => ({
        actions: {
          run: action({}, (s) => {
            if (s.isDone) return false;
            s.isDone = true;
            s.acks.add(0).add(1);
            s.order.push(1, 0);
          }),
        },
        properties: {
          fine: refines(
            { initial() {}, explain: () => ({ why: "it moved" }), events: [], print: () => [], ...parts },
            view,
          ),
        },
      })),
  });

/** Computes the first view on a packed and on a plain state. */
function firstViews(view: (s: Draft) => unknown): (() => unknown)[] {
  const instance = instantiate(viewed(view));
  const property = instance.properties[0]![1] as Refines<unknown, unknown>;
  const drafts = [
    new PackedStateView(instance).draft,
    plainDraftOf(instance, { state: instance.root.initial }),
  ];
  return drafts.map((draft) => () => abstractViewAsJson(property, draft));
}

describe("a step", () => {
  test.each<[string, (s: Draft) => unknown]>([
    [
      "the order of its fields",
      (s) => [s.isDone ? { a: 1, b: { c: 2, d: 3 } } : { b: { d: 3, c: 2 }, a: 1 }],
    ],
    ["a field that is undefined", (s) => (s.isDone ? { a: undefined } : {})],
  ])("is a stutter if the view changes only by %s", (_, view) => {
    expect(explore(instantiate(viewed(view)), { maxBytes: 2 ** 22 }).violations).toEqual([]);
  });

  test.each<[string, (s: Draft) => unknown]>([
    ["the order of its items", (s) => (s.isDone ? [1, 2] : [2, 1])],
    ["a field that is null", (s) => (s.isDone ? { a: null } : {})],
    ["the kind of its container", (s) => (s.isDone ? [] : {})],
  ])("is no stutter if the view changes by %s", (_, view) => {
    expect(documentsOf(viewed(view)).get("fine")?.property.why).toBe("it moved");
  });
});

describe("a specification", () => {
  test("gets sets and lists as arrays in the search, the trace, a replay and a test of symmetry", () => {
    const seen = new Set<boolean>();
    const note = (view: { acks: unknown; order: unknown }): undefined =>
      void seen.add(Array.isArray(view.acks));
    const checked = viewed(({ acks, order }) => ({ acks, order }), {
      initial: note,
      invariant: (view) => note(view) ?? (equal(view.acks, view.order) ? undefined : "they differ"),
      explain: (_, view) => note(view) ?? { events: [] },
      print: (view) => note(view) ?? [],
      tree: (view) => note(view) ?? { caches: [], log: [], answers: [] },
    });
    const document = documentsOf(checked).get("fine")!;
    expect(replay(instantiate(checked), document)).toMatchObject({ outcome: "fails", why: "they differ" });
    findSymmetry(instantiate(checked));
    expect([...seen]).toEqual([true]);
  });

  test("sees an array whose indices start at 1 with null at index 0", () => {
    for (const view of firstViews(({ rounds, grid }) => ({ rounds, grid })))
      expect(view()).toEqual({
        rounds: [null, { isOpen: false }, { isOpen: false }],
        grid: [null, [null, []]],
      });
  });

  test.each([
    [[undefined], "the view.part[0] is undefined"],
    [Infinity, "the view.part is Infinity"],
    [() => 0, "the view.part is function"],
    [new Set(), "the view.part is a Set"],
    [new Map(), "the view.part is a Map"],
  ])("never gets %o", (part, message) => {
    for (const view of firstViews(() => ({ part }))) expect(view).toThrow(message);
  });
});

test("A method is the same whatever the order of its fields", () => {
  const [one, other] = [
    { key: 1, value: 2 },
    { value: 2, key: 1 },
  ];
  expect(smrSpecification.explain([one], [other, one])).toEqual({ events: ["Append"] });
  const held = { where: "n1", at: { round: 0, index: 0 }, content: one };
  expect(matchesBranch([], held, () => other)).toBe(true);
});
