/** Lays out the type of a state as leaves, and gives them the symbols of an arbitrary state of that type. */

import { and, atMost, implies, ite, lexicographicallyLess, or, tuplesEqual } from "../logic/formulas.ts";
import { forall, makeSubstitution } from "../logic/quantifiers.ts";
import { plus } from "../logic/sums.ts";
import { FALSE, FunctionSymbol, freshVariable, ONE, Term, TRUE, ZERO } from "../logic/term.ts";
import { symbolicExecution } from "../values/execution.ts";
import { integerSpanSegments } from "../values/segment.ts";
import { declareSymbolsForType, type TermTuple } from "./scalars.ts";
import type { StateLeaf } from "./store.ts";
import type { IndexRange, SymbolicType, SymbolicTypeStructure } from "./types.ts";

/** A field or an element of the state. */
export interface StateLayoutNode {
  readonly type: SymbolicType;
  /** `nodes[*].promised` */
  readonly path: string;
  /** The indices of the arrays around this part; `keys` has a variable for each. */
  readonly indices: readonly IndexRange[];
  readonly keys: TermTuple;
  /** Its fields, or its element as `*`. */
  readonly children: ReadonlyMap<string, StateLayoutNode>;
  /** Fields that can be read, but are not among the keys of its draft. */
  readonly unlisted?: readonly string[];
  /** Its contents, unless it has children. */
  readonly leaf: StateLeaf;
  /** Counts how often it is replaced whole, which retires its drafts. */
  readonly generation: StateLeaf;
  /** For a set at a small size: terms for all elements that an arbitrary state has, in which `keys` are free. */
  readonly slots: readonly TermTuple[] | undefined;
  /** For a set that has a flag for each possible element: those elements. */
  readonly listed?: readonly TermTuple[] | undefined;
}

/** The terms of each leaf in an arbitrary state. */
const arbitrary = new WeakMap<StateLeaf, TermTuple>();

export const arbitraryStateTerms = (leaf: StateLeaf): TermTuple => arbitrary.get(leaf) ?? leaf.initial();

/** How sets are written out at a small size; see `Size`. */
interface SetRoom {
  readonly slots: number;
  readonly hasFlags: boolean;
}

export function layOutState(
  type: SymbolicType,
  room: SetRoom,
  path = "",
  indices: readonly IndexRange[] = [],
): StateLayoutNode {
  const { form } = type;
  const keys = indices.map(() => freshVariable("Int"));
  const children = new Map<string, StateLayoutNode>();
  if (form.kind === "record")
    for (const [name, field] of form.fields)
      children.set(name, layOutState(field, room, path ? `${path}.${name}` : name, indices));
  if (form.kind === "array")
    children.set("*", layOutState(form.element, room, `${path}[*]`, [...indices, form.index]));
  const part = {
    type,
    path,
    indices,
    keys,
    children,
    generation: { keys, isGeneration: true, initial: () => [ZERO] },
    slots: undefined,
  };
  if (form.kind === "set") return { ...part, ...layOutSet(part, form, room) };
  if (!("scalar" in form)) return { ...part, leaf: { keys, initial: () => [] } };
  const leaf = { keys, initial: form.scalar.initial };
  const terms = applySymbols(declareSymbolsForType(form.scalar, nameOf(path), keys.length), keys);
  stateEverywhere(part, terms, form.scalar.allows(terms));
  arbitrary.set(leaf, terms);
  return { ...part, leaf };
}

type Site = Pick<StateLayoutNode, "path" | "indices" | "keys">;

const nameOf = (path: string): string => path.replaceAll("[*]", "");
const applySymbols = (symbols: readonly FunctionSymbol[], keys: TermTuple): TermTuple =>
  symbols.map((symbol) => symbol.of(...keys));

