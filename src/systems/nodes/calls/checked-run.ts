/** Runs a host and validates its answer, since a harness may be written in any language and no type checker has seen it. */

import { hash } from "node:crypto";
import { runWithoutBuiltInGuards } from "../../../modelling/model/audit/built-ins/patch.ts";
import { foreignCodeCallHooks } from "../../../modelling/model/foreign-code.ts";
import { showValue } from "../../../modelling/schema/drafts/errors.ts";
import { asObservation, type Observation } from "../../../specifications/refine/observation.ts";
import {
  type Effect,
  type FiredAndSetTimerNames,
  type Host,
  HostError,
  type Input,
  type Json,
  type Points,
} from "../hosts/host.ts";

/** An outcome in canonical form: equal outcomes have equal JSON. */
export type CanonicalOutcome =
  | {
      readonly effects: readonly Effect[];
      readonly observed: Observation;
      readonly digest: string | undefined;
      /** For each entry of the log, the fields that the observation leaves out; absent if no entry has any. */
      readonly unread?: readonly ExtraLogEntryFields[];
      readonly lost?: readonly string[];
      readonly timers?: FiredAndSetTimerNames;
      readonly points?: Points;
    }
  | { readonly failure: string };

/** The fields of a log entry besides `term` and `value`. */
export type ExtraLogEntryFields = { readonly [name: string]: Json };

/** Has the host replay the inputs, and returns what the last one did.  @throws HostError if the outcome is malformed */
export function runHostAndValidate(host: Host, inputs: readonly Input[], nodes: number): CanonicalOutcome {
  const outcome = runWithoutBuiltInGuards(() => host.run(inputs));
  foreignCodeCallHooks.onReturn();
  foreignCodeCallHooks.onCall(inputs.length);
  if ("failure" in outcome) return { failure: String(outcome.failure) };
  const { effects, observed, dump, lost, timers, points } = outcome;
  try {
    if (!Array.isArray(effects ?? []))
      throw new TypeError(`the effects are ${showValue(effects)}, and must be a list`);
    if (typeof (dump ?? "") !== "string")
      throw new TypeError(`the dump is ${showValue(dump)}, and must be a text`);
    const given = sortedKeys((observed ?? {}) as Json);
    const read = (effects ?? []).map((effect) => asEffect(effect, nodes));
    const allLost = [...textsIn(lost), ...read.flatMap((one, i) => droppedKeys(effects[i]!, one))];
    return {
      effects: read,
      observed: asObservation(given, nodes),
      digest: typeof dump === "string" ? sha256Of(dump) : undefined,
      ...(allLost.length > 0 && { lost: allLost }),
      ...(timers && { timers: { fired: textsIn(timers.fired), set: textsIn(timers.set) } }),
      ...pointsIn(points, inputs),
      ...unreadIn(given as { readonly log?: readonly ExtraLogEntryFields[] | null }),
    };
  } catch (cause) {
    throw new HostError(`the harness is wrong: ${(cause as Error).message}`, { cause });
  }
}

const textsIn = (list: readonly unknown[] | null | undefined): string[] => (list ?? []).map(String);

/** The points at which the run can have a fault, sorted. A start has none, and nor has an input that has a fault already. */
function pointsIn(given: Points | undefined, inputs: readonly Input[]): { points?: Points } {
  const [first, last] = [inputs[0]!, inputs.at(-1)!];
  if (first.kind !== "start" || first.points === undefined || last.kind === "start" || last.fault) return {};
  if (Array.isArray(given) || typeof (given ?? {}) !== "object")
    throw new TypeError(
      `the points are ${showValue(given)}, and must be an object such as {"fail": ["log"]}`,
    );
  const lists = first.points.flatMap((fault) => {
    const names = given?.[fault] ?? [];
    if (!Array.isArray(names) || new Set(names).size < names.length)
      throw new TypeError(
        `the points of ${fault} are ${showValue(names)}, and must be a list of different names`,
      );
    return names.length === 0 ? [] : [[fault, textsIn(names).sort()]];
  });
  return lists.length === 0 ? {} : { points: Object.fromEntries(lists) };
}

function unreadIn({ log }: { readonly log?: readonly ExtraLogEntryFields[] | null }): {
  unread?: ExtraLogEntryFields[];
} {
  const unread = (log ?? []).map(({ term: _term, value: _value, ...others }) => others);
  return unread.some((fields) => Object.keys(fields).length > 0) ? { unread } : {};
}

/** The digest of a text. One with lone surrogates is hashed as UTF-16, since UTF-8 would encode them all alike. */
export const sha256Of = (text: string): string =>
  hash("sha256", /\p{Surrogate}/u.test(text) ? Buffer.from(text, "utf16le") : text, "base64url");

function asEffect(effect: Effect, nodes: number): Effect {
  switch (effect?.kind) {
    case "send": {
      const { to, message = null, text, canFail } = effect;
      if (!Number.isInteger(to) || to < 0 || to >= nodes)
        throw new TypeError(
          `it sends to node ${showValue(to)}, but the nodes are numbered from 0 to ${nodes - 1}`,
        );
      return {
        kind: "send",
        to,
        message,
        ...(text && { text: String(text) }),
        ...(canFail && { canFail: true }),
      };
    }
    case "job": {
      const { queue, job = null, text } = effect;
      if (typeof queue !== "string")
        throw new TypeError(`the queue of a job is ${showValue(queue)}, and must be a name`);
      return { kind: "job", queue, job, ...(text && { text: String(text) }) };
    }
    case "store": {
      const { values, unsynced } = effect;
      if (typeof values !== "object" || values === null || Array.isArray(values))
        throw new TypeError(`it stores ${showValue(values)}, which must be an object of keys and values`);
      return { kind: "store", values, ...(unsynced && { unsynced: true }) };
    }
    case "sync":
      return { kind: "sync" };
    case "answer":
      if (!Number.isInteger(effect.id))
        throw new TypeError(`it answers ${showValue(effect.id)}, which is no id of a request`);
      return { kind: "answer", id: effect.id, result: sortedKeys(effect.result ?? null) };
    default:
      throw new TypeError(
        `${showValue(effect)} is no effect: its kind must be "send", "store", "sync", "answer" or "job"`,
      );
  }
}

const KEYS_OF_EFFECTS = [
  "to",
  "message",
  "text",
  "canFail",
  "queue",
  "job",
  "values",
  "unsynced",
  "id",
  "result",
];

/**
 * Describes the keys of an effect that validation has dropped. An empty key of another kind of effect does not count, since a typed
 * language may give every effect the keys of all kinds.
 */
const droppedKeys = (given: Effect, read: Effect): string[] =>
  Object.keys(given)
    .filter((key) => !(key in read) && (given[key as keyof Effect] || !KEYS_OF_EFFECTS.includes(key)))
    .map((key) => `the unknown key ${JSON.stringify(key)} of an effect`);

/** A copy with sorted keys at every depth, since the hash maps of other languages list their keys in any order. */
function sortedKeys<V extends Json>(value: V): V {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(sortedKeys) as Json as V;
  const names = Object.keys(value).sort();
  return Object.fromEntries(names.map((name) => [name, sortedKeys(value[name as never] as Json)])) as V;
}
