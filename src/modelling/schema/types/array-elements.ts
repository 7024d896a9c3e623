/** The elements of an array, whose indices need not start at 0: their properties in a draft, their paths and their text. */

import {
  collectionPrototype,
  defineHiddenProperty,
  elementsOfAssignedIterable,
  sealCollectionDraft,
} from "../drafts/collection.ts";
import { OutOfRange, StateMisuse } from "../drafts/errors.ts";
import type { RangeType } from "./values.ts";

/**
 * Creates an empty draft for an array of values. JavaScript arrays have no negative indices, so those need a
 * collection.
 */
export function emptyScalarArrayDraft({ low }: RangeType): unknown[] {
  return low < 0 ? Object.create(collectionPrototype) : [];
}

/** Completes the draft by defining each element at its index. */
export function defineDraftElements(
  cells: unknown[],
  index: RangeType,
  elements: readonly PropertyDescriptor[],
): void {
  if (index.low < 0) {
    for (const [i, element] of elements.entries())
      Object.defineProperty(cells, index.low + i, { ...element, enumerable: false });
    sealCollectionDraft(cells);
    return;
  }
  for (const element of [...belowRangeIndexDescriptors(cells, index), ...elements])
    Object.defineProperty(cells, cells.length, element);
  forbidOffsetArrayIteration(cells, index);
  Object.preventExtensions(cells);
}

/** Forbids iterating over an array that starts above 0. The leading `undefined`s would silently corrupt calculations. */
export function forbidOffsetArrayIteration(cells: unknown[], { low }: RangeType): void {
  if (low > 0) defineHiddenProperty(cells, Symbol.iterator, refuseToIterate);
}

function refuseToIterate(this: { readonly $path: string }): never {
  throw new StateMisuse(noElementZeroMessage(this.$path));
}

/** The message for iterating over an array that starts above 0. */
export const noElementZeroMessage = (path: string): string =>
  `${path} has no element 0, with which its iteration would begin: write ${path}.values()`;

/** The properties for the indices below the first: they read as `undefined`, and throw on assignment. */
export function belowRangeIndexDescriptors(
  draft: unknown[],
  index: RangeType,
): readonly PropertyDescriptor[] {
  const { $path: path } = draft as unknown as { readonly $path: string };
  return Array.from({ length: index.low }, (_, i) => ({
    get: () => undefined,
    set: () => void index.encode(i, `${path}.index`),
    enumerable: true,
  }));
}

/** The elements of a value that a body assigns to a whole array: another array's draft, or plain data. */
export function assignedArrayElements(index: RangeType, given: unknown, path: string): unknown[] {
  const all = elementsOfAssignedIterable(given, path);
  const elements = all.length === index.size ? all : all.slice(Math.max(0, index.low));
  if (elements.length !== index.size)
    throw new OutOfRange(`${path}.length`, elements.length, `${index.size}`);
  return elements;
}

/** The path of the i-th element: `acceptors[n2]`. */
export function elementPath(path: string, index: RangeType, i: number): string {
  return `${path}[${index.print(index.decode(i))}]`;
}

export function printElements<V>(
  index: RangeType,
  value: readonly V[],
  type: { print(item: V): string },
): string {
  return `[${value.map((item, i) => `${index.print(index.decode(i))}: ${type.print(item)}`).join(", ")}]`;
}
