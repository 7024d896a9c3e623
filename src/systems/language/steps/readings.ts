/**
 * Finds the variables and fields that a theorem's predicate reads but no step changes. The run does not test the claim on
 * them.
 */

import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import { directSubterms, type Term } from "../compile/control-flow-graph.ts";
import { sameValue, type Value } from "../compile/values.ts";

/** The name of the event that a step changes a client's variable or a committed field of an object. */
const changeOf = (name: string): string => `${name} changed`;

/** The events for the values that differ between `before` and `after`. `names` has the name of each value. */
export function valueChangeEventNames(
  names: readonly string[],
  before: readonly Value[],
  after: readonly Value[],
): string[] {
  return names.flatMap((name, i) => (sameValue(before[i]!, after[i]!) ? [] : [changeOf(name)]));
}

/** A variable of all clients, or a field of one object or of several that a quantifier ranges over. */
interface Reading {
  readonly name: string;
  /** The names under which its changes are counted. */
  readonly parts: readonly string[];
}

/** The names of the variables and fields that the theorem's predicate reads and no step changed. */
export function unchangedVariables(
  theorem: CompiledTheorem,
  told: { readonly [what: string]: number },
): string[] {
  if (!("predicate" in theorem.claim)) return [];
  const unchanged = readingsOf(theorem, theorem.claim.predicate.term, new Map()).filter(({ parts }) =>
    parts.every((part) => told[changeOf(part)] === undefined),
  );
  return [...new Set(unchanged.map(({ name }) => name))];
}

/** The variables and fields that a term reads. `lists` maps the slot of each enclosing quantifier to the list it ranges over. */
function readingsOf(theorem: CompiledTheorem, term: Term, lists: ReadonlyMap<number, Term>): Reading[] {
  const within = (known = lists) => directSubterms(term).flatMap((part) => readingsOf(theorem, part, known));
  switch (term.kind) {
    case "client-variable": {
      const { name } = theorem.application.variables[term.index]!;
      return [{ name, parts: [name] }];
    }
    case "object-field":
      // Over a protocol, the servers commit, and their steps count no changes of fields.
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
  const meant = list === undefined ? [object] : directSubterms(list);
  const objects = meant.flatMap((one) =>
    one.kind === "literal" ? [application.objects[one.value as number]!] : [],
  );
  const [first] = objects;
  if (first === undefined) return [];
  const field = first.type.fields[index]!;
  const name = object.kind === "slot" ? object.name : first.name;
  return [{ name: `${name}.${field}`, parts: objects.map((one) => `${one.name}.${field}`) }];
}
