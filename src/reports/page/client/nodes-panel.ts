/** The panel for a library's nodes: each log as a row of cells below the others, what the nodes have stored, and the requests. */

import { roundOwnerText } from "../../../specifications/ado/ado-r.ts";
import { methodOfEntry } from "../../../specifications/refine/observed.ts";
import { printJson } from "../../../systems/nodes/calls/print-json.ts";
import type { LocalState } from "../../../systems/nodes/calls/values.ts";
import type { Json } from "../../../systems/nodes/hosts/host.ts";
import {
  type ClusterState,
  clusterMembersText,
  conflictsWithCommittedEntry,
  type DisplayedLogEntry,
  displayedLogEntriesOf,
  hasNodeFailed,
  isNodeUp,
  logEntryText,
} from "../shown-nodes.ts";
import { type DomChild, h, joinClassNames } from "./dom.ts";
import type { DisplayedPath } from "./story.ts";

export class NodesPanel {
  readonly element: HTMLElement;
  readonly #logs = h("div", {});
  readonly #stored = h("ul", { class: "changes" });
  readonly #disks = h("details", { class: "disks" }, h("summary", {}, "What is stored"), this.#stored);
  #story: DisplayedPath | undefined;

  constructor() {
    this.element = h(
      "section",
      { class: "panel nodes", "aria-labelledby": "nodes-title" },
      h("h2", { id: "nodes-title" }, "Nodes"),
      this.#logs,
      this.#disks,
    );
  }

