/** Explains isolation anomalies and dependency cycles in sentences. */

import type { UnorderableTransactions } from "../../specifications/history/isolation/check-isolation.ts";
import type { TransactionDependency } from "../../specifications/history/isolation/explain-order.ts";
import type {
  AmbiguousWriter,
  Anomaly,
  AnomalyKind,
} from "../../specifications/history/isolation/versions.ts";
import { historyNameOfKey } from "../../specifications/history/operations/recording.ts";
import { isList, isSameValue, type Value } from "../../specifications/history/operations/value.ts";
import type { ReportedTransaction } from "../../verdicts/judge/judge-isolation.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { truncate } from "../text/wrap.ts";
import { historyLocationText, valueText } from "./call-text.ts";

/** A sentence, with the reasons that support it. */
export interface ReasonTree {
  readonly text: string;
  readonly because: readonly ReasonTree[];
}

/** An anomaly among some transactions. Its text calls them T1, T2 and so on, in the order of `transactions`. */
export interface AnomalyExplanation {
  /** Its name in the literature, or in Elle. */
  readonly name: string;
  readonly transactions: readonly number[];
  readonly reasons: readonly ReasonTree[];
}

const NAMES: { readonly [Kind in AnomalyKind]: string } = {
  "aborted-read": "G1a",
  "intermediate-read": "G1b",
  "garbage-read": "garbage-read",
  "unseen-own-write": "internal",
  "unrepeatable-read": "internal",
  "duplicate-element": "duplicate-elements",
  "incompatible-order": "incompatible-order",
  "reordered-appends": "incompatible-order",
  "lost-update": "lost-update",
};

export function explainIsolationAnomaly(anomaly: Anomaly): AnomalyExplanation {
  const { kind, key, value, other } = anomaly;
  const transactions = [...anomaly.transactions].sort((a, b) => a - b);
  const [first, second] = anomaly.transactions.map((index) => nameIn(transactions, index));
  const name = keyText(key);
  const seen = `has ${readText(key, value)}`;
  const part = readValueText(other);
  const texts: { readonly [Kind in AnomalyKind]: string } = {
    "aborted-read": `${first} ${seen}, where ${part} was written by ${second}, which failed.`,
    "intermediate-read": `${first} ${seen}, where ${part} is not the last that ${second} wrote to ${name}.`,
    "garbage-read": `${first} ${seen}, and no other transaction wrote ${part}.`,
    "unseen-own-write": `${first} ${seen}, though it had written ${part} itself.`,
    "unrepeatable-read": `${first} ${seen}, though it had read ${part} before and not written since.`,
    "duplicate-element": `${first} ${seen}, where ${part} occurs twice; it was appended once.`,
    "incompatible-order": `${first} ${seen}, and ${second} has read ${part}: neither list is a prefix of the other.`,
    "reordered-appends": `${first} ${seen}, where ${part} is not in the order in which ${second} appended it.`,
    "lost-update": `${first} ${seen}, so has ${second}, and both wrote to ${name}: one update is lost.`,
  };
  return { name: NAMES[kind], transactions, reasons: [{ text: texts[kind], because: [] }] };
}

export function explainConflictCycle(
  { transactions, cycle }: UnorderableTransactions,
  known: readonly ReportedTransaction[],
): AnomalyExplanation {
  const isAnyOrder = cycle.length === 0;
  const reasons = isAnyOrder
    ? [{ text: "Whatever the order of their writes, some of them read what they should not.", because: [] }]
    : cycle.map((link) => reasonOf(link, transactions, known));
  return { name: isAnyOrder ? "no-order" : nameOfCycle(cycle), transactions, reasons };
}

/** Names a cycle by the kinds of its edges, after Adya (1999) and with Elle's suffixes. */
function nameOfCycle(cycle: readonly TransactionDependency[]): string {
  const has = (kind: TransactionDependency["kind"]): number =>
    cycle.filter((link) => link.kind === kind).length;
  const name =
    has("missed") > 1 ? "G2-item" : has("missed") === 1 ? "G-single" : has("read") > 0 ? "G1c" : "G0";
  return has("time") > 0 ? `${name}-realtime` : has("session") > 0 ? `${name}-process` : name;
}

