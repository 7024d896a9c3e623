/**
 * Detects code that expects `===` or `includes` to compare contents. A part of the state is never the same object as another
 * part, a value, or the constant that was assigned to it. Where code has seen equal objects, it runs again with one object for
 * all of them, and must do the same. Records in arrays stay apart from each other, because `peer !== me` is a valid test.
 */

import { StateMisuse } from "../../schema/drafts/errors.ts";
import { equal } from "../../schema/equal.ts";
import { canonicalTextOf, canonicalTextOfValue } from "./content.ts";
import { type ModelConstants, nonStateObjectsIn } from "./model-constants.ts";
import { isValueLikeRecordType, typeSortKey } from "./sorts.ts";
import type { StrictDraftPart } from "./strict/draft-observer.ts";

export const COMPARE_BY_EQUAL_ADVICE =
  "parts of the state are never the same object as other parts, values or constants: compare them by equal(a, b), which muchado exports, not by === or includes";

/**
 * Which objects code gets for parts and values:
 * * `own`: each part is itself, as in a search.
 * * `bare`: likewise, and a value is not behind a strict view.
 * * `shared`: equal things are one object.
 * * `shared with values`: likewise, but two parts never are.
 * * `shared if flat`: like `shared`, but an object that the run has stored stands for nothing if it holds further objects.
 * * `apart`: a part is a new object each time that it is read.
 */
export type ObjectIdentityMode =
  "own" | "bare" | "shared" | "shared with values" | "shared if flat" | "apart";

/** Each part is compared with at most this many others. */
const MAX_PARTS = 64;

/** A group of equal things that one object represents. */
interface Group {
  readonly shown: object;
  /** The data behind that object, without the checks of a strict view. */
  readonly data: object;
  /** The content of a value or constant. That of a part can change. */
  readonly content: string | undefined;
  readonly parts: ShownPart[];
  size: number;
}

/** `state` tells the two states of a step apart. */
type ShownPart = Pick<StrictDraftPart, "draft" | "type" | "path" | "isRow"> & { readonly state: number };

/** Chooses the objects that one run of model code gets. */
export class ObjectIdentityChooser {
  /** Whether the run has seen different objects that are equal. */
  hasEquals = false;
  /** The paths that the run has written to. */
  readonly written: string[] = [];
  readonly #identities: ObjectIdentityMode;
  readonly #constants: ModelConstants;
  readonly #keepsOrder: boolean;
  readonly #groupOf = new Map<object, Group>();
  readonly #ofValues = new Map<string, Group>();
  readonly #ofParts: Group[] = [];
  /** What the run has put into the state. */
  readonly #stored: object[] = [];
  #enumerated: Set<string | undefined> | undefined;

