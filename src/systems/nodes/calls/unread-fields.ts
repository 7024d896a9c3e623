/**
 * Watches the fields of log entries besides `term` and `value`, which the observer does not read. An index or a flag does no harm
 * there. A request does: entries that differ would count as equal.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { hasSameJsonText, isSameJsonValue } from "../../../modelling/schema/plain/same.ts";
import { logLength } from "../../../specifications/refine/observation.ts";
import { HostError, type Input, type Json } from "../hosts/host.ts";
import type { CanonicalOutcome, ExtraLogEntryFields } from "./checked-run.ts";
import { printJson } from "./print-json.ts";
import type { LocalState } from "./values.ts";

export class UnreadEntryFieldTracker {
  /** The names of those that this thread has seen. */
  readonly names = new Set<string>();
  readonly #requests: readonly Json[];
  /** By a local state and the entries that a request appends to it, the first such request and its unread fields. */
  readonly #appended = new Map<
    string,
    { readonly request: Json; readonly unread: readonly ExtraLogEntryFields[] }
  >();

  /** @param requests all that clients may ask */
  constructor(requests: readonly Json[]) {
    this.#requests = requests;
  }

  /** Takes the result of a call.  @throws HostError if an unread field holds a request */
  check(before: LocalState, input: Input, result: CanonicalOutcome): void {
    if ("failure" in result || result.unread === undefined) return;
    const { unread, observed } = result;
    const { log = [], applied, compacted = 0 } = observed;
    const sought = [...this.#requests, ...(Array.isArray(applied) ? applied : [])].filter(
      isNonEmptyStringOrObject,
    );
    for (const [i, fields] of unread.entries())
      for (const [name, field] of Object.entries(fields)) {
        this.names.add(name);
        if (log[i]!.value === null && sought.some((request) => contains(field, request)))
          refuse(`a log entry has ${name} and no value, so it would count as a no-op`, name);
      }
    if (input.kind !== "request") return;
    const first = Math.max(0, logLength(before) - compacted);
    const own = { request: input.request, unread: unread.slice(first) };
    const other = getOrCreate(this.#appended, JSON.stringify([before, log.slice(first)]), () => own);
    const name = firstDifferent(other.unread, own.unread);
    if (name === undefined || isSameJsonValue(other.request, own.request)) return;
    const both = [other.request, own.request].map(printJson).sort().join(" and ");
    refuse(`the log entries for the requests ${both} differ in ${name} and not in value`, name);
  }
}

function refuse(what: string, name: string): never {
  throw new HostError(
    `the harness is wrong: ${what}. Only term and value are compared: put ${name} into value`,
  );
}

function firstDifferent(
  some: readonly ExtraLogEntryFields[],
  others: readonly ExtraLogEntryFields[],
): string | undefined {
  return some.flatMap((one, i) =>
    Object.keys({ ...one, ...others[i] }).filter((name) => !hasSameJsonText(one[name], others[i]![name])),
  )[0];
}

/** Whether a value says nothing, as is the case with an object whose fields are all private. */
export const isEmptyJsonValue = (value: Json): boolean =>
  value === null ||
  value === "" ||
  (typeof value === "object" && Object.values(value).every(isEmptyJsonValue));

/** A number may be an index or a node by chance. */
export const isNonEmptyStringOrObject = (value: Json): boolean =>
  (typeof value === "string" || typeof value === "object") && !isEmptyJsonValue(value);

function contains(whole: Json, part: Json): boolean {
  if (isSameJsonValue(whole, part)) return true;
  if (typeof whole === "string") return whole.includes(JSON.stringify(part));
  return (
    typeof whole === "object" && whole !== null && Object.values(whole).some((one) => contains(one, part))
  );
}