/** States a fact about `terms` at all indices. Outside the indices, the symbols may as well have the initial values. */
function stateEverywhere({ indices, keys }: Site, terms: TermTuple, fact: Term, more: TermTuple = []): void {
  let all = fact;
  if (
    symbolicExecution.isFinite &&
    indices.every(({ span }) => integerSpanSegments(span)[0]?.binders.length === 0)
  ) {
    for (const [i, { span }] of indices.entries())
      all = and(
        ...integerSpanSegments(span).map(({ item }) => makeSubstitution([keys[i]!], [item as Term])(all)),
      );
    all = forall(more, all);
  } else
    all = forall(
      [...keys, ...more],
      fact,
      terms.map((term) => [term]),
    );
  for (const { details } of terms) details.symbol!.state(all);
}

/** Sets with at most so many possible elements have a flag for each. */
const MAX_LISTED = { finite: 32, otherwise: 12 };

/** The possible elements of a set, if they are few. */
function listedElements(
  { scalar: { few }, isBag, capacity }: SymbolicTypeStructure & { kind: "set" },
  { hasFlags }: SetRoom,
): readonly TermTuple[] | undefined {
  const most = MAX_LISTED[symbolicExecution.isFinite ? "finite" : "otherwise"];
  const areFew = capacity === undefined && few !== undefined && few.length <= most;
  return !isBag && (areFew || hasFlags) ? few : undefined;
}

function layOutSet(
  site: Site,
  form: SymbolicTypeStructure & { kind: "set" },
  room: SetRoom,
): Pick<StateLayoutNode, "leaf" | "slots" | "listed"> {
  const { scalar, isBag, capacity } = form;
  const element = scalar.shape.sorts.map(freshVariable);
  const leaf = { keys: [...site.keys, ...element], isSet: true, initial: () => [isBag ? ZERO : FALSE] };
  const listed = listedElements(form, room);
  if (symbolicExecution.isFinite && listed === undefined) {
    const count = Math.min(room.slots, capacity instanceof Term ? (capacity.literal as number) : Infinity);
    const slots = slotsFor(site, form, count);
    const matches = slots.map(([isUsed, ...terms]) => and(isUsed!, tuplesEqual(terms, element)));
    arbitrary.set(leaf, [isBag ? plus(...matches.map((one) => ite(one, ONE, ZERO))) : or(...matches)]);
    return { leaf, slots: slots.map(([, ...terms]) => terms) };
  }
  const has = new FunctionSymbol(
    nameOf(site.path),
    leaf.keys.map(({ sort }) => sort),
    isBag ? "Int" : "Bool",
  ).of(...leaf.keys);
  const fact = isBag
    ? and(atMost(ZERO, has), implies(atMost(ONE, has), scalar.allows(element)))
    : implies(has, scalar.allows(element));
  if (!symbolicExecution.isFinite) stateEverywhere(site, [has], fact, element);
  arbitrary.set(leaf, [has]);
  return { leaf, slots: undefined, listed };
}

/** For each slot, whether it is used, and the terms of its element. Used slots come first, in the order of their elements. */
function slotsFor(
  site: Site,
  { scalar, isBag }: SymbolicTypeStructure & { kind: "set" },
  count: number,
): TermTuple[] {
  const name = nameOf(site.path);
  const slots = Array.from({ length: count }, () => {
    const isUsed = new FunctionSymbol(
      name,
      site.keys.map(() => "Int"),
      "Bool",
    );
    return applySymbols([isUsed, ...declareSymbolsForType(scalar, name, site.keys.length)], site.keys);
  });
  const facts = slots.map(([isUsed, ...terms], i) => {
    const [wasUsed = TRUE, ...earlier] = slots[i - 1] ?? [];
    const isInOrder = i === 0 ? TRUE : lexicographicallyLess(scalar.keys(earlier), scalar.keys(terms));
    return and(
      scalar.allows(terms),
      implies(isUsed!, and(wasUsed, or(isInOrder, isBag && i > 0 ? tuplesEqual(earlier, terms) : FALSE))),
    );
  });
  stateEverywhere(site, slots.flat(), and(...facts));
  return slots;
}
