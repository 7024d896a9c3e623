/** The panel for the selected step: its nodes and action, its abstract events, its violation, and its changes. */

import { explainAdoGuard } from "../../../specifications/ado/guards.ts";
import type { Observed, ViolationsByProperty } from "../../../specifications/refine/observed.ts";
import type { TraceStep } from "../../../verdicts/trace/trace.ts";
import { type StateDifference, stateDifferencesAtStep, type TextDifference } from "./differences.ts";
import { type DomChild, h, joinClassNames } from "./dom.ts";
import { debounce } from "./settled.ts";
import type { DisplayedPath } from "./story.ts";

export class StepPanel {
  readonly element: HTMLElement;
  readonly #content = h("div", {});
  /** Announces the selected step to screen readers. */
  readonly #spoken = h("p", { class: "visually-hidden", "aria-live": "polite", "aria-atomic": "true" });
  /** Debounced, so that dragging the slider does not announce every step. */
  readonly #speak = debounce(200, (text: string) => {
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
    const changes = changeLines(story, at);
    const suspicion = story.suspicionAt(at);
    const unchanged = story.clusterAt(at) ? "The nodes show no change." : "The step changes nothing.";
    const hasMoved = at > 0 && step?.view?.join("\n") !== story.stateAt(at - 1).view?.join("\n");
    const isEventless = step !== undefined && step.view !== null && step.events.length === 0;
    // The observer keeps its tree when the ADO refuses a step.
    const isRefused = objectionsAt(story, at)?.["refines-ado"] !== undefined;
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
        isEventless && !hasMoved && !isRefused
          ? h("span", { class: "tag" }, "nothing on the abstract level")
          : null,
        suspicion === undefined ? null : h("span", { class: "tag suspect" }, suspicion.tag),
        mark !== null && mark.tone !== "bad" ? h("span", { class: `tag ${mark.tone}` }, mark.text) : null,
      ),
      ...(step?.source === undefined ? [] : [sourceLine(step.source)]),
      ...(mark?.tone === "bad" ? [violationElement(mark.text, mark.explanation)] : []),
      ...(suspicion === undefined ? [] : [violationElement(suspicion.text)]),
      changes.length > 0
        ? h(
            "ul",
            { class: "changes", "aria-label": "What changed" },
            ...changes.map((change) => h("li", {}, ...change)),
          )
        : h("p", { class: "nothing" }, at === 0 ? beginningOf(story) : unchanged),
    );
    this.#speak(
      `Step ${at} of ${story.length}: ${step?.label ?? story.firstLabel}. ${mark?.tone === "bad" ? `${mark.verdict ?? "Violated"}: ${mark.explanation?.join(" ") ?? `${mark.text}.`} ` : ""}${step?.events.join(", ") ?? ""}`,
    );
  }
}

function sourceLine({ file, line, text }: NonNullable<TraceStep["source"]>): HTMLElement {
  return h(
    "p",
    { class: "source" },
    h("span", { class: "path" }, `${file}:${line}`),
    " ",
    h("code", {}, text.trim()),
  );
}

function beginningOf({ first: { isAssumed, chosen = [] } }: DisplayedPath): string {
  if (!isAssumed) return "Nothing has happened yet.";
  const fields =
    chosen.length === 0 ? "" : ` It has ${chosen.join(", ")}; its other fields are as at the start.`;
  return `No run need reach this state.${fields}`;
}

/** Shows a violation. Traces of released versions have no explanation, so they get the broken guard in plain English. */
export function violationElement(why: string, explanation?: readonly string[]): HTMLElement {
  if (explanation !== undefined) {
    const lines = explanation.map((line, i) => h("p", { class: i === 0 ? "why" : "rule" }, line));
    return h("div", { class: "complaint" }, ...lines);
  }
  const [sentence = "", ...details] = why.split("\n");
  const rule = explainAdoGuard(sentence);
  return h(
    "div",
    { class: "complaint" },
    h("p", { class: "why" }, sentence),
    details.length === 0 ? null : indentedLinesElement(details),
    rule === undefined ? null : h("p", { class: "rule" }, h("strong", {}, "The rule: "), rule),
  );
}

/** Shows lines of text with their indents, which their continuations keep. */
export function indentedLinesElement(lines: readonly string[]): HTMLElement {
  const paragraphs = lines.map((text) => {
    const paragraph = h("p", {}, text.trimStart());
    paragraph.style.paddingLeft = `${text.length - text.trimStart().length + 2}ch`;
    return paragraph;
  });
  return h("div", { class: "lines" }, ...paragraphs);
}

/** What the observer objects to in a state; `undefined` if the model has no observer. */
const objectionsAt = (story: DisplayedPath, at: number): ViolationsByProperty | undefined =>
  (story.stateAt(at).state as { readonly ado?: Partial<Observed> }).ado?.wrong;

/** Lists the changes of a step, without the observer's tree. For black-box nodes it lists what is sent, written and lost, and no inbox. */
function changeLines(story: DisplayedPath, at: number): DomChild[][] {
  const isObserved = objectionsAt(story, at) !== undefined;
  const all = stateDifferencesAtStep(story, at).filter(({ path }) => !isObserved || path !== "ado");
  const step = story.stepAt(at);
  if (step === undefined || story.clusterAt(at) === undefined) return all.map(changeText);
  const line = (what: string, text: string): DomChild[] => [
    h("span", { class: what.startsWith("lost ") ? "loss" : "path" }, what),
    ` ${text}`,
  ];
  return [
    ...all.filter(({ path }) => !/^(network|ado|used|spent)\b/.test(path)).map(changeText),
    ...step.transfers.flatMap(({ kind, message }) => (kind === "sent" ? [line("sent", message)] : [])),
    ...(step.notes ?? []).map((note) => line(...(note.split(/: (.*)/s) as [string, string]))),
  ];
}

/** Shows a value, with its changed part before and after the step. */
export function valueChangeElements({ start, before, after, end }: TextDifference): DomChild[] {
  return [
    start,
    before === "" ? null : h("del", {}, before),
    before === "" || after === "" ? null : " → ",
    after === "" ? null : h("ins", {}, after),
    end,
  ];
}

function changeText(change: StateDifference): DomChild[] {
  const path = h("span", { class: "path" }, change.path);
  switch (change.kind) {
    case "value":
      return [path, " ", ...valueChangeElements(change)];
    case "elements":
      return [
        path,
        ...change.gone.flatMap((element) => [
          " ",
          h("del", { class: joinClassNames("element") }, `− ${element}`),
        ]),
        ...change.come.flatMap((element) => [
          " ",
          h("ins", { class: joinClassNames("element") }, `+ ${element}`),
        ]),
      ];
  }
}
