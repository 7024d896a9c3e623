/** For tests: a tree of wide states that share no part, so that the dictionaries of folding fill within a batch. */

import { model, system } from "../model/model.ts";
import { array, range } from "../schema/schema.ts";

export const STATES = 12_000;
const [CELLS, CHILDREN] = [100, 4];

export default model({
  name: "scatter",
  about: "every step changes every word",
  bounds: {},
  system: () =>
    system({ n: range(0, STATES - 1), cells: array(CELLS, range(0, 2 ** 30)) }, ({ action }) => ({
      actions: {
        descend: action({ child: range(1, CHILDREN) }, (s, { child }) => {
          const n = s.n * CHILDREN + child;
          if (n >= STATES) return false;
          s.n = n;
          for (let i = 0; i < CELLS; i++) s.cells.set(i, n * CELLS + i);
        }),
      },
    })),
});