  /** @param own the same code's run with its own objects */
  constructor(identities: ObjectIdentityMode, constants: ModelConstants, own?: ObjectIdentityChooser) {
    this.#keepsOrder = own !== undefined && own.#enumerated !== undefined;
    this.#identities = identities;
    this.#constants = constants;
    // The code may store these into a sealed constant, which cannot be locked, and then write to them.
    if (own !== undefined) constants.protect(own.#stored);
  }

  /** The paths of the parts that share their object with something else. */
  get sharedPaths(): string[] {
    const groups = [...new Set(this.#groupOf.values())].filter(({ size }) => size > 1);
    return groups.flatMap(({ parts }) => parts.map(({ path }) => path));
  }

  part(part: StrictDraftPart, state: number): object {
    if (this.#identities === "bare") return part.view;
    if (this.#identities === "apart") return part.isRow ? part.view : new Proxy(part.view, {});
    const known = this.#groupOf.get(part.view);
    if (known !== undefined) return this.#shown(known, part.view);
    // Code that copies a record field by field would make one copy of two parts.
    if (typeSortKey(part.type) === undefined || this.#enumerated?.has(part.parent)) return part.view;
    const own = { draft: part.draft, type: part.type, path: part.path, isRow: part.isRow, state };
    const group = this.#groupFor(own) ?? this.#begin(part.view, part.draft, undefined);
    if (!this.#hasOrderOf(group, part.draft)) return part.view;
    group.parts.push(own);
    return this.#join(group, part.view);
  }

  value(view: object, value: object): object {
    if (this.#identities === "bare") return value;
    const known = this.#groupOf.get(view);
    if (known !== undefined) return this.#shown(known, view);
    const content = canonicalTextOfValue(value);
    const group =
      this.#ofValues.get(content) ??
      this.#ofConstant(content) ??
      this.#ofParts.find(
        ({ parts: [part] }) => isValueLikeRecordType(part!.type) && equal(part!.draft, value),
      ) ??
      this.#begin(view, value, content);
    return this.#hasOrderOf(group, value) ? this.#join(group, view) : view;
  }

  /** @throws Misread if the write would go to one object that stands for several */
  writing(path: string): void {
    this.written.push(path);
    if (
      this.#identities.startsWith("shared") &&
      this.sharedPaths.some((shared) => pathsOverlap(shared, path))
    )
      throw new StateMisuse(COMPARE_BY_EQUAL_ADVICE);
  }

  /** Whether the run has put an object into the state, to which a part may be equal. */
  get hasStored(): boolean {
    return this.#stored.length > 0;
  }

  stored(value: unknown): void {
    if (typeof value === "object" && value !== null && !("$path" in value)) this.#stored.push(value);
  }

  enumerating(path: string | undefined): void {
    this.#enumerated ??= new Set();
    this.#enumerated.add(path);
  }

  #groupFor(part: ShownPart): Group | undefined {
    const accepts = (group: Group): boolean => group.parts.every((other) => this.#canShare(part, other));
    const rivals = this.#ofParts.filter(
      (group) => typeSortKey(group.parts[0]!.type) === typeSortKey(part.type) && accepts(group),
    );
    const mayBeValue =
      isValueLikeRecordType(part.type) &&
      (this.#ofValues.size > 0 || this.#constants.size > 0 || this.hasStored);
    if (rivals.length === 0 && !mayBeValue) return undefined;
    const content = canonicalTextOf(part.draft);
    const ofValue = mayBeValue
      ? (this.#ofValues.get(content) ?? this.#ofConstant(content, { isPart: true }))
      : undefined;
    if (ofValue !== undefined && accepts(ofValue)) return ofValue;
    return rivals.find(({ parts }) => canonicalTextOf(parts[0]!.draft) === content);
  }

  /** Whether the code cannot tell `data` from that of the group by the order of their fields. */
  #hasOrderOf(group: Group, data: object): boolean {
    return !this.#keepsOrder || JSON.stringify(group.data) === JSON.stringify(data);
  }

  #canShare(one: ShownPart, other: ShownPart): boolean {
    if (this.#identities === "shared with values") return false;
    return !(one.isRow && other.isRow) || (one.state !== other.state && one.path === other.path);
  }

  #ofConstant(content: string, { isPart = false } = {}): Group | undefined {
    const constant = this.#constantWith(content);
    if (constant === undefined || this.#hasEqualCopies(constant, isPart)) return undefined;
    // The state has taken a copy of such a part, which later writes do not reach.
    if (objectsIn(constant).some((one) => "$path" in one)) return undefined;
    if (this.#identities !== "own") this.#constants.lock(constant);
    const group = this.#begin(constant, constant, content);
    group.size++;
    return group;
  }

  #constantWith(content: string): object | undefined {
    const stored = this.#stored.length === 0 ? [] : [...nonStateObjectsIn(this.#stored)].slice(1);
    const fit =
      this.#identities === "shared if flat" ? stored.filter((own) => objectsIn(own).length === 0) : stored;
    return fit.findLast((own) => this.#constants.lend(own, content)) ?? this.#constants.withContent(content);
  }

  /**
   * Whether an object within it is equal to another one, a constant or a value, but not the same. It cannot stand for a value, in
   * which it would be. The fields of a record that is a part may be parts too, so there only values count.
   */
  #hasEqualCopies(constant: object, isPart: boolean): boolean {
    const inner = objectsIn(constant);
    const contents = inner.map((one) => canonicalTextOf(one));
    const hasValues = !isPart || Array.isArray(constant);
    if (hasValues && new Set(contents).size < inner.length) return true;
    const standingFor = (content: string): object | undefined =>
      this.#ofValues.get(content)?.shown ?? (hasValues ? this.#constantWith(content) : undefined);
    return inner.some((one, i) => (standingFor(contents[i]!) ?? one) !== one);
  }

  #begin(shown: object, data: object, content: string | undefined): Group {
    const group = { shown, data, content, parts: [], size: 0 };
    if (content !== undefined) this.#ofValues.set(content, group);
    else if (this.#ofParts.length < MAX_PARTS) this.#ofParts.push(group);
    return group;
  }

  #join(group: Group, view: object): object {
    this.#groupOf.set(view, group);
    if (++group.size > 1) this.hasEquals = true;
    return this.#shown(group, view);
  }

  #shown({ shown }: Group, view: object): object {
    return this.#identities === "own" ? view : shown;
  }
}

/** All that lie within an object of the model's own, but not those within parts and values. */
const objectsIn = (object: object): object[] =>
  [...new Set([...nonStateObjectsIn(object)].flatMap(Object.values))].filter((one) => Object(one) === one);

/** Whether one path is the other, or leads to a part of it. */
export function pathsOverlap(a: string, b: string): boolean {
  const [short, long] = a.length < b.length ? [a, b] : [b, a];
  return short === "" || (long.startsWith(short) && !/\w/.test(long[short.length] ?? ""));
}
