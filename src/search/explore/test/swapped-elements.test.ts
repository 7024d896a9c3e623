import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { array, range, record } from "../../../modelling/schema/schema.ts";
import { explore } from "../explore.ts";

test.each([0, 5000])(
  "a violation is found if two steps swap the same array elements, after %i other steps",
  (last) => {
    const swapping = model({
      name: "swapping",
      about: "counts, and then swaps two elements in either direction",
      bounds: {},
      system: () =>
        system(
          { n: range(0, 5000), cells: array(2, record({ value: range(0, 1) })) },
          ({ action, always }) => ({
            init: action({}, (s) => {
              s.cells[1]!.value = 1;
            }),
            actions: {
              count: action({}, (s) => {
                if (s.n === last) return false;
                s.n++;
              }),
              swap: action({ i: range(0, 1) }, ({ n, cells }, { i }) => {
                if (n < last) return false;
                [cells[i], cells[1 - i]] = [cells[1 - i]!, cells[i]!];
              }),
            },
            properties: { unmoved: always((s) => s.cells[0]!.value === 0) },
          }),
        ),
    });
    expect(explore(instantiate(swapping))).toMatchObject({
      ending: "violation",
      violations: [{ depth: last + 1 }],
    });
  },
);
