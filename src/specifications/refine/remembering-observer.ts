/**
 * Advances the observer of a model after a step, and remembers the results. A search shows the same few observations again and
 * again, so each is validated once, and each node is judged once against each value of the observer.
 */

import { getOrCreate } from "../../base/get-or-create.ts";
import { DataTrie } from "../../modelling/schema/plain/data-trie.ts";
import { toPlainJsonValue } from "../../modelling/schema/plain/json.ts";
import { asObservation, type Observation } from "./observation.ts";
import type { Observed } from "./observed.ts";
import { checkCommitQuorum, hasCommittedEntries } from "./observed-commits.ts";
import { advanceObserver, isRefusedCommitStep, observeNode, sortEarliestLeaderFirst } from "./observer.ts";

/** After so many new results, all are dropped, to limit the memory. */
const MAX_KEPT = 2 ** 18;

/** What `observe` has returned for one node, and the valid observation that it stands for. */
interface Report {
  readonly shown: Observation;
  readonly seen: Observation;
}

interface Rules {
  readonly reaccepts: boolean;
  readonly quorum: (voters: number) => number;
}

export class MemoizingObserver {
  readonly #rules: Rules;
  #reports = new DataTrie<Report>();
  /** By the observer's value and the reports of all nodes: its value after the step. */
  #steps = new DataTrie<Observed>();
  /** By the observer's value, a node and its observation: the value after that node. */
  #nodeSteps = new DataTrie<Observed>();
  /** One object for each value of the observer, by its text and by the objects that have stood for it. */
  #byText = new Map<string, Observed>();
  #byIdentity = new WeakMap<Observed, Observed>();
  #kept = 0;

  constructor(rules: Rules) {
    this.#rules = rules;
  }

  /**
   * @param shown what `observe` has returned for each node
   * @throws TypeError if that is no valid observation
   */
  after(before: Observed, shown: readonly unknown[]): Observed {
    if (this.#kept > MAX_KEPT) this.#forget();
    const known = this.#byIdentity.get(before) ?? this.#canonical(before);
    const reports = shown.map((one, node) => this.#reportOf(one, node, shown.length));
    let step = this.#steps.child(known);
    for (const report of reports) step = step.child(report);
    step.value ??= this.#takeStep(known, reports);
    return step.value;
  }

  #reportOf(given: unknown, node: number, nodes: number): Report {
    const entry = this.#reports.after(given);
    if (entry.value === undefined) {
      const shown = toPlainJsonValue(given, `the observations[${node}]`) as Observation;
      entry.value = { shown, seen: asObservation(shown, nodes) };
      this.#kept++;
    }
    return entry.value;
  }

  #takeStep(before: Observed, reports: readonly Report[]): Observed {
    requireValues(reports);
    const seen = reports.map((report) => report.seen);
    const nodes = [...seen.entries()];
    let after = Object.keys(before.wrong).length === 0 ? before : this.#canonical({ ...before, wrong: {} });
    for (const [node, one] of sortEarliestLeaderFirst(nodes)) after = this.#takeNode(after, node, one);
    if (isRefusedCommitStep(before, after) && seen.every((one) => hasCommittedEntries(one, after.committed)))
      after = advanceObserver(before, { nodes }, { ...this.#rules, isHeldByAll: true });
    this.#kept++;
    return checkCommitQuorum(after, seen, this.#rules.quorum);
  }

  #takeNode(before: Observed, node: number, seen: Observation): Observed {
    const step = this.#nodeSteps.child(before).child(node).child(seen);
    step.value ??= this.#canonical(observeNode(before, node, seen, { ...this.#rules, isHeldByAll: false }));
    return step.value;
  }

  #canonical(observed: Observed): Observed {
    const one = getOrCreate(this.#byText, JSON.stringify(observed), () => toPlainJsonValue(observed, "ado"));
    this.#byIdentity.set(observed, one);
    this.#kept++;
    return one;
  }

  #forget(): void {
    this.#reports = new DataTrie();
    this.#steps = new DataTrie();
    this.#nodeSteps = new DataTrie();
    this.#byText = new Map();
    this.#byIdentity = new WeakMap();
    this.#kept = 0;
  }
}

/** @throws TypeError if two nodes have entries that differ, and would count as the same no-op */
function requireValues(reports: readonly Report[]): void {
  const texts = new Map<string, string>();
  for (const { shown } of reports)
    for (const [i, one] of (shown.log ?? []).entries()) {
      if ("value" in one) continue;
      const text = JSON.stringify(one);
      const other = getOrCreate(texts, `${(shown.compacted ?? 0) + i} ${one.term}`, () => text);
      if (other !== text)
        throw new TypeError(
          `the log entries ${other} and ${text} have no value, so both are no-ops: observe them as { term, value }`,
        );
    }
}
