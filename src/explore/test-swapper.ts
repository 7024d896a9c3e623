/** For tests: a model that shows only after a hundred steps that it swaps records. */

import { model, system } from "../model/model.ts";
import { range, record } from "../schema/schema.ts";

export default model({
  name: "swapper",
  about: "counts, and then swaps two records",
  bounds: {},
  system() {
    const cell = record({ value: range(0, 1) });
    return system({ n: range(0, 200), a: cell, b: cell }, ({ action }) => ({
      actions: {
        count: action({}, (s) => {
          if (s.n === 200) return false;
          if (s.n++ < 100) s.a.value = 1;
          else [s.a, s.b] = [s.b, s.a];
        }),
      },
    }));
  },
});
