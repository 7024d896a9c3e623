/** The text of one row of the space-time diagram: a step, or the steps of a program's call. */

import type { SourceLine } from "../../../modelling/model/step-summary.ts";
import { h, joinClassNames } from "./dom.ts";
import type { DisplayedPath } from "./story.ts";

interface Words {
  readonly number: string;
  readonly action: string;
  readonly details: string;
  readonly isFault: boolean;
  readonly source: SourceLine | undefined;
}

function wordsOf(story: DisplayedPath, number: number): Words {
  const call = story.callAt(number);
  if (call !== undefined) {
    const { first, last, actor, cause, effects, source } = call;
    return {
      number: first === last ? `${first}` : `${first}–${last}`,
      action: actor === undefined ? cause : `${actor} ${cause}`,
      details: effects.join("; "),
      isFault: story.steps.slice(first - 1, last).some(({ isFault }) => isFault),
      source,
    };
  }
  const step = story.stepAt(number);
  // A client's move, and what a black-box node gets, are clear without the parameter's name.
  const around = story.clusterAt(number) ? /^\((message: |point: )?|\)$/g : /^\((move: )?|\)$/g;
  return {
    number: String(number),
    action: step?.action ?? story.firstLabel,
    details: step?.label.slice(step.action.length).replace(around, "") ?? "",
    isFault: step?.isFault === true,
    source: step?.source,
  };
}

/** @param selected the number of the selected row */
export function diagramRow(story: DisplayedPath, number: number, selected: number): HTMLElement {
  const step = story.stepAt(number);
  const mark = story.markAt(number);
  const suspicion = story.suspicionAt(number);
  const isCurrent = number === selected;
  const words = wordsOf(story, number);
  return h(
    "div",
    {
      role: "option",
      id: stepRowElementId(number),
      "aria-selected": isCurrent ? "true" : "false",
      "aria-posinset": number + 1,
      "aria-setsize": story.length + 1,
      title: step?.label,
      class: joinClassNames(
        "row",
        isCurrent && "current",
        number > selected && "ahead",
        mark?.tone === "bad" && "bad",
        suspicion && "suspect",
      ),
    },
    h("span", { class: "number" }, words.number),
    h(
      "span",
      { class: "words" },
      h(
        "span",
        { class: "action" },
        h("b", {}, words.action),
        ...(words.isFault ? [h("span", { class: "tag fault" }, "fault")] : []),
        ...(step?.events ?? []).map((event) => h("span", { class: "tag good" }, event)),
        suspicion === undefined
          ? null
          : h("span", { class: "tag suspect", title: suspicion.text }, suspicion.tag),
        ...(mark === null
          ? []
          : [
              h(
                "span",
                { class: mark.tone === "bad" ? "tag bad" : `mark ${mark.tone}`, title: mark.text },
                mark.verdict ?? signs[mark.tone],
              ),
            ]),
      ),
      words.details === "" ? null : h("span", { class: "parameters" }, words.details),
      words.source === undefined
        ? null
        : h(
            "code",
            { class: "parameters source-line" },
            `${words.source.line} | ${words.source.text.trim()}`,
          ),
      ...(step?.notes ?? [])
        .filter(isLostWriteOrJobNote)
        .map((note) => h("span", { class: "parameters loss" }, note)),
      ...story.milestonesAt(number).map((text) => h("span", { class: "milestone" }, text)),
    ),
  );
}

/** The sign that shows a mark beside its step. */
const signs = { good: "✓", bad: "violated", plain: "·", loop: "↻ here" } as const;

/** Lost messages and answers seldom explain anything, so only the panel of the step lists them. */
export const isLostWriteOrJobNote = (note: string): boolean => /^lost (write|job)/.test(note);

export const stepRowElementId = (step: number): string => `step-${step}`;
