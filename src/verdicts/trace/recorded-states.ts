/** Compares the states that a trace has recorded with those of its replay. */

import { multisetDifference } from "../../base/without.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import { isSameState } from "../../modelling/model/plain.ts";
import type { Property } from "../../modelling/model/property.ts";
import { runDiscardingModelReports } from "../../modelling/schema/drafts/alarm.ts";
import { type PrintedField, printedFields } from "../../modelling/schema/fields.ts";
import { typesIn } from "../../modelling/schema/parts.ts";
import { MutableSetType } from "../../modelling/schema/types/set.ts";
import { InternedWideType } from "../../modelling/schema/types/wide.ts";
import { replaceOwnerNamePrefix } from "../../specifications/refine/node-names.ts";
import { abstractViewLines } from "./abstraction.ts";
import { stripViolationReasons } from "./objections.ts";
import type { StateWithDisplayDetails } from "./trace.ts";

/** The states of the trace as printed, which can be compared with those of another model. */
export class RecordedStateComparer {
  readonly #instance: Instance;
  readonly #property: Property<unknown>;
  readonly #fields = new Map<string, PrintedField>();

  constructor(instance: Instance, property: Property<unknown>) {
    this.#instance = instance;
    this.#property = property;
  }

  /** How a state differs from the recorded one, or `null`. Call it for each step in order, until one differs. */
  compare(
    step: number,
    { fields, state, view }: StateWithDisplayDetails,
    now: object,
  ): { step: number; fields: string[] } | null {
    if (!matchesRecordedState(this.#instance, state, now))
      return { step, fields: this.differences(fields, now) };
    for (const field of fields) this.#fields.set(field.path, field);
    const seen = this.#viewDifferences(view, now);
    return seen.length === 0 ? null : { step, fields: seen };
  }

  /** The lines of the abstract view that only the trace has, or only the current model. */
  #viewDifferences(view: readonly string[] | null, now: object): string[] {
    if (view === null || this.#property.kind !== "refines") return [];
    // A trace may call the owners by the model's names, which only its whole path tells.
    const recorded = view.map((line) => replaceOwnerNamePrefix(line, "n"));
    const lines = abstractViewLines(this.#instance, this.#property, now).map((line) =>
      replaceOwnerNamePrefix(line, "n"),
    );
    return listDifferences("abstract", recorded, lines);
  }

  differences(changed: readonly PrintedField[], now: object): string[] {
    for (const field of changed) this.#fields.set(field.path, field);
    const current = new Map(printedFields(this.#instance.root, now).map((field) => [field.path, field]));
    const paths = new Set([...this.#fields.keys(), ...current.keys()]);
    return [...paths].flatMap((path) => differenceOf(path, this.#fields.get(path), current.get(path)));
  }
}

function differenceOf(
  path: string,
  recorded: PrintedField | undefined,
  now: PrintedField | undefined,
): string[] {
  if (JSON.stringify(recorded) === JSON.stringify(now)) return [];
  if (recorded !== undefined && now !== undefined && "elements" in recorded && "elements" in now) {
    return listDifferences(path, recorded.elements, now.elements);
  }
  return [`${path}: ${textOf(recorded)} in the trace, ${textOf(now)} now`];
}

/** Describes the symmetric difference of two lists. */
function listDifferences(path: string, recorded: readonly string[], now: readonly string[]): string[] {
  return [
    ...multisetDifference(recorded, now).map((text) => `${path}: ${text} only in the trace`),
    ...multisetDifference(now, recorded).map((text) => `${path}: ${text} only now`),
  ];
}

function textOf(field: PrintedField | undefined): string {
  if (field === undefined) return "nothing";
  return "text" in field ? field.text : `{${field.elements.join(", ")}}`;
}

/** Whether a state is the recorded one. Traces of earlier versions list the elements of some sets in another order. */
export function matchesRecordedState(instance: Instance, recorded: object, state: object): boolean {
  const isState = (one: object) =>
    isSameState(stripViolationReasons(instance, one), stripViolationReasons(instance, state));
  return isState(recorded) || isState(withSetsSorted(instance.root, recorded));
}

/** A recorded state with its sets in order; the state itself if it does not fit the type. */
function withSetsSorted(root: Instance["root"], recorded: object): object {
  if (!typesIn(root).some((type) => type instanceof MutableSetType && type.item instanceof InternedWideType))
    return recorded;
  try {
    return runDiscardingModelReports(() => root.from(recorded, ""));
  } catch {
    return recorded;
  }
}
