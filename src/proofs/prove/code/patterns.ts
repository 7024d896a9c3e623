/** Destructuring, in declarations, parameters and assignments. */

import type {
  ArrayPattern,
  AssignmentProperty,
  Expression,
  Identifier,
  MemberExpression,
  ObjectPattern,
  Pattern,
  Property,
} from "acorn";
import { literal } from "../logic/term.ts";
import { hazard, noteCondition, refuse } from "../values/execution.ts";
import type { List } from "../values/list.ts";
import { Fields } from "../values/record.ts";
import { concatenated } from "../values/texts.ts";
import { distribute, expecting, fixedText, holdsOf, isNullish, Thing, type Value } from "../values/value.ts";
import { itemsOf, slice } from "./lists.ts";
import { field } from "./members.ts";

/** What a pattern needs from the code around it. */
export interface Destination {
  evaluate(expression: Expression): Value;
  /** Evaluates the object and the key of a target.  @returns what stores a value there */
  target(node: Identifier | MemberExpression): (value: Value) => void;
}

export function keyOf(
  { key, computed }: Property | AssignmentProperty,
  evaluate: Destination["evaluate"],
): string {
  return key.type === "Identifier" && !computed ? key.name : fixedText(concatenated([evaluate(key)]));
}

/** @param read gives the value. As in JavaScript, it runs once a target is evaluated */
export function destructure(pattern: Pattern, read: () => Value, to: Destination): void {
  switch (pattern.type) {
    case "Identifier":
    case "MemberExpression":
      to.target(pattern)(read());
      break;
    case "AssignmentPattern":
      destructure(pattern.left, () => orDefault(read(), pattern.right, to), to);
      break;
    case "ArrayPattern":
      destructureArray(pattern, itemsOf(read()), to);
      break;
    case "ObjectPattern":
      destructureObject(pattern, read(), to);
      break;
    case "RestElement":
      destructure(pattern.argument, read, to);
  }
}

function orDefault(value: Value, otherwise: Expression, to: Destination): Value {
  noteCondition(
    holdsOf(value, (one) => literal(one === undefined)),
    "the need for a default",
  );
  return distribute(value, (one) => (one === undefined ? to.evaluate(otherwise) : one));
}

function destructureArray({ elements }: ArrayPattern, items: List, to: Destination): void {
  const { version } = items;
  for (const [i, element] of elements.entries()) {
    const read = (): Value => {
      // The items of a part of the state are a copy, and a real pattern reads no more once it has met the end.
      if (items.hasChangedSince(version))
        refuse("this changes the array that it takes apart: take apart a copy, such as values()");
      return element!.type === "RestElement" ? slice(items, literal(i)) : items.at(literal(i));
    };
    if (element) destructure(element, read, to);
  }
}

function destructureObject({ properties }: ObjectPattern, value: Value, to: Destination): void {
  if (properties.length === 0) hazard("throws", isNullish(value), "this cannot be taken apart");
  const taken: string[] = [];
  const rest = (): Value =>
    distribute(
      expecting(value, "an object", (one) => one instanceof Thing),
      (one) => new Fields((one as Thing).entries().filter(([name]) => !taken.includes(name))),
    );
  for (const property of properties) {
    if (property.type === "RestElement") destructure(property, rest, to);
    else {
      const name = keyOf(property, to.evaluate);
      taken.push(name);
      destructure(property.value, () => field(value, name), to);
    }
  }
}
