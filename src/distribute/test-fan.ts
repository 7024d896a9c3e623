/** For tests: a tree of wide states, whose last level fills a great many pieces. */

import { model, system } from "../model/model.ts";
import { array, range } from "../schema/schema.ts";

const CHILDREN = 8;
export const FAN_STATES = (CHILDREN ** 7 - 1) / (CHILDREN - 1);

export default model({
  name: "fan",
  about: "most states are in the last level",
  bounds: {},
  system: () =>
    system({ n: range(0, FAN_STATES - 1), padding: array(200, range(0, 2 ** 30)) }, ({ action }) => ({
      actions: {
        descend: action({ child: range(1, CHILDREN) }, (s, { child }) => {
          const n = s.n * CHILDREN + child;
          if (n >= FAN_STATES) return false;
          s.n = n;
        }),
      },
    })),
});
