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
import { noteConditionBranches, noteHazard, refuseToProve } from "../values/execution.ts";
import type { SymbolicArray } from "../values/list.ts";
import { SymbolicRecord } from "../values/record.ts";
import { concatenateAsString } from "../values/texts.ts";
import {
  activeUnionCaseSatisfies,
  isNullish,
  mapUnionCases,
  narrowToExpectedCases,
  requireConstantString,
  SymbolicObject,
  type Value,
} from "../values/value.ts";
import { sliceList, symbolicItemsOf } from "./lists.ts";
import { readNamedMember } from "./members.ts";

/** What a pattern needs from the code around it. */
export interface DestructuringContext {
  evaluate(expression: Expression): Value;
  /** Evaluates the object and the key of a target.  @returns what stores a value there */
  target(node: Identifier | MemberExpression): (value: Value) => void;
}

export function evaluatePropertyKey(
  { key, computed }: Property | AssignmentProperty,
  evaluate: DestructuringContext["evaluate"],
): string {
  return key.type === "Identifier" && !computed
    ? key.name
    : requireConstantString(concatenateAsString([evaluate(key)]));
}

/** @param read gives the value. As in JavaScript, it runs once a target is evaluated */
export function destructure(pattern: Pattern, read: () => Value, to: DestructuringContext): void {
  switch (pattern.type) {
    case "Identifier":
    case "MemberExpression":
      to.target(pattern)(read());
      break;
    case "AssignmentPattern":
      destructure(pattern.left, () => orDefault(read(), pattern.right, to), to);
      break;
    case "ArrayPattern":
      destructureArray(pattern, symbolicItemsOf(read()), to);
      break;
    case "ObjectPattern":
      destructureObject(pattern, read(), to);
      break;
    case "RestElement":
      destructure(pattern.argument, read, to);
  }
}

function orDefault(value: Value, otherwise: Expression, to: DestructuringContext): Value {
  noteConditionBranches(
    activeUnionCaseSatisfies(value, (one) => literal(one === undefined)),
    "the need for a default",
  );
  return mapUnionCases(value, (one) => (one === undefined ? to.evaluate(otherwise) : one));
}

function destructureArray({ elements }: ArrayPattern, items: SymbolicArray, to: DestructuringContext): void {
  const { version } = items;
  for (const [i, element] of elements.entries()) {
    const read = (): Value => {
      // The items of a part of the state are a copy, and a real pattern reads no more once it has met the end.
      if (items.hasChangedSince(version))
        refuseToProve("this changes the array that it takes apart: take apart a copy, such as values()");
      return element!.type === "RestElement" ? sliceList(items, literal(i)) : items.at(literal(i));
    };
    if (element) destructure(element, read, to);
  }
}

function destructureObject({ properties }: ObjectPattern, value: Value, to: DestructuringContext): void {
  if (properties.length === 0) noteHazard("throws", isNullish(value), "this cannot be taken apart");
  const taken: string[] = [];
  const rest = (): Value =>
    mapUnionCases(
      narrowToExpectedCases(value, "an object", (one) => one instanceof SymbolicObject),
      (one) =>
        new SymbolicRecord((one as SymbolicObject).entries().filter(([name]) => !taken.includes(name))),
    );
  for (const property of properties) {
    if (property.type === "RestElement") destructure(property, rest, to);
    else {
      const name = evaluatePropertyKey(property, to.evaluate);
      taken.push(name);
      destructure(property.value, () => readNamedMember(value, name), to);
    }
  }
}
