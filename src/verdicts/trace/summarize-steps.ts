/** Words each step of a trace in one line. Nodes and programs word their own steps, and a refinement adds its events. */

import { multisetDifference } from "../../base/without.ts";
import { generatedSystemHooksOf } from "../../modelling/model/generated-parts.ts";
import { FAULT_COUNTS_FIELD, type Instance } from "../../modelling/model/instance.ts";
import type { PlainStep } from "../../modelling/model/plain.ts";
import type { Refines } from "../../modelling/model/property.ts";
import type { StepSummarizer } from "../../modelling/model/step-summary.ts";
import { stateDiffLines } from "../../modelling/schema/diff.ts";
import { joinFieldPath } from "../../modelling/schema/drafts/errors.ts";
import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import { isSameJsonValue } from "../../modelling/schema/plain/same.ts";
import { MutableScalarArrayType } from "../../modelling/schema/types/array.ts";
import { elementPath } from "../../modelling/schema/types/array-elements.ts";
import { MutableListType } from "../../modelling/schema/types/list.ts";
import { MutableRecordType } from "../../modelling/schema/types/record.ts";
import { RecordValueType } from "../../modelling/schema/types/record-values.ts";
import { MutableNestedArrayType } from "../../modelling/schema/types/rows.ts";
import { SequenceType } from "../../modelling/schema/types/values.ts";
import {
  type AdoEvent,
  type AdoR,
  adoEventsBetween,
  adoMethodText,
  adoPositionText,
  branch,
  type Position,
} from "../../specifications/ado/ado-r.ts";
import { type AdoView, isAdoView } from "../../specifications/refine/ado-view.ts";
import { replaceNodeNamePrefix } from "../../specifications/refine/node-names.ts";
import {
  isObserverRefinement,
  observedNodeTypeOf,
  type StateWithObserver,
} from "../../specifications/refine/observer-parts.ts";
import { abstractViewLines, abstractViewOf, refinementEventsOfStep } from "./abstraction.ts";
import { isChannelArrayType } from "./networks.ts";
import type { TraceStep } from "./trace.ts";

type Refinement = Refines<unknown, unknown>;

/** The function that summarizes each step. A plain model without a view or an observer has none: only its changed fields tell what a step does. */
export function stepSummarizerOf(
  instance: Instance,
  refines: Refinement | undefined,
): StepSummarizer | undefined {
  const own = generatedSystemHooksOf(instance).summarize;
  const observed = observedNodeTypeOf(instance);
  // Any other refinement has a view that the model has written, and its steps are told by that.
  if (observed && (refines === undefined || isObserverRefinement(refines)))
    return (before, step) => ({
      summary: { effects: observedEffects(instance, observed.prefix, before, step) },
    });
  if (refines === undefined) return own;
  return (before, step) => {
    const told = own?.(before, step) ?? { summary: { effects: lossesIn(instance, before, step) } };
    const all = [...told.summary.effects, ...abstractEffects(instance, refines, before, step)];
    const effects = all.length > 0 || own ? all : resetsIn(instance.root, before, step.after);
    return { ...told, summary: { ...told.summary, effects } };
  };
}

