/**
 * The module `page` shows traces in a browser, and lets a user explore a model step by step. This file is the contract between a
 * page and its producer: the data that is embedded in the page, and the explorer's responses.
 *
 * `page-html.ts` writes the data, a script and a style into one file. The script is `client/trace-page.ts` for finished traces, or
 * `client/explorer-page.ts`, which asks a server for the steps that `explorer.ts` computes. Both show a path with
 * `client/viewer.ts`. A page loads no parts from elsewhere, and runs none of a model's code: what a model prints reaches it only as
 * text.
 */

import { splitViolationReason } from "../../verdicts/trace/reason-parts.ts";
import type { StoredTrace } from "../../verdicts/trace/stored-trace.ts";
import type { DocumentedTrace } from "../../verdicts/trace/trace.ts";
import type { TraceDocument } from "../../verdicts/trace/trace-document.ts";

/** The id of the element that holds a page's data as JSON. */
export const PAGE_DATA_ELEMENT_ID = "muchado-data";

/** The traces to show, starting with the first. If there are none, the page shows `answer`, the report of the runs. */
export interface TracePage {
  readonly traces: readonly StoredTrace[];
  readonly answer: string;
  /** One line for each thing that the runs left undecided or never saw. */
  readonly undecided: readonly string[];
}

/** The model that the explorer shows. */
export interface ExplorerPage extends Pick<TraceDocument, "tool" | "target" | "bounds" | "faults"> {
  readonly about: string;
  /** The properties that can be watched. */
  readonly properties: readonly string[];
  /** The property that is watched initially; empty for none, or {@link DEFAULT_PROPERTIES_WILDCARD}. */
  readonly watched: string;
}

/** Stands for all properties that a check has by default, where the name of one is expected. */
export const DEFAULT_PROPERTIES_WILDCARD = "*";

/**
 * A path as indices: that of the first state, and then that of each step among the enabled ones. The engine keeps both orders
 * fixed, so a path keeps its meaning as long as the model does not change.
 */
export type StepIndexPath = readonly number[];

/** The result of a property for a step and the state that it leads to. */
export interface StepPropertyStatus {
  /** `plain` is neutral: a state that is no witness, or one that a liveness property cannot judge alone. */
  readonly tone: "good" | "bad" | "plain" | "loop";
  readonly text: string;
  /** For a violation of a built-in rule: what happened, and then what the rule demands. */
  readonly explanation?: readonly string[];
  /** The verdict of a bad mark, if that is not `violated`. */
  readonly verdict?: "not inductive";
  /** What a bad mark tells about the time after its state, line by line. */
  readonly sequel?: readonly string[];
}

export function violatedPropertyStatus(
  property: string,
  why: string,
  explanation?: readonly string[],
): StepPropertyStatus {
  if (explanation !== undefined) return { tone: "bad", text: why, explanation };
  const { sentence, sequel } = splitViolationReason(property, why);
  return sequel.length === 0 ? { tone: "bad", text: why } : { tone: "bad", text: sentence, sequel };
}

/** The description of a path. */
export interface PathDescription extends DocumentedTrace {
  readonly nodes: readonly string[];
  /** One for each state if a property is watched; otherwise empty. */
  readonly marks: readonly StepPropertyStatus[];
  /** How many first states there are. */
  readonly firstStates: number;
}

/** An enabled step. */
export interface EnabledStep {
  readonly label: string;
  readonly action: string;
  readonly isFault: boolean;
  readonly changes: readonly string[];
  /** The watched property's result if the step is taken. */
  readonly mark: StepPropertyStatus | null;
}

/** The enabled steps of a state. */
export interface EnabledStepList {
  readonly moves: readonly EnabledStep[];
  /** The error of an action that threw in this state, so that its later steps are missing; `null` if none did. */
  readonly fault: string | null;
}

/** The path of a trace in the model, as far as the model can follow it. */
export interface ReplayedTracePath {
  readonly way: StepIndexPath;
  /** Why the path ends early or reaches other states; `null` if it matches the whole trace. */
  readonly remark: string | null;
}
