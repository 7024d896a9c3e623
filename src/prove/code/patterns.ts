/** Destructuring, in declarations, parameters and assignments. */

import type { AssignmentProperty, Expression, Identifier, MemberExpression, Pattern, Property } from "acorn";
import { literal } from "../logic/term.ts";
import { forked, hazard, refuse } from "../values/execution.ts";
import { Fields } from "../values/record.ts";
import { concatenated } from "../values/texts.ts";
import { distribute, expecting, fixedText, holdsOf, isNullish, Thing, type Value } from "../values/value.ts";
import { itemsOf, slice } from "./lists.ts";
import { field } from "./members.ts";

/** What a pattern needs from the code around it. */
export interface Destination {
  evaluate(expression: Expression): Value;
  store(target: Identifier | MemberExpression, value: Value): void;
}

export function keyOf(
  { key, computed }: Property | AssignmentProperty,
  evaluate: Destination["evaluate"],
): string {
  return key.type === "Identifier" && !computed ? key.name : fixedText(concatenated([evaluate(key)]));
}

export function destructure(pattern: Pattern, value: Value, to: Destination): void {
  switch (pattern.type) {
    case "Identifier":
    case "MemberExpression":
      to.store(pattern, value);
      break;
    case "AssignmentPattern":
      forked(
        holdsOf(value, (one) => literal(one === undefined)),
        "the need for a default",
      );
      destructure(
        pattern.left,
        distribute(value, (one) => (one === undefined ? to.evaluate(pattern.right) : one)),
        to,
      );
      break;
    case "ArrayPattern": {
      const items = itemsOf(value);
      const { version } = items;
      for (const [i, element] of pattern.elements.entries()) {
        // The items of a part of the state are a copy, which does not see later writes.
        if (items.source !== undefined && items.hasChangedSince(version))
          refuse("this changes the array that it takes apart: take apart a copy, such as values()");
        if (element?.type === "RestElement") destructure(element.argument, slice(items, literal(i)), to);
        else if (element) destructure(element, items.at(literal(i)), to);
      }
      break;
    }
    case "ObjectPattern": {
      if (pattern.properties.length === 0) hazard("throws", isNullish(value), "this cannot be taken apart");
      const taken: string[] = [];
      const rest = (one: Value): Value =>
        new Fields((one as Thing).entries().filter(([name]) => !taken.includes(name)));
      for (const property of pattern.properties) {
        if (property.type === "RestElement") {
          destructure(
            property.argument,
            distribute(
              expecting(value, "an object", (one) => one instanceof Thing),
              rest,
            ),
            to,
          );
        } else {
          taken.push(keyOf(property, to.evaluate));
          destructure(property.value, field(value, taken.at(-1)!), to);
        }
      }
      break;
    }
    case "RestElement":
      destructure(pattern.argument, value, to);
  }
}
