/** Computes and applies JSON Patches (RFC 6902) with `replace`, `add` and `remove`. It also runs in the browser. */

import { hasSameJsonText } from "./same.ts";

/** One change; the path is a JSON Pointer (RFC 6901). */
export type Operation =
  | { readonly op: "add" | "replace"; readonly path: string; readonly value: unknown }
  | { readonly op: "remove"; readonly path: string };

type Fields = { readonly [name: string]: unknown };

/** The patch that turns `before` into `after`. Parts that both share cost nothing. */
export function jsonPatchBetween(before: unknown, after: unknown, path = ""): Operation[] {
  if (before === after) return [];
  if (Array.isArray(before) && Array.isArray(after)) return patchOfLists(before, after, path);
  if (!isObject(before) || !isObject(after) || !hasSameJsonText(Object.keys(before), Object.keys(after)))
    return hasSameJsonText(before, after) ? [] : [{ op: "replace", path, value: after }];
  return Object.keys(after).flatMap((name) =>
    jsonPatchBetween(
      before[name],
      after[name],
      `${path}/${name.replaceAll("~", "~0").replaceAll("/", "~1")}`,
    ),
  );
}

const isObject = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** Patches only the part between the common prefix and the common suffix. */
function patchOfLists(before: readonly unknown[], after: readonly unknown[], path: string): Operation[] {
  const least = Math.min(before.length, after.length);
  let start = 0;
  while (start < least && hasSameJsonText(before[start], after[start])) start++;
  let end = 0;
  while (end < least - start && hasSameJsonText(before.at(-1 - end), after.at(-1 - end))) end++;
  const [gone, come] = [before.length - end - start, after.length - end - start];
  const both = Math.min(gone, come);
  const operations: Operation[] = [];
  for (let i = start; i < start + both; i++)
    operations.push(...jsonPatchBetween(before[i], after[i], `${path}/${i}`));
  for (let i = start + gone - 1; i >= start + both; i--)
    operations.push({ op: "remove", path: `${path}/${i}` });
  for (let i = start + both; i < start + come; i++)
    operations.push({ op: "add", path: `${path}/${i}`, value: after[i] });
  return operations;
}

/** Applies a patch to a copy of `value` that shares the unchanged parts.  @throws RangeError for a missing path */
export function applyPatch(value: unknown, operations: readonly Operation[]): unknown {
  return operations.reduce((whole, operation) => {
    const names = operation.path.split("/").slice(1);
    return change(
      whole,
      names.map((name) => name.replaceAll("~1", "/").replaceAll("~0", "~")),
      operation,
    );
  }, value);
}

function change(value: unknown, [name, ...rest]: readonly string[], operation: Operation): unknown {
  const missing = (): RangeError => new RangeError(`there is no ${operation.path}`);
  if (name === undefined) {
    if (operation.op !== "replace") throw missing();
    return operation.value;
  }
  const isLast = rest.length === 0;
  if (Array.isArray(value)) {
    const at = name === "-" ? value.length : /^(0|[1-9]\d*)$/.test(name) ? Number(name) : Infinity;
    if (isLast && operation.op === "add" && at <= value.length)
      return value.toSpliced(at, 0, operation.value);
    if (at >= value.length) throw missing();
    if (isLast && operation.op === "remove") return value.toSpliced(at, 1);
    return value.with(at, change(value[at], rest, operation));
  }
  if (!isObject(value)) throw missing();
  if (isLast && operation.op === "add") return { ...value, [name]: operation.value };
  if (!Object.hasOwn(value, name)) throw missing();
  if (isLast && operation.op === "remove")
    return Object.fromEntries(Object.entries(value).filter(([other]) => other !== name));
  return { ...value, [name]: change(value[name], rest, operation) };
}
