/** The strict view of a set, list or network; see `strict-draft.ts`. */

import { inspect } from "node:util";
import { requireElementPredicate } from "../../../schema/drafts/callbacks.ts";
import { type CollectionDraft, fieldwiseUseError } from "../../../schema/drafts/collection.ts";
import { StateMisuse } from "../../../schema/drafts/errors.ts";
import type { AnySchemaType } from "../../../schema/drafts/type.ts";
import { MutableSetType } from "../../../schema/types/set.ts";
import type { DraftObserver } from "./draft-observer.ts";
import type { AnyMethod, StrictValueViews } from "./strict-values.ts";

const WRITING = new Set(["add", "send", "push", "set", "delete", "take", "clear", "shift", "truncate"]);
/** Methods that take a predicate, with the result that ends their loop. */
const ASKING = new Map([
  ["some", true],
  ["find", true],
  ["every", false],
  ["count", undefined],
]);

export function strictCollectionView(
  type: AnySchemaType,
  draft: CollectionDraft,
  values: StrictValueViews,
  observer: DraftObserver,
): object {
  const path = draft.$path;
  const refuse = (): never => {
    throw fieldwiseUseError(path);
  };
  function* iterate(): Generator<unknown> {
    const isBag = type instanceof MutableSetType && type.isBag;
    for (const element of isBag ? unchangedAhead(draft) : (draft as unknown as Iterable<unknown>))
      yield values.of(element);
  }
  const get = (_: object, name: string | symbol): unknown => {
    if (name === Symbol.iterator) return iterate;
    // Node's deep comparisons ask for this in place of the prototype.
    if (name === "constructor") refuse();
    const value: unknown = draft[name as never];
    if (typeof value !== "function" || typeof name === "symbol") return values.of(value);
    const method = values.method(draft, value as AnyMethod, WRITING.has(name) ? path : undefined);
    if (name === "add") return (...given: unknown[]) => method(...given) && view;
    if (!(type instanceof MutableSetType && ASKING.has(name))) return method;
    return (test: AnyMethod, ...further: unknown[]) => {
      // The draft gets a wrapper of the test, which hides its parameters.
      requireElementPredicate(test, path);
      return method(type.isReadAtOnce ? test : unchanging(draft, test, ASKING.get(name)), ...further);
    };
  };
  const set = (_: object, name: string | symbol, value: unknown): boolean => {
    observer.writing?.(path);
    if (Reflect.set(draft, name, value)) return true;
    const advice = name === "length" ? "truncate(…)" : "its methods";
    throw new StateMisuse(`${path}.${String(name)} cannot be assigned: write ${advice}`);
  };
  // `console.log` looks past a proxy at its target, and asks that for index 0.
  const target = { [inspect.custom]: () => draft.values() };
  const has = (_: object, name: string | symbol): boolean => name in draft;
  const view: object = new Proxy(target, {
    get,
    set,
    has,
    ownKeys: refuse,
    getPrototypeOf: refuse,
    deleteProperty: refuse,
  });
  return view;
}

/** A loop over a bag sees the copies that were there at its start, so it may not change those still to come. */
function* unchangedAhead(bag: CollectionDraft): Generator<unknown> {
  const all = bag.values();
  const seen = new Set<unknown>();
  const ahead = (elements: unknown[]): unknown[] => elements.filter((element) => !seen.has(element));
  for (const element of all) {
    yield element;
    seen.add(element);
    requireSame(bag, ahead(all), ahead(bag.values()));
  }
}

/** Wraps `test` so that it may change the set only when it returns `last`, which ends the loop. */
function unchanging(draft: CollectionDraft, test: AnyMethod, last: boolean | undefined): AnyMethod {
  const all = draft.values();
  return (element) => {
    const answer = test(element);
    if (Boolean(answer) !== last) requireSame(draft, all, draft.values());
    return answer;
  };
}

function requireSame({ $path: path }: CollectionDraft, before: unknown[], now: unknown[]): void {
  if (before.length !== now.length || before.some((element, i) => element !== now[i]))
    throw new StateMisuse(
      `${path} changed during a loop over it: loop over ${path}.values(), which is a copy`,
    );
}
