/**
 * A view of a plain draft that refuses what a packed draft would let pass, such as unknown names on arrays and values, and
 * writes that sloppy-mode code would lose. It is slow, so only the audit uses it.
 */

import { runDiscardingModelReports } from "../../../schema/drafts/alarm.ts";
import type { CollectionDraft } from "../../../schema/drafts/collection.ts";
import { joinFieldPath, OutOfRange, StateMisuse } from "../../../schema/drafts/errors.ts";
import { type AnySchemaType, Scalar } from "../../../schema/drafts/type.ts";
import { isNameProbedByLibraries, unknownFieldError } from "../../../schema/drafts/unknown-names.ts";
import { MutableScalarArrayType } from "../../../schema/types/array.ts";
import { elementPath, noElementZeroMessage } from "../../../schema/types/array-elements.ts";
import { MutableRecordType } from "../../../schema/types/record.ts";
import { MutableNestedArrayType } from "../../../schema/types/rows.ts";
import type { DraftObserver, StrictDraftPart } from "./draft-observer.ts";
import { strictCollectionView } from "./strict-collection.ts";
import { type AnyMethod, StrictValueViews } from "./strict-values.ts";

/** An index, or what a faulty calculation of one gives. */
const INDEX = /^(-?\d.*|NaN|null|undefined)$/;

/** Code writes at an index that an array lacks, or takes `undefined` for the name of a field. */
export class WrongIndex extends StateMisuse {}

/** A strict view of the plain `draft` of a whole state.  @throws Misread from code that misuses the view */
export function strictDraft<D>(root: AnySchemaType, draft: D, observer: DraftObserver = {}): D {
  return new StrictViews(new StrictValueViews(root, observer), observer).of(root, draft as object, "") as D;
}

class StrictViews {
  readonly #values: StrictValueViews;
  readonly #observer: DraftObserver;
  /** By their drafts, so that a part is one object however often it is read. */
  readonly #parts = new WeakMap<object, StrictDraftPart>();

  constructor(values: StrictValueViews, observer: DraftObserver) {
    this.#values = values;
    this.#observer = observer;
  }

  of(type: AnySchemaType, draft: object, path: string): object {
    if (type instanceof MutableRecordType) return this.#record(type, draft, path);
    if (
      type instanceof MutableNestedArrayType ||
      (type instanceof MutableScalarArrayType && type.index.low >= 0)
    )
      return this.#array(type, draft, path);
    return strictCollectionView(type, draft as CollectionDraft, this.#values, this.#observer);
  }

  /** The view that code gets when it reads a field or an element. */
  #inner(type: AnySchemaType, draft: unknown, parent: string, isElement: boolean): unknown {
    this.#observer.reading?.();
    if (type instanceof Scalar) return this.#values.of(draft);
    let part = this.#parts.get(draft as object);
    if (part === undefined) {
      const path = (draft as CollectionDraft).$path;
      const isRow = isElement && type instanceof MutableRecordType;
      part = {
        view: this.of(type, draft as object, path),
        draft: draft as object,
        type,
        path,
        parent,
        isRow,
      };
      this.#parts.set(part.draft, part);
    }
    return this.#observer.part?.(part) ?? part.view;
  }

  #assign(target: object, name: string | symbol, value: unknown, path: string): true {
    this.#observer.writing?.(path);
    // In strict mode, this throws where the caller's own assignment might not.
    (target as { [name: string | symbol]: unknown })[name] = value;
    this.#observer.stored?.(value, path);
    return true;
  }

  #record(type: MutableRecordType<object, unknown>, draft: object, path: string): object {
    const fields = new Map(type.fields);
    const unknown = (name: string): Error =>
      name === "undefined"
        ? new WrongIndex(runDiscardingModelReports(() => unknownFieldError(path, name, type.keys)).message)
        : unknownFieldError(path, name, type.keys);
    return new Proxy(draft, {
      get: (target, name) => {
        const value: unknown = target[name as never];
        if (typeof name === "symbol") return value;
        const field = fields.get(name);
        if (field !== undefined) return this.#inner(field, value, path, false);
        if (name === "$forget") this.#observer.writing?.(path);
        if (name in target || isNameProbedByLibraries(name)) return value;
        throw unknown(name);
      },
      set: (target, name, value) => {
        if (typeof name === "string" && !fields.has(name)) throw unknown(name);
        return this.#assign(target, name, value, joinFieldPath(path, String(name)));
      },
      deleteProperty(_, name) {
        throw new StateMisuse(
          `${joinFieldPath(path, String(name))} cannot be deleted: make it an option, and assign null`,
        );
      },
      ownKeys: (target) => {
        this.#observer.enumerating?.(path);
        return Reflect.ownKeys(target);
      },
    });
  }

  #array(
    type: MutableNestedArrayType<unknown, unknown> | MutableScalarArrayType<unknown>,
    draft: object,
    path: string,
  ): object {
    const { index } = type;
    const element = type instanceof MutableNestedArrayType ? type.row : type.item;
    const fromZero = (): void => {
      if (type instanceof MutableScalarArrayType && index.low > 0)
        throw new StateMisuse(noElementZeroMessage(path));
    };
    const outside = (name: string): OutOfRange =>
      new OutOfRange(`${path}.index`, name === "null" ? null : Number(name), index.domain);
    const resized = (): never => {
      throw new StateMisuse(`${path} is an array of fixed length: assign its elements, or make it a list`);
    };
    return new Proxy(draft, {
      get: (target, name) => {
        const value: unknown = target[name as never];
        this.#observer.asking?.(target, name);
        if (typeof name === "symbol" || name === "length") return value;
        if (value !== undefined && typeof value !== "function" && name !== "$path")
          return this.#inner(element, value, path, true);
        if (INDEX.test(name)) this.#observer.missing?.(() => outside(name));
        else if (typeof value === "function" && Object.hasOwn(target, name))
          return this.#values.method(target, value as AnyMethod, name === "set" ? path : undefined);
        else if (!(name in target) && !isNameProbedByLibraries(name))
          throw new StateMisuse(
            `${name} is not a field of ${path}, which is an array${name === "get" ? `: write ${path}[i]` : ""}`,
          );
        return value;
      },
      set: (target, name, value) => {
        if (name === "length") return value === (target as unknown[]).length || resized();
        if (typeof name === "string" && !Object.hasOwn(target, name))
          throw INDEX.test(name)
            ? new WrongIndex(runDiscardingModelReports(() => outside(name)).message)
            : new StateMisuse(`${path}.${name} is no element of the array`);
        return this.#assign(target, name, value, elementPath(path, index, Number(name) - index.low));
      },
      deleteProperty: resized,
      ownKeys(target) {
        fromZero();
        return Reflect.ownKeys(target);
      },
      has(target, name) {
        if (typeof name === "string" && Number(name) < index.low) fromZero();
        return Reflect.has(target, name);
      },
    });
  }
}
