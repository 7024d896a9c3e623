/** The parts of a symbolic state as bodies and properties see them: records, arrays and lists. `set-draft.ts` has the sets. */

import { itemsOf, mapped, readArray, slice, withItem } from "../code/array-methods.ts";
import { below, equals, not } from "../logic/formulas.ts";
import { isIn } from "../logic/sizes.ts";
import { minus } from "../logic/sums.ts";
import { literal, ONE, type Term, TRUE, ZERO } from "../logic/term.ts";
import { iterate } from "../loops/iterate.ts";
import { NO_EXIT } from "../loops/pass.ts";
import { Native, native } from "../values/callable.ts";
import { hazard, refuse } from "../values/execution.ts";
import { List } from "../values/list.ts";
import { Fields } from "../values/record.ts";
import { interval } from "../values/segment.ts";
import { branch, contentsOf, distribute, integer, is, NEVER, type Value } from "../values/value.ts";
import { Draft, type Position } from "./draft.ts";
import type { Part } from "./layout.ts";
import { type Scalar, taken } from "./scalars.ts";
import { SetDraft } from "./set-draft.ts";
import type { Store } from "./store.ts";
import type { Form } from "./types.ts";

/** What a body gets for the whole state. */
export const draftOf = (root: Part, store: Store): Draft =>
  new RecordDraft({ part: root, store, keys: [], owners: [] });

/** A draft, or the value of an immutable part. */
function partAt(position: Position): Value {
  const { part, store, keys } = position;
  const { form } = part.type;
  if (form.kind === "value") return form.scalar.shape.inflate(store.read(part.leaf, keys));
  const [generation] = store.read(part.generation, keys);
  const own = { ...position, owners: [...position.owners, { part, generation: generation! }] };
  return new { record: RecordDraft, array: ArrayDraft, list: ListDraft, set: SetDraft }[form.kind as "set"](
    own,
  );
}

/** Assigns contents, which have no drafts in them, to a part. */
function fill(position: Position, contents: Value): void {
  const { part, store, keys } = position;
  const { form } = part.type;
  if (form.kind === "value") store.write(part.leaf, keys, taken(form.scalar, contents, part.path));
  else (partAt(position) as Draft).fill(contents);
}

function replace(position: Position, value: Value): void {
  const { part, store, keys } = position;
  const contents = contentsOf(value);
  fill(position, contents);
  if (part.type.form.kind !== "value") store.write(part.generation, keys, [literal(store.nextGeneration())]);
}

class RecordDraft extends Draft {
  override read(key: Term): Value {
    return this.#atField(key, partAt);
  }

  override write(key: Term, value: Value): void {
    this.#atField(key, (position) => void replace(position, value));
  }

  #atField(key: Term, use: (position: Position) => Value): Value {
    const { children, path } = this.position.part;
    if (key.literal !== undefined && !children.has(String(key.literal)))
      refuse(
        `${key.literal} is not a field of ${path || "the state"}; it has ${[...children.keys()].join(", ")}`,
      );
    const choose = ([name, ...others]: readonly string[]): Value => {
      if (name !== undefined)
        return branch(
          is(key, literal(name)),
          () => use(this.child(name)),
          () => choose(others),
        );
      hazard("throws", TRUE, `this is not a field of ${path || "the state"}`);
      return NEVER;
    };
    return choose(key.literal === undefined ? [...children.keys()] : [String(key.literal)]);
  }

  override entries(): [string, Value][] {
    return [...this.position.part.children.keys()].map((name) => [name, partAt(this.child(name))]);
  }

  override contents(): Fields {
    return new Fields(this.entries().map(([name, value]) => [name, contentsOf(value)]));
  }

  fill(contents: Value): void {
    const { children, path } = this.position.part;
    distribute(contents, (one) => {
      if (!(one instanceof Fields) || one.names.some((name) => name !== "type" && !children.has(name)))
        return void hazard("throws", TRUE, `${path} gets a value that is no record with its fields`);
      for (const name of children.keys()) fill(this.child(name), one.get(name));
      return undefined;
    });
  }
}

