/** The conditions of requests, as RFC 7232 and the S3 User Guide ("Conditional requests") describe them. */

import { type S3ErrorCode, unsupported } from "./replies.ts";
import type { HttpHeaders, StoredObject } from "./state.ts";

export const WRITE_CONDITIONS = ["if-match", "if-none-match"];
export const READ_CONDITIONS = [...WRITE_CONDITIONS, "if-modified-since", "if-unmodified-since"];

/**
 * What the conditions of a read say about an object. A condition on the ETag overrides its counterpart on the time (RFC 7232, section 6).
 * @param prefix stands before the name of each condition's header
 */
export function judgeRead(
  object: StoredObject,
  headers: HttpHeaders,
  prefix = "",
): "met" | "changed" | "unchanged" {
  const match = headers[`${prefix}if-match`];
  const noneMatch = headers[`${prefix}if-none-match`];
  // A date that is absent or malformed gives NaN, with which both comparisons are false.
  const secondsIn = (name: string): number => Date.parse(headers[prefix + name] ?? "") / 1000;
  const isChanged =
    match === undefined ? object.modifiedSeconds > secondsIn("if-unmodified-since") : !hasEtag(object, match);
  if (isChanged) return "changed";
  const isUnchanged =
    noneMatch === undefined
      ? object.modifiedSeconds <= secondsIn("if-modified-since")
      : hasEtag(object, noneMatch);
  return isUnchanged ? "unchanged" : "met";
}

/** Why a put or a copy may not replace `old`, if it may not. */
export function writeConditionError(
  old: StoredObject | undefined,
  headers: HttpHeaders,
): S3ErrorCode | undefined {
  const { "if-match": match, "if-none-match": noneMatch } = headers;
  if (match === "*") throw unsupported("a write with If-Match: *, for which AWS documents no result");
  if (noneMatch === undefined) return ifMatchError(old, match);
  if (match !== undefined) throw unsupported("a write with both If-Match and If-None-Match");
  if (noneMatch !== "*") return "NotImplemented";
  return old && "PreconditionFailed";
}

/** Why a write or a deletion with this `If-Match` fails, if it does. */
export function ifMatchError(
  old: StoredObject | undefined,
  match: string | undefined,
): S3ErrorCode | undefined {
  if (match === undefined) return undefined;
  if (old === undefined) return "NoSuchKey";
  return hasEtag(old, match) ? undefined : "PreconditionFailed";
}

/** `etags` is `*` or a list. S3 does not insist on the quotes. */
const hasEtag = ({ etag }: StoredObject, etags: string): boolean =>
  etags === "*" || etags.split(",").some((one) => [one.trim(), `"${one.trim()}"`].includes(etag));
