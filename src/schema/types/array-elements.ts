/** Where the elements stand in the draft of an array, whose indices need not begin at 0. */

import { collection, hide, seal } from "../drafts/collection.ts";
import { Misread } from "../drafts/type.ts";
import type { RangeType } from "./values.ts";

/** Begins the draft of an array of values. No JavaScript array begins below 0, so such a one is a collection with indices. */
export function newCells({ low }: RangeType): unknown[] {
  return low < 0 ? Object.create(collection) : [];
}

/** Completes it: the values stand at their indices. */
export function showElements(
  cells: unknown[],
  index: RangeType,
  elements: readonly PropertyDescriptor[],
): void {
  if (index.low < 0) {
    for (const [i, element] of elements.entries())
      Object.defineProperty(cells, index.low + i, { ...element, enumerable: false });
    seal(cells);
    return;
  }
  for (const element of [...placesBefore(cells, index), ...elements])
    Object.defineProperty(cells, cells.length, element);
  hideIteration(cells, index);
  Object.preventExtensions(cells);
}

/** One that begins above 0 cannot be gone through from 0 on: what came of calculating with `undefined` would pass unnoticed. */
export function hideIteration(cells: unknown[], { low }: RangeType): void {
  if (low > 0) hide(cells, Symbol.iterator, refuseToIterate);
}

function refuseToIterate(this: { readonly $path: string }): never {
  throw new Misread(beginsLate(this.$path));
}

/** What is said to who goes through an array from 0 on that begins above it. */
export const beginsLate = (path: string): string =>
  `${path} has no element 0, with which its iteration would begin: write ${path}.values()`;

/** What stands before the first element of a draft: nothing, where nothing can be put. */
export function placesBefore(draft: unknown[], index: RangeType): readonly PropertyDescriptor[] {
  const { $path: path } = draft as unknown as { readonly $path: string };
  return Array.from({ length: index.low }, (_, i) => ({
    get: () => undefined,
    set: () => void index.encode(i, `${path}.index`),
    enumerable: true,
  }));
}
