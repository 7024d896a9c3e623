/** The panel for the abstract level: the tree of caches, the committed log, and the abstract state as text. */

import type { AdoCacheDrawing, AdoCacheTree, AdoObjectDrawing } from "../../../modelling/model/property.ts";
import { committedPositions } from "../shown-nodes.ts";
import { type PositionedCacheNode, treeLayout } from "../tree-layout.ts";
import { h, joinClassNames, svg } from "./dom.ts";
import type { DisplayedPath } from "./story.ts";

const COLUMN_GAP = 26;
const ROW_HEIGHT = 46;
const BOX_HEIGHT = 28;
const ELECTION_RADIUS = 15;
/** Width of a letter in the font of the drawing, in pixels. */
const LETTER = 7.4;
const MARGIN = 8;

/** The ids of the caches that black-box nodes have committed. The tree shows only the commits that the ADO has allowed. */
type Claimed = ReadonlySet<string>;
const NONE: Claimed = new Set();

export class AbstractStatePanel {
  readonly element: HTMLElement;
  readonly #title = h("h2", { id: "abstract-title" });
  readonly #content = h("div", {});

  constructor() {
    this.element = h(
      "section",
      { class: "panel abstract", "aria-labelledby": "abstract-title" },
      this.#title,
      this.#content,
    );
  }

  show(story: DisplayedPath, at: number): void {
    const { view, tree, objects } = story.stateAt(at);
    const before = at === 0 ? undefined : story.stateAt(at - 1);
    const cluster = story.clusterAt(at);
    const claimed = cluster === undefined ? NONE : committedPositions(cluster);
    this.element.hidden = view === null && objects === undefined;
    this.#title.textContent = view === null ? "Objects" : "Abstract level";
    if (view === null) {
      const known = new Map(before?.objects?.map((object) => [object.name, object]));
      this.#content.replaceChildren(
        ...(objects ?? []).map((object) => objectPart(object, known.get(object.name) ?? object, claimed)),
      );
      return;
    }
    this.#content.replaceChildren(
      tree === null || tree.caches.length === 0
        ? ""
        : drawCacheTree(tree, before?.tree ?? tree, view, claimed),
      tree === null ? "" : log(tree, before?.tree ?? tree),
      (tree && refusedCommits(tree, claimed)) ?? "",
      h(
        "ul",
        { class: "view", "aria-label": "Abstract state" },
        ...view.map((line) =>
          h("li", { class: joinClassNames(before?.view?.includes(line) === false && "changed") }, line),
        ),
      ),
    );
  }
}

/** Draws one object of a program: its owner, its committed state, and its uncommitted caches. */
function objectPart(
  { name, owner, tree }: AdoObjectDrawing,
  before: AdoObjectDrawing,
  claimed: Claimed,
): HTMLElement {
  const owned = owner === null ? "nobody owns it" : `owned by ${owner}`;
  return h(
    "section",
    { class: "object", "aria-label": `Object ${name}` },
    h(
      "h3",
      {},
      name,
      " ",
      h(
        "span",
        { class: joinClassNames("tag", owner !== null && "node", owner !== before.owner && "changed") },
        owned,
      ),
    ),
    log(tree, before.tree, "committed"),
    refusedCommits(tree, claimed),
    tree.caches.length === 0 ? null : drawCacheTree(tree, before.tree, [`${name}, ${owned}`], claimed),
  );
}

function log({ log }: AdoCacheTree, before: AdoCacheTree, caption = "committed log"): HTMLElement {
  return h(
    "p",
    { class: "log" },
    h("span", { class: "caption" }, caption),
    ...(log.length === 0 ? [h("span", { class: "nothing" }, "empty")] : []),
    ...log.map((method, i) =>
      h("span", { class: joinClassNames("method", before.log[i] !== method && "changed") }, method),
    ),
  );
}

const isRefused = ({ id, isCommitted }: AdoCacheDrawing, claimed: Claimed): boolean =>
  !isCommitted && claimed.has(id);

function refusedCommits({ caches }: AdoCacheTree, claimed: Claimed): HTMLElement | null {
  const refused = caches.filter((cache) => isRefused(cache, claimed));
  if (refused.length === 0) return null;
  return h(
    "p",
    { class: "log" },
    h("span", { class: "caption" }, "committed by a node, without a push of the ADO"),
    ...refused.map(({ label }) => h("span", { class: "method refused" }, label)),
  );
}

