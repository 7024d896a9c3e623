/** The page that shows traces. It opens at the last step, where the violation is. */

import { ASSUMED_STATE_NOTE, unprovedStepText } from "../../../verdicts/trace/assumed-state.ts";
import { fairnessLines } from "../../../verdicts/trace/describe-loop.ts";
import { fromStoredTrace, type StoredTrace } from "../../../verdicts/trace/stored-trace.ts";
import { PAGE_DATA_ELEMENT_ID, type TracePage } from "../page-data.ts";
import { h } from "./dom.ts";
import { debounce } from "./settled.ts";
import { violationElement } from "./step-panel.ts";
import { DisplayedPath } from "./story.ts";
import { themeButton } from "./theme.ts";
import { TraceViewer } from "./viewer.ts";

/** Browsers limit how often a page may change its URL. */
const ADDRESS_MILLISECONDS = 300;

const { traces, answer, undecided } = JSON.parse(
  document.getElementById(PAGE_DATA_ELEMENT_ID)!.textContent!,
) as TracePage;
const viewer = new TraceViewer({
  onSelect: debounce(ADDRESS_MILLISECONDS, (step: number) => history.replaceState(null, "", `#${step}`)),
});
const heading = h("header", { class: "top" });
document.body.append(heading, viewer.main, viewer.player);

const chooser = h(
  "select",
  { "aria-label": "Trace", change: () => show(traces[chooser.selectedIndex]!, undefined) },
  ...traces.map(({ target, property: { name } }) =>
    h("option", {}, traces.every((other) => other.target === target) ? name : `${target}: ${name}`),
  ),
);
const theme = themeButton();

/** Shows a trace at a step, or at its end. */
function show(trace: StoredTrace, step: number | undefined): void {
  const { target, bounds, faults, seed, property, repeat, tool } = trace;
  const story = DisplayedPath.of(fromStoredTrace(trace));
  const isBad = property.verdict === "violated";
  const isExpected = property.isExpected === true;
  const violated = trace.trace.first.isAssumed ? "not inductive" : "violated";
  const standing = isExpected ? "refuted, as it should be" : isBad ? violated : "witness";
  const facts = [
    ...Object.entries({ ...bounds, ...faults }).map(([name, value]) => `${name} = ${value}`),
    ...(seed === null ? [] : [`seed = ${seed}`]),
  ];
  heading.replaceChildren(
    h(
      "div",
      { class: "title" },
      h("h1", {}, target),
      h("span", { class: isBad && !isExpected ? "tag bad" : "tag good" }, standing),
      h(
        "ul",
        { class: "facts", "aria-label": "Bounds and faults" },
        ...facts.map((fact) => h("li", {}, fact)),
      ),
      h("div", { class: "tools" }, ...(traces.length > 1 ? [chooser] : []), theme),
    ),
    h(
      "div",
      { class: "verdict" },
      h("p", { class: "property" }, property.name),
      property.why === null
        ? h("p", {}, "A way to what should be seen sometimes.")
        : violationElement(property.why.split("\n")[0]!, property.explanation),
      ...firstWrong(story),
      trace.trace.first.isAssumed ? assumption(story, property.name) : null,
      ...[...fairnessLines(trace.trace), ...undecided].map((line) => h("p", { class: "remark" }, line)),
      h(
        "p",
        { class: "repeat" },
        `${tool.name} ${tool.version}, found by `,
        h(
          "code",
          {},
          ...repeat.split(/( )(?=--)/).map((part) => (part === " " ? part : h("span", {}, part))),
        ),
      ),
    ),
  );
  viewer.show(story, Math.min(step ?? story.length, story.length));
}

/** The page opens at the last step, so it names an earlier one that is wrong already. */
function firstWrong({ steps }: DisplayedPath): HTMLElement[] {
  return steps.flatMap(({ firstWrong }, i) => {
    if (firstWrong === undefined) return [];
    const link = h(
      "button",
      { class: "tag suspect", click: () => viewer.select(i + 1) },
      `first goes wrong at step ${i + 1}`,
    );
    return h("p", { class: "first-wrong" }, link, ` ${firstWrong}`);
  });
}

/** The note on what a counterexample to induction does and does not show. */
function assumption(story: DisplayedPath, property: string): HTMLElement {
  const sentences = [
    unprovedStepText(story, property),
    ASSUMED_STATE_NOTE,
    "if none does, add a conjunct that excludes it",
  ];
  const text = sentences.map((sentence) => `${sentence[0]!.toUpperCase()}${sentence.slice(1)}.`).join(" ");
  return h("p", { class: "assumption" }, text);
}

/** Renders a line of terminal output with a hanging indent. The first word of an unindented line is a verdict. */
function answerLine(text: string): HTMLElement {
  const indent = text.length - text.trimStart().length;
  const [verdict = ""] = text.split(" ");
  const tag = h(
    "span",
    { class: ["holds", "proved", "refuted"].includes(verdict) ? "tag good" : "tag bad" },
    verdict,
  );
  const line = h("p", {}, verdict === "" ? null : tag, text.slice(indent + verdict.length));
  line.style.marginLeft = `${indent + 2}ch`;
  return line;
}

const [first] = traces;
if (first === undefined)
  document.body.replaceChildren(
    h("div", { class: "answer panel" }, ...answer.trimEnd().split("\n").map(answerLine)),
  );
else show(first, /^#\d+$/.test(location.hash) ? Number(location.hash.slice(1)) : undefined);
