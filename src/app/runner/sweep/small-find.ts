/** Reports a violating random run at the bounds that its shrunk trace uses. The run itself had generous ones, which say nothing of the bug. */

import { runWithPatchedBuiltIns } from "../../../modelling/model/audit/audit.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { attemptActionSteps, initialStates, type PlainStep } from "../../../modelling/model/plain.ts";
import type { SafetyProperty } from "../../../modelling/model/property.ts";
import type { PlainDataPath } from "../../../search/explore/paths/find-paths.ts";
import { confirmViolation } from "../../../verdicts/judge/judge-properties.ts";
import type { PropertyResult, Run } from "../../../verdicts/judge/run.ts";
import type { SweepAxis, SweepPoint } from "../../../verdicts/sweep/axes.ts";
import { describePath } from "../../../verdicts/trace/describe-path.ts";
import type { Trace } from "../../../verdicts/trace/trace.ts";
import { normalizeViolationReason } from "../../../verdicts/triage/signature.ts";

/** A model may have too many first states to try them all. */
const MAX_FIRST_STATES = 64;

/** Where a random run was made. */
export interface RandomRunPlace {
  readonly axes: readonly SweepAxis[];
  readonly choice: SweepPoint;
  /** `undefined` if the model refuses these bounds. */
  instanceAt(choice: SweepPoint): Instance | undefined;
}

/** A violation at other bounds than those of its run. */
interface MovedViolation {
  readonly instance: Instance;
  readonly shown: Pick<PropertyResult, "why" | "explanation" | "trace">;
}

/**
 * The run with the least bounds at which the steps of its trace still violate the property, and without what it says of witnesses.
 * Its command stays, since a seed stands for other runs at other bounds.
 */
export function withSmallBounds(run: Run, place: RandomRunPlace): Run {
  const violated = run.properties.find(({ verdict }) => verdict === "violated");
  const plain = {
    ...run,
    properties: run.properties.filter(({ kind }) => kind !== "sometimes"),
    ...(run.simulation && { simulation: { ...run.simulation, unseen: [] } }),
  };
  const least = violated?.trace && leastViolation(violated, place);
  if (!least) return plain;
  const { bounds, budgets: faults, properties } = least.instance;
  const remaining = plain.properties.filter((result) => properties.some(([name]) => name === result.name));
  return {
    ...plain,
    bounds,
    faults,
    properties: remaining.map((result) => (result === violated ? { ...result, ...least.shown } : result)),
    ...(run.violations && {
      violations: run.violations.map((one) => (one.trace ? { ...one, ...least.shown, bounds, faults } : one)),
    }),
  };
}

/** Gives each axis in turn its least value at which the violation recurs. Sizes come last, since a feature may need a further node. */
function leastViolation(violated: PropertyResult, place: RandomRunPlace): MovedViolation | undefined {
  const { axes } = place;
  const isSize = (i: number): number => Number(axes[i]!.kind === "size");
  let { choice } = place;
  let least: MovedViolation | undefined;
  for (const i of [...axes.keys()].sort((a, b) => isSize(a) - isSize(b))) {
    for (const value of smallerValues(axes[i]!, choice[i]!)) {
      const instance = place.instanceAt(choice.with(i, value));
      const moved = instance && violationAt(instance, violated);
      if (moved === undefined) continue;
      choice = choice.with(i, value);
      least = moved;
      break;
    }
  }
  return least;
}

/** In ascending order. A variant can only go back to its default. */
function smallerValues({ kind, min, usual }: SweepAxis, value: number): number[] {
  if (kind === "variant") return value === usual ? [] : [usual];
  if (kind === "restriction" || kind === "cut-off") return [];
  return Array.from({ length: value - min }, (_, i) => min + i);
}

function violationAt(instance: Instance, { name, why, trace }: PropertyResult): MovedViolation | undefined {
  const property = instance.properties.find(([other]) => other === name)?.[1] as
    | SafetyProperty<unknown>
    | undefined;
  if (property === undefined) return undefined;
  const reasonOf = (text: string | null): string | undefined => normalizeViolationReason(text ?? "").reason;
  try {
    return runWithPatchedBuiltIns(() => {
      const path = pathOfLabels(instance, trace!);
      const reason = path && confirmViolation(instance, path, property);
      if (!path || !reason || reasonOf(reason.why) !== reasonOf(why)) return undefined;
      return { instance, shown: { ...reason, trace: describePath(instance, path, property) } };
    });
  } catch {
    // The property holds at the end of these steps, or the model is not made for these bounds.
    return undefined;
  }
}

/** The path with the steps of a trace, from the first state that allows them all. */
function pathOfLabels(instance: Instance, trace: Trace): PlainDataPath | undefined {
  for (const first of initialStates(instance, MAX_FIRST_STATES)) {
    const steps: PlainStep[] = [];
    for (const { action, label } of trace.steps) {
      const step = stepWithLabel(instance, steps.at(-1)?.after ?? first, { action, label });
      if (step === undefined) break;
      steps.push(step);
    }
    if (steps.length === trace.steps.length) return { first, steps };
  }
  return undefined;
}

function stepWithLabel(
  instance: Instance,
  state: object,
  wanted: { readonly action: string; readonly label: string },
): PlainStep | undefined {
  const transition = instance.transitions.find(({ name }) => name === wanted.action);
  for (const { label, after } of transition ? attemptActionSteps(instance, state, transition) : [])
    if (after !== undefined && label.text === wanted.label) return { label, after };
  return undefined;
}