function reasonOf(
  link: TransactionDependency,
  named: readonly number[],
  known: readonly ReportedTransaction[],
): ReasonTree {
  const { key, value, witness, because = [] } = link;
  const [from, to] = [nameIn(named, link.from), nameIn(named, link.to)];
  const name = keyText(key);
  /** The value that the transaction wrote, or that it appended to the list that was read. */
  const writeOf = (writer: number): string => {
    const isIn = (one: Value): boolean => isList(value) && value.some((element) => isSameValue(element, one));
    const writes = known[writer]!.steps.filter((step) => step.kind !== "read" && isSameValue(step.key, key));
    return valueText((writes.find((step) => isIn(step.value)) ?? writes[0]!).value);
  };
  const say = (text: string): ReasonTree => ({
    text: `${from} comes before ${to}: ${text}`,
    because: because.map((inner) => reasonOf(inner, named, known)),
  });
  const other = witness === undefined ? "" : nameIn(named, witness);
  switch (link.kind) {
    case "time":
      return say(`${from} had returned when ${to} was called.`);
    case "session":
      return say(`their client had committed ${from} when it called ${to}.`);
    case "read":
      return say(`${to} has ${readText(key, value)}, where ${writeOf(link.from)} was written by ${from}.`);
    case "missed":
      return witness === undefined
        ? say(`${from} has ${readText(key, value)}, without ${writeOf(link.to)} of ${to}.`)
        : say(`${from} has ${readText(key, value)} of ${other}, which ${to} wrote over, since:`);
    case "replaced":
      return witness === undefined
        ? say(`${from} appended ${writeOf(link.from)} to ${name}, and ${to} ${writeOf(link.to)} after that.`)
        : say(`both wrote to ${name}, and ${other} has ${readText(key, value)} of ${to}, though:`);
    case "apart":
      return say(`both wrote to ${name}, so one had seen the other's write, and it was not ${from}, since:`);
  }
}

export function ambiguousWriterText(
  { kind, key, value, transactions }: AmbiguousWriter,
  known: readonly ReportedTransaction[],
): string {
  const lines = transactions.slice(0, 2).map((index) => historyLocationText(known[index]!));
  const name = keyText(key);
  return kind === "repeated-append"
    ? `${valueText(value)} was appended to ${name} more than once (${[...new Set(lines)].join(", ")}), so a read does not show who appended it.`
    : `${name} is appended to and written over (${[...new Set(lines)].join(", ")}), so a read does not tell who wrote before.`;
}

const nameIn = (transactions: readonly number[], index: number): string =>
  `T${transactions.indexOf(index) + 1}`;

const keyText = (key: Value): string => truncate(escapeUnprintable(historyNameOfKey(key)), LONGEST_KEY);

const readText = (key: Value, value: Value): string => `read(${keyText(key)}) → ${readValueText(value)}`;

const LONGEST_KEY = 40;

/** The maximum length of a printed list. Its end is kept, because that shows who wrote last. */
const LONGEST_LIST = 48;

function readValueText(value: Value): string {
  const text = valueText(value);
  if (!isList(value) || !text.endsWith("…")) return text;
  let tail = "]";
  for (const element of value.toReversed()) {
    const next = `,${truncate(valueText(element), LONGEST_LIST / 2)}${tail}`;
    if (next.length > LONGEST_LIST) break;
    tail = next;
  }
  return `[…${tail}`;
}

/** `read(x) → 1, write(x, 2)` */
export function transactionStepsText({ steps, outcome }: ReportedTransaction): string {
  return steps
    .map(({ kind, key, value }) => {
      if (kind !== "read") return `${kind}(${keyText(key)}, ${valueText(value)})`;
      return `read(${keyText(key)}) → ${outcome === "committed" ? readValueText(value) : "?"}`;
    })
    .join(", ");
}
