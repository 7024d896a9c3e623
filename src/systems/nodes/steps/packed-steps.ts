/**
 * Takes all steps of a packed state for the search, without a draft. It does what `Cluster.give` does for each step in the lists of
 * `site-steps.ts`; `cluster-actions.ts` has the same steps as bodies. The code is generated, so the places of all numbers are constants.
 */

import type { Instance } from "../../../modelling/model/instance.ts";
import type { PackedSuccessorGenerator } from "../../../modelling/model/packed-steps.ts";
import { ADO, type Cluster, NETWORK_FAULTS } from "./cluster.ts";
import { actionInputKinds, RESTART } from "./cluster-rules.ts";
import { type BitLocation, fieldBitLocation, slotLocationsOf } from "./fields.ts";
import { EMPTY_ANSWER_LIST_ID } from "./node-moves.ts";
import { EMPTY_OBSERVATION_ID } from "./observer-table.ts";
import { PHASE_AFTER_STARTUP_SCRIPT } from "./preparation.ts";
import { type NodeStepListCache, nodeFaultsOf } from "./site-steps.ts";

type SourceField = BitLocation<number | string>;

export function compilePackedClusterSteps(
  instance: Instance,
  cluster: Cluster,
  lists: NodeStepListCache,
): PackedSuccessorGenerator {
  const source = new StepsSource(instance, cluster).all();
  const { state, locals } = cluster;
  return {
    expand: new Function("cluster", "lists", "state", "locals", source)(cluster, lists, state, locals),
  };
}

class StepsSource {
  readonly #instance: Instance;
  readonly #cluster: Cluster;
  readonly #nodes: readonly number[];
  readonly #budgets: readonly string[];
  readonly #faults: readonly string[];

  constructor(instance: Instance, cluster: Cluster) {
    this.#instance = instance;
    this.#cluster = cluster;
    this.#nodes = Array.from({ length: cluster.nodes }, (_, at) => at);
    this.#budgets = cluster.rules.budgets.map(([name]) => name);
    this.#faults = nodeFaultsOf(cluster.rules);
  }

  all(): string {
    const slots = slotLocationsOf(this.#instance, this.#cluster);
    const faultsLeft = this.#faults.map((fault, bit) => `(${this.#sourceOfIsLeft(fault)} ? ${2 ** bit} : 0)`);
    return `const untold = [], transitions = [${actionInputKinds(this.#cluster.rules).map(([name]) => this.#transitionOf(name))}];
      ${this.#sourceOfTakeListed()}
      return (before, after, take) => {
        ${slots.map((field, slot) => `state[${slot}] = ${read("before", field)};`).join("\n")}
        cluster.enter(${this.#hasScript ? `${read("before", this.#field("prepared"))} === 1` : true});
        const budgets = ${2 ** faultsLeft.length} * cluster.budgetsLeft() + ${faultsLeft.join(" + ")}, unseen = cluster.observed(${EMPTY_OBSERVATION_ID});
        for (let at = 0; at < ${this.#nodes.length}; at++)
          takeListed(at, lists.startOf(locals[at], state[${this.#cluster.inboxes} + at], budgets), unseen, after, take);
        ${NETWORK_FAULTS.map((fault) => this.#sourceOfFault(fault)).join("\n")}
      };`;
  }

  #sourceOfTakeListed(): string {
    const spend = this.#budgets.map(
      (name, kind) => `if (kind === ${kind}) ${increment(this.#field("used", name))}`,
    );
    const faults = this.#faults.map(
      (name, i) =>
        `if (fault === ${i}) { transition = ${this.#transitionOf(name)}; ${this.#sourceOfSpend(name)} }`,
    );
    const inbox = this.#cell("network", "to");
    return `function takeListed(at, next, unseen, after, take) {
      const list = lists.numbers, local = locals[at];
      for (let steps = list[next++]; steps > 0; steps--) {
        const kind = list[next++];
        ${spend.join("\n")}
        ${write(this.#cell("nodes", "at"), "locals[at] = list[next++]")}
        ${write(this.#cell("network", "at"), "list[next++]")}
        for (let sends = list[next++]; sends > 0; sends--) {
          const to = list[next++];
          ${write(inbox, `cluster.inboxWith(locals[to], ${read("after", inbox)}, list[next++])`)}
        }
        const sight = list[next++], input = list[next++], answers = list[next++];
        let ado = sight === ${EMPTY_OBSERVATION_ID} ? unseen : cluster.observed(sight);
        locals[at] = local;
        if (kind >= 0 || answers !== ${EMPTY_ANSWER_LIST_ID}) {
          let requests = cluster.requestsAfter(kind, input, answers);
          if (requests < 0) [ado, requests] = [cluster.withStrayAnswer(ado, at), ~requests];
          ${write(this.#field("requests"), "requests")}
        }
        if (ado !== state[${ADO}]) ${write(this.#field("ado"), "ado")}
        const fault = list[next++];
        let transition = transitions[kind + ${this.#cluster.rules.queues.length - RESTART}];
        ${faults.join("\n")}
        ${this.#sourceOfMarkPrepared()}
        take(transition, untold);
      }
    }`;
  }

  #sourceOfFault(fault: string): string {
    if (!this.#instance.budgets[fault]) return "";
    return `for (let at = 0; at < ${this.#nodes.length} && ${this.#sourceOfIsLeft(fault)}; at++) {
      for (const message of cluster.${fault === "resend" ? "resends" : "arrivals"}(at)) {
        ${write(this.#cell("network", "at"), `cluster.disturbed("${fault}", at, message)`)}
        ${this.#sourceOfSpend(fault)}
        ${this.#sourceOfMarkPrepared()}
        take(${this.#transitionOf(fault)}, untold);
      }
    }`;
  }

  #sourceOfIsLeft(fault: string): string {
    const budget = this.#instance.budgets[fault];
    if (!budget) return "false";
    return `cluster.phase === ${PHASE_AFTER_STARTUP_SCRIPT} && ${read("before", this.#field("spent", fault))} < ${budget}`;
  }

  get #hasScript(): boolean {
    return this.#cluster.rules.script.length > 0;
  }

  #sourceOfMarkPrepared(): string {
    return this.#hasScript
      ? `if (cluster.phase === ${PHASE_AFTER_STARTUP_SCRIPT}) ${write(this.#field("prepared"), "1")}`
      : "";
  }

  #sourceOfSpend(fault: string): string {
    return this.#instance.budgets[fault] ? increment(this.#field("spent", fault)) : "";
  }

  #transitionOf(name: string): number {
    return this.#instance.transitions.findIndex((one) => one.name === name);
  }

  #field(name: string, inner?: number | string): BitLocation {
    return fieldBitLocation(this.#instance, name, inner);
  }

  /** The field of an array's element, whose index is in the variable `index`. Elements are so wide that each has its own word. */
  #cell(name: string, index: string): SourceField {
    const first = this.#field(name, 0);
    return { ...first, word: `${first.word} + ${index}` };
  }
}

const read = (words: string, { word, shift, mask }: SourceField): string =>
  `((${words}[${word}] >>> ${shift}) & ${mask})`;

const write = ({ word, shift, mask }: SourceField, number: string): string =>
  `after[${word}] = (after[${word}] & ${~(mask << shift)}) | ((${number}) << ${shift});`;

const increment = ({ word, shift }: SourceField): string => `after[${word}] += ${2 ** shift};`;
