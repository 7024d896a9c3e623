/** What a predicate reads of the state, and which of that no step of a run changes: of that it says nothing. */

import { partsOfTerm, type Term } from "../compile/code.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import { sameValue, type Value } from "../compile/values.ts";

/** What a step tells that changes a variable of a client, or a field of what is committed of an object. */
export const changeOf = (name: string): string => `${name} changed`;

/** What a step tells that makes `after` of `before`, whose values have these names. */
export function changesOf(
  names: readonly string[],
  before: readonly Value[],
  after: readonly Value[],
): string[] {
  return names.flatMap((name, i) => (sameValue(before[i]!, after[i]!) ? [] : [changeOf(name)]));
}

/** A variable of all clients, or a field of one object or of several that a quantifier ranges over. */
interface Reading {
  readonly name: string;
  /** By what names changes of it are told. */
  readonly parts: readonly string[];
}

/** What the predicate of the theorem reads and no step changed. */
export function unchangedIn(theorem: CompiledTheorem, told: { readonly [what: string]: number }): string[] {
  if (!("predicate" in theorem.claim)) return [];
  const unchanged = readingsOf(theorem, theorem.claim.predicate.term, new Map()).filter(({ parts }) =>
    parts.every((part) => told[changeOf(part)] === undefined),
  );
  return [...new Set(unchanged.map(({ name }) => name))];
}

/** `lists` are those over which quantifiers range, by their slots. */
function readingsOf(theorem: CompiledTheorem, term: Term, lists: ReadonlyMap<number, Term>): Reading[] {
  const within = (known = lists) => partsOfTerm(term).flatMap((part) => readingsOf(theorem, part, known));
  switch (term.kind) {
    case "client-variable": {
      const { name } = theorem.application.variables[term.index]!;
      return [{ name, parts: [name] }];
    }
    case "object-field":
      // Over a protocol, servers commit, and tell nothing of fields.
      return theorem.protocol === undefined ? fieldsRead(theorem, term, lists) : [];
    case "quantifier": {
      const { domain, slot } = term;
      return within(domain.kind === "members" ? new Map([...lists, [slot, domain.list]]) : lists);
    }
    default:
      return within();
  }
}

function fieldsRead(
  { application }: CompiledTheorem,
  { object, index }: Term & { kind: "object-field" },
  lists: ReadonlyMap<number, Term>,
): Reading[] {
  const list = object.kind === "slot" ? lists.get(object.slot) : undefined;
  const meant = list === undefined ? [object] : partsOfTerm(list);
  const objects = meant.flatMap((one) =>
    one.kind === "literal" ? [application.objects[one.value as number]!] : [],
  );
  const [first] = objects;
  if (first === undefined) return [];
  const field = first.type.fields[index]!;
  const name = object.kind === "slot" ? object.name : first.name;
  return [{ name: `${name}.${field}`, parts: objects.map((one) => `${one.name}.${field}`) }];
}
