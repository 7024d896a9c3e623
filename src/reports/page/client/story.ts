/** The data that a page shows: a path through the state space, and a mark for each of its states. */

import type { PrintedField } from "../../../modelling/schema/fields.ts";
import { type GroupedTraceRow, groupStepsIntoRows } from "../../../verdicts/trace/call-rows.ts";
import { loopMarkerLines } from "../../../verdicts/trace/describe-loop.ts";
import {
  type DocumentedStep,
  type FirstState,
  firstStateLabel,
  type StateWithDisplayDetails,
} from "../../../verdicts/trace/trace.ts";
import type { TraceDocument } from "../../../verdicts/trace/trace-document.ts";
import { type StepPropertyStatus, violatedPropertyStatus } from "../page-data.ts";
import { type ClusterState, clusterMilestonesByStep, earlierConflictingStep } from "../shown-nodes.ts";

/** A step before the last that a reader should look at: a short tag for its row, and a sentence. */
interface Suspicion {
  readonly tag: string;
  readonly text: string;
}

/** The properties that two steps violate together. */
const CONTRADICTIONS = ["one-leader", "agreement", "refines-ado"];

export class DisplayedPath {
  readonly first: StateWithDisplayDetails & Pick<FirstState, "isAssumed" | "chosen">;
  readonly steps: readonly DocumentedStep[];
  /** The names of the nodes. */
  readonly nodes: readonly string[];
  readonly #marks: readonly (StepPropertyStatus | null)[];
  readonly #clusters: readonly ClusterState[];
  readonly #milestones: readonly string[][];
  readonly #suspicions = new Map<number, Suspicion>();
  /** By the number of a step, the call of a program that it is a part of. */
  readonly #calls = new Map<number, GroupedTraceRow>();
  #fields: { at: number; byPath: Map<string, PrintedField> };

  /** @param marks indexed by the number of steps taken; a state need not have one */
  constructor(
    { first, steps }: { first: StateWithDisplayDetails; steps: readonly DocumentedStep[] },
    nodes: readonly string[],
    marks: readonly (StepPropertyStatus | null)[],
  ) {
    this.first = first;
    this.steps = steps;
    this.nodes = nodes;
    this.#marks = marks;
    this.#fields = { at: 0, byPath: fieldsOf(first) };
    this.#clusters =
      first.inputs === undefined ? [] : [first, ...steps].map(({ state }) => state as ClusterState);
    this.#milestones = clusterMilestonesByStep(this.#clusters);
    this.#findSuspects();
    if (steps.some(({ source }) => source !== undefined)) this.#findCalls();
  }

  #findCalls(): void {
    const summarized = this.steps.flatMap(({ summary, ...step }) => (summary ? { ...step, summary } : []));
    if (summarized.length < this.length) return;
    for (const call of groupStepsIntoRows(summarized, { endsRow: (step) => this.markAt(step) !== null }))
      for (let step = call.first; step <= call.last; step++) this.#calls.set(step, call);
  }

  #findSuspects(): void {
    const earlier = this.steps.findIndex(({ firstWrong }) => firstWrong !== undefined) + 1;
    if (earlier > 0)
      this.#suspicions.set(earlier, { tag: "first goes wrong", text: this.stepAt(earlier)!.firstWrong! });
    const at = earlier || this.length;
    const { wrong = {} } = this.clusterAt(at)?.ado ?? {};
    if (at === 0 || !CONTRADICTIONS.some((property) => property in wrong)) return;
    const other = earlierConflictingStep(this.#clusters, at);
    if (other === undefined) return;
    const text = `Step ${at} contradicts this one: ${this.milestonesAt(at).join(", ")}`;
    this.#suspicions.set(other, { tag: `conflicts with step ${at}`, text });
  }

  /** The story of a trace. It marks the last state with the violation or witness, and the start of a loop. */
  static of({ trace, nodes, property }: TraceDocument): DisplayedPath {
    const last: StepPropertyStatus = {
      ...(property.verdict === "holds"
        ? { tone: "good", text: property.why ?? `${property.name} is witnessed` }
        : violatedPropertyStatus(property.name, property.why ?? "", property.explanation)),
      ...(trace.first.isAssumed && { verdict: "not inductive" }),
    };
    const marks = trace.steps.map((_, number): StepPropertyStatus | null => {
      const [text] = loopMarkerLines(trace, number);
      return text === undefined ? null : { tone: "loop", text };
    });
    return new DisplayedPath(trace, nodes, [...marks, last]);
  }

  /** How many steps there are. */
  get length(): number {
    return this.steps.length;
  }

  get firstLabel(): string {
    return firstStateLabel(this.first);
  }

  stepAt(at: number): DocumentedStep | undefined {
    return this.steps[at - 1];
  }

  callAt(at: number): GroupedTraceRow | undefined {
    return this.#calls.get(at);
  }

  /** The step in whose row this one is shown. The steps of a call share the row of the last. */
  rowOf(at: number): number {
    return this.callAt(at)?.last ?? at;
  }

  /** The state after `at` steps. */
  stateAt(at: number): StateWithDisplayDetails {
    return this.stepAt(at) ?? this.first;
  }

  markAt(at: number): StepPropertyStatus | null {
    return this.#marks[at] ?? null;
  }

  suspicionAt(at: number): Suspicion | undefined {
    return this.#suspicions.get(at);
  }

  /** The state after `at` steps, if its nodes are black boxes. */
  clusterAt(at: number): ClusterState | undefined {
    return this.#clusters[at];
  }

  /** What a step does to black-box nodes and their clients. */
  milestonesAt(at: number): string[] {
    return this.#milestones[at] ?? [];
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

function fieldsOf({ fields }: StateWithDisplayDetails): Map<string, PrintedField> {
  return new Map(fields.map((field) => [field.path, field]));
}
