/** The space-time diagram, with the text of each step beside it. It is a virtual list: only visible rows are rendered. */

import { drawDiagramRows } from "./diagram-drawing.ts";
import {
  columnWidthsOf,
  type DiagramLayout,
  diagramLayout,
  NODELESS_LANE_NAME,
  ROW_HEIGHT,
  stepAtYCoordinate,
} from "./diagram-layout.ts";
import { diagramRow, isLostWriteOrJobNote, stepRowElementId } from "./diagram-row.ts";
import { h, joinClassNames, svg } from "./dom.ts";
import { legendItems } from "./legend.ts";
import type { DisplayedPath } from "./story.ts";

/** How many rows are rendered above and below the visible ones. */
const MARGIN_ROWS = 6;
/** Only this many rows are measured, those with the most text. The others get the largest measured height. */
const MEASURED_ROWS = 200;
/** A width that fits A4 and Letter. A page cannot find out how wide the paper is. */
const PAPER_WIDTH = 680;
const BETWEEN_NAMES = 4;

export class SpaceTimeDiagram {
  readonly element: HTMLElement;
  readonly #scroller: HTMLElement;
  readonly #content: HTMLElement;
  readonly #heads: HTMLElement;
  readonly #legend = h("ul", { class: "legend", "aria-label": "Legend" });
  readonly #onSelect: (step: number) => void;
  #story: DisplayedPath | undefined;
  #layout: DiagramLayout | undefined;
  #at = 0;
  #isDue = false;
  #isPrinted = false;

