/** Words a step of black-box nodes in one line: the node, its input, and what it does. */

import type { StepLabel } from "../../../modelling/model/plain.ts";
import type { StepSummary } from "../../../modelling/model/step-summary.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { roundOwnerText } from "../../../specifications/ado/ado-r.ts";
import { NO_TERM } from "../../../specifications/refine/ballot-report.ts";
import { observedMembershipOf, showMembership } from "../../../specifications/refine/members.ts";
import { type Entry, logLength } from "../../../specifications/refine/observation.ts";
import { methodOfEntry, showEntry } from "../../../specifications/refine/observed.ts";
import type { CachedNodeCall, NodeHostingSetup } from "../calls/node-calls.ts";
import { printJson } from "../calls/print-json.ts";
import { type AddressedInput, faultInjectedIntoInput, type LocalState } from "../calls/values.ts";
import { type Json, RESUME_JOB_QUEUE_NAME } from "../hosts/host.ts";
import type { NodeMove } from "./node-moves.ts";

/** A node before and after its move. */
export interface NodeMoveWithStates {
  readonly at: number;
  readonly move: NodeMove;
  readonly before: LocalState;
  readonly after: LocalState;
}

export function summarizeNodeStep(
  nodes: NodeHostingSetup,
  { at, move, before, after }: NodeMoveWithStates,
  canCrash: boolean,
): StepSummary {
  const [first] = move.parts;
  const given = first && nodes.inputs.decode(first.call.input);
  const isResumption = (one: { readonly kind: string }): boolean =>
    nodes.pointFaults.includes("pause") && "queue" in one && one.queue === RESUME_JOB_QUEUE_NAME;
  const input =
    given?.kind === "job" && isResumption(given) ? `resume at ${given.job}` : given && inputWords(given);
  const fault = given && faultInjectedIntoInput(given);
  const hasCrashed = move.parts.includes(undefined);
  const done = move.parts
    .flatMap((part) => part?.call.effects.slice(0, part.effects) ?? [])
    .filter((effect) => typeof effect === "number" || !isResumption(effect));
  const undone = outputWords(nodes, first?.call.effects.slice(first.effects) ?? [], true);
  const jobs = hasCrashed
    ? (before._host.open ?? []).flatMap((open) => (open.kind === "job" ? open.queue : []))
    : [];
  const effects = [
    ...(fault?.kind === "fail" ? [`gets an error from ${fault.point}`] : []),
    ...changeWords(before, after),
    ...outputWords(nodes, done, canCrash),
    ...(fault?.kind === "pause" ? [`pauses at ${fault.point}`] : []),
    ...(undone.length > 0 ? [`crashes before it ${undone.join(" and ")}`] : []),
    ...(move.lostWrites > 0 ? [`loses ${lostWritesText(move.lostWrites)}`] : []),
    ...verbWithNames("loses its jobs for", new Set(jobs)),
  ];
  return {
    actor: roundOwnerText(at),
    cause: hasCrashed ? `crash${input ? ` during ${input}` : ""}` : input!,
    effects:
      effects.length > 0 ? effects : [hasCrashed ? "restarts from what it has stored" : "no visible effect"],
  };
}

export const lostWritesText = (count: number): string =>
  count === 1 ? "its last unsynced write" : `its last ${count} unsynced writes`;

const NETWORK_EFFECTS: { readonly [fault: string]: string } = {
  lose: "is lost",
  duplicate: "is duplicated",
  resend: "is sent again",
};

/** A step in which no node moves: a fault of the network, or a deviation from the schedule. */
export function summarizeNetworkStep({ action, choice }: StepLabel): StepSummary {
  const effect = NETWORK_EFFECTS[action];
  if (effect === undefined) return { effects: [] };
  const message = choice.message as AddressedInput;
  return { actor: roundOwnerText(message.to!), cause: inputWords(message), effects: [effect] };
}

function inputWords(input: AddressedInput): string {
  switch (input.kind) {
    case "message":
      return `${input.text ?? messageWords(input.message)} from ${roundOwnerText(input.from)}`;
    case "request":
      return `${callWords(input.request)} from c${input.id}`;
    case "timer":
      return `${input.name} timer`;
    case "job": {
      // A job without a name is often a whole write, and the effects show what it is about.
      const name = input.text ?? (typeof input.job === "object" ? typeOf(input.job) : printJson(input.job));
      return `${input.queue} job${name === undefined ? "" : `: ${name}`}`;
    }
    case "sendFailed":
      return `failed send to ${roundOwnerText(input.peer)}: ${input.text ?? messageWords(input.message)}`;
    case "start":
      return "restart";
  }
}

/** `vote{granted: false}`. The numbers in a message mostly repeat its sender's state, but a yes or no shows nowhere else. */
function messageWords(message: Json): string {
  const type = typeOf(message);
  if (type === undefined) return printJson(message);
  const flags = Object.entries(message as object).filter(([, value]) => typeof value === "boolean");
  return flags.length === 0 ? type : printJson({ type, ...Object.fromEntries(flags) });
}

function typeOf(message: Json): string | undefined {
  const type = (message as { readonly type?: Json } | null)?.type;
  return typeof type === "string" ? type : undefined;
}

/** `write(2)` for `["write", 2]`, the form of a request to an object. */
function callWords(value: Json): string {
  const [method, ...given] = Array.isArray(value) ? (value as readonly Json[]) : [];
  if (typeof method !== "string" || !/^[a-z_][\w-]*$/i.test(method)) return printJson(value);
  return `${method}(${given.map(printJson).join(", ")})`;
}

