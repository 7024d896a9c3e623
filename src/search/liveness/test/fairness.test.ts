import { expect, test } from "vitest";
import { flag, model, oneOf, option, system } from "../../../index.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { FairnessConstraints } from "../fairness.ts";

test("Different values that print alike each get their own fairness constraint", () => {
  const alike = model({
    name: "alike",
    about: "two kinds of none",
    bounds: {},
    system: () =>
      system({ isSet: flag() }, ({ action }) => ({
        actions: {
          go: action({ to: option(oneOf("none", "null")) }, () => {}, { fair: "weak", per: ["to"] }),
        },
      })),
  });
  const constraints = new FairnessConstraints(instantiate(alike));
  expect([null, "none", "null"].map((to) => constraints.metBy(0, { to }))).toEqual([0, 1, 2]);
});
