/** Explains why a call has had two outcomes: the node is no function of its inputs, or its dump leaves something out. */

import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { roundOwnerText } from "../../../specifications/ado/ado-r.ts";
import { type Host, HostError } from "../hosts/host.ts";
import { runHostAndValidate } from "./checked-run.ts";
import { fieldDifferenceText, nodeFieldsAfterHistory } from "./description.ts";
import { outcomeDifferenceText } from "./difference.ts";
import { type CallOutcome, type NodeCallResult, nodeCallResultOf } from "./outcome.ts";
import { type AddressedInput, type LocalState, printAddressedInput, toHostInput } from "./values.ts";

/** The inputs of a node, from its start. */
type History = readonly AddressedInput[];
type Pair<T> = readonly [T, T];

/** Two histories that lead to one local state, and what the node then did with one input. */
export interface OutcomeMismatch {
  readonly local: LocalState;
  readonly histories: Pair<History>;
  readonly input: AddressedInput;
  readonly outcomes: Pair<CallOutcome>;
}

interface Runner {
  readonly host: Host;
  readonly count: number;
}

/** How often each history is repeated before the dump is blamed. A call that fails may take seconds, and is repeated once. */
const REPEATS = 64;

export function outcomeMismatchError(nodes: Runner, mismatch: OutcomeMismatch): HostError {
  const { local, histories, input, outcomes } = mismatch;
  const who = roundOwnerText(local._host.node);
  const varying = hasSameJsonText(...histories)
    ? { history: histories[0], outcomes }
    : findVariation(nodes, mismatch);
  if (varying === undefined) return new HostError(blameDump(nodes, shrunk(nodes, mismatch)));
  const how =
    outcomeDifferenceText(...varying.outcomes) ?? dumpDifference(nodes, [...varying.history, input]);
  const when =
    input.kind === "start"
      ? "as it starts"
      : `with ${printAddressedInput(input)} after ${printHistory(varying.history)}`;
  return new HostError(
    `${who} does not do the same twice ${when}: ${how}. Does it use a variable that outlives the node, the id of its process, a clock, randomness, addresses or the order of a hash map?`,
  );
}

export const stateLeakBetweenNodesError = (node: number, failure: string): HostError =>
  new HostError(
    `${roundOwnerText(node)} fails, but not as the first node of a process: ${failure}. Does it use a variable that outlives the node, a clock or randomness?`,
  );

/** What the real node does with an input after a history that leads to `local`. */
export function nodeCallResultAfterHistory(
  { host, count }: Runner,
  { local, input }: Pick<OutcomeMismatch, "local" | "input">,
  history: History,
): NodeCallResult {
  return nodeCallResultOf(
    local,
    toHostInput(input),
    runHostAndValidate(host, [...history, input].map(toHostInput), count),
  );
}

function findVariation(
  nodes: Runner,
  mismatch: OutcomeMismatch,
): { readonly history: History; readonly outcomes: Pair<CallOutcome> } | undefined {
  for (const [i, history] of mismatch.histories.entries()) {
    const first = mismatch.outcomes[i]!;
    for (let left = first.next._host.failure === undefined ? REPEATS : 1; left > 0; left--) {
      const again = nodeCallResultAfterHistory(nodes, mismatch, history).outcome;
      if (!hasSameJsonText(first, again)) return { history, outcomes: [first, again] };
    }
  }
  return undefined;
}

/** Names a field that differs from run to run, if the host can. */
function dumpDifference({ host }: Runner, history: History): string {
  const first = nodeFieldsAfterHistory(host, history, "dump");
  if (first.size === 0)
    return "only its dump differs, so have the harness log what it dumps, and compare that";
  for (let left = REPEATS; left > 0; left--) {
    const isInNewProcess = left === 1 && host.endProcess !== undefined;
    if (isInNewProcess) host.endProcess!();
    const fields = fieldDifferenceText(first, nodeFieldsAfterHistory(host, history, "dump"));
    if (fields !== undefined)
      return `in ${isInNewProcess ? "the dumps of two processes" : "its dump"}, ${fields}`;
  }
  return `only its dump differs, and not in ${REPEATS} further runs. It may reach a shared object that fills a cache on first use; omit parts of it until the field is found`;
}

/** Leaves out inputs for as long as the histories have one dump and different outcomes. */
function shrunk(nodes: Runner, mismatch: OutcomeMismatch): OutcomeMismatch {
  const resultOf = (history: History): object => ({
    ...runHostAndValidate(nodes.host, history.map(toHostInput), nodes.count),
    effects: [],
    lost: [],
    timers: undefined,
    points: undefined,
  });
  for (const histories of shorter(mismatch.histories)) {
    const [one, other] = [resultOf(histories[0]), resultOf(histories[1])];
    if (!("digest" in one) || one.digest === undefined || !hasSameJsonText(one, other)) continue;
    const [first, second] = histories.map(
      (history) => nodeCallResultAfterHistory(nodes, mismatch, history).outcome,
    );
    if (!hasSameJsonText(first, second))
      return shrunk(nodes, { ...mismatch, histories, outcomes: [first!, second!] });
  }
  return mismatch;
}

/** The pairs without all copies of an input, and then those without one input in either history or both. Starts stay. */
function* shorter([one, other]: Pair<History>): Generator<Pair<History>> {
  for (const input of new Set([...one.slice(1), ...other.slice(1)]))
    yield [one.filter((given) => given !== input), other.filter((given) => given !== input)];
  for (let i = other.length - 1; i > 0; i--) yield [one, other.toSpliced(i, 1)];
  for (let i = one.length - 1; i > 0; i--) {
    yield [one.toSpliced(i, 1), other];
    const inOther = other.indexOf(one[i]!);
    if (inOther > 0) yield [one.toSpliced(i, 1), other.toSpliced(inOther, 1)];
  }
}

function blameDump({ host }: Runner, { local, histories, input, outcomes }: OutcomeMismatch): string {
  const compare = (part: "dump" | "node", more: History): string | undefined => {
    const [one, other] = histories.map((history) =>
      nodeFieldsAfterHistory(host, [...history, ...more], part),
    );
    return fieldDifferenceText(one!, other!);
  };
  const how = outcomeDifferenceText(...outcomes) ?? compare("dump", [input]) ?? "only its next dump differs";
  const hidden = compare("node", []);
  return [
    `the dump leaves out state that matters: ${roundOwnerText(local._host.node)} has the same dump after ${histories.map(printHistory).join(" and after ")}, `,
    `but then does different things with ${printAddressedInput(input)}: ${how}`,
    hidden === undefined ? "" : `. Before that input, ${hidden}`,
  ].join("");
}

/** `[tick ×3, n1→n2 alive]`, without the start. */
function printHistory([, ...inputs]: History): string {
  const runs: { readonly input: AddressedInput; times: number }[] = [];
  for (const input of inputs)
    if (runs.at(-1)?.input === input) runs.at(-1)!.times++;
    else runs.push({ input, times: 1 });
  return `[${runs.map(({ input, times }) => printAddressedInput(input) + (times > 1 ? ` ×${times}` : "")).join(", ")}]`;
}
