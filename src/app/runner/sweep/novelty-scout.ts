/** Asks the properties of a library about the steps of a novelty search. */

import type { NovelStep } from "../../../modelling/model/black-box.ts";
import { blackBoxOf } from "../../../modelling/model/generated-parts.ts";
import { type Instance, packState } from "../../../modelling/model/instance.ts";
import { initialStates } from "../../../modelling/model/plain.ts";
import { DictionaryFull } from "../../../modelling/schema/types/interned.ts";
import { WorkerActivity } from "../../../search/explore/steps/worker-activity.ts";
import { type MonitorFindings, PropertyMonitor } from "../../../search/simulate/property-monitor.ts";
import { newThreadBuffers } from "../../../search/simulate/shared.ts";
import { matchesAnySignature, type ViolationSignature } from "../../../verdicts/triage/signature.ts";
import type { Trail } from "../../../verdicts/triage/trail.ts";
import { DistinctViolationCollector } from "../../../verdicts/triage/triage.ts";
import { type CandidateViolation, candidateViolationOf } from "./known-scout.ts";
import type { SweepWorkMeter } from "./slice.ts";

export interface NoveltyOptions {
  /** These are asked about every step, and the costly ones only about landmarks. */
  readonly cheap: readonly string[];
  readonly costly: readonly string[];
  readonly slice: SweepWorkMeter;
  readonly maxBytes: number;
  /** The violations that it goes past. */
  readonly known?: readonly ViolationSignature[];
}

export type NoveltyResult =
  | { readonly ending: "complete" | "cut"; readonly steps: number }
  /** A violation or a fault. It has no state if the harness has failed. */
  | {
      readonly ending: "suspect";
      readonly state: Int32Array | undefined;
      readonly lead?: CandidateViolation;
    };

/** What a kept state takes besides its words. */
const BYTES_PER_STATE = 320;

const violatedIn = (found: MonitorFindings | undefined): readonly string[] => found?.violated ?? [];

/** `undefined` if the instance has no novelty search. */
export function runNoveltySearch(
  instance: Instance,
  { cheap, costly, slice, maxBytes, known = [] }: NoveltyOptions,
): NoveltyResult | undefined {
  const first = packState(instance, initialStates(instance)[0]!);
  const novel = blackBoxOf(instance)?.novelSteps(instance, first);
  if (novel === undefined) return undefined;
  const activity = new WorkerActivity(newThreadBuffers(instance.words).activity, 0, instance.words);
  const ofSteps = new PropertyMonitor(instance, cheap, activity);
  const ofLandmarks = new PropertyMonitor(instance, costly, activity);
  let source: Int32Array | undefined;
  const trails = known.length > 0 ? new Trails(instance, [...cheap, ...costly], known, slice) : undefined;
  const violatedBy = ({ action, before, after, isLandmark }: NovelStep): readonly string[] => {
    if (before !== source) ofSteps.source(before);
    source = before;
    const violated = violatedIn(ofSteps.step(action, before, after));
    const isAsked = violated.length === 0 && isLandmark && !trails?.isBehind(before);
    return isAsked ? violatedIn(ofLandmarks.first(after)) : violated;
  };
  const suspectAfter = (step: ScoutStep, violated: readonly string[]): NoveltyResult | undefined => {
    if (trails === undefined)
      return violated.length > 0 ? { ending: "suspect", state: step.after } : undefined;
    const lead = trails.add(step, violated);
    return lead && { ending: "suspect", state: lead.state, lead };
  };
  const maxSteps = maxBytes / (first.byteLength + BYTES_PER_STATE);
  let steps = 0;
  let asked: Int32Array | undefined = first;
  try {
    const atStart = suspectAfter({ action: -1, after: first }, violatedIn(ofSteps.first(first)));
    if (atStart !== undefined) return atStart;
    asked = undefined;
    for (const step of novel) {
      asked = step.after;
      const suspect = suspectAfter(step, violatedBy(step));
      if (suspect !== undefined) return suspect;
      asked = undefined;
      if (slice.isSpent(++steps) || steps > maxSteps) return { ending: "cut", steps };
    }
    return { ending: "complete", steps };
  } catch (error) {
    return error instanceof DictionaryFull ? { ending: "cut", steps } : { ending: "suspect", state: asked };
  }
}

/** A step of a novelty search, or with the action −1 its first state. */
type ScoutStep = Pick<NovelStep, "action" | "after"> & { readonly before?: Int32Array };

/** Keeps the runs of a novelty search, so that its violations can be told from the known ones. */
class Trails {
  readonly #triage: DistinctViolationCollector;
  readonly #known: readonly ViolationSignature[];
  readonly #slice: SweepWorkMeter;
  /** A novelty search takes steps from the very arrays that its earlier steps have led to. */
  readonly #trails = new WeakMap<Int32Array, Trail & { readonly isBehind: boolean }>();

  constructor(
    instance: Instance,
    properties: readonly string[],
    known: readonly ViolationSignature[],
    slice: SweepWorkMeter,
  ) {
    this.#triage = new DistinctViolationCollector(instance, properties, known);
    this.#known = known;
    this.#slice = slice;
  }

  /** Whether the run to a state has violated a property. */
  isBehind(state: Int32Array): boolean {
    return this.#trails.get(state)!.isBehind;
  }

  /** Notes a step, and the properties that it violates.  @returns a new violation, if it is one */
  add(
    { action, before: source, after }: ScoutStep,
    violated: readonly string[],
  ): CandidateViolation | undefined {
    const before = source && this.#trails.get(source);
    const wasBehind = before?.isBehind ?? false;
    const trail = { state: after, before, action, isBehind: wasBehind || violated.length > 0 };
    this.#trails.set(after, trail);
    for (const property of violated) {
      // To sort a failed recovery can take longer than the whole slice, and a new one would then be lost in every turn.
      const distinct = this.#slice.overrun(this.#triage.add(trail, property, wasBehind));
      if (distinct !== undefined && !matchesAnySignature(distinct.signature, this.#known))
        return candidateViolationOf(distinct);
    }
    return undefined;
  }
}
