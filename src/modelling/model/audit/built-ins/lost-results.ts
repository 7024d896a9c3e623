/**
 * Detects results that JavaScript drops silently. `forEach` ignores what its callback returns, so a guard in there always
 * passes. `flat` and `flatMap` open only arrays, and keep a whole list or set as one element.
 */

import { getOrCreate } from "../../../../base/get-or-create.ts";
import { hasBlockBody } from "../../../../base/javascript/function-source.ts";
import { collectionFlattenError } from "../../../schema/drafts/collection.ts";
import { StateMisuse } from "../../../schema/drafts/errors.ts";
import { type AnyFunction, builtInGuardSwitch, type FunctionPatch } from "./patch.ts";

const FOR_EACH =
  "forEach does nothing with what its function returns: write every(…) or some(…), or a loop, for (const … of …)";

export const discardedResultCheckPatches = (): FunctionPatch[] => [
  ...[Array, Set, Map].map(({ prototype }): FunctionPatch => [prototype, "forEach", heedingAnswers]),
  [Array.prototype, "flat", refusingCollections],
  [Array.prototype, "flatMap", refusingMappedCollections],
];

function heedingAnswers(forEach: AnyFunction): AnyFunction {
  return function (call: AnyFunction, self: unknown) {
    if (!builtInGuardSwitch.isOn || typeof call !== "function") return forEach.call(this, call, self);
    return forEach.call(this, (value: unknown, key: unknown, all: unknown) => {
      const answer: unknown = call.call(self, value, key, all);
      if ((typeof answer === "boolean" || typeof answer === "string") && hasStatements(call))
        throw new StateMisuse(FOR_EACH);
    });
  };
}

const withStatements = new Map<string, boolean>();

/** Whether a function's returns are explicit. `(x) => (all &&= x)` returns a value only by accident. */
function hasStatements(call: AnyFunction): boolean {
  const text = Function.prototype.toString.call(call);
  return getOrCreate(withStatements, text, () => text.endsWith("}") && hasBlockBody(call));
}

function refusingCollections(flat: AnyFunction): AnyFunction {
  return function (depth = 1) {
    if (builtInGuardSwitch.isOn) requireOpens(this, depth + 1);
    return flat.call(this, depth);
  };
}

function refusingMappedCollections(flatMap: AnyFunction): AnyFunction {
  return function (map: AnyFunction, self: unknown) {
    if (!builtInGuardSwitch.isOn || typeof map !== "function") return flatMap.call(this, map, self);
    const checked = (value: unknown, index: number, all: unknown): unknown => {
      const mapped: unknown = map.call(self, value, index, all);
      requireOpens(mapped, 1);
      return mapped;
    };
    const isOrdinary = Array.isArray(this) && this.constructor === Array;
    return isOrdinary ? flatMapInLoops(this, checked) : flatMap.call(this, checked);
  };
}

/** The built-in `flatMap` takes ten times as long as these loops, and models use it to collect the messages of a quorum. */
function flatMapInLoops(
  all: unknown[],
  map: (value: unknown, index: number, all: unknown[]) => unknown,
): unknown[] {
  const flat: unknown[] = [];
  for (let i = 0, { length } = all; i < length; i++) {
    const value = all[i];
    if (value === undefined && !(i in all)) continue;
    const mapped = map(value, i, all);
    if (!Array.isArray(mapped)) flat.push(mapped);
    else for (let j = 0; j < mapped.length; j++) if (j in mapped) flat.push(mapped[j]);
  }
  return flat;
}

function requireOpens(value: unknown, depth: number): void {
  if (depth < 1 || typeof value !== "object" || value === null) return;
  if (Array.isArray(value))
    for (let i = 0; depth > 1 && i < value.length; i++) requireOpens(value[i], depth - 1);
  else if ("$path" in value && Symbol.iterator in value) throw collectionFlattenError(value.$path as string);
}