  show(story: DisplayedPath, at: number): void {
    const state = story.clusterAt(at);
    this.element.hidden = state === undefined;
    if (state === undefined) return;
    const before = story.clusterAt(Math.max(0, at - 1))!;
    // The disks matter only if a node crashes.
    if (story !== this.#story) this.#disks.open = story.steps.some(({ action }) => action === "crash");
    this.#story = story;
    this.#logs.replaceChildren(logsTable(state, before), ...requestList(state));
    const stored = state.nodes.flatMap((local, node) => storedLines(local, before.nodes[node]!));
    this.#stored.replaceChildren(...stored);
    this.#disks.hidden = stored.length === 0;
  }
}

function logsTable(state: ClusterState, before: ClusterState): HTMLElement {
  const logs = state.nodes.map((_, node) => displayedLogEntriesOf(state, node));
  const isDisputed = disputeAmong(state, logs);
  const indices = [
    ...Array(Math.max(state.ado.committed.length, ...logs.map(({ length }) => length))).keys(),
  ];
  const rows = state.nodes.map((local, node) => {
    const was = displayedLogEntriesOf(before, node);
    return h(
      "tr",
      {},
      h(
        "th",
        { scope: "row" },
        roundOwnerText(node),
        " ",
        ...statusTags(local),
        h("small", {}, facts(local, logs[node]!.length)),
      ),
      ...indices.map((i) => {
        const cell = logs[node]![i];
        if (cell === undefined) return h("td", {});
        const isChanged =
          logEntryText(was[i]?.entry) !== logEntryText(cell.entry) ||
          was[i]?.isCommitted !== cell.isCommitted;
        return h("td", {}, cellBox(cell, { isChanged, isWrong: isDisputed(cell, i) }));
      }),
    );
  });
  const head = h("tr", {}, h("td", {}), ...indices.map((i) => h("th", { scope: "col" }, `index ${i + 1}`)));
  return h(
    "div",
    { class: "wide", tabindex: 0, role: "group", "aria-label": "The logs of the nodes" },
    h(
      "table",
      { class: "logs" },
      indices.length === 0 ? null : h("thead", {}, head),
      h("tbody", {}, ...rows, earlierCommits(state, logs)),
    ),
  );
}

/** Whether a cell is one of two different entries that are committed at its index. */
type Dispute = (cell: DisplayedLogEntry, index: number) => boolean;

function disputeAmong(state: ClusterState, logs: readonly (readonly DisplayedLogEntry[])[]): Dispute {
  return ({ isCommitted }, index) =>
    isCommitted &&
    logs.some(
      (cells) => cells[index]?.isCommitted && conflictsWithCommittedEntry(state, cells[index], index),
    );
}

function cellBox(
  { entry, isCommitted, isCompacted }: DisplayedLogEntry,
  { isChanged, isWrong }: { isChanged: boolean; isWrong: boolean },
): HTMLElement {
  const standing = isCompacted ? "compacted" : isCommitted ? "committed" : undefined;
  return h(
    "span",
    {
      class: joinClassNames(
        "entry",
        isCommitted && "committed",
        isCompacted && "compacted",
        isChanged && "changed",
        isWrong && "wrong",
      ),
    },
    (entry?.term ?? 1) < 1 ? null : h("small", {}, `term ${entry?.term ?? "?"}`),
    " ",
    h("b", {}, entry === undefined || entry.term < 0 ? logEntryText(entry) : printJson(methodOfEntry(entry))),
    " ",
    standing === undefined ? null : h("small", {}, standing),
  );
}

function statusTags(local: LocalState): DomChild[] {
  if (!isNodeUp(local)) return [h("span", { class: "tag bad" }, hasNodeFailed(local) ? "failed" : "down")];
  return [
    local.term === undefined ? null : h("span", { class: "term" }, `term ${local.term} `),
    local.leads ? h("span", { class: "tag node" }, "leads") : null,
  ];
}

/** The observed fields that the cells do not show. */
function facts(local: LocalState, cells: number): string {
  const { _host, term: _term, leads: _leads, log: _log, ...fields } = local;
  const isDrawn = (name: string, value: unknown): boolean =>
    ["compacted", "committed"].includes(name) && Number(value) <= cells;
  return Object.entries(fields)
    .filter(([name, value]) => !isDrawn(name, value))
    .map(
      ([name, value]) =>
        (name === "members" && clusterMembersText(local)) || `${name} ${printJson(value as Json)}`,
    )
    .join("; ");
}

/** A row for the committed log of the whole run, if no node shows all of it as committed any more. */
function earlierCommits(
  state: ClusterState,
  logs: readonly (readonly DisplayedLogEntry[])[],
): HTMLElement | null {
  const { committed } = state.ado;
  const shows = (cells: readonly DisplayedLogEntry[]): boolean =>
    committed.every(
      (entry, i) => cells[i]?.isCommitted && logEntryText(cells[i].entry) === logEntryText(entry),
    );
  if (logs.some(shows)) return null;
  const isDisputed = disputeAmong(state, logs);
  const cells = committed.map((entry, i) => {
    const cell = { entry, isCommitted: true, isCompacted: false };
    return h("td", {}, cellBox(cell, { isChanged: false, isWrong: isDisputed(cell, i) }));
  });
  return h("tr", { class: "earlier" }, h("th", { scope: "row" }, "committed earlier"), ...cells);
}

function requestList({ requests }: ClusterState): HTMLElement[] {
  const items = requests.map(({ request, results, after }, i) =>
    h(
      "li",
      {},
      h("span", { class: "path" }, `c${i + 1}`),
      ` ${printJson(request)} `,
      results.length === 0
        ? h("span", { class: "nothing" }, "has no answer")
        : `= ${results.map(printJson).join(" and ")}`,
      after.length === 0
        ? null
        : h("span", { class: "nothing" }, `, made after the answer to c${after.join(", c")}`),
    ),
  );
  return items.length === 0 ? [] : [h("ul", { class: "changes", "aria-label": "Requests" }, ...items)];
}

function storedLines({ _host: { node, stored } }: LocalState, before: LocalState): HTMLElement[] {
  return Object.entries(stored).map(([key, value]) => {
    const isChanged = JSON.stringify(before._host.stored[key]) !== JSON.stringify(value);
    const path = h("span", { class: "path" }, `${roundOwnerText(node)} ${key}`);
    return h("li", {}, path, " ", isChanged ? h("ins", {}, printJson(value)) : printJson(value));
  });
}
