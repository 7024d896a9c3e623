/**
 * Exports a trace in Apalache's Informal Trace Format (ADR-015), which Quint, its viewer and test generators read.
 * State fields become variables, nodes and names become strings, and options become the variants `Some` and `None`.
 * Each state's `#meta` describes the step to it. In a lasso, `loop` is the state that follows the last one.
 */

import type { StateShape } from "../../modelling/schema/shape.ts";
import type { DocumentedStep } from "../../verdicts/trace/trace.ts";
import type { TraceDocument } from "../../verdicts/trace/trace-document.ts";

export type ItfExpression =
  boolean | string | number | readonly ItfExpression[] | { readonly [field: string]: ItfExpression };

/**
 * The trace as Quint writes one for model-based tests: each state has the variables `mbt::actionTaken` and
 * `mbt::nondetPicks`. Apart from `index`, `#meta` has only strings, since the Rust crate `itf` takes nothing else.
 */
export function itfText(document: TraceDocument): string {
  const { "#meta": meta, vars, states, ...loop } = nestedItf(document);
  const { steps } = document.trace;
  const names = [...new Set(steps.flatMap(({ choice }) => Object.keys(choice)))];
  const taken = ({ action, choice }: Pick<DocumentedStep, "action" | "choice">) => {
    const pick = (name: string): ItfExpression =>
      Object.hasOwn(choice, name)
        ? {
            tag: "Some",
            value: itfExpression(document.parameters?.[action]?.[name] ?? { kind: "any" }, choice[name]),
          }
        : NONE;
    return { [ACTION]: action, [PICKS]: Object.fromEntries(names.map((name) => [name, pick(name)])) };
  };
  return textOf({
    "#meta": asStrings(meta),
    vars: [...vars, ACTION, PICKS],
    states: states.map((state, index) => ({
      ...state,
      "#meta": { ...asStrings(state["#meta"]), index },
      ...taken(steps[index - 1] ?? { action: "init", choice: {} }),
    })),
    ...loop,
  });
}

const [ACTION, PICKS] = ["mbt::actionTaken", "mbt::nondetPicks"];

const asStrings = (meta: object): object =>
  Object.fromEntries(
    Object.entries(meta).map(([name, value]) => [
      name,
      typeof value === "string" ? value : JSON.stringify(value),
    ]),
  );

const textOf = (itf: object): string => `${JSON.stringify(itf, null, 1)}\n`;

/** The form of the first releases: only the model's variables, and lists and records in `#meta`. */
export const nestedItfText = (document: TraceDocument): string => textOf(nestedItf(document));

function nestedItf(document: TraceDocument) {
  const { tool, target, bounds, faults, property, shape, trace } = document;
  const { first, steps } = trace;
  const fields = shape.kind === "record" ? Object.entries(shape.fields) : [];
  const variables = (state: object): { [name: string]: ItfExpression } =>
    Object.fromEntries(
      fields.map(([name, type]) => [
        name,
        itfExpression(type, (state as { [field: string]: unknown })[name]),
      ]),
    );
  const states = [
    { "#meta": { index: 0 }, ...variables(first.state) },
    ...steps.map(({ action, label, nodes, events, state }, i) => ({
      "#meta": { index: i + 1, action, label, nodes, events },
      ...variables(state),
    })),
  ];
  return {
    "#meta": {
      format: "ITF",
      "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
      source: target,
      status: property.verdict === "violated" ? "violation" : "ok",
      description: `Created by ${tool.name} ${tool.version}`,
      property: property.name,
      ...(property.why !== null && { why: property.why }),
      bounds,
      faults,
    },
    vars: fields.map(([name]) => name),
    states,
    ...(trace.loop && { loop: Math.min(trace.loop.from + 1, steps.length) }),
  };
}

/** Encodes a value of a known shape. Numbers become big integers, which every reader accepts. */
export function itfExpression(shape: StateShape, value: unknown): ItfExpression {
  switch (shape.kind) {
    case "integer":
      return integer(value as number);
    case "node":
      return `${shape.prefix}${(value as number) + 1}`;
    case "name":
      return value as string;
    case "flag":
      return value as boolean;
    case "any":
      return encodeAnyJson(value);
    case "option":
      return value === null ? NONE : { tag: "Some", value: itfExpression(shape.of, value) };
    case "sequence":
      return (value as readonly unknown[]).map((item) => itfExpression(shape.of, item));
    case "set":
      return { "#set": (value as readonly unknown[]).map((item) => itfExpression(shape.of, item)) };
    case "bag":
      return bag((value as readonly unknown[]).map((item) => itfExpression(shape.of, item)));
    case "array":
      return {
        "#map": shape.indices.map((index, i) => [
          indexExpression(index),
          itfExpression(shape.of, (value as readonly unknown[])[i]),
        ]),
      };
    case "record": {
      const record = value as { readonly [field: string]: unknown };
      return Object.fromEntries([
        ...(shape.tag === null ? [] : [["type", shape.tag] as const]),
        ...Object.entries(shape.fields).map(
          ([name, type]) => [name, itfExpression(type, record[name])] as const,
        ),
      ]);
    }
    case "variant": {
      const { type } = value as { readonly type: string };
      const variant = shape.of.find((one) => one.kind === "record" && one.tag === type)!;
      return itfExpression(variant, value);
    }
  }
}

/** An empty option, as Quint writes it. */
const NONE: ItfExpression = { tag: "None", value: { "#tup": [] } };

const integer = (value: number): ItfExpression => ({ "#bigint": String(value) });

const indexExpression = (index: string): ItfExpression =>
  /^-?\d+$/.test(index) ? { "#bigint": index } : index;

/** A map from each element to its multiplicity. */
function bag(elements: readonly ItfExpression[]): ItfExpression {
  const counts = new Map<string, { readonly element: ItfExpression; count: number }>();
  for (const element of elements) {
    const key = JSON.stringify(element);
    const entry = counts.get(key) ?? { element, count: 0 };
    entry.count++;
    counts.set(key, entry);
  }
  return { "#map": [...counts.values()].map(({ element, count }) => [element, integer(count)]) };
}

/** Encodes JSON of unknown shape. Renames fields that look like format markers. */
function encodeAnyJson(value: unknown): ItfExpression {
  if (value === null || value === undefined) return NONE;
  if (typeof value === "boolean" || typeof value === "string") return value;
  if (typeof value === "number") return Number.isInteger(value) ? integer(value) : String(value);
  if (Array.isArray(value)) return value.map(encodeAnyJson);
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => [name.replace(/^#/, "\u266f"), encodeAnyJson(field)]),
  );
}
