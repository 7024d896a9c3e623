import { expect, test } from "vitest";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { model } from "../../../../modelling/model/model.ts";
import { system } from "../../../../modelling/model/vocabulary.ts";
import { array, node, range } from "../../../../modelling/schema/schema.ts";
import { SnapshotCanonicalizer } from "../../kernel/representatives.ts";
import { fullSymmetryGroups } from "../../reduce/symmetry.ts";

const counters = model({
  name: "counters",
  about: "three nodes with a number each",
  bounds: {},
  system: () =>
    system({ n: array(node(3), range(0, 9)) }, ({ action }) => ({ actions: { rest: action({}, () => {}) } })),
});

test("symmetry applies the same renaming to both states of a step", () => {
  const instance = instantiate(counters);
  const packed = (n: number[]): Int32Array => {
    const words = new Int32Array(instance.words);
    instance.root.store(words, instance.address, { n }, "");
    return words;
  };
  const finding = (before: number[], after: number[]) => ({
    property: "p",
    depth: 1,
    state: packed(before),
    step: { action: 0, after: packed(after) },
  });
  const representatives = new SnapshotCanonicalizer(instance, fullSymmetryGroups(instance));
  expect(representatives.of(finding([3, 1, 2], [3, 9, 2]))).toEqual(finding([1, 2, 3], [9, 2, 3]));
});
