/** Parts of a state, looked at in the ways in which plain data are, against plain data. */

import { expect, test } from "vitest";
import { strictDraft } from "../../model/audit/strict/strict-draft.ts";
import { equal } from "../equal.ts";
import { array, interned, list, range, record, sequence } from "../schema.ts";
import type { Cells } from "../types/array.ts";
import type { ListDraft } from "../types/list.ts";
import { MutableRecordType } from "../types/record.ts";
import { describeIdioms, drafts } from "./fixtures/idioms.ts";

test.each(Object.entries(drafts))(
  "an array whose indices begin above 0 refuses a loop from index 0, in %s",
  (_, draftOf) => {
    const type = new MutableRecordType({ xs: array(range(1, 2), range(0, 3)), zero: array(2, range(0, 3)) });
    const { xs, zero } = draftOf(type as never, { xs: [3, 1], zero: [3, 1] }) as {
      readonly [name: string]: Cells<number>;
    };
    expect(() => Math.max(...xs!)).toThrow(
      "xs has no element 0, with which its iteration would begin: write xs.values()",
    );
    expect(Math.max(...xs!.values(), ...zero!)).toBe(3);
  },
);

test("in a strict draft, an array that begins above 0 refuses Object.values and array methods", () => {
  const type = new MutableRecordType({ xs: array(range(1, 2), range(0, 3)) });
  const draft = drafts["a replay"](type as never, { xs: [3, 1] });
  const { xs } = strictDraft(type, draft, {}) as { readonly xs: Cells<number> & readonly number[] };
  for (const look of [
    () => Object.values(xs),
    () => xs.reduce((a, b) => a + b, 0),
    () => xs.every((x) => x > 0),
  ])
    expect(look).toThrow("xs has no element 0");
  expect([xs[1], xs.get(2), xs.values(), equal(xs, xs)]).toEqual([3, 1, [3, 1], true]);
});

test.each(Object.entries(drafts))(
  "Negative positions in lists and negative indices of arrays work in %s",
  (_, draftOf) => {
    const type = new MutableRecordType({ log: list(range(0, 3), 3), xs: array(range(-1, 1), range(0, 3)) });
    const { log, xs } = draftOf(type as never, { log: [3, 1], xs: [1, 2, 3] }) as {
      readonly log: ListDraft<number>;
      readonly xs: Cells<number>;
    };
    expect([xs[-1], xs[0], xs[1], ...xs]).toEqual([1, 2, 3, 1, 2, 3]);
    expect([log.at(-1), log.at(-2)]).toEqual([1, 3]);
    expect(() => log.at(-3)).toThrow("log position: -3 is not in 0..1");
  },
);

test("Equal interned values are one object, and so are their equal parts", () => {
  const [one, other] = [interned<readonly object[]>([]), interned<readonly object[]>([])];
  const typed = sequence(record({ x: range(0, 1) }), 2).taken([{ x: 0 }, { x: 0 }], "");
  expect(one.initial).toBe(other.initial);
  expect(one.taken([{ x: 0 }, { x: -0, y: undefined }], "")).toBe(typed);
  expect(other.taken([{ x: 0 }], "")).toContain(typed[0]);
  other.forget();
  expect(other.decode(1)).toContain(typed[0]);
});

test("equal ignores the sign of zero, and the order of a Set or Map", () => {
  expect([equal([0], [-0]), equal([1, 2], new Set([2, 1])), equal([1, 1], new Set([2, 1]))]).toEqual([
    true,
    true,
    false,
  ]);
  expect(equal(new Map().set(1, 2).set(3, 4), new Map().set(3, 4).set(1, 2))).toBe(true);
});

describeIdioms(1);
