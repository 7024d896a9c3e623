import { expect, test } from "vitest";
import { instantiate, packState } from "../../../modelling/model/instance.ts";
import { model } from "../../../modelling/model/model.ts";
import { enabledSteps, initialStates } from "../../../modelling/model/plain.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { elementOf } from "../../../modelling/schema/received.ts";
import { range, set } from "../../../modelling/schema/schema.ts";
import { EnabledStepEnumerator } from "../../../search/explore/steps/enabled-steps.ts";
import { replay } from "../replay.ts";
import { documentsOf } from "./fixtures/documents.ts";

const picking = model({
  name: "picking",
  about: "elements that appear in descending order",
  bounds: {},
  system() {
    const all = set(range(0, 2 ** 40), { capacity: 3 });
    return system({ all, picked: range(0, 9) }, ({ action, always }) => ({
      init: action({ last: range(1, 2) }, (s, { last }) => {
        for (const one of [9, 5, last]) s.all.add(one);
      }),
      actions: {
        pick: action({ one: elementOf(all) }, (s, { one }) => {
          s.picked = one;
        }),
      },
      properties: { never: always((s) => s.picked !== s.all.values()[1]) },
    }));
  },
});

test("A parameter ranges over a wide set in the order of the domain, in packed and plain states", () => {
  const instance = instantiate(picking);
  const [first] = initialStates(instance);
  const packed = new EnabledStepEnumerator(instance).of(packState(instance, first!));
  const expected = [1, 5, 9].map((picked) => ({ all: [1, 5, 9], picked }));
  expect(packed.map(({ after }) => instance.root.load(after, instance.address))).toEqual(expected);
  expect([...enabledSteps(instance, first!)].map(({ after }) => after)).toEqual(expected);
});

test("A trace replays without a difference if it lists a wide set in another order, as earlier versions did", () => {
  const text = JSON.stringify(documentsOf(picking).get("never"));
  expect(text).toContain('"all":[1,5,9]');
  const earlier = JSON.parse(text.replaceAll('"all":[1,5,9]', '"all":[9,5,1]'));
  expect(replay(instantiate(picking), earlier)).toMatchObject({ outcome: "fails", difference: null });
});
