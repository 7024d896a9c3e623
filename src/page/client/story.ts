/** The data that a page shows: a path through the state space, and a mark for each of its states. */

import type { PrintedField } from "../../schema/fields.ts";
import { returnTo } from "../../trace/describe-loop.ts";
import { type DocumentedState, type DocumentedStep, type FirstState, firstLabel } from "../../trace/trace.ts";
import type { TraceDocument } from "../../trace/trace-document.ts";
import type { Mark } from "../page-data.ts";

export class DisplayedPath {
  readonly first: DocumentedState & Pick<FirstState, "isAssumed" | "chosen">;
  readonly steps: readonly DocumentedStep[];
  /** The names of the nodes. */
  readonly nodes: readonly string[];
  readonly #marks: readonly (Mark | null)[];
  #fields: { at: number; byPath: Map<string, PrintedField> };

  /** @param marks indexed by the number of steps taken; a state need not have one */
  constructor(
    { first, steps }: { first: DocumentedState; steps: readonly DocumentedStep[] },
    nodes: readonly string[],
    marks: readonly (Mark | null)[],
  ) {
    this.first = first;
    this.steps = steps;
    this.nodes = nodes;
    this.#marks = marks;
    this.#fields = { at: 0, byPath: fieldsOf(first) };
  }

  /** The story of a trace. It marks the last state with the violation or witness, and the start of a loop. */
  static of({ trace, nodes, property }: TraceDocument): DisplayedPath {
    const last: Mark = {
      tone: property.verdict === "holds" ? "good" : "bad",
      text: property.why ?? `${property.name} is witnessed`,
      ...(trace.first.isAssumed && { verdict: "not inductive" }),
    };
    const marks = trace.steps.map((_, number): Mark | null => {
      const [text] = returnTo(trace, number);
      return text === undefined ? null : { tone: "loop", text };
    });
    return new DisplayedPath(trace, nodes, [...marks, last]);
  }

  /** How many steps there are. */
  get length(): number {
    return this.steps.length;
  }

  get firstLabel(): string {
    return firstLabel(this.first);
  }

  stepAt(at: number): DocumentedStep | undefined {
    return this.steps[at - 1];
  }

  /** The state after `at` steps. */
  stateAt(at: number): DocumentedState {
    return this.stepAt(at) ?? this.first;
  }

  markAt(at: number): Mark | null {
    return this.#marks[at] ?? null;
  }

  /** All fields after `at` steps, by path. It continues from the previous call, so moving forward is cheap. */
  fieldsAt(at: number): ReadonlyMap<string, PrintedField> {
    const known = this.#fields;
    if (known.at > at) this.#fields = { at: 0, byPath: fieldsOf(this.first) };
    for (let next = this.#fields.at + 1; next <= at; next++) {
      for (const field of this.steps[next - 1]!.fields) this.#fields.byPath.set(field.path, field);
    }
    this.#fields.at = at;
    return new Map(this.#fields.byPath);
  }
}

function fieldsOf({ fields }: DocumentedState): Map<string, PrintedField> {
  return new Map(fields.map((field) => [field.path, field]));
}
