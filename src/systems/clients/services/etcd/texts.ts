/** Short texts of keys and replies, for traces. */

import { type Message, textOfBytes } from "./messages.ts";
import type { KeyRange, KeyValue } from "./store.ts";

const MAX_CHARACTERS = 60;

/** Bytes as UTF-8, with control characters escaped. */
export function bytesText(bytes: string): string {
  const text = textOfBytes(bytes).replace(/\p{Cc}/gu, (one) => JSON.stringify(one).slice(1, -1));
  return text.length > MAX_CHARACTERS ? `${text.slice(0, MAX_CHARACTERS)}…` : text;
}

/** As in `a`, `a*` for a prefix, or `a..c`. */
export function rangeText({ key, range_end: end }: KeyRange): string {
  if (end === "") return bytesText(key);
  if (end === "\0") return key === "\0" ? "*" : `${bytesText(key)}..`;
  const endOfPrefix = key.slice(0, -1) + String.fromCharCode(key.charCodeAt(key.length - 1) + 1);
  return end === endOfPrefix ? `${bytesText(key)}*` : `${bytesText(key)}..${bytesText(end)}`;
}

export const valueText = (bytes: string): string => JSON.stringify(bytesText(bytes));

export const storedText = ({ value, mod_revision, lease }: KeyValue): string =>
  `${valueText(value)} (revision ${mod_revision}${lease === "0" ? "" : `, lease ${lease}`})`;

/** A `KeyValue` of a reply. */
function entryText({ key, value, version }: Message): string {
  const name = bytesText(atob(key as string));
  return version === 0 ? `${name} deleted` : `${name} ${valueText(atob(value as string))}`;
}

export function rangeReplyText({ kvs, count }: Message): string {
  if (kvs === undefined) return `count ${count}`;
  return (kvs as readonly Message[]).map(entryText).join(", ") || "nothing";
}

export function transactionReplyText({ succeeded, responses }: Message): string {
  const reads = (responses as readonly Message[]).flatMap(({ response_range: range }) =>
    range === undefined ? [] : rangeReplyText(range as Message),
  );
  return `${succeeded}${reads.length > 0 ? `: ${reads.join(", ")}` : ""}`;
}

export const eventsText = ({ events }: Message): string =>
  (events as readonly Message[]).map(({ kv }) => entryText(kv as Message)).join(", ");
