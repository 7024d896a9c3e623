/** Symbolic values in one concrete world. */

import { elementsOf } from "../../../modelling/schema/drafts/collection.ts";
import { orderedBinderValues } from "../logic/loop.ts";
import { Term, type TermValues } from "../logic/term.ts";
import { Collection } from "./collection.ts";
import { type CodeLocation, execution, type Watchpoint } from "./execution.ts";
import { SymbolicArray } from "./list.ts";
import { SymbolicRecord } from "./record.ts";
import { familyOfSegment, variablesOf } from "./segment.ts";
import { casesOf, SymbolicObject, type Value } from "./value.ts";

/** Stands for what the formulas do not know exactly, such as a function or the text of a message. */
export const UNKNOWN_DATA = Symbol("unknown");

/** The plain data that a value without drafts stands for. */
export function plainDataOf(world: TermValues, value: Value): unknown {
  const one = casesOf(value).find(({ when }) => world.value(when))?.value;
  if (one instanceof Term) return world.value(one);
  if (one instanceof SymbolicRecord)
    return Object.fromEntries(one.entries().map(([name, field]) => [name, plainDataOf(world, field)]));
  if (!(one instanceof SymbolicArray || one instanceof Collection))
    return one instanceof SymbolicObject ? UNKNOWN_DATA : one;
  return one
    .items()
    .segments.filter(({ when }) => world.value(when))
    .flatMap((segment) =>
      orderedBinderValues(world, familyOfSegment(segment)).map((data) =>
        world.with(variablesOf(segment), data, () => plainDataOf(world, segment.item)),
      ),
    );
}

/** Notes some operands for the check of the translation. They must have no drafts in them, and must not change later. */
export function noteOperands(values: readonly Value[], { isWhole = false } = {}): void {
  const { path: when, place } = execution;
  const valuesIn = (world: TermValues): unknown[] => values.map((value) => plainDataOf(world, value));
  if (values.length > 0 && !execution.isFinite)
    execution.watchpoints.push({ kind: "operands", place, when, isWhole, valuesIn });
}

export function noteUnwatched(places: readonly CodeLocation[]): void {
  execution.watchpoints.push({ kind: "unwatched", places });
}

/** The places of the operations among some watchpoints. */
export const operationsIn = (watchpoints: readonly Watchpoint[]): CodeLocation[] =>
  watchpoints.flatMap((one) => {
    if (one.kind === "loop") return operationsIn(one.watchpoints);
    if (one.kind === "unwatched") return one.places;
    return one.kind === "operands" ? [one.place] : [];
  });

/** Whether a result of {@link plainDataOf} describes a real value, which may have drafts in it. */
export function describesRealValue(data: unknown, real: unknown): boolean {
  if (typeof data !== "object" || data === null) return data === UNKNOWN_DATA || data === real;
  if (typeof real !== "object" || real === null || Array.isArray(data) !== Symbol.iterator in real)
    return false;
  const parts = Array.isArray(data) ? elementsOf(real as Iterable<unknown>) : real;
  const names = Object.keys(parts);
  return (
    names.length === Object.keys(data).length &&
    names.every(
      (name) => name in data && describesRealValue(Reflect.get(data, name), Reflect.get(parts, name)),
    )
  );
}