function drawCacheTree(
  tree: AdoCacheTree,
  before: AdoCacheTree,
  view: readonly string[],
  claimed: Claimed,
): HTMLElement {
  const layout = treeLayout(tree);
  const known = new Map(before.caches.map((cache) => [cache.id, cache]));
  const widths = Array.from({ length: layout.columns }, (_, column) =>
    Math.max(
      2 * ELECTION_RADIUS,
      ...layout.placed.filter((p) => p.column === column).map(({ cache }) => widthOf(cache.label)),
    ),
  );
  const lefts: number[] = [];
  let x = MARGIN;
  for (const width of widths) {
    lefts.push(x);
    x += width + COLUMN_GAP;
  }
  const middle = (column: number): number => lefts[column]! + widths[column]! / 2;
  const y = (row: number): number => MARGIN + (row + 0.5) * ROW_HEIGHT - 6;
  const [width, height] = [x - COLUMN_GAP + MARGIN, layout.rows * ROW_HEIGHT + 2 * MARGIN];
  const lines = layout.placed.map(({ from, column, row, cache }) =>
    from === null
      ? null
      : svg("path", {
          class: joinClassNames("branch", cache.isCommitted && "committed"),
          d: branch({ x: middle(from.column), y: y(from.row) }, { x: middle(column), y: y(row) }),
        }),
  );
  const latest = tree.caches.findLast(({ kind }) => kind === "election")?.id;
  const caches = layout.placed.map((place) => {
    const was = known.get(place.cache.id);
    const isChanged = was === undefined || was.isCommitted !== place.cache.isCommitted;
    return draw(place, {
      x: middle(place.column),
      y: y(place.row),
      isChanged,
      isLatest: place.cache.id === latest,
      isRefused: isRefused(place.cache, claimed),
    });
  });
  const picture = svg(
    "svg",
    {
      role: "img",
      "aria-label": `Tree of caches. ${view.join(". ")}`,
      width,
      height,
      viewBox: `0 0 ${width} ${height}`,
    },
    ...lines,
    svg("circle", { class: "root", cx: middle(0), cy: y(0), r: 6 }),
    ...caches,
  );
  picture.style.setProperty("--width", `${width}px`);
  return h(
    "div",
    { class: "tree", tabindex: 0, role: "group", "aria-label": "Drawing of the tree" },
    picture,
  );
}

const widthOf = (label: string): number =>
  label === "" ? 2 * ELECTION_RADIUS : Math.max(34, label.length * LETTER + 16);

function draw(
  { cache, from }: PositionedCacheNode,
  {
    x,
    y,
    isChanged,
    isLatest,
    isRefused,
  }: { x: number; y: number; isChanged: boolean; isLatest: boolean; isRefused: boolean },
): SVGElement {
  const { kind, isCommitted, round, owner, label, id } = cache;
  const name = label === "" ? `round ${round}` : label;
  const about = `${kind === "election" ? `${name}, owned by ${owner}` : `${label} at ${id}`}${isCommitted || isRefused ? ", committed" : ""}${from === null ? ", on a branch that is not there" : ""}`;
  const group = svg(
    "g",
    {
      class: joinClassNames(
        "cache",
        kind,
        isCommitted && "committed",
        isChanged && "changed",
        isLatest && "latest",
        isRefused && "refused",
        from === null && "astray",
      ),
    },
    svg("title", {}, about),
  );
  if (kind === "election") {
    group.append(
      svg("circle", { cx: x, cy: y, r: ELECTION_RADIUS }),
      svg("text", { x, y: y + 4 }, owner),
      svg("text", { class: "round", x, y: y + ELECTION_RADIUS + 11 }, name),
    );
  } else {
    const width = widthOf(label);
    group.append(
      svg("rect", { x: x - width / 2, y: y - BOX_HEIGHT / 2, width, height: BOX_HEIGHT, rx: 6 }),
      svg("text", { x, y: y + 4 }, label),
    );
  }
  return group;
}

/** The SVG path of an edge. It is straight within a row, and otherwise curves to the child's row. */
function branch(from: { x: number; y: number }, to: { x: number; y: number }): string {
  if (from.y === to.y) return `M${from.x},${from.y} H${to.x}`;
  const bend = from.x + 22;
  return `M${from.x},${from.y} C${bend},${from.y} ${from.x},${to.y} ${bend + 10},${to.y} H${to.x}`;
}
