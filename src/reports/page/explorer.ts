/** The server side of the explorer: it describes a path through a model, and lists the steps that are enabled at its end. */

import { assignmentsText } from "../../modelling/model/assignments.ts";
import { auditStates } from "../../modelling/model/audit/audit.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import {
  ActionError,
  initialStates,
  isSameState,
  type PlainStep,
  plainDraftOf,
  stepsOfTransition,
} from "../../modelling/model/plain.ts";
import {
  isLivenessProperty,
  isPassingPropertyResult,
  isWitness,
  type Property,
} from "../../modelling/model/property.ts";
import { thrownText } from "../../modelling/model/thrown.ts";
import {
  type StateWithPredecessor,
  type StepsToViolation,
  violationReasonAt,
} from "../../modelling/model/violation.ts";
import { stateDiffLines } from "../../modelling/schema/diff.ts";
import type { PlainDataPath } from "../../search/explore/paths/find-paths.ts";
import { explainViolation } from "../../specifications/refine/explain-violation.ts";
import { describePath } from "../../verdicts/trace/describe-path.ts";
import { documentTrace, type Origin, propertyNamed } from "../../verdicts/trace/document-trace.ts";
import { replay } from "../../verdicts/trace/replay.ts";
import type { DocumentedStep } from "../../verdicts/trace/trace.ts";
import type { TraceDocument } from "../../verdicts/trace/trace-document.ts";
import { disabledStepReasonLines } from "../runs/replay-text.ts";
import { countWithNoun } from "../text/figures.ts";
import {
  DEFAULT_PROPERTIES_WILDCARD,
  type EnabledStepList,
  type PathDescription,
  type ReplayedTracePath,
  type StepIndexPath,
  type StepPropertyStatus,
  violatedPropertyStatus,
} from "./page-data.ts";

/** The model does not have this path. The message says how far it exists. */
export class NoSuchPath extends RangeError {
  override readonly name = "NoSuchWay";
}

/** How many paths' end states are cached, so that a further step need not replay the path from its first state. */
const MAX_PLACES = 20_000;

interface PathEnd {
  readonly state: object;
  /** The step that leads to it; none for a first state. */
  readonly step: PlainStep | undefined;
}

export class ExplorerBackend {
  readonly #instance: Instance;
  readonly #origin: Origin;
  readonly #firsts: readonly object[];
  readonly #places = new Map<string, PathEnd>();

  constructor(instance: Instance, origin: Origin) {
    this.#instance = instance;
    this.#origin = origin;
    this.#firsts = initialStates(instance);
  }

  get properties(): readonly string[] {
    return this.#instance.properties.map(([name]) => name);
  }

  /** What is watched unless the user chooses: all that a check would check. */
  get watchedByDefault(): string {
    const { defaultProperties } = this.#instance;
    return defaultProperties.length > 1 ? DEFAULT_PROPERTIES_WILDCARD : (defaultProperties[0] ?? "");
  }

