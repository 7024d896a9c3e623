/** Rebinds the parts of a state that `chosen` returns, because a body must get them from the draft that it runs on. */

import { isHashConsed } from "./plain/hash-consing.ts";

/** Runs code so that whoever watches a draft does not see what it reads. */
export type RunUnwatched = <T>(code: () => T) => T;

/** `value`, with each part of a state in it replaced by the part of `draft` that has the same path. */
export function rebindStatePartsToDraft<V>(
  draft: unknown,
  value: V,
  unwatched: RunUnwatched = (code) => code(),
): V {
  const find = (path: string): unknown =>
    unwatched(() => keysTo(draft, path))?.reduce((part, key) => Reflect.get(part as object, key), draft);
  return rebound(find, value, 0, undefined);
}

/** Deeper objects are remembered, since constants may refer to each other. */
const USUAL_DEPTH = 3;

function rebound<V>(
  find: (path: string) => unknown,
  value: V,
  depth: number,
  known: Map<unknown, unknown> | undefined,
): V {
  if (typeof value !== "object" || value === null) return value;
  if ("$path" in value) return ((typeof value.$path === "string" && find(value.$path)) || value) as V;
  const isArray = Array.isArray(value);
  if (isHashConsed(value) || !(isArray || Object.getPrototypeOf(value) === Object.prototype)) return value;
  if (known?.has(value)) return known.get(value) as V;
  const seen = depth === USUAL_DEPTH ? new Map<unknown, unknown>() : known;
  seen?.set(value, value);
  let copy: V | undefined;
  for (const name in value) {
    const own = rebound(find, value[name], depth + 1, seen);
    if (Object.is(own, value[name])) continue;
    copy ??= (isArray ? [...value] : { ...value }) as V;
    copy[name] = own;
    seen?.set(value, copy);
  }
  return copy ?? value;
}

function keysTo(part: unknown, path: string): string[] | undefined {
  if (typeof part !== "object" || part === null) return undefined;
  // A packed array of places does not know its path.
  const own = "$path" in part ? (part.$path as string) : Array.isArray(part) ? "" : undefined;
  if (own === path) return [];
  if (own === undefined || !(own === "" || path.startsWith(`${own}.`) || path.startsWith(`${own}[`)))
    return undefined;
  for (const [key, inner] of Object.entries(part)) {
    const rest = keysTo(inner, path);
    if (rest !== undefined) return [key, ...rest];
  }
  return undefined;
}