function changeWords(before: LocalState, after: LocalState): string[] {
  if (after._host.failure !== undefined) return ["fails"];
  if (after._host.identity === undefined) return ["is down"];
  const { _host, term, leads, log: _log, compacted = 0, committed = 0, ...others } = after;
  const { compacted: wasCompacted = 0, committed: wasCommitted = 0 } = before;
  const members = observedMembershipOf(others);
  const isNewTerm = term !== before.term;
  const changed = Object.entries(others as { readonly [name: string]: Json }).filter(
    ([name, value]) => !hasSameJsonText(value, Reflect.get(before, name)),
  );
  return [
    ...(leads && (isNewTerm || !before.leads) ? [term === undefined ? "leads" : `leads term ${term}`] : []),
    ...(!leads && isNewTerm && term !== undefined ? [termWords(before.term ?? 0, term)] : []),
    ...(!leads && before.leads ? ["steps down"] : []),
    ...logWords(before, after),
    ...(compacted > wasCompacted ? [`has a snapshot up to index ${compacted}`] : []),
    ...(committed > wasCommitted ? [`commits index ${committed}`] : []),
    ...(committed < wasCommitted ? [`commit index falls from ${wasCommitted} to ${committed}`] : []),
    ...changed.map(
      ([name, value]) =>
        `${name} ${members && name === "members" ? showMembership(members) : printJson(value)}`,
    ),
  ];
}

const termWords = (before: number, after: number): string =>
  after < before ? `term falls from ${before} to ${after}` : `term ${after}`;

/** The entries that are dropped from the end of a log, and those that are appended. A snapshot drops none. */
function logWords(before: LocalState, after: LocalState): string[] {
  const from = (node: LocalState, index: number): readonly Entry[] =>
    (node.log ?? []).slice(Math.max(0, index - (node.compacted ?? 0)));
  const [was, is] = [before, after].map((node) => node.compacted ?? 0) as [number, number];
  const start = Math.min(Math.max(was, is), logLength(after));
  const [old, now] = [from(before, start), from(after, start)];
  const differsAt = old.findIndex((entry, i) => !hasSameJsonText(entry, now[i]));
  const kept = differsAt < 0 ? old.length : differsAt;
  const words = (verb: string, entries: readonly Entry[], first: number): string[] => {
    if (entries.length === 0) return [];
    const texts = entries.map((entry) =>
      entry.term < NO_TERM
        ? showEntry(entry)
        : callWords(methodOfEntry(entry)) +
          ([NO_TERM, after.term].includes(entry.term) ? "" : ` of term ${entry.term}`),
    );
    const place = entries.length === 1 ? first : `${first}–${first + entries.length - 1}`;
    return [`${verb} ${texts.join(", ")} at index ${place}`];
  };
  return [
    ...(is < was ? [`loses its snapshot up to index ${was}`] : []),
    ...words("drops", old.slice(kept), Math.max(start, was) + kept + 1),
    ...words("appends", now.slice(kept), start + kept + 1),
  ];
}

/** What leaves the node. Writes matter only where it can crash. */
function outputWords(
  { inputs }: NodeHostingSetup,
  effects: CachedNodeCall["effects"],
  hasWrites: boolean,
): string[] {
  const keys = new Set<string>();
  const unsynced = new Set<string>();
  const sent = new Set<string>();
  const queues = new Set<string>();
  const answers: string[] = [];
  for (const effect of effects) {
    if (typeof effect === "number") sent.add(nameOf(inputs.decode(effect)));
    else if (effect.kind === "job") queues.add(effect.queue);
    else if (effect.kind === "answer") answers.push(`answers ${printJson(effect.result)} to c${effect.id}`);
    else if (hasWrites && effect.kind === "store")
      for (const key of Object.keys(effect.values)) (effect.unsynced ? unsynced : keys).add(key);
  }
  const syncs = hasWrites && effects.some((effect) => typeof effect !== "number" && effect.kind === "sync");
  return [
    ...verbWithNames("stores", keys),
    ...verbWithNames("writes", unsynced).map((words) => (syncs ? words : `${words} without a sync`)),
    ...(syncs ? ["syncs"] : []),
    ...verbWithNames("sends", sent),
    ...verbWithNames("queues a job for", queues),
    ...answers,
  ];
}

const verbWithNames = (verb: string, names: ReadonlySet<string>): string[] =>
  names.size === 0 ? [] : [`${verb} ${[...names].join(", ")}`];

/** The words with which the text of a message begins, as `append ack` in `append ack term=1`. */
const LEADING_WORDS = /^[a-z_][\w.-]*(?: [a-z_][\w.-]*(?= |$))*/i;

/** The kind of a message that is sent. The step that receives it tells more. */
function nameOf(sent: AddressedInput): string {
  const { message } = sent as AddressedInput & { readonly kind: "message" };
  const text = sent.text ?? typeOf(message) ?? (typeof message === "string" ? message : "");
  return LEADING_WORDS.exec(text)?.[0] ?? "a message";
}

/** The kind of message or request in the choice of a step, without its values. */
export function inputKindOf(choice: StepLabel["choice"]): string | undefined {
  const { message, request } = choice as { readonly message?: AddressedInput; readonly request?: Json };
  if (message?.kind === "message") return nameOf(message);
  const asked = message?.kind === "request" ? message.request : (request ?? null);
  return Array.isArray(asked) && typeof asked[0] === "string" ? asked[0] : typeOf(asked);
}
