/** Asks the properties of a library about the steps of a skim. */

import { Activity } from "../../explore/steps/activity.ts";
import { blackBoxOf } from "../../model/black-box.ts";
import { type Instance, pack } from "../../model/instance.ts";
import { initialStates } from "../../model/plain.ts";
import { type Found, PropertyMonitor } from "../../simulate/property-monitor.ts";
import { startThread } from "../../simulate/shared.ts";

export interface SkimOptions {
  /** These are asked about every step, and the costly ones only about landmarks. */
  readonly cheap: readonly string[];
  readonly costly: readonly string[];
  /** A value of `performance.now()`. */
  readonly until: number;
}

export type SkimResult =
  | { readonly ending: "complete" | "cut"; readonly steps: number }
  | { readonly ending: "violation"; readonly state: Int32Array };

const isViolation = (found: Found | undefined): boolean => found !== undefined && found.violated.length > 0;

/** `undefined` if the instance cannot be skimmed. */
export function skim(instance: Instance, { cheap, costly, until }: SkimOptions): SkimResult | undefined {
  const first = pack(instance, initialStates(instance)[0]!);
  const skimmed = blackBoxOf(instance)?.skim(instance, first);
  if (skimmed === undefined) return undefined;
  const activity = new Activity(startThread(instance.words).activity, 0, instance.words);
  const ofSteps = new PropertyMonitor(instance, cheap, activity);
  const ofLandmarks = new PropertyMonitor(instance, costly, activity);
  if (isViolation(ofSteps.first(first))) return { ending: "violation", state: first };
  let steps = 0;
  for (const { action, before, after, isLandmark } of skimmed) {
    ofSteps.source(before);
    if (
      isViolation(ofSteps.step(action, before, after)) ||
      (isLandmark && isViolation(ofLandmarks.first(after)))
    )
      return { ending: "violation", state: after };
    steps++;
    if (performance.now() > until) return { ending: "cut", steps };
  }
  return { ending: "complete", steps };
}
