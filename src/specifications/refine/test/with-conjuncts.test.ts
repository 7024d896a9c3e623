import { expect, test } from "vitest";
import { flag, model, system, withConjuncts } from "../../../index.ts";
import { instantiate } from "../../../modelling/model/instance.ts";

const lamp = model({
  name: "lamp",
  about: "",
  bounds: {},
  system: () =>
    system({ isOn: flag() }, ({ action, always }) => ({
      actions: {
        turnOn: action({}, (s) => {
          s.isOn = true;
        }),
      },
      properties: { fine: always(() => true) },
      invariant: { dark: (s) => !s.isOn },
    })),
});

test("withConjuncts adds to the conjuncts of a model, and replaces none", () => {
  const adding = (name: string) => instantiate(withConjuncts(lamp, () => ({ [name]: () => true })));
  expect(adding("other").conjuncts).toEqual(["dark", "other"]);
  expect(() => adding("dark")).toThrow("the model has a conjunct dark already");
});
