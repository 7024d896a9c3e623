/** Symbolic values in one concrete world. */

import { iterableToArray } from "../../../modelling/schema/drafts/collection.ts";
import { orderedBinderValues } from "../logic/loop.ts";
import { Term, type TermEvaluator } from "../logic/term.ts";
import { SymbolicCollection } from "./collection.ts";
import { type CodeLocation, symbolicExecution, type TranslationWatchpoint } from "./execution.ts";
import { SymbolicArray } from "./list.ts";
import { SymbolicRecord } from "./record.ts";
import { binderVariablesOf, iterationSpaceOf } from "./segment.ts";
import { SymbolicObject, unionCasesOf, type Value } from "./value.ts";

/** Stands for what the formulas do not know exactly, such as a function or the text of a message. */
export const UNKNOWN_CONCRETE_VALUE = Symbol("unknown");

/** The plain data that a value without drafts stands for. */
export function concretizeValue(world: TermEvaluator, value: Value): unknown {
  const one = unionCasesOf(value).find(({ when }) => world.value(when))?.value;
  if (one instanceof Term) return world.value(one);
  if (one instanceof SymbolicRecord)
    return Object.fromEntries(one.entries().map(([name, field]) => [name, concretizeValue(world, field)]));
  if (!(one instanceof SymbolicArray || one instanceof SymbolicCollection))
    return one instanceof SymbolicObject ? UNKNOWN_CONCRETE_VALUE : one;
  return one
    .items()
    .segments.filter(({ when }) => world.value(when))
    .flatMap((segment) =>
      orderedBinderValues(world, iterationSpaceOf(segment)).map((data) =>
        world.with(binderVariablesOf(segment), data, () => concretizeValue(world, segment.item)),
      ),
    );
}

/** Notes some operands for the check of the translation. They must have no drafts in them, and must not change later. */
export function noteOperandsWatchpoint(values: readonly Value[], { isWhole = false } = {}): void {
  const { path: when, place } = symbolicExecution;
  const valuesIn = (world: TermEvaluator): unknown[] => values.map((value) => concretizeValue(world, value));
  if (values.length > 0 && !symbolicExecution.isFinite)
    symbolicExecution.watchpoints.push({ kind: "operands", place, when, isWhole, valuesIn });
}

export function noteUnwatchedOperations(places: readonly CodeLocation[]): void {
  symbolicExecution.watchpoints.push({ kind: "unwatched", places });
}

/** The places of the operations among some watchpoints. */
export const operationLocationsIn = (watchpoints: readonly TranslationWatchpoint[]): CodeLocation[] =>
  watchpoints.flatMap((one) => {
    if (one.kind === "loop") return operationLocationsIn(one.watchpoints);
    if (one.kind === "unwatched") return one.places;
    return one.kind === "operands" ? [one.place] : [];
  });

/** Whether a result of {@link concretizeValue} describes a real value, which may have drafts in it. */
export function matchesConcreteValue(data: unknown, real: unknown): boolean {
  if (typeof data !== "object" || data === null) return data === UNKNOWN_CONCRETE_VALUE || data === real;
  if (typeof real !== "object" || real === null || Array.isArray(data) !== Symbol.iterator in real)
    return false;
  const parts = Array.isArray(data) ? iterableToArray(real as Iterable<unknown>) : real;
  const names = Object.keys(parts);
  return (
    names.length === Object.keys(data).length &&
    names.every(
      (name) => name in data && matchesConcreteValue(Reflect.get(data, name), Reflect.get(parts, name)),
    )
  );
}
