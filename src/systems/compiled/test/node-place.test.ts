import { expect, test } from "vitest";
import { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import { BitAllocator } from "../../../modelling/schema/drafts/layout.ts";
import { noAccessPatterns } from "../../../modelling/schema/drafts/replaced-parts.ts";
import { array, range } from "../../../modelling/schema/schema.ts";
import { PackedNodeRecordType, packedBitsOf } from "../node-place.ts";

test("saving and restoring a node's bits also restores an array that an action already refers to", () => {
  const place = new PackedNodeRecordType({ acks: array(2, range(0, 3)) });
  const unit = new GeneratedCodeUnit(
    new Int32Array(2),
    undefined,
    { ...noAccessPatterns(), indexesArrays: true },
    true,
  );
  const address = JSON.stringify(place.allocate(new BitAllocator(32)));
  const node = unit.evaluate<{ acks: number[] }>(`${place.accessor(unit)}("node", ${address})`);
  const { acks } = node;
  const bits = packedBitsOf(node)!;
  const saved = [0];
  acks[0] = 3;
  bits.load(saved, 0);
  acks[0] = 1;
  bits.store(saved, 0);
  expect(acks[0]).toBe(3);
});