  constructor(onSelect: (step: number) => void) {
    this.#onSelect = onSelect;
    this.#content = h("div", { role: "presentation", class: "content" });
    this.#scroller = h(
      "div",
      {
        role: "listbox",
        tabindex: 0,
        "aria-label": "Steps",
        class: "scroller",
        scroll: () => this.#request(),
      },
      this.#content,
    );
    this.#scroller.addEventListener("click", (event) => this.#choose(event));
    this.#heads = h("div", { class: "heads", "aria-hidden": "true" });
    this.element = h(
      "section",
      { class: "diagram", "aria-labelledby": "diagram-title" },
      h("h2", { id: "diagram-title", class: "visually-hidden" }, "Space-time diagram"),
      h("div", { class: "running-head" }, this.#heads),
      this.#scroller,
      this.#legend,
    );
    let width = 0;
    new ResizeObserver(() => {
      if (width === this.#scroller.clientWidth) return this.#draw();
      width = this.#scroller.clientWidth;
      this.#measure();
      this.select(this.#at);
    }).observe(this.#scroller);
    // Printing needs all rows.
    const print = (isPrinted: boolean) => () => {
      this.#isPrinted = isPrinted;
      this.element.classList.toggle("printed", isPrinted);
      this.#content.style.width = isPrinted ? `${PAPER_WIDTH}px` : "";
      this.#measure();
      this.select(this.#at);
    };
    addEventListener("beforeprint", print(true));
    addEventListener("afterprint", print(false));
  }

  show(story: DisplayedPath): void {
    this.#story = story;
    this.#measure();
  }

  /** Selects a step, and scrolls it into view. */
  select(wanted: number): void {
    const step = this.#story?.rowOf(wanted) ?? wanted;
    this.#at = step;
    const { scrollTop, clientHeight } = this.#scroller;
    const [top = 0, bottom = 0] = this.#layout?.tops.slice(step, step + 2) ?? [];
    // One more row stays visible on each side, so the user sees where the next key press leads.
    if (top - ROW_HEIGHT < scrollTop) this.#scroller.scrollTop = Math.max(0, top - ROW_HEIGHT);
    else if (bottom + ROW_HEIGHT > scrollTop + clientHeight)
      this.#scroller.scrollTop = bottom + ROW_HEIGHT - clientHeight;
    this.#draw();
  }

  #measure(): void {
    const story = this.#story;
    if (story === undefined) return;
    const columns = columnWidthsOf(story, this.#content.clientWidth);
    this.element.style.setProperty("--gutter", `${columns.gutter}px`);
    this.element.style.setProperty("--lanes", `${columns.width}px`);
    this.#layout = diagramLayout(story, columns, this.#heights(story));
    this.#legend.replaceChildren(...legendItems(this.#layout));
    this.#content.style.height = this.#isPrinted ? "" : `${this.#layout.height}px`;
    this.#draw();
    this.#rotateLaneNames(columns.laneWidth);
  }

  /** The height that each row needs for its text. */
  #heights(story: DisplayedPath): number[] {
    const letters = [
      0,
      ...story.steps.map(({ label, events, notes = [], source }, i) => {
        const told = [
          ...story.milestonesAt(i + 1),
          ...notes.filter(isLostWriteOrJobNote),
          story.suspicionAt(i + 1)?.tag,
          source?.text,
          ...(story.callAt(i + 1)?.effects ?? []),
        ];
        return label.length + events.join().length + told.join("").length;
      }),
    ];
    const wordiest = [...letters.keys()]
      .filter((step) => story.rowOf(step) === step)
      .sort((a, b) => letters[b]! - letters[a]!)
      .slice(0, MEASURED_ROWS);
    const rows = new Map(
      [...wordiest, story.length].map((step) => [step, diagramRow(story, step, this.#at)]),
    );
    this.#content.replaceChildren(...rows.values());
    const heights = new Map([...rows].map(([step, row]) => [step, Math.max(ROW_HEIGHT, row.offsetHeight)]));
    const highest = Math.max(...wordiest.map((step) => heights.get(step)!));
    return letters.map((_, step) => (story.rowOf(step) === step ? (heights.get(step) ?? highest) : 0));
  }

  #request(): void {
    if (this.#isDue) return;
    this.#isDue = true;
    requestAnimationFrame(() => {
      this.#isDue = false;
      this.#draw();
    });
  }

  #draw(): void {
    const story = this.#story;
    const layout = this.#layout;
    if (story === undefined || layout === undefined) return;
    const { tops } = layout;
    const { scrollTop, clientHeight } = this.#isPrinted
      ? { scrollTop: 0, clientHeight: layout.height }
      : this.#scroller;
    const first = Math.max(0, stepAtYCoordinate(layout, scrollTop) - MARGIN_ROWS);
    const last = Math.min(story.length, stepAtYCoordinate(layout, scrollTop + clientHeight) + MARGIN_ROWS);
    const drawing = (first: number, last: number): SVGElement => {
      const [width, height] = [layout.width, tops[last + 1]! - tops[first]!];
      const viewBox = `0 ${tops[first]} ${width} ${height}`;
      const parts = drawDiagramRows({ story, layout, rows: { first, last }, at: this.#at });
      return svg("svg", { "aria-hidden": "true", class: "drawing", width, height, viewBox }, ...parts);
    };
    const place = (element: HTMLElement | SVGElement, step: number): void => {
      if (!this.#isPrinted) element.style.top = `${tops[step]}px`;
      this.#content.append(element);
    };
    this.#content.replaceChildren();
    for (let step = first; step <= last; step++) {
      if (story.rowOf(step) !== step) continue;
      const row = diagramRow(story, step, this.#at);
      row.style.height = `${tops[step + 1]! - tops[step]!}px`;
      // In print, each row has its own slice of the drawing, so that a page can break after any row.
      if (this.#isPrinted) row.append(drawing(step, step));
      place(row, step);
    }
    if (!this.#isPrinted) place(drawing(first, last), first);
    this.#drawHeads(story, layout);
    const isMade = this.#at >= first && this.#at <= last;
    if (isMade) this.#scroller.setAttribute("aria-activedescendant", stepRowElementId(this.#at));
    else this.#scroller.removeAttribute("aria-activedescendant");
  }

  #drawHeads(story: DisplayedPath, { lanes, gutter }: DiagramLayout): void {
    const latest = story.stateAt(this.#at).tree?.caches.findLast(({ kind }) => kind === "election");
    const heads = lanes.map(({ node, x }) => {
      const owned = node !== null && latest?.owner === node ? latest.round : undefined;
      const head = h(
        "span",
        { class: joinClassNames("head", owned !== undefined && "owner", node === null && "nobody") },
        h("span", { class: "lane-name" }, node ?? NODELESS_LANE_NAME),
      );
      if (node !== null) head.title = node;
      if (owned !== undefined) {
        head.title = `${node} owns the latest round, ${owned}`;
        head.append(h("small", {}, `round ${owned}`));
      }
      head.style.left = `${gutter + x}px`;
      return head;
    });
    this.#heads.replaceChildren(...heads);
  }

  /** Turns the lanes' names upright if they would overlap. */
  #rotateLaneNames(laneWidth: number): void {
    const heads = [...this.#heads.children];
    const length = this.#heads.classList.contains("upright") ? "clientHeight" : "clientWidth";
    const longest = Math.max(...heads.map((head) => head.firstElementChild![length]));
    this.#heads.classList.toggle("upright", longest + BETWEEN_NAMES > laneWidth);
    this.#heads.style.setProperty("--longest", `${longest}px`);
  }

  #choose(event: MouseEvent): void {
    if (this.#layout === undefined) return;
    this.#onSelect(
      stepAtYCoordinate(this.#layout, event.clientY - this.#content.getBoundingClientRect().top),
    );
  }
}