  /** Describes a path. `watched` names a property or the default ones, or is empty.  @throws NoSuchWay */
  story(way: StepIndexPath, watched: string): PathDescription {
    const places = way.map((_, i) => this.#placeAt(way.slice(0, i + 1)));
    const path: PlainDataPath = {
      first: places[0]!.state,
      steps: places.flatMap(({ step }) => (step === undefined ? [] : [step])),
    };
    const [name, property] = this.#abstraction(watched) ?? ["", undefined];
    const trace = describePath(this.#instance, path, property);
    const finding = { name, kind: property?.kind ?? "always", verdict: "holds", why: null, trace } as const;
    const { nodes, trace: documented } = documentTrace(this.#instance, finding, this.#origin);
    const marks = places.flatMap(({ state }, i) => {
      const arrival = { before: places[i - 1]?.state, after: state };
      return this.#mark(watched, arrival, { first: path.first, steps: path.steps.slice(0, i) }) ?? [];
    });
    return {
      ...documented,
      nodes,
      marks,
      firstStates: this.#firsts.length,
    };
  }

  /** The enabled steps at the end of a path, in the order in which paths number them.  @throws NoSuchWay */
  moves(way: StepIndexPath, watched: string): EnabledStepList {
    const { state } = this.#placeAt(way);
    const { steps, fault } = this.#stepsAt(state);
    const moves = steps.map(({ label, after }) => ({
      label: label.text,
      action: label.action,
      isFault: this.#instance.transitions.find(({ name }) => name === label.action)!.budget !== undefined,
      changes: stateDiffLines(this.#instance.root, state, after),
      mark: this.#mark(watched, { before: state, after }),
    }));
    return { moves, fault };
  }

  /** The steps from a state. An action that throws contributes its steps up to the error; `fault` is the first such error. */
  #stepsAt(state: object): { readonly steps: readonly PlainStep[]; readonly fault: string | null } {
    const steps: PlainStep[] = [];
    let fault: string | null = null;
    for (const transition of this.#instance.transitions) {
      try {
        for (const step of stepsOfTransition(this.#instance, transition, state)) steps.push(step);
        auditStates(this.#instance, [state], [], [transition]);
      } catch (error) {
        if (!(error instanceof ActionError)) throw error;
        fault ??= error.message;
      }
    }
    return { steps, fault };
  }

  /** Finds the path of a trace by the labels of its steps, as far as the model can follow it. */
  retrace(document: TraceDocument): ReplayedTracePath {
    const { first, steps: recorded } = document.trace;
    const start = this.#firsts.findIndex((state) => isSameState(state, first.state));
    if (start < 0 && this.#firsts.length > 1) return { way: [0], remark: this.#otherwise(document) };
    const way = [Math.max(0, start)];
    let differsAt = start < 0 ? 0 : undefined;
    for (const [i, step] of recorded.entries()) {
      const next = this.#follow(step, way);
      if (next === undefined) return { way, remark: this.#refusal(document, i + 1) };
      way.push(next);
      if (!isSameState(this.#placeAt(way).state, step.state)) differsAt ??= i + 1;
    }
    if (differsAt === undefined) return { way, remark: null };
    const otherwise = `From step ${differsAt} on the states are not those of the trace.`;
    return { way, remark: differsAt === 0 ? this.#otherwise(document) : otherwise };
  }

  /** The index of the enabled step with the same label. Among several, it prefers the one that leads to the same state. */
  #follow({ label, state }: DocumentedStep, way: StepIndexPath): number | undefined {
    const enabled = this.#stepsAt(this.#placeAt(way).state).steps;
    const named = [...enabled.entries()].filter(([, step]) => step.label.text === label);
    const [next] = named.find(([, { after }]) => isSameState(after, state)) ?? named[0] ?? [];
    return next;
  }

  #refusal(document: TraceDocument, step: number): string {
    const { label } = document.trace.steps[step - 1]!;
    const replayed =
      propertyNamed(this.#instance, document.property.name) && replay(this.#instance, document);
    const refusal = replayed?.step === step ? replayed.refusal : null;
    const why = refusal === null ? `${label} is not enabled` : disabledStepReasonLines(refusal).join(" ");
    return `The trace can be followed to step ${step - 1} of ${document.trace.steps.length}: ${why}.`;
  }

  #otherwise({ target, bounds, faults }: TraceDocument): string {
    const own = assignmentsText({ ...this.#instance.bounds, ...this.#instance.budgets });
    return `The trace begins in another state: it is of ${target} with ${assignmentsText({ ...bounds, ...faults })}, and this is ${this.#origin.target} with ${own}.`;
  }

  #placeAt(way: StepIndexPath): PathEnd {
    const key = way.join(".");
    const known = this.#places.get(key);
    if (known !== undefined) return known;
    const place = this.#walkTo(way);
    if (this.#places.size >= MAX_PLACES) this.#places.clear();
    this.#places.set(key, place);
    return place;
  }

  #walkTo(way: StepIndexPath): PathEnd {
    const choice = way.at(-1) ?? 0;
    if (way.length <= 1) {
      const state = this.#firsts[choice];
      if (state === undefined)
        throw new NoSuchPath(`the model has only ${countWithNoun(this.#firsts.length, "first state")}`);
      return { state, step: undefined };
    }
    const { state } = this.#placeAt(way.slice(0, -1));
    const { steps } = this.#stepsAt(state);
    const step = steps[choice];
    if (step !== undefined) return { state: step.after, step };
    const taken = countWithNoun(way.length - 2, "step");
    throw new NoSuchPath(
      `after ${taken}, only ${countWithNoun(steps.length, "step")} can be taken: is it a way through another model?`,
    );
  }

  /** The property whose abstraction is shown: the watched one, or else the first that has one. */
  #abstraction(watched: string): readonly [string, Property<unknown>] | undefined {
    const { properties } = this.#instance;
    const refinements = properties.filter(([, { kind }]) => kind === "refines");
    return refinements.find(([name]) => name === watched) ?? refinements[0];
  }

  #property(name: string): Property<unknown> | undefined {
    return this.#instance.properties.find(([known]) => known === name)?.[1];
  }

  /** @param approach the path that ends with `arrival`, if a violation is to be explained */
  #mark(
    watched: string,
    arrival: StateWithPredecessor,
    approach?: StepsToViolation,
  ): StepPropertyStatus | null {
    const property = this.#property(watched);
    if (property === undefined)
      return watched === DEFAULT_PROPERTIES_WILDCARD ? this.#markOfDefaults(arrival, approach) : null;
    try {
      return this.#answer(watched, property, arrival, approach);
    } catch (error) {
      return { tone: "bad", text: `${watched} threw ${thrownText(error)}` };
    }
  }

  /** The mark of the first default property that is violated, with its name. */
  #markOfDefaults(arrival: StateWithPredecessor, approach: StepsToViolation | undefined): StepPropertyStatus {
    for (const name of this.#instance.defaultProperties) {
      const mark = this.#mark(name, arrival, approach);
      if (mark?.tone === "bad") return { ...mark, text: `${name}: ${mark.text}` };
    }
    return { tone: "good", text: "no default property is violated here" };
  }

  #answer(
    watched: string,
    property: Property<unknown>,
    arrival: StateWithPredecessor,
    approach?: StepsToViolation,
  ): StepPropertyStatus {
    if (property.kind === "sometimes") {
      return isWitness(property, plainDraftOf(this.#instance, { state: arrival.after }))
        ? { tone: "good", text: `${watched} is witnessed` }
        : { tone: "plain", text: `${watched} is not witnessed here` };
    }
    if (isLivenessProperty(property)) {
      const isMet = isPassingPropertyResult(
        property.test(plainDraftOf(this.#instance, { state: arrival.after })),
      );
      return {
        tone: "plain",
        text: `${watched}, which whole runs have to meet, is ${isMet ? "" : "not "}met here`,
      };
    }
    const why = violationReasonAt(this.#instance, property, arrival);
    if (why === undefined) return { tone: "good", text: `${watched}: holds here` };
    const explained = approach && explainViolation(this.#instance, property, why, approach);
    return violatedPropertyStatus(watched, why, explained?.explanation);
  }
}
