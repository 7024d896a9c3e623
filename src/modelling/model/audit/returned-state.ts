/**
 * Detects a body that returns work instead of doing it: a function, a generator, or the next state or record, as a reducer
 * would.
 */

import { types } from "node:util";
import { StateMisuse } from "../../schema/drafts/errors.ts";
import type { AnySchemaType } from "../../schema/drafts/type.ts";
import { typesIn } from "../../schema/parts.ts";
import { isHashConsed } from "../../schema/plain/hash-consing.ts";
import { MutableRecordType } from "../../schema/types/record.ts";
import type { ObjectsStoredInState } from "./lost-writes.ts";

/**
 * Any other object is the value of an expression such as `s.lease = { age: 0 }`, and means that the action was enabled.
 * @throws Misread
 */
export function requireNoReturnedState(
  answer: unknown,
  root: MutableRecordType<object, unknown>,
  stored: ObjectsStoredInState,
): void {
  if (typeof answer === "function")
    throw new StateMisuse("the body returned a function, which nobody calls: write (s, { … }) => { … }");
  if (typeof answer !== "object" || answer === null || "$path" in answer || stored.has(answer)) return;
  if (types.isGeneratorObject(answer))
    throw new StateMisuse("a body cannot be a generator, which nobody runs");
  const isState = (one: unknown): boolean => {
    if (typeof one !== "object" || one === null || "$path" in one || stored.has(one)) return false;
    if (isHashConsed(one)) return false;
    const names = Object.keys(one);
    const isOf = (type: AnySchemaType): boolean =>
      type instanceof MutableRecordType &&
      (type === root || type.names.length === names.length) &&
      names.every((name) => type.names.includes(name));
    return names.length > 0 && typesIn(root).some(isOf);
  };
  if (Array.isArray(answer) ? stored.isEmpty && answer.some(isState) : isState(answer))
    throw new StateMisuse(
      "the body returned a next state, which is not used: change the state itself, as in s.count = s.count + 1",
    );
}
