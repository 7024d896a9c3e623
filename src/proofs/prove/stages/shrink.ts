/** Shrinks a plain state towards the initial one. */

import type { AnySchemaType } from "../../../modelling/schema/drafts/type.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { MutableScalarArrayType } from "../../../modelling/schema/types/array.ts";
import { MutableRecordType } from "../../../modelling/schema/types/record.ts";
import { MutableNestedArrayType } from "../../../modelling/schema/types/rows.ts";
import { tryConvertToState } from "./plain-state.ts";

/** A state that passes `test`, as `state` does, and in which no single part can be simpler. */
export function shrinkState(
  root: MutableRecordType<object, unknown>,
  state: object,
  test: (state: object) => boolean,
): object {
  let best = state;
  let passed = 0;
  // The candidates before `passed` have failed, and come again only after all others.
  for (let hasShrunk = true; hasShrunk; passed = 0) {
    hasShrunk = false;
    for (let all = [...simpler(root, best)]; passed < all.length;) {
      const next = tryConvertToState(root, all[passed]);
      if (next === undefined || !test(next)) passed++;
      else [best, all, hasShrunk] = [next, [...simpler(root, next)], true];
    }
  }
  return best;
}

/** Values that are one change nearer to the initial one, large changes first. Some may lie outside the type. */
function* simpler(type: AnySchemaType, value: unknown): Generator<unknown> {
  if (hasSameJsonText(value, type.initial)) return;
  yield type.initial;
  if (type instanceof MutableRecordType) {
    const record = value as { readonly [name: string]: unknown };
    for (const [name, field] of type.fields)
      for (const one of simpler(field, record[name])) yield { ...record, [name]: one };
  } else if (type instanceof MutableNestedArrayType || type instanceof MutableScalarArrayType) {
    const items = value as unknown[];
    const element = type instanceof MutableNestedArrayType ? type.row : type.item;
    for (const [i, item] of items.entries())
      for (const one of simpler(element, item)) yield items.with(i, one);
  } else yield* smaller(value);
}

/** Plain data with one item less, or one number nearer to zero. */
function* smaller(value: unknown): Generator<unknown> {
  if (typeof value === "number") {
    for (let step = Math.trunc(value / 2); Math.abs(step) > 4; step = Math.trunc(step / 2))
      yield value - step;
    if (value !== 0) yield value - Math.sign(value);
  } else if (Array.isArray(value)) {
    for (const i of value.keys()) yield value.toSpliced(i, 1);
    for (const [i, item] of value.entries()) for (const one of smaller(item)) yield value.with(i, one);
  } else if (typeof value === "object" && value !== null)
    for (const [name, field] of Object.entries(value))
      for (const one of smaller(field)) yield { ...value, [name]: one };
}
