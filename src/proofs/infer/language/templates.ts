/** The quantifiers with which a clause can begin. */

import { spendWorkSteps } from "../../prove/logic/work.ts";
import { elementFieldTerms } from "./atoms.ts";
import { type ClauseExpression, type QuantifiedVariable, subexpressions } from "./expression.ts";
import type { InferenceVocabulary } from "./signature.ts";
import { availableTerms, binderOver, type CollectionTerm, type TypedBinder } from "./terms.ts";

export interface ClauseTemplate {
  readonly binders: readonly TypedBinder[];
  /** The number of its binders. Those that lead to a set or a list in an array are free. */
  readonly cost: number;
}

const MAX = { cost: 3, indices: 4, binders: 6 };
const STEPS_PER_CHOICE = 20;

/** Far and quantified atoms stand for one more variable. */
export const hasRoomForAnotherBinder = ({ cost, binders }: ClauseTemplate): boolean =>
  cost < MAX.cost && binders.length <= MAX.indices;

/** All templates, cheap ones first. Each has variables for nodes and indices, and then for elements of sets and lists. */
export function clauseTemplatesOf(signature: InferenceVocabulary): ClauseTemplate[] {
  const variable = (at: number, noun: string): QuantifiedVariable => ({
    kind: "variable",
    id: `v${at}`,
    noun,
  });
  const templates: ClauseTemplate[] = [];
  for (const domains of multisets(signature.domains, MAX.indices)) {
    const outer = domains.map(({ domain, form, noun }, i) => ({
      variable: variable(i, noun),
      over: domain,
      form,
    }));
    const placed = availableTerms(signature, outer)
      .collections.filter(needsVariable)
      .map((collection) => ({
        collection,
        indices: indicesOf(collection).map((index) => outer.findIndex((one) => one.variable === index)),
      }))
      .filter(({ indices }) => !indices.includes(-1) && new Set(indices).size === indices.length);
    for (const chosen of multisets(placed, Math.min(MAX.cost, MAX.binders - outer.length))) {
      spendWorkSteps(STEPS_PER_CHOICE);
      const used = [...new Set(chosen.flatMap(({ indices }) => indices))];
      const cost = outer.length - used.length + chosen.length;
      // Variables of one domain are alike, so they are used in their order.
      const isInOrder = used.every(
        (at, i) => outer[at - 1]?.over !== outer[at]!.over || used.slice(0, i).includes(at - 1),
      );
      if (cost > MAX.cost || !isInOrder || chosen.filter(({ indices }) => indices.length > 0).length > 2)
        continue;
      const inner = chosen.map(({ collection }, i) =>
        binderOver(collection, variable(outer.length + i, singular(collection.noun))),
      );
      templates.push({ binders: [...outer, ...inner], cost });
    }
  }
  // A clause about all nodes says more than one about the senders of some messages.
  const elementsIn = ({ binders }: ClauseTemplate): number =>
    binders.filter(({ over }) => over.kind !== "domain").length;
  return templates.sort(
    (a, b) => a.cost - b.cost || a.binders.length - b.binders.length || elementsIn(a) - elementsIn(b),
  );
}

const indicesOf = ({ expression }: CollectionTerm): ClauseExpression[] =>
  subexpressions(expression).flatMap((part) => (part.kind === "element" ? part.index : []));

/** A variable for nodes, with `has`, says all about a set of nodes. */
function needsVariable(collection: CollectionTerm): boolean {
  const fields = elementFieldTerms(collection).map(({ form }) => form);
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
