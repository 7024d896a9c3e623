/** Asks the properties of a library about the steps of a skim. */

import { Activity } from "../../explore/steps/activity.ts";
import { blackBoxOf, type SkimmedStep } from "../../model/black-box.ts";
import { type Instance, pack } from "../../model/instance.ts";
import { initialStates } from "../../model/plain.ts";
import { DictionaryFull } from "../../schema/types/interned.ts";
import { type Found, PropertyMonitor } from "../../simulate/property-monitor.ts";
import { startThread } from "../../simulate/shared.ts";

export interface SkimOptions {
  /** These are asked about every step, and the costly ones only about landmarks. */
  readonly cheap: readonly string[];
  readonly costly: readonly string[];
  /** A value of `performance.now()`. */
  readonly until: number;
  readonly maxBytes: number;
}

export type SkimResult =
  | { readonly ending: "complete" | "cut"; readonly steps: number }
  /** A violation or a fault. It has no state if the harness has failed. */
  | { readonly ending: "suspect"; readonly state: Int32Array | undefined };

/** What a kept state takes besides its words. */
const BYTES_PER_STATE = 320;

const isViolation = (found: Found | undefined): boolean => found !== undefined && found.violated.length > 0;

/** `undefined` if the instance cannot be skimmed. */
export function skim(
  instance: Instance,
  { cheap, costly, until, maxBytes }: SkimOptions,
): SkimResult | undefined {
  const first = pack(instance, initialStates(instance)[0]!);
  const skimmed = blackBoxOf(instance)?.skim(instance, first);
  if (skimmed === undefined) return undefined;
  const activity = new Activity(startThread(instance.words).activity, 0, instance.words);
  const ofSteps = new PropertyMonitor(instance, cheap, activity);
  const ofLandmarks = new PropertyMonitor(instance, costly, activity);
  let source: Int32Array | undefined;
  const violates = ({ action, before, after, isLandmark }: SkimmedStep): boolean => {
    if (before !== source) ofSteps.source(before);
    source = before;
    return (
      isViolation(ofSteps.step(action, before, after)) ||
      (isLandmark && isViolation(ofLandmarks.first(after)))
    );
  };
  const maxSteps = maxBytes / (first.byteLength + BYTES_PER_STATE);
  let steps = 0;
  let asked: Int32Array | undefined = first;
  try {
    if (isViolation(ofSteps.first(first))) return { ending: "suspect", state: first };
    asked = undefined;
    for (const step of skimmed) {
      asked = step.after;
      if (violates(step)) return { ending: "suspect", state: asked };
      asked = undefined;
      if (++steps > maxSteps || performance.now() > until) return { ending: "cut", steps };
    }
    return { ending: "complete", steps };
  } catch (error) {
    return error instanceof DictionaryFull ? { ending: "cut", steps } : { ending: "suspect", state: asked };
  }
}
