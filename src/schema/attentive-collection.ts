/** The attentive drafts of sets, lists and networks; see `attentive.ts`. */

import type { Copies } from "./copies.ts";
import { type Collection, refusal } from "./drafts/collection.ts";
import { type AnyType, Misread } from "./drafts/type.ts";
import type { Method, StrictValues } from "./strict-values.ts";
import { SetPlace } from "./types/set.ts";

/** Methods that put their last argument into the state. */
const STORING = ["add", "send", "push", "set"];
/** Methods that take a test, with the answer that ends them. */
const ASKING = new Map([
  ["some", true],
  ["find", true],
  ["every", false],
  ["count", undefined],
]);

/** The error of flattening a collection. */
export const unopened = (path: string): Misread =>
  new Misread(
    `${path} is no array, so flat, flatMap and concat do not open it: write flatMap((part) => part.values())`,
  );

/** A view of `draft`.  @throws Misread from what misreads it */
export function attentiveCollection(
  type: AnyType,
  draft: Collection,
  values: StrictValues,
  copies?: Copies,
): object {
  const refuse = (): never => {
    throw new Misread(refusal(draft.$path).message);
  };
  const get = (_: object, name: string | symbol): unknown => {
    if (name === Symbol.iterator) return () => iterate(draft, type instanceof SetPlace, values);
    if (name === Symbol.isConcatSpreadable) throw unopened(draft.$path);
    const value: unknown = Reflect.get(draft, name);
    if (typeof value !== "function" || typeof name === "symbol") return values.of(value);
    const method = values.method(draft, value as Method);
    if (type instanceof SetPlace && !type.isReadAtOnce && ASKING.has(name))
      return (test: Method) => method(unchanging(draft, test, ASKING.get(name)));
    if (!STORING.includes(name)) return method;
    return (...given: unknown[]) => {
      method(...given);
      copies?.note(given.at(-1), draft.$path);
    };
  };
  return new Proxy(draft, { get, ownKeys: refuse, getPrototypeOf: refuse });
}

/** A loop sees the elements that were there at its start. It is refused where a JavaScript array or `Set` would show others. */
function* iterate(draft: Collection, isSet: boolean, values: StrictValues): Generator<unknown> {
  const all = draft.values();
  const seen = new Set<unknown>();
  const rest = (elements: unknown[], i: number): unknown[] =>
    isSet ? elements.filter((element) => !seen.has(element)) : elements.slice(i + 1);
  for (const [i, element] of all.entries()) {
    yield values.of(element);
    seen.add(element);
    requireSame(draft, rest(all, i), rest(draft.values(), i));
  }
}

/** `test`, which may change the set only as it gives the `last` answer. */
function unchanging(draft: Collection, test: Method, last: boolean | undefined): Method {
  const all = draft.values();
  return (element) => {
    const answer = test(element);
    if (Boolean(answer) !== last) requireSame(draft, all, draft.values());
    return answer;
  };
}

function requireSame({ $path: path }: Collection, before: unknown[], now: unknown[]): void {
  if (before.length !== now.length || before.some((element, i) => element !== now[i]))
    throw new Misread(`${path} changed during a loop over it: loop over ${path}.values(), which is a copy`);
}
