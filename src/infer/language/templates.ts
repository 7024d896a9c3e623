/** The quantifiers with which a clause can begin. */

import { fieldsOf } from "./atoms.ts";
import { mentions, partsOf, type Variable } from "./expression.ts";
import type { Signature } from "./signature.ts";
import { binderOver, type Collection, type TypedBinder, termsOf } from "./terms.ts";

export interface Template {
  readonly binders: readonly TypedBinder[];
  /** The number of its binders. One that only leads to a set or list in an array is free. */
  readonly cost: number;
}

const MAX_COST = 3;

/** All templates, cheap ones first. Each has variables for nodes and indices, and then for elements of sets and lists. */
export function templatesOf(signature: Signature): Template[] {
  const variable = (at: number, noun: string): Variable => ({ kind: "variable", id: `v${at}`, noun });
  const templates: Template[] = [];
  for (const domains of multisets(signature.domains, MAX_COST)) {
    const outer = domains.map(({ domain, form, noun }, i) => ({
      variable: variable(i, noun),
      over: domain,
      form,
    }));
    const indicesOf = ({ expression }: Collection): number =>
      outer.filter((one) => mentions(expression, one.variable)).length;
    const isPlain = (collection: Collection): boolean =>
      indicesOf(collection) ===
      partsOf(collection.expression).filter(({ kind }) => kind === "element").length;
    const collections = termsOf(signature, outer).collections.filter(
      (one) => isPlain(one) && needsVariable(one),
    );
    for (const chosen of multisets(collections, MAX_COST + 1 - outer.length)) {
      const inner = chosen.map((one, i) =>
        binderOver(one, variable(outer.length + i, one.tag ?? singular(one.name))),
      );
      const cost = outer.length + inner.length - Number(chosen.some((one) => indicesOf(one) > 0));
      if (cost <= MAX_COST) templates.push({ binders: [...outer, ...inner], cost });
    }
  }
  return templates.sort((a, b) => a.cost - b.cost || a.binders.length - b.binders.length);
}

/** A variable for nodes, with `has`, says all about a set of nodes. */
function needsVariable(collection: Collection): boolean {
  const fields = fieldsOf(collection).map(({ form }) => form);
  const grows = fields.some((form) =>
    form.kind === "name" ? !form.names && form.sort !== "flag" : form.prefix === undefined,
  );
  return collection.form.kind === "list" || fields.length > 1 || grows;
}

/** The ways to choose at most so many items, with repetition. */
function multisets<T>(items: readonly T[], most: number): T[][] {
  const longer =
    most === 0
      ? []
      : items.flatMap((item, i) => multisets(items.slice(i), most - 1).map((rest) => [item, ...rest]));
  return [[], ...longer];
}

export const singular = (name: string): string => name.replace(/ies$/, "y").replace(/(?<=[^su])s$/, "");
