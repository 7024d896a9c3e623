/** A plain state as the values of the symbols of a symbolic one. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Interpretation } from "../evaluate/interpretation.ts";
import { type ConcreteDatum, tupleKey } from "../logic/data.ts";
import { equals, not } from "../logic/formulas.ts";
import { literal, type Term } from "../logic/term.ts";
import { runWithinWorkBudget, spendOneWorkStep } from "../logic/work.ts";
import { arbitraryStateTerms, type StateLayoutNode } from "../state/layout.ts";
import type { SymbolicStore } from "../state/store.ts";

/** The terms of a leaf at some indices, or how often a set has an element. */
interface Cell {
  readonly keys: readonly ConcreteDatum[];
  readonly data: readonly ConcreteDatum[];
}

/** For each part without children, its cells by their keys. A set has none for the elements that it lacks. */
export type StateCells = ReadonlyMap<StateLayoutNode, ReadonlyMap<string, Cell>>;

const leavesOf = (part: StateLayoutNode): StateLayoutNode[] =>
  "scalar" in part.type.form ? [part] : [...part.children.values()].flatMap(leavesOf);

/** The bounds must have their values in `world`. */
export function stateCellsOf(world: Interpretation, root: StateLayoutNode, state: object): StateCells {
  const all = new Map(leavesOf(root).map((part) => [part, new Map<string, Cell>()]));
  const visit = (part: StateLayoutNode, keys: readonly ConcreteDatum[], value: unknown): void => {
    spendOneWorkStep();
    const { form } = part.type;
    if (form.kind === "record") {
      for (const [name, child] of part.children) visit(child, keys, Reflect.get(value as object, name));
    } else if (form.kind === "array") {
      const low = world.value(form.index.span.low) as number;
      for (const [i, item] of (value as unknown[]).entries())
        visit(part.children.get("*")!, [...keys, low + i], item);
    } else if (form.kind === "set") {
      for (const element of value as unknown[]) {
        const own = [...keys, ...form.scalar.encode(element)!];
        const copies = (all.get(part)!.get(tupleKey(own))?.data[0] as number | undefined) ?? 0;
        all.get(part)!.set(tupleKey(own), { keys: own, data: [form.isBag ? copies + 1 : true] });
      }
    } else if (form.kind !== "volatile")
      all.get(part)!.set(tupleKey(keys), { keys, data: form.scalar.encode(value)! });
  };
  visit(root, [], state);
  return all;
}

const initialTerms = new WeakMap<StateLayoutNode, readonly Term[]>();

/** Makes the arbitrary state this one. Outside its indices, an array has initial values. */
export function loadCellsIntoInterpretation(world: Interpretation, cells: StateCells): void {
  for (const [part, own] of cells) {
    const initial = getOrCreate(initialTerms, part, () => part.leaf.initial());
    const support = part.leaf.isSet ? [...own.values()].map(({ keys }) => [...keys]) : undefined;
    for (const [i, { details }] of arbitraryStateTerms(part.leaf).entries()) {
      const at = (keys: readonly ConcreteDatum[]): ConcreteDatum =>
        own.get(tupleKey(keys))?.data[i] ?? world.value(initial[i]!);
      world.assign(details.symbol!, { at, support });
    }
  }
}

/** A cell in which a symbolic state is not a plain one. */
export interface CellMismatch {
  readonly part: StateLayoutNode;
  readonly keys: readonly ConcreteDatum[];
  readonly symbolic: readonly ConcreteDatum[];
}

const MAX_STEPS_OF_LISTING = 300_000;

/** @param before the cells of the previous state. Its elements are tried where those of a symbolic set cannot be listed */
export function findCellMismatch(
  world: Interpretation,
  store: SymbolicStore,
  { before, after }: { readonly before: StateCells; readonly after: StateCells },
): CellMismatch | undefined {
  const at = (part: StateLayoutNode, keys: readonly ConcreteDatum[]): CellMismatch => ({
    part,
    keys,
    symbolic: world.with(part.leaf.keys, keys, () => store.terms(part.leaf).map((term) => world.value(term))),
  });
  for (const [part, own] of after)
    for (const { keys, data } of own.values())
      if (tupleKey(at(part, keys).symbolic) !== tupleKey(data)) return at(part, keys);
  for (const [part, own] of after) {
    const { leaf, type } = part;
    const [term] = store.terms(part.leaf);
    if (type.form.kind !== "set") continue;
    const isHeld = type.form.isBag ? not(equals(term!, literal(0))) : term!;
    const members =
      runWithinWorkBudget(MAX_STEPS_OF_LISTING, () => world.solutions(leaf.keys, isHeld)) ??
      [...before.get(part)!.values()].map(({ keys }) => keys).filter((keys) => at(part, keys).symbolic[0]);
    const extra = members.find((keys) => !own.has(tupleKey(keys)));
    if (extra !== undefined) return at(part, extra);
  }
  return undefined;
}