class ArrayDraft extends Draft {
  get #form(): Form & { kind: "array" } {
    return this.position.part.type.form as Form & { kind: "array" };
  }

  /** The position of an element. It is a hazard if there is none. */
  #element(given: Value): Position {
    const index = integer(given);
    hazard(
      "throws",
      not(isIn(index, this.#form.index.span)),
      `the index is outside ${this.position.part.path}`,
    );
    return this.child("*", index);
  }

  override read(key: Term): Value {
    const { index, element } = this.#form;
    if (key.sort === "Int") {
      if (below(index.span.low, ZERO) === TRUE) refuse("write get(index) on an array with negative indices");
      return branch(
        isIn(key, index.span),
        () => partAt(this.child("*", key)),
        () => undefined,
      );
    }
    if (element.form.kind === "value") {
      if (key.literal === "get") return native((at) => partAt(this.#element(at)));
      if (key.literal === "set") return native((at, value) => replace(this.#element(at), value));
      if (key.literal === "values") return native(() => this.#elements());
    }
    return key.literal === "length" ? index.span.high : readArray(this.items(), key);
  }

  override write(key: Term, value: Value): void {
    replace(this.#element(key), value);
  }

  #indices(): List {
    const { span, isNode } = this.#form.index;
    return new List(interval(span, isNode));
  }

  #elements(): List {
    return mapped(this.#indices(), (index) => partAt(this.child("*", index as Term)));
  }

  items(): List {
    const { part, store } = this.position;
    const { leaf, generation } = part.children.get("*")!;
    hazard(
      "limit",
      not(equals(this.#form.index.span.low, ZERO)),
      `${part.path} does not begin at 0: go through the values() of its index`,
    );
    const items = this.#elements().frozen();
    items.source = () => store.terms(this.#form.element.form.kind === "value" ? leaf : generation);
    return items;
  }

  override contents(): List {
    return this.#elements().contents();
  }

  fill(contents: Value): void {
    const [items, { low, high }] = [itemsOf(contents), this.#form.index.span];
    hazard(
      "limit",
      not(equals(items.length, minus(high, low))),
      `a proof needs one element for each index of ${this.position.part.path}`,
    );
    iterate(this.#indices(), (index) => {
      fill(this.child("*", index as Term), items.at(minus(index as Term, low)));
      return NO_EXIT;
    });
  }
}

class ListDraft extends Draft {
  get #scalar(): Scalar {
    return (this.position.part.type.form as Form & { kind: "list" }).scalar;
  }

  override contents(): List {
    return new List((this.#scalar.shape.inflate(this.terms()) as List).segments);
  }

  items(): List {
    const items = this.contents();
    items.source = () => this.position.store.terms(this.position.part.leaf);
    return items;
  }

  fill(contents: Value): void {
    const { part, store, keys } = this.current;
    store.write(part.leaf, keys, taken(this.#scalar, contents, part.path));
  }

  /** It is a hazard if the list has no such position. */
  #inside(position: Term): Term {
    hazard(
      "throws",
      not(isIn(position, { low: ZERO, high: this.contents().length })),
      `the position is outside ${this.position.part.path}`,
    );
    return position;
  }

  #at(position: Term): Value {
    const items = this.contents();
    return distribute(items.at(this.#inside(items.fromEnd(position))), (item) =>
      item === undefined ? NEVER : item,
    );
  }

  override read(key: Term): Value {
    switch (key.literal) {
      case "length":
        return this.contents().length;
      case "values":
        return native(() => this.contents());
      case "at":
        return native((position) => this.#at(integer(position)));
      case "set":
        return native((position, value) =>
          this.fill(withItem(this.contents(), this.#inside(integer(position)), value)),
        );
      case "push":
      case "send":
        return new Native((given) => {
          this.fill(new List([...this.contents().segments, ...given.segments]));
          return key.literal === "push" ? this.contents().length : undefined;
        });
      case "shift":
        return native(() => {
          const first = this.#at(ZERO);
          this.fill(slice(this.contents(), ONE));
          return first;
        });
      case "truncate":
        return native((length) => {
          hazard("throws", below(integer(length), ZERO), "a length cannot be negative");
          this.fill(this.contents().within({ low: ZERO, high: integer(length) }));
        });
      default:
        return super.read(key);
    }
  }
}
