/** The panel for the selected step: its nodes and action, its abstract events, its violation, and its changes. */

import { guardInWords } from "../../ado/guards.ts";
import { type ChangedPart, type Difference, differences } from "./differences.ts";
import { type Child, classes, h } from "./dom.ts";
import { settled } from "./settled.ts";
import type { DisplayedPath } from "./story.ts";

export class StepPanel {
  readonly element: HTMLElement;
  readonly #content = h("div", {});
  /** Announces the selected step to screen readers. */
  readonly #spoken = h("p", { class: "visually-hidden", "aria-live": "polite", "aria-atomic": "true" });
  /** Debounced, so that dragging the slider does not announce every step. */
  readonly #speak = settled(200, (text: string) => {
    this.#spoken.textContent = text;
  });

  constructor() {
    this.element = h(
      "section",
      { class: "panel step", "aria-labelledby": "step-title" },
      this.#spoken,
      this.#content,
    );
  }

  show(story: DisplayedPath, at: number): void {
    const step = story.stepAt(at);
    const mark = story.markAt(at);
    const changes = differences(story, at);
    const hasMoved = at > 0 && step?.view?.join("\n") !== story.stateAt(at - 1).view?.join("\n");
    const isEventless = step !== undefined && step.view !== null && step.events.length === 0;
    this.#content.replaceChildren(
      h(
        "h2",
        { id: "step-title" },
        h("span", { class: "position" }, `Step ${at} of ${story.length}`),
        " ",
        h(
          "span",
          { class: "label" },
          step?.label.replace(/^\w+\(move: (c\d+: .*)\)$/, "$1") ?? story.firstLabel,
        ),
      ),
      h(
        "p",
        { class: "events" },
        ...(step?.nodes ?? []).map((node) => h("span", { class: "tag node" }, node)),
        ...(step?.isFault === true ? [h("span", { class: "tag fault" }, "fault")] : []),
        ...(step?.events ?? []).map((event) => h("span", { class: "tag good" }, event)),
        isEventless && hasMoved ? h("span", { class: "tag bad" }, "no event explains this") : null,
        isEventless && !hasMoved ? h("span", { class: "tag" }, "nothing on the abstract level") : null,
        mark !== null && mark.tone !== "bad" ? h("span", { class: `tag ${mark.tone}` }, mark.text) : null,
      ),
      ...(mark?.tone === "bad" ? [complaint(mark.text)] : []),
      changes.length > 0
        ? h(
            "ul",
            { class: "changes", "aria-label": "What changed" },
            ...changes.map((change) => h("li", {}, ...changeText(change))),
          )
        : h("p", { class: "nothing" }, at === 0 ? beginningOf(story) : "The step changes nothing."),
    );
    this.#speak(
      `Step ${at} of ${story.length}: ${step?.label ?? story.firstLabel}. ${mark?.tone === "bad" ? `${mark.verdict ?? "Violated"}: ${mark.text}. ` : ""}${step?.events.join(", ") ?? ""}`,
    );
  }
}

function beginningOf({ first: { isAssumed, chosen = [] } }: DisplayedPath): string {
  if (!isAssumed) return "Nothing has happened yet.";
  const fields =
    chosen.length === 0 ? "" : ` It has ${chosen.join(", ")}; its other fields are as at the start.`;
  return `No run need reach this state.${fields}`;
}

/** Shows a violation, with the broken guard in plain English if it names one. */
export function complaint(why: string): HTMLElement {
  const rule = guardInWords(why);
  return h(
    "div",
    { class: "complaint" },
    h("p", { class: "why" }, why),
    rule === undefined ? null : h("p", { class: "rule" }, h("strong", {}, "The rule: "), rule),
  );
}

/** Shows a value, with its changed part before and after the step. */
export function valueChange({ start, before, after, end }: ChangedPart): Child[] {
  return [
    start,
    before === "" ? null : h("del", {}, before),
    before === "" || after === "" ? null : " → ",
    after === "" ? null : h("ins", {}, after),
    end,
  ];
}

function changeText(change: Difference): Child[] {
  const path = h("span", { class: "path" }, change.path);
  switch (change.kind) {
    case "value":
      return [path, " ", ...valueChange(change)];
    case "elements":
      return [
        path,
        ...change.gone.flatMap((element) => [" ", h("del", { class: classes("element") }, `− ${element}`)]),
        ...change.come.flatMap((element) => [" ", h("ins", { class: classes("element") }, `+ ${element}`)]),
      ];
  }
}
