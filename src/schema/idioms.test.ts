/** Parts of a state, looked at in the ways in which plain data are, against plain data. */

import { expect, test } from "vitest";
import { attentive } from "./attentive.ts";
import { equal } from "./equal.ts";
import { array, range } from "./schema.ts";
import { describeIdioms, drafts } from "./test-idioms.ts";
import type { Cells } from "./types/array.ts";
import { RecordPlace } from "./types/record.ts";

test.each(Object.entries(drafts))(
  "an array that begins above 0 cannot be gone through from 0 on, in %s",
  (_, draftOf) => {
    const type = new RecordPlace({ xs: array(range(1, 2), range(0, 3)), zero: array(2, range(0, 3)) });
    const { xs, zero } = draftOf(type as never, { xs: [3, 1], zero: [3, 1] }) as {
      readonly [name: string]: Cells<number>;
    };
    expect(() => Math.max(...xs!)).toThrow(
      "xs has no element 0, with which its iteration would begin: write xs.values()",
    );
    expect(Math.max(...xs!.values(), ...zero!)).toBe(3);
  },
);

test("One that is looked at closely cannot be gone through by its names or methods either", () => {
  const type = new RecordPlace({ xs: array(range(1, 2), range(0, 3)) });
  const draft = drafts["a replay"](type as never, { xs: [3, 1] });
  const { xs } = attentive(type, draft, {}) as { readonly xs: Cells<number> & readonly number[] };
  for (const look of [
    () => Object.values(xs),
    () => xs.reduce((a, b) => a + b, 0),
    () => xs.every((x) => x > 0),
  ])
    expect(look).toThrow("xs has no element 0");
  expect([xs[1], xs.get(2), xs.values(), equal(xs, xs)]).toEqual([3, 1, [3, 1], true]);
});

describeIdioms(4);