/** The effects of a step of a model that uses `withObserver`. The events take the place of the observer's field. */
function observedEffects(instance: Instance, prefix: string, before: object, step: PlainStep): string[] {
  const [was, is] = [(before as StateWithObserver).ado, (step.after as StateWithObserver).ado];
  const after = { ...step.after, ado: was };
  const refusal = is.wrong["refines-ado"];
  // The rounds do not show an event that the ADO has refused, but its reason begins with what the node did.
  const [deed] = (refusal !== was.wrong["refines-ado"] && refusal?.split(/, but | \(Adore's /, 1)) || [];
  const effects = [
    ...lossesIn(instance, before, { ...step, after }),
    ...adoWords({ rounds: was.rounds, answers: [] }, { rounds: is.rounds, answers: [] }),
    ...(deed === undefined ? [] : [replaceNodeNamePrefix(deed, prefix)]),
  ];
  return effects.length > 0 ? effects : resetsIn(instance.root, before, after);
}

/** What a fault changes, or the lists that an action cuts back. That is often the bug, and no abstract event shows it. */
function lossesIn({ root, transitions }: Instance, before: object, { label, after }: PlainStep): string[] {
  const isFault = transitions.some(({ name, budget }) => name === label.action && budget !== undefined);
  return isFault
    ? stateDiffLines(
        root,
        { ...before, [FAULT_COUNTS_FIELD]: null },
        { ...after, [FAULT_COUNTS_FIELD]: null },
      )
    : cutLists(root, before, after, "");
}

/** The changes that take a field back to its initial value, as when a node forgets its vote. */
function resetsIn(root: AnySchemaType, before: object, after: object): string[] {
  const towardsInitial = stateDiffLines(root, before, root.initial);
  return stateDiffLines(root, before, after).filter(
    (change) => change.includes(" → ") && towardsInitial.includes(change),
  );
}

/** `log: [1, 1] → [1]` for each list that does not keep all its items, other than a channel. */
function cutLists(type: AnySchemaType, before: unknown, after: unknown, path: string): string[] {
  if (before === after || isChannelArrayType(type)) return [];
  if (type instanceof MutableRecordType || type instanceof RecordValueType) {
    const [was, is] = [before, after] as [object, object];
    return type.fields.flatMap(([name, field]) =>
      cutLists(field, Reflect.get(was, name), Reflect.get(is, name), joinFieldPath(path, name)),
    );
  }
  const [was, is] = [before, after] as [unknown[], unknown[]];
  if (type instanceof MutableNestedArrayType || type instanceof MutableScalarArrayType) {
    const element: AnySchemaType = type instanceof MutableNestedArrayType ? type.row : type.item;
    return was.flatMap((value, i) => cutLists(element, value, is[i], elementPath(path, type.index, i)));
  }
  const isList = type instanceof MutableListType || type instanceof SequenceType;
  if (!isList || isSameJsonValue(was, is.slice(0, was.length))) return [];
  return [`${path}: ${type.print(was)} → ${type.print(is)}`];
}

function abstractEffects(
  instance: Instance,
  refines: Refinement,
  before: object,
  { label, after }: PlainStep,
): readonly string[] {
  const [was, is] = [before, after].map((state) => abstractViewOf(instance, refines, state));
  const events = (): readonly string[] =>
    refinementEventsOfStep(instance, refines, label.action, { before, after });
  if (isSameJsonValue(was, is)) return events();
  const words = isAdoView(was) && isAdoView(is) ? adoWords(was, is) : [];
  if (words.length > 0) return words;
  const [old, lines] = [before, after].map((state) => abstractViewLines(instance, refines, state));
  const [come, gone] = [multisetDifference(lines!, old!), multisetDifference(old!, lines!)];
  return [...events(), ...(come.length > 0 ? come : gone.map((line) => `− ${line}`))];
}

/** The events between two views, whether or not the ADO allows them. */
function adoWords(before: AdoView, after: AdoView): string[] {
  const events = adoEventsBetween(before.rounds, after.rounds);
  if (typeof events === "string") return [events];
  const words = events.map((event) => eventWords(event, after.rounds));
  const answers = after.answers
    .filter((answer) => !before.answers.some((known) => isSameJsonValue(known, answer)))
    .map(({ at, result }) => {
      const told = result === undefined ? "" : `, with the result ${JSON.stringify(result)}`;
      return `a client is told that ${logAt(after.rounds, at)} is committed${told}`;
    });
  return [...words, ...answers];
}

function eventWords(event: AdoEvent, rounds: AdoR): string {
  switch (event.kind) {
    case "pull":
      return `pull: round ${event.round} starts from ${logAt(rounds, event.parent)}`;
    case "invoke":
      return `invoke: round ${event.round} appends ${adoMethodText(event.method)}`;
    case "push":
      return `push: commits ${logAt(rounds, event)}`;
  }
}

/** Shows the log up to a position. A step that the ADO refuses may name a position that no round has, so this does not throw. */
function logAt(rounds: AdoR, position: Position): string {
  try {
    return `[${branch(rounds, position).map(adoMethodText).join(", ")}]`;
  } catch (error) {
    if (error instanceof RangeError) return `the unknown position ${adoPositionText(position)}`;
    throw error;
  }
}

const DELIVERY = /^receive\(message: ((n\d+→n\d+) .*)\)$/s;

/** Adds to each delivery that a later message has overtaken when it was sent. Both messages may have the same words. */
export function markOvertakenMessages(steps: readonly TraceStep[]): TraceStep[] {
  const latestByLink = new Map<string, number>();
  return steps.map((step, i) => {
    const [, message, link] = DELIVERY.exec(step.label) ?? [];
    if (link === undefined || step.summary?.cause === undefined) return step;
    const sent = steps
      .slice(0, i)
      .findLastIndex(({ changes }) => changes.some((one) => one.endsWith(`+ ${message}`)));
    const latest = latestByLink.get(link) ?? sent;
    latestByLink.set(link, Math.max(latest, sent));
    if (sent < 0 || sent >= latest) return step;
    return {
      ...step,
      summary: { ...step.summary, cause: `${step.summary.cause}, sent in step ${sent + 1}` },
    };
  });
}
