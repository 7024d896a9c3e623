/** Objects with named fields: those of a model's own, and the immutable records of the state. */

import { and, equals, not, or } from "../logic/formulas.ts";
import { type Substitution, simplifierAssuming } from "../logic/quantifiers.ts";
import { possibleTermValues } from "../logic/sums.ts";
import { literal, Term, TRUE } from "../logic/term.ts";
import { SymbolicCompound } from "./compound.ts";
import {
  noteHazard,
  pathConditionSince,
  refuseToProve,
  runUnderCondition,
  symbolicExecution,
} from "./execution.ts";
import { LoopEffectJournal, MutableCell } from "./journal.ts";
import {
  firstMatchingValue,
  mergeValuesByCondition,
  resolveDraftsToValues,
  substituteInValue,
  termsOfValue,
  type Value,
} from "./value.ts";

/** The names that every object has from its prototype. */
const INHERITED = Object.getOwnPropertyNames(Object.prototype);

const INHERITED_REFUSAL = "a proof cannot follow what an object inherits, such as hasOwnProperty: use `in`";

const NO_TABLE = "a proof cannot add a field to an object here: declare all its fields at once, or use a Map";

/** Runs where a body reads a parameter that it lacks.  @param name `undefined` if it is computed */
export type MissingFieldCallback = (name?: string) => void;

export class SymbolicRecord extends SymbolicCompound {
  readonly noun = "an object";
  #own: Map<string, MutableCell>;
  /** Set if it may be the object with the parameters of a body. */
  readonly onAbsence: MissingFieldCallback | undefined;

  constructor(
    entries: Iterable<readonly [string, Value]>,
    isStored = false,
    onAbsence?: MissingFieldCallback,
  ) {
    super(isStored);
    this.onAbsence = onAbsence;
    this.#own = inOrder([...entries].map(([name, value]) => [name, this.#cellFor(value)]));
  }

  get #cells(): ReadonlyMap<string, MutableCell> {
    this.noteUse();
    return this.#own;
  }

  #cellFor(value: Value): MutableCell {
    return new MutableCell(value, this.birth, () => void this.mayChange());
  }

  static of(fields: { readonly [name: string]: Value }): SymbolicRecord {
    return new SymbolicRecord(Object.entries(fields));
  }

  get names(): string[] {
    return [...this.#cells.keys()];
  }

  override get kind(): string {
    return JSON.stringify(this.names);
  }

  get(name: string): Value {
    return this.#cells.get(name)?.value;
  }

  /** `name in this` */
  has(name: string): boolean {
    if (!this.#cells.has(name) && INHERITED.includes(name)) refuseToProve(INHERITED_REFUSAL);
    return this.#cells.has(name);
  }

  override terms(): Term[] {
    return this.entries().flatMap(([, value]) => termsOfValue(value));
  }

  override entries(): [string, Value][] {
    return [...this.#cells].map(([name, { value }]) => [name, value]);
  }

  override merged(condition: Term, other: this): SymbolicRecord {
    const entries = this.entries().map(
      ([name, value]) => [name, mergeValuesByCondition(condition, value, other.get(name))] as const,
    );
    const onAbsence = this.onAbsence ?? other.onAbsence;
    return new SymbolicRecord(entries, this.isStored && other.isStored, onAbsence).chosenFrom(this, other);
  }

  override replaced(replace: Substitution): SymbolicRecord {
    return this.#mapped((value) => substituteInValue(value, replace)).frozen(this);
  }

  override contents(): SymbolicRecord {
    this.noteCopy();
    return this.isStored ? this : this.#mapped(resolveDraftsToValues);
  }

  #mapped(change: (value: Value) => Value): SymbolicRecord {
    const entries = this.entries().map(([name, value]) => [name, change(value)] as const);
    return new SymbolicRecord(entries, this.isStored, this.onAbsence);
  }

  override read(key: Term): Value {
    if (key.literal !== undefined) {
      const name = String(key.literal);
      if (!this.has(name)) this.#noteAbsence(name);
      return this.get(name);
    }
    if (key.sort === "Bool") return super.read(key);
    const inherited = key.sort === "Int" ? [] : INHERITED.filter((name) => !this.#cells.has(name));
    const mayBe = (name: string): boolean => possibleTermValues(key)?.includes(literal(name)) ?? true;
    noteHazard(
      "limit",
      or(...inherited.filter(mayBe).map((name) => equals(key, literal(name)))),
      INHERITED_REFUSAL,
    );
    const isField = (name: Term): boolean => this.#cells.has(String(name.literal));
    const choices = this.#named(key).map(({ when, cell }) => ({ when, value: cell.value }));
    if (!possibleTermValues(key)?.every(isField))
      runUnderCondition(not(or(...choices.map(({ when }) => when))), () => this.#noteAbsence(), undefined);
    return firstMatchingValue([...choices, { when: TRUE, value: undefined }]);
  }

  #noteAbsence(name?: string): void {
    const { isStored, names: fields } = this;
    this.onAbsence?.(name);
    if (isStored && name !== undefined && ![name, ...fields].includes("type"))
      noteHazard("limit", TRUE, `${name} is not a field of the record; it has ${fields.join(", ")}`);
    else
      symbolicExecution.absences.push({
        name,
        isStored,
        fields,
        place: symbolicExecution.place,
      });
  }

  /** The fields that a computed key may name. */
  #named(key: Term): { readonly when: Term; readonly cell: MutableCell }[] {
    return [...this.#cells].flatMap(([name, cell]) => {
      const isWhole = Number.isSafeInteger(Number(name)) && String(Number(name)) === name;
      const own = literal(key.sort === "Int" && isWhole ? Number(name) : name);
      return own.sort === key.sort ? [{ when: equals(key, own), cell }] : [];
    });
  }

  #writeNamed(key: Term, value: Value): void {
    const choices = this.#named(key);
    if (choices.length === 0) refuseToProve(NO_TABLE);
    noteHazard("limit", not(or(...choices.map(({ when }) => when))), NO_TABLE);
    for (const { when, cell } of choices) {
      // In `tally[key]++`, each field then depends only on itself.
      const isOnly = and(...choices.map((other) => (other.cell === cell ? when : not(other.when))));
      runUnderCondition(
        when,
        () => cell.assign(value instanceof Term ? simplifierAssuming(isOnly)(value) : value),
        undefined,
      );
    }
  }

  override write(key: Term, value: Value): void {
    if (!this.mayChange()) return;
    if (key.literal === undefined) {
      this.#writeNamed(key, value);
      return;
    }
    const name = String(key.literal);
    const isCertain = (): boolean =>
      pathConditionSince(this.birth) === TRUE && LoopEffectJournal.around(this.birth) === undefined;
    if (!this.has(name) && !isCertain()) refuseToProve(NO_TABLE);
    if (!this.has(name)) this.#own = inOrder([...this.#cells, [name, this.#cellFor(undefined)]]);
    this.#cells.get(name)!.assign(value);
  }
}

/** An object orders its keys in its own way. */
const inOrder = (cells: readonly (readonly [string, MutableCell])[]): Map<string, MutableCell> =>
  new Map(Object.entries(Object.fromEntries(cells)));
