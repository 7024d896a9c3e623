/** What the drafts of a symbolic state have in common. A draft is a position in the state, so it sees later writes. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { ite, not, tuplesEqual } from "../logic/formulas.ts";
import type { Substitution } from "../logic/quantifiers.ts";
import { literal, type Term } from "../logic/term.ts";
import { noteHazard, refuseToProve } from "../values/execution.ts";
import { SymbolicObject, type Value } from "../values/value.ts";
import type { StateLayoutNode } from "./layout.ts";
import type { TermTuple } from "./scalars.ts";
import type { SymbolicStore } from "./store.ts";

export interface StateLocation {
  readonly part: StateLayoutNode;
  readonly store: SymbolicStore;
  /** The indices of the arrays around the part. */
  readonly keys: TermTuple;
  /** The parts on the way here, with the generations that they had. */
  readonly owners: readonly { readonly part: StateLayoutNode; readonly generation: Term }[];
}

const kinds = new WeakMap<SymbolicStore, Map<StateLayoutNode, object>>();

export abstract class SymbolicDraft extends SymbolicObject {
  readonly noun: string;
  override readonly isDraft = true;
  readonly position: StateLocation;

  constructor(position: StateLocation) {
    super();
    this.noun = position.part.path || "the state";
    this.position = position;
  }

  /** Assigns contents, which have no drafts in them. */
  abstract fill(contents: Value): void;

  override get isInInnerArray(): boolean {
    return this.position.keys.length > 1;
  }

  override get kind(): object {
    const { store, part } = this.position;
    return getOrCreate(
      getOrCreate(kinds, store, () => new Map<StateLayoutNode, object>()),
      part,
      () => ({}),
    );
  }

  override merged(condition: Term, { position: other }: this): SymbolicDraft {
    const theirs = [...other.keys, ...other.owners.map(({ generation }) => generation)];
    return this.replaced((term) => ite(condition, term, theirs.shift()!));
  }

  override replaced(replace: Substitution): SymbolicDraft {
    const { keys, owners } = this.position;
    const moved = {
      keys: keys.map(replace),
      owners: owners.map(({ part, generation }) => ({ part, generation: replace(generation) })),
    };
    return new (this.constructor as new (position: StateLocation) => SymbolicDraft)({
      ...this.position,
      ...moved,
    });
  }

  /** Its position. It is a hazard if the part was replaced since the draft was made, because a real draft keeps the old value. */
  protected get current(): StateLocation {
    const { store, keys, owners } = this.position;
    const now = owners.map(({ part }) => store.read(part.generation, keys.slice(0, part.keys.length))[0]!);
    const message = `a proof cannot use ${this.noun} through a variable after it was replaced: copy its fields first`;
    noteHazard(
      "limit",
      not(
        tuplesEqual(
          now,
          owners.map(({ generation }) => generation),
        ),
      ),
      message,
    );
    return this.position;
  }

  protected child(name: string, ...index: TermTuple): StateLocation {
    const { current } = this;
    return { ...current, part: current.part.children.get(name)!, keys: [...current.keys, ...index] };
  }

  /** The terms of its own leaf. */
  protected leafTerms(element: TermTuple = []): TermTuple {
    const { part, store, keys } = this.current;
    return store.read(part.leaf, [...keys, ...element]);
  }

  /** Resets the volatile fields in it. */
  forget(): void {
    const { part, store, keys } = this.current;
    const reset = (inner: StateLayoutNode, isLost: boolean): boolean => {
      const { form } = inner.type;
      if (!isLost && "scalar" in form && form.scalar.isVolatile)
        refuseToProve(`a proof cannot forget a field within a value of ${inner.path}: assign the value`);
      if (isLost && "scalar" in form) store.write(inner.leaf, keys, inner.leaf.initial());
      const resets = [...inner.children].map(([name, child]) =>
        reset(child, isLost || (form.kind === "record" && form.volatile.has(name))),
      );
      return isLost || resets.includes(true);
    };
    const hasVolatile = part.type.form.kind === "record" && reset(part, false);
    noteHazard("throws", literal(!hasVolatile), "forget() takes a record of the state with volatile fields");
  }
}
